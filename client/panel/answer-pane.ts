/**
 * The pane beside the map: the availability matrix, the explanation of the selected cell, the timeline and the notes.
 */

import { commonLevels } from '../../server/src/core/analysis/requests/level-order.ts'
import { capitalize } from '../../server/src/core/format/words.ts'
import type { ClusterFailure, ComparedOutcome } from '../../server/src/core/reports/failure-report.ts'
import type { SmallestLossParams } from '../../server/src/lsp/custom-requests.ts'
import { element, withCode } from './element.ts'
import type { WhatIf } from './messages.ts'
import { outageClock } from './outage-clock.ts'
import { type ChosenCell, cellKey, isStanding, survivalMatrix } from './survival-matrix.ts'
import { toldNumbers } from './told-numbers.ts'

export interface AnswerEvents {
  breakIt(request: SmallestLossParams): void
  lose(lose: readonly string[]): void
  redraw(): void
}

const operations = ['read', 'write', 'lwt'] as const
const tabNames = { read: 'Reads', write: 'Writes', lwt: 'Lightweight transactions' }

/** The user's choices stay while the results change. */
let operation: (typeof operations)[number] = 'read'
let showsAllLevels = false
let chosen: string | undefined

export function answerPane(now: WhatIf, events: AnswerEvents): readonly HTMLElement[] {
  if (!now.answer) return []
  const { failure, advice, compared } = now.answer
  const ofKeyspace = failure.outcomes.filter(({ keyspace }) => now.keyspace === undefined || keyspace === now.keyspace)
  const tabs = operations.filter(name => ofKeyspace.some(outcome => outcome.operation === name))
  if (!tabs.includes(operation)) operation = tabs[0] ?? 'read'
  const inUse = failure.workloads.filter(({ login }) => !login).map(({ level }) => level)
  const levels = [...commonLevels(new Set(ofKeyspace.map(each => each.clientDatacenter)).size), ...inUse]
  const shown = ofKeyspace.filter(
    each => each.operation === operation && (showsAllLevels || operation === 'lwt' || levels.includes(each.level)),
  )
  const why = element('div', { class: 'why' })
  const explain = (cell: ChosenCell) => why.replaceChildren(...explanation(cell, now, events))
  const { table, selected } = survivalMatrix(shown, { key: chosen, levels: [...inUse, 'LOCAL_QUORUM'] }, cell => {
    chosen = cellKey(cell.outcome)
    explain(cell)
  })
  if (selected) explain(selected)
  return [
    element(
      'section',
      { 'aria-label': 'Availability' },
      tabBar(tabs, events),
      element('div', { class: 'scroll' }, table),
      compared ? element('p', { class: 'note compared' }, compared) : undefined,
      why,
    ),
    ...(failure.timeline.length > 0 ? [outageClock(failure.timeline, advice, failure.numbers)] : []),
    ...toldNumbers(failure),
    footnotes(failure, shown),
  ]
}

function tabBar(tabs: readonly (typeof operations)[number][], { redraw }: AnswerEvents): HTMLElement {
  const buttons = tabs.map(name => {
    const onclick = () => {
      operation = name
      redraw()
    }
    const attributes = { type: 'button', class: 'tab', 'data-id': name, 'aria-pressed': String(name === operation) }
    return element('button', { ...attributes, onclick }, tabNames[name])
  })
  const onchange = () => {
    showsAllLevels = !showsAllLevels
    redraw()
  }
  const checkbox = element('input', { type: 'checkbox', 'data-id': 'all levels', checked: showsAllLevels, onchange })
  return element('div', { class: 'tabs' }, ...buttons, element('label', {}, checkbox, ' All levels'))
}

/** The reason for a cell's result, and the button that finds the smallest set of nodes that breaks it. */
function explanation(
  { outcome, says }: ChosenCell,
  { cluster, lose, replication, smallest, savedOn }: WhatIf,
  events: AnswerEvents,
): readonly HTMLElement[] {
  const { keyspace, level, clientDatacenter } = outcome
  const request = { cluster, keyspace, operation: outcome.operation, level, clientDatacenter, replication }
  const sets = (smallest?.sets ?? []).map(set => set.map(name => `node:${name}`))
  const at = sets.findIndex(set => set.length === lose.length && set.every(id => lose.includes(id)))
  const step = (by: number, name: string) =>
    element(
      'button',
      {
        type: 'button',
        class: 'plain',
        'data-id': name,
        disabled: sets.length < 2,
        onclick: () => events.lose(sets[(at + by + sets.length) % sets.length]!),
      },
      name,
    )
  const buttons = [
    element(
      'button',
      { type: 'button', class: 'plain', 'data-id': 'break', onclick: () => events.breakIt(request) },
      'Show the smallest failure that breaks it',
    ),
    ...(at >= 0 ? [step(-1, 'Previous'), element('span', {}, `${at + 1} of ${sets.length}`), step(1, 'Next')] : []),
  ]
  return [
    element('p', {}, element('strong', {}, `${says}. `), `${capitalize(outcome.because)}.`),
    ...(savedOn === undefined ? [element('div', { class: 'break' }, ...buttons)] : []),
    ...(smallest && (at >= 0 || sets.length === 0)
      ? [element('p', { class: 'quiet', role: 'status' }, smallest.says)]
      : []),
  ]
}

function footnotes(failure: ClusterFailure, shown: readonly ComparedOutcome[]): HTMLElement {
  const inSummary = new Set(failure.says.map(({ says }) => says))
  const notes = [
    ...(shown.some(({ verdict }) => verdict === 'partial' || verdict === 'unknown')
      ? ['◐ Part of the data is unavailable. The percentage is the unavailable share, and ~ marks an estimate.']
      : []),
    ...(shown.some(isStanding) ? ['Gray: the request fails even with all nodes up.'] : []),
    ...(shown.some(outcome => outcome.dependsOnCoordinator) ? ['* The request fails on some coordinators.'] : []),
    ...failure.assuming.filter(text => !inSummary.has(text)).map(text => `Assumption: ${text}`),
    ...failure.unknown.map(({ fact, why }) => (fact === 'tokens' ? `${capitalize(why)}.` : `Unknown ${fact}: ${why}.`)),
  ]
  return element('footer', {}, ...notes.map(note => element('p', { class: 'note' }, ...withCode(note))))
}
