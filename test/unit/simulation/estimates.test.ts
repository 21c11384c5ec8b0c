/** Tests the estimated percentage of unavailable data when the tokens are unknown. */
import { expect, test } from 'vitest'
import { createCluster, createKeyspace, runText, simulate } from './simulation-fixtures.ts'

const allocationSetting = 'allocate_tokens_for_local_replication_factor: 3'
const quorumReads = '--level QUORUM --operation read --client-dc east'

test.each([
  ['', /^FAIL .* fails for about 6 % of the data/],
  [allocationSetting, /^UNKNOWN .* may fail, depending on the tokens/],
])(
  'two of 12 nodes down in different racks make about 6 %% of the data unavailable (%s)',
  async (settings, verdict) => {
    const files = {
      ...createCluster({ east: 'abcabcabcabc' }, settings),
      'schema.cql': createKeyspace('shop', { east: 3 }),
    }
    const output = await runText(files, 'simulate --lose east1 --lose east2')
    expect(output).toMatch(verdict)
    expect(output).toMatch(/LOCAL_QUORUM \(assumed\) +●○○ +2 +(may fail, on average|fails) for about 6 % of the data/)
    expect(output).toMatch(/ALL +●○○ +3 +fails for about 44 % of the data/)
  },
)

test.each(['', allocationSetting])('identical nodes get identical estimates (%s)', async settings => {
  const files = { ...createCluster({ east: 'abc' }, settings), 'schema.cql': createKeyspace('shop', { east: 2 }) }
  const rings = []
  for (const node of ['east1', 'east2', 'east3'])
    rings.push((await simulate(files, `--lose ${node} ${quorumReads}`)).outcomes[0]!.ring)
  expect(rings).toEqual([rings[0], rings[0], rings[0]])
  expect(rings[0]!.fraction).toBeCloseTo(1 / 3, 10)
})

test.each([1, 2, 3, 4, 8])('RF 2 on three nodes fails without one, whatever their %i tokens are', async count => {
  const nodes = Object.entries(createCluster({ east: 'aaa' }))
  const files = {
    ...Object.fromEntries(nodes.map(([path, text]) => [path, text.replace('num_tokens: 16', `num_tokens: ${count}`)])),
    'schema.cql': createKeyspace('shop', { east: 2 }),
  }
  expect(await runText(files, 'simulate --lose east1')).toMatch(/^FAIL .* fails for about 67 % of the data/)
})

/** Gives the same nodes tokens from a linear congruential generator, so that the simulation is exact. */
function withRandomTokens(files: Record<string, string>) {
  let state = 1n
  const next = () => {
    state = BigInt.asIntN(64, state * 6364136223846793005n + 1442695040888963407n)
    return state
  }
  const tokens = () => `num_tokens: 1024\ninitial_token: ${Array.from({ length: 1024 }, next)}`
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [path, text.replace('num_tokens: 16', tokens)]))
}

test.each<[Record<string, string>, Record<string, number> | number, string]>([
  [{ east: 'aaabbc' }, { east: 2 }, 'east1'],
  [{ east: 'aaaabb' }, { east: 3 }, 'east1 east2'],
  [{ east: 'aaabbcd' }, { east: 3 }, 'east1 east6'],
  [{ east: 'aaaa', west: 'aab' }, { east: 2, west: 2 }, 'east1 west1'],
  [{ east: 'aaa', west: 'aaa' }, 3, 'east1 west1'],
])(
  'the estimate for %j with %j and %s down matches a ring with many random tokens',
  async (racks, replication, down) => {
    const files = { ...createCluster(racks), 'schema.cql': createKeyspace('shop', replication) }
    const options = `${down.replace(/\w+/g, '--lose $&')} ${quorumReads}`
    const estimate = (await simulate(files, options)).outcomes[0]!.ring
    const exact = (await simulate(withRandomTokens(files), options)).outcomes[0]!.ring
    expect([estimate.basis, exact.basis]).toEqual(['expected', 'exact'])
    expect(Math.abs(estimate.fraction! - exact.fraction!)).toBeLessThan(0.025)
  },
)
