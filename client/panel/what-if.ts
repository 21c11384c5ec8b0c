/**
 * Entry point of the what-if page, which VS Code, the HTML report and the playground share. It shows the answer, then
 * the picture, then what fails, then the details.
 *
 * The page uses plain elements and the editor's colors, so that themes, high contrast, the keyboard and screen readers
 * work.
 */

import type { ClusterMap } from '../../server/src/core/reports/cluster-map.ts'
import { keepExistingTargets } from '../../server/src/core/reports/what-if/carry-failure.ts'
import type { KeyspaceAnswer } from '../../server/src/core/reports/what-if/keyspace-answers.ts'
import type { WhatIfQuestion } from '../../server/src/core/reports/what-if/what-if-question.ts'
import { type ClusterPicture, createClusterPicture } from './cluster-picture.ts'
import { renderButton } from './controls.ts'
import { createElement, renderInlineCode } from './create-element.ts'
import { enableFailureTable, markSelectedFailure } from './failure-table.ts'
import { connectToHost } from './hosts.ts'
import { renderKeyspaceTabs } from './level-table.ts'
import type { WhatIfState } from './messages.ts'
import { renderHeader } from './page-header.ts'
import { type ResultEvents, renderResultSection } from './result-section.ts'
import { type ResultChoice, selectResult } from './result-selection.ts'
import { renderRingView } from './ring-view.ts'
import { renderServiceSection, type ServiceEvents } from './service-section.ts'
import { renderTrial } from './trial-section.ts'
import { updateChildren } from './update-children.ts'
import { renderAddSite, renderKeyspaceControls } from './value-controls.ts'
import { renderVerdictSection } from './verdict-section.ts'

const page = document.querySelector('main')!
const header = createElement('header', {})
const verdict = createElement('div', { class: 'told', 'aria-live': 'polite' })
const trialRow = createElement('div', { class: 'trying', 'aria-live': 'polite' })
const keyspaceBar = createElement('div', { class: 'keyspaces' })
const levels = createElement('div', { class: 'controls' })
const rings = createElement('section', { class: 'rings', 'aria-label': 'Token ring' })
const views = createElement('div', { class: 'views' })
const results = createElement('div', { class: 'answer' })
const services = createElement('div', { class: 'services', 'aria-live': 'polite' })

let clusters: readonly ClusterMap[] = []
let state: WhatIfState | undefined
let question: WhatIfQuestion
let choice: ResultChoice | undefined
let picture: ClusterPicture | undefined
/** The failure stays when the cluster changes, also across a cluster that does not have it. */
let carried: readonly string[] = []

const isSameMap = (a: ClusterMap, b: ClusterMap): boolean =>
  a === b || (a.cluster === b.cluster && JSON.stringify(a) === JSON.stringify(b))

const host = connectToHost(({ clusters: maps = clusters, now }) => {
  if (now.keyspace !== undefined && (now.keyspace !== state?.keyspace || String(now.lose) !== String(state.lose)))
    choice = { keyspace: now.keyspace, lose: now.lose }
  // The maps arrive again after every edit. An equal one keeps its picture.
  clusters = maps.map(map => (picture && isSameMap(map, picture.map) ? picture.map : map))
  state = now
  const { cluster, lose, replication, values, trial, ring } = now
  question = { cluster, lose, replication, values, trial, ring }
  render()
})

const events: ResultEvents = {
  host,
  ask,
  getQuestion: () => question,
  redraw: render,
  choose(chosen) {
    const next = { ...chosen, lose: state!.answer!.lose }
    // A click on a cell also focuses it, which selects it twice.
    if (JSON.stringify(next) === JSON.stringify(choice)) return
    choice = next
    render()
  },
}

const serviceEvents: ServiceEvents = {
  setTrial: host.kind === 'saved' ? undefined : trial => ask({ trial }),
  openStatement: host.kind === 'editor' ? index => host.send({ kind: 'open', index }) : undefined,
}

function ask(change: Partial<WhatIfQuestion>): void {
  const { cluster, lose } = question
  const map = clusters.find(other => other.cluster === change.cluster && other.cluster !== cluster)
  if (change.lose) carried = []
  else if (map && lose.length > 0) carried = lose
  const next = { ...(map ? { cluster, lose: keepExistingTargets(carried, map) } : question), ...change }
  // One edit of a field fires several events.
  if (JSON.stringify(next) === JSON.stringify(question) && host.kind !== 'saved') return
  const shown = state!.answer && selectResult(state!.answer, choice)
  // The keyspace whose controls are in use stays in view, even if another is now worse.
  if (shown && next.values !== question.values) choice = { keyspace: shown.keyspace.names[0]!, lose, isPinned: true }
  else if (choice && next.lose !== lose) choice = { ...choice, isPinned: false }
  question = next
  host.send({ kind: 'lose', ...next })
}
function render(): void {
  const map = clusters.find(({ cluster }) => cluster === state!.cluster)
  if (!map) {
    picture = undefined
    updateChildren(page, [createElement('div', { class: 'state', role: 'status' }, ...renderEmptyState(state!))])
    return
  }
  const focused = document.activeElement as HTMLElement | null
  const { id: focusedId, lose: focusedTarget } = focused?.dataset ?? {}
  renderAnswer(state!, map)
  if (document.activeElement !== document.body || (focusedId ?? focusedTarget) === undefined) return
  // A row of the scorecard is gone once it is played, so the focus moves to its failure in the picture.
  const id = CSS.escape((focusedId ?? focusedTarget)!)
  const successor = page.querySelector<HTMLElement>(`[data-id="${id}"], button[data-lose="${id}"]`)
  successor?.focus({ preventScroll: true })
  if (
    successor instanceof HTMLInputElement &&
    focused instanceof HTMLInputElement &&
    focused.value !== focused.defaultValue
  )
    successor.value = focused.value
}

