/** Tests that a finding which an edit brings is mended in that edit, and that other advice keeps its steps. */
import { describe, expect, test } from 'vitest'
import type { Finding } from '../../../server/src/core/findings/finding.ts'
import { formatHelp, formatMessage } from '../../../server/src/core/findings/finding.ts'
import { addRemedies } from '../../../server/src/core/remedies/finding-remedies.ts'
import { createRunningNodes, formatStatus } from '../../support/saved-outputs.ts'
import { reviewFixture } from './review-fixture.ts'

const writeKeyspace = (factors: string, start = '') =>
  `#- schema.cql\n${start}CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`
const workload = '#- foretell.yaml\nworkloads:\n  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM }\n'
const writeCluster = (size: string, factors: string) => `#- cluster: ${size}\n${workload}${writeKeyspace(factors)}`

/** With the remedies that JSON and the editor add. */
const listNew = (base: string, edit: string): readonly Finding[] =>
  reviewFixture(`${base}#- edit\n${edit}`)
    .report.added.filter(({ rule }) => !rule.startsWith('change/'))
    .map(addRemedies)

const findHelp = (base: string, edit: string, rule: string) =>
  formatHelp(listNew(base, edit).find(other => other.rule === rule)!)

describe('replication', () => {
  const three = writeCluster('2x3', "'dc1': 3, 'dc2': 3")

  test.each([
    ["'dc1': 3, 'dc2': 2", 'failure/lost-with-one-node', 'Restore RF 3 in dc2 for keyspace `shop`'],
    ["'dc1': 1, 'dc2': 1", 'failure/lost-with-one-node', 'Restore RF 3 in dc1 and dc2 for keyspace `shop`'],
    ["'dc1': 3", 'replication/datacenter-left-out', 'If you do not intend this, restore RF 3 in dc2'],
    ["'dc1': 3, 'DC2': 3", 'replication/unknown-datacenter', 'dc2'],
  ])('%s needs no plan or repair', (factors, rule, help) => {
    const findings = listNew(three, writeKeyspace(factors))
    expect(formatHelp(findings.find(other => other.rule === rule)!)).toContain(help)
    for (const finding of findings) expect(formatMessage(finding)).not.toMatch(/foretell plan|nodetool/)
  })

  test('an RF above the number of nodes is lowered without a repair', () => {
    expect(findHelp(three, writeKeyspace("'dc1': 5, 'dc2': 3"), 'replication/factor-exceeds-nodes')).toBe(
      'Restore RF 3 in dc1 for keyspace `shop` before you deploy this edit',
    )
  })

  test('another strategy is taken back', () => {
    const edit =
      "#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};\n"
    expect(findHelp(three, edit, 'replication/simple-strategy')).toMatch(/^Restore NetworkTopologyStrategy/)
  })

  test('an RF that goes too far down gets the one that is enough', () => {
    expect(findHelp(writeCluster('1x5', "'dc1': 5"), writeKeyspace("'dc1': 2"), 'failure/lost-with-one-node')).toBe(
      'Write RF 3 in dc1 for keyspace `shop` before you deploy this edit',
    )
  })

  test('the first replicas of a datacenter are corrected in the edit', () => {
    const base = writeCluster('2x3', "'dc1': 3")
    expect(findHelp(base, writeKeyspace("'dc1': 3, 'dc2': 2"), 'failure/lost-with-one-node')).toMatch(
      /^Before you deploy this edit, raise [^.]*3 in dc2$/,
    )
  })

  test.each(['#- cluster: 1x3\n#- foretell.yaml\n', '#- foretell.yaml\ndatacenters:\n  dc1: { nodes: 3, racks: 3 }\n'])(
    'a failed assertion has no remedy that reverses the edit, in %j',
    cluster => {
      const base = `${cluster}assertions:\n  - shop LOCAL_QUORUM survives any 1 node\n${writeKeyspace("'dc1': 3")}`
      const failed = listNew(base, writeKeyspace("'dc1': 2")).find(({ rule }) => rule === 'assertions/failed')
      expect(formatHelp(failed!)).toMatch(/^Restore RF 3 in dc1/)
      expect(failed).not.toHaveProperty('remedies')
    },
  )

  test('a deployed RF that a new workload finds too low keeps its plan', () => {
    const base = `#- cluster: 1x3\n${writeKeyspace("'dc1': 2")}#- foretell.yaml\nworkloads:\n  - { keyspace: shop, read: ONE, write: ONE }\n`
    expect(findHelp(base, workload, 'failure/lost-with-one-node')).toContain('foretell plan change-factor')
  })

  test('a step toward a higher RF is not taken back', () => {
    const helps = listNew(writeCluster('2x3', "'dc1': 1, 'dc2': 1"), writeKeyspace("'dc1': 3, 'dc2': 2")).map(finding =>
      formatHelp(finding),
    )
    expect(helps.join()).toContain('foretell plan change-factor')
    expect(helps.join()).not.toMatch(/restore/i)
  })

  test('an edit that saved output shows as deployed keeps its plan', () => {
    const output = `#- keyspaces.txt (just saved)\ncqlsh> SELECT * FROM system_schema.keyspaces;\n\n keyspace_name | durable_writes | replication\n---------------+----------------+------------\n          shop |           True | {'class': 'org.apache.cassandra.locator.NetworkTopologyStrategy', 'dc1': '2'}\n\n(1 rows)\n`
    const helps = listNew(writeCluster('1x3', "'dc1': 3") + output, writeKeyspace("'dc1': 2")).map(finding =>
      formatHelp(finding),
    )
    expect(helps.join()).toContain('nodetool repair')
    expect(helps.join()).not.toMatch(/restore/i)
  })
})

