/** CQL in shell scripts is what cqlsh really gets to read, and each character of it knows its place. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { cqlInShell } from '../../server/src/core/deployments/cql-inside/cql-in-shell.ts'
import { type PlacedText, wholeFile } from '../../server/src/core/source/placed-text.ts'
import { textAt } from '../../server/src/core/source/span.ts'
import { looksLikeCql } from '../../server/src/core/syntax/cql/recognition.ts'
import { scripts } from './shell/scripts.ts'

const path = join(process.cwd(), 'test/deployments/shell/answers.json')
const answers: Readonly<Record<string, readonly string[]>> = JSON.parse(readFileSync(path, 'utf8'))

/** What is copied stands there character by character. */
function expectPlaces({ text, pieces }: PlacedText): void {
  let start = 0
  for (const { end, kind, from } of pieces) {
    if (kind === 'verbatim') expect(textAt(from.at(-1)!)).toBe(text.slice(start, end))
    start = end
  }
}

describe('what cqlsh is given by', () => {
  test.each(Object.entries(scripts))('%s', (name, script) => {
    const found = cqlInShell(wholeFile({ path: 'init.sh', text: script }))
    // Blanks at the ends are nothing to cqlsh.
    const texts = (all: readonly string[]) => all.filter(looksLikeCql).map(text => text.trim())
    expect(texts(found.map(({ text }) => text))).toEqual(texts(answers[name]!))
    for (const text of found) expectPlaces(text)
  })
})

test('what the shell expands is unknown, the rest is there', () => {
  const script =
    "cqlsh <<EOF\nCREATE KEYSPACE a WITH replication = {'class': 'SimpleStrategy', 'replication_factor': $RF};\nEOF\n"
  const [found] = cqlInShell(wholeFile({ path: 'init.sh', text: script }))
  expect(found?.text).toContain("'replication_factor': $RF}")
})
