/** The commands on saved output: how it joins the files, and what is simulated from it. */
import { describe, expect, test } from 'vitest'
import type { CheckReport } from '../../server/src/cli/print-json.ts'
import { buildFailureReport, type FailureReport } from '../../server/src/core/reports/failure-report.ts'
import type { NodesReport } from '../../server/src/core/reports/nodes-report.ts'
import { buildResilienceReport, type ResilienceReport } from '../../server/src/core/reports/resilience-report.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import {
  createRunningNodes,
  formatDescribeCluster,
  formatRing,
  formatSettingsTable,
  formatStatus,
  type RunningNode,
} from '../saved-outputs.ts'
import { unwrap } from '../unwrap.ts'
import { runCommand } from './run-command.ts'

type Files = Readonly<Record<string, string>>

const run = (files: Files, command: string) => runCommand(command.split(' '), Object.entries(files), { columns: 400 })
const runJson = async <T>(files: Files, command: string): Promise<T> =>
  JSON.parse((await run(files, `${command} --format json`)).output)

function takeSnapshot(text: string) {
  const workspace = createWorkspace()
  workspace.apply({ set: [{ path: 'cluster.txt', text }] })
  return workspace.snapshot()
}

const healthy = createRunningNodes(['UN', 'UN', 'UN', 'UN', 'UN', 'UN'])
const withState = (index: number, state: string) => healthy.with(index, { ...healthy[index]!, state })
const oneDown = withState(1, 'DN')
const save = (nodes: readonly RunningNode[], keyspaces: Files = { shop: 'dc1=3' }) => ({
  'cluster.txt': formatStatus(nodes) + formatDescribeCluster(nodes, keyspaces) + formatRing(nodes),
})
const schema = (rf: number) =>
  `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${rf}};`

const withOwnership = (nodes: readonly RunningNode[], share: string) =>
  formatStatus(nodes).replace('Owns', 'Owns (effective)').replaceAll(' ? ', ` ${share} `)

function declareNode(name: string, address: string, rack: string, folder = ''): Files {
  const yaml = `cluster_name: orders
num_tokens: 1
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: GossipingPropertyFileSnitch
listen_address: ${address}
commitlog_sync: periodic
commitlog_sync_period_in_ms: 10000
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.1.0.1"
`
  return {
    [`${folder}${name}/cassandra.yaml`]: yaml,
    [`${folder}${name}/cassandra-rackdc.properties`]: `dc=dc1\nrack=${rack}\n`,
  }
}

async function listNodes(files: Files): Promise<string[][]> {
  const { clusters } = await runJson<NodesReport>(files, 'nodes')
  return clusters.map(({ nodes }) => nodes.map(({ name, form, observed }) => `${name} ${form} ${observed?.state}`))
}

async function simulateQuorum(files: Files, options = '') {
  const command = `simulate --keyspace shop --level LOCAL_QUORUM --operation read ${options}`.trim()
  const [cluster] = (await runJson<FailureReport>(files, command)).clusters
  return { ...cluster!, ...cluster!.outcomes[0]!, assuming: cluster!.assuming.join('\n') }
}

