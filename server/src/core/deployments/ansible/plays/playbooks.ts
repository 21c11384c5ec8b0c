/** Parser for playbooks: the hosts, roles, tasks and variables of each play. */

import { memoize } from '../../../cache/memoize.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { parseAnsibleYaml } from '../../../syntax/yaml/tool-yaml.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { toJinjaValue } from '../inventory/variables-file.ts'
import { type JinjaValue, jinjaUnknownValue } from '../jinja/value.ts'
import { type AnsibleTask, emptyAnsibleTaskContext, parseAnsibleTasks } from './tasks.ts'

export interface Play {
  readonly playbook: SourceFile
  readonly hosts: JinjaValue
  readonly roles: readonly string[]
  readonly variables: ReadonlyMap<string, JinjaValue>
  readonly variableFiles: readonly JinjaValue[]
  readonly tasks: readonly AnsibleTask[]
}

/** Parses the plays of a file. Returns none for YAML that is not a playbook. */
export const parsePlaybook = memoize((file: SourceFile): readonly Play[] => {
  if (!/^(?:-[ \t]+|[ \t]+)["']?hosts["']?[ \t]*:/m.test(file.text)) return []
  const { root } = parseAnsibleYaml(file)
  if (root?.kind !== 'sequence') return []
  return root.items.flatMap(item =>
    item?.kind === 'mapping' && findYamlEntry(item, 'hosts') ? [readPlay(file, item)] : [],
  )
})

function readPlay(playbook: SourceFile, play: YamlMapping): Play {
  const readMapping = (key: string) => {
    const value = findYamlEntry(play, key)?.value
    return value?.kind === 'mapping'
      ? value.entries.map(entry => [entry.key.text, toJinjaValue(entry.value)] as const)
      : []
  }
  const files = findYamlEntry(play, 'vars_files')?.value
  const tasks = ['pre_tasks', 'tasks', 'post_tasks'].map(key =>
    parseAnsibleTasks(findYamlEntry(play, key)?.value, emptyAnsibleTaskContext, 0),
  )
  return {
    playbook,
    hosts: toJinjaValue(findYamlEntry(play, 'hosts')?.value),
    roles: readAnsibleRoleNames(findYamlEntry(play, 'roles')?.value),
    variables: new Map([...listPromptedVariables(play), ...readMapping('vars')]),
    variableFiles: files?.kind === 'sequence' ? files.items.map(toJinjaValue) : [],
    tasks: tasks.flat(),
  }
}

/** Lists the `vars_prompt` variables. They are unknown because the user enters them when the play starts. */
function listPromptedVariables(play: YamlMapping): readonly (readonly [string, JinjaValue])[] {
  const prompts = findYamlEntry(play, 'vars_prompt')?.value
  if (prompts?.kind !== 'sequence') return []
  return prompts.items.flatMap(item => {
    const name = item?.kind === 'mapping' ? findYamlEntry(item, 'name')?.value : undefined
    return name?.kind === 'scalar' ? [[name.text, jinjaUnknownValue] as const] : []
  })
}

/** Returns the names in a list of roles, whose entries are strings or maps with `role:` or `name:`. */
export function readAnsibleRoleNames(node: YamlNode | undefined): readonly string[] {
  if (node?.kind !== 'sequence') return []
  return node.items.flatMap(item => {
    const name = item?.kind === 'mapping' ? (findYamlEntry(item, 'role') ?? findYamlEntry(item, 'name'))?.value : item
    return name?.kind === 'scalar' ? [name.text] : []
  })
}
