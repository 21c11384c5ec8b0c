/** What a loss does: the sentence that people read first, declared clients, the matrix, why, and the clock. */

import type { ClusterFailure, ComparedOutcome } from '../../server/src/core/features/reports/failure-report.ts'
import { count, list, listFirst } from '../../server/src/core/text/words.ts'
import type { SmallestLossParams } from '../../server/src/lsp/custom-requests.ts'
import { element } from './element.ts'
import type { WhatIf, WhatIfAnswer } from './messages.ts'
import { outageClock } from './outage-clock.ts'
import { type ChosenCell, cellKey, isStanding, survivalMatrix } from './survival-matrix.ts'
import { toldNumbers } from './told-numbers.ts'

export interface AnswerEvents {
  breakIt(request: SmallestLossParams): void
  lose(lose: readonly string[]): void
  redraw(): void
}

const operations = ['read', 'write', 'lwt'] as const
const tabNames = { read: 'reads', write: 'writes', lwt: 'lightweight transactions' }
/** What the operator chose stays while answers change. */
let operation: (typeof operations)[number] = 'read'
let chosen: string | undefined

/** Lines that are shown at first: a screen reader hears them after each change. */
const mostLines = 4

/** A page that was saved has room for all lines, and no other text. */
export function sentence({ lose, failure: { says } }: WhatIfAnswer, isSaved: boolean): HTMLElement {
  const isWhole = lose.length === 0
  const changed = says.filter(({ kind }) => kind !== 'goes on' && kind !== 'already')
  const kind = isWhole ? 'whole' : (changed[0]?.kind ?? says[0]?.kind ?? 'goes on')
  const rest = says.filter(line => !changed.includes(line))
  const lines = isWhole ? rest : [...changed, ...rest]
  const shown = isSaved || lines.length <= mostLines ? lines : lines.slice(0, mostLines - 1)
  const more = lines.length - shown.length
  return element(
    'div',
    { class: `sentence ${kind.replace(' ', '-')}`, 'aria-live': 'polite', 'aria-atomic': 'true' },
    element('strong', {}, isWhole ? 'Nothing is lost.' : `Without ${sayLost(lose)}`),
    element('ul', {}, ...shown.map(line => element('li', { class: line.kind.replace(' ', '-') }, line.says))),
    more > 0 ? element('small', {}, `and ${more} more: see below, or open it as text`) : undefined,
  )
}

/** As the operator pressed them; many tunnels are a number. */
function sayLost(lose: readonly string[]): string {
  const tunnels = lose.filter(id => id.startsWith('tunnel:'))
  const others = tunnels.length > 3 ? lose.filter(id => !tunnels.includes(id)) : lose
  const names = others.map(id => {
    const [kind, name] = [id.slice(0, id.indexOf(':')), id.slice(id.indexOf(':') + 1)]
    const words: Readonly<Record<string, string>> = {
      tunnel: `the tunnel ${name.replace('/', ' ⇄ ')}`,
      rack: `rack ${name}`,
      dc: `datacenter ${name}`,
    }
    return words[kind] ?? name
  })
  return listFirst(tunnels.length > 3 ? [...names, count(tunnels.length, 'tunnel')] : names, 6)
}

