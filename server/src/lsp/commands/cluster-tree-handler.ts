/**
 * Handler for `foretell/clusterTree`. The tree is cluster › datacenter › rack › node › files, with the gateways under
 * their datacenter, and the keyspaces and clients under their cluster. A WireGuard mesh without Cassandra is mesh ›
 * host › files.
 */

import { unique } from '../../core/collections/lists.ts'
import { mapTasks, type Task } from '../../core/control-flow/task.ts'
import type { RawFinding } from '../../core/findings/finding.ts'
import { indexNodeErrors } from '../../core/findings/node-errors.ts'
import { joinSentences } from '../../core/format/message-template.ts'
import { pluralize } from '../../core/format/text-format.ts'
import type { Client } from '../../core/model/client/client.ts'
import { listAnsweredClusters } from '../../core/model/cluster/assumed-layout.ts'
import type { Cluster, Datacenter, Keyspace } from '../../core/model/cluster/cluster.ts'
import type { StandaloneMesh } from '../../core/model/mesh/standalone-meshes.ts'
import type { Node } from '../../core/model/node/node.ts'
import { getRunningCluster } from '../../core/model/observed/running-cluster.ts'
import type { WorkloadConfig } from '../../core/project-config/project-config.ts'
import { buildClusterMap } from '../../core/reports/map/cluster-map.ts'
import { listMapDatacenterNodes } from '../../core/reports/map/map-nodes.ts'
import { listHostFiles } from '../../core/reports/mesh/mesh-hosts-report.ts'
import { describeMeshHost } from '../../core/reports/mesh/mesh-map.ts'
import { selectMeshes } from '../../core/reports/mesh/select-meshes.ts'
import { createKeyspaceJudge, type KeyspaceVerdict } from '../../core/reports/resilience/keyspace-verdict.ts'
import { buildClusterScorecard, type ClusterScorecard } from '../../core/reports/resilience/scorecard-report.ts'
import { describeNodeLocation } from '../../core/reports/scenarios/failure-target-list.ts'
import { getSavedState } from '../../core/simulation/scenario/saved-state.ts'
import { knownValue } from '../../core/source/fact.ts'
import type { NotAnalyzed } from '../../core/source/not-analyzed.ts'
import { resolveOrigin } from '../../core/source/rendered-file.ts'
import { baseName, pastedFileName, type SourceFile } from '../../core/source/source-file.ts'
import type { Span } from '../../core/source/span.ts'
import { listSavedOutputPaths, type Snapshot } from '../../core/workspace/snapshot.ts'
import type { ClusterTreeNode, ClusterTreeResponse, LspFileLocation } from '../protocol/custom-requests.ts'
import { toLspLocation, type UriResolver } from '../protocol/to-lsp.ts'

/** `changeFindings` are those of the comparison with a revision, which the snapshot does not have. */
export function* buildClusterTree(
  snapshot: Snapshot,
  toUri: UriResolver,
  changeFindings: readonly RawFinding[] = [],
): Task<ClusterTreeResponse> {
  const listErrors = indexNodeErrors([
    ...snapshot.findings.flatMap(({ occurrences }) => occurrences),
    ...changeFindings,
  ])
  const clusters = yield* mapTasks(listAnsweredClusters(snapshot), function* (cluster): Task<ClusterTreeNode> {
    const scorecard = buildScorecardItem(yield* buildClusterScorecard(cluster, snapshot, 'editor'), cluster.name)
    const item = yield* buildClusterItem(cluster, snapshot, { toUri, listErrors })
    return { ...item, children: [scorecard, ...item.children] }
  })
  const meshes = selectMeshes(snapshot, {}).map(mesh => buildMeshItem(mesh, toUri))
  return {
    clusters: [...clusters, ...meshes],
    notAnalyzed: snapshot.coverage.notAnalyzed.map(entry => buildGapItem(entry, toUri)),
  }
}

