/**
 * The choice of a keyspace, and its results by consistency level and client datacenter. The table is a grid with one
 * tab stop, in which moving to a cell or clicking it selects it.
 */

import type { KeyspaceAnswer, LevelRow, ResultCell } from '../../server/src/core/reports/what-if/keyspace-answers.ts'
import type { WhatIfAnswer } from '../../server/src/core/reports/what-if/what-if-answer.ts'
import { enableArrowKeyNavigation } from './arrow-keys.ts'
import { renderButton, renderMark, renderStatusMark } from './controls.ts'
import { createElement } from './create-element.ts'
import type { ResultChoice, SelectedResult } from './result-selection.ts'

export interface TableEvents {
  choose(choice: Omit<ResultChoice, 'lose'>): void
  redraw(): void
}

/** What the user has expanded. */
const shows = { allKeyspaces: false, allLevels: false }
const maxKeyspaces = 4

function renderToggle(key: keyof typeof shows, labels: readonly [string, string], events: TableEvents): HTMLElement {
  const onclick = () => {
    shows[key] = !shows[key]
    events.redraw()
  }
  const button = renderButton(labels[Number(shows[key])]!, onclick, { id: key })
  button.className = 'more'
  button.ariaExpanded = String(shows[key])
  return button
}

/**
 * The order is by name, so that a keyspace keeps its place when the failure changes. Only if a lost datacenter breaks
 * many for its own clients do those that fail elsewhere move to the front.
 */
export function renderKeyspaceTabs(
  { keyspaces, scorecard }: Pick<WhatIfAnswer, 'keyspaces' | 'scorecard'>,
  { keyspace: selected }: SelectedResult,
  events: TableEvents,
): readonly HTMLElement[] {
  const wouldFail = ({ result, names }: KeyspaceAnswer) =>
    result === 'ok' && names.some(name => scorecard?.weakKeyspaces.includes(name))
  const isImportant = (keyspace: KeyspaceAnswer, index: number) =>
    keyspace === selected ||
    wouldFail(keyspace) ||
    ((keyspace.result ?? 'ok') !== 'ok' && keyspace.failsFor !== 'own-site') ||
    (!keyspace.isSystem && index < maxKeyspaces)
  const isSiteLost = keyspaces.some(({ failsFor }) => failsFor)
  const rank = ({ isSystem, result, failsFor }: KeyspaceAnswer): number =>
    isSiteLost && result === 'fails' && failsFor !== 'own-site' ? Number(failsFor !== undefined) : 2 + Number(isSystem)
  const renderTabMark = (keyspace: KeyspaceAnswer): HTMLElement | undefined => {
    if (wouldFail(keyspace))
      return createElement('span', { class: 'mark warn', role: 'img', 'aria-label': 'would fail:' })
    if (keyspace.failsFor !== 'own-site') return keyspace.result && renderMark(keyspace.result)
    return createElement('span', { class: 'mark own-site', role: 'img', 'aria-label': 'fails only in the lost site:' })
  }
  const hidden = keyspaces.filter((keyspace, index) => !isImportant(keyspace, index))
  const tabs = keyspaces
    .filter(keyspace => shows.allKeyspaces || !hidden.includes(keyspace))
    .toSorted((a, b) => rank(a) - rank(b) || (a.label < b.label ? -1 : 1))
    .map(keyspace =>
      createElement(
        'button',
        {
          type: 'button',
          class: 'tab',
          title: keyspace.names.join(', '),
          'data-id': `keyspace ${keyspace.label}`,
          'aria-pressed': String(keyspace === selected),
          onclick: () => events.choose({ keyspace: keyspace.names[0]! }),
        },
        renderTabMark(keyspace),
        keyspace.label,
        keyspace === selected ? createElement('span', { class: 'quiet' }, ` ${keyspace.replication}`) : undefined,
      ),
    )
  const more = hidden.every(({ isSystem }) => isSystem) ? 'System keyspaces' : 'More keyspaces'
  return [
    createElement('span', { class: 'quiet' }, 'Keyspace'),
    ...tabs,
    ...(hidden.length > 0 ? [renderToggle('allKeyspaces', [more, 'Fewer'], events)] : []),
  ]
}

const useLabels: Partial<Record<LevelRow['use'], string>> = { used: 'in use', assumed: 'assumed' }

export function renderLevelTable(selected: SelectedResult, events: TableEvents): readonly HTMLElement[] {
  const { keyspace } = selected
  const rows = keyspace.rows.filter(row => shows.allLevels || row.use !== 'rare' || row === selected.row)
  const clients = selected.row.cells.map(({ client }) => client)
  const renderRow = (row: LevelRow) =>
    createElement(
      'tr',
      { class: row.use, 'data-id': row.label },
      createElement(
        'th',
        { scope: 'row' },
        row.label,
        useLabels[row.use] && createElement('span', { class: 'tag' }, useLabels[row.use]),
      ),
      ...clients.map(name => {
        const cell = row.cells.find(({ client }) => client === name)
        const choose = () => events.choose({ keyspace: keyspace.names[0]!, row: row.label, client: name })
        return cell ? renderCell(cell, row, cell === selected.cell, choose) : createElement('td', { role: 'gridcell' })
      }),
    )
  const headings = ['Consistency level', ...clients.map(name => (clients.length > 1 ? `From ${name}` : 'Result'))]
  const table = createElement(
    'table',
    { class: 'levels', role: 'grid', 'aria-label': `Results for ${keyspace.label}; use the arrow keys to move` },
    createElement(
      'thead',
      {},
      createElement('tr', {}, ...headings.map(heading => createElement('th', { scope: 'col' }, heading))),
    ),
    createElement('tbody', {}, ...rows.map(renderRow)),
  )
  enableArrowKeyNavigation(table, 'td[data-id]')
  return [
    createElement('div', { class: 'scroll' }, table),
    renderToggle('allLevels', ['All consistency levels', 'Fewer consistency levels'], events),
  ]
}

const baseLabels = { survives: 'ok', partial: 'partly unavailable', fails: 'unavailable', unknown: 'unknown' }

function renderCell(cell: ResultCell, row: LevelRow, isSelected: boolean, choose: () => void): HTMLElement {
  const { client, status, isExpected, text, onBase } = cell
  return createElement(
    'td',
    {
      role: 'gridcell',
      class: `${status.toLowerCase()}${isExpected ? '' : ' unused'}`,
      tabindex: isSelected ? 0 : -1,
      'aria-selected': String(isSelected),
      'data-id': `${row.label} from ${client}`,
      onclick: choose,
      onfocus: choose,
    },
    onBase && createElement('span', { class: 'on-base' }, `${baseLabels[onBase]} → `),
    renderStatusMark(status),
    text,
  )
}
