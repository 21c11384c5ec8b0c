/**
 * Redraws a part of the page without replacing its elements. An edit or a save causes a redraw at any time, and a
 * button that is replaced between press and release gets no click.
 */
import { copyHandlers } from './create-element.ts'

/** Elements stand for the same thing if they have the same `data-id` or, without one, the same first class. */
function identify(node: Node): string {
  const detail = node instanceof Element ? (node.getAttribute('data-id') ?? node.classList[0]) : undefined
  return `${node.nodeName} ${detail}`
}

/** Makes the children of `parent` look and act like `drafts`. A draft enters the page only if it has no counterpart. */
export function updateChildren(parent: Element, drafts: readonly (Node | undefined)[]): void {
  const unused = [...parent.childNodes]
  const children = drafts
    .filter(draft => draft !== undefined)
    .map(draft => {
      const key = identify(draft)
      const index = unused.findIndex(child => identify(child) === key)
      return index < 0 ? draft : updateNode(unused.splice(index, 1)[0]!, draft)
    })
  for (const child of unused) child.remove()
  for (const [index, child] of children.entries())
    if (parent.childNodes[index] !== child) parent.insertBefore(child, parent.childNodes[index] ?? null)
}

function updateNode(node: Node, draft: Node): Node {
  if (node instanceof Element && draft instanceof Element) {
    updateAttributes(node, draft)
    copyHandlers(draft, node)
    updateChildren(node, [...draft.childNodes])
    // Once the user has chosen an option, its attribute no longer selects it.
    if (node instanceof HTMLSelectElement) node.value = node.querySelector<HTMLOptionElement>('[selected]')?.value ?? ''
  } else if (node.nodeValue !== draft.nodeValue) node.nodeValue = draft.nodeValue
  return node
}

function updateAttributes(element: Element, draft: Element): void {
  for (const name of new Set([...element.getAttributeNames(), ...draft.getAttributeNames()])) {
    const value = draft.getAttribute(name)
    // Only the user opens and closes a section.
    if (name === 'open' || value === element.getAttribute(name)) continue
    if (value === null) element.removeAttribute(name)
    else element.setAttribute(name, value)
    if (name === 'value' && element instanceof HTMLInputElement) element.value = value ?? ''
  }
}
