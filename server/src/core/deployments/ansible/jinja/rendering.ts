/**
 * Templates filled in, statement by statement. What files decide is decided; a condition or a loop that they do not
 * tell stays in the text as it is, so that whoever reads it knows that it may or may not be there.
 */
import type { Span } from '../../../source/span.ts'
import { changesIn } from './changes-in-place.ts'
import { decide, evaluate, textOf } from './evaluation.ts'
import type { JinjaSource } from './expression-tokens.ts'
import type { Expression } from './expression-tree.ts'
import { type Evaluation, paidFor } from './filter.ts'
import { itemsOf } from './filters-of-lists.ts'
import { namesSetIn } from './template-parser.ts'
import type { Branch, Extent, Statement } from './template-tree.ts'
import {
  dictionary,
  joinedText,
  list,
  nothing,
  type Text,
  text,
  truth,
  undefinedValue,
  unknownValue,
  type Value,
  whole,
} from './value.ts'

/** Where the text goes. */
export interface RenderedOutput {
  /** Characters of the template as they are. */
  data(extent: Extent): void
  /** What an expression comes to. */
  value(value: Text, through: Span): void
  /** A part of the template that files do not decide. */
  undecided(extent: Extent): void
}

type Names = Map<string, Value>

interface Rendering extends Evaluation {
  readonly source: JinjaSource
  readonly output: RenderedOutput
  /** Names of the template itself, the innermost last. */
  readonly scopes: Names[]
}

export interface Template {
  readonly source: JinjaSource
  readonly statements: readonly Statement[]
}

/** Fills a template in with variables. */
export function render(template: Template, output: RenderedOutput, { lookup, budget }: Evaluation): void {
  const { source, statements } = template
  const scopes: Names[] = [new Map()]
  const rendering: Rendering = {
    source,
    output,
    scopes,
    budget,
    lookup(name) {
      for (let i = scopes.length - 1; i >= 0; i--) {
        const value = scopes[i]!.get(name)
        if (value) return value
      }
      return name === 'namespace' ? makesNamespace : lookup(name)
    },
  }
  renderAll(statements, rendering)
}

function renderAll(statements: readonly Statement[], rendering: Rendering): void {
  for (const statement of statements) {
    if (--rendering.budget.steps < 0) rendering.output.undecided(statement)
    else renderOne(statement, rendering)
  }
}

function renderOne(statement: Statement, rendering: Rendering): void {
  const { output } = rendering
  switch (statement.kind) {
    case 'data':
      output.data(statement)
      return
    case 'output':
      renderExpression(statement.expression, statement, rendering)
      return
    case 'if':
      renderCondition(statement.branches, statement.close, rendering)
      return
    case 'for':
      renderLoop(statement, rendering)
      return
    case 'set':
      assign(rendering, statement.names, change(statement.value, rendering) ?? evaluate(statement.value, rendering))
      return
    case 'set-attribute':
      setAttribute(rendering, statement.of, statement.name, evaluate(statement.value, rendering))
      return
    case 'set-body':
      assign(rendering, [statement.name], textOfBody(statement.body, rendering))
      return
    case 'other':
      output.undecided(statement)
      forget(rendering, statement.sets)
  }
}

function renderExpression(expression: Expression | undefined, extent: Extent, rendering: Rendering): void {
  // What they answer is nothing.
  if (expression && change(expression, rendering)) return
  const value = expression && textOf(evaluate(expression, rendering))
  if (value) rendering.output.value(value, expression.span)
  else rendering.output.undecided(extent)
}

/** Does what the calls of an expression change in place, and gives their answer; undefined where there are none. */
function change(expression: Expression, rendering: Rendering): Value | undefined {
  const changes = changesIn(expression)
  for (const { name, added } of changes) {
    const { scopes, lookup } = rendering
    const scope = scopes.findLast(scope => scope.has(name)) ?? scopes[0]!
    const before = paidFor(lookup(name), rendering.budget)
    const isKnown = added && before.kind === 'list'
    scope.set(name, isKnown ? list([...before.items, evaluate(added, rendering)], before.at) : unknownValue)
  }
  return changes.length > 0 ? nothing : undefined
}

function renderCondition(branches: readonly Branch[], close: Extent, rendering: Rendering): void {
  const left: Branch[] = []
  for (const branch of branches) {
    if (branch.test && change(branch.test, rendering)) continue
    const is = branch.test ? decide(branch.test, rendering) : true
    if (is === false) continue
    if (is && left.length === 0) {
      renderAll(branch.body, rendering)
      return
    }
    left.push(branch)
    if (is) break
  }
  if (left.length === 0) return
  const { output } = rendering
  const [first] = branches
  for (const [i, branch] of left.entries()) {
    // What cannot be is left out; the first that can takes the place of the first.
    output.undecided(i === 0 ? first!.tag : branch.tag)
    const before = new Map(rendering.scopes.at(-1)!)
    renderAll(branch.body, rendering)
    rendering.scopes[rendering.scopes.length - 1] = before
  }
  output.undecided(close)
  forget(
    rendering,
    left.flatMap(({ body }) => namesSetIn(body)),
  )
}

