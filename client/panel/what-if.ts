/**
 * The what-if page. Clicking a node, rack, datacenter or tunnel takes it down, and the summary, the matrix and the
 * timeline follow. It uses plain elements and the editor's colors, so that themes, high contrast, the keyboard and
 * screen readers work.
 */
import type { ClusterMap } from '../../server/src/core/reports/cluster-map.ts'
import type { PageAnswer, PageAnswers } from '../../server/src/core/reports/page-answers.ts'
import { answerPane } from './answer-pane.ts'
import { element } from './element.ts'
import { mapPane } from './map-pane.ts'
import type { HostMessage, PageMessage, WhatIf, WhatIfAnswer } from './messages.ts'
import { replicationField } from './replication-field.ts'
import { summaryPane } from './summary-pane.ts'

interface Host {
  postMessage(message: PageMessage): void
  setState(state: unknown): void
}
declare const acquireVsCodeApi: undefined | (() => Host)

/** A page that was saved as a file has its data in itself, and nobody to ask. */
const saved = document.querySelector('#saved')?.textContent
const host: Host =
  typeof acquireVsCodeApi === 'function'
    ? acquireVsCodeApi()
    : { postMessage: () => undefined, setState: () => undefined }
const page = document.querySelector('main')!
const map = mapPane(lose => choose({ lose }))
const replicationInput = replicationField(replication => choose({ replication }))
const bar = element('header', {})
const told = element('div', { class: 'told' })
const answer = element('div', { class: 'answer' })
let clusters: readonly ClusterMap[] = []
let now: WhatIf | undefined
let answers: PageAnswers | undefined

function choose(wanted: { cluster?: string; lose?: readonly string[]; keyspace?: string; replication?: string }): void {
  if (!now) return
  if (saved) {
    answerFromPage(wanted)
    return
  }
  const { cluster, lose } = { cluster: now.cluster, lose: now.lose, ...wanted }
  const { keyspace, replication } = wanted.cluster === undefined ? { ...now, ...wanted } : wanted
  const next = { cluster, lose, ...(keyspace ? { keyspace } : {}), ...(replication ? { replication } : {}) }
  host.setState(next)
  host.postMessage({ kind: 'lose', ...next })
}

/** A page that works alone knows what each single loss does: a press loses that thing, and brings back another. */
function answerFromPage({ cluster = now!.cluster, lose = [] }: { cluster?: string; lose?: readonly string[] }): void {
  if (!answers || !now) return
  const pressed = lose.filter(id => !now!.lose.includes(id))
  const found = answers.answers.find(({ lose: [lost], failure }) => failure.cluster === cluster && lost === pressed[0])
  const { outcomes } = answers
  const { problem: _, answer: before, ...rest } = now
  now = found
    ? { ...rest, cluster, lose: found.lose, phase: 'ready', answer: withOutcomes(found, outcomes) }
    : {
        ...rest,
        ...(before ? { answer: before } : {}),
        phase: 'failed',
        problem: `This report has no result for ${pressed[0]}. Run foretell simulate --lose ${pressed[0]} instead.`,
      }
  show()
}

function withOutcomes({ lose, failure, advice }: PageAnswer, outcomes: PageAnswers['outcomes']): WhatIfAnswer {
  return { lose, advice, failure: { ...failure, outcomes: failure.outcomes.map(index => outcomes[index]!) } }
}

function show(): void {
  if (!now) return
  const current = clusters.find(({ cluster }) => cluster === now!.cluster)
  if (!current) {
    page.replaceChildren(element('div', { class: 'state', role: 'status' }, ...emptyState(now)))
    return
  }
  if (!map.pane.isConnected) page.replaceChildren(bar, told, map.pane, answer)
  const focused = (document.activeElement as HTMLElement | null)?.dataset.id
  const inMap = map.pane.contains(document.activeElement)
  page.classList.toggle('asking', now.phase === 'asking')
  page.classList.toggle('saved', now.savedOn !== undefined)
  page.ariaBusy = String(now.phase === 'asking')
  bar.replaceChildren(...header(now, current))
  map.show(current, now.lose, String(now.answer?.lose) === String(now.lose) ? now.answer?.failure : undefined)
  told.replaceChildren(...state(now), ...(now.answer ? [summaryPane(now.answer, now.savedOn !== undefined)] : []))
  answer.replaceChildren(
    ...answerPane(now, {
      breakIt: request => host.postMessage({ kind: 'break', request }),
      lose: lose => choose({ lose }),
      redraw: show,
    }),
  )
  const again = focused && (inMap ? map.pane : page).querySelector<HTMLElement>(`[data-id="${CSS.escape(focused)}"]`)
  if (again && again !== document.activeElement) again.focus({ preventScroll: true })
}

