/**
 * The page that shows a plan as a checklist, with only the current step expanded. It keeps the plan, the ticked
 * items and the entered values, except private keys, in the webview's state.
 */

import { type ComponentChildren, type JSX, render } from 'preact'
import { useState } from 'preact/hooks'
import { type FilledValues, fillValues } from '../../server/src/core/format/fill-values.ts'
import type { MissingValue } from '../../server/src/lsp/plan-requests.ts'
import { Prose } from '../panel/parts/basics.tsx'
import { buildChecklist, type ChecklistItem } from './checklist.ts'
import { Fields } from './fields.tsx'
import type { FillResult, MessageFromPlanPage, MessageToPlanPage, SavedPlan } from './messages.ts'

interface PageState {
  readonly plan: SavedPlan
  readonly ticked: readonly string[]
  readonly values?: FilledValues
}

declare function acquireVsCodeApi(): {
  postMessage(message: MessageFromPlanPage): void
  getState(): PageState | undefined
  setState(state: PageState): void
}

const editor = acquireVsCodeApi()
const main = document.querySelector('main')!
const saved = editor.getState()
const initiallyTicked = new Set(saved?.ticked)

let plan: SavedPlan
let currentStep: HTMLDetailsElement | undefined
/** By placeholder. A refusal keeps the value that was accepted before it. */
const results: Record<string, FillResult> = Object.fromEntries(
  Object.entries(saved?.values ?? {}).map(([placeholder, value]) => [placeholder, { value }]),
)

window.addEventListener('message', ({ data }: MessageEvent<MessageToPlanPage>) => {
  if (data.kind === 'outcome') {
    showOutcome(data.step, data.outcome)
    if (data.isApplied) finishEdits(data.step)
  } else if (data.kind === 'filled') {
    const { placeholder, problem, value = results[placeholder]?.value, files = 0 } = data
    results[placeholder] = { problem, files, ...(value !== undefined && { value }) }
  } else if (data.kind === 'plan') plan = data.plan
  else return

  // The browser keeps the state of the checkboxes and steps, which drawing again leaves alone.
  render(<Plan {...plan} />, main)
  update()
})
main.onchange = update
editor.postMessage({ kind: 'ready' })

function update(): void {
  const ticked = [...main.querySelectorAll('input:checked')].map(({ id }) => id)
  editor.setState({ plan, ticked, values: getValues('public') })

  const previous = currentStep
  currentStep = showProgress(previous)
  // The checkbox that had the focus is now hidden.
  if (previous && currentStep && currentStep !== previous && !previous.open)
    currentStep.querySelector('summary')!.focus()
}

function getValues(extent: 'all' | 'public'): FilledValues {
  const fields = (plan.page.fields ?? []).filter(({ key }) => extent === 'all' || key !== 'PrivateKey')
  return Object.fromEntries(
    fields.flatMap(({ placeholder }) => {
      const value = results[placeholder]?.value
      return value === undefined ? [] : [[placeholder, value]]
    }),
  )
}

function enterValue(field: MissingValue, value: string): void {
  const other = plan.page.fields?.find(
    ({ host, key }) => host === field.host && key !== field.key && key !== 'Endpoint',
  )
  const [previous, partner] = [field, other].map(some => some && results[some.placeholder]?.value)
  editor.postMessage({ kind: 'fill', entered: { field, value, previous, partner } })
}

function finishEdits(step: number): void {
  for (const box of main.querySelectorAll<HTMLInputElement>(`.edit[id^="item-${step}-"]`)) box.checked = true

  // A value that was entered while the preview was open is not in those edits.
  const values = getValues('all')
  for (const field of plan.page.fields ?? [])
    if (values[field.placeholder]) enterValue(field, values[field.placeholder]!)
}

/** Marks the finished steps, and returns the first step that is not. When that changes, it is expanded. */
function showProgress(previous: HTMLDetailsElement | undefined): HTMLDetailsElement | undefined {
  const steps = [...main.querySelectorAll<HTMLDetailsElement>('details.step')]
  const isDone = (step: HTMLElement) => step.querySelector('input:not(:checked)') === null
  const current = steps.find(step => !isDone(step))
  for (const step of steps) {
    const [ticked, total] = [step.querySelectorAll('input:checked').length, step.querySelectorAll('input').length]
    step.classList.toggle('current', step === current)
    step.querySelector('.count')!.textContent = total > 0 && ticked === total ? 'Done' : `${ticked} of ${total}`
  }
  if (current !== previous) {
    if (previous && current && isDone(previous)) previous.open = false
    if (current) current.open = true
  }
  const done = steps.filter(isDone).length
  main.querySelector('progress')!.value = done
  main.querySelector('#progress')!.textContent = current
    ? `Step ${steps.indexOf(current) + 1} of ${steps.length}`
    : 'All steps are done'
  return current
}

const summaryStatus = { bad: 'fails', unknown: 'uncertain', good: 'holds', 'to do': 'to-do' } as const
const symbols = {
  fails: ['✗', 'Failure'],
  uncertain: ['?', 'Uncertain'],
  holds: ['✓', 'OK'],
  'to-do': ['→', 'To do'],
} as const

type PlanPage = SavedPlan['page']

const StatusSymbol = ({ status }: { readonly status: keyof typeof symbols }): JSX.Element => (
  <span class="symbol" role="img" aria-label={symbols[status][1]}>
    {symbols[status][0]}
  </span>
)

const Text = ({ text }: { readonly text: string }): JSX.Element => (
  <span>
    <Prose text={text} />
  </span>
)