export function answerPane(now: WhatIf, events: AnswerEvents): readonly HTMLElement[] {
  if (!now.answer) return []
  const { failure, advice } = now.answer
  const shown = failure.outcomes.filter(({ keyspace }) => now.keyspace === undefined || keyspace === now.keyspace)
  const tabs = operations.filter(name => shown.some(outcome => outcome.operation === name))
  if (!tabs.includes(operation)) operation = tabs[0] ?? 'read'
  const mine = shown.filter(outcome => outcome.operation === operation)
  const first = mine.find(({ level }) => /^LOCAL_(?:QUORUM|SERIAL)$/.test(level)) ?? mine[0]
  if (!mine.some(outcome => cellKey(outcome) === chosen)) chosen = first && cellKey(first)
  const why = element('div', { class: 'why' })
  const tell = (cell: ChosenCell) => {
    chosen = cellKey(cell.outcome)
    for (const other of matrix.querySelectorAll('.chosen')) other.classList.remove('chosen')
    matrix.querySelector(`[data-id="${CSS.escape(chosen)}"]`)?.classList.add('chosen')
    why.replaceChildren(...explanation(cell, now, events))
  }
  const matrix = survivalMatrix(mine, chosen, tell)
  const shownNow = mine.find(outcome => cellKey(outcome) === chosen)
  const says = matrix.querySelector<HTMLElement>('.chosen')?.title
  if (shownNow !== undefined && says) why.replaceChildren(...explanation({ outcome: shownNow, says }, now, events))
  const choose = (name: (typeof operations)[number]) => () => {
    operation = name
    events.redraw()
  }
  return [
    ...declaredClients(failure),
    element(
      'section',
      { 'aria-label': 'What still works' },
      element(
        'div',
        { class: 'tabs' },
        ...tabs.map(name =>
          element(
            'button',
            {
              type: 'button',
              class: 'tab',
              'data-id': name,
              'aria-pressed': String(name === operation),
              onclick: choose(name),
            },
            tabNames[name],
          ),
        ),
      ),
      element('div', { class: 'scroll' }, matrix),
      now.answer.compared ? element('p', { class: 'note compared' }, now.answer.compared) : undefined,
      why,
    ),
    ...(failure.timeline.length > 0 ? [outageClock(failure.timeline, advice, failure.numbers)] : []),
    ...toldNumbers(failure),
    footnotes(failure, mine),
  ]
}

/** Why a cell is as it is, and the fewest nodes that break it. */
function explanation(
  { outcome, says }: ChosenCell,
  { cluster, lose, smallest, savedOn }: WhatIf,
  events: AnswerEvents,
): readonly HTMLElement[] {
  const { keyspace, level, clientDatacenter } = outcome
  const request = { cluster, keyspace, operation: outcome.operation, level, clientDatacenter }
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
      'Break it for me',
    ),
    ...(at >= 0 ? [step(-1, 'Previous'), element('span', {}, `${at + 1} of ${sets.length}`), step(1, 'Next')] : []),
  ]
  return [
    element('p', {}, element('strong', {}, `${says}. `), sentenceOf(outcome.because)),
    ...(savedOn === undefined ? [element('div', { class: 'break' }, ...buttons)] : []),
    ...(smallest && (at >= 0 || sets.length === 0)
      ? [element('p', { class: 'quiet', role: 'status' }, smallest.says)]
      : []),
  ]
}

const sentenceOf = (text: string) => text && `${text.charAt(0).toUpperCase()}${text.slice(1)}.`

function declaredClients({ workloads }: ClusterFailure): readonly HTMLElement[] {
  if (workloads.length === 0) return []
  const signs = { survives: '✓', partial: '◐', fails: '✗', unknown: '?' }
  const rows = workloads.map(({ keyspace, operation, level, clients, failover, before, after }) =>
    element(
      'li',
      { class: after === before ? 'standing' : after },
      `${signs[after]} ${keyspace}: ${operation} at ${level} from ${list(clients)}`,
      failover.length > 0 ? element('small', {}, ` may go on from ${list(failover)}`) : undefined,
    ),
  )
  const movesOn = workloads.some(({ failover }) => failover.length > 0)
  const heading = element('h2', {}, movesOn ? 'Declared clients, after their failover' : 'Declared clients')
  return [
    element('section', { class: 'clients', 'aria-label': 'Declared clients' }, heading, element('ul', {}, ...rows)),
  ]
}

function footnotes(failure: ClusterFailure, shown: readonly ComparedOutcome[]): HTMLElement {
  const notes = [
    ...(shown.some(isStanding) ? ['grey: as it is with nothing lost'] : []),
    ...(shown.some(({ verdict }) => verdict === 'partial') ? ['◐ so much of the data is served'] : []),
    ...(shown.some(outcome => outcome.dependsOnCoordinator) ? ['* depends on which node coordinates the request'] : []),
    ...new Set(shown.flatMap(outcome => outcome.assuming.map(text => `taken for granted: ${text}`))),
    // Some reasons say themselves what is not known.
    ...failure.unknown.map(({ fact, why }) => (why.includes('not known') ? why : `not known: ${fact} (${why})`)),
  ]
  return element('footer', {}, ...notes.map(note => element('p', { class: 'note' }, note)))
}
