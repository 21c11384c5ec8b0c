/** One step of a plan's page: its checks, then its work, and folded below them what is only needed now and then. */

import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { StepView } from '../../server/src/lsp/protocol/plan-requests.ts'
import { Prose } from '../panel/parts/basics.tsx'
import { buildChecklist, type ChecklistItem } from './checklist.ts'
import type { MessageFromPlanPage } from './messages.ts'

export const summaryStatus = { bad: 'fails', unknown: 'uncertain', good: 'holds', 'to do': 'to-do' } as const

const symbols = {
  fails: ['✗', 'Failure'],
  uncertain: ['?', 'Uncertain'],
  holds: ['✓', 'OK'],
  'to-do': ['→', 'To do'],
} as const

export const StatusSymbol = ({ status }: { readonly status: keyof typeof symbols }): JSX.Element => (
  <span class="symbol" role="img" aria-label={symbols[status][1]}>
    {symbols[status][0]}
  </span>
)

type Send = (message: MessageFromPlanPage) => void

interface StepProps {
  readonly step: StepView
  readonly number: number
  readonly isCurrent: boolean
  readonly ticked: readonly string[]
  /** What its last preview has done. */
  readonly outcome: string | undefined
  readonly send: Send
}

export function Step({ step, number, isCurrent, ticked, outcome, send }: StepProps): JSX.Element {
  const { title, problem, isIrreversible, isEditable, reason } = step
  const all = buildChecklist(step)
  const [items, undo] = [all.filter(({ label }) => label !== 'Undo'), all.filter(({ label }) => label === 'Undo')]
  const tasks = items.filter(({ status }) => status === 'task')
  const done = tasks.filter(({ id }) => ticked.includes(id)).length
  const lastEdit = isEditable ? items.findLast(({ label }) => label === 'Edit') : undefined

  return (
    <details class={isCurrent ? 'step current' : 'step'}>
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
        <span class="count">{done > 0 && done === tasks.length ? 'Done' : `${done} of ${tasks.length}`}</span>
      </summary>
      <p class="outcome" role="status">
        {!lastEdit && outcome}
      </p>
      <ul class="checklist">
        {items.map(item => (
          <Item key={item.id} item={item} isTicked={ticked.includes(item.id)} isFolded={isEditable} send={send}>
            {item === lastEdit && (
              <div class="preview">
                <button type="button" class="primary" onClick={() => send({ kind: 'preview', step: number })}>
                  Preview Edits…
                </button>
                <span role="status">{outcome}</span>
              </div>
            )}
          </Item>
        ))}
      </ul>
      {reason !== '' && (
        <details class="aside">
          <summary>Why this order</summary>
          <div>
            <Prose text={reason} />
          </div>
        </details>
      )}
      {undo.length > 0 && (
        <details class="aside undo">
          <summary>Undo step {number}</summary>
          {undo.map(item => (
            <div key={item.id}>
              <Texts {...item} />
              <Commands {...item} send={send} />
            </div>
          ))}
        </details>
      )}
    </details>
  )
}

interface ItemProps {
  readonly item: ChecklistItem
  readonly isTicked: boolean
  /** The preview shows the lines of its edit too. */
  readonly isFolded: boolean
  readonly send: Send
  readonly children: ComponentChildren
}

function Item({ item, isTicked, isFolded, send, children }: ItemProps): JSX.Element {
  const { id, label, status, diff } = item
  const lines = diff.length > 0 && (
    <pre class="diff">
      {diff.map(({ kind, text }, index) => (
        <span key={index} class={kind}>
          {text}
        </span>
      ))}
    </pre>
  )

  return (
    <li class={status}>
      {status === 'task' && (
        <input
          type="checkbox"
          id={id}
          checked={isTicked}
          onChange={({ currentTarget }) => send({ kind: 'tick', id, isTicked: currentTarget.checked })}
        />
      )}
      {status === 'note' && <span />}
      {status !== 'task' && status !== 'note' && <StatusSymbol status={status} />}
      <b>{label}</b>
      <div>
        {status === 'task' ? (
          <label for={id}>
            <Texts {...item} />
          </label>
        ) : (
          <Texts {...item} />
        )}
        {isFolded && diff.length > maxShownLines ? (
          <details class="lines">
            <summary>{diff.length} lines</summary>
            {lines}
          </details>
        ) : (
          lines
        )}
        <Commands {...item} send={send} />
        {children}
      </div>
    </li>
  )
}

const maxShownLines = 2

const Texts = ({ texts }: Pick<ChecklistItem, 'texts'>): JSX.Element => (
  <>
    {texts.map(text => (
      <span key={text} class={texts.length > 1 ? 'point' : undefined}>
        <Prose text={text} />
      </span>
    ))}
  </>
)

const Commands = ({ commands, send }: Pick<ChecklistItem, 'commands'> & { readonly send: Send }): JSX.Element => (
  <>
    {commands.map((text, index) => (
      <div key={index} class="command">
        <pre>{text}</pre>
        <CopyButton label="Copy" onCopy={() => send({ kind: 'copy', text })} />
      </div>
    ))}
  </>
)

export function CopyButton({ label, onCopy }: { readonly label: string; onCopy(): void }): JSX.Element {
  const [isCopied, setCopied] = useState(false)
  const copy = (): void => {
    onCopy()
    setCopied(true)
    setTimeout(() => setCopied(false), 1500)
  }
  return (
    <button type="button" aria-live="polite" onClick={copy}>
      {isCopied ? 'Copied' : label}
    </button>
  )
}
