import type { ReplicaShortage } from '../../analysis/failure/single-points-of-failure.ts'
import { getDatacenterRf, type RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { replicatedSystemKeyspaces } from '../../catalog/cql-replication.ts'
import { nameRulePage } from '../../format/commands.ts'
import { bulletList, joinParagraphs, joinSentences, msg, numberedList } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { ifDeployed, text, type Wording } from '../../format/text.ts'
import { findUser } from '../../model/client/client.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { getKnowledge } from '../../model/cluster/knowledge.ts'
import { keyspaceEntity } from '../../model/entity.ts'
import { isReplicationStatementAccepted } from '../../model/keyspace/keyspace-validation.ts'
import {
  authKeyspaceName,
  findLoginWorkload,
  type LoginWorkload,
  superuserReadLevel,
} from '../../model/keyspace/logins.ts'
import { mayBeRecorded } from '../../model/keyspace/schema-scripts.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { getClassSetting } from '../../model/node/setting.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { describeRoleOnset } from '../../simulation/wording/dependency-messages.ts'
import { getEmbedding, isDeploymentDefault } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, toAnchorSpan } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { defineRule, type Fix, type Violation, type ViolationText } from '../rule.ts'
import { recommendedRf } from '../shared/factor-plan.ts'
import {
  adviseOnFirstReplicas,
  adviseOnNodeFailure,
  adviseOnUnmetLevel,
  findWeakerLevel,
  type ReplicaAdvice,
  type ReplicaAdviceQuery,
} from '../shared/replica-advice.ts'
import { adviseOnSpreading } from '../shared/replication-advice.ts'
import {
  type Factor,
  findReplicationMap,
  formatNetworkTopologyMap,
  setDatacenterFactors,
} from '../shared/replication-maps.ts'
import { formatDatacenters } from '../shared/workload-findings.ts'
import { findShortages, isAvailable, judgeWithAllUp } from './login-shortages.ts'

