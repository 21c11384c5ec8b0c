/**
 * Logins as a workload. With authentication enabled, logins and requests read their role from `system_auth`, so a
 * cluster is only as available as that keyspace (CassandraRoleManager.consistencyForRoleRead).
 */

import { type ConsistencyLevel, isConsistencyLevel } from '../../analysis/requests/consistency-level.ts'
import { memoize } from '../../cache/memoize.ts'
import { isCertainlyBefore, isSeriesBefore, isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { systemKeyspaces } from '../../catalog/cql-replication.ts'
import { knownValue } from '../../source/fact.ts'
import { isStandInPath } from '../../source/source-file.ts'
import type { Cluster, Keyspace } from '../cluster/cluster.ts'
import { getPreparation } from '../cluster/prepared-cluster.ts'
import { takesStatedFacts } from '../cluster/single-node.ts'
import { getJvmFacts } from '../node/jvm-facts.ts'
import type { Node } from '../node/node.ts'
import { getClassSetting, getNumberSetting, getRawNodeSetting, getStringSetting } from '../node/setting.ts'
import { isSettingsOutput } from '../observed/identity-keys.ts'
import { findObservedSetting } from '../observed/observed-settings.ts'
import { getNodeKeyspaceSettings } from './keyspace-settings.ts'

export const authKeyspaceName = 'system_auth'

/** The default superuser `cassandra` is read at this consistency level in every version, regardless of the settings. */
export const superuserReadLevel: ConsistencyLevel = 'QUORUM'

export interface LoginWorkload {
  /** The consistency level of role and permission reads. */
  readonly level: ConsistencyLevel
  /** The files do not determine the version or the setting, so `level` is the default of the displayed version. */
  readonly isLevelAssumed: boolean
  /** The final state of `system_auth`. Undefined if no statement sets its replication. */
  readonly keyspace: Keyspace | undefined
  /** The SimpleStrategy replication factor that Cassandra creates `system_auth` with. */
  readonly defaultRf: number
  /**
   * How long open connections outlast a role that cannot be read. Infinite if only logins read it, and undefined if the
   * setting is unknown.
   */
  readonly cacheMillis: number | undefined
}

/** Returns the login workload of a cluster, or undefined unless some node is known to have authentication enabled. */
export const findLoginWorkload: (cluster: Cluster) => LoginWorkload | undefined = memoize(cluster => {
  const nodes = listConfiguredNodes(cluster).filter(node => knownValue(getNodeKeyspaceSettings(node).authEnabled))
  if (nodes.length > 0) return createLoginWorkload(cluster, nodes)
  return (findShownAuthentication(cluster) ?? findStatedAuthentication(cluster))
    ? createLoginWorkload(cluster, cluster.nodes)
    : undefined
})

/**
 * Returns the login workload that a cluster would have, if neither its files nor its output name an authenticator. A
 * schema alone has none, because any failure of its logins would be invented.
 */
export function findPossibleLoginWorkload(cluster: Cluster): LoginWorkload | undefined {
  const isUndecided = (findShownAuthentication(cluster) ?? findStatedAuthentication(cluster)) === undefined
  return isUndecided && !cluster.nodes.every(({ isAssumed, yaml }) => isAssumed && !yaml)
    ? createLoginWorkload(cluster, cluster.nodes)
    : undefined
}

/** Returns whether the files or saved output show logins, or undefined if they leave it undecided. */
export function findShownAuthentication(cluster: Cluster): boolean | undefined {
  const nodes = listConfiguredNodes(cluster)
  const isEnabled = (node: Node): boolean | undefined => knownValue(getNodeKeyspaceSettings(node).authEnabled)
  const saved = listObservedAuthentication(cluster)
  if (nodes.some(isEnabled) || saved.includes(true)) return true
  const facts = nodes.filter(({ yaml }) => yaml?.root).map(isEnabled)
  return saved.length > 0 || (facts.length > 0 && !facts.includes(undefined)) ? false : undefined
}

/** Checks whether a keyspace's data matters: that of users, and the roles unless logins are known to be off. */
export const holdsData = (cluster: Cluster, { name, isSystem }: Keyspace): boolean =>
  !isSystem || (name === authKeyspaceName && !areLoginsOff(cluster))

/** A plan's stand-in for a member lacks an authenticator also where that is unknown. */
export function areLoginsOff(cluster: Cluster): boolean {
  const isSilent = (node: Node): boolean =>
    isStandInPath(node.yaml?.file.path ?? '') && getRawNodeSetting(node, 'authenticator').kind === 'absent'
  const shown = cluster.nodes.length > 0 && cluster.nodes.every(isSilent) ? undefined : findShownAuthentication(cluster)
  return (shown ?? findStatedAuthentication(cluster)) === false
}

const findStatedAuthentication = (cluster: Cluster): boolean | undefined =>
  cluster.config.authentication && cluster.nodes.length > 0 && takesStatedFacts(cluster)
    ? cluster.config.authentication.value
    : undefined
const listConfiguredNodes = ({ nodes, unpairedNodes = [], stated, templates }: Cluster): readonly Node[] =>
  [...nodes, ...unpairedNodes, ...(stated ? templates : [])].filter(
    ({ yaml, runningSettings }) => yaml?.root ?? runningSettings?.length,
  )

/** Lists whether authentication is enabled, for each saved output that shows it, even if its node is not identified. */
function listObservedAuthentication({ observed }: Cluster): readonly boolean[] {
  return (observed?.outputs ?? []).filter(isSettingsOutput).flatMap(output => {
    const authenticator = findObservedSetting([output], 'authenticator')
    return authenticator ? !JSON.stringify(authenticator.value).includes('AllowAllAuthenticator') : []
  })
}

function createLoginWorkload(cluster: Cluster, nodes: readonly Node[]): LoginWorkload {
  const levels = nodes.map(readAuthLevel)
  const validities = nodes.flatMap(node =>
    listRequestCaches(node).map(name => knownValue(getNumberSetting(node, name))),
  )
  return {
    cacheMillis: validities.every(millis => millis !== undefined) ? Math.min(...validities) : undefined,
    level:
      getPreparation(cluster).authReadLevel ??
      levelsByStrictness.find(level => levels.some(nodeLevel => nodeLevel.level === level))!,
    isLevelAssumed: levels.some(({ isAssumed }) => isAssumed),
    keyspace: cluster.keyspaces.find(
      ({ name, statements, isObserved, stated }) =>
        name === authKeyspaceName && (isObserved || stated || statements.some(({ applied }) => applied)),
    ),
    defaultRf: nodes.reduce((min, node) => Math.min(min, readDefaultRf(node)), Number.POSITIVE_INFINITY),
  }
}

/**
 * Lists the caches of `system_auth` that every request uses, by the settings of their validity. Since 4.1, guardrails
 * ask whether the caller is a superuser (ClientState.isOrdinaryUser). Before, only an authorizer reads the role.
 */
function listRequestCaches(node: Node): readonly string[] {
  const mayCheck = (name: string): boolean => {
    const setting = getClassSetting(node, name)
    return setting.kind === 'known' ? !setting.value.startsWith('AllowAll') : setting.kind === 'unknown'
  }
  const authorizes = mayCheck('authorizer')
  const readsRole =
    !isCertainlyBefore(node.version, '4.1') ||
    (!isCertainlyBefore(node.version, '4.0') && (authorizes || mayCheck('network_authorizer')))
  return [...(readsRole ? ['roles_validity'] : []), ...(authorizes ? ['permissions_validity'] : [])]
}

/** If nodes differ, clients encounter the strictest level sooner or later. */
const levelsByStrictness: readonly ConsistencyLevel[] = [
  'ALL',
  'EACH_QUORUM',
  'SERIAL',
  'QUORUM',
  'THREE',
  'LOCAL_SERIAL',
  'LOCAL_QUORUM',
  'TWO',
  'LOCAL_ONE',
  'ONE',
]

/**
 * Reads the consistency level of role reads. Before 4.1 it is fixed at LOCAL_ONE. Since then it is
 * `auth_read_consistency_level`.
 */
function readAuthLevel(node: Node): { readonly level: ConsistencyLevel; readonly isAssumed: boolean } {
  const { version } = node
  if (isSeriesBefore(version.series, '4.1'))
    return { level: 'LOCAL_ONE', isAssumed: !isCertainlyBefore(version, '4.1') }
  const level = knownValue(getStringSetting(node, 'auth_read_consistency_level'))
  if (level === undefined || !isConsistencyLevel(level) || level === 'ANY')
    return { level: 'LOCAL_QUORUM', isAssumed: true }
  return { level, isAssumed: !isVersionCertainlySince(version, '4.1') }
}

/**
 * Reads the initial replication factor of `system_auth`. Since 4.1, it is the larger of `default_keyspace_rf` and
 * -Dcassandra.system_auth.default_rf (AuthKeyspace.metadata).
 */
function readDefaultRf(node: Node): number {
  const builtIn = systemKeyspaces[authKeyspaceName]!.defaultRf!
  if (isSeriesBefore(node.version.series, '4.1')) return builtIn
  const property = Number(getJvmFacts(node).properties.get('cassandra.system_auth.default_rf')?.value)
  const setting = knownValue(getNodeKeyspaceSettings(node).defaultRf) ?? builtIn
  return Math.max(Number.isInteger(property) ? property : builtIn, setting)
}
