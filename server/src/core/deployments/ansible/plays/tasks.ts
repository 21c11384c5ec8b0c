/**
 * What tasks do that matters for a node's files: templates that they write, variables that they set. Read from
 * playbooks and roles, blocks and included files among them.
 */

import { memo } from '../../../cache/memo.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { parseYamlDocument } from '../../../syntax/yaml/yaml-document.ts'
import { entryOf, type YamlMapping, type YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { textOrTemplate, valueOfNode } from '../inventory/variables-file.ts'
import { text, unknownValue, type Value } from '../jinja/value.ts'

export interface TaskContext {
  /** All must hold. */
  readonly when: readonly Value[]
  readonly variables: ReadonlyMap<string, Value>
}

export type Task = TaskContext &
  (
    | {
        readonly kind: 'template' | 'copy'
        readonly from: Value
        readonly to: Value
        readonly items: Value | undefined
      }
    /** Another file of tasks, or a role. */
    | { readonly kind: 'tasks' | 'role' | 'variables'; readonly name: Value }
    /** Known only where nothing decides whether it runs. */
    | { readonly kind: 'facts'; readonly values: ReadonlyMap<string, Value> }
  )

/** The tasks of a file in order. */
export const tasksOfFile = memo((file: SourceFile): readonly Task[] => {
  const { root } = parseYamlDocument(file)
  return tasksOf(root, noContext, 0)
})

export const noContext: TaskContext = { when: [], variables: new Map() }

const deepest = 20

export function tasksOf(node: YamlNode | undefined, context: TaskContext, depth: number): readonly Task[] {
  if (node?.kind !== 'sequence' || depth > deepest) return []
  return node.items.flatMap(item => (item?.kind === 'mapping' ? tasksOfOne(item, context, depth) : []))
}

function tasksOfOne(task: YamlMapping, around: TaskContext, depth: number): readonly Task[] {
  const context = contextOf(task, around)
  const blocks = ['block', 'rescue', 'always'].flatMap(key => tasksOf(entryOf(task, key)?.value, context, depth + 1))
  const registered = entryOf(task, 'register')?.value
  const results: Task[] =
    registered?.kind === 'scalar'
      ? [{ ...context, kind: 'facts', values: new Map([[registered.text, unknownValue]]) }]
      : []
  for (const { key, value } of task.entries) {
    const name = key.text.replace(/^ansible\.(?:builtin|legacy)\./, '')
    const read = Object.hasOwn(modules, name) ? modules[name] : undefined
    const found = read?.(argumentsOf(value), context, loopOf(task))
    if (found) results.push(found)
  }
  return [...blocks, ...results]
}

function contextOf(task: YamlMapping, around: TaskContext): TaskContext {
  const condition = entryOf(task, 'when')?.value
  const own = entryOf(task, 'vars')?.value
  const conditions = condition?.kind === 'sequence' ? condition.items : [condition].filter(one => one !== undefined)
  if (conditions.length === 0 && own?.kind !== 'mapping') return around
  return {
    when: [...around.when, ...conditions.map(valueOfNode)],
    variables: new Map([
      ...around.variables,
      ...(own?.kind === 'mapping' ? own.entries.map(({ key, value }) => [key.text, valueOfNode(value)] as const) : []),
    ]),
  }
}

function loopOf(task: YamlMapping): Value | undefined {
  const loop = task.entries.find(({ key }) => key.text === 'loop' || key.text.startsWith('with_'))
  if (!loop) return undefined
  const isFollowed = ['loop', 'with_items', 'with_list'].includes(loop.key.text)
  return isFollowed ? valueOfNode(loop.value) : unknownValue
}

type Arguments = ReadonlyMap<string, Value>

const ofText = /\b(\w+)=((?:\{\{[^{}]*\}\}|"[^"]*"|'[^']*'|[^\s"'{]|\{(?!\{))+)/g

const withoutQuotes = (text: string) =>
  /^["']/.test(text) && text.length > 1 && text.endsWith(text[0]!) ? text.slice(1, -1) : text

/** As a mapping or in one line: `src=a.j2 dest=/etc/a`. A text alone is the argument without a name. */
function argumentsOf(node: YamlNode | undefined): Arguments {
  if (node?.kind === 'mapping') return new Map(node.entries.map(({ key, value }) => [key.text, valueOfNode(value)]))
  if (node?.kind !== 'scalar') return new Map()
  const named = [...node.text.matchAll(ofText)].map(([, name, value = '']): [string, Value] => [
    name!,
    textOrTemplate(withoutQuotes(value), node.span),
  ])
  return named.length > 0 ? new Map(named) : new Map([['', valueOfNode(node)]])
}

type Module = (given: Arguments, context: TaskContext, items: Value | undefined) => Task | undefined

const writing =
  (kind: 'template' | 'copy'): Module =>
  (given, context, items) => {
    const from = given.get('src') ?? given.get('content')
    const to = given.get('dest') ?? given.get('path')
    return from && to ? { ...context, kind: given.has('src') ? kind : 'copy', from, to, items } : undefined
  }

const including =
  (kind: 'tasks' | 'role' | 'variables'): Module =>
  (given, context, items) => {
    const name = given.get('name') ?? given.get('file') ?? given.get('')
    return name ? { ...context, kind, name: items ? unknownValue : name } : undefined
  }

const modules: { readonly [name: string]: Module } = {
  template: writing('template'),
  copy: writing('copy'),
  include: including('tasks'),
  include_tasks: including('tasks'),
  import_tasks: including('tasks'),
  include_role: including('role'),
  import_role: including('role'),
  include_vars: (given, context, items) =>
    including('variables')(new Map([['', given.get('file') ?? given.get('') ?? text('')]]), context, items),
  set_fact: (given, context, items) => {
    const isCertain = context.when.length === 0 && !items
    const values = [...given].filter(([name]) => name !== 'cacheable' && name !== '')
    return {
      ...context,
      kind: 'facts',
      values: new Map(values.map(([name, value]) => [name, isCertain ? value : unknownValue])),
    }
  },
}