export default defineRule({
  id: 'replication/system-keyspace-not-per-datacenter',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'advice',
  fixGround: 'tuning',
  title: 'system_auth with too few replicas for logins',
  description: joinParagraphs(
    'With authentication enabled, reports keyspace `system_auth` if one node failure can block logins, or if logins depend on another datacenter.',
    joinSentences(
      'If your files do not set the replication of `system_auth`,',
      'Foretell assumes that the keyspace has its default replication.',
      'With `--not-deployed`, it is an error if logins fail with all nodes up, as they do by default in several datacenters.',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'With authentication enabled, a user cannot log in if too few replicas of `system_auth` are up.',
      'From Cassandra 4.1, or with an authorizer, requests on open connections then fail too, within seconds.',
      'By default, this keyspace has RF 1, so each role is stored on only one node.',
    ),
    'A login reads its role at one of these consistency levels:',
    bulletList(
      'From Cassandra 4.1: auth_read_consistency_level, which is LOCAL_QUORUM by default.',
      'Before Cassandra 4.1: LOCAL_ONE.',
      'For the default superuser `cassandra`: always QUORUM.',
    ),
  ),
  remedy: joinParagraphs(
    'Replicate `system_auth` to every datacenter:',
    numberedList(
      'If a datacenter has fewer than three nodes, add nodes first. Otherwise, logins there can fail.',
      'Use ALTER KEYSPACE to set NetworkTopologyStrategy with RF 3 in every datacenter.',
      `Run ${formatRepair({ keyspace: 'system_auth' })}. Until then, logins and the requests of connected clients can fail.`,
      'Repeat steps 2 and 3 for `system_distributed` and `system_traces`.',
    ),
  ),
  errorMessages: [
    'Unable to perform authentication: …',
    'Unable to perform authorization of permissions: …',
    'UnavailableException',
    'Cannot achieve consistency level …',
  ],
  sources: [
    'Apache Cassandra documentation: Security, authentication ("increase the replication factor")',
    'Cassandra: AuthKeyspace',
    'Cassandra: CassandraRoleManager.consistencyForRoleRead',
  ],
  supersededBy: [
    { rule: 'replication/statement-refused', sharing: 'keyspace' },
    // A workload that foretell.yaml declares for system_auth is checked like any other.
    { rule: 'failure/lost-with-one-node', sharing: 'keyspace', minSeverity: 'warning' },
  ],
  invalid: `
#- cluster: 2x3
#- */*/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
--              ^^^^ 💡 info[replication/system-keyspace-not-per-datacenter]: system_auth
`,
  moreInvalid: [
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
  valid: `
#- cluster: 2x3
#- */*/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  fixed: {
    replace: "3, 'dc2': 3};\n",
    with: "3, 'dc2': 3};\n\nALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};\n\nALTER KEYSPACE system_distributed WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};\n\nALTER KEYSPACE system_traces WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};\n",
  },
  check: checkRoles,
  *checkFirstStart(cluster) {
    const [violation] = checkRoles(cluster)
    if (!violation || isDeploymentDefault(violation.span)) return
    const logins = findLoginWorkload(cluster)!
    const keyspace = findAcceptedAuthKeyspace(cluster)
    const replication = keyspace ? getRingReplication(keyspace)! : getDefaultReplication(logins)
    if (judgeWithAllUp(cluster, replication, logins) !== 'fails') return

    // Nobody can have changed the default by hand yet.
    const ofDefault = {
      headline: 'Logins will fail with all nodes up, because no file sets the replication of system_auth',
      detail: `Its default is SimpleStrategy with RF ${logins.defaultRf}, and a login needs ${logins.level}.`,
    }
    yield { ...violation, ...(!keyspace && ofDefault), effect: 'never-works', certainty: 'proven', appliesTo: 'all' }
  },
})

function* checkRoles(cluster: Cluster): Generator<Violation> {
  const logins = findLoginWorkload(cluster)
  const keyspace = findAcceptedAuthKeyspace(cluster)
  const violation = logins && (keyspace ? checkExplicit(cluster, keyspace, logins) : checkDefault(cluster, logins))
  if (violation) yield { ...violation, entities: [keyspaceEntity(cluster, authKeyspaceName)] }
}

const findAcceptedAuthKeyspace = ({ keyspaces }: Cluster): Keyspace | undefined =>
  keyspaces.find(keyspace => keyspace.name === authKeyspaceName && isReplicationStatementAccepted(keyspace))

const getDefaultReplication = ({ defaultRf }: LoginWorkload): RingReplication => ({
  kind: 'simple',
  rf: { total: defaultRf, transient: 0 },
})

const listUsualFactors = ({ datacenters }: Cluster) =>
  datacenters.map(({ name, nodes }) => [name, Math.min(recommendedRf, nodes.length)] as const)

type Problem = ViolationText & Pick<Violation, 'effect' | 'appliesTo'>

/** Without the names of all datacenters, no plan can be made. */
function adviseOnSimpleRoles(cluster: Cluster, from: number, intro = ''): Wording {
  const hasNames = cluster.datacenters.length > 0 && cluster.nodesWithoutDatacenter.length === 0
  return hasNames
    ? adviseOnSpreading({ keyspace: authKeyspaceName, cluster, from }, recommendedRf, intro)
    : text`Follow the steps in ${nameRulePage('replication/system-keyspace-not-per-datacenter')}`
}

function checkExplicit(cluster: Cluster, keyspace: Keyspace, logins: LoginWorkload): Violation | undefined {
  const replication = getRingReplication(keyspace)
  if (!replication) return undefined
  const span = keyspace.replication.span
  const request = { cluster, keyspace: authKeyspaceName, replication, level: logins.level }
  // A Kubernetes operator that sets the replication also creates its own superuser.
  const isSetByOperator = isDeploymentDefault(span)
  const problem =
    checkDatacenters(keyspace, request) ??
    checkReads(request, logins, isSetByOperator) ??
    (isSetByOperator ? undefined : checkSuperuserReads(request))
  const map = findReplicationMap(keyspace)
  const fixes = () =>
    !map || wouldLoseReplicas(cluster, replication)
      ? []
      : fixReplication(cluster, logins, factors => setDatacenterFactors(map, factors))
  return problem && { ...problem, span, fixes }
}

/** Checks whether the usual map would take replicas from a datacenter. The nodes may then be what is wrong. */
function wouldLoseReplicas({ datacenters }: Cluster, replication: RingReplication): boolean {
  const countNodes = (name: string) => datacenters.find(datacenter => datacenter.name === name)?.nodes.length ?? 0
  const factors = replication.kind === 'simple' ? [] : [...replication.rfByDatacenter]
  return factors.some(([name, { total }]) => total > Math.min(recommendedRf, countNodes(name)))
}

function checkDatacenters(keyspace: Keyspace, { cluster, replication }: ReplicaAdviceQuery): Problem | undefined {
  if (cluster.nodes.length < 2) return undefined
  const detail = 'The keyspace needs NetworkTopologyStrategy with replicas in every datacenter.'
  if (replication.kind === 'simple') {
    if (cluster.datacenters.length < 2) return undefined
    const headline = 'Keyspace system_auth uses SimpleStrategy, so logins depend on nodes in other datacenters'
    return { effect: 'breaks-later', headline, detail, help: adviseOnSimpleRoles(cluster, replication.rf.total) }
  }
  const missing = cluster.datacenters.filter(({ name }) => getDatacenterRf(replication, name) === 0)
  if (missing.length === 0) return undefined
  return {
    effect: 'breaks-later',
    headline: `Keyspace system_auth has no replicas in ${formatDatacenters(missing.map(({ name }) => name))}`,
    detail: joinSentences('Logins there will fail or depend on another datacenter.', detail),
    help: adviseOnFirstReplicas(
      keyspace,
      missing.map(({ name }) => name),
    ),
  }
}

function checkReads(request: ReplicaAdviceQuery, logins: LoginWorkload, isSetByOperator: boolean): Problem | undefined {
  const { cluster, replication, level } = request
  const { withAllUp, withNodeDown } = findShortages(request)
  const shortages = withAllUp ? [withAllUp] : withNodeDown
  if (shortages.length === 0) return undefined

  const factors = formatFactors(replication, shortages)
  const weakerLevel =
    isVersionCertainlySince(cluster.version, '4.1') && !withAllUp && findWeakerLevel(request, shortages)

  // An operator derives the RF from the number of nodes, so the advice is to add nodes. That does not help at ALL or
  // THREE, which cannot spare one of three replicas.
  const operatorAdvice: ReplicaAdvice = {
    detail: 'The Kubernetes operator sets RF to the number of nodes, up to 3.',
    help: 'Use at least 3 nodes per datacenter',
  }
  const rfAdvice = withAllUp ? adviseOnUnmetLevel(request, withAllUp) : adviseOnNodeFailure(request, shortages)
  const advice = isSetByOperator && level !== 'ALL' && level !== 'THREE' ? operatorAdvice : rfAdvice

  // Without a stated version, the level may be LOCAL_ONE, which needs only one replica.
  const dependsOnAssumption = logins.isLevelAssumed && shortages.every(({ remaining }) => remaining > 0)

  return {
    effect: dependsOnAssumption ? 'informs' : 'breaks-later',
    appliesTo: withAllUp || cluster.clients.length > 0 ? 'all' : 'multi-node',
    headline: withAllUp
      ? `Logins at ${level} will fail even with every node up, because system_auth has ${factors}`
      : `Logins at ${level} can fail when one node is down, because system_auth has ${factors}`,
    detail: joinSentences(
      dependsOnAssumption &&
        `${level} is assumed because the Cassandra version or auth_read_consistency_level is unknown.`,
      !withAllUp && `If one node is down, the requests of some or all roles will fail ${describeRoleOnset(logins)}.`,
      weakerLevel &&
        level !== 'ALL' &&
        `One way to avoid this is to set auth_read_consistency_level to ${weakerLevel}.`,
      advice.detail,
    ),
    help: advice.help,
  }
}

function checkSuperuserReads({ cluster, replication }: ReplicaAdviceQuery): Problem | undefined {
  const request = { cluster, keyspace: authKeyspaceName, replication, level: superuserReadLevel }
  const { withNodeDown } = findShortages(request)
  if (withNodeDown.length === 0) return undefined
  const advice = adviseOnNodeFailure(request, withNodeDown)
  return {
    effect: cluster.clients.some(client => findUser(client) === 'cassandra') ? 'breaks-later' : 'informs',
    headline: 'The default superuser cassandra may be unable to log in when one node is down',
    detail: joinSentences(
      `Its login needs QUORUM, and keyspace \`system_auth\` has ${formatFactors(replication, withNodeDown)}.`,
      'Other roles are not affected.',
      advice.detail,
    ),
    help: advice.help,
  }
}

