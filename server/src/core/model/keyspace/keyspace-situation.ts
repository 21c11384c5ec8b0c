/**
 * What is known of a keyspace's cluster when its statements run; verdicts that hold in every release that it may be.
 */

import { memoize } from '../../cache/memo.ts'
import type { VersionSeries } from '../../catalog/releases/release-lines.ts'
import { type Fact, known, unknown } from '../../source/fact.ts'
import type { CqlKeyspaceStatement } from '../../syntax/cql/file.ts'
import { validateKeyspaceStatement } from '../../validation/cql/keyspace-statement.ts'
import type { KeyspaceError } from '../../validation/cql/keyspace-verdict.ts'
import { createUnknownServerState, type ServerState } from '../../validation/cql/server-state.ts'
import type { Cluster, Keyspace, RunStatement } from '../cluster/cluster.ts'
import { getKeyspaceSettings } from './keyspace-settings.ts'

/** Counted nodes by datacenter; undefined when there may be nodes or datacenters that no file here tells of. */
export function countNodesByDatacenter(cluster: Cluster | undefined): ReadonlyMap<string, number> | undefined {
  return cluster && computeNodeCounts(cluster)
}

/** Remembered by cluster, as the number of tokens is: every keyspace asks. */
const computeNodeCounts = memoize((cluster: Cluster): ReadonlyMap<string, number> | undefined => {
  if (cluster.mayHaveExternalNodes || cluster.nodesWithoutDatacenter.length > 0 || cluster.templates.length > 0)
    return undefined
  return new Map(cluster.datacenters.map(({ name, nodes }) => [name as string, nodes.length]))
})

const getMinTokenCount = memoize((cluster: Cluster): Fact<number> => {
  if (cluster.nodes.length === 0) return unknown('no nodes are known')
  let min = Number.POSITIVE_INFINITY
  for (const { tokenCount } of cluster.nodes) {
    if (tokenCount.kind !== 'known') return unknown('the number of tokens is not known everywhere')
    min = Math.min(min, tokenCount.value)
  }
  return known(min)
})

/** What is known when a statement of the keyspace runs. */
export function getServerState(keyspace: Keyspace, execution: RunStatement, series: VersionSeries): ServerState {
  const { cluster } = keyspace
  if (!cluster) return { ...createUnknownServerState(series), previous: execution.before }
  const settings = getKeyspaceSettings(cluster)
  return {
    series,
    datacenters: countNodesByDatacenter(cluster),
    previous: execution.before,
    tokensPerNode: getMinTokenCount(cluster),
    ...settings,
  }
}

/**
 * Refusals of a statement that hold in every release that the keyspace's cluster may run; those of the shown release.
 */
export function findKeyspaceErrors(keyspace: Keyspace, execution: RunStatement): readonly KeyspaceError[] {
  const { version } = keyspace
  const validate = (series: VersionSeries) =>
    validateKeyspaceStatement(execution.statement, getServerState(keyspace, execution, series)).errors
  const getErrorKey = ({ kind, span }: KeyspaceError) => `${kind} ${span.start}`
  const otherErrorKeys = version.candidates
    .filter(series => series !== version.series)
    .map(series => new Set(validate(series).map(getErrorKey)))
  return validate(version.series).filter(
    error => !predatesDatacenter(error, keyspace.cluster) && otherErrorKeys.every(keys => keys.has(getErrorKey(error))),
  )
}

/** The statement of a file ran before a datacenter came that is only joining: nothing was missing from it then. */
function predatesDatacenter({ kind, text }: KeyspaceError, cluster: Cluster | undefined): boolean {
  const datacenter = cluster?.datacenters.find(({ name }) => name === text)
  return (
    kind === 'system-auth-without-datacenter' &&
    datacenter !== undefined &&
    (datacenter.config?.state !== undefined || datacenter.nodes.every(({ config }) => config.state !== undefined))
  )
}

/** The statement that made the final replication. */
export function findReplicationStatement(keyspace: Keyspace): CqlKeyspaceStatement | undefined {
  return keyspace.statements.find(({ statement }) => statement.span === keyspace.statement)?.statement
}

/** Whether the final replication is what the server has: its statement was taken. */
export function isReplicationApplied(keyspace: Keyspace): boolean {
  return keyspace.statements.some(({ statement, applied }) => applied && statement.span === keyspace.statement)
}

/** Names of the datacenters of the keyspace's cluster, when all are known. */
export function listKnownDatacenterNames(keyspace: Keyspace): readonly string[] {
  return [...(countNodesByDatacenter(keyspace.cluster)?.keys() ?? [])]
}
