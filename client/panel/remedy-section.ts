/**
 * The bar at the bottom of the what-if page, which stays in view. It has the remedies for the selected failure, or the
 * one that is being tried. *Try it* applies one to the simulation, and changes no file.
 */
import { renderButton, renderCollapsed } from './controls.ts'
import { createElement, renderInlineCode } from './create-element.ts'
import type { WhatIfState } from './messages.ts'

export interface RemedyEvents {
  setTrial(trial: WhatIfState['trial']): void
  /** Without it, the bar gives the command of the plan. */
  readonly openPlan: (() => void) | undefined
}

const renderRow = (text: readonly (Node | string | undefined)[], ...buttons: readonly (HTMLElement | undefined)[]) =>
  createElement('p', {}, createElement('span', {}, ...text), ...buttons)

export function renderRemedyBar(state: WhatIfState, events: RemedyEvents): readonly HTMLElement[] {
  const { answer, trial, savedOn } = state
  const renderToggle = (label: string, title: string, next: WhatIfState['trial']) =>
    savedOn === undefined ? renderButton(label, () => events.setTrial(next), { id: `remedy ${title}` }) : undefined
  if (trial) {
    const plan = answer?.trialPlan
    const command = plan && !events.openPlan ? renderInlineCode(` Start with \`${plan.command}\`.`) : []
    const row = renderRow(
      [createElement('strong', {}, `Trying: ${trial.title}. `), 'Your files are unchanged.', ...command],
      plan && events.openPlan && renderButton('Open the plan', events.openPlan),
      renderToggle('Stop trying', trial.title, undefined),
    )
    row.className = 'trial'
    return [row]
  }
  const [first, ...others] = [
    ...(answer?.remedies ?? []).map(({ title, cost, keyspace }) =>
      renderRow(
        [`${title}. `, createElement('span', { class: 'quiet' }, cost)],
        renderToggle('Try it', title, { title, lose: answer!.lose, keyspace }),
      ),
    ),
    ...(answer?.remedyLimits ?? []).map(text => renderRow(renderInlineCode(text))),
  ]
  if (!first) return []
  const title = answer!.lose.length > 0 ? 'To survive this failure' : 'To fix this'
  const more = others.length > 0 ? [renderCollapsed('remedies', [`${others.length} more`], ...others)] : []
  return [createElement('h2', {}, title), first, ...more]
}
