/** Tests the assertion that a keyspace is stored only in some datacenters, and that no advice contradicts it. */
import { describe, expect, test } from 'vitest'
import { getCompletions } from '../../../server/src/core/editor/completion.ts'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { checkFixture, runOnFixture } from '../../support/run-fixture.ts'
import { readSampleFiles } from '../plans/plan-fixtures.ts'

const topology = (factors: string) => `{'class': 'NetworkTopologyStrategy', ${factors}}`
const simple = "{'class': 'SimpleStrategy', 'replication_factor': 3}"
const expanded = topology("'replication_factor': 3")
const schema = (map: string) => `#- schema.cql\nCREATE KEYSPACE customers WITH replication = ${map};\n`
const asserting = (text = 'customers is stored only in dc1 and dc2', rest = '') =>
  `#- foretell.yaml\ncassandra: "5.0"\nassertions:\n  - ${text}\n${rest}\n`
const threeSites = '#- cluster: 3x3\n'

async function judge(fixture: string): Promise<string> {
  const { findings } = await checkFixture(fixture)
  return findings
    .filter(({ rule }) => /^assertions|foretell-unreadable/.test(rule))
    .map(({ severity, headline }) => `${severity} ${headline}`)
    .join('\n')
}

describe('the assertion', () => {
  test.each([
    [threeSites, topology("'dc1': 3, 'dc2': 3"), /^$/],
    [threeSites, topology("'dc1': 3, 'dc3': 0"), /^$/],
    [threeSites, topology("'replication_factor': 3, 'dc3': 0"), /^$/],
    [threeSites, topology("'dc1': 3, 'dc3': 1"), /^error .* because 1 replica is in dc3$/],
    [threeSites, topology("'dc3': 3"), /^error .* because 3 replicas are in dc3$/],
    [threeSites, expanded, /^error .* because 3 replicas are in dc3$/],
    [threeSites, simple, /^error .* SimpleStrategy also puts replicas in dc3$/],
    [threeSites, topology("'dc1': 3, 'dc3': {{ rf }}"), /^info .* cannot be checked$/],
    ['#- cluster: 2x3\n', simple, /^$/],
    ['#- cluster: 2x3\n', expanded, /^$/],
    [`${threeSites}#- removed: dc3\n`, simple, /^info .* cannot be checked$/],
    [`${threeSites}#- removed: dc3\n`, topology("'dc1': 3"), /^$/],
    ['', topology("'dc1': 3"), /^$/],
    ['', topology("'dc1': 3, 'dc3': 3"), /^error .* because 3 replicas are in dc3$/],
    ['', topology("'dc3': 1"), /^error .* because 1 replica is in dc3$/],
    ['', topology("'dc1': 3, '{{ other }}': 3"), /^info .* cannot be checked$/],
    ['', topology("'{{ dc }}': 3"), /^info .* cannot be checked$/],
    ['', topology("'dc1': 3, 'dc3': {{ rf }}"), /^info .* cannot be checked$/],
    ['', simple, /^info .* cannot be checked$/],
    ['', expanded, /^info .* cannot be checked$/],
  ])('judges %j with %s', async (nodes, map, pattern) => {
    expect(await judge(nodes + schema(map) + asserting())).toMatch(pattern)
  })

  test.each([
    ['every keyspace is stored only in dc1', /^error .* 3 replicas are in dc2$/],
    ['keyspace customers IS STORED ONLY IN datacenters dc1, dc2, and dc3', /^$/],
    ['custmers is stored only in dc1 and dc2', /^error There is no keyspace/],
    ['customers is stored only in dc1 and dc2 and rome', /^error There is no datacenter/],
    ['customers is stored in dc1', /cannot be parsed/],
    ['customers is stored only in', /cannot be parsed/],
    ['customers QUORUM is stored only in dc1', /cannot be parsed/],
  ])('reads "%s"', async (text, pattern) => {
    expect(await judge(threeSites + schema(topology("'dc1': 3, 'dc2': 3")) + asserting(text))).toMatch(pattern)
  })

  test('is undecided if a later statement cannot be read', async () => {
    const broken = "ALTER KEYSPACE customers WITH replication = {'class': 'NetworkTopologyStrategy' 'dc3': 3};\n"
    expect(await judge(threeSites + schema(topology("'dc1': 3")) + broken + asserting())).toMatch(/cannot be checked$/)
  })

  test('fails if present output shows the replicas, and is undecided if found output does', async () => {
    const saved = `#- describecluster.txt
Cluster Information:
\tName: prod
\tSnitch: org.apache.cassandra.locator.GossipingPropertyFileSnitch
\tPartitioner: org.apache.cassandra.dht.Murmur3Partitioner
Keyspaces:
\tcustomers -> Replication class: NetworkTopologyStrategy {dc1=3, dc3=2}
`
    const files = threeSites + schema(topology("'dc1': 3")) + saved + asserting()
    expect(await judge(files)).toMatch(/^info .* cannot be checked$/)

    const { findings } = buildSnapshot(parseFixture(files.replace('describecluster.txt', '$& (just saved)')))
    expect(findings.find(finding => finding.rule === 'assertions/failed')?.headline).toMatch(/2 replicas are in dc3$/)
  })

  test('does not apply to a container for developers', async () => {
    const container = '#- compose.yaml\nservices:\n  db:\n    image: cassandra:5.0\n'
    expect(await judge(container + schema(topology("'datacenter1': 1")) + asserting())).not.toContain('failed')
  })

  test.each([threeSites, ''])('stops an edit in diff, with the nodes %j', async nodes => {
    const edit = (before: string, after: string, text?: string) =>
      runOnFixture(
        'diff --base base new',
        `${nodes}${schema(topology(before))}${asserting(text)}#- edit\n${schema(topology(after))}`,
      )
    const { status, output } = await edit("'dc1': 3, 'dc2': 3", "'dc1': 3, 'dc2': 3, 'dc3': 3")
    expect([status, output]).toEqual([1, expect.stringContaining('3 replicas are in dc3')])
    expect(output).not.toMatch(/rebuild|foretell plan/)
    const further = await edit("'dc1': 3, 'dc2': 3", "'dc1': 3, 'dc2': 3, 'dc3': 3", 'customers is stored only in dc1')
    expect(further.status).toBe(1)
  })

  test.each([threeSites, ''])('has a hover and completion, with the nodes %j', nodes => {
    const at = (text: string) => {
      const fixture = parseFixture(nodes + schema(topology("'dc1': 3, 'dc2': 3")) + asserting(text))
      return [buildSnapshot(fixture), 'foretell.yaml', fixture.cursor!.offset] as const
    }
    const complete = (text: string) => getCompletions(...at(`${text} $0`)).map(({ label }) => label)
    expect(getHover(...at('customers is sto$0red only in dc1 and dc2'))?.markdown).toBe(
      '**Assertion passed.** This covers replicas, not backups, hints or clients elsewhere.',
    )
    expect(getHover(...at('customers is sto$0red only in dc1'))?.markdown).toContain('3 replicas are in dc2')
    expect(complete('customers')).toContain('is')
    expect(complete('customers QUORUM')).not.toContain('is')
    expect(complete('customers is')).toEqual(['stored'])
    expect(complete('customers is stored only in dc1 and')).toContain('dc2')
  })
})