function buildScorecardItem(
  {
    result,
    now,
    warning,
    caveat,
    lines,
    weakestPoint,
    assumed,
    conditions,
    notes,
    faultSummary,
    faultWarnings,
  }: ClusterScorecard,
  cluster: string,
): ClusterTreeNode {
  const buildRow = ({ result, condition, effect, reason, target }: (typeof lines)[number]): ClusterTreeNode => ({
    kind: 'scorecard',
    name: condition,
    detail: (reason ? `${effect}. ${reason}` : effect).replaceAll('`', ''),
    result,
    ...(target && { loseId: target }),
    cluster,
    children: [],
  })
  const children = [...(now ? [{ ...buildRow(now), isCurrent: true }] : []), ...lines.map(buildRow)]

  const names = {
    ok: faultSummary ?? `Tolerates any single failure${conditions}`,
    unknown: 'Failure tolerance unknown',
    // Without a weakest point, either something fails already or only the traffic of a lost datacenter must move.
    fails: now?.result === 'fails' ? 'Requests fail now' : 'Traffic must move if a datacenter fails',
  }
  const detail = joinSentences(...faultWarnings, warning, caveat, assumed, ...notes)
  return {
    kind: 'scorecard',
    name: weakestPoint?.slice(0, -1).replaceAll('`', '') ?? names[result],
    detail: detail.replaceAll('`', ''),
    result,
    ...(now?.result === 'fails' && { isCurrent: true }),
    ...(faultWarnings.length > 0 && { hasWarning: true }),
    cluster,
    children,
  }
}

function buildGapItem({ file, line, reason }: NotAnalyzed, toUri: UriResolver): ClusterTreeNode {
  const uri = toUri(file)
  const start = { line: (line ?? 1) - 1, character: 0 }
  return {
    kind: 'gap',
    name: line === undefined ? file : `${file}:${line}`,
    detail: reason.replaceAll('`', ''),
    cluster: '',
    ...(uri === undefined ? {} : { at: { uri, range: { start, end: start } } }),
    children: [],
  }
}

function buildMeshItem({ name: cluster, hosts }: StandaloneMesh, toUri: UriResolver): ClusterTreeNode {
  const children = hosts.map(
    (host): ClusterTreeNode => ({
      kind: 'host',
      name: host.name,
      detail: describeMeshHost(host),
      loseId: `node:${host.name}`,
      cluster,
      ...toLocationField(host.span, toUri),
      children: listHostFiles(host).map(file => buildFileItem(file, cluster, toUri)),
    }),
  )
  return { kind: 'mesh', name: cluster, detail: `WireGuard · ${pluralize(hosts.length, 'host')}`, cluster, children }
}

interface ClusterContext {
  readonly cluster: string
  readonly toUri: UriResolver
  /** The nodes that saved output shows as down. */
  readonly down: ReadonlySet<Node>
  /** The nodes that forward the traffic of others. */
  readonly gatewayNodes: ReadonlySet<string>
  readonly listErrors: (node: Node) => readonly string[]
}

const notObserved = 'not in the saved output'

