/** The page that shows a plan as a checklist, with the current step expanded. It draws what the extension sends. */

import { type JSX, render } from 'preact'
import { pluralize } from '../../server/src/core/format/text-format.ts'
import type { PlanView } from '../../server/src/lsp/protocol/plan-requests.ts'
import { Prose } from '../panel/parts/basics.tsx'
import { findOpenStep, listTasks } from './checklist.ts'
import { Fields } from './fields.tsx'
import type { MessageFromPlanPage, MessageToPlanPage, ShownPlan } from './messages.ts'
import { CopyButton, StatusSymbol, Step, summaryStatus } from './step.tsx'

declare function acquireVsCodeApi(): {
  postMessage(message: MessageFromPlanPage): void
  setState(state: Pick<ShownPlan, 'id'>): void
}

const editor = acquireVsCodeApi()
const send = (message: MessageFromPlanPage): void => editor.postMessage(message)
const main = document.querySelector('main')!

let currentStep: HTMLDetailsElement | null = null

window.addEventListener('message', ({ data }: MessageEvent<MessageToPlanPage>) => {
  if (data.kind !== 'plan') return
  editor.setState({ id: data.plan.id })
  render(<Plan {...data.plan} />, main)
  expandCurrentStep()
})
send({ kind: 'ready' })

/** The user may open any step, so this only acts when another one becomes the current step. */
function expandCurrentStep(): void {
  const previous = currentStep
  currentStep = main.querySelector<HTMLDetailsElement>('.step.current')
  if (!currentStep || currentStep === previous) return
  currentStep.open = true
  if (!previous?.isConnected || previous.querySelector('input:not(:checked)')) return

  // The checkbox that had the focus is now hidden.
  const hadFocus = document.hasFocus() && previous.contains(document.activeElement)
  previous.open = false
  if (hadFocus) currentStep.querySelector('summary')!.focus()
}

function Plan({ page, ticked, problem, refusals, outcome }: ShownPlan): JSX.Element {
  const { steps, summary, fields, privateKeys, unsaved = 0 } = page
  const current = findOpenStep(page, ticked)
  const done = steps.filter(step => listTasks(step).every(({ id }) => ticked.includes(id))).length

  const isUnderWay = current >= 0 && ticked.length > 0

  // What was checked for earlier files says nothing about the present ones.
  const found =
    problem === undefined
      ? summary
      : [
          { kind: 'unknown', text: `These steps were planned for earlier files. ${problem}` } as const,
          ...summary.filter(({ kind }) => kind !== 'good'),
        ]
  const saving = `Save ${pluralize(unsaved, 'file')} first. This page describes edits that are not on the disk yet.`
  const lines = unsaved > 0 ? [{ kind: 'to do', text: saving } as const, ...found] : found

  return (
    <>
      <header>
        <h1>
          <Prose text={page.title} />
        </h1>
        {steps.length > 0 && <CopyButton label="Copy as Markdown" onCopy={() => send({ kind: 'copy-plan' })} />}
      </header>
      <ul class="summary">
        {lines.map(({ kind, text }) => (
          <li key={text} class={summaryStatus[kind]}>
            <StatusSymbol status={summaryStatus[kind]} />
            <span>
              <Prose text={text} />
            </span>
          </li>
        ))}
      </ul>
      {page.coverage.notAnalyzed.length > 0 && <NotAnalyzed {...page.coverage} />}
      {[page.rationale, ...page.notes].filter(Boolean).map(text => (
        <p key={text}>
          <Prose text={text} />
        </p>
      ))}
      {fields.length + privateKeys.length > 0 && (
        <Fields
          key="fields"
          fields={fields}
          privateKeys={privateKeys}
          unsaved={unsaved}
          refusals={refusals}
          onEnter={(field, value) => send({ kind: 'fill', field, value })}
        />
      )}
      {steps.length > 0 && (
        <p key="progress" class="progress">
          <progress max={steps.length} value={done} aria-label="Finished steps" />
          <b id="progress" role="status">
            {current < 0 ? 'All steps are done' : `Step ${current + 1} of ${steps.length}`}
          </b>
          <span>{page.outline}</span>
          {page.newStart !== undefined && !isUnderWay && (
            <button type="button" onClick={() => send({ kind: 'start-anew' })}>
              Plan Again from Now
            </button>
          )}
        </p>
      )}
      {steps.map((step, index) => (
        <Step
          key={`${index} ${step.title}`}
          step={step}
          number={index + 1}
          isCurrent={index === current}
          ticked={ticked}
          outcome={outcome?.step === index + 1 ? outcome.text : undefined}
          send={send}
        />
      ))}
    </>
  )
}

const NotAnalyzed = ({ notAnalyzed }: PlanView['coverage']): JSX.Element => (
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
