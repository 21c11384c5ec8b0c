/** The line below the verdict that marks a trial, with the ways to keep it and to end it. */

import { renderButton } from './controls.ts'
import { createElement, renderInlineCode } from './create-element.ts'
import type { MessageFromWhatIfPage, QuestionEvents, WhatIfState } from './messages.ts'

export function renderTrial(
  { trial, values, replication, answer, sketch }: WhatIfState,
  { host, ask }: QuestionEvents,
): HTMLElement | undefined {
  if (!trial && !values && replication === undefined) return undefined
  const { trialPlan, trialLeaves, tried } = answer ?? {}
  const isEditor = host.kind === 'editor'
  const offer = (
    isOffered: unknown,
    text: string,
    message: MessageFromWhatIfPage,
    title: string,
  ): HTMLElement | undefined =>
    isEditor && isOffered
      ? Object.assign(
          renderButton(text, () => host.send(message)),
          { title },
        )
      : undefined
  const stop = () => ask({ trial: undefined, values: undefined, replication: undefined })
  return createElement(
    'p',
    { class: 'trial remedy' },
    createElement(
      'span',
      {},
      createElement('strong', {}, `Trying: ${trial?.title ?? tried?.changes.join('; ') ?? 'other values'}. `),
      trialLeaves && `${trialLeaves} `,
      sketch === undefined ? 'Your files are unchanged.' : undefined,
      ...(trialPlan && !isEditor ? renderInlineCode(` Start with \`${trialPlan.command}\`.`) : []),
    ),
    offer(
      tried?.saves.length,
      'This is my cluster',
      { kind: 'state', subject: 'values' },
      `Writes the ${tried?.saves.join(' and the ')} to foretell.yaml`,
    ),
    offer(trialPlan, 'Open the plan', { kind: 'plan' }, 'Shows how to make this change on a running cluster'),
    offer(
      tried?.workload,
      'State the real levels…',
      { kind: 'state', subject: 'levels', keyspace: tried?.workload },
      'Opens the workload in foretell.yaml',
    ),
    host.kind === 'saved' ? undefined : renderButton('Stop trying', stop, { id: `remedy ${trial?.id}` }),
  )
}
