/** The replication of `system_auth`, which decides whether users can log in during an outage. */

import type { Shortage } from '../../analysis/failure/single-loss.ts'
import { fatalAlone } from '../../analysis/failure/single-loss-search.ts'
import { type ConsistencyLevel, isLocal } from '../../analysis/requests/consistency-level.ts'
import { factorIn, type PlacedReplication } from '../../analysis/ring/cluster-shape.ts'
import { replicatedSystemKeyspaces } from '../../catalog/cql-replication.ts'
import { isCertainlySince } from '../../catalog/release.ts'
import { say, sentences } from '../../format/say.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { stands } from '../../model/keyspace/keyspace-situation.ts'
import { authKeyspaceName, findLogins, type Logins, superuserReadLevel } from '../../model/keyspace/logins.ts'
import { placedReplication } from '../../model/keyspace/workload.ts'
import { placeOf } from '../../model/node/agreement.ts'
import { jvmFacts } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { classSetting } from '../../model/node/setting.ts'
import { keyspaceNamed } from '../../model/thing.ts'
import { checksOfUse, lossQuestion, shortAtRest } from '../../simulation/workload-losses.ts'
import { isShipped } from '../../source/rendered-file.ts'
import { spanOf } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import {
  adviseOnNodeFailure,
  adviseOnUnmetLevel,
  findWeakerLevel,
  type ReplicatedRequest,
  recommendedFactor,
} from '../replica-advice.ts'
import { type Fix, type Report, rule } from '../rule.ts'
import { networkTopologyMap } from './replication-words.ts'

