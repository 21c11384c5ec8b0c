/** Places each statement of a client in the workload that stands for that client, with its operation and levels. */

import {
  type ConsistencyLevel,
  isConsistencyLevel,
  listAllowedLevels,
  type RequestOperation,
} from '../../analysis/requests/consistency-level.ts'
import { memoize } from '../../cache/memoize.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { getClientSource } from '../cluster/prepared-cluster.ts'
import { toRequestOperation } from '../keyspace/query-operation.ts'
import { type ExecutionProfile, isStated } from './client.ts'
import { type ClientStatement, isTransaction, listClientStatements, listLooseProfiles } from './client-statements.ts'
import { type ClientProfile, type EffectiveWorkloadConfig, listDescribingWorkloads } from './client-workloads.ts'

export interface StatementUse extends ClientProfile {
  /** Undefined for a level whose statements were not found. */
  readonly statement: ClientStatement | undefined
  /** The statement, or else the level. */
  readonly span: Span
  /** One of `listWorkloadConfigs`. */
  readonly config: EffectiveWorkloadConfig
  /** The datacenters of the client. Empty if they are those of the workload. */
  readonly clients: readonly string[]
  readonly operation: RequestOperation
  readonly level: ConsistencyLevel
  readonly commitLevel?: ConsistencyLevel | undefined
  /** No file sets the serial level of this transaction. */
  readonly hasDefaultSerialLevel?: boolean
}

const accepts = (operation: RequestOperation, level = ''): level is ConsistencyLevel =>
  isConsistencyLevel(level) && listAllowedLevels(operation).includes(level)

type Placement = Omit<StatementUse, 'statement' | 'span'>

function placeRequest(
  cluster: Cluster,
  source: ClientProfile,
  operation: RequestOperation,
  keyspace?: string,
): readonly Placement[] {
  const kind = operation === 'read' || operation === 'scan' ? 'read' : 'write'
  return listDescribingWorkloads(cluster, source, kind, keyspace).flatMap(({ config, clients }) => {
    const level = config[kind] ?? knownValue(source.profile.consistency)
    return accepts(operation, level) ? { ...source, config, clients, operation, level } : []
  })
}

/** The ordinary level of a transaction is that of its commit. Every driver leaves the serial level at SERIAL. */
function placeTransaction(
  cluster: Cluster,
  source: ClientProfile,
  commit?: ExecutionProfile,
  keyspace?: string,
): readonly Placement[] {
  const { serialConsistency } = source.profile
  if (serialConsistency.kind === 'unknown') return []
  return listDescribingWorkloads(cluster, source, 'serial', keyspace).flatMap(({ config, clients }) => {
    const level = isStated(serialConsistency) ? serialConsistency.value : (config.serial ?? 'SERIAL')
    const write = commit && isStated(commit.consistency) ? commit.consistency.value : commit && config.write
    const commitLevel = accepts('write', write) ? write : undefined
    const hasDefaultSerialLevel = !isStated(serialConsistency) && config.serial === undefined
    return accepts('lwt', level)
      ? { ...source, config, clients, operation: 'lwt' as const, level, commitLevel, hasDefaultSerialLevel }
      : []
  })
}

function placeStatement(cluster: Cluster, statement: ClientStatement): readonly Placement[] {
  const { client, profiles, serialProfiles, keyspace, queryClass } = statement
  // Cassandra ignores the level of a TRUNCATE, and reports ALL.
  if (statement.code.form === 'truncate')
    return placeRequest(cluster, { client, profile: client.profiles[0] }, 'write', keyspace).map(placement => ({
      ...placement,
      operation: 'truncate',
      level: 'ALL',
    }))
  return profiles.flatMap(profile =>
    isTransaction(statement)
      ? serialProfiles.flatMap(serial => placeTransaction(cluster, { client, profile: serial }, profile, keyspace))
      : placeRequest(cluster, { client, profile }, toRequestOperation(queryClass), keyspace),
  )
}

function placeLooseLevel(cluster: Cluster, source: ClientProfile): readonly Placement[] {
  if (source.profile.origin!.setting === 'serialConsistency') return placeTransaction(cluster, source)
  return (['read', 'write'] as const).flatMap(operation => placeRequest(cluster, source, operation))
}

export const listStatementUses = (cluster: Cluster): readonly StatementUse[] =>
  placeStatements(getClientSource(cluster))

const placeStatements = memoize((cluster: Cluster): readonly StatementUse[] =>
  cluster.clients.flatMap(client => [
    ...listClientStatements(cluster, client).flatMap(statement =>
      placeStatement(cluster, statement).map(placement => ({ ...placement, statement, span: statement.span })),
    ),
    ...listLooseProfiles(client).flatMap(profile =>
      placeLooseLevel(cluster, { client, profile }).map(placement => ({
        ...placement,
        statement: undefined,
        span: profile.origin!.span,
      })),
    ),
  ]),
)
