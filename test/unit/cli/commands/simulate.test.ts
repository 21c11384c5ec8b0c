/** Tests `foretell simulate`: its JSON contract, filter options and unknown names. */
import { describe, expect, test } from 'vitest'
import { healthyCluster } from '../../../support/fixture.ts'
import { runCommand } from '../run-command.ts'

const files = new Map([
  ...healthyCluster(2, 3),
  [
    'schema.cql',
    "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};\n",
  ] as const,
])

interface Outcome {
  keyspace: string
  operation: string
  level: string
  commitLevel?: string
  clientDatacenter: string
  verdict: string
  ring: { fraction: number; basis: string; lower: number; upper: number }
}

async function simulate(...args: string[]) {
  const result = await runCommand(['simulate', '--format', 'json', ...args], files)
  expect(result.errorOutput).toBe('')
  return JSON.parse(result.output)
}
const getOutcomes = async (...args: string[]): Promise<Outcome[]> =>
  (await simulate(...args)).clusters.flatMap((cluster: { outcomes: Outcome[] }) => cluster.outcomes)
const getVerdict = async (args: string[], operation: string, level: string, clientDatacenter: string) =>
  (await getOutcomes(...args)).find(
    outcome =>
      outcome.operation === operation && outcome.level === level && outcome.clientDatacenter === clientDatacenter,
  )?.verdict

describe('JSON output', () => {
  test('has exactly the keys of version 1', async () => {
    const report = await simulate('--lose', 'node:db1')
    expect(Object.keys(report)).toEqual(['version', 'clusters', 'meshes', 'coverage'])
    expect(report.version).toBe(1)
    const [cluster] = report.clusters
    expect(Object.keys(cluster)).toEqual([
      'cluster',
      'result',
      'headline',
      'conditions',
      'decidingAssumptions',
      'missingFacts',
      'lost',
      'outcomes',
      'says',
      'timeline',
      'unknown',
      'assuming',
      'workloads',
      'numbers',
      'links',
      'remedies',
      'remedyLimits',
    ])
    expect(cluster.lost).toEqual({ nodes: ['db1'], tunnels: [], gateways: [] })
    expect(Object.keys(cluster.outcomes[0])).toEqual([
      'keyspace',
      'operation',
      'level',
      'clientDatacenter',
      'verdict',
      'ring',
      'required',
      'dependsOnCoordinator',
      'failsWith',
      'because',
      'assuming',
    ])
    expect(Object.keys(cluster.timeline[0])).toEqual(['after', 'event', 'text'])
  })
  test('has one outcome per keyspace, datacenter, operation and allowed consistency level', async () => {
    const outcomes = await getOutcomes('--lose', 'node:db1')
    const countOutcomes = (operation: string) =>
      outcomes.filter(outcome => outcome.operation === operation && outcome.clientDatacenter === 'dc1').length
    expect([countOutcomes('read'), countOutcomes('write'), countOutcomes('lwt')]).toEqual([10, 9, 4])
    expect(outcomes.filter(outcome => outcome.operation === 'read' && outcome.level === 'ANY')).toEqual([])
  })
  test('is filtered by the options', async () => {
    const outcomes = await getOutcomes(
      '--lose',
      'dc:dc2',
      '--client-dc',
      'dc1',
      '--level',
      'each_quorum',
      '--operation',
      'write',
      '--keyspace',
      'shop',
    )
    expect(outcomes).toHaveLength(1)
    expect(outcomes[0]).toMatchObject({ verdict: 'fails', level: 'EACH_QUORUM', clientDatacenter: 'dc1' })
  })
})

