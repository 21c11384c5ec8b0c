/** Tests that completion puts the usual answer first, and that it continues in ALTER TABLE. */

import { describe, expect, test } from 'vitest'
import { getCompletions } from '../../../server/src/core/editor/completion.ts'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

function complete(text: string) {
  const fixture = parseFixture(`#- cassandra: 5.0\n${text}\n`)
  const items = getCompletions(buildSnapshot(fixture), fixture.cursor!.file.path, fixture.cursor!.offset)
  return items.toSorted((a, b) => (a.rank ?? 9) - (b.rank ?? 9) || (a.label < b.label ? -1 : 1))
}
const listLabels = (text: string) => complete(text).map(({ label }) => label)

const alone = '#- cassandra.yaml\ncluster_name: prod\nnum_tokens: 16\n'
const inCluster = (others: string, own: string) =>
  `#- cluster: 1x3\n#- dc1/*/cassandra.yaml (patch)\n${others}\n#- dc1/db1/cassandra.yaml (patch)\n${own}`

describe('cassandra.yaml', () => {
  test.each([
    ['partitioner', 'org.apache.cassandra.dht.Murmur3Partitioner', 'org.apache.cassandra.dht.ByteOrderedPartitioner'],
    ['endpoint_snitch', 'GossipingPropertyFileSnitch', 'SimpleSnitch'],
    ['authenticator', 'PasswordAuthenticator', 'AllowAllAuthenticator'],
  ])('%s starts with %s, and says why %s comes late', (key, usual, harmful) => {
    const items = complete(`${alone}${key}: $0`)
    expect(items[0]!.label).toBe(usual)
    const item = items.find(({ label }) => label === harmful)!
    expect(item.detail).toMatch(/^Avoid: /)
    expect(item.rank).toBe(items.at(-1)!.rank)
  })

  test.each([
    ['endpoint_snitch', 'Ec2Snitch', 'Ec2Snitch'],
    ['endpoint_snitch', 'org.apache.cassandra.locator.Ec2Snitch', 'Ec2Snitch'],
    ['partitioner', 'RandomPartitioner', 'org.apache.cassandra.dht.RandomPartitioner'],
    ['num_tokens', '4', '4'],
    ['max_hint_window', '6h', '6h'],
    ['internode_compression', 'none', 'none'],
  ])('%s starts with %s if the other nodes have that', (key, value, label) => {
    const items = complete(inCluster(`${key}: ${value}`, `${key}: $0`))
    expect(items[0]).toMatchObject({ label, detail: 'used by 2 other nodes' })
    expect(items.filter(item => item.label === label)).toHaveLength(1)
  })

  test('copies neither a secret nor a token from another node', () => {
    const block = 'server_encryption_options:\n  keystore_password:'
    expect(listLabels(inCluster(`${block} hunter2`, `${block} $0`))).toEqual([])
    expect(listLabels(inCluster('initial_token: 42', 'initial_token: $0'))).toEqual([])
  })

  test('an empty file starts with the required settings', () => {
    const required = ['commitlog_sync', 'endpoint_snitch', 'partitioner', 'seed_provider']
    expect(listLabels('#- cassandra.yaml\n$0').slice(0, 4)).toEqual(required)
    expect(listLabels(`${alone}partit$0`).find(label => label.startsWith('partit'))).toBe('partitioner')
  })

  test.each(['', '# To do'])('the fix of the empty file "%s" makes it start', text => {
    const snapshot = buildSnapshot({
      ...parseFixture('#- cassandra: 5.0\n'),
      files: [{ path: 'cassandra.yaml', text }],
    })
    const [fix] = listFixes(snapshot.findings.find(({ rule }) => rule === 'settings/missing-key')!)
    const fixed = snapshot.withTexts(new Map([['cassandra.yaml', applyEdits(fix!.edits[0]!.span.file, fix!.edits)]]))
    expect(fixed.findings.filter(({ severity }) => severity === 'error')).toEqual([])
  })
})

const schema = `#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.users (id uuid PRIMARY KEY, email text, age int);
`

test.each([
  ['#- cluster: 2x3\n#- dc2/db5/cassandra-rackdc.properties\ndc=dcc$0\nrack=r2', ['dc1', 'dc2']],
  ['#- cluster: 2x3\n#- dc2/db5/cassandra-rackdc.properties\ndc=dc2$0\nrack=r2', ['dc1', 'dc2']],
  ['#- cluster: 1x3\n#- dc1/db2/cassandra-rackdc.properties\ndc=dc1\nrack=r$0', ['r1', 'r3']],
  ['#- cluster: 1x3\n#- dc1/db2/cassandra.yaml (patch)\nlisten_address: 10.20.1.9$0', ['10.20.1.12']],
  [`${schema}ALTER TABLE shop.us$0`, ['users']],
  [`${schema}ALTER KEYSPACE sh$0`, ['shop']],
])('a name that exists only because it is being typed is no suggestion: %#', (text, expected) => {
  expect(listLabels(text)).toEqual(expected)
})

describe.each(['', '#- 002_change.cql\n'])('ALTER TABLE, in the schema or in a migration (%#)', file => {
  test.each([
    ['shop.users $0', ['ADD', 'DROP', 'WITH', 'RENAME', 'ALTER']],
    ['IF EXISTS shop.users D$0', ['ADD', 'DROP', 'WITH', 'RENAME', 'ALTER']],
    ['shop.users ADD $0', ['name type', 'IF NOT EXISTS']],
    ['shop.users DROP $0', ['IF EXISTS', 'email', 'age']],
    ['shop.users DROP email$0;', ['email', 'age']],
    ['shop.users DROP IF EXISTS e$0', ['email', 'age']],
    ['shop.users DROP (email, $0', ['age']],
    ['shop.users DROP email $0', []],
    ['shop.users RENAME $0', ['IF EXISTS', 'id']],
    ['shop.users RENAME id $0', ['TO']],
    ['shop.users ADD phone text $0', ['STATIC', 'MASKED WITH']],
    ['shop.missing DROP $0', ['IF EXISTS']],
  ])('%s', (rest, expected) => {
    expect(listLabels(`${schema}${file}ALTER TABLE ${rest}`)).toEqual(expected)
  })

  test.each([
    ['ADD phone $0', 'text'],
    ['ADD IF NOT EXISTS phone $0', 'text'],
    ['ADD (phone text, born $0', 'date'],
    ['ADD tags map<text, $0', 'int'],
    ['WITH $0', 'gc_grace_seconds'],
  ])('%s offers %s', (rest, label) => {
    expect(listLabels(`${schema}${file}ALTER TABLE shop.users ${rest}`)).toContain(label)
  })
})
