import type { ComparedOutcome as Outcome } from '../../server/src/core/features/reports/failure-report.ts'
export interface MatrixRow {
  readonly clients: readonly string[]
  /** One for each column; of the first keyspace and client. */
  readonly cells: readonly (Outcome | undefined)[]
}
export interface MatrixGroup {
  readonly keyspaces: readonly string[]
  readonly rows: readonly MatrixRow[]
}
export interface MatrixRows {
  /** Levels, those that ask less first. */
  readonly columns: readonly string[]
  readonly groups: readonly MatrixGroup[]
}
export declare function columnOf({ level, commitLevel }: Pick<Outcome, 'level' | 'commitLevel'>): string
export declare function matrixRows(outcomes: readonly Outcome[]): MatrixRows
