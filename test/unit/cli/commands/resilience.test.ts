/** Tests `foretell resilience` and `foretell replicas`: their JSON contracts, filter options and unknown names. */
import { describe, expect, test } from 'vitest'
import { healthyCluster } from '../../../support/fixture.ts'
import { runCommand } from '../run-command.ts'

const schema = [
  'schema.cql',
  "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 2};\nCREATE KEYSPACE local_only WITH replication = {'class': 'LocalStrategy'};\n",
] as const
const unknownTokens = new Map([...healthyCluster(2, 3), schema])
const knownTokens = new Map(unknownTokens)
let nextToken = -9n
for (const [path, text] of knownTokens)
  if (path.endsWith('cassandra.yaml')) {
    nextToken += 3n
    knownTokens.set(path, `${text.replace('num_tokens: 16\n', '')}initial_token: ${nextToken * 10n ** 17n}\n`)
  }

const runJson = async (files: ReadonlyMap<string, string>, ...argv: string[]) => {
  const result = await runCommand([argv[0]!, '--format', 'json', ...argv.slice(1)], files)
  expect(result.errorOutput).toBe('')
  return JSON.parse(result.output)
}

describe('resilience command', () => {
  test('JSON output has the keys of version 1', async () => {
    const report = await runJson(unknownTokens, 'resilience', '--level', 'LOCAL_QUORUM', '--operation', 'read')
    expect(report.version).toBe(1)
    const [cluster] = report.clusters
    expect(Object.keys(cluster)).toEqual([
      'cluster',
      'scorecard',
      'decidingAssumptions',
      'missingFacts',
      'rows',
      'workloads',
      'restartBatches',
      'assuming',
      'remedies',
      'remedyLimits',
    ])
    expect(cluster.rows).toHaveLength(2)
    const [row] = cluster.rows
    expect(Object.keys(row)).toEqual([
      'keyspace',
      'operation',
      'level',
      'clientDatacenter',
      'smallestFatal',
      'tolerates',
    ])
    expect(Object.keys(row.smallestFatal)).toEqual(['nodes', 'racks', 'datacenters', 'tunnels', 'gateways'])
    expect(Object.keys(row.smallestFatal.nodes)).toEqual(['size', 'count', 'sets', 'basis'])
    expect(row.tolerates).toMatchObject({ nodes: 1, racks: 1 })
  })
  test('RF 2 tolerates no node failure at LOCAL_QUORUM', async () => {
    const { clusters } = await runJson(
      knownTokens,
      'resilience',
      '--level',
      'LOCAL_QUORUM',
      '--client-dc',
      'dc2',
      '--operation',
      'write',
    )
    expect(clusters[0].rows[0].tolerates.nodes).toBe(0)
    expect(clusters[0].rows[0].smallestFatal.nodes).toMatchObject({ size: 1, count: 3, basis: 'exact' })
  })
  test('restart batches partition the nodes, with one rack per datacenter in each batch', async () => {
    const healthy = new Map([
      ...healthyCluster(2, 3),
      [
        'schema.cql',
        "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};",
      ] as const,
    ])
    const { clusters } = await runJson(healthy, 'resilience', '--level', 'LOCAL_QUORUM')
    expect(clusters[0].restartBatches.flat().sort()).toEqual(['db1', 'db2', 'db3', 'db4', 'db5', 'db6'])
    expect(clusters[0].restartBatches).toHaveLength(3)
  })
  test('pretty output fits in 80 columns', async () => {
    const { output } = await runCommand(['resilience'], unknownTokens)
    expect(output).toContain('  dc1         LOCAL_QUORUM (assumed)  any 1       any 1       works\n')
    expect(Math.max(...output.split('\n').map(line => line.length))).toBeLessThanOrEqual(80)
  })
})

