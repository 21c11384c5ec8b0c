/** Where a service runs, and from where clients reach it: ports that are published, and what spreads it over hosts. */

import { holdsPlaceholder } from '../../source/placeholder.ts'
import { entryOf, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { DeployedNode } from '../deployment.ts'
import { blockAt, type ComposeFile, itemsOf } from './compose-files.ts'
import { type ComposeService, scalarOf, valuesOf } from './compose-service.ts'
import { textOf } from './compose-value.ts'
import type { Environment } from './interpolation.ts'
import type { ServiceInProject } from './service-in-project.ts'

const clientPort = 9042

export function reachOf({ service, files }: ServiceInProject): Pick<DeployedNode, 'machine' | 'clientsFrom'> {
  const usesHostNetwork = scalarOf(service, 'network_mode')?.text === 'host'
  if (usesHostNetwork) return { clientsFrom: 'network' }
  const clientsFrom = clientsOf(service)
  return {
    ...(isSpread(service, files) ? {} : { machine: files.at(-1)!.file.path }),
    ...(clientsFrom ? { clientsFrom } : {}),
  }
}

/** A swarm may put its tasks on several hosts, whose containers share an overlay network. */
function isSpread(service: ComposeService, files: readonly ComposeFile[]): boolean {
  if (valuesOf(service, 'deploy', 'placement').length > 0) return true
  if (scalarOf(service, 'deploy', 'mode')?.text === 'global') return true
  return files.some(({ root, environment }) =>
    (blockAt(root, 'networks')?.entries ?? []).some(
      ({ value }) =>
        value?.kind === 'mapping' && textOf(entryOf(value, 'driver')?.value, environment)?.text === 'overlay',
    ),
  )
}

/** Undefined where a port is filled in by somebody else. */
function clientsOf(service: ComposeService): DeployedNode['clientsFrom'] {
  const ports = valuesOf(service, 'ports').flatMap(({ node, of }) =>
    itemsOf(node).map(item => publishedPort(item, of.environment)),
  )
  if (ports.includes('network')) return 'network'
  return ports.includes(undefined) ? undefined : 'machine'
}

/** `9042`, `9042:9042`, `127.0.0.1:9042:9042`, `[::1]:9042:9042/tcp`: the address, then the port in the container. */
const shortPort = /^(?:(?:(\[[^\]]*\]|[^:]*):)?[^:]*:)?([^:/]+)(?:\/\w+)?$/

/** The container ports under `ports` and `expose`. A range counts as its first port. */
export function listContainerPorts(service: ComposeService): readonly number[] {
  return [...valuesOf(service, 'ports'), ...valuesOf(service, 'expose')].flatMap(({ node, of }) =>
    itemsOf(node).flatMap(item => {
      const text = textOf(item.kind === 'mapping' ? entryOf(item, 'target')?.value : item, of.environment)?.text ?? ''
      const port = Number.parseInt(text.slice(text.lastIndexOf(':') + 1), 10)
      return Number.isNaN(port) ? [] : [port]
    }),
  )
}

/** `none`: another port. */
function publishedPort(item: YamlNode, environment: Environment): DeployedNode['clientsFrom'] | 'none' {
  const long = item.kind === 'mapping' ? item : undefined
  const text = (key: string) => textOf(long && entryOf(long, key)?.value, environment)?.text
  const [, address, target] = shortPort.exec(textOf(item, environment)?.text ?? '') ?? []
  const [port, host = ''] = long ? [text('target'), text('host_ip')] : [target, address]
  if (port === undefined || holdsPlaceholder(port)) return undefined
  const [first, last = first] = port.split('-').map(Number)
  if (!(first! <= clientPort && clientPort <= last!)) return 'none'
  if (holdsPlaceholder(host)) return undefined
  return /^(?:127\.|localhost$|\[?::1\]?$)/.test(host) ? 'machine' : 'network'
}
