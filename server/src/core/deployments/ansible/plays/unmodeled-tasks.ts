/** Finds the files of a node that a command, or a module that Foretell does not model, may change. */

import { memoize } from '../../../cache/memoize.ts'
import { baseName } from '../../../source/source-file.ts'
import type { JinjaValue } from '../jinja/value.ts'
import { inertModules, readOnlyPrograms } from './keywords.ts'
import { type AnsibleDestinationFile, matchAnsibleTargetFile } from './target-file.ts'
import { renderPath, type TaskIteration } from './task-iterations.ts'
import type { AnsibleTask } from './tasks.ts'

function listTexts(value: JinjaValue): readonly JinjaValue[] {
  if (value.kind === 'list') return value.items.flatMap(listTexts)
  if (value.kind === 'dictionary') return [...value.entries.values()].flatMap(listTexts)
  return value.kind === 'text' || value.kind === 'template' ? [value] : []
}

/** Arguments that name files which the module only reads or tests. */
const readOnlyArguments = ['creates', 'removes', 'chdir', 'src', 'url']

/** Lists the arguments of a task that may name a file of a node, each as its words. Only `argv` has several. */
export const listSuspectArguments = memoize(({ module, args }: AnsibleTask): readonly (readonly JinjaValue[])[] => {
  const state = args.get('state')
  const keepsContent = module === 'file' && !(state?.kind === 'text' && ['absent', 'link', 'hard'].includes(state.text))
  if (inertModules.has(module) || keepsContent) return []
  const isCommand = ['shell', 'command', 'raw', 'script'].includes(module)
  // The free-form text of a command includes what looks like inline arguments, and that of other modules repeats them.
  const isRelevant = (name: string) =>
    isCommand
      ? ['', 'cmd', 'argv'].includes(name)
      : !readOnlyArguments.includes(name) && (name !== '' || args.size === 1)
  return [...args]
    .filter(([name]) => isRelevant(name))
    .flatMap(([name, value]) =>
      isCommand && name === 'argv' ? [listTexts(value)] : listTexts(value).map(text => [text]),
    )
    .filter(words => words.some(({ kind }) => kind !== 'text') || listChangedFiles(joinTexts(words)).length > 0)
})

const joinTexts = (words: readonly JinjaValue[]): string =>
  words.map(word => ('text' in word ? word.text.trim() : '')).join(' ')

/** Checks for `state: absent`, or a command that only runs `rm`. */
export function deletesFiles({ module, args }: AnsibleTask): boolean {
  const getText = (value: JinjaValue | undefined) => (value ? joinTexts(listTexts(value)) : '')
  if (module === 'file') return getText(args.get('state')) === 'absent'
  const command = getText(args.get('') ?? args.get('cmd') ?? args.get('argv'))
  return (
    ['shell', 'command'].includes(module) && /^(?:sudo )?(?:\/bin\/)?rm /.test(command) && !/[;&|>\n]/.test(command)
  )
}

export function findFilesChangedByTask(task: AnsibleTask, iteration: TaskIteration): readonly AnsibleDestinationFile[] {
  return listSuspectArguments(task).flatMap(words =>
    listChangedFiles(words.map(word => renderPath(word, iteration)).join(' ')),
  )
}

function listChangedFiles(command: string): readonly AnsibleDestinationFile[] {
  const statements = command
    .replaceAll('{{ }}', '{{}}')
    .replaceAll('\\\n', ' ')
    .split(/[;\n]|&&|\|\|| \| /)
  return statements.flatMap(statement => {
    const words = statement.match(/>|[^\s"'<>()]+/g)?.filter(word => word !== 'sudo') ?? []
    const program = baseName(words[0] ?? '')
    const isInPlace = words.some(word => /^-[a-zA-Z]{0,3}i|^--in-place/.test(word))
    const onlyReads = readOnlyPrograms.has(program) || (program === 'sed' && !isInPlace)
    return words.flatMap((word, i) => {
      const isSource = onlyReads || (program === 'cp' && i < words.length - 1) || /^(?:creates|removes)=/.test(word)
      return isSource && words[i - 1] !== '>' ? [] : (matchAnsibleTargetFile(word) ?? [])
    })
  })
}