describe('text output and restart advice', () => {
  const datacenters = ['dc1', 'dc2', 'dc3', 'dc4', 'dc5']
  const formatCreateKeyspace = (name: string, factors: readonly number[]) =>
    `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${factors
      .flatMap((rf, index) => (rf > 0 ? [`'${datacenters[index]}': ${rf}`] : []))
      .join(', ')}};\n`

  test('resilience and simulate fit on one page for 30 keyspaces in five datacenters', async () => {
    const placements = [
      [3, 3, 3, 3, 3],
      [3, 3],
      [0, 0, 3],
      [3, 0, 0, 2],
    ]
    const largeSchema = Array.from({ length: 30 }, (_, i) => formatCreateKeyspace(`ks${i}`, placements[i % 4]!)).join(
      '',
    )
    const files = new Map([...healthyCluster(5, 6), ['schema.cql', largeSchema] as const])
    for (const argv of [['resilience'], ['simulate', '--lose', 'dc:dc1']]) {
      const { output } = await runCommand(argv, files)
      const lines = output.split('\n')
      expect(lines.length, argv[0]).toBeLessThan(75)
      // A command is never wrapped, so that it can be pasted.
      const prose = lines.filter(line => !line.startsWith('  foretell plan '))
      expect(Math.max(...prose.map(line => line.length)), argv[0]).toBeLessThanOrEqual(80)
    }
  })
  test('restarts one node at a time when no keyspace is known', async () => {
    const { clusters } = await runJson(new Map(healthyCluster(1, 3)), 'resilience')
    expect(clusters[0].restartBatches).toEqual([['db1'], ['db2'], ['db3']])
    const { output } = await runCommand(['resilience'], healthyCluster(1, 3))
    expect(output).toContain('Restart one node at a time, because the real replication')
  })
  test('restarts one node at a time when a single node failure already breaks requests', async () => {
    const fragile = new Map([...healthyCluster(1, 3), ['schema.cql', formatCreateKeyspace('shop', [2])] as const])
    expect((await runJson(fragile, 'resilience')).clusters[0].restartBatches).toHaveLength(3)
  })
})

describe('replicas command', () => {
  test('lists every token range, starting with the one that wraps around', async () => {
    const report = await runJson(knownTokens, 'replicas', '--keyspace', 'shop')
    const [shop] = report.clusters
    expect(Object.keys(shop)).toEqual(['cluster', 'keyspace', 'basis', 'ranges'])
    expect(shop.basis).toBe('exact')
    expect(shop.ranges).toHaveLength(6)
    expect(shop.ranges[0]).toEqual({
      after: '900000000000000000',
      upTo: '-600000000000000000',
      replicas: ['db1', 'db2', 'db3', 'db4', 'db5'],
    })
  })
  test('gives the token and replicas of a key', async () => {
    const [shop] = (await runJson(knownTokens, 'replicas', '--keyspace', 'shop', '--key', '1', '--type', 'int'))
      .clusters
    expect(Object.keys(shop)).toEqual(['cluster', 'keyspace', 'basis', 'token', 'replicas'])
    expect(shop.token).toBe('-4069959284402364209')
    expect(shop.replicas).toHaveLength(5)
  })
  test('reports unknown tokens and omits keyspaces that are not distributed', async () => {
    const { clusters } = await runJson(unknownTokens, 'replicas')
    expect(clusters.map((placement: { keyspace: string }) => placement.keyspace)).toEqual(['shop'])
    expect(clusters[0]).toMatchObject({ basis: 'unknown', ranges: [], unknown: [{ fact: 'tokens' }] })
  })
  test.each([
    [['--key', '1'], 'requires a --type'],
    [['--key', '1', '--type', 'integer'], 'Unknown type'],
    [['--key', 'one', '--type', 'int'], 'is not a valid int value'],
    [['--keyspace', 'shops'], 'Did you mean "shop"?'],
    [['--cluster', 'nobody'], 'Unknown cluster'],
  ])('exits with 2 for %j', async (argv, reason) => {
    const result = await runCommand(['replicas', ...argv], knownTokens)
    expect(result).toMatchObject({ status: 2, output: '' })
    expect(result.errorOutput).toContain(reason)
  })
})