/** Shows the running cluster, as simulations see it, followed by the nodes and keyspaces that only the files have. */
function* buildClusterItem(
  declared: Cluster,
  snapshot: Snapshot,
  common: Pick<ClusterContext, 'toUri' | 'listErrors'>,
): Task<ClusterTreeNode> {
  const running = getRunningCluster(declared)
  const { name: cluster, nodes, keyspaces } = running
  const { sites: datacenters } = buildClusterMap(running)
  const mapNodes = datacenters.flatMap(listMapDatacenterNodes)
  const gatewayNodes = new Set(mapNodes.flatMap(({ name, isGateway }) => (isGateway ? name : [])))
  // The tree shows the cluster as it was saved, so `allUp` is false.
  const context = { ...common, cluster, gatewayNodes, down: new Set(getSavedState(running, false)?.down) }

  const buildGatewayItems = (dc: string) =>
    (datacenters.find(({ name }) => name === dc)?.gateways ?? []).map(name => buildGatewayItem(name, declared, context))
  const listMissing = <T extends { readonly name: string }>(all: readonly T[], present: readonly T[]) => {
    const names = new Set(present.map(({ name }) => name))
    return all.filter(({ name }) => !names.has(name))
  }

  const judge = createKeyspaceJudge(declared, snapshot)
  const listOwn = (items: readonly Keyspace[]) => items.filter(({ isSystem }) => !isSystem)
  const keyspaceItems = yield* mapTasks(listOwn(keyspaces), function* (keyspace) {
    return buildKeyspaceItem(keyspace, yield* judge(keyspace.name), context)
  })

  const isPasted = listSavedOutputPaths([declared]).some(path => baseName(path) === pastedFileName)
  return {
    kind: 'cluster',
    name: cluster,
    detail: `${isPasted ? 'pasted · ' : ''}${countDown(nodes, context)}${describeVersion(declared)} · ${countNodes(nodes)}`,
    ...(isPasted && { isPasted }),
    cluster,
    children: [
      ...running.datacenters.map(datacenter =>
        buildDatacenterItem(datacenter, buildGatewayItems(datacenter.name), context),
      ),
      // The datacenter without a name has the gateways that belong to no datacenter.
      ...buildGatewayItems(''),
      ...running.nodesWithoutDatacenter.map(node => buildNodeItem(node, context)),
      ...listMissing(declared.nodes, nodes).map(node => {
        // A simulation cannot fail a node that the running cluster does not have.
        const { loseId: _, ...item } = buildNodeItem(node, context)
        return { ...item, detail: `${notObserved} · ${item.detail}` }
      }),
      ...keyspaceItems,
      ...listOwn(listMissing(declared.keyspaces, keyspaces)).map(keyspace =>
        buildKeyspaceItem(keyspace, { summary: notObserved, details: [] }, context),
      ),
      ...declared.clients.map(client => buildClientItem(client, context)),
      ...declared.config.workloads
        .filter(({ keyspace }) => declared.isOnlyCluster || declared.keyspaces.some(({ name }) => name === keyspace))
        .map(workload => buildWorkloadItem(workload, context)),
    ],
  }
}

function buildKeyspaceItem(
  { name, nameSpan }: Keyspace,
  { result, failsNow, hasWarning, summary, details }: KeyspaceVerdict,
  { cluster, toUri }: ClusterContext,
): ClusterTreeNode {
  return {
    kind: 'keyspace',
    name,
    detail: summary,
    ...(details.length > 0 && { tooltip: details.join('\n').replaceAll('`', '') }),
    ...(result && { result }),
    ...(failsNow && { isCurrent: true }),
    ...(hasWarning && { hasWarning }),
    cluster,
    ...toLocationField(nameSpan, toUri),
    children: [],
  }
}

function countNodes(nodes: readonly Node[]): string {
  const assumed = nodes.filter(({ isAssumed }) => isAssumed).length
  if (assumed === nodes.length) return pluralize(assumed, 'assumed node')
  return `${pluralize(nodes.length - assumed, 'node')}${assumed > 0 ? ` and ${assumed} assumed` : ''}`
}

function countDown(nodes: readonly Node[], { down }: ClusterContext): string {
  const count = nodes.filter(node => down.has(node)).length
  return count === 0 ? '' : `${count} down · `
}

function buildDatacenterItem(
  { name, nodes, racks, span }: Datacenter,
  gateways: readonly ClusterTreeNode[],
  context: ClusterContext,
): ClusterTreeNode {
  const { cluster, toUri } = context
  const nodesInRacks = new Set(racks.flatMap(rack => rack.nodes))
  const rackItems = racks.map(
    (rack): ClusterTreeNode => ({
      kind: 'rack',
      name: rack.name,
      detail: `${countDown(rack.nodes, context)}${pluralize(rack.nodes.length, 'node')}`,
      loseId: `rack:${name}/${rack.name}`,
      cluster,
      children: rack.nodes.map(node => buildNodeItem(node, context)),
    }),
  )

  return {
    kind: 'datacenter',
    name,
    detail: `${countDown(nodes, context)}${countNodes(nodes)}${nodes.some(({ isAssumed }) => isAssumed) ? '' : `, ${pluralize(racks.length, 'rack')}`}`,
    loseId: `dc:${name}`,
    cluster,
    ...toLocationField(span, toUri),
    children: [
      ...rackItems,
      ...nodes.filter(node => !nodesInRacks.has(node)).map(node => buildNodeItem(node, context)),
      ...gateways,
    ],
  }
}

