/** Tests the wording of the panel's verdict, its remarks, its scorecard and its counts of replicas. */

import { describe, expect, test } from 'vitest'
import { selectBanner } from '../../../../client/panel/result-selection.ts'
import { askWhatIf } from '../../../../server/src/core/reports/what-if/ask-what-if.ts'
import type { WhatIfAnswer } from '../../../../server/src/core/reports/what-if/what-if-answer.ts'
import { ask, load } from '../../../support/ask-panel.ts'
import { readFolder } from '../../../support/read-corpus.ts'
import { createRunningNodes, formatStatus } from '../../../support/saved-outputs.ts'
import { createKeyspace } from '../../simulation/simulation-fixtures.ts'

const loadTexts = (files: Record<string, string>) => load(Object.entries(files).map(([path, text]) => ({ path, text })))

/** Two datacenters of six nodes, without authentication. */
const state = (schema: string, rest = '', racks = 3) =>
  loadTexts({
    'schema.cql': schema,
    'foretell.yaml': `authentication: false
datacenters:
  east: { nodes: 6, racks: ${racks} }
  west: { nodes: 6, racks: 3 }
${rest}`,
  })

/** Writes assumptions and questions as `*text*`, and what is stressed as `**text**`. */
function read({ banner }: WhatIfAnswer): readonly string[] {
  const sentences = banner.sentences.map(phrases =>
    phrases
      .map(({ text, style }) => {
        const mark = style === 'stressed' ? '**' : style && '*'
        return mark ? mark + text + mark : text
      })
      .join(''),
  )
  return [`${banner.status} ${banner.headline}`, ...sentences]
}

const shop = createKeyspace('shop', { east: 3, west: 3 })
const sessions = createKeyspace('sessions', { east: 3, west: 2 })
const sound = state(shop)
const weak = state(shop + sessions)
const schemaAlone = loadTexts({ 'schema.cql': shop })
const declare = (keys: string) => state(shop, `workloads: [{ keyspace: shop, ${keys} }]`)

describe('the banner of a selected keyspace', () => {
  const select = (answer: WhatIfAnswer, keyspace: string) => read({ ...answer, banner: selectBanner(answer, keyspace) })

  test('has its own failure first, and the worse one of another keyspace after it', () => {
    const answer = ask(state(shop + createKeyspace('sessions', { east: 2, west: 3 }), '', 2), {
      lose: ['rack:east/rack1'],
    })
    const [headline, reason, other] = select(answer, 'shop')
    expect(headline).toMatch(/^FAIL With .*, shop fails in east$/)
    expect(reason).toContain('needs 2 of the 3 replicas in east')
    expect(other).toContain('sessions fails in east')
    expect(select(answer, 'sessions')).toEqual(read(answer))
  })

  test('keeps the badge of the cluster if it works', () => {
    expect(select(ask(weak, { lose: ['node:west-1'] }), 'shop').slice(0, 3)).toEqual([
      'FAIL With west-1 down, shop works, but sessions fails',
      'LOCAL_QUORUM needs 2 of the 3 replicas in west, and 2 are left.',
      'With west-1 down, sessions fails in west.',
    ])
  })
})

