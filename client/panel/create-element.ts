/** Builds DOM elements in one expression. Strings become text nodes, so file contents are never parsed as HTML. */

type Handler = (event: Event) => void
type Attribute = string | number | boolean | Handler | undefined
type Attributes = Readonly<Record<string, Attribute>>
type Child = Node | string | undefined

/** Creates an HTML element. `on…` attributes add event listeners, and `false` or `undefined` omits an attribute. */
export function createElement<K extends keyof HTMLElementTagNameMap>(
  name: K,
  attributes: Attributes = {},
  ...children: readonly Child[]
): HTMLElementTagNameMap[K] {
  return populateElement(document.createElement(name), attributes, children)
}

/** Converts text to the children of an element. Names and commands in backticks become `code` elements. */
export function renderInlineCode(text: string): readonly Child[] {
  // A line must not break between a number and its percent sign.
  const parts = text.replaceAll(' %', '\u00a0%').split('`')
  return parts.length % 2 === 0
    ? [text]
    : parts.map((part, index) => (index % 2 ? createElement('code', {}, part) : part))
}

/** Creates an SVG element, with the same conventions as `createElement`. */
export function createSvgElement<K extends keyof SVGElementTagNameMap>(
  name: K,
  attributes: Attributes = {},
  ...children: readonly Child[]
): SVGElementTagNameMap[K] {
  return populateElement(document.createElementNS('http://www.w3.org/2000/svg', name), attributes, children)
}

function populateElement<E extends Element>(element: E, attributes: Attributes, children: readonly Child[]): E {
  for (const [key, value] of Object.entries(attributes)) {
    if (value === undefined || value === false) continue
    if (typeof value === 'function') setHandler(element, key.slice(2), value)
    else element.setAttribute(key, value === true ? '' : String(value))
  }
  for (const child of children) if (child !== undefined) element.append(child)
  return element
}

const handlers = new WeakMap<EventTarget, Readonly<Record<string, Handler>>>()

const dispatch: Handler = event => handlers.get(event.currentTarget!)?.[event.type]?.(event)

function setHandler(element: Element, type: string, handler: Handler): void {
  handlers.set(element, { ...handlers.get(element), [type]: handler })
  element.addEventListener(type, dispatch)
}

/** Replaces the handlers of `to`. A handler that may be copied must take its element from the event. */
export function copyHandlers(from: Element, to: Element): void {
  handlers.delete(to)
  for (const [type, handler] of Object.entries(handlers.get(from) ?? {})) setHandler(to, type, handler)
}
