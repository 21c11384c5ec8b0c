/** The report of `resilience` for people, and the rolling restart page of the editor. Weaknesses come first. */
import type { ResilienceRow } from '../analysis/cut-sets/smallest-fatal-set.ts'
import { groupBy } from '../collections/groups.ts'
import { capitalize, count, list, listFirst } from '../format/words.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { projectCluster } from '../simulation/cluster-projection.ts'
import { formatReplication } from '../simulation/replication-option.ts'
import { describeKeyspaces } from '../simulation/summary-lines.ts'
import { keyOf } from '../simulation/workload-fates.ts'
import { listWorkloadRequests } from '../simulation/workloads-in-use.ts'
import { type Block, listBlock, noClusterText, type StatusLine, statusBlock } from './document.ts'
import type { ResiliencePage } from './resilience-report.ts'
import { type ClusterRestartPlan, type InterruptedWorkload, restartPlanOf } from './restart-plan.ts'
import { describeCluster, describeMissingFacts, describeScenario, largestFirst } from './scenario-lines.ts'
import { buildFootnote, selectRows } from './table-selection.ts'
import { buildToleranceTables } from './tolerance-tables.ts'

/** Limits that keep a cluster with dozens of keyspaces readable. `--verbose` lifts them. */
const maxLinesPerStatus = 6
const maxTables = 4
const maxNodesPerBatch = 12

export function buildResilienceDocument(pages: readonly ResiliencePage[], verbose: boolean): readonly Block[] {
  if (pages.length === 0) return [{ kind: 'footnote', text: noClusterText }]
  return largestFirst(pages).flatMap(page => {
    const { scenario, filter, restartPlan } = page
    const { cluster } = scenario
    const weaknesses = findWeaknesses(page)
    const lines = [...describeScenario(page, filter), ...describeWeaknesses(weaknesses, cluster)]
    const unreported = restartPlan.unserved.filter(({ keyspace, level, login }) =>
      login
        ? !weaknesses.some(each => each.login)
        : !weaknesses.some(each => each.keyspace === keyspace && each.level === level),
    )
    return [
      { kind: 'title', text: `${describeCluster(cluster)}: failures tolerated in the worst case` },
      ...statusBlock(lines, verbose ? Number.POSITIVE_INFINITY : maxLinesPerStatus),
      ...buildTables(page, verbose),
      ...buildRestartBlocks(cluster, restartPlan, describeWeaknesses(unreported, cluster), verbose),
      ...listBlock(
        'Assumptions',
        page.assuming.filter(text => !scenario.notices.includes(text)),
      ),
      ...listBlock('Not known', describeMissingFacts(projectCluster(cluster).unknown)),
    ]
  })
}

export function buildTables(page: ResiliencePage, verbose: boolean): readonly Block[] {
  const { cluster, logins } = page.scenario
  const tolerance = (rows: readonly ResilienceRow[]) =>
    rows.reduce((sum, { tolerates }) => sum + tolerates.nodes, 0) / rows.length
  const keyspaces = selectRows(page.rows, { ...page, verbose }).toSorted(
    (a, b) => tolerance(a.rows) - tolerance(b.rows),
  )
  const tables = keyspaces.flatMap(each => buildToleranceTables(each, cluster, verbose))
  const shown = verbose ? tables : tables.slice(0, maxTables)
  const replication = logins && `${logins.isAssumed ? 'assumed ' : ''}${formatReplication(logins.replication)}`
  const loginRows = {
    heading: `Logins (system_auth, ${replication})`,
    rows: page.workloads,
    levelsInUse: new Set<never>(),
  }
  const hidden = tables.length > shown.length ? `, and ${count(tables.length - shown.length, 'more table')}` : ''
  const hasLevelInUse = keyspaces.some(({ levelsInUse }) => levelsInUse.size > 0)
  return [
    ...(tables.length > 0 ? shown : [{ kind: 'footnote', text: 'No request matches these options.' } as const]),
    ...buildToleranceTables(loginRows, cluster, verbose),
    ...buildFootnote(page.scenario, hasLevelInUse, verbose ? undefined : `all levels, tunnels and latencies${hidden}`),
  ]
}

interface Weakness extends InterruptedWorkload {
  /** Undefined if it is only known that no restart batch protects the workload. */
  readonly fails?: 'always' | 'maybe always' | 'with one node' | 'with one tunnel' | 'with one gateway'
}

/** Workloads in use that a single failure breaks, other than that of a rack or datacenter. */
function findWeaknesses({ scenario, filter, rows, placedAs, workloads }: ResiliencePage): readonly Weakness[] {
  const rowsByKey = new Map(rows.map(row => [keyOf(row), row]))
  const inUse = listWorkloadRequests(scenario.cluster, filter).flatMap(({ keyspace, client, ...request }) => {
    const row = rowsByKey.get(keyOf({ ...request, keyspace: placedAs.get(keyspace) ?? '', clientDatacenter: client }))
    return row ? { ...row, keyspace } : []
  })
  const login = scenario.logins?.isAssumed ? 'assumed' : 'stated'
  return [...inUse, ...workloads.map(row => ({ ...row, login }) as const)].flatMap(row => {
    const fails = classify(row)
    return fails ? { ...row, fails } : []
  })
}

