/**
 * A keyspace as the last statement leaves it: replication as the release reads it, its tables' durability-relevant
 * options.
 */
import type { Release } from '../../catalog/release.ts'
import type { Fact } from '../../source/fact.ts'
import type { Located, Span } from '../../source/span.ts'
import type { CqlKeyspaceStatement, CqlTableStatement } from '../../syntax/cql/file.ts'
import type { Replication } from '../../validation/cql/replication.ts'
import type { FeatureUse } from '../../validation/cql/switched-feature.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { KeyspaceName } from '../names.ts'

export interface Table {
  readonly name: Located<string>
  /** Seconds; the default of 864,000 when not set. */
  readonly gcGraceSeconds: Fact<number>
  /** Every option that was set, last wins; value as written. */
  readonly options: ReadonlyMap<string, Located<string>>
  /** CREATE and ALTER statements of it, in order. */
  readonly statements: readonly CqlTableStatement[]
}

/** A statement, and what was there when it ran. */
export interface RunStatement {
  readonly statement: CqlKeyspaceStatement
  /** Replication before it: `none` when the keyspace did not exist, undefined when that is unknown. */
  readonly before: Replication | 'none' | undefined
  /** The server takes it: syntax and meaning, as far as the file alone proves. A refused one changes nothing. */
  readonly applied: boolean
}

export interface Keyspace {
  readonly kind: 'keyspace'
  readonly name: KeyspaceName
  readonly nameSpan: Span
  /** The statement that made the final replication. */
  readonly statement: Span
  readonly replication: Replication
  readonly durableWrites: Fact<boolean>
  readonly tables: readonly Table[]
  readonly isSystem: boolean
  /** Statements in it that need a switch of cassandra.yaml, in order. */
  readonly features: readonly FeatureUse[]
  /** Every CREATE and ALTER KEYSPACE that names it, in the order in which they run; refused ones too. */
  readonly statements: readonly RunStatement[]
  /** DROP KEYSPACE of one of Cassandra's own keyspaces, which the server refuses. */
  readonly refusedDrops: readonly Span[]
  /** Undefined when isolated or when no cluster is its own. */
  readonly cluster: Cluster | undefined
  readonly release: Release
}