/**
 * Checks the default replication, which applies if no statement in the files changes it. Such a statement may still
 * have been run on the cluster.
 */
function checkDefault(cluster: Cluster, logins: LoginWorkload): Violation | undefined {
  if (cluster.nodes.length < 2 || cluster.nodes.some(hasReplicationProperty)) return undefined
  const rf = logins.defaultRf
  const replication = getDefaultReplication(logins)
  const hasSeveralDatacenters = cluster.datacenters.length > 1
  const toleratesNodeDown =
    rf > 1 && isAvailable({ cluster, keyspace: authKeyspaceName, replication, level: logins.level })
  if (toleratesNodeDown && !hasSeveralDatacenters) return undefined
  const userKeyspace = cluster.keyspaces.find(({ isSystem }) => !isSystem)
  const [node] = cluster.nodes as [Node]
  const mayFailWithAllUp = judgeWithAllUp(cluster, replication, { level: logins.level, onlyCertain: true }) !== 'ok'
  const withNodeDown = toleratesNodeDown
    ? 'logins depend on other datacenters'
    : 'some logins will fail whenever a node is down'
  const consequence = mayFailWithAllUp
    ? 'a login will fail if its role has too few replicas in the datacenter of the client'
    : withNodeDown

  const isWhole = getKnowledge(cluster).extent !== 'open' && cluster.nodesWithoutDatacenter.length === 0
  const statement = `ALTER KEYSPACE system_auth WITH replication = ${formatNetworkTopologyMap(listUsualFactors(cluster))};`
  const edit = isWhole
    ? `Add \`${statement}\` to your schema`
    : 'Add an ALTER KEYSPACE to your schema that gives system_auth NetworkTopologyStrategy with RF 3 in every datacenter'
  return {
    span: userKeyspace
      ? toAnchorSpan(userKeyspace.nameSpan)
      : (findFactSpan(getClassSetting(node, 'authenticator')) ?? node.span),
    // Administrators often run this one statement manually, so the default is only an assumption.
    effect: 'informs',
    headline: `No file sets the replication of system_auth, and its default (SimpleStrategy, RF ${rf}) can make logins fail${mayFailWithAllUp ? ' with all nodes up' : ''}`,
    detail: joinSentences(
      `Unless you changed it manually, ${consequence}.`,
      'Keyspaces `system_distributed` and `system_traces` need replicas in every datacenter too.',
    ),
    help: ifDeployed(adviseOnSimpleRoles(cluster, rf, 'If it still has that default, '), edit),
    fixes: () => {
      const keyspace = cluster.keyspaces.find(other => !other.isSystem && !mayBeRunByApplication(other.statement.file))
      return keyspace ? fixReplication(cluster, logins, factors => [appendAlterStatements(keyspace, factors)]) : []
    },
  }
}

