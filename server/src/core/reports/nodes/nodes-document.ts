/**
 * The human-readable report of `nodes`: tables of the nodes, keyspaces and clients of each cluster, followed by the
 * files that were left out.
 */

import { groupBy } from '../../collections/group-by.ts'
import { capitalize, formatList, pluralize } from '../../format/text-format.ts'
import { shortenClusterName } from '../../model/cluster/cluster-name.ts'
import type { OmittedFile } from '../../model/set-aside-files.ts'
import { describeSavedSource, describeUnpairedNodes } from '../../simulation/scenario/saved-state.ts'
import { dirName } from '../../source/source-file.ts'
import { listNotAnalyzed, notAnalyzedHeading } from '../coverage-text.ts'
import { buildReportListBlock, buildWarningBlocks, emptyWorkspaceHelp, type ReportBlock } from '../document.ts'
import { buildMeshHostsBlock } from '../mesh/mesh-hosts-report.ts'
import type {
  NodesReport,
  ReportedClient,
  ReportedCluster,
  ReportedFact,
  ReportedInput,
  ReportedNode,
  ReportedUnknownFact,
} from './nodes-report.ts'

export interface NodesDocumentOptions {
  /** Lists every file of a node, and every file that was left out. */
  readonly verbose: boolean
  readonly wireguardFileCount: number
  readonly hasSchemaWithoutNodes: boolean
}

const maxLeftOutFiles = 20

const schemaWithoutNodesNote =
  'For a keyspace without a cluster, `foretell resilience` and `foretell simulate` assume one node for each replica.'

export function buildNodesDocument(
  report: NodesReport,
  { verbose, wireguardFileCount, hasSchemaWithoutNodes }: NodesDocumentOptions,
): readonly ReportBlock[] {
  const onlyWireGuard = wireguardFileCount > 0 ? `, only ${pluralize(wireguardFileCount, 'WireGuard file')}` : ''

  const buildLeftOutBlock = (heading: string, files: readonly (OmittedFile & { readonly name?: string })[]) => {
    const shown = verbose ? files : files.slice(0, maxLeftOutFiles)
    // For a file that declares several entities, name the one that was left out.
    const formatFile = ({ file, name = '' }: (typeof files)[number]) =>
      file.includes(name) ? file : `${file} (${name})`
    const items = [...groupBy(shown, ({ why }) => why)].map(
      ([why, group]) => `${formatList(group.map(formatFile), group.length)}: ${why}`,
    )
    const omitted = files.length - shown.length
    return buildReportListBlock(
      heading,
      omitted > 0 ? [...items, `${omitted} more. Use \`--verbose\` to see all.`] : items,
    )
  }

  const names = report.clusters.map(({ cluster }) => cluster)
  const nextStep = hasSchemaWithoutNodes
    ? schemaWithoutNodesNote
    : report.clusters.length + report.meshes.length + wireguardFileCount === 0 && emptyWorkspaceHelp

  return [
    ...(report.clusters.length + report.meshes.length === 0
      ? [{ kind: 'title', text: `No Cassandra nodes were found${onlyWireGuard}.` } as const]
      : report.clusters.flatMap(cluster =>
          buildClusterBlocks(cluster, shortenClusterName(cluster.cluster, names), verbose),
        )),
    ...report.meshes.map(mesh => buildMeshHostsBlock(mesh, verbose)),
    ...(report.clusters.length === 0 && report.meshes.length > 0
      ? [{ kind: 'footnote', text: 'No Cassandra nodes were found.' } as const]
      : []),
    ...(verbose ? buildReportListBlock('Also used', listFurtherInputs(report)) : []),
    ...buildReportListBlock('Contradicted by another source', listInputs(report, 'contradicts').map(formatInput)),
    ...buildLeftOutBlock('Templates for an unknown number of nodes', report.templates),
    ...buildLeftOutBlock('Not counted as nodes', report.notNodes),
    ...buildLeftOutBlock('Not used', report.skipped),
    ...buildReportListBlock('Assumptions', report.assumptions ?? []),
    ...buildReportListBlock(notAnalyzedHeading, listNotAnalyzed(report.coverage)),
    ...(nextStep ? [{ kind: 'footnote', text: nextStep } as const] : []),
  ]
}