describe('joining output to files', () => {
  test('matches by address, and adds the nodes without files', async () => {
    const files = {
      ...declareNode('db1', '10.1.0.1', 'r1'),
      ...declareNode('db9', '10.1.0.9', 'r1'),
      ...save(oneDown.slice(0, 2)),
    }
    expect(await listNodes(files)).toEqual([['db1 files up', 'db9 files undefined', '10.1.0.2 snapshot down']])
    expect((await run(files, 'simulate --lose db9')).errorOutput).toContain('the snapshot does not list it')
  })

  test('matches Compose services by name, and never by position', async () => {
    const compose = 'services:\n  db1:\n    image: cassandra:5.0\n'
    const [node] = healthy
    const named = formatStatus([{ ...node!, address: 'db1.shop_default' }])
    expect(await listNodes({ 'compose.yaml': compose, 'status.txt': named })).toEqual([['db1 compose up']])
    expect(await listNodes({ 'compose.yaml': compose, 'status.txt': formatStatus([node!]) })).toEqual([
      ['db1 compose undefined'],
      ['10.1.0.1 snapshot up'],
    ])
  })

  test('matches a node without an address by the host ID in its folder', async () => {
    const info = `ID : ${healthy[1]!.hostId}\nGossip active : true\nNative Transport active: true\nData Center : dc1\nRack : r2\nExceptions : 0\n`
    const files = {
      ...declareNode('db2', '', 'r2'),
      'db2/nodetool/info.txt': info,
      'status.txt': formatStatus(healthy.slice(0, 2)),
    }
    expect(await listNodes(files)).toEqual([['db2 files up', '10.1.0.1 snapshot up']])
  })

  test('keeps clusters with the same addresses apart', async () => {
    const files = {
      'prod.txt': formatStatus(createRunningNodes(['UN', 'UN'], 1, 'a')),
      'staging.txt': formatStatus(createRunningNodes(['UN', 'DN'], 1, 'b')),
    }
    expect((await listNodes(files)).map(nodes => nodes[1])).toEqual(['10.1.0.2 snapshot up', '10.1.0.2 snapshot down'])
  })

  test('joins the nearer of two clusters with the same addresses', async () => {
    const declared = {
      ...declareNode('db1', '10.1.0.1', 'r1', 'prod/'),
      ...declareNode('db1', '10.1.0.1', 'r1', 'staging/'),
    }
    const status = formatStatus(healthy.slice(0, 1))
    expect(await listNodes({ ...declared, 'staging/status.txt': status })).toEqual([
      ['prod/db1 files undefined'],
      ['staging/db1 files up'],
    ])
    expect(await listNodes({ ...declared, 'status.txt': status })).toHaveLength(3)
  })

  describe('evidence', () => {
    const declare = (hosts: readonly number[], name = 'orders', datacenter = 'dc1', folder = ''): Files =>
      Object.fromEntries(
        hosts
          .flatMap(i => Object.entries(declareNode(`db${i}`, `10.1.0.${i}`, `r${i}`, folder)))
          .map(([path, text]) => [path, text.replace('orders', name).replace('dc1', datacenter)]),
      )
    const [all, three] = [save(healthy), save(healthy.slice(0, 3))]
    test.each<[string, Files, number]>([
      ['another name', { ...declare([1], 'renamed'), ...all }, 1],
      ['another datacenter', { ...declare([1, 2, 3], 'orders', 'east'), ...all }, 1],
      ['both, on exactly the same nodes', { ...declare([1, 2, 3], 'dev', 'east'), ...three }, 1],
      ['both, on some of the nodes', { ...declare([1, 2, 3], 'dev', 'east'), ...all }, 2],
      ['another datacenter and most addresses', { ...declare([1, 21, 22], 'orders', 'east'), ...all }, 2],
      [
        'another name in two candidates',
        { ...declare([1, 2], 'dev', 'dc1', 'dev/'), ...declare([1, 2, 3], 'qa', 'dc1', 'qa/'), ...all },
        3,
      ],
      [
        'two running clusters that fit equally well',
        {
          ...declare([1, 2]),
          'a.txt': formatStatus(createRunningNodes(['UN', 'UN'], 3, 'a')),
          'b.txt': formatStatus(createRunningNodes(['UN', 'UN'], 3, 'b')),
        },
        3,
      ],
    ])('%s', async (_, files, clusters) => expect(await listNodes(files)).toHaveLength(clusters))
  })

  test('numbered host IDs do not join two clusters', async () => {
    const toStatus = (subnet: string) =>
      formatStatus(healthy)
        .replaceAll('a0000000-0000-4000-8000', '6d194555-f6eb-41d0-c000')
        .replaceAll('10.1.0.', subnet)
    expect(await listNodes({ 'a.txt': toStatus('10.1.0.'), 'b.txt': toStatus('10.2.0.') })).toHaveLength(2)
  })

  describe('containers without addresses', () => {
    const service = (i: number) => `  db${i}:
    image: cassandra:5.0
    environment:
      CASSANDRA_CLUSTER_NAME: orders
      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
      CASSANDRA_DC: dc1
      CASSANDRA_RACK: r${i}
      CASSANDRA_SEEDS: db1
`
    const compose = { 'compose.yaml': `services:\n${[1, 2, 3].map(service).join('')}`, 'schema.cql': schema(3) }
    const members = oneDown.slice(0, 3)
    const files = { ...compose, ...save(members) }

    test('count once, and cause no drift', async () => {
      const { summary, findings } = await runJson<CheckReport>(files, 'check')
      expect(summary).toMatchObject({ nodes: 3, clusters: 1 })
      expect(findings.map(({ rule }) => rule).filter(rule => rule.startsWith('live/'))).toEqual(['live/nodes-down'])
      expect((await run(files, 'nodes')).output).toContain('3 nodes in 1 datacenter')
    })

    test('are simulated as the members, and are not guessed', async () => {
      expect((await simulateQuorum(files, '--lose 10.1.0.3')).verdict).toBe('fails')
      expect((await run(files, 'simulate --lose db1')).errorOutput).toContain('Run nodetool with `-r`')
      expect((await run(files, 'plan rolling-restart')).output).toContain('Not met: Node 10.1.0.2 is down')
    })

    test('need the same name, or else the same node counts', async () => {
      const renamed = formatStatus(members) + formatDescribeCluster(members, {}, 'billing')
      expect(await listNodes({ ...compose, 'status.txt': renamed })).toHaveLength(2)
      expect(await listNodes({ ...compose, 'status.txt': formatStatus(healthy) })).toHaveLength(2)
      expect(await listNodes({ ...compose, 'status.txt': formatStatus(members) })).toHaveLength(1)
      expect(await listNodes({ ...compose, ...save(healthy) })).toHaveLength(1)
    })
  })

  test('a node is down if any view says so', async () => {
    const [nodes] = await listNodes({ 'a.txt': formatStatus(healthy), 'b.txt': formatStatus(oneDown) })
    expect(nodes!.filter(node => node.endsWith('down'))).toEqual(['10.1.0.2 snapshot down'])
  })

  test('a token file of foretell.yaml gives no node states', async () => {
    const config = 'nodes:\n  db2:\n    tokens: ring.txt\n'
    const files = { ...declareNode('db2', '10.1.0.2', 'r2'), 'foretell.yaml': config, 'ring.txt': formatRing(oneDown) }
    expect(await listNodes(files)).toEqual([['db2 files undefined']])
  })

  test('shows observed settings, and no defaults for the others', async () => {
    const files = {
      ...save(healthy),
      'settings.txt': formatSettingsTable({ listen_address: '10.1.0.1', max_hint_window: '600000ms' }),
    }
    const { clusters } = await runJson<NodesReport>(files, 'nodes --settings max_hint_window,auto_snapshot')
    const [first, second] = clusters[0]!.nodes.map(({ settings }) => settings)
    expect(first!.max_hint_window).toEqual({ value: '600000ms', from: [{ file: 'settings.txt', line: 4 }] })
    expect(first!.auto_snapshot!.value).toHaveProperty('unknown')
    expect(second!.max_hint_window!.value).toHaveProperty('unknown')
    expect((await simulateQuorum(files, '--lose 10.1.0.3')).timeline).toContainEqual(
      expect.objectContaining({ event: 'hints-stop', after: 600 }),
    )
  })

  test('no fix edits saved output', () => {
    const { findings } = takeSnapshot(save(healthy, { shop: 'dc1=1', carts: 'DC1=3' })['cluster.txt'])
    expect(findings.map(({ rule }) => rule)).toContain('replication/unknown-datacenter')
    expect(findings.flatMap(({ fixes }) => fixes())).toEqual([])
  })
})

