/**
 * What a CQL file says as far as availability and durability go: keyspace statements, tables' options, levels; with
 * places.
 */
import type { SourceFile } from '../../source/source-file.ts'
import type { Located, Span } from '../../source/span.ts'
import type { MergeConflict } from '../merge-conflict.ts'
import type { CqlTokenTree } from './token-tree.ts'

/** A keyspace, table or column named in a statement. */
export interface CqlName {
  /** As the server reads it: lower case unless quoted. */
  readonly text: string
  readonly quoted: boolean
  /** A template's placeholder: the name is unknown. */
  readonly placeholder: boolean
  readonly span: Span
}

/** One constant, as the server's property reader sees it: a string without quotes, anything else as written. */
export interface CqlConstant {
  readonly kind: 'constant'
  readonly text: string
  /** Written as a quoted string. */
  readonly isString: boolean
  /** Holds a template's placeholder: the value is unknown. */
  readonly placeholder: boolean
  readonly span: Span
}

export interface CqlMapEntry {
  readonly key: CqlConstant
  /** Missing where nothing readable follows the colon. */
  readonly value: CqlConstant | undefined
  /** Key and value. */
  readonly span: Span
}

export interface CqlMap {
  readonly kind: 'map'
  readonly entries: readonly CqlMapEntry[]
  /** With its braces, when they are there. */
  readonly span: Span
}

export interface CqlProperty {
  /** Lower case unless quoted. */
  readonly name: Located<string>
  /** Missing where nothing readable follows the equals sign. */
  readonly value: CqlConstant | CqlMap | undefined
  readonly span: Span
}

interface StatementBase {
  /** First word to the end, `;` included. */
  readonly span: Span
  /** After the previous statement's end: what the server would be sent with it (comments). */
  readonly from: number
  /** Ends with `;` (or is a cqlsh command). */
  readonly closed: boolean
  /** A template's placeholder stands in it outside comments. */
  readonly placeholder: boolean
}

/** A statement whose tokens are kept for the grammar. Those that may hold a password are not. */
interface StatementWithTree extends StatementBase {
  readonly tree: CqlTokenTree
}

export interface CqlKeyspaceStatement extends StatementWithTree {
  readonly kind: 'create-keyspace' | 'alter-keyspace'
  readonly name: CqlName | undefined
  /** IF NOT EXISTS, IF EXISTS. */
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
  /** The type as written. */
  readonly type: Span
  readonly isStatic: boolean
}

/** CREATE, ALTER and DROP of tables and materialized views. */
export interface CqlTableStatement extends StatementWithTree {
  readonly kind: 'create-table' | 'alter-table' | 'drop-table' | 'create-view' | 'alter-view' | 'drop-view'
  readonly keyspace: CqlName | undefined
  readonly name: CqlName | undefined
  readonly conditional: boolean
  /** Of CREATE TABLE, in order. */
  readonly columns: readonly CqlColumn[]
  readonly partitionKey: readonly CqlName[]
  readonly clusteringKey: readonly CqlName[]
  /** Of CLUSTERING ORDER BY, in order. */
  readonly clusteringOrder: readonly CqlName[]
  readonly properties: readonly CqlProperty[]
}

export function isTableStatement(statement: CqlStatement): statement is CqlTableStatement {
  return /-(?:table|view)$/.test(statement.kind)
}

export interface CqlRoleStatement extends StatementBase {
  readonly kind: 'create-role' | 'alter-role'
  readonly name: CqlName | undefined
  /** ACCESS TO DATACENTERS {…}; undefined when not said, `all` when so. Role passwords are not kept. */
  readonly datacenters: readonly Located<string>[] | 'all' | undefined
}

export interface CqlShellCommand extends StatementBase {
  readonly kind: 'cqlsh'
  /** The command in lower case: `consistency`, `serial consistency`, `source`, `copy` … */
  readonly command: string
  /**
   * The level of CONSISTENCY or SERIAL CONSISTENCY, upper case, when one is given: holds for the statements that
   * follow.
   */
  readonly level: Located<string> | undefined
}

/** A statement that says nothing of keyspaces, or begins with no known word (`broken`). */
export interface CqlOtherStatement extends StatementBase {
  readonly kind: 'other' | 'broken'
}

export type CqlStatement =
  | CqlKeyspaceStatement
  | CqlDropOrUse
  | CqlTableStatement
  | CqlRoleStatement
  | CqlShellCommand
  | CqlOtherStatement

export interface ParsedCql {
  readonly kind: 'cql'
  readonly file: SourceFile
  /** All but data statements (INSERT, UPDATE, DELETE, SELECT, TRUNCATE), in order. */
  readonly statements: readonly CqlStatement[]
  /** Extents of the data statements as triples of offsets: from, first word, end. A dump holds tens of thousands. */
  readonly dataExtents: readonly number[]
  readonly template: boolean
  /** Output of DESCRIBE FULL SCHEMA: it states what a cluster has, and nobody runs it. */
  readonly isSchemaDump: boolean
  /** Unresolved merge conflicts; whether a statement is refused is a release's matter (verdicts/cql/grammar). */
  readonly problems: readonly MergeConflict[]
}
