/** Scripts that change a configuration file line by line: what a line gets for its value, and whether it arrives. */

import { computedText, concatMapped, findMappedSpan, type MappedText, sliceMapped } from '../../source/placed-text.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import type { Span } from '../../source/span.ts'
import type { DeploymentFault } from '../deployment.ts'
import { expandSedReplacement, type SedScript } from './sed-replacement.ts'
import { isReadAsIntended, readBackFromProperties, readBackFromYaml } from './unquoted-value.ts'

/** A value that a script puts behind a key, on every line that matches. */
export interface LineSubstitution {
  readonly variable: string
  readonly value: MappedText
  /**
   * Lines of the script's kind; what stays, up to the colon or equals sign, is the group `kept`: without the blanks
   * behind the `mark` of a comment.
   */
  readonly pattern: RegExp
  /** Where the pattern takes lines of any key: the one that is meant, its group `key`. */
  readonly key?: string
  /** How many groups the script's own pattern has, of which the value may speak. */
  readonly groupCount: number
  /** What the script writes between that and the value, and behind it. */
  readonly quote: '' | '"' | "'"
  /** `list`: written by the script itself, and always readable. */
  readonly format: 'yaml' | 'list' | 'properties'
  readonly script: SedScript
  /** Where an empty value belongs; without it one is not written. */
  readonly emptyValueSpan?: Span
}

/** A file while an entry point writes into it. */
export interface EditedFile {
  text: MappedText
  readonly faults: DeploymentFault[]
}

/** Where the result could not be read, or sed refuses the value, the file is written as it was meant. */
export function substituteLines(file: EditedFile, substitution: LineSubstitution): void {
  const { value, pattern, quote } = substitution
  const span = findMappedSpan(value) ?? substitution.emptyValueSpan
  if (!span) return
  const parts: MappedText[] = []
  let offset = 0
  // sed reads its script whether a line matches or not.
  let mangled: { readonly actualValue: string | undefined } | undefined =
    expandSedReplacement(value, Array(substitution.groupCount + 1).fill(''), substitution.script) === 'stops'
      ? { actualValue: undefined }
      : undefined
  for (const match of file.text.text.matchAll(pattern)) {
    if (substitution.key !== undefined && match.groups?.key !== substitution.key) continue
    const groups = [...match].slice(0, substitution.groupCount + 1).map(group => group ?? '')
    const replaced = expandSedReplacement(value, groups, substitution.script)
    const actualValue = typeof replaced === 'string' ? undefined : readBack(replaced.text, substitution)
    if (!isReadAsIntended(value.text, actualValue) && (!mangled || actualValue === undefined)) mangled = { actualValue }
    const { kept: prefix = '', mark } = match.groups ?? {}
    const kept = mark ? prefix.trimStart() : prefix
    const start = match.index + match[0].indexOf(kept)
    const valueParts =
      actualValue === undefined
        ? formatIntendedValue(value, substitution)
        : [computedText(` ${quote}`, span), replaced as MappedText, computedText(quote, span)]
    parts.push(
      sliceMapped(file.text, offset, match.index),
      sliceMapped(file.text, start, start + kept.length),
      ...valueParts,
    )
    offset = match.index + match[0].length
  }
  file.text = concatMapped([...parts, sliceMapped(file.text, offset)])
  if (mangled)
    file.faults.push({ kind: 'value-mangled', span, variable: substitution.variable, actualValue: mangled.actualValue })
}

function readBack(value: string, { format, quote }: LineSubstitution): string | undefined {
  if (format === 'list' || containsPlaceholder(value)) return value
  return format === 'properties' ? readBackFromProperties(value) : readBackFromYaml(`${quote}${value}${quote}`)
}

function formatIntendedValue(value: MappedText, { format }: LineSubstitution): readonly MappedText[] {
  const line = value.text.replaceAll('\n', ' ')
  const text = format === 'properties' ? line.replaceAll('\\', '\\\\') : `'${line.replaceAll("'", "''")}'`
  return [computedText(` ${text}`, findMappedSpan(value)!)]
}
