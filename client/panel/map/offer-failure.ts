/** Makes a button of the map take its target down, unless the page is a saved one that has no result for that. */

import type { PanelView } from '../view.ts'

interface FailureProps {
  readonly 'data-tip': string
  readonly 'aria-disabled'?: true
  readonly onClick?: () => void
}

export function offerFailure({ state, toggle, canToggle }: PanelView, id: string, tip: string): FailureProps {
  if (canToggle(id)) return { 'data-tip': tip, onClick: () => toggle(id) }

  const help =
    state.sketch || state.lose.includes(id) ? '' : `\nTo take it down, run \`foretell simulate --lose ${id}\`.`
  return { 'data-tip': `${tip}${help}`, 'aria-disabled': true }
}
