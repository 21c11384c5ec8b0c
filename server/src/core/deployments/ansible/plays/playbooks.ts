/** Plays of a repository: which hosts, which roles, which tasks, which variables. */

import { memo } from '../../../cache/memo.ts'
import type { SourceFile } from '../../../source/source-file.ts'
import { parseYamlDocument } from '../../../syntax/yaml/yaml-document.ts'
import { entryOf, type YamlMapping, type YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { valueOfNode } from '../inventory/variables-file.ts'
import { unknownValue, type Value } from '../jinja/value.ts'
import { noContext, type Task, tasksOf } from './tasks.ts'

export interface Play {
  readonly playbook: SourceFile
  readonly hosts: Value
  readonly roles: readonly string[]
  readonly variables: ReadonlyMap<string, Value>
  readonly variableFiles: readonly Value[]
  readonly tasks: readonly Task[]
}

/** The plays of a file; none for any other YAML. */
export const playsOf = memo((file: SourceFile): readonly Play[] => {
  if (!/^(?:-[ \t]+|[ \t]+)["']?hosts["']?[ \t]*:/m.test(file.text)) return []
  const { root } = parseYamlDocument(file)
  if (root?.kind !== 'sequence') return []
  return root.items.flatMap(item => (item?.kind === 'mapping' && entryOf(item, 'hosts') ? [readPlay(file, item)] : []))
})

function readPlay(playbook: SourceFile, play: YamlMapping): Play {
  const valuesAt = (key: string) => {
    const value = entryOf(play, key)?.value
    return value?.kind === 'mapping'
      ? value.entries.map(entry => [entry.key.text, valueOfNode(entry.value)] as const)
      : []
  }
  const files = entryOf(play, 'vars_files')?.value
  const tasks = ['pre_tasks', 'tasks', 'post_tasks'].map(key => tasksOf(entryOf(play, key)?.value, noContext, 0))
  return {
    playbook,
    hosts: valueOfNode(entryOf(play, 'hosts')?.value),
    roles: roleNames(entryOf(play, 'roles')?.value),
    variables: new Map([...promptedNames(play), ...valuesAt('vars')]),
    variableFiles: files?.kind === 'sequence' ? files.items.map(valueOfNode) : [],
    tasks: tasks.flat(),
  }
}

/** What somebody types in when the play starts. */
function promptedNames(play: YamlMapping): readonly (readonly [string, Value])[] {
  const prompts = entryOf(play, 'vars_prompt')?.value
  if (prompts?.kind !== 'sequence') return []
  return prompts.items.flatMap(item => {
    const name = item?.kind === 'mapping' ? entryOf(item, 'name')?.value : undefined
    return name?.kind === 'scalar' ? [[name.text, unknownValue] as const] : []
  })
}

/** Names in a list of roles, as texts or as `role:` and `name:`. */
export function roleNames(node: YamlNode | undefined): readonly string[] {
  if (node?.kind !== 'sequence') return []
  return node.items.flatMap(item => {
    const name = item?.kind === 'mapping' ? (entryOf(item, 'role') ?? entryOf(item, 'name'))?.value : item
    return name?.kind === 'scalar' ? [name.text] : []
  })
}