export default rule({
  id: 'replication/system-keyspace-not-per-datacenter',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'advice',
  releases: 'all',
  title: 'system_auth with too few replicas for logins',
  why: sentences(
    'With authentication enabled, every login reads its role from system_auth, which has SimpleStrategy and RF 1 by default.',
    'The read uses LOCAL_ONE before 4.1 and auth_read_consistency_level (LOCAL_QUORUM by default) since then.',
    'The default superuser cassandra is always read at QUORUM. If that read fails, the user cannot log in.',
  ),
  remedy: sentences(
    'Use ALTER KEYSPACE to give system_auth NetworkTopologyStrategy with RF 3 in every datacenter, then repair it.',
    'Do the same for system_distributed and system_traces.',
  ),
  sources: [
    'Apache Cassandra documentation: Security, authentication ("increase the replication factor")',
    'Cassandra: AuthKeyspace',
    'Cassandra: CassandraRoleManager.consistencyForRoleRead',
  ],
  yieldsTo: [
    { rule: 'replication/statement-refused', sharing: 'keyspace' },
    // A workload that foretell.yaml declares for system_auth is checked like any other.
    { rule: 'failure/lost-with-one-node', sharing: 'keyspace', ifAtLeast: 'warning' },
  ],
  bad: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
--              ^^^^ 💡 info[replication/system-keyspace-not-per-datacenter]: system_auth
`,
  alsoBad: [
    `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#- schema.cql
ALTER KEYSPACE system_auth WITH replication =
{'class': 'NetworkTopologyStrategy', 'dc1': 1};
--^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[replication/system-keyspace-not-per-datacenter]: RF 1
`,
  ],
  good: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  *check(cluster) {
    const logins = findLogins(cluster)
    const keyspace = cluster.keyspaces.find(keyspace => keyspace.name === authKeyspaceName && stands(keyspace))
    const report = keyspace ? logins && checkStated(cluster, keyspace, logins) : checkDefault(cluster, logins)
    if (report) yield { ...report, about: [keyspaceNamed(cluster, authKeyspaceName)] }
  },
})

type Problem = Pick<Report, 'effect' | 'message'>

function checkStated(cluster: Cluster, keyspace: Keyspace, logins: Logins): Report | undefined {
  const replication = placedReplication(keyspace)
  if (!replication) return undefined
  const at = keyspace.replication.span
  const request = { cluster, replication, level: logins.level }
  // An operator that sets the replication also creates its own superuser.
  const isSetByOperator = isShipped(at)
  const problem =
    checkDatacenters(request) ??
    checkReads(request, logins, isSetByOperator) ??
    (isSetByOperator ? undefined : checkSuperuserReads(request))
  return problem && { ...problem, at, fixes: () => fixReplication(cluster, logins, newText => ({ at, newText })) }
}

function checkDatacenters({ cluster, replication }: ReplicatedRequest): Problem | undefined {
  if (cluster.nodes.length < 2) return undefined
  const advice = 'Use NetworkTopologyStrategy with replicas in every datacenter, then run a full repair.'
  if (replication.kind === 'simple') {
    if (cluster.datacenters.length < 2) return undefined
    const problem = 'Keyspace system_auth uses SimpleStrategy, so logins depend on nodes in other datacenters.'
    return { effect: 'breaks-later', message: sentences(problem, advice) }
  }
  const missing = cluster.datacenters.filter(({ name }) => factorIn(replication, name) === 0)
  if (missing.length === 0) return undefined
  const problem = say`Keyspace system_auth has no replicas in ${missing},`
  const consequence = 'so logins there fail or depend on another datacenter.'
  return { effect: 'breaks-later', message: sentences(problem, consequence, advice) }
}

function checkReads(request: ReplicatedRequest, logins: Logins, isSetByOperator: boolean): Problem | undefined {
  const { cluster, replication, level } = request
  const { atRest, withNodeDown } = findShortages(request)
  const shortages = atRest ? [atRest] : withNodeDown
  if (shortages.length === 0) return undefined
  const facts = say`Keyspace system_auth has ${formatFactors(replication, shortages)}, and logins read it at ${level}.`
  const weaker = isCertainlySince(cluster.release, '4.1') && !atRest && findWeakerLevel(request, shortages)
  const operatorAdvice = 'The operator sets RF to the size of the datacenter, up to 3, so use at least 3 nodes.'
  const advice = atRest ? adviseOnUnmetLevel(request, atRest) : adviseOnNodeFailure(request, shortages)
  // Without a stated version, the level may be LOCAL_ONE, which needs only one replica.
  const dependsOnAssumption = logins.isLevelAssumed && shortages.every(({ left }) => left > 0)
  return {
    effect: dependsOnAssumption ? 'informs' : 'breaks-later',
    message: sentences(
      facts,
      atRest ? 'Logins will fail even with every node up.' : 'While one node is down, some or all logins will fail.',
      isSetByOperator && level !== 'ALL' && level !== 'THREE' ? operatorAdvice : advice,
      weaker && level !== 'ALL' && say`Alternatively, set auth_read_consistency_level to ${weaker}.`,
      dependsOnAssumption && say`(${level} is assumed, because the files do not settle the version or the setting.)`,
    ),
  }
}

function checkSuperuserReads({ cluster, replication }: ReplicatedRequest): Problem | undefined {
  const request = { cluster, replication, level: superuserReadLevel }
  const { withNodeDown } = findShortages(request)
  if (withNodeDown.length === 0) return undefined
  return {
    effect: 'informs',
    message: sentences(
      say`Keyspace system_auth has ${formatFactors(replication, withNodeDown)},`,
      'and the default superuser cassandra is read at QUORUM.',
      'One node down can block its login. Other roles are not affected.',
      adviseOnNodeFailure(request, withNodeDown),
    ),
  }
}

/** No statement in the files changes the replication, although someone may have run one on the cluster. */
function checkDefault(cluster: Cluster, logins: Logins | undefined): Report | undefined {
  if (cluster.nodes.length < 2 || cluster.nodes.some(hasReplicationProperty)) return undefined
  const factor = logins?.defaultFactor ?? 1
  const replication: PlacedReplication = { kind: 'simple', factor: { all: factor, transient: 0 } }
  const hasSeveralDatacenters = cluster.datacenters.length > 1
  const toleratesNodeDown = logins && factor > 1 && isAvailable({ cluster, replication, level: logins.level })
  if (toleratesNodeDown && !hasSeveralDatacenters) return undefined
  const first = cluster.keyspaces.find(({ isSystem }) => !isSystem)
  const altersOthers = cluster.keyspaces.some(({ name }) => replicatedSystemKeyspaces.includes(name))
  if (!logins && (!first || altersOthers)) return undefined
  const [node] = cluster.nodes as [Node]
  const consequence = toleratesNodeDown ? 'logins depend on other datacenters' : 'one node down blocks some logins'
  return {
    at: first?.nameSpan ?? placeOf(classSetting(node, 'authenticator')) ?? node.span,
    // Operators often run this one statement by hand, so the default is only an assumption.
    effect: 'informs',
    message: sentences(
      say`Keyspace system_auth has SimpleStrategy with RF ${factor} by default, and no file here changes it.`,
      `${logins ? 'Unless it was changed by hand' : 'With authentication enabled'}, ${consequence}.`,
      'Use ALTER KEYSPACE to give it, system_distributed and system_traces replicas in every datacenter, then repair them.',
    ),
    fixes: () => (first ? fixReplication(cluster, logins, map => appendAlterStatements(first, map)) : []),
  }
}

/** The management API of the Kubernetes operators, and DSE, create system keyspaces from these properties. */
function hasReplicationProperty(node: Node): boolean {
  return [...jvmFacts(node).properties.keys()].some(name => name.includes('.system_distributed_replication'))
}

interface Shortages {
  /** What a login lacks with every node up. */
  readonly atRest: Shortage | undefined
  readonly withNodeDown: readonly Shortage[]
}

function findShortages({ cluster, replication, level }: ReplicatedRequest): Shortages {
  const use = { level, kinds: ['read' as const], span: undefined }
  const coordinators = isLocal(level) && cluster.datacenters.length > 0 ? cluster.datacenters : [undefined]
  const results = coordinators.map(datacenter => {
    const client = datacenter?.name
    if (client === undefined && isLocal(level))
      return findShortages({ cluster, replication, level: withoutLocal(level) })
    const question = lossQuestion(cluster, replication, checksOfUse(cluster, replication, use, client), client)
    // When the only node of a datacenter is down, no coordinator is left there to log in to.
    const losses = (datacenter ?? cluster).nodes.length > 1 ? fatalAlone(question, 'node') : []
    return { atRest: shortAtRest(cluster, replication, use, client), withNodeDown: losses.map(({ short }) => short) }
  })
  return {
    atRest: results.find(({ atRest }) => atRest)?.atRest,
    withNodeDown: results.flatMap(({ withNodeDown }) => withNodeDown),
  }
}

/** Where no datacenter is known, all replicas are counted as local. */
function withoutLocal(level: ConsistencyLevel): ConsistencyLevel {
  return level === 'LOCAL_ONE' ? 'ONE' : 'QUORUM'
}

function isAvailable(request: ReplicatedRequest): boolean {
  const { atRest, withNodeDown } = findShortages(request)
  return !atRest && withNodeDown.length === 0
}

/** `RF 2 in dc1`, for the datacenters that lack replicas. */
function formatFactors(replication: PlacedReplication, shortages: readonly Shortage[]): string {
  if (replication.kind === 'simple') return `RF ${replication.factor.all}`
  const factors = [...replication.factors].filter(([name]) =>
    shortages.some(({ datacenter }) => datacenter === null || datacenter === name),
  )
  return say`${factors.map(([name, { all }]) => `RF ${all} in ${name}`)}`
}

/** Offered only if logins then tolerate one node down. At a quorum, RF 2 on two nodes is worse than RF 1. */
function fixReplication(cluster: Cluster, logins: Logins | undefined, edit: (map: string) => TextEdit): readonly Fix[] {
  if (cluster.mayHaveNodesElsewhere || cluster.datacenters.length === 0) return []
  const counts = cluster.datacenters.map(
    ({ name, nodes }) => [name, Math.min(recommendedFactor, nodes.length)] as const,
  )
  const factors = new Map(counts.map(([name, all]) => [name as string, { all, transient: 0 }]))
  const replication: PlacedReplication = { kind: 'networkTopology', factors }
  if (logins && !isAvailable({ cluster, replication, level: logins.level })) return []
  return [{ title: 'Replicate to every datacenter', safe: false, edits: [edit(networkTopologyMap(counts))] }]
}

function appendAlterStatements({ statement, cluster }: Keyspace, map: string): TextEdit {
  const unaltered = replicatedSystemKeyspaces.filter(
    name => !cluster?.keyspaces.some(keyspace => keyspace.name === name && stands(keyspace)),
  )
  return {
    at: spanOf(statement.file, statement.end, statement.end),
    newText: unaltered.map(name => `\n\nALTER KEYSPACE ${name} WITH replication = ${map};`).join(''),
  }
}
