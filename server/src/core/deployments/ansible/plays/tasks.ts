/**
 * Parser for the Ansible tasks that affect a node's files: tasks that write templates or set variables. Tasks come from
 * playbooks and roles, including blocks and included files.
 */

import { memoize } from '../../../cache/memoize.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { parseAnsibleYaml } from '../../../syntax/yaml/tool-yaml.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { toJinjaStringOrTemplate, toJinjaValue } from '../inventory/variables-file.ts'
import { createJinjaString, type JinjaValue, jinjaUnknownValue } from '../jinja/value.ts'

export interface AnsibleTaskContext {
  /** Conditions that must all be true. */
  readonly when: readonly JinjaValue[]
  readonly variables: ReadonlyMap<string, JinjaValue>
}

export type AnsibleTask = AnsibleTaskContext &
  (
    | {
        readonly kind: 'template' | 'copy'
        readonly src: JinjaValue
        readonly dest: JinjaValue
        readonly items: JinjaValue | undefined
      }
    /** Includes a task file, a role or a variables file. */
    | { readonly kind: 'tasks' | 'role' | 'variables'; readonly name: JinjaValue }
    /** Sets variables. Their values are only known if the task runs unconditionally. */
    | { readonly kind: 'facts'; readonly values: ReadonlyMap<string, JinjaValue> }
  )

/** Parses the tasks of a file, in order. */
export const parseAnsibleTaskFile = memoize((file: SourceFile): readonly AnsibleTask[] => {
  const { root } = parseAnsibleYaml(file)
  return parseAnsibleTasks(root, emptyAnsibleTaskContext, 0)
})

export const emptyAnsibleTaskContext: AnsibleTaskContext = { when: [], variables: new Map() }

const maxBlockDepth = 20

export function parseAnsibleTasks(
  node: YamlNode | undefined,
  context: AnsibleTaskContext,
  depth: number,
): readonly AnsibleTask[] {
  if (node?.kind !== 'sequence' || depth > maxBlockDepth) return []
  return node.items.flatMap(item => (item?.kind === 'mapping' ? parseTask(item, context, depth) : []))
}

function parseTask(task: YamlMapping, parent: AnsibleTaskContext, depth: number): readonly AnsibleTask[] {
  const context = extendContext(task, parent)
  const blocks = ['block', 'rescue', 'always'].flatMap(key =>
    parseAnsibleTasks(findYamlEntry(task, key)?.value, context, depth + 1),
  )
  const registered = findYamlEntry(task, 'register')?.value
  const results: AnsibleTask[] =
    registered?.kind === 'scalar'
      ? [{ ...context, kind: 'facts', values: new Map([[registered.text, jinjaUnknownValue]]) }]
      : []
  for (const { key, value } of task.entries) {
    const name = key.text.replace(/^ansible\.(?:builtin|legacy)\./, '')
    const parseModule = Object.hasOwn(moduleParsers, name) ? moduleParsers[name] : undefined
    const parsed = parseModule?.(parseArguments(value), context, readLoopItems(task))
    if (parsed) results.push(parsed)
  }
  return [...blocks, ...results]
}

function extendContext(task: YamlMapping, parent: AnsibleTaskContext): AnsibleTaskContext {
  const condition = findYamlEntry(task, 'when')?.value
  const vars = findYamlEntry(task, 'vars')?.value
  const conditions = condition?.kind === 'sequence' ? condition.items : [condition].filter(node => node !== undefined)
  if (conditions.length === 0 && vars?.kind !== 'mapping') return parent
  return {
    when: [...parent.when, ...conditions.map(toJinjaValue)],
    variables: new Map([
      ...parent.variables,
      ...(vars?.kind === 'mapping'
        ? vars.entries.map(({ key, value }) => [key.text, toJinjaValue(value)] as const)
        : []),
    ]),
  }
}

function readLoopItems(task: YamlMapping): JinjaValue | undefined {
  const loop = task.entries.find(({ key }) => key.text === 'loop' || key.text.startsWith('with_'))
  if (!loop) return undefined
  const isSupported = ['loop', 'with_items', 'with_list'].includes(loop.key.text)
  return isSupported ? toJinjaValue(loop.value) : jinjaUnknownValue
}

type ModuleArguments = ReadonlyMap<string, JinjaValue>

const inlineArgumentPattern = /\b(\w+)=((?:\{\{[^{}]*\}\}|"[^"]*"|'[^']*'|[^\s"'{]|\{(?!\{))+)/g

const stripQuotes = (text: string) =>
  /^["']/.test(text) && text.length > 1 && text.endsWith(text[0]!) ? text.slice(1, -1) : text

/**
 * Parses module arguments, given as a mapping or inline: `src=a.j2 dest=/etc/a`. A free-form argument gets the empty
 * name.
 */
function parseArguments(node: YamlNode | undefined): ModuleArguments {
  if (node?.kind === 'mapping') return new Map(node.entries.map(({ key, value }) => [key.text, toJinjaValue(value)]))
  if (node?.kind !== 'scalar') return new Map()
  const named = [...node.text.matchAll(inlineArgumentPattern)].map(([, name, value = '']): [string, JinjaValue] => [
    name!,
    toJinjaStringOrTemplate(stripQuotes(value), node.span),
  ])
  return named.length > 0 ? new Map(named) : new Map([['', toJinjaValue(node)]])
}

type ModuleParser = (
  args: ModuleArguments,
  context: AnsibleTaskContext,
  items: JinjaValue | undefined,
) => AnsibleTask | undefined

const createFileParser =
  (kind: 'template' | 'copy'): ModuleParser =>
  (args, context, items) => {
    const src = args.get('src') ?? args.get('content')
    const dest = args.get('dest') ?? args.get('path')
    return src && dest ? { ...context, kind: args.has('src') ? kind : 'copy', src, dest, items } : undefined
  }

const createIncludeParser =
  (kind: 'tasks' | 'role' | 'variables'): ModuleParser =>
  (args, context, items) => {
    const name = args.get('name') ?? args.get('file') ?? args.get('')
    return name ? { ...context, kind, name: items ? jinjaUnknownValue : name } : undefined
  }

const moduleParsers: { readonly [name: string]: ModuleParser } = {
  template: createFileParser('template'),
  copy: createFileParser('copy'),
  include: createIncludeParser('tasks'),
  include_tasks: createIncludeParser('tasks'),
  import_tasks: createIncludeParser('tasks'),
  include_role: createIncludeParser('role'),
  import_role: createIncludeParser('role'),
  include_vars: (args, context, items) =>
    createIncludeParser('variables')(
      new Map([['', args.get('file') ?? args.get('') ?? createJinjaString('')]]),
      context,
      items,
    ),
  set_fact: (args, context, items) => {
    const isCertain = context.when.length === 0 && !items
    const values = [...args].filter(([name]) => name !== 'cacheable' && name !== '')
    return {
      ...context,
      kind: 'facts',
      values: new Map(values.map(([name, value]) => [name, isCertain ? value : jinjaUnknownValue])),
    }
  },
}
