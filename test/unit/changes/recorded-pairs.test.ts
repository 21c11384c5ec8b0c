/**
 * Tests the effect of an edit on a cluster against recorded pairs of revisions: findings, failure tolerance and moved
 * data.
 */
import { describe, expect, test } from 'vitest'
import pairs from '../../conformance/changes/pairs.json' with { type: 'json' }
import { wordFinding } from '../../support/worded-finding.ts'
import { applyRecordedEdit, compareRecordedRevisions } from './recorded-edits.ts'

interface ExpectedFinding {
  readonly rule?: string
  readonly anyOf?: readonly string[]
  readonly file?: string
  readonly files?: readonly string[]
  readonly severity?: string
  readonly contains?: string
}

interface RecordedPair {
  readonly name: string
  readonly before: string
  readonly edit: Readonly<Record<string, string | null>>
  readonly must?: readonly ExpectedFinding[]
  readonly mustNot?: readonly string[]
  readonly isHealthy: boolean
  readonly resilience?: readonly (readonly (string | number | null)[])[]
  readonly moved?: readonly {
    readonly keyspace: string
    readonly ringShare: number | null
    readonly copies: number | null
  }[]
}

describe.each((pairs as readonly RecordedPair[]).map(pair => [pair.name, pair] as const))('%s', (_, pair) => {
  const { before, after } = applyRecordedEdit(pair.before, pair.edit)
  const report = compareRecordedRevisions(before, after)
  const findings = report.added.map(wordFinding).map(({ rule, severity, message, occurrences }) => ({
    rule,
    severity,
    message,
    files: occurrences.map(({ span }) => span.file.path),
  }))

  test('reports the expected findings and no false positives', () => {
    const isReported = ({
      rule,
      anyOf = [rule!],
      file,
      files = file ? [file] : undefined,
      severity,
      contains = '',
    }: ExpectedFinding) =>
      findings.some(
        finding =>
          anyOf.includes(finding.rule) &&
          (severity ?? finding.severity) === finding.severity &&
          (!files || finding.files.some(path => files.includes(path))) &&
          finding.message.toLowerCase().includes(contains.toLowerCase()),
      )
    expect((pair.must ?? []).filter(expected => !isReported(expected))).toEqual([])
    const isForbidden = (rule: string) =>
      (pair.mustNot ?? []).some(pattern =>
        pattern.endsWith('*') ? rule.startsWith(pattern.slice(0, -1)) : rule === pattern,
      )
    const isErrorOrWarning = (severity: string) => severity === 'error' || severity === 'warning'
    expect(
      findings.filter(finding => isForbidden(finding.rule) || (pair.isHealthy && isErrorOrWarning(finding.severity))),
    ).toEqual([])
  })

  test('computes the change in failure tolerance and the amount of moved data', () => {
    const rows = new Map(
      report.resilience.flatMap(({ keyspace, operation, level, clientDatacenter, unit, isExact, before, after }) =>
        isExact ? [[[keyspace, operation, level, clientDatacenter, unit].join(' '), [before, after]] as const] : [],
      ),
    )
    for (const [keyspace, operation, level, client, unit, oldValue, newValue] of pair.resilience ?? []) {
      const key = [keyspace, operation, level, client, unit].join(' ')
      expect([key, rows.get(key) ?? (oldValue === newValue ? [oldValue, newValue] : undefined)]).toEqual([
        key,
        [oldValue, newValue],
      ])
    }
    for (const { keyspace, ringShare, copies } of pair.moved ?? []) {
      const movedData = report.moved.find(movement => movement.keyspace === keyspace)
      for (const [actual, expected] of [
        [movedData?.ringShare, ringShare],
        [movedData?.copies, copies],
      ])
        if (expected === null) expect(actual).toBeNull()
        else expect(actual).toBeCloseTo(expected!, 5)
    }
  })
})
