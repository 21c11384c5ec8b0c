/** Tests the rings of the what-if panel: their slices and centers, and that they mark the replicas that the map does. */

import { expect, test } from 'vitest'
import { sumBy } from '../../../../server/src/core/collections/lists.ts'
import type { RingQuestion } from '../../../../server/src/core/reports/what-if/what-if-question.ts'
import type { Snapshot } from '../../../../server/src/core/workspace/snapshot.ts'
import { ask, load } from '../../../support/ask-panel.ts'
import { fiveTokenNodes, writeTokenCluster } from '../../../support/token-cluster.ts'
import { createCluster, createKeyspace } from '../../simulation/simulation-fixtures.ts'

/** db1 to db4 are in oslo, and db5 to db8 in riga. The tokens are scattered by a multiplicative hash. */
function loadTwoRings(tokensPerNode: number): Snapshot {
  const nodes = Array.from({ length: 8 }, (_, node) => ({
    dc: node < 4 ? 'oslo' : 'riga',
    rack: `r${(node % 4) + 1}`,
    tokens: Array.from({ length: tokensPerNode }, (_, index) =>
      BigInt.asIntN(64, BigInt(node * tokensPerNode + index + 1) ** 3n * 0x9e3779b97f4a7c15n),
    ),
  }))
  return load(writeTokenCluster(nodes, "'class': 'NetworkTopologyStrategy', 'oslo': 3, 'riga': 2"))
}

const twoRings = loadTwoRings(16)
const example = load(
  Object.entries({
    ...createCluster({ oslo: 'aabbccabc', riga: 'aaaaa' }),
    'schema.cql': createKeyspace('shop', { oslo: 3, riga: 2 }),
  }).map(([path, text]) => ({ path, text })),
)

const askRing = (snapshot: Snapshot, lose: string[], question: Partial<RingQuestion> = {}) =>
  ask(snapshot, { lose, ring: { keyspace: 'shop', ...question } })

test('a ring has a slice for each token of its own datacenter, and they join without gaps', () => {
  const { rangeCount, rings, isChosen } = askRing(twoRings, []).ring!
  expect([rangeCount, isChosen]).toEqual([128, false])

  for (const { slices, center } of rings) {
    expect(center).toEqual({ value: '64', label: 'ranges, all up', isFailing: false })
    expect(slices).toHaveLength(64)
    expect(new Set(slices.map(({ shade }) => shade))).toEqual(new Set([0, 1, 2, 3]))
    for (const [index, { start, share }] of slices.entries())
      expect(Math.cos(2 * Math.PI * (start + share - slices[(index + 1) % 64]!.start))).toBeCloseTo(1, 9)
    expect(sumBy(slices, ({ share }) => share)).toBeCloseTo(1)
  }
})

test('the unavailable slices add up to the share in the center', () => {
  const [oslo, riga] = askRing(twoRings, ['node:db5']).ring!.rings
  const share = sumBy(riga!.slices, slice => (slice.isUnavailable ? slice.share : 0))

  expect(oslo!.center.isFailing).toBe(false)
  expect(riga!.center).toMatchObject({ label: 'unavailable', isFailing: true })
  expect(Number.parseFloat(riga!.center.value)).toBeCloseTo(100 * share, 0)
})

test('merged slices hide no unavailable range', () => {
  const { slices, center } = askRing(loadTwoRings(64), ['node:db5']).ring!.rings[1]!
  expect(slices).toHaveLength(200)
  expect(sumBy(slices, ({ share }) => share)).toBeCloseTo(1)
  expect(100 * sumBy(slices, slice => (slice.isUnavailable ? slice.share : 0))).toBeGreaterThan(
    Number.parseFloat(center.value),
  )
})

test.each([
  ['real', ['node:db5']],
  ['real', ['node:db8']],
  ['real', ['node:db2']],
  ['real', ['node:db2', 'node:db4', 'node:db7']],
  ['example', ['node:oslo7']],
  ['example', ['node:oslo2', 'node:oslo9', 'node:riga4']],
])('the %s ring starts on the replicas that the map marks without %j', (kind, lose) => {
  const { ring, keyspaces, down } = askRing(kind === 'real' ? twoRings : example, lose)
  const cells = keyspaces[0]!.rows[0]!.cells.filter(({ range }) => range!.replicas.some(node => down.includes(node)))
  expect(cells.length).toBeGreaterThan(0)

  for (const { client, range, counts } of cells) {
    const { replicas, count } = ring!.rings.find(({ datacenter }) => datacenter === client)!
    expect(replicas.map(({ node }) => node).sort()).toEqual(range!.replicas.toSorted())
    expect(count).toEqual(counts[0])
  }
})

test('a chosen range has its own replicas and count', () => {
  const choose = (position: number) => askRing(load(fiveTokenNodes), ['node:db1', 'node:db5'], { position }).ring!
  const { isChosen, marker, rings } = choose(1)

  expect(rings[0]!.replicas.map(({ node, reason, isDown }) => [node, reason, isDown])).toEqual([
    ['db2', 'next token', false],
    ['db4', 'first in rack r2', false],
    ['db5', 'first in rack r3', true],
  ])
  expect([isChosen, marker]).toEqual([true, rings[0]!.replicas[0]!.at])
  expect([rings[0]!.count!.text, choose(0).rings[0]!.count!.text]).toEqual(['2 up, 2 needed', '1 up, 2 needed'])
})

test('the marker of a key lies where its token does', () => {
  const snapshot = load(fiveTokenNodes)
  for (const id of ['1', '2', '3', '4', '5', '6', '7', '8']) {
    const { token, marker, isChosen } = askRing(snapshot, [], { table: 'orders', key: ['ada', id] }).ring!
    expect(isChosen).toBe(true)
    // The drawing starts at the last token of the ring.
    expect(marker).toBeCloseTo((Number(BigInt(token!) - 6n * 10n ** 18n) / 2 ** 64 + 1) % 1, 6)
  }

  const invalid = askRing(snapshot, [], { table: 'orders', key: ['ada', 'May'] }).ring!
  expect([invalid.token, invalid.isChosen]).toEqual([undefined, false])
})

test('an example does not claim a share', () => {
  expect(askRing(example, ['node:riga1']).ring!.rings.map(({ center }) => center)).toEqual([
    { value: 'Example', label: '', isFailing: false },
    { value: 'Example', label: '', isFailing: true },
  ])
})