describe('workloads', () => {
  const addWorkloads = (text: string) => new Map([...files, ['foretell.yaml', `workloads:\n${text}`] as const])
  const getOutputLines = async (text: string, ...args: string[]) => {
    const result = await runCommand(['simulate', ...args], addWorkloads(text), { columns: 300 })
    return result.output.replaceAll('\n      ', ' ').split('\n')
  }
  const workload = '  - { keyspace: shop, read: LOCAL_QUORUM, write: QUORUM, clients: [dc1], failover: [dc2] }\n'

  test('have results before the failure and after failover, and come first in text output', async () => {
    const result = await runCommand(['simulate', '--format', 'json', '--lose', 'dc:dc1'], addWorkloads(workload))
    const { workloads } = JSON.parse(result.output).clusters[0]
    expect(workloads).toEqual([
      {
        keyspace: 'shop',
        operation: 'write',
        level: 'QUORUM',
        clients: ['dc1'],
        failover: ['dc2'],
        before: 'survives',
        after: 'fails',
        failsWith: 'unavailable',
        says: 'Keyspace shop, clients in dc1: QUORUM writes fail, even after failover to dc2 (4 replicas needed, 3 up).',
        assuming: [],
      },
      {
        keyspace: 'shop',
        operation: 'read',
        level: 'LOCAL_QUORUM',
        clients: ['dc1'],
        failover: ['dc2'],
        before: 'survives',
        after: 'survives',
        failsWith: null,
        says: 'Keyspace shop, clients in dc1: LOCAL_QUORUM reads succeed after failover to dc2 (2 replicas needed, 3 up).',
        assuming: [],
      },
    ])
    const printed = await getOutputLines(workload, '--lose', 'dc:dc1', '--verbose')
    expect(printed[0]).toBe(
      'FAIL  With datacenter dc1 down, QUORUM writes of keyspace shop fail for clients in dc1. The clients fail over to dc2. QUORUM needs 4 of the 6 replicas, but only 3 are up.',
    )
    expect(printed.slice(1, 3)).toEqual(
      workloads.map(({ says }: { says: string }, index: number) => `${['FAIL', 'OK  '][index]}  ${says}`),
    )
  })
  test('are empty without a project config, and text output falls back to the default level', async () => {
    expect((await simulate('--lose', 'dc:dc1')).clusters[0].workloads).toEqual([])
    const { output } = await runCommand(['simulate', '--lose', 'dc:dc1'], files, { columns: 300 })
    expect(output.replaceAll('\n      ', ' ').split('\n')[0]).toBe(
      'OK    With datacenter dc1 down, LOCAL_QUORUM on keyspace shop works for clients in dc2. Clients in dc1 must connect to dc2.',
    )
    expect(output).toContain('Foretell assumed that clients use LOCAL_QUORUM.')
    expect(output).toContain('  LOCAL_QUORUM (assumed)  ●●●          2             works\n')
    expect(output).toContain('  QUORUM                  ●●●○○○       4             fails\n')
  })
  test('are marked if they fail even with all nodes up', async () => {
    const failingWorkload = '  - { keyspace: shop, read: LOCAL_QUORUM, clients: [dc2] }\n'
    const filesWithoutReplicas = new Map([
      ...addWorkloads(failingWorkload),
      ['schema.cql', files.get('schema.cql')!.replace("'dc2': 3", "'dc2': 0")] as const,
    ])
    const { output } = await runCommand(['simulate', '--lose', 'node:db1'], filesWithoutReplicas, { columns: 300 })
    expect(output.replaceAll('\n      ', ' ').split('\n')[0]).toBe(
      'FAIL  With node db1 down, LOCAL_QUORUM reads of keyspace shop fail for clients in dc2, just as with all nodes up. LOCAL_QUORUM needs 1 replica in dc2, but keyspace shop has none there. The outage breaks nothing else.',
    )
  })
})

test.each([
  ['db1', 'node:db1'],
  ['dc2', 'dc:dc2'],
  ['dc1/r2', 'rack:dc1/r2'],
])('--lose %s is short for %s', async (name, target) => {
  expect(await simulate('--lose', name)).toEqual(await simulate('--lose', target))
})

