/** Tests the phases of the what-if panel's timeline: their times, and that each gives the advice that applies. */

import { expect, test } from 'vitest'
import { ask, load } from '../../../support/ask-panel.ts'
import { exampleMesh } from '../../../support/example-mesh.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { createCluster, createKeyspace, type Files } from '../../simulation/simulation-fixtures.ts'

function askFiles(files: Files, ...lose: string[]) {
  const snapshot = load(Object.entries(files).map(([path, text]) => ({ path, text })))
  return ask(snapshot, { lose })
}

const createFiles = (
  settings = '',
  graceSeconds = 86_400,
  replication: Record<string, number> = { east: 3, west: 3 },
) => ({
  ...createCluster({ east: 'abc', west: 'abc' }, settings),
  'schema.cql': `${createKeyspace('shop', replication)}CREATE TABLE shop.carts (id int PRIMARY KEY) WITH gc_grace_seconds = ${graceSeconds};`,
})

const listBar = (files: Files, ...lose: string[]) =>
  askFiles(files, ...lose).phases.map(({ start, label }) =>
    [start?.text, start?.setting, label].filter(Boolean).join(' | '),
  )

function readLastPhase(files: Files, ...lose: string[]) {
  const { label, lead, advice, replaces } = askFiles(files, ...lose).phases.at(-1)!
  return { label, text: [lead, ...advice].join(' '), replaces }
}

test('the phases start at the times that the files set, also with nothing down', () => {
  const files = createFiles('phi_convict_threshold: 12\nmax_hint_window: 4h\n')
  for (const lose of [['node:east1'], []])
    expect(listBar(files, ...lose)).toEqual([
      'Timeouts',
      '28 s | Hints; repair after a crash',
      '4 h | max_hint_window | Repair',
      '24 h | gc_grace_seconds | Replace, do not restart',
    ])
})

test('an event belongs to the phase that it ends', () => {
  for (const lose of [['node:east1'], []])
    expect(askFiles(createFiles(), ...lose).phases.map(({ events }) => events.map(({ time }) => time))).toEqual([
      ['18 s'],
      ['3 h'],
      ['24 h', '24 h'],
      [],
    ])
})

test('one node leads to its plan, and a seed leaves the seed lists first', () => {
  expect(readLastPhase(createFiles(), 'node:east1')).toMatchObject({
    text: 'Do not restart east1 with its old data: deleted data can come back. Remove it from the seed lists, replace it, then run `nodetool repair -full` on the new node.',
    replaces: 'east1',
  })
  expect(readLastPhase(createFiles(), 'node:east2').text).not.toContain('seed')

  const several = readLastPhase(createFiles(), 'node:east2', 'node:west2')
  expect(several.replaces).toBeUndefined()
  expect(several.text).toContain('Replace the nodes one at a time')
})

test('with nothing down, no node is named', () => {
  expect(JSON.stringify(askFiles(createFiles()).phases)).not.toMatch(/east\d|west\d/)
})

test('a gc_grace_seconds within the hint window leaves no time for a later repair', () => {
  const files = createFiles('', 3600)
  expect(listBar(files, 'node:east2').slice(1)).toEqual([
    '18 s | Hints; repair after a crash',
    '1 h | gc_grace_seconds | Replace, do not restart',
  ])

  const { phases, phasesNote } = askFiles(files, 'node:east2')
  expect(phasesNote).toBe('gc_grace_seconds ends within the hint window.')
  expect(phases[1]!.advice.at(-1)).toContain('within 1 h')
  expect(phases[2]!.events).toEqual([])
})

test('a hint window that ends before the node is marked down ends the first phase', () => {
  expect(listBar(createFiles('max_hint_window: 10s\n'), 'node:east2').slice(0, 2)).toEqual([
    'Timeouts',
    '10 s | max_hint_window | Repair',
  ])
})

test.each([
  ['hinted_handoff_enabled: false\n', ['node:east2']],
  ['hinted_handoff_disabled_datacenters: [west]\n', []],
])('without hints, the shortest outage needs a repair: %s', (settings, lose) => {
  expect(listBar(createFiles(settings), ...lose).slice(0, 2)).toEqual(['Timeouts; repair', '18 s | Repair'])
  expect(askFiles(createFiles(settings), ...lose).phasesNote).toBe('Hints are off.')
})

test.each([
  [{ east: 1 }, []],
  [{ east: 1 }, ['node:east2']],
  [{ east: 2 }, ['node:east2', 'node:east3']],
  [{ east: 3 }, ['dc:east']],
])('nodes with the only copy are never to be replaced: %j without %j', (replication, lose) => {
  const { label, text, replaces } = readLastPhase(createFiles('', 86_400, replication), ...lose)
  expect([label, replaces]).toEqual(['Restart, do not replace', undefined])
  expect(text).toContain('Do not replace or remove')
})

test('with nothing down, the advice also holds for a datacenter of one node', () => {
  const files = { ...createCluster({ east: 'abc', west: 'a' }), 'schema.cql': createKeyspace('shop', { west: 3 }) }
  expect(readLastPhase(files).label).toBe('Restart, do not replace')
})

test('a datacenter is rebuilt, and the sides of a link stay apart', () => {
  expect(readLastPhase(createFiles(), 'dc:west')).toMatchObject({
    label: 'Rebuild, do not restart',
    text: expect.stringContaining('nodetool rebuild -ks KEYSPACE -- east'),
  })
  expect(listBar(createFiles(), 'link:east/west').slice(1)).toEqual([
    '18 s | Hints',
    '3 h | max_hint_window | Repair',
    '24 h | gc_grace_seconds | Do not reconnect',
  ])
})

test('a node and a link each get their own advice', () => {
  const { text, replaces } = readLastPhase(createFiles(), 'node:east2', 'link:east/west')
  expect(text).toMatch(/^Do not restart east2 with its old data: .* Do not reconnect the two sides/)
  expect(replaces).toBeUndefined()
})

test('the ends of a cut tunnel never mark each other down', () => {
  const { phases } = ask(load(parseFixture(exampleMesh(3, {}, true)).files), { lose: ['tunnel:db1/db2'] })
  expect(phases.map(({ label }) => label)).toEqual(['Timeouts and hints', 'Repair', 'Repair; deleted data returns'])
})

test('a cluster that is completely down has no phases', () => {
  expect(askFiles(createFiles(), 'dc:east', 'dc:west')).toMatchObject({
    phases: [],
    phasesNote: expect.stringContaining('Nothing is written'),
  })
})
