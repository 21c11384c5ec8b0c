/** Parser for Ansible tasks and blocks, in playbooks, roles and included files. */

import { memoize } from '../../../cache/memoize.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { getSpanText, type Span } from '../../../source/span.ts'
import { parseAnsibleYaml } from '../../../syntax/yaml/tool-yaml.ts'
import { findYamlEntry, type YamlEntry, type YamlMapping, type YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import type { SkippedInput } from '../../skipped-input.ts'
import {
  type AnsibleVariableSet,
  toJinjaStringOrTemplate,
  toJinjaValue,
  toVariableSet,
} from '../inventory/variables-file.ts'
import type { JinjaValue } from '../jinja/value.ts'
import { editArgumentAliases, editModules, inertModules, taskKeywords, unsupportedKeywords } from './keywords.ts'

/** What a block, a role or an import passes on to the tasks in it. */
export interface AnsibleTaskContext {
  /** Conditions that must all be true. */
  readonly conditions: readonly JinjaValue[]
  readonly variables: AnsibleVariableSet
  /** Keywords whose effect is not modeled. */
  readonly unsupported: readonly SkippedInput[]
}

export interface AnsibleLoop {
  /** `loop`, or a keyword such as `with_items`. */
  readonly keyword: string
  readonly items: JinjaValue
  readonly variable: string
  readonly indexVariable: string | undefined
}

export interface AnsibleTask extends AnsibleTaskContext {
  readonly span: Span
  /** The name of the module without its collection, or `block`. */
  readonly module: string
  /** A free-form argument has the empty name. */
  readonly args: ReadonlyMap<string, JinjaValue>
  /** The tasks of a block. `rescue` is left out, because it only runs after a failure. */
  readonly children: readonly AnsibleTask[]
  readonly loop?: AnsibleLoop | undefined
  readonly register?: string | undefined
  readonly runsOnce?: boolean
  /** Replaces `src` in a task that stands in for a role from Ansible Galaxy. */
  readonly builtInTemplate?: SourceFile | undefined
}

/** Parses the tasks of a file, in order. Returns undefined if the file is not a list of tasks. */
export const parseAnsibleTaskFile = memoize((file: SourceFile): readonly AnsibleTask[] | undefined => {
  const { root, problem } = parseAnsibleYaml(file)
  const isEmpty = root === undefined || (root.kind === 'scalar' && root.text === '')
  return !problem && (isEmpty || root?.kind === 'sequence') ? parseAnsibleTasks(root) : undefined
})

export function parseAnsibleTasks(node: YamlNode | undefined): readonly AnsibleTask[] {
  return listYamlItems(node).flatMap(item => (item.kind === 'mapping' ? parseRelevantTask(item) : []))
}

/** Leaves out a task that cannot have an effect. Memoized, because aliases can repeat a block many times. */
const parseRelevantTask = memoize((mapping: YamlMapping): readonly AnsibleTask[] => {
  if (isNeverRun(mapping)) return []
  const task = parseTask(mapping)
  const isInert = task.module === 'block' ? task.children.length === 0 : inertModules.has(task.module) && !task.register
  return isInert && !installsCassandra(task) ? [] : [task]
})

const installationModules = ['apt', 'yum', 'dnf', 'zypper', 'package', 'unarchive']

export const installsCassandra = ({ module, span }: AnsibleTask): boolean =>
  installationModules.includes(module) && /cassandra/i.test(getSpanText(span))

/** Returns the items of a sequence. Ansible also accepts a single item in place of a list. */
export function listYamlItems(node: YamlNode | undefined): readonly YamlNode[] {
  if (node?.kind === 'sequence') return node.items.filter(item => item !== undefined)
  return node && !(node.kind === 'scalar' && node.text === '') ? [node] : []
}

export function readYamlText(mapping: YamlNode | undefined, key: string): string | undefined {
  const value = mapping?.kind === 'mapping' ? findYamlEntry(mapping, key)?.value : undefined
  return value?.kind === 'scalar' ? value.text : undefined
}

const isEnabled = (mapping: YamlMapping, key: string): boolean =>
  /^(?:true|yes)$/i.test(readYamlText(mapping, key) ?? '')

/** Checks for the tag `never`, which takes effect only when the user asks for one of the other tags. */
export function isNeverRun(mapping: YamlMapping): boolean {
  const tags = listYamlItems(findYamlEntry(mapping, 'tags')?.value)
  const names = tags.flatMap(tag => (tag.kind === 'scalar' ? tag.text.split(',').map(name => name.trim()) : []))
  return names.includes('never') && !names.includes('always')
}

export function readTaskContext(mapping: YamlMapping): AnsibleTaskContext {
  const isUnsupported = ({ key }: YamlEntry) =>
    unsupportedKeywords.has(key.text) || (key.text === 'check_mode' && isEnabled(mapping, key.text))
  return {
    conditions: listYamlItems(findYamlEntry(mapping, 'when')?.value).map(toJinjaValue),
    variables: toVariableSet(findYamlEntry(mapping, 'vars')?.value),
    unsupported: mapping.entries.filter(isUnsupported).map(describeUnsupportedKeyword),
  }
}

export const describeUnsupportedKeyword = ({ key }: YamlEntry): SkippedInput => ({
  span: key.span,
  reason: `Foretell does not support the keyword \`${key.text}\`, so the result of the tasks that it applies to is uncertain.`,
})

const isLoopKey = ({ key }: YamlEntry): boolean => key.text === 'loop' || key.text.startsWith('with_')

function parseTask(task: YamlMapping): AnsibleTask {
  const context = readTaskContext(task)
  const { span } = task
  const getValue = (key: string) => findYamlEntry(task, key)?.value
  if (findYamlEntry(task, 'block')) {
    const children = [...parseAnsibleTasks(getValue('block')), ...parseAnsibleTasks(getValue('always'))]
    return { ...context, span, module: 'block', args: new Map(), children }
  }

  const [moduleEntry, ...otherEntries] = task.entries.filter(
    entry => !taskKeywords.has(entry.key.text) && !unsupportedKeywords.has(entry.key.text) && !isLoopKey(entry),
  )
  const action = getValue('action') ?? getValue('local_action')
  const actionName = action?.kind === 'scalar' ? action.text.split(' ', 1)[0] : readYamlText(action, 'module')
  const module = (actionName ?? moduleEntry?.key.text ?? '').split('.').at(-1)!
  const args = [...parseTaskArguments(getValue('args')), ...parseTaskArguments(action ?? moduleEntry?.value)]
  const renameArgument = (name: string) => (editModules.has(module) && editArgumentAliases.get(name)) || name

  return {
    ...context,
    unsupported: [...context.unsupported, ...otherEntries.map(describeUnsupportedKeyword)],
    span,
    module,
    args: new Map(
      args.filter(([name]) => !action || name !== 'module').map(([name, value]) => [renameArgument(name), value]),
    ),
    children: [],
    loop: readLoop(task),
    register: readYamlText(task, 'register'),
    runsOnce: isEnabled(task, 'run_once'),
  }
}

function readLoop(task: YamlMapping): AnsibleLoop | undefined {
  const loop = task.entries.find(isLoopKey)
  const control = findYamlEntry(task, 'loop_control')?.value
  return (
    loop && {
      keyword: loop.key.text,
      items: toJinjaValue(loop.value),
      variable: readYamlText(control, 'loop_var') ?? 'item',
      indexVariable: readYamlText(control, 'index_var'),
    }
  )
}

const inlineArgumentPattern = /\b(\w+)=((?:\{\{[^{}]*\}\}|"[^"]*"|'[^']*'|[^\s"'{]|\{(?!\{))+)/g

const stripQuotes = (text: string) =>
  /^["']/.test(text) && text.length > 1 && text.endsWith(text[0]!) ? text.slice(1, -1) : text

/** Ansible decodes these escapes in inline arguments. */
const decodeEscapes = (text: string): string =>
  text.replace(/\\([\\'"nt])/g, (_, character: string) => ({ n: '\n', t: '\t' })[character] ?? character)

/** Parses module arguments, given as a mapping or inline: `src=a.j2 dest=/etc/a`. */
export function parseTaskArguments(node: YamlNode | undefined): readonly (readonly [string, JinjaValue])[] {
  if (node?.kind === 'mapping') return node.entries.map(({ key, value }) => [key.text, toJinjaValue(value)])
  if (node?.kind !== 'scalar') return []
  const named = [...node.text.matchAll(inlineArgumentPattern)].map(([, name, value = '']): [string, JinjaValue] => [
    name!,
    toJinjaStringOrTemplate(decodeEscapes(stripQuotes(value)), node.span),
  ])
  return [['', toJinjaValue(node)], ...named]
}

/** Returns the file or role that an include names, as `file: a.yml`, `name: a` or free-form before any `key=value`. */
export const getIncludedName = memoize(({ args, module }: AnsibleTask): JinjaValue | undefined => {
  const named = module.endsWith('_role') ? (args.get('name') ?? args.get('role')) : args.get('file')
  const freeForm = args.get('')
  if (named || (freeForm?.kind !== 'text' && freeForm?.kind !== 'template') || args.size === 1) return named ?? freeForm
  const name = freeForm.text.replace(inlineArgumentPattern, '').trim()
  return name === '' ? undefined : toJinjaStringOrTemplate(name, freeForm.span!)
})
