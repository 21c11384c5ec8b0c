/** Finds out whether a known task installs a template as a file that Cassandra or WireGuard reads. */

import { memoize } from '../../cache/memoize.ts'
import { matchAnsibleTargetFile } from '../../deployments/ansible/plays/target-file.ts'
import { stripTemplateSuffix } from '../../source/placeholder.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import { listCommands } from './script-commands.ts'

/** Lists the tasks and commands of a file, each without the spaces in its placeholders. */
const listTasks = memoize((file: SourceFile): readonly string[] =>
  listCommands(file).map(({ text }) => text.replace(/\{\{[^{}\n]{0,200}\}\}/g, '*')),
)

/** `users` are the files that can have tasks or commands. */
export function isInstalledTemplate({ path }: SourceFile, users: readonly SourceFile[]): boolean {
  const name = baseName(stripTemplateSuffix(path))
  const ownTarget = matchAnsibleTargetFile(name)
  // A loop installs several files under their own names, and a placeholder can select a template.
  const namesTemplate = (word: string): boolean => {
    const [start, ...rest] = baseName(stripTemplateSuffix(word)).split('*')
    return rest.length === 0
      ? start === name
      : name.startsWith(start!) && name.endsWith(rest.at(-1)!) && word.length > 5
  }
  const isTarget = (word: string): boolean =>
    word.includes('/') && (/\/\*?$/.test(word) ? !!ownTarget : matchAnsibleTargetFile(word) !== undefined)
  return users
    .filter(({ text }) => text.includes(name) || (text.includes('src') && text.includes('{{')))
    .flatMap(listTasks)
    .some(task => {
      const words: readonly string[] = task.match(/[\w./*-]+/g) ?? []
      const hasVariableTarget = !!ownTarget && /\bdest[:=][ "']{0,3}\*["']?\s/.test(task)
      return words.some(namesTemplate) && (hasVariableTarget || words.some(isTarget))
    })
}
