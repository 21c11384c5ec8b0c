/** Makes elements in one expression. Texts become text nodes: nothing that a file says is ever read as HTML. */

type Attribute = string | number | boolean | ((event: Event) => void) | undefined
type Attributes = Readonly<Record<string, Attribute>>
type Child = Node | string | undefined

/** `on…` attributes are listeners; `false` and `undefined` leave an attribute out. */
export function element<K extends keyof HTMLElementTagNameMap>(
  name: K,
  attributes: Attributes = {},
  ...children: readonly Child[]
): HTMLElementTagNameMap[K] {
  return filled(document.createElement(name), attributes, children)
}

/** A text in which backticks mark commands, as children of an element. */
export function withCode(text: string): readonly Child[] {
  const parts = text.split('`')
  return parts.length % 2 === 0 ? [text] : parts.map((part, index) => (index % 2 ? element('code', {}, part) : part))
}

/** Like `element`, for SVG. */
export function drawing<K extends keyof SVGElementTagNameMap>(
  name: K,
  attributes: Attributes = {},
  ...children: readonly Child[]
): SVGElementTagNameMap[K] {
  return filled(document.createElementNS('http://www.w3.org/2000/svg', name), attributes, children)
}

function filled<E extends Element>(made: E, attributes: Attributes, children: readonly Child[]): E {
  for (const [key, value] of Object.entries(attributes)) {
    if (value === undefined || value === false) continue
    if (typeof value === 'function') made.addEventListener(key.slice(2), value)
    else made.setAttribute(key, value === true ? '' : String(value))
  }
  for (const child of children) if (child !== undefined) made.append(child)
  return made
}
