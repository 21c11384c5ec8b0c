/**
 * Tests CQL extraction from shell scripts against what cqlsh really receives, and checks the origin of every character.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { findCqlInArgv, findCqlInShell } from '../../../server/src/core/deployments/embedded-cql/cql-in-shell.ts'
import { type MappedText, mapWholeFile } from '../../../server/src/core/source/mapped-text.ts'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { looksLikeCql } from '../../../server/src/core/syntax/cql/detection.ts'
import { cqlshScripts } from '../../conformance/deployments/shell/scripts.ts'

const path = join(process.cwd(), 'test/conformance/deployments/shell/answers.json')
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

describe('shell variables', () => {
  const drop = 'cqlsh -e "DROP KEYSPACE $KEYSPACE;"\n'
  const toMapped = (text: string) => mapWholeFile({ path: 'init.sh', text })
  const extract = (script: string) => findCqlInShell(toMapped(script))[0]!

  test.each([
    `KEYSPACE=shop\n${drop}`,
    `export KEYSPACE="shop" # the name\n${drop}`,
    `source lib.sh\nKEYSPACE=shop\n${drop}`,
    "KEYSPACE='shop'\ncqlsh <<EOF\nDROP KEYSPACE ${KEYSPACE};\nEOF\n",
    "KEYSPACE=shop\ncqlsh -e 'DROP KEYSPACE '$KEYSPACE';'\n",
  ])('expands the constant in %j', script => {
    expect(extract(script).text.trim()).toBe('DROP KEYSPACE shop;')
    expectOrigins(extract(script))
  })

  test.each([
    `KEYSPACE=shop\n[ -n "$1" ] && KEYSPACE=$1\n${drop}`,
    `if test -f prod; then\n  KEYSPACE=shop\nfi\n${drop}`,
    `if [ -z "$KEYSPACE" ]; then\nKEYSPACE=shop\nfi\n${drop}`,
    `KEYSPACE=shop\nread -r KEYSPACE\n${drop}`,
    `KEYSPACE=shop\n. ./settings\n${drop}`,
    `KEYSPACE=shop true\n${drop}`,
    `KEYSPACE=\${NAME:-shop}\n${drop}`,
    "KEYSPACE=shop\ncqlsh <<'EOF'\nDROP KEYSPACE $KEYSPACE;\nEOF\n",
    "KEYSPACE=shop\ncqlsh -e 'DROP KEYSPACE $KEYSPACE;'\n",
  ])('keeps the variable in %j', script => {
    expect(extract(script).text.trim()).toBe('DROP KEYSPACE $KEYSPACE;')
  })

  test('never expands a password', () => {
    const script = `X=hunter2\ncqlsh -e "DROP KEYSPACE a; ALTER ROLE a WITH PASSWORD = '$X';"\n`
    expect(extract(script).text).not.toContain('hunter2')
  })

  test("expands a container's variable in a shell, but not in the arguments of cqlsh", () => {
    const environment = new Map([['KEYSPACE', { value: toMapped('shop') }]])
    const run = (...argv: readonly string[]) => findCqlInArgv(argv.map(toMapped), environment)[0]?.text
    expect(run('bash', '-c', drop)).toBe('DROP KEYSPACE shop;')
    expect(run('cqlsh', '-e', 'DROP KEYSPACE $KEYSPACE;')).toBe('DROP KEYSPACE $KEYSPACE;')
  })
})
