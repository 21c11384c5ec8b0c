/** Small elements that the sections of the what-if page share. A `data-id` identifies an element across redraws. */
import type { Verdict } from '../../server/src/core/simulation/assessment/assess-request.ts'
import type { ReportStatus } from '../../server/src/core/simulation/wording/summary-lines.ts'
import { createElement } from './create-element.ts'

const statusByVerdict = { ok: 'OK', fails: 'FAIL', unknown: 'UNKNOWN' } as const

export const renderMark = (result: Verdict): HTMLElement => renderStatusMark(statusByVerdict[result])

/** Renders the symbol of a result, which the style sheet draws. It has a name for screen readers. */
export function renderStatusMark(status: ReportStatus): HTMLElement {
  return createElement('span', { class: `mark ${status.toLowerCase()}`, role: 'img', 'aria-label': `${status}:` })
}

export function renderButton(text: string, onclick: () => void, { id = text, disabled = false } = {}): HTMLElement {
  return createElement('button', { type: 'button', class: 'plain', 'data-id': id, disabled, onclick }, text)
}

const openSections = new Set<string>()

/** Renders a collapsed section. Once opened, it stays open when the page is redrawn. */
export function renderCollapsed(
  id: string,
  summary: readonly (Node | string)[],
  ...children: readonly (Node | undefined)[]
): HTMLElement {
  const ontoggle = ({ target }: Event) =>
    (target as HTMLDetailsElement).open ? openSections.add(id) : openSections.delete(id)
  return createElement(
    'details',
    { open: openSections.has(id), 'data-id': `section ${id}`, ontoggle },
    createElement('summary', { 'data-id': id }, ...summary),
    ...children,
  )
}
