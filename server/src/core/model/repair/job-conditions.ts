/** What the commands before a repair in a script say about whether it runs, and when. */
import type { MappedText } from '../../source/mapped-text.ts'
import { containsControlStructure } from '../../source/placeholder.ts'
import { baseName } from '../../source/source-file.ts'
import type { ShellCommand } from '../../syntax/shell/shell-commands.ts'
import { tokenizeShell } from '../../syntax/shell/shell-lexer.ts'

const conditionWords: ReadonlySet<string> = new Set('if for while until case { exit test [ [[ && ||'.split(' '))

/** Checks for a condition, a loop or a function before an offset. */
export function hasConditionBefore({ text }: MappedText, offset: number): boolean {
  const tokens = [...tokenizeShell(text, 'shell')]
  return containsControlStructure(text) || tokens.some(token => token.end < offset && conditionWords.has(token.text))
}

const quickProgramPattern = /^(?:set|cd|export|source|\.|umask|echo|printf|logger|date|mkdir|\w{1,40}=.*)$/

/** Any program that is not known to end at once may wait for the node's turn. */
export const mayTakeTime = ({ words }: ShellCommand): boolean => !quickProgramPattern.test(words[0]?.text ?? '')

/** Checks the words before nodetool or a script for a wrapper such as `flock`. */
export const hasWaitingWrapper = (prefix: readonly string[]): boolean =>
  prefix.some(text => /lock|sleep|wait|delay|random|stagger/i.test(baseName(text)))
