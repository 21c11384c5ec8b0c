/**
 * Tests that one root cause yields one finding with all its occurrences. Grouping must not drop an occurrence or merge
 * separate problems.
 */

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { getQuickFixes } from '../../../server/src/core/editor/quick-fix.ts'
import { expandOccurrences, listFixes } from '../../../server/src/core/findings/finding.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { buildSnapshot } from '../../support/check.ts'
import { exampleCluster } from '../../support/example-cluster.ts'
import { exampleMesh } from '../../support/example-mesh.ts'
import { parseFixture } from '../../support/fixture.ts'
import { wordFinding } from '../../support/worded-finding.ts'

const analyze = (text: string) => buildSnapshot(parseFixture(text))
const listOccurrencePaths = ({ findings }: Snapshot, rule: string) =>
  findings
    .filter(finding => finding.rule === rule)
    .map(({ occurrences }) => occurrences.map(({ span }) => span.file.path))

const nodes = ['dc1/db1', 'dc1/db2', 'dc1/db3', 'dc1/db4']

const unknownRuleComment = '# foretell: ignore identity/none because\n'

describe('grouping by cause', () => {
  test('reports a typo on all nodes once, with a fix for all of them', () => {
    const typo = { concurrent_reeds: '32' }
    const snapshot = analyze(exampleCluster('1x4', Object.fromEntries(nodes.map(node => [node, typo]))))
    const typoFindings = snapshot.findings.filter(({ rule }) => rule === 'settings/unknown-key')
    expect(typoFindings).toHaveLength(1)
    const { edits } = listFixes(typoFindings[0]!)[0]!
    const fixedTexts = edits
      .map(({ span }) => applyEdits(span.file, edits))
      .filter(text => !text.includes('concurrent_reeds'))
    expect(fixedTexts).toHaveLength(4)
  })

  test('offers quick fixes for one occurrence and for all occurrences', () => {
    const typo = { concurrent_reeds: '32' }
    const snapshot = analyze(exampleCluster('1x2', { 'dc1/db1': typo, 'dc1/db2': typo }))
    const fileFindings = snapshot
      .getFileFindings('dc1/db2/cassandra.yaml')
      .filter(({ rule }) => rule === 'settings/unknown-key')
    const quickFixes = getQuickFixes(fileFindings).map(({ title, edits }) => [
      title,
      edits.map(({ span }) => span.file.path),
    ])
    expect(quickFixes.slice(0, 2)).toEqual([
      ['Rename to concurrent_reads', ['dc1/db2/cassandra.yaml']],
      ['Rename to concurrent_reads (all 2 occurrences)', ['dc1/db1/cassandra.yaml', 'dc1/db2/cassandra.yaml']],
    ])
  })

  test('groups only within a file in isolated mode', () => {
    const files = ['a', 'b'].map(
      folder => `#- ${folder}/cassandra-rackdc.properties\n${unknownRuleComment}${unknownRuleComment}dc=dc1\n`,
    )
    const { findings } = buildSnapshot({ ...parseFixture(files.join('')), isolated: true })
    const unknownRuleFindings = findings.filter(({ rule }) => rule === 'suppressions/unknown-rule')
    expect(
      unknownRuleFindings.map(({ occurrences }) => occurrences.map(({ span }) => span.file.path[0]).join('')),
    ).toEqual(['aa', 'bb'])
  })

  test('reports one finding for a host that no other host lists as a peer', () => {
    const otherHosts = { 2: {}, 3: {}, 4: {} }
    const text = exampleMesh(4, Object.fromEntries(Object.keys(otherHosts).map(n => [n, { peers: { 1: undefined } }])))
    const findings = analyze(text).findings.filter(({ rule }) => rule === 'mesh/one-sided-peer')
    // Each of the three has a place in both files.
    expect(findings.map(({ occurrences }) => occurrences.length)).toEqual([6])
    expect(findings[0]!.id).toMatch(/:(?:\w+\/)?db1$/)
  })

  test('keeps findings with different messages separate', () => {
    const differentValues = exampleCluster('1x4', {
      'dc1/db1': { concurrent_reads: 'many' },
      'dc1/db2': { concurrent_reads: 'some' },
    })
    expect(listOccurrencePaths(analyze(differentValues), 'settings/wrong-type')).toHaveLength(2)
  })

  test('a suppression comment hides only its own occurrence', () => {
    const typo = { concurrent_reeds: '32' }
    const text = exampleCluster('1x2', { 'dc1/db1': typo, 'dc1/db2': typo })
    const comment = '# foretell: ignore settings/unknown-key it goes with the next release\n'
    const parts = text.split('concurrent_reeds')
    const suppressedOnOneNode = `${parts[0]}concurrent_reeds${parts[1]!.replace(/$/, comment)}concurrent_reeds${parts[2]}`
    const snapshot = analyze(suppressedOnOneNode)
    expect(listOccurrencePaths(snapshot, 'settings/unknown-key')).toHaveLength(1)
    expect(listOccurrencePaths(snapshot, 'settings/unknown-key')[0]).toHaveLength(1)
    expect(listOccurrencePaths(snapshot, 'suppressions/needless')).toEqual([])
  })
})

test('grouping drops no occurrence: files have the same findings together as alone', () => {
  const settings = ['concurrent_reeds: 32', 'concurrent_reads: many', 'commitlog_sync: never', 'num_tokenz: 16', '']
  const files = fc.array(fc.subarray(settings), { minLength: 1, maxLength: 5 })
  fc.assert(
    fc.property(files, contents => {
      const text = contents.map((lines, i) => `#- n${i}/cassandra.yaml\ncluster_name: a\n${lines.join('\n')}\n`)
      const formatOccurrences = (snapshot: Snapshot) =>
        snapshot.findings
          .flatMap(expandOccurrences)
          .filter(({ rule }) => rule.startsWith('settings/'))
          .map(wordFinding)
          // The help for a missing setting depends on the values that the other files offer.
          .map(
            ({ rule, span, headline, detail, help }) =>
              `${span.file.path}:${span.start} ${rule} ${headline} ${detail} ${rule === 'settings/missing-key' ? '' : help}`,
          )
      const together = formatOccurrences(analyze(text.join('')))
      expect([...new Set(together)]).toHaveLength(together.length)
      expect(together.sort()).toEqual(text.flatMap(fileText => formatOccurrences(analyze(fileText))).sort())
    }),
    { numRuns: 60 },
  )
})