describe('the banner of a failure', () => {
  test('gives the share of the data, and the assumed level', () => {
    expect(read(ask(weak, { lose: ['node:west-1'] }))).toEqual([
      'FAIL With west-1 down, sessions fails in west',
      'LOCAL_QUORUM needs both replicas in west, and about 33 % of the data has one on west-1.',
      'Foretell assumed that *clients use LOCAL_QUORUM*.',
    ])
  })

  test('names the datacenter of a rack once', () => {
    expect(ask(weak, { lose: ['rack:east/rack2'] }).banner.headline).toBe(
      'With rack2 of east down, both keyspaces work',
    )
    expect(ask(weak, { lose: ['rack:west/rack2'] }).banner.headline).toBe('With rack2 down, sessions fails in west')
  })

  test('counts names that do not fit, and keeps the condition', () => {
    const lose = [1, 2, 3, 4, 5, 6].map(index => `node:west-${index}`)
    expect(ask(sound, { lose }).banner.headline).toBe('With 6 nodes down, requests work if clients in west switch')
    expect(ask(sound, { lose: ['dc:west'] }).banner.headline).toBe(
      'With west down, requests work if its clients switch',
    )
  })

  test('names the operations if the others work', () => {
    const snapshot = declare('read: LOCAL_QUORUM, write: EACH_QUORUM')
    expect(read(ask(snapshot, { lose: ['link:east/west'] }))[0]).toMatch(
      /^FAIL With link east\/west cut, writes to shop /,
    )
  })

  test('names what else fails', () => {
    expect(read(ask(weak, { lose: ['node:west-1', 'node:west-2'] }))).toContain('Keyspace shop fails too.')
  })

  test('asks for the nodes of the datacenter that decides', () => {
    const answer = ask(schemaAlone, { lose: ['node:db1', 'node:db2'] })
    expect(read(answer)).toEqual([
      'UNKNOWN With db1 and db2 down, shop may fail in east',
      'It depends on *how many nodes east has*.',
      'Foretell assumed that *clients use LOCAL_QUORUM*.',
    ])
    expect(answer.banner.sentences[0]![1]).toMatchObject({ style: 'question', subject: 'nodes', datacenter: 'east' })
    expect(answer.remarks).toEqual([
      { kind: 'question', title: 'The nodes are assumed', note: 'Foretell assumed one node for each replica.' },
    ])
    expect(answer.keyspaces[0]!.rows[0]!.cells[0]!.counts).toMatchObject([
      { alive: 1, isMet: false, isUncertain: true },
    ])
  })

  test('asks for the nodes too if all assumed ones of a datacenter are down', () => {
    const answer = ask(schemaAlone, { lose: ['node:db1', 'node:db2', 'node:db3'] })
    expect(read(answer)).toContain('It depends on *how many nodes east has*.')
  })

  test('says that the nodes are assumed, although a failure does not depend on them', () => {
    const snapshot = loadTexts({ 'schema.cql': sessions })
    expect(read(ask(snapshot, { lose: ['node:db4'] })).at(-1)).toBe('The *nodes* are assumed.')
  })

  test('sets the RF of a trial against that of the schema', () => {
    const values = { sites: [], keyspaces: [{ name: 'sessions', replication: 'east:3,west:3' }] }
    expect(read(ask(weak, { lose: ['node:west-1'], values }))).toEqual([
      'OK With west-1 down, both keyspaces work',
      'Foretell assumed that *clients use LOCAL_QUORUM* and that *sessions has RF 3 in west*.',
      'Your schema has RF 2.',
    ])
  })

  test('names saved output, and adds to the nodes that are down in it', () => {
    const nodes = createRunningNodes(['DN', 'UN', 'UN'])
    const snapshot = loadTexts({
      'ops/status.txt': formatStatus(nodes),
      'schema.cql': createKeyspace('shop', { dc1: 3 }),
    })
    const lines = read(ask(snapshot, { lose: [`node:${nodes[1]!.address}`] }))
    expect(lines[0]).toBe(`FAIL With ${nodes[1]!.address} also down, shop fails`)
    expect(ask(snapshot, {}).basis).toBe(
      `${nodes[0]!.address} already down in ops/status.txt, which may be out of date`,
    )
    expect(ask(snapshot, {}).banner.headline).toMatch(`With ${nodes[0]!.address} down now, `)
  })
})

describe('the banner with nothing down', () => {
  test('is the weakest point', () => {
    const answer = ask(weak, {})
    expect(read(answer)).toEqual([
      'AT RISK RF 2 in west leaves sessions no node to spare',
      'Foretell assumed that *clients use LOCAL_QUORUM*.',
    ])
    expect(answer.scorecard!.weakest).toEqual({
      keyspace: 'sessions',
      datacenters: [{ name: 'west', keyspaces: ['sessions'] }],
    })
  })

  test('blames the other datacenter if a failover would not help', () => {
    const answer = ask(declare('read: QUORUM, write: QUORUM, clients: [east]'), {})
    expect(read(answer)).toEqual([
      'AT RISK Losing west would break shop in east',
      'The weakest point is QUORUM across datacenters on keyspace shop.',
    ])
    expect(answer.scorecard!.weakest).toEqual({
      keyspace: 'shop',
      datacenters: [{ name: 'east', keyspaces: ['shop'] }],
    })
  })

  test('starts from the nodes that saved output shows as down', () => {
    expect(read(ask(load(readFolder('samples/running-cluster')), {})).slice(0, 2)).toEqual([
      'AT RISK With 10.1.0.12 down, losing 10.1.0.11 would break shop',
      'The weakest point is node 10.1.0.12, which is down now.',
    ])
  })

  test('keeps the condition of a row', () => {
    const { banner, scorecard } = ask(sound, {})
    expect(banner).toMatchObject({ status: 'OK', headline: 'Requests survive each failure below, if clients switch' })
    expect(scorecard!.weakest).toBeUndefined()
    expect(scorecard!.rows.map(({ kind, condition }) => [kind, condition?.long])).toEqual([
      ['node', undefined],
      ['rack', undefined],
      ['datacenter', 'if its clients switch'],
      ['link', undefined],
    ])
  })

  test('is unknown if a row is, and asks for what decides that row', () => {
    const snapshot = loadTexts({
      'schema.cql': createKeyspace('shop', { east: 3 }),
      'foretell.yaml': 'authentication: true\ndatacenters: { east: { nodes: 3, racks: 1 } }',
    })
    const answer = ask(snapshot, {})
    expect(answer.result).toBe('ok')
    expect(read(answer).slice(0, 2)).toEqual([
      'UNKNOWN LOCAL_QUORUM survives losing a node, but logins may fail',
      'LOCAL_QUORUM needs 2 of the 3 replicas, and 2 are left.',
    ])
    expect(answer.remarks).toMatchObject([{ kind: 'question', title: 'No file shows how system_auth is replicated' }])
  })

  test('has no internal name for a datacenter that no file names', () => {
    const snapshot = loadTexts({
      'cassandra.yaml': `cluster_name: one
listen_address: 10.0.0.1
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: batch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters: [{ seeds: 10.0.0.1 }]
`,
    })
    expect(read(ask(snapshot, {})).join(' ')).toContain('The weakest point is the only node of the cluster.')
  })
})

