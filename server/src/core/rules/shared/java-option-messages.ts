/** Messages that explain why the JVM rejects an option and how to correct it. */
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { formatBytes } from '../../format/text-format.ts'
import type { JavaOptionError } from '../../validation/java/java-option.ts'

/** Why the JVM options keep a node from starting. */
export interface JvmRefusal {
  /** Plain text that follows "because". */
  readonly reason: string
  readonly detail?: string
  readonly help: string
}

/** Replacements for flags that were removed from Java, by name pattern. */
const replacementFlags: readonly (readonly [RegExp, string])[] = [
  [/^(?:CMS|UseCMS|UseConcMark|UseParNew|ParGC|ParallelCMS|ExplicitGCInvokesConcurrentAnd)/, 'G1 (-XX:+UseG1GC)'],
  [
    /^(?:Print(?:GC|Heap|Tenuring|Promotion|FLS|Adaptive|Reference)|UseGCLogFile|NumberOfGCLogFiles|GCLogFile)/,
    '-Xlog:gc*',
  ],
]

/** Describes the options of one file that a Java version has removed, and their replacements. */
export function explainRemovedJavaOptions(names: readonly string[], java: string): JvmRefusal {
  const replacements = new Set(
    names.flatMap(name => replacementFlags.find(([pattern]) => pattern.test(name))?.[1] ?? []),
  )
  return {
    reason: msg`${java} no longer supports ${names}`,
    help:
      replacements.size > 0 ? msg`Use ${[...replacements]} instead` : `Remove ${names.length === 1 ? 'it' : 'them'}`,
  }
}

/** Describes why the JVM rejects an option. `java` is the display name of the Java version that reads the option. */
export function explainJavaOptionError(error: JavaOptionError, java: string): JvmRefusal {
  const { name } = error
  switch (error.kind) {
    case 'misspelt':
      return { reason: `Java has no option ${name}`, help: `If you meant ${error.nearest}, correct the name` }
    case 'gone':
      return explainRemovedJavaOptions([name], java)
    case 'too-new':
      return {
        reason: `${name} needs Java ${error.since} or later`,
        detail: `This file is read by ${java}.`,
        help: 'Remove the option, or move it to the file of a newer Java version',
      }
    case 'locked':
      return {
        reason: `${name} is a locked ${error.lock} option`,
        help: `To unlock it, add ${code(getUnlockFlag(error.lock))} before it`,
      }
    case 'without-sign':
      // For example, `-XX:UseG1GC` lacks the `+` or `-` before its name.
      return { reason: `${name} is a boolean option`, help: suggestBooleanOption(name) }
    case 'sign-and-value':
      // For example, `-XX:+UseG1GC=true` should lose its value, and `-XX:+MaxGCPauseMillis=200` its sign.
      return error.isBoolean
        ? { reason: `${name} is a boolean option and takes no value`, help: suggestBooleanOption(name) }
        : { reason: `${name} needs a value`, help: `Use ${code(`-XX:${name}=…`)}` }
    case 'malformed':
      return { reason: describeRejectedValue(name, error.value), help: `Use ${expectedByType[error.type]}` }
    case 'out-of-range':
      return { reason: `${name} cannot be ${error.value}`, help: `Use a value that is ${describeRange(error)}` }
    case 'malformed-size':
      return {
        reason: describeRejectedValue(name, error.value),
        help: `Use a number followed by k, m or g, such as ${code(name === '-Xss' ? '-Xss512k' : `${name}8g`)}`,
      }
    case 'too-small':
      return { reason: `${error.value} is too small for ${name}`, help: `Use a size above the minimum of ${error.min}` }
    case 'unknown-option':
      return { reason: `Java has no option ${name}`, help: 'Correct it or remove it' }
    case 'unknown-word':
      return {
        reason: describeRejectedValue(name, error.value),
        help:
          error.words.length > 0
            ? msg`Use one of ${error.words}`
            : `Run ${code(`java ${name}:help`)} to list the valid values`,
      }
    case 'without-modules':
      return { reason: `${name} lists no modules`, help: 'Add them on the same line, after an equals sign' }
  }
}

/** Describes why the JVM rejects an option, and the solution, in full sentences. */
export function describeJavaOptionError(error: JavaOptionError, java: string): string {
  const { reason, detail, help } = explainJavaOptionError(error, java)
  return joinSentences(`${reason}.`, detail, `${help}.`)
}

function suggestBooleanOption(name: string): string {
  return `Use ${code(`-XX:+${name}`)} or ${code(`-XX:-${name}`)}`
}

function describeRejectedValue(name: string, value: string): string {
  return `${name} does not accept ${value === '' ? 'an empty value' : `the value ${value}`}`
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
export function explainSplitJvmOption(token: string, line: string): JvmRefusal {
  return {
    reason: `"${token}" is not a valid Java option`,
    detail: 'The startup script splits each line at spaces.',
    help: line.startsWith('-XX:OnOutOfMemoryError=')
      ? 'Use `-XX:+ExitOnOutOfMemoryError` instead'
      : 'Remove the spaces from the value',
  }
}

/** Returns the flag that unlocks diagnostic or experimental options. */
export function getUnlockFlag(lock: 'diagnostic' | 'experimental'): string {
  return lock === 'diagnostic' ? '-XX:+UnlockDiagnosticVMOptions' : '-XX:+UnlockExperimentalVMOptions'
}