function classify({ smallestFatal: { nodes, tunnels, gateways } }: ResilienceRow): Weakness['fails'] {
  if (nodes.size === 0 && nodes.basis === 'exact') return 'always'
  if (nodes.size === 0 || nodes.atLeast === 0) return 'maybe always'
  if (nodes.size === 1) return 'with one node'
  if (gateways.size === 1) return 'with one gateway'
  return tunnels.size === 1 ? 'with one tunnel' : undefined
}

const conditions: { readonly [F in NonNullable<Weakness['fails']> | 'restart']: string } = {
  always: 'will fail even with all nodes up',
  'maybe always': 'can fail even with all nodes up',
  'with one node': 'can fail while a single node is down, so even a one-node restart causes errors',
  'with one tunnel': 'can fail while a single tunnel is down',
  'with one gateway': 'can fail while a single gateway is down',
  restart: 'can fail even if only one node is restarted at a time',
}

function describeWeaknesses(all: readonly Weakness[], cluster: Cluster): readonly StatusLine[] {
  // It goes without saying that the only node is a single point of failure.
  const weaknesses = all.filter(({ fails }) => cluster.nodes.length > 1 || fails === 'always')
  const byKeyspace = groupBy(
    weaknesses,
    ({ keyspace, level, fails, login }) => `${keyspace} ${level} ${fails} ${login}`,
  )
  const described = [...byKeyspace.values()].map(same => {
    const clients = [...new Set(same.map(({ clientDatacenter }) => clientDatacenter))]
    return { ...same[0]!, clients: cluster.datacenters.length > 1 ? list(clients, 5) : '' }
  })
  const byLevel = groupBy(described, ({ level, fails, login, clients }) =>
    JSON.stringify([level, fails, login, clients]),
  )
  const withKeyspaces = [...byLevel.values()].map(same => ({ ...same[0]!, keyspaces: same.map(each => each.keyspace) }))
  const merged = groupBy(withKeyspaces, ({ keyspaces, fails, login, clients }) =>
    JSON.stringify([keyspaces, fails, login, clients]),
  )
  return [...merged.values()].map(same => {
    const { keyspaces, fails, login, clients } = same[0]!
    const condition = conditions[fails ?? 'restart']
    const status = fails === 'always' && login !== 'assumed' ? 'FAIL' : 'WARN'
    if (!login) {
      const subject = describeKeyspaces(keyspaces) + (clients && `, clients in ${clients}`)
      return { status, text: `${subject}: ${list(same.map(({ level }) => level))} ${condition}.` }
    }
    const text = `logins${clients && ` in ${clients}`} ${condition}.`
    return {
      status,
      text: login === 'assumed' ? `If system_auth still has its default replication, ${text}` : capitalize(text),
    }
  })
}

function buildRestartBlocks(
  { nodes }: Cluster,
  { batches, oneByOne }: ClusterRestartPlan,
  warnings: readonly StatusLine[],
  verbose: boolean,
): readonly Block[] {
  if (nodes.length < 2) return []
  const notes = warnings.map(({ text }) => text)
  if (oneByOne !== undefined)
    return listBlock('Rolling restart', [...notes, `Restart one node at a time, because ${oneByOne}.`])
  if (batches.length === nodes.length) return listBlock('Rolling restart', [...notes, 'Restart one node at a time.'])
  const rows = batches.map((batch, index) => [
    String(index + 1),
    listFirst(batch, verbose ? batch.length : maxNodesPerBatch),
  ])
  return [
    { kind: 'table', heading: 'Rolling restart', columns: ['Batch', 'Nodes that can be down together'], rows, notes },
  ]
}

export function buildRestartDocument(clusters: readonly Cluster[]): readonly Block[] {
  if (clusters.length === 0) return [{ kind: 'footnote', text: noClusterText }]
  return clusters.flatMap(cluster => {
    const plan = restartPlanOf(cluster)
    const text =
      cluster.nodes.length < 2
        ? 'The cluster has one node, so it is unavailable during a restart.'
        : 'Before the next batch, wait until `nodetool status` on several nodes shows the batch as UN, and until hints are delivered.'
    return [
      { kind: 'title', text: describeCluster(cluster) },
      ...statusBlock(describeWeaknesses(plan.unserved, cluster), Number.POSITIVE_INFINITY),
      ...buildRestartBlocks(cluster, plan, [], true),
      { kind: 'footnote', text },
    ]
  })
}
