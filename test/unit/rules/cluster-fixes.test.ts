/** Tests the exact edits of the fixes for cluster rules, beyond the check that each fix removes its finding. */

import { expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { getFindings } from '../../support/check.ts'
import { exampleCluster } from '../../support/example-cluster.ts'

/** Formats the edits of the only finding's first fix as `file: old → new`. */
function formatFirstFix(rule: string, fixture: string): string[] {
  const findings = getFindings(rule, fixture)
  expect(findings.map(finding => finding.rule)).toEqual([rule])
  return listFixes(findings[0]!)[0]!.edits.map(
    ({ span, newText }) => `${span.file.path}: ${JSON.stringify(getSpanText(span))} → ${JSON.stringify(newText)}`,
  )
}

test('adds a second seed from another rack to every seed list', () => {
  const singleSeed = { seeds: '"10.20.1.11"' }
  expect(
    formatFirstFix(
      'seeds/too-few',
      exampleCluster('1x3', { 'dc1/db1': singleSeed, 'dc1/db2': singleSeed, 'dc1/db3': singleSeed }),
    ),
  ).toEqual([
    'dc1/db1/cassandra.yaml: "\\"10.20.1.11\\"" → "\\"10.20.1.11,10.20.1.12\\""',
    'dc1/db2/cassandra.yaml: "\\"10.20.1.11\\"" → "\\"10.20.1.11,10.20.1.12\\""',
    'dc1/db3/cassandra.yaml: "\\"10.20.1.11\\"" → "\\"10.20.1.11,10.20.1.12\\""',
  ])
})

test('adds two seeds from different racks for a datacenter without seeds', () => {
  const remoteSeed = { seeds: '"10.20.1.11"' }
  const nodes = Object.fromEntries(['dc1/db1', 'dc1/db2', 'dc2/db3', 'dc2/db4'].map(path => [path, remoteSeed]))
  expect(formatFirstFix('seeds/datacenter-without-seed', exampleCluster('2x2', nodes))[0]).toBe(
    'dc1/db1/cassandra.yaml: "\\"10.20.1.11\\"" → "\\"10.20.1.11,10.20.2.11,10.20.2.12\\""',
  )
})

test('rewrites only the seed list that differs', () => {
  expect(formatFirstFix('seeds/lists-differ', exampleCluster('1x3', { 'dc1/db3': { seeds: '"10.20.1.11"' } }))).toEqual(
    ['dc1/db3/cassandra.yaml: "\\"10.20.1.11\\"" → "\\"10.20.1.11,10.20.1.12\\""'],
  )
})

test("replaces a loopback address with the node's mesh address", () => {
  const tunnel =
    '#- dc1/db3/wg0.conf\n[Interface]\nAddress = 10.99.0.3/24\nPostUp = wg set %i private-key /etc/wireguard/key\n'
  expect(
    formatFirstFix(
      'identity/loopback-in-cluster',
      exampleCluster('1x3', { 'dc1/db3': { listen_address: 'localhost' } }, tunnel),
    ),
  ).toEqual(['dc1/db3/cassandra.yaml: "localhost" → "10.99.0.3"'])
})

test('inserts a missing rack and corrects the case of its key', () => {
  const rackdc = (text: string) => exampleCluster('1x1', {}, `#- dc1/db1/cassandra-rackdc.properties\n${text}`)
  expect(formatFirstFix('snitch/missing-dc-or-rack', rackdc('dc=dc1\n'))).toEqual([
    'dc1/db1/cassandra-rackdc.properties: "" → "rack=rack1\\n"',
  ])
  expect(formatFirstFix('snitch/missing-dc-or-rack', rackdc('dc=dc1\nRACK=r1\n'))).toEqual([
    'dc1/db1/cassandra-rackdc.properties: "RACK" → "rack"',
  ])
})

test('moves a trailing comment above its value', () => {
  const fixture = exampleCluster('1x1', {}, '#- dc1/db1/cassandra-rackdc.properties\ndc=dc1 # Berlin\nrack=r1\n')
  expect(formatFirstFix('syntax/properties-trailing-comment', fixture)).toEqual([
    'dc1/db1/cassandra-rackdc.properties: "" → "# Berlin\\n"',
    'dc1/db1/cassandra-rackdc.properties: " # Berlin" → ""',
  ])
})