const formatInput = ({ file, key }: ReportedInput): string => (key ? `${file} (${key})` : file)

const listInputs = ({ inputs }: NodesReport, state: ReportedInput['state']): readonly ReportedInput[] =>
  inputs.filter(input => input.state === state)

/** Lists the used inputs that are no node's files, with one item for each cluster. */
function listFurtherInputs(report: NodesReport): readonly string[] {
  const shown = new Set(report.clusters.flatMap(({ nodes }) => nodes.flatMap(({ files }) => files)))
  const further = listInputs(report, 'used').filter(({ file }) => !shown.has(file))
  return [...groupBy(further, ({ clusters = [] }) => formatList(clusters) || 'WireGuard')].map(
    ([user, inputs]) => `${user}: ${inputs.map(formatInput).join(', ')}`,
  )
}

function buildClusterBlocks(cluster: ReportedCluster, label: string, verbose: boolean): readonly ReportBlock[] {
  const { release, datacenters, keyspaces } = cluster
  const getSortIndex = ({ datacenter }: ReportedNode) =>
    typeof datacenter === 'string' ? datacenters.indexOf(datacenter) : datacenters.length
  const nodes = cluster.nodes.toSorted((a, b) => getSortIndex(a) - getSortIndex(b))

  const seeds = new Set(nodes.flatMap(({ seedNodes }) => (Array.isArray(seedNodes) ? seedNodes : [])))
  const { unpaired = [], warning } = cluster.snapshot ?? {}
  // Files that a whole datacenter or rack shares stand for an unknown number of hosts. An unpaired node is one of the
  // members that saved output already lists, so counting it would count that host twice.
  const size =
    (nodes.some(({ shared }) => shared) ? 'at least ' : '') +
    pluralize(nodes.length - unpaired.length, 'node') +
    (datacenters.length > 0 ? ` in ${pluralize(datacenters.length, 'datacenter')}` : '')

  const hasZones = nodes.some(({ zone }) => typeof zone === 'string')
  const columns = ['Node', 'Datacenter', 'Rack', ...(hasZones ? ['Zone'] : []), 'Address', 'Defined in']
  const rows = nodes.flatMap(node => {
    const roles = [seeds.has(node.name) && 'seed', node.state, ...describeObservedState(node, cluster)]
      .filter(Boolean)
      .join(', ')
    // The address in saved output is the one in use. Without it, other nodes know a node by its broadcast address.
    const address = [node.observed?.address, node.addresses.broadcast, node.addresses.listen].find(
      candidate => typeof candidate === 'string',
    )
    // With `verbose`, each further file of the node gets a row of its own.
    const [source = '', ...moreFiles] = verbose && node.files.length > 0 ? node.files : [describeSource(node)]
    return [
      [
        `${node.shared ? '(any)' : node.name}${roles && ` (${roles})`}`,
        formatValue(node.datacenter),
        formatValue(node.rack),
        ...(hasZones ? [formatValue(node.zone ?? null)] : []),
        address ?? 'unknown',
        source,
      ],
      ...moreFiles.map(file => [...columns.slice(1).map(() => ''), file]),
    ]
  })

  const settings = Object.keys(nodes[0]?.settings ?? {}).map(name => buildSettingTable(name, nodes))
  return [
    {
      kind: 'table',
      heading: `Cluster ${label} (Cassandra ${release.line}${release.stated ? '' : ' assumed'}): ${size}`,
      columns,
      rows,
      notes: [
        ...explainUnknownLocations(nodes),
        ...(cluster.snapshot ? [describeSavedSource(cluster.snapshot)] : []),
        ...(unpaired.length > 0 ? [describeUnpairedNodes(unpaired)] : []),
      ],
    },
    ...buildWarningBlocks(warning),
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
    ...(cluster.clients.length > 0 ? [buildClientTable(cluster.clients)] : []),
  ]
}

