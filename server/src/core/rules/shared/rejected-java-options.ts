/** Detection of the Java options of a node that the JVM rejects, in the order in which the JVM reads them. */

import { isSince } from '../../catalog/cassandra-version.ts'
import { type JvmFlag, mayBeAnyFlag } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import type { Span } from '../../source/span.ts'
import { type JavaOptionError, javaOptionTakesArgument, validateJavaOption } from '../../validation/java/java-option.ts'
import { getUnlockFlag } from './java-option-messages.ts'
import { listJavaVersionsForFlag } from './java-support.ts'

export interface RejectedJavaOption {
  readonly flag: JvmFlag
  readonly error: JavaOptionError
  /** The display name of the Java version that rejects the option. */
  readonly java: string
}

const lockKinds = ['diagnostic', 'experimental'] as const

export function* findRejectedJavaOptions(node: Node, flags: readonly JvmFlag[]): Generator<RejectedJavaOption> {
  const context = { unlocked: new Set<(typeof lockKinds)[number]>(), ignoresUnknown: false }
  let rejectedLine: Span | undefined
  for (const { flag, text } of joinOptionValues(flags)) {
    const isUnknown = !flag.unconditional || flag.placeholder
    // A flag with a placeholder in its name could be one that unlocks others.
    for (const lock of lockKinds) if (mayBeAnyFlag(flag) || text === getUnlockFlag(lock)) context.unlocked.add(lock)
    if (mayBeAnyFlag(flag) || text === '-XX:+IgnoreUnrecognizedVMOptions') context.ignoresUnknown = true
    if (mayFollowShippedUnlock(node, flag)) context.unlocked.add('experimental')
    const javaVersions = listJavaVersionsForFlag(node, flag)
    const error = isUnknown ? undefined : validateJavaOption(text, javaVersions, context)
    // The JVM stops at the first rejected token of a line, so later tokens are not reported.
    if (!error || isOnLine(rejectedLine, flag)) continue
    rejectedLine = findRestOfLine(flag)
    yield { flag, error, java: javaVersions.length === 1 ? `Java ${javaVersions[0]}` : 'Java' }
  }
}

/** Since 5.0, the G1 options in a jvm17-server.options that the workspace lacks may unlock experimental ones. */
function mayFollowShippedUnlock({ version, jvmOptions }: Node, { stage }: JvmFlag): boolean {
  return (
    (stage === 'script' || stage === 'extra') &&
    version.candidates.some(series => isSince(series, '5.0')) &&
    jvmOptions.every(({ java }) => java === undefined)
  )
}

/** Returns the span from a flag to the end of its line, or undefined if the flag is not from an option file. */
function findRestOfLine({ fromScript, span: { file, start } }: JvmFlag): Span | undefined {
  return fromScript ? undefined : { file, start, end: file.text.indexOf('\n', start) + 1 || file.text.length }
}

const isOnLine = (line: Span | undefined, { span }: JvmFlag) => line?.file === span.file && span.start < line.end

/** Joins an option such as `--add-opens` with the following token, which is its value. */
function* joinOptionValues(flags: readonly JvmFlag[]): Generator<{ readonly flag: JvmFlag; readonly text: string }> {
  let isValue = false
  for (const [i, flag] of flags.entries()) {
    const next: JvmFlag | undefined = isValue || !javaOptionTakesArgument(flag.text) ? undefined : flags[i + 1]
    if (!isValue) yield { flag, text: next ? `${flag.text} ${next.text}` : flag.text }
    isValue = next !== undefined
  }
}
