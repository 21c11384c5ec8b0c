/** Chooses the result that the picture shows: one keyspace, one consistency level and one client datacenter. */
import type { KeyspaceAnswer, LevelRow, ResultCell } from '../../server/src/core/reports/what-if/keyspace-answers.ts'
import type { WhatIfAnswer } from '../../server/src/core/reports/what-if/what-if-answer.ts'

/** What the user selected last. */
export interface ResultChoice {
  readonly keyspace: string
  readonly row?: string
  readonly client?: string
  /** The failure during which it was selected. */
  readonly lose: readonly string[]
  /** It is for the current failure, even if a trial has renamed its nodes. */
  readonly isPinned?: boolean
}

export interface SelectedResult {
  readonly keyspace: KeyspaceAnswer
  readonly row: LevelRow
  readonly cell: ResultCell
  readonly isRowChosen: boolean
}

const severities = { fails: 2, unknown: 1, ok: 0 }

/**
 * The user's choice stays, unless another failure has broken something else. The answer lists that first. While nothing
 * is broken, the default is the keyspace of the weakest point.
 */
export function selectResult(
  { keyspaces, lose, scorecard }: Pick<WhatIfAnswer, 'keyspaces' | 'lose' | 'scorecard'>,
  choice: ResultChoice | undefined,
): SelectedResult | undefined {
  const weakest = keyspaces.find(({ names }) => names.some(name => name === scorecard?.weakKeyspaces[0]))
  const first = (keyspaces[0]?.result !== 'fails' && weakest) || keyspaces[0]
  if (!first) return undefined
  const isCurrent = choice?.isPinned || String(choice?.lose) === String(lose)
  const getSeverity = ({ result = 'ok' }: KeyspaceAnswer) => severities[result]
  const chosen = keyspaces.find(({ names }) => choice && names.includes(choice.keyspace))
  const keyspace = chosen && (isCurrent || getSeverity(chosen) >= getSeverity(first)) ? chosen : first
  const keepsRow = keyspace === chosen && (isCurrent || getSeverity(keyspace) === 0)
  const chosenRow = keyspace.rows.find(({ label }) => keepsRow && label === choice!.row)
  const row = chosenRow ?? findDefaultRow(keyspace)
  const chosenCell = row.cells.find(({ client }) => keepsRow && isCurrent && client === choice!.client)
  return {
    keyspace,
    row,
    cell: chosenCell ?? row.cells.toSorted(compareCells)[0]!,
    isRowChosen: chosenRow !== undefined,
  }
}

/** The deciding level comes first. A keyspace without expected requests has none, and shows its quorum. */
function findDefaultRow({ rows, result, isSystem }: KeyspaceAnswer): LevelRow {
  const quorum = rows.find(({ level }) => level === 'LOCAL_QUORUM' || level === 'QUORUM')
  return (result === undefined && !isSystem && quorum) || rows[0]!
}

const countSpare = ({ counts }: ResultCell): number => Math.min(...counts.map(({ alive, needed }) => alive - needed))

const compareCells = (a: ResultCell, b: ResultCell): number =>
  Number(b.isExpected) - Number(a.isExpected) ||
  severities[b.result] - severities[a.result] ||
  countSpare(a) - countSpare(b)
