/** The options of a node that java does not take, in the order in which it reads them. */

import type { JvmFlag } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import type { Span } from '../../source/span.ts'
import { type OptionRefusal, refusalOfOption, takesNextWord } from '../../validation/java/java-option.ts'
import { javasOf } from './java-of-release-table.ts'
import { unlockFlag } from './option-refusal-words.ts'

export interface RefusedOption {
  readonly flag: JvmFlag
  readonly refusal: OptionRefusal
  /** Java that refuses it, in words. */
  readonly java: string
}

const locks = ['diagnostic', 'experimental'] as const

export function* refusedOptionsOf(node: Node, flags: readonly JvmFlag[]): Generator<RefusedOption> {
  const before = { unlocked: new Set<(typeof locks)[number]>(), ignoresUnknown: false }
  let refusedLine: Span | undefined
  for (const { flag, text } of withTheirValues(flags)) {
    const isOpen = !flag.certain || flag.placeholder
    // An open one may be any, those that unlock others among them.
    for (const lock of locks) if (isOpen || text === unlockFlag(lock)) before.unlocked.add(lock)
    if (isOpen || text === '-XX:+IgnoreUnrecognizedVMOptions') before.ignoresUnknown = true
    const javas = javasOf(node, flag)
    const refusal = isOpen ? undefined : refusalOfOption(text, javas, before)
    // java stops at the first of a line's words.
    if (!refusal || isIn(refusedLine, flag)) continue
    refusedLine = restOfLine(flag)
    yield { flag, refusal, java: javas.length === 1 ? `Java ${javas[0]}` : 'Java' }
  }
}

/** From a flag of an option file on. */
function restOfLine({ fromScript, span: { file, start } }: JvmFlag): Span | undefined {
  return fromScript ? undefined : { file, start, end: file.text.indexOf('\n', start) + 1 || file.text.length }
}

const isIn = (line: Span | undefined, { span }: JvmFlag) => line?.file === span.file && span.start < line.end

/** `--add-opens` and the word behind it are one option. */
function* withTheirValues(flags: readonly JvmFlag[]): Generator<{ readonly flag: JvmFlag; readonly text: string }> {
  let isValue = false
  for (const [i, flag] of flags.entries()) {
    const next: JvmFlag | undefined = isValue || !takesNextWord(flag.text) ? undefined : flags[i + 1]
    if (!isValue) yield { flag, text: next ? `${flag.text} ${next.text}` : flag.text }
    isValue = next !== undefined
  }
}
