/** How saved output joins the files. */

import { describe, expect, test } from 'vitest'
import type { CheckReport } from '../../../../server/src/cli/formats/print-json.ts'
import { listFixes } from '../../../../server/src/core/findings/finding.ts'
import type { NodesReport } from '../../../../server/src/core/reports/nodes/nodes-report.ts'
import {
  createRunningNodes,
  formatDescribeCluster,
  formatRing,
  formatSettingsTable,
  formatStatus,
} from '../../../support/saved-outputs.ts'
import {
  declareNode,
  type Files,
  healthy,
  listNodes,
  oneDown,
  run,
  runJson,
  save,
  schema,
  simulateQuorum,
  takeSnapshot,
} from './running-cluster-files.ts'

describe('joining output to files', () => {
  test('matches by address, and adds the nodes without files', async () => {
    const files = {
      ...declareNode('db1', '10.1.0.1', 'r1'),
      ...declareNode('db9', '10.1.0.9', 'r1'),
      ...save(oneDown.slice(0, 2)),
    }
    expect(await listNodes(files)).toEqual([['db1 files up', 'db9 files undefined', '10.1.0.2 snapshot down']])
    expect((await run(files, 'simulate --lose db9')).errorOutput).toContain('saved nodetool output does not list it')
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
    expect(findings.flatMap(finding => listFixes(finding))).toEqual([])
  })
})
