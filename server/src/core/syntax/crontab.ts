/** Recognizes crontabs by their path, and splits them into entries. */

import { type MappedText, mapVerbatimText, mapWholeFile, sliceMappedText } from '../source/mapped-text.ts'
import { containsControlStructure, stripTemplateSuffix } from '../source/placeholder.ts'
import { baseName, dirName, type SourceFile } from '../source/source-file.ts'
import { createSpan } from '../source/span.ts'
import { tokenizeShell } from './shell/shell-lexer.ts'
import { indexOrEnd } from './shell/shell-words.ts'
import { templateTagEnds } from './template-tags.ts'

const periodicFolderPattern = /^cron\.(hourly|daily|weekly|monthly)$/

export function isCrontabPath(path: string): boolean {
  if (!path.includes('cron')) return false
  const folder = baseName(dirName(path))
  const hasName = /(?:^|[._-])cron(?:tab)?$|^crontab\.txt$/.test(baseName(stripTemplateSuffix(path)))
  return hasName || folder === 'cron.d' || folder === 'crontabs' || periodicFolderPattern.test(folder)
}

export interface CronEntry {
  /** Five fields or a name such as `@weekly`. Anything else means that the times are unknown. */
  readonly schedule: string
  /** A shell script. In a system crontab, it starts with the name of a user. */
  readonly command: MappedText
  /** It is a file that cron runs, and not a line of a crontab. */
  readonly isScript?: boolean
  /** The script has a name such as `repair.sh`, which `run-parts` skips on Debian and runs on Red Hat. */
  readonly mayBeSkipped?: boolean
  /** The job may start later than its schedule says, or in another time zone. */
  readonly mayWait?: boolean
}

/** Lists the jobs. A script in a folder such as `cron.weekly` is one job. */
export function parseCrontab(file: SourceFile): readonly CronEntry[] {
  const period = periodicFolderPattern.exec(baseName(dirName(file.path)))?.[1]
  const mayBeSkipped = baseName(stripTemplateSuffix(file.path)).includes('.')
  if (period)
    return [{ schedule: `@${period}`, command: mapWholeFile(file), isScript: true, mayWait: true, mayBeSkipped }]
  const isConditional = containsControlStructure(file.text)
  const mayWait = /^(?:RANDOM_DELAY|CRON_TZ)=/m.test(file.text)
  return [...file.text.matchAll(/[^\r\n]+/g)].flatMap(({ 0: line, index }) => {
    const words = [...line.matchAll(/\S+/g)]
    if (!words[0] || /^#|^\w+=/.test(words[0][0])) return []
    const fields = words.slice(0, words[0][0].startsWith('@') ? 1 : 5).map(([word]) => word)
    const start = index + (words[fields.length]?.index ?? 0)
    const command = mapVerbatimText(createSpan(file, start, index + line.trimEnd().length))
    return { schedule: isConditional ? '' : fields.join(' '), command, mayWait }
  })
}

/** Skips escaped characters and the tags of templates. */
function findPercentSign(text: string): number | undefined {
  for (let index = 0; index < text.length; index++) {
    const tagEnd = templateTagEnds[text.slice(index, index + 2)]
    if (tagEnd) index = indexOrEnd(text, tagEnd, index + 2) + 1
    else if (text[index] === '\\') index++
    else if (text[index] === '%') return index
  }
  return undefined
}

/**
 * Cuts a command as cron does, which passes the text after the first unescaped `%` to its standard input. `executed` is
 * empty if the cut leaves a quote or a parenthesis undecided, because the shell then runs nothing.
 */
export function cutAtPercentSign(command: MappedText): { percentSign: MappedText; executed: MappedText } | undefined {
  const end = findPercentSign(command.text)
  if (end === undefined) return undefined
  const tokens = [...tokenizeShell(`${command.text.slice(0, end)}\n`, 'shell')]
  const operators = tokens.map(({ kind, text }) => (kind === 'operator' ? text : ''))
  const count = (operator: string): number => operators.filter(text => text === operator).length
  const isComplete = operators.at(-1) === '\n' && count('(') <= count(')')
  return {
    percentSign: sliceMappedText(command, end, end + 1),
    executed: sliceMappedText(command, 0, isComplete ? end : 0),
  }
}

/** The arguments of Ansible's `cron` module that form a schedule, each with its aliases. */
const cronTaskFields = [['minute'], ['hour'], ['day', 'dom'], ['month'], ['weekday', 'dow']]

/** Builds the schedule that Ansible's `cron` module writes for its arguments. */
export function formatCronTaskSchedule(readArgument: (name: string) => string | undefined): string {
  const special = readArgument('special_time')
  if (special !== undefined) return `@${special}`
  return cronTaskFields.map(names => names.map(readArgument).find(text => text !== undefined) ?? '*').join(' ')
}
