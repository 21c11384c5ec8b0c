/**
 * Validates keyspace statements against the known state of their cluster. Only errors that occur in every candidate
 * version are reported.
 */

import { memoize } from '../../cache/memoize.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { type Fact, known, unknown } from '../../source/fact.ts'
import type { CqlKeyspaceStatement } from '../../syntax/cql/syntax-tree.ts'
import type { KeyspaceError } from '../../validation/cql/keyspace-result.ts'
import { type CqlServerState, createUnknownCqlServerState } from '../../validation/cql/server-state.ts'
import { validateKeyspaceStatement } from '../../validation/cql/validate-keyspace.ts'
import type { Cluster, Keyspace, KeyspaceStatementExecution } from '../cluster/cluster.ts'
import { isClusterComplete } from '../cluster/knowledge.ts'
import { isMarkedDatacenter } from '../cluster/marked-new.ts'
import { getKeyspaceRelatedSettings } from './keyspace-settings.ts'

/**
 * Counts the nodes of each datacenter. Returns undefined if the cluster may have nodes or datacenters that are not in
 * the workspace.
 */
export function countNodesByDatacenter(cluster: Cluster | undefined): ReadonlyMap<string, number> | undefined {
  return cluster && computeNodeCounts(cluster)
}

/** Memoized by cluster, like the number of tokens, because every keyspace needs it. */
const computeNodeCounts = memoize((cluster: Cluster): ReadonlyMap<string, number> | undefined => {
  if (!isClusterComplete(cluster)) return undefined
  return new Map(cluster.datacenters.map(({ name, nodes }) => [name as string, nodes.length]))
})

const getMinTokenCount = memoize((cluster: Cluster): Fact<number> => {
  if (cluster.nodes.length === 0) return unknown('no nodes were found')
  let min = Number.POSITIVE_INFINITY
  for (const { tokenCount } of cluster.nodes) {
    if (tokenCount.kind !== 'known') return unknown('the number of tokens is unknown for some nodes')
    min = Math.min(min, tokenCount.value)
  }
  return known(min)
})

/** Returns the known state of the server when a statement of the keyspace runs. */
export function getCqlServerState(
  keyspace: Keyspace,
  execution: KeyspaceStatementExecution,
  series: VersionSeries,
): CqlServerState {
  const { cluster } = keyspace
  if (!cluster) return { ...createUnknownCqlServerState(series), previous: execution.before }
  const settings = getKeyspaceRelatedSettings(cluster)
  return {
    series,
    datacenters: countNodesByDatacenter(cluster),
    previous: execution.before,
    tokensPerNode: getMinTokenCount(cluster),
    ...settings,
  }
}

/**
 * Returns the errors of a statement that occur in every version that the keyspace's cluster may run, as the displayed
 * version reports them.
 */
export function findKeyspaceErrors(
  keyspace: Keyspace,
  execution: KeyspaceStatementExecution,
): readonly KeyspaceError[] {
  const { version } = keyspace
  const validate = (series: VersionSeries) =>
    validateKeyspaceStatement(execution.statement, getCqlServerState(keyspace, execution, series)).errors
  const getErrorKey = ({ kind, span }: KeyspaceError) => `${kind} ${span.start}`
  const otherErrorKeys = version.candidates
    .filter(series => series !== version.series)
    .map(series => new Set(validate(series).map(getErrorKey)))
  const { file } = execution.statement.span
  const hasRun =
    file !== keyspace.statement.file ||
    keyspace.cluster?.schemas.some(script => script.predatesDatacenters && script.file === file) === true
  return validate(version.series).filter(
    error =>
      !predatesDatacenter(error, keyspace.cluster, hasRun) &&
      otherErrorKeys.every(keys => keys.has(getErrorKey(error))),
  )
}

/**
 * Checks whether the statement ran before a datacenter existed, so that nothing was missing from it at the time. This
 * holds if the datacenter is only just joining, if a later migration has replaced the statement, or if the base of a
 * `diff` shows it.
 */
function predatesDatacenter({ kind, text }: KeyspaceError, cluster: Cluster | undefined, hasRun: boolean): boolean {
  const datacenter = cluster?.datacenters.find(({ name }) => name === text)
  return (
    kind === 'system-auth-without-datacenter' && datacenter !== undefined && (hasRun || isMarkedDatacenter(datacenter))
  )
}

/** Finds the statement that set the final replication. */
export function findReplicationStatement(keyspace: Keyspace): CqlKeyspaceStatement | undefined {
  return keyspace.statements.find(({ statement }) => statement.span === keyspace.statement)?.statement
}

/** Checks whether the server accepted the statement that set the final replication. Saved output proves it. */
export function isReplicationStatementAccepted(keyspace: Keyspace): boolean {
  if (keyspace.isObserved || keyspace.stated) return true
  return keyspace.statements.some(({ statement, applied }) => applied && statement.span === keyspace.statement)
}

/** Lists the datacenters of the keyspace's cluster. The result is empty unless all of them are known. */
export function listKnownDatacenterNames(keyspace: Keyspace): readonly string[] {
  return [...(countNodesByDatacenter(keyspace.cluster)?.keys() ?? [])]
}
