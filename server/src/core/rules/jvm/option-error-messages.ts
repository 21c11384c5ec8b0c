/** Messages that explain why the JVM rejects an option and how to correct it. */
import { code, joinSentences, msg } from '../../format/message-template.ts'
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
export function describeRemovedJavaOptions(names: readonly string[], java: string): string {
  const replacements = new Set(
    names.flatMap(name => replacementFlags.find(([pattern]) => pattern.test(name))?.[1] ?? []),
  )
  return joinSentences(
    msg`${java} no longer supports ${names}.`,
    replacements.size > 0 ? msg`Use ${[...replacements]} instead.` : msg`Remove ${names.length === 1 ? 'it' : 'them'}.`,
  )
}

/** Describes why the JVM rejects an option. `java` is the display name of the Java version that reads the option. */
export function describeJavaOptionError(error: JavaOptionError, java: string): string {
  const { name } = error
  switch (error.kind) {
    case 'misspelt':
      return `Java has no option ${name}. Did you mean ${error.nearest}?`
    case 'gone':
      return describeRemovedJavaOptions([name], java)
    case 'too-new':
      return `${name} needs Java ${error.since} or later, but this file is read by ${java}.`
    case 'locked':
      return `The option ${name} is ${error.lock}. To unlock it, add ${code(getUnlockFlag(error.lock))} before it.`
    case 'without-sign':
      return `${name} is a boolean option. ${suggestBooleanOption(name)}`
    case 'sign-and-value':
      return error.isBoolean
        ? `${name} is a boolean option and takes no value. ${suggestBooleanOption(name)}`
        : `${name} needs a value. Use ${code(`-XX:${name}=…`)}.`
    case 'malformed':
      return `${name} takes ${expectedByType[error.type]}, but ${describeValue(error.value)}.`
    case 'out-of-range':
      return `${name} must be ${describeRange(error)}, not ${error.value}.`
    case 'malformed-size':
      return joinSentences(
        `${name} takes a number followed by k, m or g, but ${describeValue(error.value)}.`,
        `Use a size such as ${code(name === '-Xss' ? '-Xss512k' : `${name}8g`)}.`,
      )
    case 'too-small':
      return `${error.value} is too small for ${name}. The minimum is ${error.min}.`
    case 'unknown-option':
      return `Java has no option ${name}. Correct it or remove it.`
    case 'unknown-word':
      return error.words.length > 0
        ? msg`${name} accepts only ${error.words}, but ${describeValue(error.value)}.`
        : `${name} does not accept ${code(error.value)}. Run ${code(`java ${name}:help`)} to list the valid values.`
    case 'without-modules':
      return `${name} lists no modules. Add them on the same line, after an equals sign.`
  }
}

function suggestBooleanOption(name: string): string {
  return `Use ${code(`-XX:+${name}`)} or ${code(`-XX:-${name}`)}.`
}

function describeValue(value: string): string {
  return value === '' ? 'the value is empty' : `the value is ${value}`
}

const expectedByType = {
  boolean: 'no value',
  number: 'an integer (with k, m or g for sizes)',
  decimal: 'a number',
  text: 'a string',
} as const

function describeRange({ name, min, max }: Extract<JavaOptionError, { kind: 'out-of-range' }>): string {
  const formatBound = (bound: number) => (/Size$/.test(name) && bound >= 1024 ? formatBytes(bound) : String(bound))
  if (min === undefined || (min <= 0 && max !== undefined)) return `at most ${formatBound(max!)}`
  return max === undefined ? `at least ${formatBound(min)}` : msg`between ${formatBound(min)} and ${formatBound(max)}`
}

/** Describes a rejected token that is not the first on its line. The startup script splits lines at spaces. */
export function describeSplitJvmOption(token: string, line: string): string {
  return joinSentences(
    `The startup script splits each line at spaces, and ${code(token)} is not a valid Java option.`,
    line.startsWith('-XX:OnOutOfMemoryError=')
      ? 'Use `-XX:+ExitOnOutOfMemoryError` instead.'
      : 'Remove the spaces from the value.',
  )
}

/** Returns the flag that unlocks diagnostic or experimental options. */
export function getUnlockFlag(lock: 'diagnostic' | 'experimental'): string {
  return lock === 'diagnostic' ? '-XX:+UnlockDiagnosticVMOptions' : '-XX:+UnlockExperimentalVMOptions'
}