/** An application usually lacks the permission to alter a system keyspace, and would not run the repair. */
const mayBeRunByApplication = (file: SourceFile): boolean =>
  getEmbedding(file) !== undefined ||
  mayBeRecorded(file) ||
  file.path.split('/').some(folder => folder === 'src' || folder === 'resources')

/**
 * Checks for the JVM properties from which DSE and the management API of the Kubernetes operators create system
 * keyspaces.
 */
function hasReplicationProperty(node: Node): boolean {
  return [...getJvmFacts(node).properties.keys()].some(name => name.includes('.system_distributed_replication'))
}

/** Formats the replication factors of the datacenters that lack replicas, such as `RF 2 in dc1`. */
function formatFactors(replication: RingReplication, shortages: readonly ReplicaShortage[]): string {
  if (replication.kind === 'simple') return `RF ${replication.rf.total}`
  const factors = [...replication.rfByDatacenter].filter(([name]) =>
    shortages.some(({ datacenter }) => datacenter === null || datacenter === name),
  )
  return msg`${factors.map(([name, { total }]) => `RF ${total} in ${name}`)}`
}

/**
 * Offers to replicate to every datacenter, but only if logins then tolerate one node down. At a quorum level, RF 2 on
 * two nodes is worse than RF 1.
 */
function fixReplication(
  cluster: Cluster,
  logins: LoginWorkload,
  createEdits: (factors: readonly Factor[]) => readonly TextEdit[],
): readonly Fix[] {
  if (getKnowledge(cluster).extent === 'open' || cluster.datacenters.length === 0) return []
  // The map would name the datacenter of a snitch that is about to be replaced.
  if (cluster.namesIgnoredDatacenter) return []
  const rfEntries = listUsualFactors(cluster)
  const rfByDatacenter = new Map(rfEntries.map(([name, total]) => [name as string, { total, transient: 0 }]))
  const replication: RingReplication = { kind: 'networkTopology', rfByDatacenter }
  if (!isAvailable({ cluster, keyspace: authKeyspaceName, replication, level: logins.level })) return []
  const edits = createEdits(rfEntries)
  return edits.length > 0 ? [{ title: 'Replicate system_auth to every datacenter', safe: false, edits }] : []
}

function appendAlterStatements({ statement, cluster }: Keyspace, factors: readonly Factor[]): TextEdit {
  const map = formatNetworkTopologyMap(factors)
  const unaltered = replicatedSystemKeyspaces.filter(
    name => !cluster?.keyspaces.some(keyspace => keyspace.name === name && isReplicationStatementAccepted(keyspace)),
  )
  return {
    span: createSpan(statement.file, statement.end, statement.end),
    newText: unaltered.map(name => `\n\nALTER KEYSPACE ${name} WITH replication = ${map};`).join(''),
  }
}