describe('no fix, remedy or plan adds a replica elsewhere', () => {
  const inTwo = schema(topology("'dc1': 3, 'dc2': 3"))
  const client = `#- app/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.3.11:9042", "10.20.3.12:9042"]
  basic.session-keyspace = customers
  basic.load-balancing-policy.local-datacenter = dc3
  basic.request.consistency = LOCAL_QUORUM
}
`
  const quorum = '  - customers QUORUM from dc1 survives any 1 datacenter'
  const failover = 'workloads: [{ keyspace: customers, clients: [dc1], failover: [dc2] }]'

  /** The fixes, remedies and help that would give the keyspace replicas in dc3. */
  async function listAdditions(fixture: string): Promise<readonly string[]> {
    const findings = (await checkFixture(fixture)).findings.filter(({ message }) => !message.includes('system_auth'))
    return findings.flatMap(({ fixes, remedies = [], help }) => [
      ...fixes.flatMap(({ edits }) => edits.map(({ newText }) => newText)).filter(text => text.includes("'dc3'")),
      ...remedies.map(({ title }) => title).filter(title => title.includes('dc3')),
      ...(/--dc \S*dc3|Add replicas in (?:datacenter )?dc3|plan change-strategy/.test(help) ? [help] : []),
    ])
  }

  test.each([
    ['a datacenter that is left out', threeSites + inTwo, ''],
    ['a misspelled name', threeSites + schema(topology("'dc1': 3, 'dc2': 3, 'DC3': 3")), ''],
    ['SimpleStrategy', threeSites + schema(simple), ''],
    ['replication_factor', threeSites + schema(expanded), ''],
    ['a client without replicas', threeSites + inTwo + client, ''],
    [
      'a workload without replicas',
      threeSites + inTwo,
      'workloads: [{ keyspace: customers, read: LOCAL_ONE, clients: [dc3] }]',
    ],
    ['a quorum that needs a third datacenter', threeSites + inTwo, `${quorum}\n${failover}`],
    ['a quorum that needs a new datacenter', `#- cluster: 2x3\n${inTwo}`, `${quorum}\n${failover}`],
  ])('for %s', async (_, files, rest) => {
    expect(await listAdditions(files + asserting('dc1 reaches dc2', rest))).not.toEqual([])
    expect(await listAdditions(files + asserting(undefined, rest))).toEqual([])
  })

  test.each([
    ['change-factor --keyspace customers --dc dc3 --to 3', inTwo],
    ['change-strategy --keyspace customers', schema(simple)],
    ['add-datacenter --dc dc4 --new db10=10.20.4.11,r1 --keyspace customers', inTwo],
    ['remove-datacenter --dc dc1 --to dc3', schema(topology("'dc1': 3"))],
  ])('plan %s is refused', async (command, files) => {
    expect((await runOnFixture(`plan ${command}`, threeSites + files)).output).toContain('ALTER KEYSPACE customers')
    const { status, output } = await runOnFixture(`plan ${command}`, threeSites + files + asserting())
    expect([status, output]).toEqual([2, expect.stringContaining('is stored only in dc1 and dc2')])
  })

  test.each([topology("'dc1': 3, 'dc2': 3"), expanded, simple])('plan add-datacenter leaves out %s', async map => {
    const files = `#- cluster: 2x3\n${schema(map)}${asserting()}`
    const { status, output } = await runOnFixture(
      'plan add-datacenter --dc dc3 --new db7=10.20.3.11,r1 --verbose',
      files,
    )
    expect([status, output]).toEqual([0, expect.stringContaining('leaves out keyspace `customers`')])
    expect(output).not.toMatch(/KEYSPACE customers[^;]*dc3|assertions\/failed/)
  })

  test('advice within the allowed datacenters stays', async () => {
    const files = threeSites + schema(topology("'dc1': 3")) + asserting()
    const { fixes } = (await checkFixture(files)).findings.find(({ rule }) => rule.endsWith('datacenter-left-out'))!
    expect(fixes[0]?.edits[0]?.newText).toBe(", 'dc2': 3")
    const removal = threeSites + schema(topology("'dc1': 3")) + asserting('customers is stored only in dc1 and dc3')
    expect((await runOnFixture('plan remove-datacenter --dc dc1', removal)).output).toMatch(/customers[^;]*'dc3': 3/)
  })
})

test('the sample fails check and diff with a third datacenter, and keeps its keyspace out of a new one', async () => {
  const sample = readSampleFiles('residency')
    .map(({ path, text }) => `#- ${path}\n${text}`)
    .join('')
  const edit = `#- schema.cql\n${/#- schema.cql\n([^#]*)/.exec(sample)![1]!.replace("'milan': 3}", "'milan': 3, 'virginia': 3}")}`
  expect((await runOnFixture('check', sample)).status).toBe(0)
  expect((await runOnFixture('check', sample + edit)).status).toBe(1)
  expect((await runOnFixture('diff --base base new', `${sample}#- edit\n${edit}`)).status).toBe(1)
  const { output } = await runOnFixture('plan add-datacenter --dc tokyo --new db10=10.40.4.11,r1', sample)
  expect(output).toContain('ALTER KEYSPACE catalog')
  expect(output).not.toContain('ALTER KEYSPACE customers')
})
