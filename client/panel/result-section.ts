/** The part below the picture: why the selected result is what it is, the other results, and the collapsed details. */

import type { WhatIfAnswer } from '../../server/src/core/reports/what-if/what-if-answer.ts'
import { changeKeyspace } from './change-values.ts'
import { renderButton, renderCollapsed } from './controls.ts'
import { createElement, renderInlineCode } from './create-element.ts'
import { renderEstimates } from './estimates-section.ts'
import { renderLevelTable, type TableEvents } from './level-table.ts'
import type { QuestionEvents, WhatIfState } from './messages.ts'
import { renderOutageTimeline } from './outage-timeline.ts'
import { renderRing } from './quorum-picture.ts'
import type { SelectedResult } from './result-selection.ts'
import { renderMissingFacts } from './verdict-section.ts'

export interface ResultEvents extends TableEvents, QuestionEvents {}

export function renderResultSection(
  state: WhatIfState,
  answer: WhatIfAnswer,
  selected: SelectedResult | undefined,
  events: ResultEvents,
): readonly HTMLElement[] {
  const { timeline, recovery, assumptions, compared, missing, result } = answer
  const notes = assumptions.map(text => createElement('li', {}, ...renderInlineCode(text)))
  const details = createElement(
    'div',
    {},
    selected && renderExplanation(selected, state, events),
    timeline.length > 0 || recovery
      ? renderCollapsed(
          'timeline',
          ['Timeline and repair'],
          createElement('p', {}, ...renderInlineCode(recovery)),
          timeline.length > 0 ? renderOutageTimeline(answer, events.redraw) : undefined,
        )
      : undefined,
    renderEstimates(answer),
    missing && result !== 'unknown' ? renderMissingFacts(missing, 'Missing facts') : undefined,
    notes.length > 0 ? renderCollapsed('assumptions', ['Assumptions'], createElement('ul', {}, ...notes)) : undefined,
  )
  if (!selected) return [details]
  const note = compared === undefined ? undefined : createElement('p', { class: 'quiet compared' }, compared)
  return [createElement('div', { class: 'results' }, ...renderLevelTable(selected, events), note), details]
}

function renderExplanation(selected: SelectedResult, state: WhatIfState, events: ResultEvents): HTMLElement {
  const { row, cell } = selected
  const title = `${row.label}${row.cells.length > 1 ? ` from ${cell.client}` : ''}: ${cell.text}`
  return createElement(
    'div',
    { class: 'why' },
    cell.ring === undefined || state.ring ? undefined : renderRing(cell.ring, cell.isExpected),
    createElement(
      'div',
      {},
      createElement('h2', {}, title),
      createElement('p', {}, ...renderInlineCode(cell.because)),
      ...(events.host.kind === 'saved'
        ? []
        : [renderTryLevel(selected, events), ...renderSmallestFailure(selected, state, events)]),
    ),
  )
}

function renderTryLevel(
  { keyspace, row: { level, use } }: SelectedResult,
  { ask, getQuestion }: ResultEvents,
): HTMLElement | undefined {
  const kinds = keyspace.settings?.levels.filter(({ choices }) => choices.includes(level)) ?? []
  if (use === 'used' || use === 'assumed' || kinds.length === 0) return undefined
  const onclick = () =>
    ask(changeKeyspace(getQuestion(), keyspace, Object.fromEntries(kinds.map(({ kind }) => [kind, level]))))
  return createElement(
    'p',
    { class: 'break', 'data-id': 'try level' },
    'The verdict is about another level. ',
    renderButton(`Try ${level}`, onclick, { id: 'read level' }),
  )
}

/** Renders the button that finds the smallest sets of nodes that break a request, and those that step through them. */
function renderSmallestFailure(
  { keyspace, row: { operation, level }, cell }: SelectedResult,
  { cluster, lose, replication, values, smallest }: WhatIfState,
  { host, ask }: ResultEvents,
): readonly HTMLElement[] {
  const request = {
    cluster,
    keyspace: keyspace.names[0]!,
    operation,
    level,
    clientDatacenter: cell.client,
    replication,
    values,
  }
  const sets = (smallest?.sets ?? []).map(set => set.map(name => `node:${name}`))
  const index = sets.findIndex(set => set.length === lose.length && set.every(id => lose.includes(id)))
  const renderStep = (delta: number, label: string) =>
    renderButton(label, () => ask({ lose: sets.at((index + delta) % sets.length)! }), { disabled: sets.length < 2 })
  const steps = [renderStep(-1, 'Previous'), `${index + 1} of ${sets.length}`, renderStep(1, 'Next')]
  return [
    createElement(
      'div',
      { class: 'break' },
      renderButton('Show the smallest failure that breaks it', () => host.send({ kind: 'break', request })),
      ...(index >= 0 ? steps : []),
    ),
    ...(smallest && (index >= 0 || sets.length === 0)
      ? [createElement('p', { class: 'quiet', role: 'status' }, ...renderInlineCode(smallest.says))]
      : []),
  ]
}
