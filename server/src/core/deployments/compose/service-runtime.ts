/** Reads how Docker runs a Compose service: its memory limit, its networks, and the services that it waits for. */

import { unique } from '../../collections/lists.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import type { Located, Span } from '../../source/span.ts'
import { isTypoOf } from '../../strings/closest-name.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { locateFields } from '../kubernetes/flatten-fields.ts'
import type { ComposeServiceFacts, ServiceDependency } from '../runtime-facts.ts'
import { type ComposeFile, findChildMapping } from './compose-files.ts'
import { type ComposeService, getComposeLayerValues, getServiceScalar } from './compose-service.ts'
import { listContainerPorts, mapHostPorts, mayRunOnSeveralHosts } from './service-exposure.ts'
import { readServiceList, type ServiceInProject } from './service-in-project.ts'
import { listNetworkNames } from './service-networks.ts'

export function readServiceMemoryLimit(service: ComposeService): Located<number> | undefined {
  for (const keys of [['deploy', 'resources', 'limits', 'memory'], ['mem_limit']]) {
    const text = getServiceScalar(service, ...keys)?.text
    if (text === undefined) continue
    const bytes = parseDockerSize(text)
    return bytes ? { value: bytes, span: getComposeLayerValues(service, ...keys).at(-1)!.node.span } : undefined
  }
  return undefined
}

/** Parses a size such as `2g`, `1.5GB` or `512MiB`. Docker reads every unit as a power of 1024. */
function parseDockerSize(text: string): number | undefined {
  const [, digits, unit = ''] = /^(\d{1,15}(?:\.\d{1,9})?) ?(?:([kmgt])i?)?b?$/.exec(text.toLowerCase()) ?? []
  const exponent = unit === '' ? 0 : 'kmgt'.indexOf(unit) + 1
  return digits === undefined ? undefined : Math.floor(Number(digits) * 1024 ** exponent)
}

/** The keys that Compose leaves out of the hash by which it decides to recreate a container. */
const unhashedKeyPattern = /^(?:x-|(?:build|depends_on|deploy\.replicas|develop|extends|profiles|pull_policy|scale)\b)/

export function readServiceDefinition({ layers }: ComposeService): ReadonlyMap<string, Span> {
  const fields = layers.flatMap(({ mapping }) => [...locateFields(mapping)])
  return new Map(fields.filter(([path]) => !unhashedKeyPattern.test(path)))
}

export function readComposeServiceFacts({ service, files }: ServiceInProject): ComposeServiceFacts {
  const findSpan = (key: string) => getComposeLayerValues(service, key).at(-1)?.node.span
  const has = (...keys: readonly string[]) => getComposeLayerValues(service, ...keys).length > 0
  const mode = getServiceScalar(service, 'network_mode')?.text
  const declared = listNetworkNames(service)
  const networks = declared.length > 0 ? declared : ['default']
  const isSwarmService = mayRunOnSeveralHosts(service, files)
  const isOnLocalBridge = mode === undefined && networks.every(name => isLocalBridge(name, files))
  return {
    name: service.name,
    hostNetworkSpan: mode === 'host' ? findSpan('network_mode') : undefined,
    bridgeNetworks: isOnLocalBridge && !isSwarmService ? networks : undefined,
    hasCustomDns: ['extra_hosts', 'external_links', 'dns', 'dns_search'].some(key => has(key)),
    publishedPorts: listContainerPorts(service, ['ports']),
    containerPortsByHostPort: mapHostPorts(service),
    mayStartSeparately: isSwarmService || has('profiles'),
    restartsOnFailure: (getServiceScalar(service, 'restart')?.text ?? 'no') !== 'no' || has('deploy', 'restart_policy'),
    dependencies: readDependencies(service, files),
    dependenciesSpan: findSpan('depends_on'),
  }
}

/** Checks whether a network is a bridge that only this project's containers are attached to. */
function isLocalBridge(name: string, files: readonly ComposeFile[]): boolean {
  if (containsPlaceholder(name)) return false
  return files.every(({ root }) => {
    const network = findChildMapping(findChildMapping(root, 'networks'), name)
    const driver = findYamlEntry(network, 'driver')?.value
    const isBridge = !driver || (driver.kind === 'scalar' && driver.text === 'bridge')
    return isBridge && !findYamlEntry(network, 'external') && !findYamlEntry(network, 'name')
  })
}

function findIntendedService(name: string, files: readonly ComposeFile[]): string | undefined {
  const lists = files.flatMap(({ root }) => findChildMapping(root, 'services') ?? [])
  if (lists.some(services => findYamlEntry(services, name))) return undefined
  return lists.flatMap(({ entries }) => entries.map(({ key }) => key.text)).find(other => isTypoOf(name, other, 2))
}

function readDependencies(service: ComposeService, files: readonly ComposeFile[]): readonly ServiceDependency[] {
  const withConditions = getComposeLayerValues(service, 'depends_on').flatMap(({ node }) =>
    node.kind === 'mapping' ? node.entries.map(({ key }) => key.text) : [],
  )
  const linked = readServiceList(service, 'links').map(link => link.split(':')[0]!)
  return unique([...readServiceList(service, 'depends_on'), ...linked, ...withConditions]).map(name => {
    const condition = getServiceScalar(service, 'depends_on', name, 'condition')?.text ?? 'service_started'
    return {
      service: name,
      waitsUntilReady: condition !== 'service_started',
      ...omitUndefined({ intended: findIntendedService(name, files) }),
    }
  })
}
