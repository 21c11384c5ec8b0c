/** Parser for playbooks: the hosts, roles, tasks and variables of each play, and the playbooks that they import. */

import { memoize } from '../../../cache/memoize.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import type { Span } from '../../../source/span.ts'
import { parseAnsibleYaml } from '../../../syntax/yaml/tool-yaml.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { type AnsibleVariableSet, noVariables, toJinjaValue } from '../inventory/variables-file.ts'
import { createJinjaString, type JinjaValue, jinjaUnknownValue } from '../jinja/value.ts'
import { playKeywords, roleKeywords, unsupportedKeywords } from './keywords.ts'
import {
  type AnsibleTask,
  type AnsibleTaskContext,
  describeUnsupportedKeyword,
  isNeverRun,
  listYamlItems,
  parseAnsibleTasks,
  readTaskContext,
  readYamlText,
} from './tasks.ts'

export interface Play extends AnsibleTaskContext {
  readonly kind: 'play'
  readonly playbook: SourceFile
  /** The span of the `hosts` key. */
  readonly span: Span
  /** The span of the whole play. */
  readonly body: Span
  readonly hosts: JinjaValue
  /** Variables that override `vars` and are only known at run time. */
  readonly runtimeVariables: AnsibleVariableSet
  readonly variableFiles: readonly JinjaValue[]
  readonly preTasks: readonly AnsibleTask[]
  readonly roles: readonly RoleReference[]
  /** `tasks`, followed by `post_tasks`. */
  readonly tasks: readonly AnsibleTask[]
  readonly handlers: readonly AnsibleTask[]
}

export interface PlaybookImport extends AnsibleTaskContext {
  readonly kind: 'import'
  readonly span: Span
  readonly name: string
}

/** An item of a play's `roles` or a role's `dependencies`. */
export interface RoleReference extends AnsibleTaskContext {
  readonly span: Span
  readonly name: JinjaValue
  readonly parameters: AnsibleVariableSet
}

const playKeyPattern = /^(?:-[ \t]+|[ \t]+)["']?(?:hosts|(?:ansible\.builtin\.)?import_playbook)["']?[ \t]*:/m
const importKeyPattern = /^(?:ansible\.builtin\.)?(?:import_playbook|include)$/

/** Helm values have a key `hosts` too, but no list comes before their first key. */
const startsWithKey = (text: string): boolean => /^\w/.test(/^\w|^\ufeff?[ \t]{0,99}(?:-\s|\[)/m.exec(text)?.[0] ?? '')

/** Parses the plays and imports of a file. Returns none for YAML that is not a playbook. */
export const parsePlaybook = memoize((file: SourceFile): readonly (Play | PlaybookImport)[] => {
  if (!playKeyPattern.test(file.text) || startsWithKey(file.text)) return []
  const { root } = parseAnsibleYaml(file)
  if (root?.kind !== 'sequence') return []
  return root.items.flatMap((item): readonly (Play | PlaybookImport)[] => {
    if (item?.kind !== 'mapping' || isNeverRun(item)) return []
    if (findYamlEntry(item, 'hosts')) return [readPlay(file, item)]
    const imported = item.entries.find(({ key }) => importKeyPattern.test(key.text))?.value
    if (imported?.kind !== 'scalar') return []
    return [{ ...readTaskContext(item), kind: 'import', span: imported.span, name: imported.text }]
  })
})

function readPlay(playbook: SourceFile, play: YamlMapping): Play {
  const getValue = (key: string) => findYamlEntry(play, key)?.value
  return {
    ...readTaskContext(play),
    unsupported: play.entries.filter(({ key }) => !playKeywords.has(key.text)).map(describeUnsupportedKeyword),
    kind: 'play',
    playbook,
    span: findYamlEntry(play, 'hosts')!.key.span,
    body: play.span,
    hosts: toJinjaValue(getValue('hosts')),
    runtimeVariables: { values: new Map(listRuntimeVariables(play).map(name => [name, jinjaUnknownValue])) },
    variableFiles: listYamlItems(getValue('vars_files')).map(toJinjaValue),
    preTasks: parseAnsibleTasks(getValue('pre_tasks')),
    roles: readRoleReferences(getValue('roles')),
    tasks: [...parseAnsibleTasks(getValue('tasks')), ...parseAnsibleTasks(getValue('post_tasks'))],
    handlers: parseAnsibleTasks(getValue('handlers')),
  }
}

/**
 * Lists the variables that the user enters when the play starts, and the host lists that batches or an order change.
 */
function listRuntimeVariables(play: YamlMapping): readonly string[] {
  const prompts = listYamlItems(findYamlEntry(play, 'vars_prompt')?.value)
  const isReordered = (readYamlText(play, 'order') ?? 'inventory') !== 'inventory'
  return [
    ...prompts.flatMap(prompt => readYamlText(prompt, 'name') ?? []),
    ...(isReordered || findYamlEntry(play, 'serial') ? ['ansible_play_batch', 'play_hosts'] : []),
    ...(isReordered ? ['ansible_play_hosts', 'ansible_play_hosts_all'] : []),
  ]
}

/** Reads a list of roles, whose items are names or mappings with `role:` or `name:`. */
export function readRoleReferences(node: YamlNode | undefined): readonly RoleReference[] {
  return listYamlItems(node).flatMap((item): readonly RoleReference[] => {
    const { span } = item
    if (item.kind === 'scalar') {
      const name = item.text.includes('{{') ? toJinjaValue(item) : createJinjaString(item.text, span)
      return [{ span, name, conditions: [], unsupported: [], variables: noVariables, parameters: noVariables }]
    }
    if (item.kind !== 'mapping' || isNeverRun(item)) return []
    const name = findYamlEntry(item, 'role') ?? findYamlEntry(item, 'name') ?? findYamlEntry(item, 'src')
    const parameters = item.entries.filter(
      ({ key }) => !roleKeywords.has(key.text) && !unsupportedKeywords.has(key.text),
    )
    const values = new Map(parameters.map(({ key, value }) => [key.text, toJinjaValue(value)]))
    return name ? [{ ...readTaskContext(item), span, name: toJinjaValue(name.value), parameters: { values } }] : []
  })
}
