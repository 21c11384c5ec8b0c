/** Functions that run in the browser, so each must be complete in itself. */
/// <reference lib="dom" />

/** Lists the texts of the panel that overlap something, leave their box, or are cut. */
export function listTextFaults(): readonly string[] {
  const boxes = 'button, .rack, .card, .between, .toolbar, .verdict, main'
  const shapes = '.dots, .sign, .glyph, .stepper, button'
  const mayBeCut = '.cluster, .levels-menu, .levels-text, .invitation .words'

  // A line's box is higher than its letters.
  const overlap = (a: DOMRect, b: DOMRect): boolean =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 4
  const contains = (outer: DOMRect, { left, right, top, bottom }: DOMRect): boolean =>
    left > outer.left - 1 && right < outer.right + 1 && top > outer.top - 3 && bottom < outer.bottom + 3
  const listAncestors = (element: Element | null): Element[] =>
    element ? [element, ...listAncestors(element.parentElement)] : []
  const isShown = (element: Element): boolean =>
    element.checkVisibility() && listAncestors(element).every(other => getComputedStyle(other).clipPath === 'none')

  const root = document.querySelector('main')!
  const texts = [...root.querySelectorAll('*')].flatMap(element => {
    const nodes = [...element.childNodes].filter(node => node instanceof Text && node.data.trim() !== '')
    if (nodes.length === 0 || element.closest(mayBeCut) || !isShown(element)) return []
    return nodes.flatMap(node => {
      const range = document.createRange()
      range.selectNode(node)
      return [...range.getClientRects()].map(rect => ({ element, rect, text: node.textContent }))
    })
  })
  const drawn = [...root.querySelectorAll(shapes)]
    .filter(element => !element.closest('.tunnel-mark, .phrase, .quorum .clients'))
    .map(element => ({ element, rect: element.getBoundingClientRect(), text: element.getAttribute('class') }))

  const faults = texts.flatMap((own, index) => {
    const { element, rect, text } = own
    const left = listAncestors(element).find(
      other =>
        (other.matches(boxes) || getComputedStyle(other).overflowX === 'hidden') &&
        !contains(other.getBoundingClientRect(), rect),
    )
    const covered = [...texts.slice(index + 1), ...drawn.filter(other => !other.element.contains(element))].find(
      other => overlap(rect, other.rect),
    )
    return [
      ...(left ? [`"${text}" leaves .${left.className}`] : []),
      ...(covered ? [`"${text}" overlaps "${covered.text}"`] : []),
    ]
  })
  const { scrollWidth, clientWidth } = document.documentElement
  return [...new Set(faults), ...(scrollWidth > clientWidth ? ['the page scrolls sideways'] : [])]
}

export interface DrawnCard {
  readonly datacenter: string
  readonly title: string
  readonly nodes: readonly { readonly name: string; readonly label: string }[]
}

/** Returns what is visible of each card. */
export const readCards = (): readonly DrawnCard[] =>
  [...document.querySelectorAll<HTMLElement>('.card')].map(card => ({
    datacenter: card.dataset.datacenter!,
    title: card.querySelector<HTMLElement>('.datacenter')!.innerText,
    nodes: [...card.querySelectorAll<HTMLElement>('.rack .node')].map(node => ({
      name: node.dataset.host!,
      label: node.innerText.trim(),
    })),
  }))

export function isFocusOnScreen(): boolean {
  const { x, y, width, height } = document.activeElement!.getBoundingClientRect()
  return document.activeElement!.contains(document.elementFromPoint(x + width / 2, y + height / 2))
}
