/** Reads the nodes, racks and replication that foretell.yaml states. One mistake voids the whole stated fact. */

import { sumBy } from '../collections/lists.ts'
import { normalizeIpAddress } from '../ip/ip-network.ts'
import type { SourceFile } from '../source/source-file.ts'
import type { Located, Span } from '../source/span.ts'
import { getSpanText, located } from '../source/span.ts'
import type { ForetellYaml } from './foretell-yaml-schema.ts'
import type {
  ClusterConfig,
  ProjectConfig,
  ProjectConfigProblem,
  StatedMembers,
  StatedPlace,
} from './project-config.ts'
import { parseReplicationOption } from './replication-text.ts'
import { maxStatedNodes, toReplicationText } from './stated-schema.ts'

/** Looks up the spans of values and keys by their path. */
export interface SpanLookup {
  readonly file: SourceFile
  readonly getValueSpan: (...path: readonly PropertyKey[]) => Span
  readonly getKeySpan: (...path: readonly PropertyKey[]) => Span
  /** The mistakes so far. Those that only several values show together are added. */
  readonly problems: ProjectConfigProblem[]
  /** The number of nodes that the file has stated so far. */
  readonly stated: { count: number }
}

type DatacenterYaml = NonNullable<ForetellYaml['datacenters']>[string]
type Hosts = NonNullable<DatacenterYaml['nodes']>
type Mistake = readonly [span: Span, headline: string, help: string]

const hasProblem = ({ problems }: SpanLookup, { start, end }: Span): boolean =>
  problems.some(({ span }) => span.start >= start && span.end <= end)

const countHosts = (hosts: Hosts): number => (typeof hosts === 'number' ? hosts : hosts.length)

export function readStatedMembers(
  { datacenters = {} }: ForetellYaml,
  spans: SpanLookup,
): ReadonlyMap<string, StatedMembers> {
  const members = new Map<string, StatedMembers>()
  const seen = new Set<string>()
  for (const [name, datacenter] of Object.entries(datacenters)) {
    const at = (...path: readonly PropertyKey[]): Span => spans.getValueSpan('datacenters', name, ...path)
    const isStated = (datacenter.nodes ?? datacenter.racks) !== undefined
    if (!isStated || ['nodes', 'racks'].some(key => hasProblem(spans, at(key)))) continue
    const isAbsent = datacenter.nodes === 0 && datacenter.racks === undefined
    const wrongCount = isAbsent ? undefined : checkCounts(datacenter, at, spans.stated)
    const places = wrongCount ? [] : listPlaces(datacenter, at)
    const twice = places.find(({ host }) => host !== undefined && (seen.has(host) || !seen.add(host)))
    const mistake: Mistake | undefined = twice
      ? [twice.span, `Node ${twice.host} is listed twice`, 'List it in one rack of one datacenter']
      : wrongCount
    if (mistake) {
      const [span, headline, help] = mistake
      spans.problems.push({ kind: 'value', wording: { headline, help }, span, setting: `datacenters.${name}` })
      continue
    }
    const { racks } = datacenter
    const rackCount = typeof racks === 'number' ? located(racks, at('racks')) : undefined
    members.set(name, { places, rackCount, span: at(typeof racks === 'object' ? 'racks' : 'nodes') })
  }
  return members
}

function checkCounts(
  { nodes, racks = 1 }: DatacenterYaml,
  at: SpanLookup['getValueSpan'],
  stated: SpanLookup['stated'],
): Mistake | undefined {
  const total = sumBy(typeof racks === 'object' ? Object.values(racks) : [nodes ?? 0], countHosts)
  stated.count += total
  if (stated.count > maxStatedNodes)
    return [at(), `The file states more than ${maxStatedNodes} nodes`, 'Correct the counts']
  if (total === 0) return [at('racks'), 'These racks have no nodes', 'Add their number, as in { nodes: 6, racks: 3 }']
  if (typeof racks === 'number')
    return racks > total
      ? [at('racks'), `There are more racks than nodes (${total})`, 'Count only the racks that have nodes']
      : undefined
  const named = Object.values(racks).flat()
  const agrees =
    nodes === undefined ||
    (countHosts(nodes) === total && (typeof nodes === 'number' || nodes.every(host => named.includes(host))))
  return agrees
    ? undefined
    : [at('nodes'), '`nodes` and `racks` have different nodes', 'List all nodes under `racks`, and remove `nodes`']
}

function listPlaces({ nodes, racks }: DatacenterYaml, at: SpanLookup['getValueSpan']): readonly StatedPlace[] {
  const list = (hosts: Hosts, rack: StatedPlace['rack'], ...path: readonly string[]): readonly StatedPlace[] =>
    typeof hosts === 'number'
      ? Array.from({ length: hosts }, () => ({ host: undefined, rack, span: at(...path) }))
      : hosts.map((host, i) => ({ host: normalizeIpAddress(host) ?? host, rack, span: at(...path, i) }))
  if (typeof racks !== 'object') return list(nodes!, undefined, 'nodes')
  return Object.entries(racks).flatMap(([name, hosts]) => list(hosts, located(name, at('racks', name)), 'racks', name))
}

export function readStatedKeyspaces({ keyspaces = {} }: ForetellYaml, spans: SpanLookup): ProjectConfig['keyspaces'] {
  return new Map(
    Object.entries(keyspaces).flatMap(([name, { replication }]) => {
      const [parsed, span] = [
        parseReplicationOption(toReplicationText(replication)),
        spans.getValueSpan('keyspaces', name, 'replication'),
      ]
      return parsed.ok && !hasProblem(spans, span)
        ? [[name, { replication: located(parsed.value, span), span: spans.getKeySpan('keyspaces', name) }]]
        : []
    }),
  )
}

/** Lists the text of each stated fact by its key, such as `datacenters.east.nodes`. */
export function listStatedValues(config: ProjectConfig): ReadonlyMap<string, Located<string>> {
  const list = ({ datacenters, keyspaces, authentication }: ProjectConfig | ClusterConfig, prefix: string) =>
    [
      ...[...datacenters].flatMap(([name, { members }]) => [
        [`datacenters.${name}.nodes`, members?.span] as const,
        [`datacenters.${name}.racks`, members?.rackCount?.span] as const,
      ]),
      ...[...keyspaces].map(([name, { replication }]) => [`keyspaces.${name}.replication`, replication.span] as const),
      ['authentication', authentication?.span] as const,
    ].flatMap(([key, span]) =>
      span
        ? [[prefix + key, located(getSpanText(span).replace(/#.*/g, '').replace(/\s+/g, ' ').trim(), span)] as const]
        : [],
    )
  return new Map([
    ...list(config, ''),
    ...[...config.clusters].flatMap(([name, own]) => list(own, `clusters.${name}.`)),
  ])
}