describe('simulate', () => {
  test('starts from the down nodes, and names the snapshot', async () => {
    const now = await simulateQuorum(save(oneDown))
    expect(now).toMatchObject({ verdict: 'survives', lost: { nodes: ['10.1.0.2'] }, snapshot: { down: ['10.1.0.2'] } })
    expect(now.assuming).toContain('snapshot in cluster.txt, which may be out of date')
    const { verdict, ring } = await simulateQuorum(save(oneDown), '--lose node:10.1.0.3')
    expect([verdict, ring.basis]).toEqual(['partial', 'exact'])
    expect(ring.fraction).toBeCloseTo(4 / 6)
    expect((await simulateQuorum(save(oneDown), '--lose node:10.1.0.3 --all-up')).verdict).toBe('survives')
  })

  test('observed replication and racks win over the files, and an address selects a declared node', async () => {
    const files = {
      ...declareNode('db3', '10.1.0.3', 'r9'),
      'schema.cql': schema(3),
      ...save(healthy, { shop: 'dc1=2' }),
    }
    expect(await simulateQuorum(files, '--lose node:10.1.0.3')).toMatchObject({
      verdict: 'partial',
      lost: { nodes: ['db3'] },
    })
    expect((await simulateQuorum(files, '--lose rack:dc1/r3')).lost.nodes).toEqual(['10.1.0.6', 'db3'])
  })

  test('a joining node holds no replicas, unless it hides a dead node', async () => {
    const nodes = withState(1, 'UJ')
    expect((await simulateQuorum(save(nodes), '--lose 10.1.0.3')).verdict).toBe('survives')
    const dead = { ...healthy[1]!, address: '10.1.0.99', state: 'DN' }
    const text = formatStatus(nodes) + formatDescribeCluster([...nodes, dead], { shop: 'dc1=3' }) + formatRing(nodes)
    const result = await simulateQuorum({ 'cluster.txt': text }, '--lose 10.1.0.3')
    expect(result.verdict).toBe('partial')
    expect(result.assuming).toContain('10.1.0.2 is replacing the dead node 10.1.0.99')
  })

  test('a range that is too narrow for any key does not count', async () => {
    const tokens = [0n, 100n, 200n]
    const nodes = createRunningNodes(['UN', 'DN', 'UN']).map((node, i) => ({ ...node, tokens: [tokens[i]!] }))
    const files = save(nodes, { shop: 'dc1=1' })
    expect((await simulateQuorum(files)).verdict).toBe('survives')
    expect((await simulateQuorum(files, '--lose 10.1.0.1')).verdict).toBe('fails')
    const command = 'resilience --keyspace shop --level ONE --operation'
    const findCutSets = async (options: string) =>
      (await runJson<ResilienceReport>(files, `${command} ${options}`)).clusters[0]!.rows[0]!.smallestFatal
    for (const options of ['read', 'read --all-up'])
      expect(await findCutSets(options)).toMatchObject({
        nodes: { sets: [['10.1.0.1']] },
        racks: { sets: [['dc1/r1']] },
      })
    expect((await findCutSets('scan')).nodes.size).toBe(0)
    expect((await run(files, 'check --select live')).output).not.toContain('fail now')
  })

  test('ownership that does not add up shows that a joining node replaces a dead one', async () => {
    const status = withOwnership(withState(1, 'UJ'), '50.0%').replace(/(UJ.{1,40})50.0%/, '$1?')
    const result = await simulateQuorum({ 'status.txt': status, 'schema.cql': schema(3) })
    expect(result.lost.nodes).toEqual(['10.1.0.2'])
    expect(result.assuming).toContain('10.1.0.2 is replacing a dead node')
  })

  test('a status that is cut off gives no certain result', async () => {
    const status = `${formatStatus(healthy).split('\n').slice(0, 8).join('\n')}\n...\n`
    const files = { 'status.txt': status, 'schema.cql': schema(3) }
    expect((await simulateQuorum(files)).verdict).toBe('unknown')
    expect((await runJson<ResilienceReport>(files, 'resilience')).clusters[0]!.rows).toEqual([])
    expect((await run(files, 'plan rolling-restart')).errorOutput).toContain('does not list every node')
  })
})

