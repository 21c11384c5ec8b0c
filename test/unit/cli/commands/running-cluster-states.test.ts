/** Tests outputs that contradict each other about the state of a node, and the spellings of a node for `--lose`. */
import { describe, expect, test } from 'vitest'
import {
  createRunningNodes,
  formatDescribeCluster,
  formatRing,
  formatStatus,
  type RunningNode,
} from '../../../support/saved-outputs.ts'
import {
  declareNode,
  type Files,
  healthy,
  listNodes,
  oneDown,
  runGate,
  runJson,
  save,
  withState,
} from './running-cluster-files.ts'

const gate = (files: Files, target: string) => runGate(files, `--lose ${target} --no-auth`)
const readdress = (nodes: readonly RunningNode[], toAddress: (number: number) => string) =>
  nodes.map((node, i) => ({ ...node, address: toAddress(i + 1) }))
const describeCluster = (nodes: readonly RunningNode[], counts = '', name = 'orders') =>
  formatDescribeCluster(nodes, { shop: 'dc1=3' }, name).replace('Database versions:', `${counts}Database versions:`)
const resolved = readdress(healthy, number => `h${number}.example.net`)
const listRing = (nodes: readonly RunningNode[]) => formatStatus(nodes) + formatRing(nodes)
const formatInfo = ({ hostId }: RunningNode, isActive: boolean) =>
  `ID : ${hostId}\nGossip active : ${isActive}\nExceptions : 0\n`
const capture = save(healthy)['cluster.txt']

describe('the gate', () => {
  const silent = formatInfo(healthy[0]!, false)
  const removed = { ...healthy[0]!, address: '10.1.0.99', state: 'DN' }

  test.each<[string, string, string]>([
    ['an unreachable address', listRing(resolved) + describeCluster(oneDown), 'counts more down nodes'],
    [
      'a count of down nodes',
      listRing(healthy) + describeCluster(healthy, 'Data Centers:\n\tdc1 #Nodes: 6 #Down: 1\n'),
      'counts more down nodes',
    ],
    [
      'a count of leaving nodes',
      listRing(healthy) + describeCluster(healthy, 'Stats for all nodes:\n\tLeaving: 1\n'),
      'counts more joining, leaving or moving',
    ],
    [
      'a node that leaves in the ring',
      formatStatus(healthy) + describeCluster(healthy) + formatRing(withState(3, 'UL')),
      'leaving or moving',
    ],
    ['the view of a node without gossip', silent + capture, 'may come from a node with gossip disabled'],
  ])('fails for %s', async (_, text, cause) => {
    const { status, output } = await gate({ 'cluster.txt': text }, healthy[0]!.hostId)
    expect(output.replace(/\s+/g, ' ')).toContain(cause)
    expect(status).toBe(1)
  })

  test.each<[string, Files]>([
    ['a removed node beside resolved names', { 'a.txt': listRing(resolved) + describeCluster([...healthy, removed]) }],
    ['a view that shows the drained node as down', { 'a.txt': silent + save(withState(0, 'DN'))['cluster.txt'] }],
    ['a view with the info of another node', { 'a.txt': silent, 'b.txt': formatInfo(healthy[1]!, true) + capture }],
    ['a view with the prompt of another node', { 'a.txt': `${silent}$ nodetool -h 10.1.0.2 status\n${capture}` }],
  ])('passes for %s', async (_, files) => {
    expect(await gate(files, healthy[0]!.hostId)).toMatchObject({ status: 0 })
  })
})

describe('--lose', () => {
  const lose = async (files: Files, target: string) => {
    const { clusters } = await runJson<{ clusters: { lost: { nodes: string[] } }[] }>(
      files,
      `simulate --lose ${target}`,
    )
    return clusters.flatMap(({ lost }) => lost.nodes)
  }
  const list = (toAddress: (number: number) => string) => ({ 'a.txt': formatStatus(readdress(healthy, toAddress)) })
  const declare = (nodes: readonly RunningNode[]): Files =>
    Object.assign({}, ...nodes.map(({ address, rack }, i) => declareNode(`db${i + 1}`, address, rack, 'hosts/')))

  test.each<[string, Files, string]>([
    ['node:10.1.0.2:7000', list(n => `10.1.0.${n}:7000`), '10.1.0.2'],
    ['/10.1.0.2:7000', list(n => `10.1.0.${n}`), '10.1.0.2'],
    ['127.0.0.1:7002', list(n => `127.0.0.1:700${n}`), '127.0.0.1#2'],
    ['[fd00:0:0:0:0:0:0:2]:7000', list(n => `[fd00:0:0:0:0:0:0:${n}]:7000`), 'fd00::2'],
    ['FD00:0::2', list(n => `fd00:0:0:0:0:0:0:${n}`), 'fd00::2'],
    ['H2', list(n => `h${n}.example.net`), 'h2.example.net'],
    ['h2.example.net:7000', list(n => `h${n}`), 'h2'],
    ['10.1.0.2', list(n => `ip-10-1-0-${n}.ec2.internal`), 'ip-10-1-0-2.ec2.internal'],
    ['10.1.0.2', { 'a.txt': formatStatus(resolved), 'b.txt': formatStatus(healthy) }, '10.1.0.2'],
    ['h2', { 'a.txt': formatStatus(resolved), 'b.txt': formatStatus(healthy) }, '10.1.0.2'],
    [healthy[1]!.hostId.toUpperCase(), save(healthy), '10.1.0.2'],
    ['hosts/db2/', { ...save(healthy), ...declare(healthy) }, 'db2'],
  ])('accepts %s', async (target, files, name) => expect(await lose(files, target)).toEqual([name]))

  test('rejects a namesake in another domain, and explains an address that -r hides', async () => {
    const files = list(n => `h${n}.example.net`)
    expect((await gate(files, 'h2.staging.net')).status).toBe(2)
    expect((await gate(files, 'node:10.1.0.2')).errorOutput).toContain('without `-r`')
  })

  test.each([
    ['a rack of its own', createRunningNodes(['UN', 'UN', 'UN']), (n: number) => `h${n}.example.net`],
    ['its name in the host name', healthy, (n: number) => `east-db${n}.lan`],
  ])('finds a node with files in output of -r by %s', async (_, nodes, toName) => {
    const files = { ...declare(nodes), 'a.txt': listRing(readdress(nodes, toName)) + describeCluster(nodes) }
    for (const target of ['db2', '10.1.0.2', toName(2)]) expect(await lose(files, target)).toEqual(['db2'])
    expect((await gate(files, 'db2')).status).toBe(0)
  })

  test('does not guess among the nodes of one rack, or pair the files of another cluster', async () => {
    const files = { 'a.txt': listRing(resolved) + describeCluster(healthy) }
    expect((await gate({ ...files, ...declare(healthy) }, 'db2')).errorOutput).toContain('cannot be matched')
    expect(await listNodes({ ...files, ...declare(readdress(healthy, n => `10.9.0.${n}`)) })).toHaveLength(2)
  })
})

test.each(['billing', 'orders'])('a file holds cluster orders and cluster %s with the same addresses', async name => {
  const other = createRunningNodes(['UN', 'UN', 'DN', 'UN', 'UN', 'UN'], 3, 'b')
  const clusters = await listNodes({
    'a.txt': capture + formatStatus(other) + describeCluster(other, '', name) + formatRing(other),
  })
  expect(clusters.map(nodes => [nodes.length, nodes.filter(node => node.endsWith('down')).length])).toEqual([
    [6, 0],
    [6, 1],
  ])
})