function renderAnswer(now: WhatIfState, map: ClusterMap): void {
  const { answer, lose, phase } = now
  const shown = picture?.map === map ? picture : drawPicture(map)
  const selected = answer && selectResult(answer, choice)
  page.ariaBusy = String(phase === 'asking')
  markSelectedFailure(now.cluster, lose)
  updateChildren(header, renderHeader(now, clusters, host, ask))
  // The section keeps the height of the scorecard, so that the first click does not move the picture.
  const scorecardHeight = verdict.querySelector('.scorecard') ? verdict.offsetHeight : undefined
  if (answer?.scorecard) verdict.style.removeProperty('--height')
  else if (scorecardHeight) verdict.style.setProperty('--height', `${scorecardHeight}px`)
  updateChildren(verdict, [...renderPhaseNotice(now), ...(answer ? renderVerdictSection(answer, map, events) : [])])
  updateChildren(services, renderServiceSection(now, serviceEvents))
  showSection(trialRow, [renderTrial(now, events)])
  updateChildren(
    keyspaceBar,
    selected ? [...renderKeyspaceTabs(answer, selected, events), renderViewActions(selected.keyspace, map)] : [],
  )
  updateChildren(levels, selected ? renderKeyspaceControls(selected.keyspace, map, events) : [])
  showSection(rings, phase === 'asking' && !answer?.ring ? [] : renderRingView(now, events))
  const showsRange = lose.length > 0 || selected?.isRowChosen
  shown.show({ lose, answer, selected, range: showsRange ? selected?.cell.range : undefined })
  updateChildren(results, answer ? renderResultSection(now, answer, selected, events) : [])
  const names = phase === 'ready' && host.kind !== 'saved' && selected?.keyspace.names
  if (names && question.ring && !names.includes(question.ring.keyspace)) ask({ ring: { keyspace: names[0]! } })
}

/** In a narrow panel, a section may appear far from the button that opened it. */
function showSection(section: HTMLElement, drafts: readonly (Node | undefined)[]): void {
  const wasEmpty = !section.hasChildNodes()
  updateChildren(section, drafts)
  if (wasEmpty && section.hasChildNodes()) section.scrollIntoView({ block: 'nearest' })
}

function renderViewActions(keyspace: KeyspaceAnswer, map: ClusterMap): HTMLElement | undefined {
  if (host.kind === 'saved') return undefined
  const toggle = () => ask({ ring: question.ring ? undefined : { keyspace: keyspace.names[0]! } })
  const button = renderButton(question.ring ? 'Hide the ring' : 'Show the ring', toggle, { id: 'ring' })
  return createElement('div', { class: 'actions' }, renderAddSite(keyspace, map, events), button)
}

function drawPicture(map: ClusterMap): ClusterPicture {
  const previous = picture
  picture = createClusterPicture(map, {
    ...events,
    planReplacement: host.kind === 'editor' ? node => host.send({ kind: 'replace', node }) : undefined,
  })
  if (previous) previous.element.replaceWith(picture.element)
  else {
    views.replaceChildren(picture.element, rings)
    page.replaceChildren(header, verdict, trialRow, keyspaceBar, levels, views, services, results)
  }
  return picture
}

const renderRetryButton = (label: string): HTMLElement | undefined =>
  host.kind === 'saved' ? undefined : renderButton(label, () => host.send({ kind: 'ask' }))

/** Renders the placeholder that is shown while there is no map. */
function renderEmptyState({ phase, problem = '' }: WhatIfState): readonly (HTMLElement | undefined)[] {
  if (phase === 'loading' || phase === 'asking') return [createElement('p', {}, 'Reading the cluster files…')]
  if (phase === 'failed')
    return [createElement('p', { class: 'problem' }, ...renderInlineCode(problem)), renderRetryButton('Try again')]
  return [
    createElement('h1', {}, 'No Cassandra cluster, keyspace or WireGuard mesh was found'),
    createElement(
      'p',
      {},
      'Foretell needs a CREATE KEYSPACE statement with a known replication, the output of nodetool status, the files of ',
      'your nodes, or a Compose file, Kubernetes manifest or Ansible inventory that declares them.',
    ),
    host.kind === 'editor'
      ? createElement(
          'p',
          {},
          renderButton('Try a sketch', () => host.send({ kind: 'open-sketch' })),
          ' ',
          renderButton('New cluster…', () => host.send({ kind: 'edit-sketch' })),
        )
      : undefined,
  ]
}

/** Renders the notice above the answer when a simulation is running, was canceled or has failed. */
function renderPhaseNotice({ phase, problem }: WhatIfState): readonly HTMLElement[] {
  const cancel = renderButton('Cancel', () => host.send({ kind: 'cancel' }))
  if (phase === 'asking') return [createElement('p', { class: 'busy' }, 'Simulating… ', cancel)]
  if (phase === 'cancelled')
    return [createElement('p', {}, 'Canceled. These are the previous results. ', renderRetryButton('Run again'))]
  if (phase !== 'failed') return problem ? [createElement('strong', {}, problem)] : []
  const text = renderInlineCode(`${problem} `)
  return [createElement('p', { class: 'problem', role: 'alert' }, ...text, renderRetryButton('Try again'))]
}

enableFailureTable((cluster, id) => {
  ask({ cluster, lose: [id] })
  page.scrollIntoView()
})
host.send({ kind: 'ready' })
