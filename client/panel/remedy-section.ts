/** The remedies for the selected failure. *Try it* applies one to the simulation, and changes no file. */
import { renderButton } from './controls.ts'
import { createElement, renderInlineCode } from './create-element.ts'
import type { WhatIfState } from './messages.ts'

export function renderRemedySection(
  { answer, savedOn }: WhatIfState,
  setTrial: (trial: WhatIfState['trial']) => void,
): HTMLElement | undefined {
  const rows = (answer?.remedies ?? []).map(({ title, cost }) =>
    createElement(
      'p',
      {},
      createElement('span', {}, `${title}. `, createElement('span', { class: 'quiet' }, cost)),
      savedOn === undefined
        ? renderButton('Try it', () => setTrial({ title, lose: answer!.lose }), { id: `remedy ${title}` })
        : undefined,
    ),
  )
  const limits = (answer?.remedyLimits ?? []).map(text =>
    createElement('p', {}, createElement('span', {}, ...renderInlineCode(text))),
  )
  if (rows.length + limits.length === 0) return undefined
  return createElement(
    'div',
    { class: 'remedies' },
    createElement('h2', {}, 'To survive this failure'),
    ...rows,
    ...limits,
  )
}

/** Renders the notice that the answer is not for the files. Without `openPlan`, it gives the command of the plan. */
export function renderTrialNotice(
  { trial, savedOn, answer }: WhatIfState,
  stop: () => void,
  openPlan?: () => void,
): readonly HTMLElement[] {
  if (!trial) return []
  const button = savedOn === undefined ? renderButton('Stop trying', stop, { id: `remedy ${trial.title}` }) : undefined
  const text = [createElement('strong', {}, `Trying: ${trial.title}. `), 'Your files are unchanged. ']
  const plan = answer?.trialPlan
  const toPlan = openPlan
    ? [renderButton('Open the plan', openPlan)]
    : renderInlineCode(`Start with \`${plan?.command}\`.`)
  return [createElement('p', { class: 'trial' }, ...text, ...(plan ? [...toPlan, ' '] : []), button)]
}