describe('--fail-on-outage', () => {
  const workload = (level: string) => `workloads:\n  - { keyspace: shop, read: ${level}, write: ${level} }\n`
  const toDc2 = (node: RunningNode, i: number) => ({
    ...node,
    datacenter: 'dc2',
    address: `10.2.0.${i + 1}`,
    hostId: node.hostId.replace('a', 'b'),
    tokens: [node.tokens[0]! + 100n],
  })
  const weakAuth = save(healthy, { shop: 'dc1=3', system_auth: 'dc1=1' })
  const authTable = formatSettingsTable({ authenticator: 'PasswordAuthenticator', max_hint_window: '3h' })
  const declared = Object.assign(
    { 'schema.cql': schema(3) },
    ...[1, 2, 3].map(i => declareNode(`db${i}`, `10.1.0.${i}`, `r${i}`)),
  )
  const cases: readonly (readonly [string, Files, string, string | undefined])[] = [
    ['a node in the same rack as the down node', save(oneDown), '10.1.0.5', undefined],
    ['a node that shares data with the down node', save(oneDown), '10.1.0.3', 'part of the data'],
    [
      'unknown tokens',
      {
        'status.txt': formatStatus(createRunningNodes(['UN', 'DN', 'UN', 'UN', 'UN', 'UN'], 1)),
        'schema.cql': schema(3),
      },
      '10.1.0.5 --no-auth',
      'LOCAL_QUORUM requests',
    ],
    ['an assumed keyspace', { 'status.txt': formatStatus(healthy) }, '10.1.0.1 --no-auth', 'replication is assumed'],
    ['no node states', declared, 'db1', 'state of nodes'],
    ['no node states, with --all-up', declared, 'db1 --all-up', undefined],
    [
      'a known workload that succeeds',
      { ...save(oneDown), 'foretell.yaml': workload('LOCAL_ONE') },
      '10.1.0.3 --no-auth',
      undefined,
    ],
    ['a known workload that fails', { ...save(healthy), 'foretell.yaml': workload('ALL') }, '10.1.0.3', 'ALL requests'],
    [
      'a workload without its keyspace',
      { ...save(healthy, { carts: 'dc1=3' }), 'foretell.yaml': workload('ONE') },
      '10.1.0.3',
      'shop cannot be simulated',
    ],
    [
      'a local workload whose clients are unknown',
      {
        ...save([...healthy, ...healthy.map(toDc2)], { shop: 'dc1=3, dc2=3' }),
        'foretell.yaml': workload('LOCAL_ONE'),
      },
      '10.1.0.1 --no-auth',
      'cannot be checked',
    ],
    ['unknown authentication', weakAuth, '10.1.0.1', '--no-auth'],
    ['disabled authentication', weakAuth, '10.1.0.1 --no-auth', undefined],
    ['enabled authentication', { ...weakAuth, 'settings.txt': authTable }, '10.1.0.1 --no-auth', 'Logins will fail'],
    [
      'a query for the authenticator alone',
      { ...weakAuth, 'settings.txt': formatSettingsTable({ authenticator: 'AllowAllAuthenticator' }) },
      '10.1.0.1',
      undefined,
    ],
    [
      'ownership that fits the files',
      { 'status.txt': withOwnership(healthy, '50.0%'), 'schema.cql': schema(3) },
      '10.1.0.1 --no-auth',
      undefined,
    ],
    [
      'ownership that contradicts the files',
      { 'status.txt': withOwnership(healthy, '33.3%'), 'schema.cql': schema(3) },
      '10.1.0.1 --no-auth',
      '`Owns` column',
    ],
    ...Object.entries({
      replication: save(healthy, { shop: 'dc1=2' }),
      members: save(healthy.slice(0, 5)),
      racks: save(healthy.map(node => ({ ...node, rack: 'r1' }))),
      tokens: save(healthy.map(node => ({ ...node, tokens: [node.tokens[0]! + 1n] }))),
    }).map(
      ([subject, newer]) =>
        [
          `two snapshots with different ${subject}`,
          { ...save(healthy), 'newer.txt': newer['cluster.txt'] },
          '10.1.0.1',
          'not analyzed',
        ] as const,
    ),
    ['two equal snapshots', { ...save(healthy), 'b.txt': save(healthy)['cluster.txt'] }, '10.1.0.1', undefined],
    ['a leaving node', save(withState(1, 'UL')), '10.1.0.1', 'joining, leaving or moving'],
    [
      'a missing datacenter',
      { 'status.txt': formatStatus(healthy), 'schema.cql': schema(3).replace('}', ", 'dc2': 3}") },
      '10.1.0.1 --no-auth',
      'no node in dc2',
    ],
    [
      'incomplete coverage',
      { ...save(healthy), 'broken.cql': 'CREATE KEYSPACE x WITH WITH;' },
      '10.1.0.1',
      'not analyzed',
    ],
  ]

  test.each(cases)('%s', async (_, files, options, reason) => {
    const { status, output } = await run(files, `simulate --fail-on-outage --format json --lose ${options}`)
    const { gate }: FailureReport = JSON.parse(output)
    if (reason === undefined) expect(gate!.reasons).toEqual([])
    else expect(gate!.reasons.join('\n')).toContain(reason)
    expect(status).toBe(reason === undefined ? 0 : 1)
  })

  test('says what a pass ignores, and how to leave out a keyspace', async () => {
    const command = 'simulate --fail-on-outage --lose 10.1.0.3'
    expect((await run(save(oneDown), `${command} --all-up`)).output).toContain('ignores that node 10.1.0.2 is down')
    expect((await run(save(healthy, { shop: 'dc1=3', scratch: 'dc1=1' }), command)).output).toContain('`--keyspace`')
  })
})

