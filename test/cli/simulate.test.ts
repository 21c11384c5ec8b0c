/** `foretell simulate`: its JSON contract, what options filter, names that do not exist. */
import { describe, expect, test } from 'vitest'
import { healthyCluster } from '../fixture.ts'
import { runCommand } from './run-command.ts'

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

async function simulate(...words: string[]) {
  const answer = await runCommand(['simulate', '--format', 'json', ...words], files)
  expect(answer.complaint).toBe('')
  return JSON.parse(answer.output)
}
const outcomes = async (...words: string[]): Promise<Outcome[]> =>
  (await simulate(...words)).clusters.flatMap((cluster: { outcomes: Outcome[] }) => cluster.outcomes)
const verdict = async (words: string[], operation: string, level: string, clientDatacenter: string) =>
  (await outcomes(...words)).find(
    each => each.operation === operation && each.level === level && each.clientDatacenter === clientDatacenter,
  )?.verdict

describe('JSON', () => {
  test('has exactly the keys of version 1', async () => {
    const report = await simulate('--lose', 'node:db1')
    expect(Object.keys(report)).toEqual(['version', 'clusters'])
    expect(report.version).toBe(1)
    const [cluster] = report.clusters
    expect(Object.keys(cluster)).toEqual([
      'cluster',
      'lost',
      'outcomes',
      'says',
      'timeline',
      'unknown',
      'workloads',
      'numbers',
      'links',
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
      'because',
      'assuming',
    ])
    expect(Object.keys(cluster.timeline[0])).toEqual(['after', 'event', 'text'])
  })
  test('one outcome per keyspace, datacenter, operation and allowed level', async () => {
    const all = await outcomes('--lose', 'node:db1')
    const count = (operation: string) =>
      all.filter(each => each.operation === operation && each.clientDatacenter === 'dc1').length
    expect([count('read'), count('write'), count('lwt')]).toEqual([10, 9, 4])
    expect(all.filter(each => each.operation === 'read' && each.level === 'ANY')).toEqual([])
  })
  test('options filter', async () => {
    const all = await outcomes(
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
    expect(all).toHaveLength(1)
    expect(all[0]).toMatchObject({ verdict: 'fails', level: 'EACH_QUORUM', clientDatacenter: 'dc1' })
  })
})

describe('workloads', () => {
  const declared = (text: string) => new Map([...files, ['foretell.yaml', `workloads:\n${text}`] as const])
  const lines = async (text: string, ...words: string[]) => {
    const answer = await runCommand(['simulate', ...words], declared(text), { columns: 300 })
    return answer.output.replaceAll('\n  ', ' ').split('\n')
  }
  const workload = '  - { keyspace: shop, read: LOCAL_QUORUM, write: QUORUM, clients: [dc1], failover: [dc2] }\n'

  test('before the loss, and after it and the failover; paper says the same first', async () => {
    const answer = await runCommand(['simulate', '--format', 'json', '--lose', 'dc:dc1'], declared(workload))
    const { workloads } = JSON.parse(answer.output).clusters[0]
    expect(workloads).toEqual([
      {
        keyspace: 'shop',
        operation: 'write',
        level: 'QUORUM',
        clients: ['dc1'],
        failover: ['dc2'],
        before: 'survives',
        after: 'fails',
        says: 'shop: writes at QUORUM from dc1 stop, after failover to dc2 too: 4 copies must answer, and only 3 are left.',
      },
      {
        keyspace: 'shop',
        operation: 'read',
        level: 'LOCAL_QUORUM',
        clients: ['dc1'],
        failover: ['dc2'],
        before: 'survives',
        after: 'survives',
        says: 'shop: reads at LOCAL_QUORUM from dc1 go on after failover to dc2.',
      },
    ])
    const printed = await lines(workload, '--lose', 'dc:dc1')
    expect(printed.slice(1, 3)).toEqual(
      workloads.map(({ says }: { says: string }, at: number) => `${'✗✓'[at]} ${says}`),
    )
  })
  test('empty where nothing is declared; paper tells what is usual', async () => {
    expect((await simulate('--lose', 'dc:dc1')).clusters[0].workloads).toEqual([])
    const { output } = await runCommand(['simulate', '--lose', 'dc:dc1'], files, { columns: 300 })
    expect(output.split('\n').slice(1, 4)).toEqual([
      '✗ shop: reads and writes at LOCAL_QUORUM and QUORUM from dc1 stop: no node of dc1 is left.',
      '✗ shop: reads and writes at QUORUM from dc2 stop: 4 copies must answer, and only 3 are left.',
      '✓ shop: reads and writes at LOCAL_QUORUM from dc2 go on.',
    ])
  })
  test('what fails with nothing lost is said apart', async () => {
    const never = '  - { keyspace: shop, read: LOCAL_QUORUM, clients: [dc2] }\n'
    const alone = new Map([
      ...declared(never),
      ['schema.cql', files.get('schema.cql')!.replace("'dc2': 3", "'dc2': 0")] as const,
    ])
    const { output } = await runCommand(['simulate', '--lose', 'node:db1'], alone, { columns: 300 })
    expect(output.split('\n')[1]).toBe(
      '· shop: reads at LOCAL_QUORUM from dc2 fail with nothing lost, too: no copy there is left.',
    )
  })
})

describe('how long it lasts', () => {
  const toDo = async (...words: string[]) => {
    const { output } = await runCommand(['simulate', ...words], files, { columns: 300 })
    return output.split('\n').flatMap(line => (line.startsWith('→ ') ? [line.slice(2)] : []))
  }
  test('inside the hint window nothing is owed', async () => {
    expect(await toDo('--lose', 'node:db1', '--for', '2h')).toEqual([
      'No repair is owed once hints are delivered: they are kept for 3 h.',
      'Until then db1 lacks what was written meanwhile.',
    ])
  })
  test('past it a repair, before clients return', async () => {
    expect(await toDo('--lose', 'dc:dc1', '--for', '6h')).toEqual([
      'Repair dc1 before its clients return: hints are kept for 3 h only.',
      'Run nodetool repair --full on each of the lost nodes, one after another; dc2 has what was missed.',
    ])
  })
  test('past gc_grace_seconds old data must not return', async () => {
    expect((await toDo('--lose', 'dc:dc1', '--for', '11d'))[1]).toBe(
      'Remove dc1, and add it again with empty nodes (nodetool rebuild -- dc2).',
    )
    expect((await toDo('--lose', 'node:db1', '--for', '11d'))[0]).toMatch(/^Do not start db1 with old data/)
  })
  test('but the only copies are never given up', async () => {
    const single = new Map([...files, ['schema.cql', files.get('schema.cql')!.replace(", 'dc2': 3", '')] as const])
    const { output } = await runCommand(['simulate', '--lose', 'dc:dc1', '--for', '11d'], single, { columns: 100 })
    expect(output).toContain('→ Do not remove or replace dc1: shop has copies nowhere else.')
  })
})

describe('verdicts with unknown tokens', () => {
  test('a rack of three with factor three breaks ALL only', async () => {
    expect(await verdict(['--lose', 'rack:dc1/r1'], 'read', 'LOCAL_QUORUM', 'dc1')).toBe('survives')
    expect(await verdict(['--lose', 'rack:dc1/r1'], 'read', 'ALL', 'dc1')).toBe('fails')
  })
  test('two racks break LOCAL_QUORUM there and not elsewhere', async () => {
    const lost = ['--lose', 'rack:dc1/r1', '--lose', 'rack:dc1/r2']
    expect(await verdict(lost, 'write', 'LOCAL_QUORUM', 'dc1')).toBe('fails')
    expect(await verdict(lost, 'write', 'LOCAL_QUORUM', 'dc2')).toBe('survives')
  })
  test('a lost datacenter leaves its clients without a coordinator', async () => {
    const report = await outcomes('--lose', 'dc:dc1', '--client-dc', 'dc1')
    expect(new Set(report.map(each => each.verdict))).toEqual(new Set(['fails']))
  })
})

test('the clock: conviction by the threshold, hints by their window, tombstones by their grace', async () => {
  const slower = new Map([
    ...files,
    [
      'schema.cql',
      `${files.get('schema.cql')}CREATE TABLE shop.carts (id int PRIMARY KEY) WITH gc_grace_seconds = 3600;\n`,
    ] as const,
  ])
  for (const [path, text] of slower)
    if (path.endsWith('cassandra.yaml')) slower.set(path, `${text}phi_convict_threshold: 12\nmax_hint_window: 30m\n`)
  const answer = JSON.parse(
    (await runCommand(['simulate', '--format', 'json', '--cassandra', '5.0', '--lose', 'node:db1'], slower)).output,
  )
  expect(
    answer.clusters[0].timeline.map(({ after, event }: { after: number; event: string }) => [after, event]),
  ).toEqual([
    [27.6, 'convicted'],
    [1800, 'hints-stop'],
    [3600, 'tombstones-expire'],
    [3600, 'hints-expire'],
  ])
  const short = JSON.parse(
    (await runCommand(['simulate', '--format', 'json', '--lose', 'node:db1', '--for', '1h'], files)).output,
  )
  expect(short.clusters[0].timeline.map(({ event }: { event: string }) => event)).toEqual(['convicted'])
})

test.each([
  [['--lose', 'node:db9'], 'there is no node:db9'],
  [['--lose', 'db1'], 'names nothing that can be lost'],
  [['--lose', 'rack:r1'], 'lacks its datacenter'],
  [['--level', 'QUORUMS'], '"QUORUM" is meant'],
  [['--keyspace', 'shops'], '"shop" is meant'],
  [['--client-dc', 'dc9'], 'there is no datacenter'],
  [['--operation', 'delete'], 'there is no operation'],
  [['--cluster', 'nobody'], 'there is no cluster'],
])('2 for %j', async (words, reason) => {
  const answer = await runCommand(['simulate', ...words], files)
  expect(answer).toMatchObject({ status: 2, output: '' })
  expect(answer.complaint).toContain(reason)
})

test('pretty stays within 80 columns and names what is lost', async () => {
  const { output, status } = await runCommand(['simulate', '--lose', 'rack:dc1/r1'], files)
  expect(status).toBe(0)
  expect(output).toContain('r1 [✗ db1]')
  expect(Math.max(...output.split('\n').map(line => line.length))).toBeLessThanOrEqual(80)
})
