/**
 * The matrix: for each keyspace and client datacenter, which levels still work. A grid with one tab stop; each cell is
 * read whole by a screen reader and is chosen by moving to it or pressing it.
 */
import type { ComparedOutcome as Outcome } from '../../server/src/core/features/reports/failure-report.ts'
import { listFirst } from '../../server/src/core/text/words.ts'
import { moveByArrows } from './arrow-keys.ts'
import { element } from './element.ts'
import { columnOf, type MatrixGroup, type MatrixRow, matrixRows } from './matrix-rows.ts'

const signs: { readonly [V in Outcome['verdict']]: string } = { survives: '✓', partial: '◐', fails: '✗', unknown: '?' }
const words: { readonly [V in Outcome['verdict']]: string } = {
  survives: 'works',
  partial: 'works for a part of the keys',
  fails: 'fails',
  unknown: 'may fail for a part of the keys',
}

/** A cell, in words and as a question. */
export interface ChosenCell {
  readonly outcome: Outcome
  readonly says: string
}

/** What is so with nothing lost, too, is no fault of the loss. */
export const isStanding = ({ verdict, before }: Outcome): boolean => verdict !== 'survives' && before === verdict

export const cellKey = (outcome: Outcome): string =>
  [outcome.keyspace, outcome.operation, columnOf(outcome), outcome.clientDatacenter].join(' ')

/** `choose` is called with the cell that is pointed at or focused; `chosen` is the key of the one from before. */
export function survivalMatrix(
  outcomes: readonly Outcome[],
  chosen: string | undefined,
  choose: (cell: ChosenCell) => void,
): HTMLElement {
  const { columns, groups } = matrixRows(outcomes)
  const cellOf = (group: MatrixGroup, row: MatrixRow, outcome: Outcome | undefined) =>
    outcome
      ? matrixCell({ outcome, says: sayCell(group, row, outcome) }, chosen, choose)
      : element('td', { role: 'gridcell' })
  const table = element(
    'table',
    { class: 'matrix', role: 'grid', 'aria-label': 'What still works; arrow keys move' },
    element(
      'thead',
      {},
      element(
        'tr',
        {},
        element('th', { scope: 'col' }, 'keyspace'),
        element('th', { scope: 'col' }, 'client in'),
        ...columns.map(column => element('th', { scope: 'col', class: 'level' }, element('span', {}, column))),
      ),
    ),
    ...groups.map(group =>
      element(
        'tbody',
        {},
        ...group.rows.map((row, index) =>
          element(
            'tr',
            {},
            index === 0
              ? element(
                  'th',
                  {
                    scope: 'rowgroup',
                    rowspan: group.rows.length,
                    class: 'keyspace',
                    title: group.keyspaces.join(', '),
                  },
                  listFirst(group.keyspaces, 4),
                )
              : undefined,
            element('th', { scope: 'row', class: 'client', title: row.clients.join(', ') }, listFirst(row.clients, 4)),
            ...row.cells.map(outcome => cellOf(group, row, outcome)),
          ),
        ),
      ),
    ),
  )
  moveByArrows(table, 'td[data-id]')
  return table
}

function sayCell({ keyspaces }: MatrixGroup, { clients }: MatrixRow, outcome: Outcome): string {
  const share = outcome.verdict === 'partial' || outcome.verdict === 'unknown' ? shareOf(outcome.ring) : ''
  const served = share ? ` (${share} of the ring is served)` : ''
  const standing = isStanding(outcome) ? ' with nothing lost, too' : ''
  const depends = outcome.dependsOnCoordinator ? ', depending on the node that coordinates' : ''
  const request = `${listFirst(keyspaces, 3)} at ${columnOf(outcome)} from ${listFirst(clients, 3)}`
  const base = outcome.onBase ? `; without the edits it ${words[outcome.onBase]}` : ''
  return `${request}: ${words[outcome.verdict]}${standing}${served}${depends}${base}`
}

function matrixCell(cell: ChosenCell, chosen: string | undefined, choose: (cell: ChosenCell) => void): HTMLElement {
  const { outcome, says } = cell
  const key = cellKey(outcome)
  const share = outcome.verdict === 'partial' || outcome.verdict === 'unknown' ? shareOf(outcome.ring) : ''
  const tell = () => choose(cell)
  return element(
    'td',
    {
      role: 'gridcell',
      class: `${outcome.verdict}${isStanding(outcome) && !outcome.onBase ? ' standing' : ''}${key === chosen ? ' chosen' : ''}`,
      tabindex: key === chosen ? 0 : -1,
      'data-id': key,
      title: says,
      onclick: tell,
      onfocus: tell,
    },
    element('span', { class: 'spoken' }, says),
    element(
      'span',
      { 'aria-hidden': 'true' },
      outcome.onBase && element('span', { class: 'on-base' }, `${signs[outcome.onBase]}→`),
      signs[outcome.verdict] + (outcome.dependsOnCoordinator ? '*' : ''),
      share ? element('small', {}, share) : undefined,
    ),
  )
}

/** `66.7 %`, `60–75 %`; never rounded up to everything or down to nothing. */
function shareOf({ fraction, lower, upper, basis }: Outcome['ring']): string {
  if (fraction === null) return ''
  const percent = (share: number) => {
    const rounded = Math.round(share * 1000) / 10
    if (share < 1 && rounded === 100) return 99.9
    return share > 0 && rounded === 0 ? 0.1 : rounded
  }
  return basis === 'exact' || lower === upper
    ? `${percent(fraction)}\u00a0%`
    : `${percent(lower)}–${percent(upper)}\u00a0%`
}
