/** Datacenters that are declared to cass-operator itself, and what its webhook refuses. */
import { parseRelease } from '../../catalog/release.ts'
import { releaseLines } from '../../catalog/releases/release-lines.ts'
import type { Located, Span } from '../../source/span.ts'
import { entryOf, type YamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { DeploymentFault } from '../deployment.ts'
import { broughtSettings } from './brought-settings.ts'
import type { Datacenter } from './datacenter.ts'
import { blockOf, countOf, fieldOf, itemsOf, textOf, truthOf } from './fields.ts'
import { mergedBlocks } from './merged-yaml.ts'
import type { KubernetesObject } from './objects.ts'
import { optionLines } from './option-lines.ts'

const newBuilderAnnotation = 'cassandra.datastax.com/use-new-config-builder'

/** Undefined where the resource does not say how many nodes of which cluster it wants. */
export function declaredDatacenter(object: KubernetesObject): Datacenter | undefined {
  const { root, name, namespace, file } = object
  const spec = blockOf(root, 'spec')
  const clusterName = textOf(spec, 'clusterName')
  const size = countOf(spec, 'size')
  if (!clusterName || size === undefined || size === 'unknown') return undefined
  const config = blockOf(spec, 'config')
  const hasSecret = textOf(spec, 'configSecret') !== undefined
  const serverVersion = textOf(spec, 'serverVersion')
  const refused = hasSecret || !serverVersion ? [] : refusedSections(config, serverVersion)
  return {
    file,
    objectName: name,
    namespace,
    clusterName,
    datacenterName: textOf(spec, 'datacenterName') ?? name,
    size,
    racks: rackNames(spec),
    serverVersion,
    hasNewBuilder: textOf(root, 'metadata', 'annotations', newBuilderAnnotation)?.value === 'true',
    isStopped: truthOf(spec, 'stopped') === true,
    settings: hasSecret ? undefined : withPorts(blockOf(config, 'cassandra-yaml'), spec),
    settingsField: 'spec.config.cassandra-yaml',
    unfinished: unfinishedSettings(object, fieldOf(config, 'cassandra-yaml')),
    options: hasSecret ? [] : optionLines(withoutRefused(config, refused)),
    hasOtherSeeds: itemsOf(spec, 'additionalSeeds').length > 0,
    isPublished: isPublished(spec),
    computedTokens: 0,
    faults: refused,
  }
}

/** Words in a block of settings; the first one of a block is its value while it has no colon. */
export function unfinishedSettings(
  { unfinished, file }: KubernetesObject,
  value: YamlNode | undefined,
): readonly Span[] {
  const lineOf = (at: number) => file.text.slice(file.text.lastIndexOf('\n', at - 1) + 1, at)
  const isSetting = ({ start }: Span) => {
    const column = lineOf(start).length
    let before = file.text.lastIndexOf('\n', start - 1)
    while (before > 0) {
      const line = lineOf(before)
      if (line.trim() !== '' && line.length - line.trimStart().length < column)
        return /^[\s-]*["']?(?:cassandra-yaml|cassandraYaml)["']?:\s*$/.test(line)
      before = file.text.lastIndexOf('\n', before - 1)
    }
    return false
  }
  return [...unfinished.filter(isSetting), ...(value?.kind === 'scalar' ? [value.span] : [])]
}

export function isPublished(spec: YamlMapping | undefined): boolean {
  return truthOf(spec, 'networking', 'hostNetwork') === true || fieldOf(spec, 'networking', 'nodePort') !== undefined
}

export function rackNames(spec: YamlMapping | undefined): readonly Located<string>[] {
  return itemsOf(spec, 'racks').flatMap(rack => textOf(rack, 'name') ?? [])
}

/** Ports of the machines beside the settings. Where both name one, the operator makes a list of them. */
export function withPorts(settings: YamlMapping | undefined, spec: YamlMapping | undefined): YamlMapping {
  const ports = portSettings(spec)
  if (!settings) return ports
  const both = settings.entries.map((entry): YamlEntry => {
    const port = entryOf(ports, entry.key.text)?.value
    if (!port || !entry.value) return entry
    return { ...entry, value: { kind: 'sequence', items: [port, entry.value], flow: false, span: entry.value.span } }
  })
  return mergedBlocks(ports, { ...settings, entries: both }, () => true)
}

function portSettings(spec: YamlMapping | undefined): YamlMapping {
  const ports = blockOf(spec, 'networking', 'nodePort')
  const pairs = [
    ['nativeSSL', 'native_transport_port_ssl', 'native', 'native_transport_port'],
    ['internodeSSL', 'ssl_storage_port', 'internode', 'storage_port'],
  ] as const
  const lines = pairs.flatMap(([secured, securedSetting, open, setting]) => {
    const [port, name] = fieldOf(ports, secured)
      ? ([textOf(ports, secured), securedSetting] as const)
      : ([textOf(ports, open), setting] as const)
    return port && port.value !== '0' ? [`${name}: ${port.value}\n`] : []
  })
  return broughtSettings(lines.join(''))
}

/** The oldest line alone has one file for every Java. */
function* sectionsOfOthers(release: string): Generator<{ readonly section: string; readonly instead?: string }> {
  const isOldest = parseRelease(release)?.line === releaseLines[0]
  yield isOldest
    ? { section: 'jvm-server-options', instead: 'jvm-options' }
    : { section: 'jvm-options', instead: 'jvm-server-options' }
  yield { section: 'dse-yaml' }
}

function refusedSections(config: YamlMapping | undefined, release: Located<string>): readonly DeploymentFault[] {
  return [...sectionsOfOthers(release.value)].flatMap(({ section, instead }): DeploymentFault[] => {
    const entry = entryOf(config, section)
    return entry ? [{ kind: 'section-refused', at: entry.key.span, section, release, instead }] : []
  })
}

function withoutRefused(config: YamlMapping | undefined, refused: readonly DeploymentFault[]): YamlMapping | undefined {
  const places = new Set(refused.map(({ at }) => at))
  return config && { ...config, entries: config.entries.filter(({ key }) => !places.has(key.span)) }
}

/** Fewer nodes than racks: the operator stops before it makes any. */
export function sizeFaults({ size, racks }: Datacenter): readonly DeploymentFault[] {
  return size.value < racks.length
    ? [{ kind: 'fewer-nodes-than-racks', at: size.span, nodes: size.value, racks: racks.length }]
    : []
}
