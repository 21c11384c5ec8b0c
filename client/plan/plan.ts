/** The page that shows a plan as a checklist. It keeps the plan and the ticked items in the webview's state. */
import { createElement, renderInlineCode } from '../panel/create-element.ts'
import { buildChecklist, type ChecklistItem } from './checklist.ts'
import type { MessageFromPlanPage, MessageToPlanPage, SavedPlan } from './messages.ts'

declare function acquireVsCodeApi(): {
  postMessage(message: MessageFromPlanPage): void
  getState(): { readonly ticked: readonly string[] } | undefined
  setState(state: { readonly plan: SavedPlan; readonly ticked: readonly string[] }): void
}

const editor = acquireVsCodeApi()
const main = document.querySelector('main')!
const initiallyTicked = new Set(editor.getState()?.ticked)

window.addEventListener('message', ({ data }: MessageEvent<MessageToPlanPage>) => {
  if (data.kind === 'outcome') document.getElementById(`outcome-${data.step}`)!.textContent = data.outcome
  if (data.kind !== 'plan') return
  const saveState = () =>
    editor.setState({ plan: data.plan, ticked: [...main.querySelectorAll('input:checked')].map(({ id }) => id) })
  main.replaceChildren(...renderPlan(data.plan))
  main.onchange = saveState
  saveState()
})
editor.postMessage({ kind: 'ready' })

const summaryStatus = { bad: 'fails', unknown: 'uncertain', good: 'holds', 'to do': 'to-do' } as const
const symbols = {
  fails: ['✗', 'Failure'],
  uncertain: ['?', 'Uncertain'],
  holds: ['✓', 'OK'],
  'to-do': ['→', 'To do'],
} as const

function renderSymbol(status: keyof typeof symbols): HTMLElement {
  const [symbol, name] = symbols[status]
  return createElement('span', { class: 'symbol', role: 'img', 'aria-label': name }, symbol)
}

function renderPlan({ page, markdown }: SavedPlan): readonly HTMLElement[] {
  const summary = page.summary.map(({ kind, text }) =>
    createElement(
      'li',
      { class: summaryStatus[kind] },
      renderSymbol(summaryStatus[kind]),
      createElement('span', {}, ...renderInlineCode(text)),
    ),
  )
  return [
    createElement(
      'header',
      {},
      createElement('h1', {}, ...renderInlineCode(page.title)),
      renderCopyButton('Copy as Markdown', markdown),
    ),
    createElement('ul', { class: 'summary' }, ...summary),
    ...renderCoverage(page.coverage),
    ...[page.rationale, ...page.notes].map(text => createElement('p', {}, ...renderInlineCode(text))),
    ...page.steps.map((step, index) => renderStep(step, index + 1, page.editableSteps.includes(index + 1))),
  ]
}

function renderCoverage({ notAnalyzed }: SavedPlan['page']['coverage']): readonly HTMLElement[] {
  if (notAnalyzed.length === 0) return []
  const items = notAnalyzed.map(({ file, line, reason }) =>
    createElement('li', {}, `${file}${line === undefined ? '' : `:${line}`}: `, ...renderInlineCode(reason)),
  )
  const heading = createElement('summary', {}, `Not analyzed (${items.length})`)
  return [createElement('details', { open: items.length <= 3 }, heading, createElement('ul', {}, ...items))]
}

function renderStep({ title, lines }: SavedPlan['page']['steps'][number], step: number, isEditable: boolean) {
  const items = buildChecklist(lines)
  const lastEdit = isEditable ? items.findLastIndex(({ label }) => label === 'Edit') : -1
  const rows = items.map((item, index) =>
    renderItem(item, `item-${step}-${index}`, index === lastEdit ? renderPreviewButton(step) : undefined),
  )
  const heading = createElement('h2', {}, `${step}. `, ...renderInlineCode(title))
  return createElement('section', {}, heading, createElement('ul', { class: 'checklist' }, ...rows))
}

function renderItem({ label, status, text, commands, diff }: ChecklistItem, id: string, footer?: HTMLElement) {
  const isTask = status === 'task'
  const checkbox = createElement('input', { type: 'checkbox', id, checked: initiallyTicked.has(id) })
  const symbol = isTask || status === 'note' ? createElement('span') : renderSymbol(status)
  const diffLines = diff.map(line => createElement('span', { class: line.kind }, line.text))
  const body = createElement(
    'div',
    {},
    createElement(isTask ? 'label' : 'span', { for: isTask && id }, ...renderInlineCode(text)),
    diff.length > 0 ? createElement('pre', { class: 'diff' }, ...diffLines) : undefined,
    ...commands.map(command =>
      createElement('div', { class: 'command' }, createElement('pre', {}, command), renderCopyButton('Copy', command)),
    ),
    footer,
  )
  return createElement('li', { class: status }, isTask ? checkbox : symbol, createElement('b', {}, label), body)
}

function renderCopyButton(label: string, text: string): HTMLElement {
  const onclick = () => {
    editor.postMessage({ kind: 'copy', text })
    button.textContent = 'Copied'
    setTimeout(() => button.replaceChildren(label), 1500)
  }
  const button = createElement('button', { type: 'button', 'aria-live': 'polite', onclick }, label)
  return button
}

function renderPreviewButton(step: number): HTMLElement {
  const outcome = createElement('span', { id: `outcome-${step}`, role: 'status' })
  const onclick = () => {
    outcome.textContent = 'Review the edits in the Refactor Preview panel, and select Apply.'
    editor.postMessage({ kind: 'preview', step })
  }
  const button = createElement('button', { type: 'button', class: 'primary', onclick }, 'Preview Edits…')
  return createElement('div', { class: 'preview' }, button, outcome)
}
