/** A fix as the summary lists it, with the values that it changes. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { sanitizeMessage } from '../../findings/sanitize-message.ts'
import type { Fix, FixGround } from '../../rules/rule.ts'
import { getLineStarts, offsetToPosition } from '../../source/line-index.ts'
import { containsSecret } from '../../source/redact-secrets.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { redactQuotedLine } from '../quoting/quoted-lines.ts'
import { getInterfacesByPath, type Snapshot } from '../snapshot.ts'
import type { ChosenFix, SkipReason } from './choose-fixes.ts'
import { compareWords } from './edited-words.ts'

/** It holds no finding, because that would keep the whole analysis of its step in memory. */
export interface MendingStep {
  readonly rule: string
  /** A fix for several places has a part for each different edit. */
  readonly parts: readonly StepPart[]
  /** Tunnels may run before Cassandra does. */
  readonly editsTunnel: boolean
  readonly ground?: FixGround | undefined
  readonly skipped?: SkipReason | undefined
}

export interface StepPart {
  /** The title of the fix, without the conditions that hold for a cluster that has never run. */
  readonly action: string
  readonly premise: string | undefined
  /** The edited files. The line, from 1, is that of the first edit at the time. */
  readonly paths: readonly string[]
  readonly line: number
  /** Those that may be secrets are left out. */
  readonly changes: readonly ValueChange[]
}

/** An addition has no old value, and a removal has no new one. */
export interface ValueChange {
  readonly old: string
  readonly now: string
}

/** The fixes of these rules reach a tunnel even if they edit a template or a variable. */
const tunnelRulePattern = /^(?:mesh|mtu|wireguard)\//

export function toStep({ finding: { rule }, fix, ground, skipped }: ChosenFix, snapshot: Snapshot): MendingStep {
  const parts = [...groupBy(fix.parts ?? [fix], ({ title }) => title).values()].map(toPart)
  const interfaces = getInterfacesByPath(snapshot)
  const editsTunnel = tunnelRulePattern.test(rule) || fix.edits.some(({ span }) => interfaces.has(span.file.path))
  return { rule, parts, editsTunnel, ground, skipped }
}

function toPart(fixes: readonly Fix[]): StepPart {
  const { title, caveat, premise } = fixes[0]!
  const edits = fixes.flatMap(fix => fix.edits)
  const { file, start } = edits[0]!.span

  // The files of many hosts get the same edit, and only the first is examined for secrets.
  const alike = groupBy(joinNeighbors(edits), ({ span, newText }) => `${getSpanText(span)}\n${newText}`)
  return {
    action: caveat?.action ?? title,
    premise,
    paths: unique(edits.map(({ span }) => span.file.path)),
    line: offsetToPosition(file, start).line + 1,
    changes: [...alike.values()].flatMap(([first]) => findValueChange(first!) ?? []),
  }
}

const maxGap = 8

/** The key and the value of one entry may have an edit each, and neither alone gives what is written. */
function joinNeighbors(edits: readonly TextEdit[]): readonly TextEdit[] {
  const joined: TextEdit[] = []
  for (const inFile of groupBy(edits, ({ span }) => span.file).values())
    for (const { span, newText } of inFile.toSorted((a, b) => a.span.start - b.span.start || a.span.end - b.span.end)) {
      const last = joined.at(-1)
      const gap = last?.span.file === span.file ? getSpanText({ ...span, start: last.span.end, end: span.start }) : '\n'
      if (!last || gap.length > maxGap || gap.includes('\n')) joined.push({ span, newText })
      else joined[joined.length - 1] = { span: { ...last.span, end: span.end }, newText: last.newText + gap + newText }
    }
  return joined
}

/** An entry of a map, a string of CQL, or any other value without its quotes. */
const valuePattern =
  /'[\w.-]{1,99}' {0,9}: {0,9}(?:'[\w.]{1,99}'|\d{1,9})|'[^'\n]{0,99}'|[^\s"',:;=(){}[\]]+(?::\d{1,5}\b)?/g

/** Returns the text from the first value that differs to the last. A comma or a bracket is no value. */
function findValueChange(edit: TextEdit): ValueChange | undefined {
  const { span, before, after } = compareWords(edit)
  const [oldWords, newWords] = [before, after].map(text => [...text.matchAll(valuePattern)]) as [Word[], Word[]]
  for (const index of [0, -1])
    while (oldWords.length > 0 && oldWords.at(index)![0] === newWords.at(index)?.[0])
      for (const words of [oldWords, newWords]) words.splice(index, 1)

  const [oldRange, newRange] = [getRange(oldWords), getRange(newWords)]
  const [old, now] = [before.slice(...oldRange), after.slice(...newRange)].map(text => text.replace(/[\s"]+/g, ' '))
  const isSecret =
    [...before.split('\n'), ...after.split('\n')].some(containsSecret) ||
    [old!, now!].some(text => sanitizeMessage(text) !== text) ||
    isRedacted(createSpan(span.file, span.start + oldRange[0], span.start + oldRange[1]))
  return isSecret || old === now ? undefined : { old: old!, now: now! }
}

type Word = RegExpExecArray

function getRange(words: readonly Word[]): readonly [start: number, end: number] {
  const last = words.at(-1)
  if (!last) return [0, 0]

  // A whole statement ends with its replication map, which would look cut off without its brace.
  const [start, end] = [words[0]!.index, last.index + last[0].length]
  const text = last.input.slice(start, end)
  const endsInMap = text.lastIndexOf('{') > text.lastIndexOf('}') && last.input[end] === '}'
  return [start, endsInMap ? end + 1 : end]
}

/** Checks whether an excerpt would mask a part of the span. */
function isRedacted({ file, start, end }: Span): boolean {
  const [first, last] = [start, end].map(offset => offsetToPosition(file, offset).line) as [number, number]
  return getLineStarts(file)
    .slice(first, last + 1)
    .some((lineStart, index) => {
      const subject = { start: Math.max(0, start - lineStart), end: end - lineStart }
      return redactQuotedLine(file, first + index, subject)
        .slice(subject.start, subject.end)
        .includes('•')
    })
}
