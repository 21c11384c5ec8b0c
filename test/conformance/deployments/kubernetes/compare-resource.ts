/**
 * Compares Foretell's rendering of an operator resource with the operators' own, and returns one line per difference.
 */

import { getDefaultYamlFiles } from '../../../../server/src/core/catalog/default-config-files.ts'
import type { VersionSeries } from '../../../../server/src/core/catalog/versions/version-series.ts'
import type { DeployedNode } from '../../../../server/src/core/deployments/deployment.ts'
import type { SourceFile } from '../../../../server/src/core/source/source-file.ts'
import { parseYamlBoolean, resolveImplicitType } from '../../../../server/src/core/syntax/yaml/snake-yaml.ts'
import { parseYamlDocument } from '../../../../server/src/core/syntax/yaml/yaml-document.ts'
import type { YamlNode } from '../../../../server/src/core/syntax/yaml/yaml-tree.ts'
import { readDeployments } from '../../../unit/deployments/deployment-case.ts'
import { generateResource, type JsonValue } from './random-resource.ts'

type Settings = { readonly [name: string]: JsonValue }

export interface RecordedPod {
  readonly name: string
  readonly rack: string
  readonly seed: boolean
  /** The settings of cassandra.yaml. Only recorded for the first pod of each rack. */
  readonly yaml: Settings | null
  /** The content of cassandra-rackdc.properties. */
  readonly place: string
  readonly jvm: readonly string[] | null
  readonly env: readonly string[] | null
}

export type RecordedResource =
  | { readonly refused: string }
  | {
      readonly [datacenter: string]: {
        readonly cluster: string
        readonly datacenter: string
        readonly pods: readonly RecordedPod[]
      }
    }

/** Adds the settings that the recording omits because they equal the image defaults. */
export function restoreDefaults(seed: number, recorded: RecordedResource): RecordedResource {
  const defaults = readDefaultSettings(seed)
  return mapSettings(recorded, yaml =>
    Object.fromEntries(Object.entries({ ...defaults, ...yaml }).filter(([, value]) => value !== removedMarker)),
  )
}

const removedMarker = '(removed)'

function mapSettings(recorded: RecordedResource, transform: (yaml: Settings) => Settings): RecordedResource {
  if ('refused' in recorded) return recorded
  const mapPods = (pods: readonly RecordedPod[]) => pods.map(pod => ({ ...pod, yaml: pod.yaml && transform(pod.yaml) }))
  return Object.fromEntries(Object.entries(recorded).map(([name, dc]) => [name, { ...dc, pods: mapPods(dc.pods) }]))
}

function readDefaultSettings(seed: number): Settings {
  const [, series] = /"serverVersion":"(\d+\.\d+)/.exec(JSON.stringify(generateResource(seed).resource)) ?? []
  const { latest, usual } = getDefaultYamlFiles(series as VersionSeries)
  return toJsonValue(parseYamlDocument({ path: '', text: latest ?? usual }).root) as Settings
}

export function compareResource(seed: number, recorded: RecordedResource): readonly string[] {
  if ('refused' in recorded) return []
  const nodes = readDeployments([{ path: 'resource.yaml', text: generateResource(seed).text }]).flatMap(
    deployment => deployment.nodes,
  )
  const datacenters = Object.values(recorded)
  const pods = datacenters.flatMap(datacenter => datacenter.pods)
  const byName = new Map(nodes.map(node => [node.name, node]))
  const expectedNames = pods.map(({ name }) => name).sort()
  const actualNames = [...byName.keys()].sort()
  if (expectedNames.join() !== actualNames.join()) return [`${seed}: pods are ${actualNames}, not ${expectedNames}`]
  return pods.flatMap(pod => comparePod(pod, byName.get(pod.name)!).map(text => `${seed}: ${pod.name}: ${text}`))
}

function comparePod(pod: RecordedPod, node: DeployedNode): readonly string[] {
  const isSeed = node.hostNames?.some(name => name.endsWith('-seed-service')) ?? false
  const mismatches = isSeed === pod.seed ? [] : [`is ${isSeed ? 'a' : 'no'} seed`]
  if (!pod.yaml) return mismatches
  const actual = toJsonValue(parseYamlDocument(node.cassandraYaml!).root) as Settings
  // Tokens that an operator computes arrive in per-pod files, which the config builder does not see.
  const settings = new Set([...Object.keys(pod.yaml), ...Object.keys(actual)].filter(name => name !== 'initial_token'))
  return [
    ...mismatches,
    ...[...settings].flatMap(name => {
      const [want, got] = [pod.yaml?.[name], actual[name]].map(normalizeValue)
      return want === got ? [] : [`${name} is ${got}, not ${want}`]
    }),
    ...diffLines('place', pod.place.trim().split('\n'), readLines(node.rackdc)),
    ...diffLines('options', pod.jvm ?? [], (node.jvmOptions ?? []).filter(isServerOptionsFile).flatMap(readLines)),
    ...diffLines(
      'script',
      (pod.env ?? []).filter(line => line.startsWith('JVM_OPTS')),
      readLines(node.environmentScript),
    ),
  ]
}

function isServerOptionsFile({ path }: SourceFile): boolean {
  return path.endsWith('/jvm-server.options')
}

function readLines(file: SourceFile | undefined): readonly string[] {
  return file?.text.split('\n').filter(line => line !== '' && !line.startsWith('{%')) ?? []
}

function diffLines(label: string, want: readonly string[], got: readonly string[]): readonly string[] {
  const [expected, actual] = [want, got].map(lines => [...lines].sort().join(' | '))
  return expected === actual ? [] : [`${label}: ${actual}, not ${expected}`]
}

/**
 * Formats a value for comparison. Pod addresses are unknown to Foretell. Numbers can arrive as strings, which Cassandra
 * treats as equal.
 */
function normalizeValue(value: JsonValue | undefined): string {
  if (value === undefined) return 'absent'
  if (Array.isArray(value)) return `[${value.map(normalizeValue).join()}]`
  if (typeof value === 'object' && value !== null)
    return `{${Object.entries(value)
      .map(([key, item]) => `${key}: ${normalizeValue(item)}`)
      .sort()
      .join()}}`
  const text = String(value)
  if (text.startsWith('${') || text === '203.0.113.7') return 'the address'
  return /^-?[\d.]+$/.test(text) ? String(Number(text)) : text
}

function toJsonValue(node: YamlNode | undefined): JsonValue {
  if (!node) return null
  if (node.kind === 'sequence') return node.items.map(toJsonValue)
  if (node.kind === 'mapping')
    return Object.fromEntries(node.entries.map(({ key, value }) => [key.text, toJsonValue(value)]))
  const type = node.style === 'plain' ? resolveImplicitType(node.text, 'snake-2') : 'str'
  if (type === 'null') return null
  return type === 'bool' ? parseYamlBoolean(node.text) : node.text
}
