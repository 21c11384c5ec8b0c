/** A baseline hides nothing that is worse than what it recorded. */

import { describe, expect, test } from 'vitest'
import { type Finding, isErrorOrWarning } from '../../../server/src/core/findings/finding.ts'
import { applyBaseline, extendBaseline, serializeBaseline } from '../../../server/src/core/findings/stored/baseline.ts'
import { buildTracedSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const rule = 'drift/odd-one-out'
const directories = ['commitlog', 'hints', 'saved_caches', 'cdc_raw']
const writeDirectories = (parent: string, names = directories) =>
  names.map(name => `${name}_directory: ${parent}/${name}\n`).join('')

const otherDisk = writeDirectories('/mnt/nvme2')
const typo = writeDirectories('/var/lib/casandra', ['hints'])

function listFindings(linesOfDb3: string, further = ''): readonly Finding[] {
  const { findings } = buildTracedSnapshot(
    parseFixture(`#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
${writeDirectories('/var/lib/cassandra')}#- dc1/db3/cassandra.yaml (patch)
${linesOfDb3}${further}`),
  )
  return findings.filter(finding => finding.rule === rule)
}

function apply(findings: readonly Finding[], text: string) {
  const { shown, unused } = applyBaseline(findings, { path: 'known.json', text })
  return { shown: shown.map(({ severity, id }) => `${severity} ${id}`), unused: unused.length }
}

const hints = `${rule} setting:prod/db3/hints_directory`
const store = (...findings: readonly string[]) => JSON.stringify({ version: 2, findings })

describe('a baseline of four infos on one host', () => {
  const recorded = serializeBaseline(listFindings(otherDisk))

  test('lists each with its severity, in the format of version 2', () => {
    const { version, findings, upTo } = JSON.parse(recorded)
    expect([version, findings.length]).toEqual([2, 4])
    expect(upTo).toEqual(Object.fromEntries(findings.map((id: string) => [id, 'info'])))
    expect(apply(listFindings(otherDisk), recorded)).toEqual({ shown: [], unused: 0 })
  })

  test('does not cover the warning that one of them becomes, until that is recorded', () => {
    const findings = listFindings(typo)
    expect(apply(findings, recorded).shown).toEqual([`warning ${hints}`])

    const extended = extendBaseline(recorded, findings)!
    expect(apply(findings, extended).shown).toEqual([])
    expect(Object.keys(JSON.parse(extended).upTo)).toHaveLength(3)
  })

  test('does not cover that warning under the former name of the cluster', () => {
    const former = recorded.replaceAll('setting:prod/db3/', 'setting:dc1%2Fdb3%2Fcassandra.yaml/')
    expect(apply(listFindings(otherDisk), former).shown).toEqual([])
    expect(apply(listFindings(typo), former).shown).toEqual([`warning ${hints}`])
  })

  test('still covers them when foretell.yaml raises their rule', () => {
    const findings = listFindings(otherDisk, `#- foretell.yaml\nrules:\n  ${rule}: error\n`)
    expect(findings.filter(isErrorOrWarning)).toHaveLength(4)
    expect(apply(findings, recorded).shown).toEqual([])
  })
})

test('an entry without a severity covers what it did', () => {
  expect(apply(listFindings(typo), store(hints))).toEqual({ shown: [], unused: 0 })
})

describe('the pattern that 0.13.0 wrote for a host', () => {
  const pattern = `${rule} setting:prod/db3/*`

  test('covers its infos', () => {
    expect(apply(listFindings(otherDisk), store(pattern))).toEqual({ shown: [], unused: 0 })
  })

  test('covers no warning, beside the infos or after they are gone', () => {
    const others = writeDirectories('/mnt/nvme2', ['commitlog', 'saved_caches'])
    expect(apply(listFindings(others + typo), store(pattern))).toEqual({ shown: [`warning ${hints}`], unused: 0 })
    expect(apply(listFindings(typo), store(pattern))).toEqual({ shown: [`warning ${hints}`], unused: 1 })
  })

  test('covers warnings together with its numbered twin', () => {
    expect(apply(listFindings(typo), store(pattern, `${pattern} 2`))).toEqual({ shown: [], unused: 0 })
  })
})
