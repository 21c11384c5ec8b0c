/** The options of a node that java does not take, in the order in which it reads them. */

import type { JvmFlag } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import type { Span } from '../../source/span.ts'
import { type JavaOptionError, takesSeparateArgument, validateJavaOption } from '../../validation/java/java-option.ts'
import { listJavaVersionsForFlag } from './java-of-release-table.ts'
import { getUnlockFlag } from './option-refusal-words.ts'

export interface RejectedJavaOption {
  readonly flag: JvmFlag
  readonly error: JavaOptionError
  /** Java that refuses it, in words. */
  readonly java: string
}

const lockKinds = ['diagnostic', 'experimental'] as const

export function* findRejectedJavaOptions(node: Node, flags: readonly JvmFlag[]): Generator<RejectedJavaOption> {
  const context = { unlocked: new Set<(typeof lockKinds)[number]>(), ignoresUnknown: false }
  let rejectedLine: Span | undefined
  for (const { flag, text } of joinOptionValues(flags)) {
    const isUnknown = !flag.unconditional || flag.placeholder
    // An open one may be any, those that unlock others among them.
    for (const lock of lockKinds) if (isUnknown || text === getUnlockFlag(lock)) context.unlocked.add(lock)
    if (isUnknown || text === '-XX:+IgnoreUnrecognizedVMOptions') context.ignoresUnknown = true
    const javaVersions = listJavaVersionsForFlag(node, flag)
    const error = isUnknown ? undefined : validateJavaOption(text, javaVersions, context)
    // java stops at the first of a line's words.
    if (!error || isOnLine(rejectedLine, flag)) continue
    rejectedLine = findRestOfLine(flag)
    yield { flag, error, java: javaVersions.length === 1 ? `Java ${javaVersions[0]}` : 'Java' }
  }
}

/** From a flag of an option file on. */
function findRestOfLine({ fromScript, span: { file, start } }: JvmFlag): Span | undefined {
  return fromScript ? undefined : { file, start, end: file.text.indexOf('\n', start) + 1 || file.text.length }
}

const isOnLine = (line: Span | undefined, { span }: JvmFlag) => line?.file === span.file && span.start < line.end

/** `--add-opens` and the word behind it are one option. */
function* joinOptionValues(flags: readonly JvmFlag[]): Generator<{ readonly flag: JvmFlag; readonly text: string }> {
  let isValue = false
  for (const [i, flag] of flags.entries()) {
    const next: JvmFlag | undefined = isValue || !takesSeparateArgument(flag.text) ? undefined : flags[i + 1]
    if (!isValue) yield { flag, text: next ? `${flag.text} ${next.text}` : flag.text }
    isValue = next !== undefined
  }
}
