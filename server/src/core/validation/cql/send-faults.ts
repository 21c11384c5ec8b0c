/** Finds the places in a script that a migration tool may split or send differently from cqlsh. */

import { memoize } from '../../cache/memoize.ts'
import type { SendFault } from '../../catalog/migration-tools.ts'
import { countLeading } from '../../collections/lists.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'

/** Strings, quoted names, comments and semicolons. One that is not closed runs to the end. */
const partPattern = /'[^']*'?|"[^"]*"?|\$\$[\s\S]*?(?:\$\$|$)|(?:--|\/\/).*|\/\*[\s\S]*?(?:\*\/|$)|;/g

const faultsByOpening: Readonly<Record<string, SendFault>> = {
  "'": 'string-semicolon',
  '"': 'string-semicolon',
  $: 'dollar-semicolon',
}

type Place = readonly [fault: SendFault, start: number, length?: number]

/** Returns the first place of each fault. Which of them matter depends on the tool. */
export const findSendFaults = memoize((script: ParsedCql): ReadonlyMap<SendFault, Span> => {
  const { file, statements, dataExtents } = script
  const starts = [...statements.map(({ span }) => span.start), ...dataExtents.filter((_, i) => i % 3 === 1)]
  const places: readonly Place[] =
    starts.length === 0
      ? [[file.text.trim() === '' ? 'empty-script' : 'only-comments', 0]]
      : [
          ...starts
            .sort((a, b) => a - b)
            .slice(1, 2)
            .map((start): Place => ['second-statement', start]),
          ...listCommands(script),
          ...listSplits(script),
        ]
  const measureLine = (start: number) => file.text.slice(start, start + 200).search(/[\r\n]|$/)
  return new Map(
    places
      .toReversed()
      .map(([fault, start, length = measureLine(start)]) => [fault, createSpan(file, start, start + length)]),
  )
})

function* listCommands({ file, statements }: ParsedCql): Iterable<Place> {
  for (const { kind, from, span } of statements) {
    if (kind === 'cqlsh') yield ['cqlsh-command', span.start]
    // The driver looks only at the first word of the text.
    if (kind === 'use' && file.text.slice(from, span.start).trim() === '') yield ['use', span.start]
  }
}

function* listSplits({ file: { text }, statements, dataExtents }: ParsedCql): Iterable<Place> {
  const batches = statements
    .map(({ span }) => span)
    .filter(({ start }) => /^begin\s/i.test(text.slice(start, start + 6)))
  const [lastEnd, textEnd] = [
    Math.max(statements.at(-1)?.span.end ?? 0, dataExtents.at(-1) ?? 0),
    text.trimEnd().length,
  ]
  for (const { 0: part, index } of text.matchAll(partPattern)) {
    if (part === ';') {
      const batch = batches[countLeading(batches, ({ end }) => end <= index + 1)]
      if (batch && batch.start < index) yield ['batch-semicolon', index, 1]
    } else if (index >= lastEnd) yield ['last-comment', index]
    else if (part.includes(';')) yield [faultsByOpening[part[0]!] ?? 'comment-semicolon', index + part.indexOf(';'), 1]
    else if (/^(?:--|\/\/)/.test(part) && index + part.length >= textEnd) yield ['comment-at-end', index]
  }
}