describe('resilience', () => {
  test('counts the down nodes, and leaves the unsafe nodes out of the batches', async () => {
    const command = 'resilience --keyspace shop --level LOCAL_QUORUM --operation read'
    const [now] = (await runJson<ResilienceReport>(save(oneDown), command)).clusters
    expect(now!.rows[0]!.tolerates.nodes).toBe(0)
    expect(now!.restartBatches).toEqual([['10.1.0.5']])
    expect(now!.unsafeToRestart).toEqual(['10.1.0.1', '10.1.0.3', '10.1.0.4', '10.1.0.6'])
    const [allUp] = (await runJson<ResilienceReport>(save(oneDown), `${command} --all-up`)).clusters
    expect([allUp!.rows[0]!.tolerates.nodes, allUp!.restartBatches.length]).toEqual([1, 3])
  })

  test.each([
    ['with tokens', true],
    ['without tokens', false],
  ])('never tolerates a failure that simulate does not, %s', (_, hasTokens) => {
    const nodes = createRunningNodes(['UN', 'DN', 'UN', 'UN', 'UN', 'UN', 'UN'], 2)
    const text =
      formatStatus(nodes) + formatDescribeCluster(nodes, { shop: 'dc1=5' }) + (hasTokens ? formatRing(nodes) : '')
    const snapshot = takeSnapshot(text)
    const up = nodes.flatMap(({ address, state }) => (state === 'UN' ? address : []))
    const failures = [[], ...up.flatMap((a, i) => [[a], ...up.slice(i + 1).map(b => [a, b])])]
    for (const level of ['TWO', 'QUORUM', 'ALL']) {
      const request = { keyspace: 'shop', level, operation: 'read' }
      const breaking = failures.filter(
        lose =>
          unwrap(buildFailureReport(snapshot, { ...request, lose })).report.clusters[0]!.outcomes[0]!.verdict !==
          'survives',
      )
      const smallest = Math.min(3, ...breaking.map(lose => lose.length))
      const { size, atLeast } = unwrap(buildResilienceReport(snapshot, request)).report.clusters[0]!.rows[0]!
        .smallestFatal.nodes
      if (hasTokens) expect(size).toBe(smallest)
      else expect(size ?? atLeast).toBeLessThanOrEqual(smallest)
    }
  })
})

