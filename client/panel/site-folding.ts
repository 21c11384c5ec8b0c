/** In a large cluster, a datacenter whose nodes are all up or all down is one line, which the user can expand. */
import { pluralize } from '../../server/src/core/format/text-format.ts'
import { createElement } from './create-element.ts'
import { updateChildren } from './update-children.ts'

/** Adds the line to a drawn datacenter. Returns the function to call whenever the marks of its nodes have changed. */
export function enableFolding(site: HTMLElement): () => void {
  const racks = site.querySelector<HTMLElement>('.racks')!
  const count = (selector: string): number => racks.querySelectorAll(selector).length
  let isExpanded = false
  const update = (): void => {
    const [total, down] = [count('.node'), count('.node.lost, .node.dead')]
    const isFound = site.closest('.searched') !== null && count('.found') > 0
    const mustShow = (down > 0 && down < total) || isFound || count('.unsafe, .unproven, .cut-end') > 0
    // Restoring the last node must not take it from under the pointer.
    isExpanded ||= racks.contains(document.activeElement)
    racks.hidden = !isExpanded && !mustShow
    button.hidden = total === 0
    button.ariaDisabled = mustShow ? 'true' : null
    button.ariaExpanded = String(!racks.hidden)
    const share = down > 0 && down < total ? `${down} of ` : ''
    updateChildren(button, [document.createTextNode(`${share}${pluralize(total, 'node')} ${down > 0 ? 'down' : 'up'}`)])
  }
  const onclick = (): void => {
    if (button.ariaDisabled) return
    isExpanded = !isExpanded
    button.focus()
    update()
  }
  const button = createElement('button', { type: 'button', class: 'thing more', tabindex: -1, onclick })
  site.querySelector('.datacenter')!.after(button)
  return update
}