/** Their values depend on what is not decided. */
function forget(rendering: Rendering, names: readonly string[]): void {
  for (const name of names) {
    const scope = rendering.scopes.findLast(scope => scope.has(name)) ?? rendering.scopes.at(-1)!
    scope.set(name, unknownValue)
  }
}

function assign({ scopes }: Rendering, names: readonly string[], value: Value): void {
  const scope = scopes.at(-1)!
  if (names.length === 1) {
    scope.set(names[0]!, value)
    return
  }
  const items = itemsOf(value)
  for (const [i, name] of names.entries()) scope.set(name, items?.length === names.length ? items[i]! : unknownValue)
}

function renderLoop(loop: Statement & { readonly kind: 'for' }, rendering: Rendering): void {
  const all = itemsOf(evaluate(loop.of, rendering))
  const chosen = all && chosenItems(loop, all, rendering)
  if (!chosen) {
    rendering.output.undecided(loop)
    forget(rendering, namesSetIn(loop.body))
    return
  }
  if (chosen.length === 0) renderAll(loop.otherwise, rendering)
  for (const [i, item] of chosen.entries()) {
    if (rendering.budget.steps < 0) {
      rendering.output.undecided(loop)
      return
    }
    rendering.scopes.push(new Map([['loop', loopThing(i, chosen)]]))
    assign(rendering, loop.names, item)
    renderAll(loop.body, rendering)
    rendering.scopes.pop()
  }
}

/** Those that the loop's `if` takes; undefined where it does not tell. */
function chosenItems(
  { names, filter }: Statement & { readonly kind: 'for' },
  items: readonly Value[],
  rendering: Rendering,
): readonly Value[] | undefined {
  if (!filter) return items
  const answers = items.map(item => {
    rendering.scopes.push(new Map())
    assign(rendering, names, item)
    const is = decide(filter, rendering)
    rendering.scopes.pop()
    return is
  })
  return answers.includes(undefined) ? undefined : items.filter((_, i) => answers[i])
}

function loopThing(i: number, items: readonly Value[]): Value {
  const facts: { readonly [name: string]: () => Value } = {
    index: () => whole(i + 1),
    index0: () => whole(i),
    revindex: () => whole(items.length - i),
    revindex0: () => whole(items.length - i - 1),
    first: () => truth(i === 0),
    last: () => truth(i === items.length - 1),
    length: () => whole(items.length),
    previtem: () => items[i - 1] ?? undefinedValue,
    nextitem: () => items[i + 1] ?? undefinedValue,
    cycle: () => ({ kind: 'routine', call: ({ positional }) => positional[i % positional.length] ?? unknownValue }),
  }
  return {
    kind: 'thing',
    names: () => Object.keys(facts),
    get: name => (Object.hasOwn(facts, name) ? facts[name]!() : unknownValue),
  }
}

/** `namespace(a=1)`: keeps what loops set. */
const makesNamespace: Value = {
  kind: 'routine',
  call: ({ named }) => dictionary(new Map(named)),
}

function setAttribute(rendering: Rendering, of: string, name: string, value: Value): void {
  const scope = rendering.scopes.findLast(scope => scope.has(of))
  const space = scope?.get(of)
  if (scope && space?.kind === 'dictionary')
    scope.set(of, dictionary(new Map(space.entries).set(name, value), space.keys))
  else forget(rendering, [of])
}

/** The text that a body comes to; unknown where a part is. */
function textOfBody(body: readonly Statement[], rendering: Rendering): Value {
  const { text: all, spanOf } = rendering.source
  const collected = collector(({ start, end }) => text(all.slice(start, end), spanOf(start, end)))
  renderAll(body, { ...rendering, output: collected.output })
  return collected.value()
}

export interface Collected {
  readonly output: RenderedOutput
  readonly value: () => Value
}

/** Gathers a text that is no file: `dataOf` gives characters of the template. */
export function collector(dataOf: (extent: Extent) => Value): Collected {
  const parts: Text[] = []
  let isKnown = true
  const add = (value: Value) => {
    if (value.kind === 'text') parts.push(value)
    else isKnown = false
  }
  return {
    output: {
      data: extent => add(dataOf(extent)),
      value: add,
      undecided() {
        isKnown = false
      },
    },
    value: () => (isKnown ? joinedText(parts) : unknownValue),
  }
}
