/** Messages that explain why the JVM rejects an option and how to correct it. */
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatBytes } from '../../format/text-format.ts'
import type { JavaOptionError } from '../../validation/java/java-option.ts'

/** Replacements for flags that were removed from Java, by name pattern. */
const replacementFlags: readonly (readonly [RegExp, string])[] = [
  [/^(?:CMS|UseCMS|UseConcMark|UseParNew|ParGC|ParallelCMS|ExplicitGCInvokesConcurrentAnd)/, 'G1 (-XX:+UseG1GC)'],
  [
    /^(?:Print(?:GC|Heap|Tenuring|Promotion|FLS|Adaptive|Reference)|UseGCLogFile|NumberOfGCLogFiles|GCLogFile)/,
    '-Xlog:gc*',
  ],
]

/** Describes the options of one file that a Java version has removed, and their replacements. */
export function describeRemovedOptions(names: readonly string[], java: string): string {
  const replacements = new Set(
    names.flatMap(name => replacementFlags.find(([pattern]) => pattern.test(name))?.[1] ?? []),
  )
  return joinSentences(
    msg`${java} has no ${names} any more.`,
    replacements.size > 0 ? msg`Use ${[...replacements]} instead.` : msg`Remove ${names.length === 1 ? 'it' : 'them'}.`,
  )
}

/** Describes why the JVM rejects an option. `java` is the display name of the Java version that reads the option. */
export function describeJavaOptionError(error: JavaOptionError, java: string): string {
  const { name } = error
  switch (error.kind) {
    case 'misspelt':
      return `Java has no option ${name}. Write ${error.nearest}.`
    case 'gone':
      return describeRemovedOptions([name], java)
    case 'too-new':
      return `${name} exists from Java ${error.since} on, and ${java} reads this file.`
    case 'locked':
      return `${name} is ${error.lock} and works only behind ${getUnlockFlag(error.lock)}. Put that line before it.`
    case 'without-sign':
      return `${name} is a switch: write -XX:+${name} or -XX:-${name}.`
    case 'sign-and-value':
      return error.isBoolean
        ? `${name} is a switch and takes no value: write -XX:+${name} or -XX:-${name}.`
        : `${name} wants a value: write -XX:${name}=….`
    case 'malformed':
      return `${name} takes ${expectedByType[error.type]}, not ${error.value || 'nothing'}.`
    case 'out-of-range':
      return `${name} must be ${describeRange(error)}, not ${error.value}.`
    case 'malformed-size':
      return `${name} takes a number and k, m or g, not ${error.value || 'nothing'}: write ${name}8g.`
    case 'too-small':
      return `${error.value} is too small for ${name}: the least is ${error.min}.`
    case 'unknown-option':
      return `Java has no option ${name}. Correct it or remove it.`
    case 'unknown-word':
      return error.words.length > 0
        ? msg`${name} takes ${error.words}, not ${error.value || 'nothing'}.`
        : `${name} has no \`${error.value}\`. \`java ${name}:help\` lists what it takes.`
    case 'without-modules':
      return `${name} names no modules. Write them on the same line, behind an equals sign.`
  }
}

const expectedByType = {
  boolean: 'no value',
  number: 'a whole number, with k, m or g for sizes',
  decimal: 'a number',
  text: 'a text',
} as const

function describeRange({ name, min, max }: Extract<JavaOptionError, { kind: 'out-of-range' }>): string {
  const formatBound = (bound: number) => (/Size$/.test(name) && bound >= 1024 ? formatBytes(bound) : String(bound))
  if (min === undefined || (min <= 0 && max !== undefined)) return `at most ${formatBound(max!)}`
  return max === undefined ? `at least ${formatBound(min)}` : msg`between ${formatBound(min)} and ${formatBound(max)}`
}

/** Describes a rejected token that is not the first on its line. The startup script splits lines at spaces. */
export function describeSplitOption(token: string, line: string): string {
  return joinSentences(
    `the start script cuts a line at its blanks, and java cannot use \`${token}\`.`,
    line.startsWith('-XX:OnOutOfMemoryError=')
      ? 'Write -XX:+ExitOnOutOfMemoryError.'
      : 'Write the value without blanks.',
  )
}

/** Returns the flag that unlocks diagnostic or experimental options. */
export function getUnlockFlag(lock: 'diagnostic' | 'experimental'): string {
  return lock === 'diagnostic' ? '-XX:+UnlockDiagnosticVMOptions' : '-XX:+UnlockExperimentalVMOptions'
}