describe('plan', () => {
  test.each([
    'rolling-restart',
    'decommission --node 10.1.0.3',
    'replace-node --node 10.1.0.3',
    'add-node --dc dc1 --new db7=10.1.0.7,r1',
    'add-datacenter --dc dc2 --new db7=10.2.0.1,r1 --new db8=10.2.0.2,r2 --new db9=10.2.0.3,r3',
    'upgrade --to 6.0',
    'login',
  ])('%s prints steps and edits no file', async procedure => {
    const { output, errorOutput } = await run(save(healthy), `plan ${procedure} --format json`)
    expect(errorOutput).toBe('')
    const { steps, summary }: { steps: { files: unknown[] }[]; summary: { kind: string }[] } = JSON.parse(output)
    expect(steps.length).toBeGreaterThan(0)
    expect(steps.flatMap(({ files }) => files)).toEqual([])
    expect(summary.filter(({ kind }) => kind === 'bad')).toEqual([])
    expect(output).toContain('snapshot in cluster.txt')
    expect(output).not.toContain('~snapshot')
  })

  test('a down node blocks every plan but its own replacement', async () => {
    expect((await run(save(oneDown), 'plan rolling-restart')).output).toContain('Not met: Node 10.1.0.2 is down')
    expect((await run(save(oneDown), 'plan replace-node --node 10.1.0.2')).output).not.toContain('Not met')
  })
})