describe('verdicts with unknown tokens', () => {
  test('with RF 3, one of three racks down breaks ALL but not LOCAL_QUORUM', async () => {
    expect(await getVerdict(['--lose', 'rack:dc1/r1'], 'read', 'LOCAL_QUORUM', 'dc1')).toBe('survives')
    expect(await getVerdict(['--lose', 'rack:dc1/r1'], 'read', 'ALL', 'dc1')).toBe('fails')
  })
  test('two racks down break LOCAL_QUORUM only in their own datacenter', async () => {
    const args = ['--lose', 'rack:dc1/r1', '--lose', 'rack:dc1/r2']
    expect(await getVerdict(args, 'write', 'LOCAL_QUORUM', 'dc1')).toBe('fails')
    expect(await getVerdict(args, 'write', 'LOCAL_QUORUM', 'dc2')).toBe('survives')
  })
  test('a datacenter outage leaves its clients without a coordinator', async () => {
    const outcomes = await getOutcomes('--lose', 'dc:dc1', '--client-dc', 'dc1')
    expect(new Set(outcomes.map(outcome => outcome.verdict))).toEqual(new Set(['fails']))
  })
})

test('the timeline follows phi_convict_threshold, max_hint_window and gc_grace_seconds', async () => {
  const tunedFiles = new Map([
    ...files,
    [
      'schema.cql',
      `${files.get('schema.cql')}CREATE TABLE shop.carts (id int PRIMARY KEY) WITH gc_grace_seconds = 3600;\n`,
    ] as const,
  ])
  for (const [path, text] of tunedFiles)
    if (path.endsWith('cassandra.yaml'))
      tunedFiles.set(path, `${text}phi_convict_threshold: 12\nmax_hint_window: 30m\n`)
  const result = JSON.parse(
    (await runCommand(['simulate', '--format', 'json', '--cassandra', '5.0', '--lose', 'node:db1'], tunedFiles)).output,
  )
  expect(
    result.clusters[0].timeline.map(({ after, event }: { after: number; event: string }) => [after, event]),
  ).toEqual([
    [27.6, 'convicted'],
    [1800, 'hints-stop'],
    [3600, 'tombstones-expire'],
    [3600, 'hints-expire'],
  ])
  const shortOutage = JSON.parse(
    (await runCommand(['simulate', '--format', 'json', '--lose', 'node:db1', '--for', '1h'], files)).output,
  )
  expect(shortOutage.clusters[0].timeline.map(({ event }: { event: string }) => event)).toEqual(['convicted'])
})

test.each([
  [['--lose', 'node:db9'], 'Unknown node "db9"'],
  [['--lose', 'dv1'], 'Did you mean "dc1"?'],
  [['--lose', 'r1'], 'is ambiguous. Use one of rack:dc1/r1, rack:dc2/r1.'],
  [['--replication', 'dc1:three'], 'must be an integer'],
  [['--replication', 'dc1:3,dc1:2'], 'listed twice'],
  [['--replication', 'dc1:0'], 'at least one replica'],
  [['--replication', 'dc1:3,dc7:3'], 'Unknown datacenter "dc7"'],
  [['--lose', 'rack:r1'], 'is missing the datacenter'],
  [['--level', 'QUORUMS'], 'Did you mean "QUORUM"?'],
  [['--keyspace', 'shops'], 'Did you mean "shop"?'],
  [['--client-dc', 'dc9'], 'Unknown datacenter'],
  [['--operation', 'delete'], 'Unknown operation'],
  [['--cluster', 'nobody'], 'Unknown cluster'],
])('exits with 2 for %j', async (args, reason) => {
  const result = await runCommand(['simulate', ...args], files)
  expect(result).toMatchObject({ status: 2, output: '' })
  expect(result.errorOutput).toContain(reason)
})

test('pretty output fits in 80 columns and names the nodes that are down', async () => {
  const { output, status } = await runCommand(['simulate', '--lose', 'rack:dc1/r1'], files)
  expect(status).toBe(0)
  expect(output).toContain('With rack dc1/r1 down')
  expect(output).toMatch(/If db1 crashed, .* When it is\sback, run `nodetool repair -full` on it/)
  expect(Math.max(...output.split('\n').map(line => line.length))).toBeLessThanOrEqual(80)
})

test('a terminal without Unicode gets replica counts instead of dots', async () => {
  const { output } = await runCommand(['simulate', '--lose', 'db1'], files, { isAscii: true })
  expect(output).toMatch(/LOCAL_QUORUM \(assumed\) +2 of 3 +2 +works/)
  expect(output).toMatch(/EACH_QUORUM +2 of 3, 3 of 3 +2 in each DC +works/)
  expect(output).not.toMatch(/[^\n -~]/)
})
