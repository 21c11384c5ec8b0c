/** Scripts that change a configuration file line by line: what a line gets for its value, and whether it arrives. */

import { cut, joined, made, type PlacedText, placeOf } from '../../source/placed-text.ts'
import { holdsPlaceholder } from '../../source/placeholder.ts'
import type { Span } from '../../source/span.ts'
import type { DeploymentFault } from '../deployment.ts'
import { type SedScript, sedReplacement } from './sed-replacement.ts'
import { arrivesInProperties, arrivesInYaml, isAsMeant } from './unquoted-value.ts'

/** A value that a script puts behind a key, on every line that matches. */
export interface ChangedLine {
  readonly variable: string
  readonly value: PlacedText
  /**
   * Lines of the script's kind; what stays, up to the colon or equals sign, is the group `kept`: without the blanks
   * behind the `mark` of a comment.
   */
  readonly pattern: RegExp
  /** Where the pattern takes lines of any key: the one that is meant, its group `key`. */
  readonly key?: string
  /** How many groups the script's own pattern has, of which the value may speak. */
  readonly groups: number
  /** What the script writes between that and the value, and behind it. */
  readonly quote: '' | '"' | "'"
  /** `list`: written by the script itself, and always readable. */
  readonly format: 'yaml' | 'list' | 'properties'
  readonly script: SedScript
  /** Where an empty value belongs; without it one is not written. */
  readonly emptyAt?: Span
}

/** A file while an entry point writes into it. */
export interface FileInWork {
  text: PlacedText
  readonly faults: DeploymentFault[]
}

/** Where the result could not be read, or sed refuses the value, the file is written as it was meant. */
export function changeLines(file: FileInWork, line: ChangedLine): void {
  const { value, pattern, quote } = line
  const at = placeOf(value) ?? line.emptyAt
  if (!at) return
  const parts: PlacedText[] = []
  let from = 0
  // sed reads its script whether a line matches or not.
  let wrong: { readonly arrives: string | undefined } | undefined =
    sedReplacement(value, Array(line.groups + 1).fill(''), line.script) === 'stops' ? { arrives: undefined } : undefined
  for (const match of file.text.text.matchAll(pattern)) {
    if (line.key !== undefined && match.groups?.key !== line.key) continue
    const groups = [...match].slice(0, line.groups + 1).map(group => group ?? '')
    const replaced = sedReplacement(value, groups, line.script)
    const arrives = typeof replaced === 'string' ? undefined : readBack(replaced.text, line)
    if (!isAsMeant(value.text, arrives) && (!wrong || arrives === undefined)) wrong = { arrives }
    const { kept: found = '', mark } = match.groups ?? {}
    const kept = mark ? found.trimStart() : found
    const start = match.index + match[0].indexOf(kept)
    const written =
      arrives === undefined ? meant(value, line) : [made(` ${quote}`, at), replaced as PlacedText, made(quote, at)]
    parts.push(cut(file.text, from, match.index), cut(file.text, start, start + kept.length), ...written)
    from = match.index + match[0].length
  }
  file.text = joined([...parts, cut(file.text, from)])
  if (wrong) file.faults.push({ kind: 'value-mangled', at, variable: line.variable, arrives: wrong.arrives })
}

function readBack(value: string, { format, quote }: ChangedLine): string | undefined {
  if (format === 'list' || holdsPlaceholder(value)) return value
  return format === 'properties' ? arrivesInProperties(value) : arrivesInYaml(`${quote}${value}${quote}`)
}

function meant(value: PlacedText, { format }: ChangedLine): readonly PlacedText[] {
  const line = value.text.replaceAll('\n', ' ')
  const text = format === 'properties' ? line.replaceAll('\\', '\\\\') : `'${line.replaceAll("'", "''")}'`
  return [made(` ${text}`, placeOf(value)!)]
}
