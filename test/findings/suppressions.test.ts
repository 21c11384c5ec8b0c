/** Suppressions: by comment, by foretell.yaml, with a date, by pattern; and how they police themselves. */
import { describe, expect, test } from 'vitest'
import { applyBaseline, serializeBaseline, validateBaseline } from '../../server/src/core/findings/baseline.ts'
import { buildSnapshot } from '../check.ts'
import { parseFixture } from '../fixture.ts'

const listFindings = (text: string) =>
  buildSnapshot(parseFixture(text)).findings.map(finding => `${finding.severity} ${finding.rule}`)

describe('a comment', () => {
  test('hides the line below it and no other', () => {
    expect(
      listFindings(
        '#- foretell.yaml\n# foretell: ignore syntax/foretell-unreadable it is new\nasertions: []\nnodez: {}\n',
      ),
    ).toEqual(['error syntax/foretell-unreadable'])
  })
  test('looks over further comments and empty lines', () => {
    expect(
      listFindings(
        '#- foretell.yaml\n# foretell: ignore syntax/foretell-unreadable it is new\n\n# a word\nasertions: []\n',
      ),
    ).toEqual([])
  })
  test('may stand for the whole file', () => {
    expect(
      listFindings(
        '#- foretell.yaml\n# foretell: ignore-file syntax/foretell-unreadable it is new\nasertions: []\nnodez: {}\n',
      ),
    ).toEqual([])
  })
  test('with a date counts up to that day', () => {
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
  test('needs a reason', () => {
    expect(listFindings('#- foretell.yaml\n# foretell: ignore syntax/foretell-unreadable\nasertions: []\n')).toEqual([
      'warning suppressions/without-reason',
    ])
  })
  test('that hides nothing is told', () => {
    expect(
      listFindings('#- foretell.yaml\n# foretell: ignore syntax/foretell-unreadable it is new\nnodes: {}\n'),
    ).toEqual(['hint suppressions/needless'])
  })
  test('of an unknown rule is told, and only that', () => {
    expect(
      listFindings('#- foretell.yaml\n# foretell: ignore syntax/foretel-unreadable it is new\nasertions: []\n'),
    ).toEqual(['warning suppressions/unknown-rule', 'error syntax/foretell-unreadable'])
  })
  test('of a group or of everything hides no error', () => {
    for (const pattern of ['syntax', 'syntax/*', '*'])
      expect(listFindings(`#- foretell.yaml\n# foretell: ignore ${pattern} it is new\nasertions: []\n`)).toEqual([
        'warning suppressions/unknown-rule',
        'error syntax/foretell-unreadable',
      ])
  })
  test('cannot hide what polices it', () => {
    expect(
      listFindings(
        '#- foretell.yaml\n# foretell: ignore-file suppressions/needless I like it\n# foretell: ignore syntax/foretell-unreadable it is new\nnodes: {}\n',
      ),
    ).toContain('hint suppressions/needless')
  })
})

describe('foretell.yaml', () => {
  const invalidConfig = (content: string) => `#- foretell.yaml\n${content}\nasertions: []\n`
  test('turns a rule off or down', () => {
    expect(listFindings(invalidConfig('rules: { syntax/foretell-unreadable: "off" }'))).toEqual([])
    expect(listFindings(invalidConfig('rules: { syntax/foretell-unreadable: hint }'))).toEqual([
      'hint syntax/foretell-unreadable',
    ])
    expect(listFindings(invalidConfig('rules: { syntax/foretel-unreadable: hint }'))).toEqual([
      'warning suppressions/unknown-rule',
      'error syntax/foretell-unreadable',
    ])
  })
  test('suppresses everywhere, or by entity', () => {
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
  test('knows what it was written from, line by line', () => {
    const text = serializeBaseline(findings)
    const { shown, unused } = applyBaseline(findings, { path: 'b.json', text })
    expect({ shown, needless: unused }).toEqual({ shown: [], needless: [] })
    expect(JSON.parse(text).findings).toHaveLength(2)
  })
  test('tells which entries know nothing any more, at their line', () => {
    const file = { path: 'b.json', text: serializeBaseline(findings) }
    const { unused } = applyBaseline(findings.slice(1), file)
    expect(unused).toHaveLength(1)
    expect(file.text.slice(unused[0]!.span.start, unused[0]!.span.end)).toContain('syntax/foretell-unreadable')
  })
  test('that is none is refused, and hides nothing', () => {
    expect(validateBaseline('[]')).toBeDefined()
    expect(validateBaseline('{')).toBeDefined()
    expect(validateBaseline('{"version":1,"findings":[]}')).toContain('earlier version')
    expect(validateBaseline('{"version":3,"findings":[]}')).toBeDefined()
    expect(validateBaseline(serializeBaseline([]))).toBeUndefined()
    expect(applyBaseline(findings, { path: 'b.json', text: 'null' }).shown).toHaveLength(2)
  })
})