describe('nodes', () => {
  const base = writeCluster('1x3', "'dc1': 3")

  test('a removed node is kept', () => {
    expect(findHelp(base, '#- removed: dc1/db3\n', 'replication/factor-exceeds-nodes')).toBe(
      'Keep node db3, or add another in its place before you deploy this edit',
    )
  })

  test('a removed node that is down is not brought back', () => {
    const nodes = createRunningNodes(['UN', 'UN', 'DN']).map((node, i) => ({ ...node, address: `10.20.1.1${i + 1}` }))
    const status = `#- status.txt (just saved)\n${formatStatus(nodes)}\n`
    const { text } = reviewFixture(`${base}${status}#- edit\n#- removed: dc1/db3\n`)
    expect(text).toContain('db3 is down')
    expect(text).not.toMatch(/keep node/i)
  })

  test('a node gets its rack back', () => {
    const edit = '#- dc1/db3/cassandra-rackdc.properties\ndc=dc1\nrack=r2\n'
    expect(findHelp(base, edit, 'failure/lost-with-one-rack')).toMatch(/^Restore the rack of node db3/)
  })

  test('a former seed returns without a condition', () => {
    const seeds =
      'seed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "10.20.1.11"\n'
    expect(findHelp(base, `#- dc1/*/cassandra.yaml (patch)\n${seeds}`, 'seeds/too-few')).toMatch(/^Add node db2 [^.]*$/)
  })
})

test('encryption that the edit turns off is turned on again without a plan', () => {
  const write = (mode: string) =>
    `#- */*/cassandra.yaml (patch)\nserver_encryption_options:\n  internode_encryption: ${mode}\n  keystore: /etc/cassandra/node.p12\n  keystore_password: first-word\n  truststore: /etc/cassandra/ca.p12\n  truststore_password: second-word\n`
  expect(findHelp(`#- cluster: 2x3\n${write('all')}`, write('none'), 'security/internode-plaintext')).toMatch(
    /restore `internode_encryption: all` in server_encryption_options before/i,
  )
})

describe('a keyspace that its script drops first', () => {
  const drop = 'DROP KEYSPACE IF EXISTS shop;\n'
  const review = (path: string, cluster = '') =>
    reviewFixture(
      `${cluster}${writeKeyspace("'dc1': 3", drop)}#- edit\n${writeKeyspace("'dc1': 1", drop)}`.replaceAll(
        'schema.cql',
        path,
      ),
    )

  test.each(['', '#- cluster: 1x3\n'])('has no data to move or to repair, with %j', cluster => {
    const { changes, findings, text } = review('schema.cql', cluster)
    expect({ changes, findings }).toEqual({ changes: ['keyspace-added shop'], findings: [] })
    expect(text).toContain('to 3')
    expect(text).not.toMatch(/nodetool|foretell plan/)
  })

  test('keeps its data if the script is a migration that has run', () => {
    expect(review('migrations/V1__shop.cql').changes).toContain('replication shop')
  })
})
