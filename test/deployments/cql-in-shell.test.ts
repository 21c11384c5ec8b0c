/**
 * Tests CQL extraction from shell scripts against what cqlsh really receives, and checks the origin of every character.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { findCqlInShell } from '../../server/src/core/deployments/embedded-cql/cql-in-shell.ts'
import { type MappedText, mapWholeFile } from '../../server/src/core/source/mapped-text.ts'
import { getSpanText } from '../../server/src/core/source/span.ts'
import { looksLikeCql } from '../../server/src/core/syntax/cql/detection.ts'
import { cqlshScripts } from './shell/scripts.ts'

const path = join(process.cwd(), 'test/deployments/shell/answers.json')
const recordedInputs: Readonly<Record<string, readonly string[]>> = JSON.parse(readFileSync(path, 'utf8'))

/** Asserts that each verbatim segment equals the text at its origin. */
function expectOrigins({ text, segments }: MappedText): void {
  let start = 0
  for (const { end, kind, origins } of segments) {
    if (kind === 'verbatim') expect(getSpanText(origins.at(-1)!)).toBe(text.slice(start, end))
    start = end
  }
}

describe('extracts the CQL that cqlsh receives from', () => {
  test.each(Object.entries(cqlshScripts))('%s', (name, script) => {
    const extracted = findCqlInShell(mapWholeFile({ path: 'init.sh', text: script }))
    // cqlsh ignores leading and trailing whitespace.
    const normalize = (inputs: readonly string[]) => inputs.filter(looksLikeCql).map(text => text.trim())
    expect(normalize(extracted.map(({ text }) => text))).toEqual(normalize(recordedInputs[name]!))
    for (const text of extracted) expectOrigins(text)
  })
})

test('keeps an unknown shell variable as a placeholder in the extracted CQL', () => {
  const script =
    "cqlsh <<EOF\nCREATE KEYSPACE a WITH replication = {'class': 'SimpleStrategy', 'replication_factor': $RF};\nEOF\n"
  const [extracted] = findCqlInShell(mapWholeFile({ path: 'init.sh', text: script }))
  expect(extracted?.text).toContain("'replication_factor': $RF}")
})
