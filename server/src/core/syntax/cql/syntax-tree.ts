/**
 * The syntax tree of a CQL file, limited to what affects availability and durability: keyspace statements, table
 * options and consistency levels, each with its span.
 */
import type { SourceFile } from '../../source/source-file.ts'
import type { Located, Span } from '../../source/span.ts'
import type { MergeConflict } from '../merge-conflict.ts'
import type { CqlTokenTree } from './token-tree.ts'

/** A keyspace, table or column named in a statement. */
export interface CqlName {
  /** The name as the server reads it: lowercase unless quoted. */
  readonly text: string
  readonly quoted: boolean
  /** The name contains a template placeholder, so it is unknown. */
  readonly placeholder: boolean
  readonly span: Span
}

/**
 * A constant as the server's property parser sees it: a string without its quotes, or the source text of anything else.
 */
export interface CqlConstant {
  readonly kind: 'constant'
  readonly text: string
  /** Written as a quoted string. */
  readonly isString: boolean
  /** The constant contains a template placeholder, so its value is unknown. */
  readonly placeholder: boolean
  readonly span: Span
}

export interface CqlMapEntry {
  readonly key: CqlConstant
  /** Undefined if no valid value follows the colon. */
  readonly value: CqlConstant | undefined
  /** Covers the key and the value. */
  readonly span: Span
}

export interface CqlMap {
  readonly kind: 'map'
  readonly entries: readonly CqlMapEntry[]
  /** Includes the braces, if present. */
  readonly span: Span
}

export interface CqlProperty {
  /** Lowercase unless quoted. */
  readonly name: Located<string>
  /** Undefined if no valid value follows the equals sign. */
  readonly value: CqlConstant | CqlMap | undefined
  readonly span: Span
}

interface StatementBase {
  /** From the first word to the end of the statement, including the `;`. */
  readonly span: Span
  /**
   * The offset where the previous statement ends. The server also receives the text from here on, such as leading
   * comments.
   */
  readonly from: number
  /** The statement ends with `;`, which a cqlsh command does not need. */
  readonly closed: boolean
  /** The statement contains a template placeholder outside comments. */
  readonly placeholder: boolean
}

/**
 * A statement that keeps its tokens for grammar validation. Statements that may contain a password do not keep them.
 */
interface StatementWithTree extends StatementBase {
  readonly tree: CqlTokenTree
}

export interface CqlKeyspaceStatement extends StatementWithTree {
  readonly kind: 'create-keyspace' | 'alter-keyspace'
  readonly name: CqlName | undefined
  /** The statement has IF NOT EXISTS or IF EXISTS. */
  readonly conditional: boolean
  readonly properties: readonly CqlProperty[]
}

export interface CqlDropOrUse extends StatementWithTree {
  readonly kind: 'drop-keyspace' | 'use'
  readonly name: CqlName | undefined
  readonly conditional: boolean
}

export interface CqlColumn {
  readonly name: CqlName
  /** The span of the column's type. */
  readonly type: Span
  readonly isStatic: boolean
}

/** CREATE, ALTER and DROP of tables and materialized views. */
export interface CqlTableStatement extends StatementWithTree {
  readonly kind: 'create-table' | 'alter-table' | 'drop-table' | 'create-view' | 'alter-view' | 'drop-view'
  readonly keyspace: CqlName | undefined
  readonly name: CqlName | undefined
  readonly conditional: boolean
  /** The columns of CREATE TABLE, in order. */
  readonly columns: readonly CqlColumn[]
  readonly partitionKey: readonly CqlName[]
  readonly clusteringKey: readonly CqlName[]
  /** The columns of CLUSTERING ORDER BY, in order. */
  readonly clusteringOrder: readonly CqlName[]
  readonly properties: readonly CqlProperty[]
}

export function isTableStatement(statement: CqlStatement): statement is CqlTableStatement {
  return /-(?:table|view)$/.test(statement.kind)
}

export interface CqlRoleStatement extends StatementBase {
  readonly kind: 'create-role' | 'alter-role'
  readonly name: CqlName | undefined
  /**
   * The datacenters of ACCESS TO DATACENTERS {…}, `all` for ALL DATACENTERS, or undefined without such a clause. Role
   * passwords are not stored.
   */
  readonly datacenters: readonly Located<string>[] | 'all' | undefined
}

export interface CqlShellCommand extends StatementBase {
  readonly kind: 'cqlsh'
  /** The command in lowercase, such as `consistency`, `serial consistency`, `source` or `copy`. */
  readonly command: string
  /**
   * The argument of CONSISTENCY or SERIAL CONSISTENCY in uppercase, if given. It applies to the statements that follow.
   */
  readonly level: Located<string> | undefined
}

/** A statement that does not concern keyspaces (`other`), or that does not start with a known keyword (`broken`). */
export interface CqlOtherStatement extends StatementBase {
  readonly kind: 'other' | 'broken'
}

export type CqlStatement =
  CqlKeyspaceStatement | CqlDropOrUse | CqlTableStatement | CqlRoleStatement | CqlShellCommand | CqlOtherStatement

export interface ParsedCql {
  readonly kind: 'cql'
  readonly file: SourceFile
  /** All statements except data statements (INSERT, UPDATE, DELETE, SELECT, TRUNCATE), in order. */
  readonly statements: readonly CqlStatement[]
  /**
   * The offsets of the data statements as flat triples: end of the previous statement, first word, end. A dump has tens
   * of thousands of them.
   */
  readonly dataExtents: readonly number[]
  readonly template: boolean
  /** The file is the output of DESCRIBE FULL SCHEMA, which records a cluster's schema and is not meant to be run. */
  readonly isSchemaDump: boolean
  /** Its title has a word such as `undo`, but no script with its number exists that it could undo. */
  readonly isOwnStep?: true
  /** In a `diff`, it has an ALTER KEYSPACE that the base lacks, so it runs after the scripts of the base. */
  readonly isNew?: true
  /** In a `diff`, it ran before the datacenters that the edit adds had nodes. */
  readonly predatesDatacenters?: true
  /**
   * Unresolved merge conflicts. Syntax errors depend on the Cassandra version and are found in validation/cql/grammar.
   */
  readonly problems: readonly MergeConflict[]
}