function Plan({ page, markdown }: SavedPlan): JSX.Element {
  return (
    <>
      <header>
        <h1>
          <Prose text={page.title} />
        </h1>
        <CopyButton label="Copy as Markdown" text={markdown} />
      </header>
      <ul class="summary">
        {page.summary.map(({ kind, text }) => (
          <li key={text} class={summaryStatus[kind]}>
            <StatusSymbol status={summaryStatus[kind]} />
            <Text text={text} />
          </li>
        ))}
      </ul>
      {page.coverage.notAnalyzed.length > 0 && <NotAnalyzed {...page.coverage} />}
      {[page.rationale, ...page.notes].filter(Boolean).map(text => (
        <p key={text}>
          <Prose text={text} />
        </p>
      ))}
      {!!page.fields?.length && <Fields fields={page.fields} results={results} onEnter={enterValue} />}
      <p class="progress">
        <progress max={page.steps.length} aria-label="Finished steps" />
        <b id="progress" role="status" />
        <span>{page.outline}</span>
      </p>
      {page.steps.map((step, index) => (
        <Step
          key={index}
          step={step}
          number={index + 1}
          isEditable={page.editableSteps.includes(index + 1)}
          isMade={!!page.madeSteps?.includes(index + 1)}
        />
      ))}
    </>
  )
}

const NotAnalyzed = ({ notAnalyzed }: PlanPage['coverage']): JSX.Element => (
  <details open={notAnalyzed.length <= 3}>
    <summary>Not analyzed ({notAnalyzed.length})</summary>
    <ul>
      {notAnalyzed.map(({ file, line, reason }, index) => (
        <li key={index}>
          {line === undefined ? file : `${file}:${line}`}: <Prose text={reason} />
        </li>
      ))}
    </ul>
  </details>
)

interface StepProps {
  readonly step: PlanPage['steps'][number]
  readonly number: number
  readonly isEditable: boolean
  /** The files have its edits. */
  readonly isMade: boolean
}

function Step({ step: { title, problem, isIrreversible, lines }, number, isEditable, isMade }: StepProps): JSX.Element {
  const items = buildChecklist(lines.filter(({ label }) => label !== 'Undo'))
  const undo = buildChecklist(lines.filter(({ label }) => label === 'Undo'))
  const lastEdit = isEditable ? items.findLastIndex(({ label }) => label === 'Edit') : -1

  return (
    <details class="step">
      <summary>
        <h2>
          {number}. <Prose text={title} />
        </h2>
        {problem && (
          <span class={summaryStatus[problem]}>
            <StatusSymbol status={summaryStatus[problem]} />
          </span>
        )}
        {isIrreversible && <span class="badge">Cannot be undone</span>}
        <span class="count" />
      </summary>
      <ul class="checklist">
        {items.map((item, index) => (
          <Item key={index} item={item} id={`item-${number}-${index}`} isDone={isMade && item.label === 'Edit'}>
            {index === lastEdit && <PreviewButton step={number} />}
          </Item>
        ))}
      </ul>
      {undo.length > 0 && (
        <details class="undo">
          <summary>Undo step {number}</summary>
          {undo.map((item, index) => (
            <div key={index}>
              <Text text={item.text} />
              <Commands {...item} />
            </div>
          ))}
        </details>
      )}
    </details>
  )
}

interface ItemProps {
  readonly item: ChecklistItem
  readonly id: string
  readonly isDone: boolean
  readonly children: ComponentChildren
}

function Item({ item, id, isDone, children }: ItemProps): JSX.Element {
  const { label, status, text } = item
  return (
    <li class={status}>
      {status === 'task' && (
        <input
          type="checkbox"
          id={id}
          class={label === 'Edit' ? 'edit' : undefined}
          defaultChecked={saved ? initiallyTicked.has(id) : isDone}
        />
      )}
      {status === 'note' && <span />}
      {status !== 'task' && status !== 'note' && <StatusSymbol status={status} />}
      <b>{label}</b>
      <div>
        {status === 'task' ? (
          <label for={id}>
            <Prose text={text} />
          </label>
        ) : (
          <Text text={text} />
        )}
        <Commands {...item} />
        {children}
      </div>
    </li>
  )
}

const Commands = ({ commands, diff }: ChecklistItem): JSX.Element => (
  <>
    {diff.length > 0 && (
      <pre class="diff">
        {diff.map(({ kind, text }, index) => (
          <span key={index} class={kind}>
            {fillValues(text, getValues('public'))}
          </span>
        ))}
      </pre>
    )}
    {commands
      .map(command => fillValues(command, getValues('public')))
      .map((command, index) => (
        <div key={index} class="command">
          <pre>{command}</pre>
          <CopyButton label="Copy" text={command} />
        </div>
      ))}
  </>
)

function CopyButton({ label, text }: { readonly label: string; readonly text: string }): JSX.Element {
  const [isCopied, setCopied] = useState(false)
  const copy = (): void => {
    editor.postMessage({ kind: 'copy', text })
    setCopied(true)
    setTimeout(() => setCopied(false), 1500)
  }
  return (
    <button type="button" aria-live="polite" onClick={copy}>
      {isCopied ? 'Copied' : label}
    </button>
  )
}

function PreviewButton({ step }: { readonly step: number }): JSX.Element {
  const preview = (): void => {
    showOutcome(step, 'Review the edits in the Refactor Preview panel, and select Apply.')
    editor.postMessage({ kind: 'preview', step, values: getValues('all') })
  }
  return (
    <div class="preview">
      <button type="button" class="primary" onClick={preview}>
        Preview Edits…
      </button>
      <span id={`outcome-${step}`} role="status" />
    </div>
  )
}

function showOutcome(step: number, text: string): void {
  document.getElementById(`outcome-${step}`)!.textContent = text
}
