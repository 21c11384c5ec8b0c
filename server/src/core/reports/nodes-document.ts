/**
 * The report of `nodes` for people: a table of nodes and one of keyspaces per cluster, then the files that were left
 * out.
 */

import { groupBy } from '../collections/groups.ts'
import { capitalize, count, list } from '../format/words.ts'
import type { LeftOutFile } from '../model/left-out.ts'
import { folderOf } from '../source/source-file.ts'
import { type Block, listBlock } from './document.ts'
import type { NodesReport, Shown, ShownCluster, ShownNode, UnknownFact } from './nodes-report.ts'

export interface NodesDocumentOptions {
  /** Lists every file of a node, and every file that was left out. */
  readonly verbose: boolean
  readonly wireguardFileCount: number
}

const maxLeftOutFiles = 20

export function buildNodesDocument(
  report: NodesReport,
  { verbose, wireguardFileCount }: NodesDocumentOptions,
): readonly Block[] {
  const onlyWireGuard = wireguardFileCount > 0 ? `, only ${count(wireguardFileCount, 'WireGuard file')}` : ''
  const leftOut = (heading: string, files: readonly (LeftOutFile & { readonly name?: string })[]) => {
    const shown = verbose ? files : files.slice(0, maxLeftOutFiles)
    // A file that declares several things names the one that was left out.
    const items = shown.map(({ file, why, name = '' }) => `${file}${file.includes(name) ? '' : ` (${name})`}: ${why}`)
    const more = files.length - shown.length
    return listBlock(heading, more > 0 ? [...items, `${more} more. Use \`--verbose\` to see all.`] : items)
  }
  return [
    ...(report.clusters.length === 0
      ? [{ kind: 'title', text: `No Cassandra nodes were found${onlyWireGuard}.` } as const]
      : report.clusters.flatMap(cluster => buildClusterBlocks(cluster, verbose))),
    ...leftOut('Templates for an unknown number of nodes', report.templates),
    ...leftOut('Not counted as nodes', report.notNodes),
    ...leftOut('Not used', report.skipped),
  ]
}

function buildClusterBlocks(cluster: ShownCluster, verbose: boolean): readonly Block[] {
  const { release, datacenters, keyspaces } = cluster
  const position = ({ datacenter }: ShownNode) =>
    typeof datacenter === 'string' ? datacenters.indexOf(datacenter) : datacenters.length
  const nodes = cluster.nodes.toSorted((a, b) => position(a) - position(b))
  const seeds = new Set(nodes.flatMap(({ seedNodes }) => (Array.isArray(seedNodes) ? seedNodes : [])))
  const size =
    count(nodes.length, 'node') + (datacenters.length > 0 ? ` in ${count(datacenters.length, 'datacenter')}` : '')
  const rows = nodes.flatMap(node => {
    const roles = [seeds.has(node.name) && 'seed', node.state].filter(Boolean).join(', ')
    const address = [node.addresses.broadcast, node.addresses.listen].find(each => typeof each === 'string')
    const [source = '', ...moreFiles] = verbose ? node.files : [describeSource(node)]
    return [
      [
        `${node.name}${roles && ` (${roles})`}`,
        formatValue(node.datacenter),
        formatValue(node.rack),
        address ?? 'unknown',
        source,
      ],
      ...moreFiles.map(file => ['', '', '', '', file]),
    ]
  })
  const settings = Object.keys(nodes[0]?.settings ?? {}).map(name => buildSettingTable(name, nodes))
  return [
    {
      kind: 'table',
      heading: `Cluster ${cluster.cluster} (Cassandra ${release.line}${release.stated ? '' : ' assumed'}): ${size}`,
      columns: ['Node', 'Datacenter', 'Rack', 'Address', 'Defined in'],
      rows,
      notes: explainUnknownLocations(nodes),
    },
    ...settings,
    keyspaces.length === 0
      ? { kind: 'footnote', text: 'No keyspaces were found for this cluster.' }
      : {
          kind: 'table',
          heading: 'Keyspaces',
          columns: ['Keyspace', 'Replication', 'Defined in'],
          rows: keyspaces.map(({ name, replication, file, line }) => [
            name,
            formatReplicationMap(replication),
            `${file}:${line}`,
          ]),
        },
  ]
}

/** The folder of a node that has files of its own, or the line that declares it. */
function describeSource({ form, files, declaredAt }: ShownNode): string {
  if (form !== 'files') return `${declaredAt.file}:${declaredAt.line}`
  if (files.length === 1) return files[0]!
  const folder = folderOf(declaredAt.file)
  return folder !== '' && files.every(file => folderOf(file) === folder)
    ? `${folder}/ (${files.length} files)`
    : `${declaredAt.file} and ${files.length - 1} more`
}

function buildSettingTable(name: string, nodes: readonly ShownNode[]): Block {
  const rows = nodes.map(node => {
    const { value, from } = node.settings[name]!
    const location = from.at(-1)
    const text = formatValue(value as Shown<unknown>)
    if (isUnknown(value)) return [node.name, text, value.unknown]
    return [node.name, text, location ? `${location.file}:${location.line}` : 'default']
  })
  return { kind: 'table', heading: `Setting ${name}`, columns: ['Node', 'Value', 'Source'], rows }
}

function explainUnknownLocations(nodes: readonly ShownNode[]): readonly string[] {
  const unknown = nodes.flatMap(({ name, datacenter, rack }) => {
    if (isUnknown(datacenter)) return { name, what: 'datacenter', why: datacenter.unknown }
    return isUnknown(rack) ? { name, what: 'rack', why: rack.unknown } : []
  })
  return [...groupBy(unknown, ({ what, why }) => `${what} ${why}`).values()].map(
    same => `${capitalize(same[0]!.what)} of ${list(same.map(({ name }) => name))}: ${same[0]!.why}.`,
  )
}

const isUnknown = (value: unknown): value is UnknownFact =>
  typeof value === 'object' && value !== null && 'unknown' in value

function formatValue(value: Shown<unknown>): string {
  if (value === null) return 'not set'
  if (isUnknown(value)) return 'unknown'
  return typeof value === 'object' ? JSON.stringify(value) : String(value)
}

/** `RF east: 3, west: 2` for NetworkTopologyStrategy. Any other strategy is named. */
function formatReplicationMap(replication: unknown): string {
  const { class: strategy, replication_factor: factor, ...factors } = replication as Record<string, Shown<unknown>>
  if (strategy === 'SimpleStrategy') return `SimpleStrategy, RF ${formatValue(factor)}`
  if (strategy !== 'NetworkTopologyStrategy') return String(strategy) || 'unknown'
  const entries = Object.entries(factors).map(([name, value]) => `${name}: ${formatValue(value)}`)
  if (factor !== undefined)
    entries.push(`${formatValue(factor)} in each${entries.length > 0 ? ' other' : ''} datacenter`)
  return `RF ${entries.join(', ') || 0}`
}