describe('remarks', () => {
  test('explain a rack with two replicas', () => {
    expect(ask(state(shop, '', 2), { lose: ['rack:east/rack1'] }).remarks).toEqual([
      { kind: 'info', title: '2 of the 3 replicas can share a rack' },
    ])
  })

  test('give the extra reads', () => {
    expect(ask(declare('read: LOCAL_QUORUM, write: LOCAL_QUORUM'), { lose: ['rack:east/rack1'] }).remarks).toEqual([
      {
        kind: 'info',
        title: "About 50 % more reads on east's other 4 nodes",
        note: 'This is the average for shop.',
        hasEstimates: true,
      },
    ])
  })
})

describe('the scorecard', () => {
  test('is computed once for all failures, and again for a trial', () => {
    const { scorecard } = ask(weak, {})
    expect(ask(weak, { lose: ['dc:west', 'node:east-1'] }).scorecard).toBe(scorecard)
    expect(scorecard!.rows[0]!.result).toBe('fails')
    expect(ask(weak, { replication: '3' }).scorecard!.rows[0]!.result).toBe('ok')
  })

  test('is complete after a question that was canceled while computing it', () => {
    const snapshot = state(shop + sessions)
    const task = askWhatIf(snapshot, { cluster: snapshot.clusters[0]!.name, lose: [] })
    let step = task.next()
    while (!step.done && step.value !== 'rack failures') step = task.next()

    expect(step.done).toBe(false)
    expect(ask(snapshot, {}).scorecard).toEqual(ask(weak, {}).scorecard)
  })

  test('has a row for each kind, even if they share a sentence', () => {
    const { rows } = ask(load(readFolder('samples/site-gateways')), {}).scorecard!
    expect(rows.map(({ kind }) => kind)).toEqual(['node', 'rack', 'datacenter', 'link', 'gateway', 'tunnel'])
    expect(rows.slice(3).map(({ target }) => target.split(':')[0])).toEqual(['link', 'gateway', 'tunnel'])
  })
})

describe('the counts of replicas', () => {
  const listCounts = (answer: WhatIfAnswer, client: string) =>
    answer.keyspaces[0]!.rows[0]!.cells.find(cell => cell.client === client)!.counts

  test("start with the clients' own datacenter", () => {
    const answer = ask(declare('write: EACH_QUORUM'), { lose: ['dc:east'] })
    expect(listCounts(answer, 'west')).toMatchObject([
      { datacenter: 'west', isMet: true, longText: '3 replicas up, 2 needed' },
      { datacenter: 'east', isMet: false, longText: '0 up in east, 2 needed' },
    ])
  })

  test('keep the quorum of a datacenter that is down', () => {
    expect(listCounts(ask(sound, { lose: ['dc:east'] }), 'east')).toMatchObject([
      { alive: 0, total: 3, needed: 2, isMet: false },
    ])
  })

  test('are not met if only some coordinators reach a needed replica', () => {
    const snapshot = load(readFolder('samples/two-datacenters'))
    const answer = ask(snapshot, { replication: '2', lose: ['tunnel:db1/db2'] })
    expect(answer.keyspaces[0]!.rows[0]!.cells[0]!.counts).toMatchObject([{ alive: 2, partly: 1, isMet: false }])
  })
})