/** A gateway that does not run Cassandra. */
function buildGatewayItem(name: string, { mesh }: Cluster, { cluster, toUri }: ClusterContext): ClusterTreeNode {
  const spans = (mesh?.interfaces ?? []).flatMap(({ host, span }) => (host.name === name ? resolveOrigin(span) : []))
  return {
    kind: 'host',
    name,
    detail: 'gateway',
    loseId: `gateway:${name}`,
    cluster,
    ...(spans[0] && toLocationField(spans[0], toUri)),
    children: unique(spans.map(({ file }) => file)).map(file => buildFileItem(file, cluster, toUri)),
  }
}

function describeVersion({ version: { series, stated }, nodes }: Cluster): string {
  const hasSettings = nodes.some(({ yaml }) => yaml?.root)
  return `Cassandra ${series}${stated ? '' : ` (${hasSettings ? 'inferred from settings' : 'assumed'})`}`
}

function buildNodeItem(
  node: Node,
  { cluster, toUri, down, gatewayNodes, listErrors }: ClusterContext,
): ClusterTreeNode {
  const errors = listErrors(node)
  const mode = node.observed?.mode === 'normal' ? undefined : node.observed?.mode
  return {
    kind: 'node',
    name: node.name,
    detail: joinDetails(
      down.has(node) ? 'down' : undefined,
      errors.length > 0 ? pluralize(errors.length, 'error') : undefined,
      mode,
      gatewayNodes.has(node.name) ? 'gateway' : undefined,
      describeNodeLocation(node),
    ),
    ...(errors.length > 0 && { hasErrors: true, tooltip: errors.join('\n') }),
    loseId: `node:${node.name}`,
    ...(down.has(node) ? { isDown: true } : {}),
    cluster,
    ...toLocationField(node.span, toUri),
    children: node.files.map(file => buildFileItem(file, cluster, toUri)),
  }
}

function buildClientItem(client: Client, { cluster, toUri }: ClusterContext): ClusterTreeNode {
  const { name, variant, keyspace, profiles, span } = client
  const [{ consistency, loadBalancing }] = profiles
  return {
    kind: 'client',
    name: variant === undefined ? name : `${name} (${variant})`,
    detail: joinDetails(
      keyspace.kind === 'known' ? `client of ${keyspace.value}` : 'client',
      knownValue(consistency),
      knownValue(loadBalancing.localDatacenter),
    ),
    cluster,
    ...toLocationField(span, toUri),
    children: [],
  }
}

function buildWorkloadItem(workload: WorkloadConfig, { cluster, toUri }: ClusterContext): ClusterTreeNode {
  const { keyspace, read, write, clients, span } = workload
  const levels = read === write ? [read] : [read && `reads ${read}`, write && `writes ${write}`]
  return {
    kind: 'client',
    name: `${keyspace} workload`,
    detail: joinDetails(...levels, clients.join(', ')),
    cluster,
    ...toLocationField(span, toUri),
    children: [],
  }
}

const joinDetails = (...details: readonly (string | undefined)[]): string => details.filter(Boolean).join(' · ')

function buildFileItem(file: SourceFile, cluster: string, toUri: UriResolver): ClusterTreeNode {
  const location = toLocationField({ file, start: 0, end: 0 }, toUri)
  return { kind: 'file', name: baseName(file.path), detail: file.path, cluster, ...location, children: [] }
}

function toLocationField(span: Span, toUri: UriResolver): { readonly at?: LspFileLocation } {
  const location = toLspLocation(resolveOrigin(span), toUri)
  return location ? { at: location } : {}
}
