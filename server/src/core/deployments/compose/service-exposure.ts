/**
 * Determines whether a Compose service runs on a single machine, and whether its published ports let clients connect
 * from the network.
 */

import { containsPlaceholder } from '../../source/placeholder.ts'
import { findYamlEntry, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { DeployedNode } from '../deployment.ts'
import { type ComposeFile, findChildMapping, getYamlSequenceItems } from './compose-files.ts'
import { readComposeScalar } from './compose-scalar.ts'
import { type ComposeService, getComposeLayerValues, getServiceScalar } from './compose-service.ts'
import type { ComposeInterpolationVariables } from './interpolation.ts'
import type { ServiceInProject } from './service-in-project.ts'

const clientPort = 9042

export function getComposeServiceExposure({
  service,
  files,
}: ServiceInProject): Pick<DeployedNode, 'machine' | 'clientScope'> {
  const usesHostNetwork = getServiceScalar(service, 'network_mode')?.text === 'host'
  if (usesHostNetwork) return { clientScope: 'network' }
  const clientScope = getClientScope(service)
  return {
    ...(mayRunOnSeveralHosts(service, files) ? {} : { machine: files.at(-1)!.file.path }),
    ...(clientScope ? { clientScope } : {}),
  }
}

/**
 * Checks whether Docker Swarm may place the service's tasks on several hosts, whose containers share an overlay
 * network.
 */
export function mayRunOnSeveralHosts(service: ComposeService, files: readonly ComposeFile[]): boolean {
  if (getComposeLayerValues(service, 'deploy', 'placement').length > 0) return true
  if (getServiceScalar(service, 'deploy', 'mode')?.text === 'global') return true
  return files.some(({ root, environment }) =>
    (findChildMapping(root, 'networks')?.entries ?? []).some(
      ({ value }) =>
        value?.kind === 'mapping' &&
        readComposeScalar(findYamlEntry(value, 'driver')?.value, environment)?.text === 'overlay',
    ),
  )
}

/** Returns where clients can connect from, or undefined if a port depends on an unknown variable. */
function getClientScope(service: ComposeService): DeployedNode['clientScope'] {
  const ports = getComposeLayerValues(service, 'ports').flatMap(({ node, composeFile }) =>
    getYamlSequenceItems(node).map(item => classifyPublishedPort(item, composeFile.environment)),
  )
  if (ports.includes('network')) return 'network'
  return ports.includes(undefined) ? undefined : 'machine'
}

/**
 * Matches `9042`, `9042:9042`, `127.0.0.1:9042:9042` and `[::1]:9042:9042/tcp`. Captures the host address and the
 * container port.
 */
const shortPortPattern = /^(?:(?:(\[[^\]]*\]|[^:]*):)?[^:]*:)?([^:/]+)(?:\/\w+)?$/

/** The container ports under `ports` and `expose`. A range counts as its first port. */
export function listContainerPorts(service: ComposeService, keys = ['ports', 'expose']): readonly number[] {
  return keys
    .flatMap(key => getComposeLayerValues(service, key))
    .flatMap(({ node, composeFile }) =>
      getYamlSequenceItems(node).flatMap(item => {
        const text =
          readComposeScalar(
            item.kind === 'mapping' ? findYamlEntry(item, 'target')?.value : item,
            composeFile.environment,
          )?.text ?? ''
        const port = Number.parseInt(text.slice(text.lastIndexOf(':') + 1), 10)
        return Number.isNaN(port) ? [] : [port]
      }),
    )
}

/** Maps the ports of the host to those of the container. Ranges and unknown ports are left out. */
export function mapHostPorts(service: ComposeService): ReadonlyMap<number, number> {
  const pairs = getComposeLayerValues(service, 'ports').flatMap(({ node, composeFile }) =>
    getYamlSequenceItems(node).map(item => {
      const read = (value: YamlNode | undefined) => readComposeScalar(value, composeFile.environment)?.text ?? ''
      return item.kind === 'mapping'
        ? ['published', 'target'].map(key => read(findYamlEntry(item, key)?.value))
        : read(item).replace('/tcp', '').split(':').slice(-2)
    }),
  )
  return new Map(
    pairs.flatMap(([host, target]) => (Number(host) && Number(target) ? [[Number(host), Number(target)]] : [])),
  )
}

/** Returns where one `ports` item publishes the client port, or `none` if the item is for another port. */
function classifyPublishedPort(
  item: YamlNode,
  environment: ComposeInterpolationVariables,
): DeployedNode['clientScope'] | 'none' {
  const longSyntax = item.kind === 'mapping' ? item : undefined
  const readField = (key: string) =>
    readComposeScalar(longSyntax && findYamlEntry(longSyntax, key)?.value, environment)?.text
  const [, address, target] = shortPortPattern.exec(readComposeScalar(item, environment)?.text ?? '') ?? []
  const [port, host = ''] = longSyntax ? [readField('target'), readField('host_ip')] : [target, address]
  if (port === undefined || containsPlaceholder(port)) return undefined
  const [first, last = first] = port.split('-').map(Number)
  if (!(first! <= clientPort && clientPort <= last!)) return 'none'
  if (containsPlaceholder(host)) return undefined
  return /^(?:127\.|localhost$|\[?::1\]?$)/.test(host) ? 'machine' : 'network'
}
