/** Keeps the table of phases in docs/internals.md true, and a finding cheap to copy. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { buildTracedSnapshot } from '../support/check.ts'
import { parseFixture } from '../support/fixture.ts'

const read = (path: string) => readFileSync(`server/src/core/${path}`, 'utf8')
const listMatches = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, name]) => name!)

const section = readFileSync('docs/internals.md', 'utf8').split('## The phases of a finding')[1]!.split('\n## ')[0]!
const rows = section.split('\n').filter(line => line.startsWith('| `'))
const listColumn = (index: number) => rows.flatMap(row => listMatches(row.split('|')[index]!, /`([\w-]+)`/g))

test('the table starts with the phases of finalizeFindings, in their order', () => {
  const source = read('workspace/checks/finalize-findings.ts')
  const body = source.split('export function finalizeFindings')[1]!.split('const getFaults')[0]!
  const own = listMatches(source, /^function (\w+)/gm)
  // In one line, the inner call runs first.
  const calls = body.split('\n').flatMap(line => listMatches(line, /(\w+)\(/g).reverse())
  const phases = calls.filter(name => own.includes(name))

  expect(phases.length).toBeGreaterThan(5)
  expect(listColumn(1).slice(0, phases.length)).toEqual(phases)
})

test('the table has the phase of each source of advice, and of each added sentence', () => {
  const advice = read('findings/advice.ts')
  const sources = listMatches(advice, /^ {2}'([\w-]+)', \/\//gm)
  const fields = listMatches(advice.split('interface Advice')[1]!.split('\n}')[0]!, /readonly (\w+)\?/g)
  const ofRule = ['editText', 'delayedPlan']

  expect(new Set(listColumn(3))).toEqual(new Set([...sources, ...fields.filter(name => !ofRule.includes(name))]))
})

test('a finding has no getter', () => {
  const service = (name: string) =>
    `  ${name}:\n    image: cassandra:5.0\n    environment: { CASSANDRA_SEEDS: a, CASSANDRA_CLUSTERNAME: shop }\n`
  const { findings } = buildTracedSnapshot(parseFixture(`#- compose.yaml\nservices:\n${service('a')}${service('b')}`))
  const fields = findings
    .flatMap(finding => [finding, finding.advice, ...finding.occurrences])
    .flatMap(object => Object.entries(Object.getOwnPropertyDescriptors(object)))

  expect(findings).not.toEqual([])
  expect(fields.filter(([, { get }]) => get).map(([name]) => name)).toEqual([])
})