function buildClientTable(clients: readonly ReportedClient[]): ReportBlock {
  const rows = clients.map(({ name, variant, executionProfile, keyspace, localDatacenter, level, ...client }) => {
    const qualifiers = [
      variant,
      executionProfile && `execution profile ${executionProfile}`,
      client.requests,
      client.clusterAssumed && 'cluster assumed',
    ]
      .filter(Boolean)
      .join(', ')
    return [
      `${name}${qualifiers && ` (${qualifiers})`}`,
      formatValue(keyspace),
      formatValue(localDatacenter),
      `${formatValue(level)}${typeof level === 'string' && !client.levelStated ? ' (default)' : ''}`,
      `${client.file}:${client.line}`,
    ]
  })
  const columns = ['Client', 'Keyspace', 'Datacenter', 'Level', 'Defined in']
  return { kind: 'table', heading: 'Clients', columns, rows }
}

function describeObservedState(
  { name, observed }: ReportedNode,
  { nodes, snapshot }: ReportedCluster,
): readonly string[] {
  if (snapshot?.unpaired?.includes(name)) return ['not matched']
  if (!observed) return nodes.some(node => node.observed?.state === 'up') ? ['not in the saved output'] : []
  return [observed.state, observed.mode].filter(word => word !== 'unknown' && word !== 'normal')
}

/** Returns the folder of a node that has its own files, or else the line that declares the node. */
function describeSource({ form, files, declaredAt }: ReportedNode): string {
  if (form !== 'files') return `${declaredAt.file}:${declaredAt.line}`
  if (files.length === 1) return files[0]!
  const folder = dirName(declaredAt.file)
  return folder !== '' && files.every(file => dirName(file) === folder)
    ? `${folder}/ (${files.length} files)`
    : `${declaredAt.file} and ${files.length - 1} more`
}

function buildSettingTable(name: string, nodes: readonly ReportedNode[]): ReportBlock {
  const rows = nodes.map(node => {
    const { value, from } = node.settings[name]!
    const location = from.at(-1)
    const text = formatValue(value as ReportedFact<unknown>)
    if (isUnknown(value)) return [node.name, text, value.unknown]
    return [node.name, text, location ? `${location.file}:${location.line}` : 'default']
  })
  return { kind: 'table', heading: `Setting ${name}`, columns: ['Node', 'Value', 'Source'], rows }
}

function explainUnknownLocations(nodes: readonly ReportedNode[]): readonly string[] {
  const unknown = nodes.flatMap(({ name, datacenter, rack }) => {
    if (isUnknown(datacenter)) return { name, field: 'datacenter', reason: datacenter.unknown }
    return isUnknown(rack) ? { name, field: 'rack', reason: rack.unknown } : []
  })
  return [...groupBy(unknown, ({ field, reason }) => `${field} ${reason}`).values()].map(
    group => `${capitalize(group[0]!.field)} of ${formatList(group.map(({ name }) => name))}: ${group[0]!.reason}.`,
  )
}

const isUnknown = (value: unknown): value is ReportedUnknownFact =>
  typeof value === 'object' && value !== null && 'unknown' in value

function formatValue(value: ReportedFact<unknown>): string {
  if (value === null) return 'not set'
  if (isUnknown(value)) return 'unknown'
  return typeof value === 'object' ? JSON.stringify(value) : String(value)
}

/** Formats NetworkTopologyStrategy as `RF east: 3, west: 2`. Any other strategy is shown by name. */
function formatReplicationMap(replication: unknown): string {
  const { class: strategy, replication_factor: rf, ...factors } = replication as Record<string, ReportedFact<unknown>>
  if (strategy === 'SimpleStrategy') return `SimpleStrategy, RF ${formatValue(rf)}`
  if (strategy !== 'NetworkTopologyStrategy') return String(strategy) || 'unknown'
  const entries = Object.entries(factors).map(([name, value]) => `${name}: ${formatValue(value)}`)
  if (rf !== undefined) entries.push(`${formatValue(rf)} in each${entries.length > 0 ? ' other' : ''} datacenter`)
  return `RF ${entries.join(', ') || 0}`
}
