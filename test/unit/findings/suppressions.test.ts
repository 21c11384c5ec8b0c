/**
 * Tests suppressions (in comments and foretell.yaml, with expiry dates and patterns) and the rules that check
 * suppressions.
 */
import { describe, expect, test } from 'vitest'
import {
  applyBaseline,
  serializeBaseline,
  validateBaseline,
} from '../../../server/src/core/findings/stored/baseline.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const listFindings = (text: string) =>
  buildSnapshot(parseFixture(text)).findings.map(finding => `${finding.severity} ${finding.rule}`)

describe('a suppression comment', () => {
  test('applies only to the next line', () => {
    expect(
      listFindings(
        '#- foretell.yaml\n# foretell: ignore syntax/foretell-unreadable it is new\nasertions: []\nnodez: {}\n',
      ),
    ).toEqual(['error syntax/foretell-unreadable'])
  })
  test('skips other comments and blank lines', () => {
    expect(
      listFindings(
        '#- foretell.yaml\n# foretell: ignore syntax/foretell-unreadable it is new\n\n# a word\nasertions: []\n',
      ),
    ).toEqual([])
  })
  test('can apply to the whole file', () => {
    expect(
      listFindings(
        '#- foretell.yaml\n# foretell: ignore-file syntax/foretell-unreadable it is new\nasertions: []\nnodez: {}\n',
      ),
    ).toEqual([])
  })
  test('applies up to and including its expiry date', () => {
    const listFindingsOnDate = (date: string) =>
      listFindings(
        `#- today: ${date}\n#- foretell.yaml\n# foretell: ignore syntax/foretell-unreadable until 2027-01-31 it is new\nasertions: []\n`,
      )
    expect(listFindingsOnDate('2027-01-31')).toEqual([])
    expect(listFindingsOnDate('2027-02-01')).toEqual([
      'warning suppressions/expired',
      'error syntax/foretell-unreadable',
    ])
  })
  test('requires a reason', () => {
    expect(listFindings('#- foretell.yaml\n# foretell: ignore syntax/foretell-unreadable\nasertions: []\n')).toEqual([
      'warning suppressions/without-reason',
    ])
  })
  test('is reported if it suppresses nothing', () => {
    expect(
      listFindings('#- foretell.yaml\n# foretell: ignore syntax/foretell-unreadable it is new\nnodes: {}\n'),
    ).toEqual(['hint suppressions/needless'])
  })
  test('is reported only as unknown if its rule does not exist', () => {
    expect(
      listFindings('#- foretell.yaml\n# foretell: ignore syntax/foretel-unreadable it is new\nasertions: []\n'),
    ).toEqual(['warning suppressions/unknown-rule', 'error syntax/foretell-unreadable'])
  })
  test('cannot suppress an error by group or wildcard', () => {
    for (const pattern of ['syntax', 'syntax/*', '*'])
      expect(listFindings(`#- foretell.yaml\n# foretell: ignore ${pattern} it is new\nasertions: []\n`)).toEqual([
        'warning suppressions/unknown-rule',
        'error syntax/foretell-unreadable',
      ])
  })
  test('cannot suppress the rules that check suppressions', () => {
    expect(
      listFindings(
        '#- foretell.yaml\n# foretell: ignore-file suppressions/needless I like it\n# foretell: ignore syntax/foretell-unreadable it is new\nnodes: {}\n',
      ),
    ).toContain('hint suppressions/needless')
  })
})

describe('foretell.yaml', () => {
  const invalidConfig = (content: string) => `#- foretell.yaml\n${content}\nasertions: []\n`
  test('turns a rule off or lowers its severity', () => {
    expect(listFindings(invalidConfig('rules: { syntax/foretell-unreadable: "off" }'))).toEqual([])
    expect(listFindings(invalidConfig('rules: { syntax/foretell-unreadable: hint }'))).toEqual([
      'hint syntax/foretell-unreadable',
    ])
    expect(listFindings(invalidConfig('rules: { syntax/foretel-unreadable: hint }'))).toEqual([
      'warning suppressions/unknown-rule',
      'error syntax/foretell-unreadable',
    ])
  })
  test('suppresses a rule everywhere or by entity', () => {
    expect(listFindings(invalidConfig('suppress: [{ rule: syntax/foretell-unreadable, reason: new }]'))).toEqual([])
    expect(
      listFindings(invalidConfig('suppress: [{ rule: syntax/foretell-unreadable, entity: db9, reason: new }]')),
    ).toEqual(['hint suppressions/needless', 'error syntax/foretell-unreadable'])
    expect(listFindings(invalidConfig('suppress: [{ rule: syntax/foretell-unreadable }]'))).toEqual([
      'warning suppressions/without-reason',
    ])
  })
})

describe('a baseline', () => {
  const findings = buildSnapshot(parseFixture('#- foretell.yaml\nasertions: []\nnodez: {}\n')).findings
  test('hides all findings that it was written from', () => {
    const text = serializeBaseline(findings)
    const { shown, unused } = applyBaseline(findings, { path: 'b.json', text })
    expect({ shown, needless: unused }).toEqual({ shown: [], needless: [] })
    expect(JSON.parse(text).findings).toHaveLength(2)
  })
  test('reports unused entries at their lines', () => {
    const file = { path: 'b.json', text: serializeBaseline(findings) }
    const { unused } = applyBaseline(findings.slice(1), file)
    expect(unused).toHaveLength(1)
    expect(file.text.slice(unused[0]!.span.start, unused[0]!.span.end)).toContain('syntax/foretell-unreadable')
  })
  test('is rejected and hides nothing if it is invalid', () => {
    expect(validateBaseline('[]')).toBeDefined()
    expect(validateBaseline('{')).toBeDefined()
    expect(validateBaseline('{"version":3,"findings":[]}')).toBeDefined()
    expect(validateBaseline(serializeBaseline([]))).toBeUndefined()
    expect(applyBaseline(findings, { path: 'b.json', text: 'null' }).shown).toHaveLength(2)
  })
})

describe.each([
  ['drift/differs-in-datacenter', 'concurrent_writes: 256'],
  ['drift/differs-in-cluster', 'paxos_variant: v2'],
])('%s on two nodes', (rule, line) => {
  const listDrift = (second: string, config = '') =>
    listFindings(`#- cluster: 1x6
#- dc1/db5/cassandra.yaml (patch)
${line}
#- dc1/db6/cassandra.yaml (patch)
${second}
${config}`).filter(finding => /drift|suppressions/.test(finding))

  test('is covered by a suppression on the one that is not marked', () => {
    expect(listDrift(line)).toEqual([expect.stringContaining(rule)])
    expect(listDrift(`row_cache_size: 0MiB\n# foretell: ignore ${rule} larger machine\n${line}`)).toEqual([])
    expect(
      listDrift(line, `#- foretell.yaml\nsuppress:\n  - { rule: ${rule}, entity: db6, reason: larger }\n`),
    ).toEqual([])
  })
})