function button(text: string, kind: Exclude<PageMessage['kind'], 'lose' | 'break'>, disabled = false): HTMLElement {
  const onclick = () => host.postMessage({ kind })
  return element('button', { type: 'button', class: 'plain', 'data-id': kind, disabled, onclick }, text)
}

function header(
  { cluster, lose, keyspace, replication, answer: told, savedOn }: WhatIf,
  current: ClusterMap,
): readonly HTMLElement[] {
  const select = (name: string, options: readonly (readonly [string, string])[], pick: (value: string) => void) =>
    element(
      'select',
      { 'aria-label': name, 'data-id': name, onchange: event => pick((event.target as HTMLSelectElement).value) },
      ...options.map(([value, text]) =>
        element('option', { value, selected: value === (name === 'Cluster' ? cluster : (keyspace ?? '')) }, text),
      ),
    )
  const title =
    clusters.length > 1 && (savedOn === undefined || answers !== undefined)
      ? select(
          'Cluster',
          clusters.map(each => [each.cluster, each.cluster]),
          value => choose({ cluster: value, lose: [] }),
        )
      : element('span', { class: 'cluster' }, cluster)
  if (savedOn !== undefined)
    return [element('h1', {}, 'What if… ', title), element('span', { class: 'quiet' }, `saved on ${savedOn}`)]
  const keyspaces = [['', 'All keyspaces'], ...current.keyspaces.map(name => [name, name])] as const
  const back = () => choose({ lose: [] })
  const sites = current.sites.filter(({ name, racks }) => name !== '' && racks.length > 0)
  replicationInput.show(replication ?? '', sites.map(({ name }) => `${name}:3`).join(',') || '3')
  return [
    element('h1', {}, 'What if… ', title),
    ...(current.keyspaces.length > 1
      ? [select('Keyspace', keyspaces as readonly (readonly [string, string])[], value => choose({ keyspace: value }))]
      : []),
    replicationInput.form,
    element(
      'div',
      { class: 'actions' },
      element(
        'button',
        { type: 'button', class: 'plain', 'data-id': 'back', disabled: lose.length === 0, onclick: back },
        'Reset failures',
      ),
      button('Copy as Markdown', 'copy', !told),
      button('Save as HTML…', 'save', !told),
      button('Open as text', 'text', !told),
    ),
  ]
}

/** What is to be said before there is a map. */
function emptyState({ phase, problem }: WhatIf): readonly HTMLElement[] {
  if (phase === 'loading' || phase === 'asking') return [element('p', { class: 'busy' }, 'Reading the cluster files…')]
  if (phase === 'failed') return [element('p', { class: 'problem' }, problem ?? ''), button('Try again', 'ask')]
  return [
    element('h1', {}, 'No Cassandra cluster was found'),
    element(
      'p',
      {},
      'Open a folder with the cassandra.yaml and cassandra-rackdc.properties files of your nodes, or with a compose file, a manifest or an inventory that declares them.',
    ),
  ]
}

/** What is to be said of the answer below it. */
function state({ phase, problem }: WhatIf): readonly HTMLElement[] {
  if (phase === 'asking')
    return [element('p', { class: 'busy', role: 'status' }, 'Simulating… ', button('Cancel', 'cancel'))]
  if (phase === 'cancelled')
    return [
      element(
        'p',
        { class: 'stale', role: 'status' },
        'Canceled. These are the previous results. ',
        button('Run again', 'ask'),
      ),
    ]
  if (phase === 'failed')
    return [element('p', { class: 'problem', role: 'alert' }, `${problem} `, button('Try again', 'ask'))]
  return []
}

function take(message: HostMessage): void {
  clusters = message.clusters ?? clusters
  now = message.now ?? now
  answers = message.answers
  if (answers) answerFromPage({})
  else show()
}

if (saved) take(JSON.parse(saved) as HostMessage)
else {
  window.addEventListener('message', ({ data }: MessageEvent<HostMessage>) => take(data))
  host.postMessage({ kind: 'ready' })
}