test('diff does not take a new snapshot for an edit', async () => {
  const base = { 'old/schema.cql': schema(3), 'old/cluster.txt': save(healthy)['cluster.txt'] }
  const files = { ...base, 'new/schema.cql': schema(3), 'new/cluster.txt': save(oneDown.slice(0, 5))['cluster.txt'] }
  expect((await run(files, 'diff new --base old')).errorOutput).toContain('No changes to cluster configuration')
  expect((await run({ ...files, 'new/schema.cql': schema(2) }, 'diff new --base old')).output).toContain('shop')
})

test.each(['pretty', 'markdown', 'json'])('check and diff name the snapshot in the format %s', async format => {
  const files = {
    'old/schema.cql': schema(3),
    'new/schema.cql': schema(2),
    'new/cluster.txt': save(healthy)['cluster.txt'],
  }
  const note = /saved output in \S{0,9}cluster.txt|"snapshot": \{/
  expect((await run(files, `check new --format ${format}`)).output).toMatch(note)
  expect((await run(files, `diff new --base old --format ${format}`)).output).toMatch(note)
})

describe('replication rules on observed keyspaces', () => {
  const listRules = (text: string) =>
    takeSnapshot(text).findings.flatMap(({ rule }) => (rule.startsWith('replication/') ? rule : []))

  test('they report what they would report in a schema file', () => {
    const text = save(healthy, { shop: 'dc1=3', scratch: 'dc1=1', wide: 'dc1=7' })['cluster.txt']
    expect(listRules(text).toSorted()).toEqual(['replication/factor-exceeds-nodes', 'replication/single-copy'])
  })

  test('an observed system_auth is not taken for the default', () => {
    const settings = formatSettingsTable({ authenticator: 'PasswordAuthenticator', listen_address: '10.1.0.1' })
    expect(listRules(save(healthy)['cluster.txt'] + settings)).toEqual([])
  })

  test('nodes that are shown in a default datacenter are no reason to change the replication', () => {
    const misplaced = { state: 'DN', datacenter: 'DC1', rack: 'r1' }
    const nodes = healthy.map((node, i) => (i < 2 ? node : { ...node, ...misplaced }))
    const status = formatStatus(nodes).replaceAll(/(DN {2}[\d.]{7,15} {2})1\.5 GiB/g, '$1?')
    const text = status + formatDescribeCluster(nodes, { shop: 'dc1=3' })
    const rules = takeSnapshot(text).findings.map(({ rule }) => rule)
    expect(rules).toContain('live/false-datacenter')
    expect(rules).not.toContain('topology/names-nearly-equal')
    expect(listRules(text)).toEqual([])
  })
})
