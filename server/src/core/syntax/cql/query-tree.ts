/**
 * The syntax tree of a query: a SELECT, INSERT, UPDATE, DELETE or BATCH. Offsets are relative to the text of the
 * statement, so a tree stays valid when the statement moves, and also serves string literals in source code.
 */
import type { CqlToken } from './lexer.ts'

export interface CqlRange {
  readonly start: number
  readonly end: number
}

export type CqlTermBody =
  | { readonly kind: 'constant'; readonly token: CqlToken }
  /** A `marker` is one bound value. A template can replace a `placeholder` with any text. */
  | { readonly kind: 'null' | 'marker' | 'placeholder' }
  /** The items of a map are its keys and values in turn. `{}` is a set. */
  | { readonly kind: 'list' | 'set' | 'map' | 'tuple'; readonly items: readonly CqlTerm[] }
  | { readonly kind: 'fields'; readonly names: readonly CqlToken[]; readonly items: readonly CqlTerm[] }
  | {
      readonly kind: 'call'
      readonly name: CqlToken
      readonly isQualified: boolean
      readonly items: readonly CqlTerm[]
    }
  /** Arithmetic, a cast or a type hint. Its type is not inferred. */
  | { readonly kind: 'computed'; readonly items: readonly CqlTerm[] }
  /** Only in a selector. `path` has a name for each `.field`, and `element` for each `[…]`. */
  | { readonly kind: 'column'; readonly name: CqlToken; readonly path: readonly (CqlToken | 'element')[] }

export type CqlTerm = CqlTermBody & CqlRange

/** `column`, `column[element]` or `column.field`. */
export interface CqlTarget {
  readonly column: CqlToken
  readonly element?: CqlTerm
  readonly field?: CqlToken
}

export type CqlOperator =
  | '='
  | '<'
  | '<='
  | '>'
  | '>='
  | '!='
  | 'IN'
  | 'CONTAINS'
  | 'CONTAINS KEY'
  | 'LIKE'
  | 'IS NOT NULL'
  | 'BETWEEN'
  | 'NOT IN'
  | 'NOT CONTAINS'
  | 'NOT CONTAINS KEY'

/** A restriction after WHERE, or a condition after IF. */
export interface CqlRelation extends CqlRange, CqlTarget {
  /** The left side is `a`, `(a, b)` or `token(a, b)`. `column` is the first of `columns`. */
  readonly form: 'column' | 'tuple' | 'token'
  readonly columns: readonly CqlToken[]
  readonly operator: CqlOperator
  /** Undefined for an IN whose whole list is a bind marker or a placeholder. */
  readonly values: readonly CqlTerm[] | undefined
}

export interface CqlAssignment extends CqlTarget {
  readonly operation: 'set' | 'add' | 'subtract' | 'prepend'
  readonly value: CqlTerm
}

export interface CqlOrdering {
  readonly column: CqlToken
  readonly isDescending: boolean
  /** The vector after ANN OF. */
  readonly vector: CqlTerm | undefined
}

/** A name of kind `placeholder` is unknown. */
export interface CqlTableName {
  readonly keyspace: CqlToken | undefined
  readonly name: CqlToken
}

export type CqlQueryKind = 'select' | 'insert' | 'update' | 'delete' | 'batch'

/** The keywords that start a clause. */
export type CqlClauseName =
  | 'SELECT'
  | 'FROM'
  | 'WHERE'
  | 'GROUP BY'
  | 'ORDER BY'
  | 'PER PARTITION LIMIT'
  | 'LIMIT'
  | 'ALLOW FILTERING'
  | 'WITH'
  | 'INSERT INTO'
  | 'VALUES'
  | 'UPDATE'
  | 'USING'
  | 'SET'
  | 'DELETE'
  | 'IF'
  | 'BEGIN'
  | 'APPLY BATCH'

/** The parser fills in what it can read. The parts that a statement lacks are empty. */
export interface CqlQuery {
  readonly kind: CqlQueryKind
  readonly verb: CqlToken
  /** The range of the keywords of each clause. */
  readonly clauses: { [Name in CqlClauseName]?: CqlRange }
  table?: CqlTableName
  /** Every mention of a column, including those in clauses with a syntax error. */
  readonly mentions: { readonly name: CqlToken; readonly clause: CqlClauseName }[]
  /** DISTINCT in a SELECT, and UNLOGGED or COUNTER in a batch. */
  modifier?: CqlToken
  /** Empty for `*`. */
  readonly selectors: CqlTerm[]
  readonly where: CqlRelation[]
  /** WHERE has `expr(index, …)`, which only a custom index can interpret. */
  hasIndexExpression?: true
  readonly groupBy: CqlTerm[]
  readonly orderBy: CqlOrdering[]
  readonly limits: CqlTerm[]
  /** The columns of an INSERT or a DELETE. */
  readonly targets: CqlTarget[]
  readonly values: CqlTerm[]
  json?: CqlTerm
  readonly assignments: CqlAssignment[]
  /** Empty for IF EXISTS and IF NOT EXISTS. */
  readonly conditions: CqlRelation[]
  ttl?: CqlTerm
  timestamp?: CqlTerm
  /** The statements of a batch. */
  readonly children: CqlQuery[]
}

/** Lists the statements of a batch, or else the query itself. */
export const listSingleQueries = (query: CqlQuery): readonly CqlQuery[] =>
  query.kind === 'batch' ? query.children : [query]
