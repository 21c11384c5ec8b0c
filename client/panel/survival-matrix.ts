/**
 * The availability matrix: the result of each consistency level, by keyspace and client datacenter. It is a grid with
 * one tab stop. A screen reader reads each cell as a sentence, and moving to a cell or clicking it selects it.
 */
import { isLikelyPartial } from '../../server/src/core/analysis/failure/outcome.ts'
import { formatUnavailableShare } from '../../server/src/core/format/percent.ts'
import { listFirst } from '../../server/src/core/format/words.ts'
import type { ComparedOutcome as Outcome } from '../../server/src/core/reports/failure-report.ts'
import { moveByArrows } from './arrow-keys.ts'
import { element } from './element.ts'
import { columnOf, type MatrixGroup, matrixRows } from './matrix-rows.ts'

const symbols: { readonly [V in Outcome['verdict']]: string } = {
  survives: '✓',
  partial: '◐',
  fails: '✗',
  unknown: '?',
}
const verbs: { readonly [V in Outcome['verdict']]: string } = {
  survives: 'succeeds',
  partial: 'partly fails',
  fails: 'fails',
  unknown: 'may fail',
}

export interface ChosenCell {
  readonly outcome: Outcome
  /** The result as a sentence, without its period. */
  readonly says: string
}

/** The result is the same with all nodes up, so the failure is not its cause. */
export const isStanding = ({ verdict, before }: Outcome): boolean => verdict !== 'survives' && before === verdict

export const cellKey = (outcome: Outcome): string =>
  [outcome.keyspace, outcome.operation, columnOf(outcome), outcome.clientDatacenter].join(' ')

const shownVerdict = (outcome: Outcome): Outcome['verdict'] => (isLikelyPartial(outcome) ? 'partial' : outcome.verdict)

/** The cell that the user selected before, and the consistency levels to prefer if there is none. */
export interface Preference {
  readonly key: string | undefined
  readonly levels: readonly string[]
}

/** The cell selected before, else a failing one at a preferred level, else any at such a level. */
function selectCell(cells: readonly ChosenCell[], { key, levels }: Preference): ChosenCell | undefined {
  const preferred = cells.filter(({ outcome }) => levels.includes(outcome.level))
  return (
    cells.find(({ outcome }) => cellKey(outcome) === key) ??
    preferred.find(({ outcome }) => outcome.verdict !== 'survives' && !isStanding(outcome)) ??
    preferred[0] ??
    cells[0]
  )
}

export function survivalMatrix(
  outcomes: readonly Outcome[],
  preference: Preference,
  onSelect: (cell: ChosenCell) => void,
): { readonly table: HTMLElement; readonly selected: ChosenCell | undefined } {
  const { columns, groups } = matrixRows(outcomes)
  const cells = new Map<Outcome | undefined, ChosenCell>()
  for (const group of groups)
    for (const outcome of group.rows.flatMap(row => row.cells))
      if (outcome) cells.set(outcome, { outcome, says: describeCell(group, outcome) })
  const selected = selectCell([...cells.values()], preference)
  const cellOf = (outcome: Outcome | undefined) => {
    const cell = cells.get(outcome)
    return cell ? matrixCell(cell, cell === selected, onSelect) : element('td', { role: 'gridcell' })
  }
  const table = element(
    'table',
    { class: 'matrix', role: 'grid', 'aria-label': 'Availability; use the arrow keys to move' },
    element(
      'thead',
      {},
      element(
        'tr',
        {},
        element('th', { scope: 'col' }, 'Keyspace'),
        element('th', { scope: 'col' }, 'Clients in'),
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
            ...row.cells.map(cellOf),
          ),
        ),
      ),
    ),
  )
  moveByArrows(table, 'td[data-id]')
  return { table, selected }
}

/** Names only the client datacenter that the cell's explanation is about, even if the row stands for several. */
function describeCell({ keyspaces }: MatrixGroup, outcome: Outcome): string {
  const verdict = shownVerdict(outcome)
  const share = verdict === 'partial' && formatUnavailableShare(outcome.ring)
  const subject = `${keyspaces.length === 1 ? 'Keyspace' : 'Keyspaces'} ${listFirst(keyspaces, 3)}`
  const request = `${subject}, clients in ${outcome.clientDatacenter}: ${columnOf(outcome)}`
  const result = verdict === 'survives' && outcome.dependsOnCoordinator ? 'fails on some coordinators' : verbs[verdict]
  const standing = isStanding(outcome) ? ' even with all nodes up' : ''
  const base = outcome.onBase ? `. Without your changes it ${verbs[outcome.onBase]}` : ''
  return `${request} ${result}${standing}${share ? ` (${share} of the data is unavailable)` : ''}${base}`
}

function matrixCell(cell: ChosenCell, isSelected: boolean, onSelect: (cell: ChosenCell) => void): HTMLElement {
  const { outcome, says } = cell
  const verdict = shownVerdict(outcome)
  const share = verdict === 'partial' && formatUnavailableShare(outcome.ring)
  const select = () => {
    for (const other of made.closest('table')!.querySelectorAll('.chosen')) other.classList.remove('chosen')
    made.classList.add('chosen')
    onSelect(cell)
  }
  const made = element(
    'td',
    {
      role: 'gridcell',
      class: `${verdict}${isStanding(outcome) && !outcome.onBase ? ' standing' : ''}${isSelected ? ' chosen' : ''}`,
      tabindex: isSelected ? 0 : -1,
      'data-id': cellKey(outcome),
      title: says,
      onclick: select,
      onfocus: select,
    },
    element('span', { class: 'spoken' }, says),
    element(
      'span',
      { 'aria-hidden': 'true' },
      outcome.onBase && element('span', { class: 'on-base' }, `${symbols[outcome.onBase]}→`),
      symbols[verdict] + (outcome.dependsOnCoordinator ? '*' : ''),
      share ? element('small', {}, `${abbreviate(share)} unavailable`) : undefined,
    ),
  )
  return made
}

const abbreviate = (share: string): string =>
  share.replace('about ', '~').replace('less than ', '<').replace(' ', '\u00a0')
