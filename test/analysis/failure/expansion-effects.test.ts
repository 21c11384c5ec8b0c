/** Tests the effect on failure tolerance of adding a node, a rack or a replica. */
import { describe, expect, it } from 'vitest'
import { evaluateClusterExpansions } from '../../../server/src/core/analysis/failure/expansion-effects.ts'
import { createTopology } from '../../../server/src/core/analysis/ring/cluster-topology.ts'

describe('adding a node, rack or replica', () => {
  const topology = createTopology(
    Array.from({ length: 6 }, (_, i) => ({ name: `n${i}`, datacenter: 'dc1', rack: `r${i % 2}`, tokenCount: 16 })),
  )
  it('a third rack lets LOCAL_QUORUM tolerate a rack failure, but another node or a fourth replica does not', () => {
    const effects = evaluateClusterExpansions(
      topology,
      { kind: 'networkTopology', rfByDatacenter: new Map([['dc1', { total: 3, transient: 0 }]]) },
      { operation: 'read', level: 'LOCAL_QUORUM', datacenter: 'dc1' },
      '5.0',
    )
    expect(
      effects.map(({ expansion, before, after, isBetter, isWorse }) => [
        expansion.kind,
        before.nodes.size,
        after.nodes.size,
        before.racks.size,
        after.racks.size,
        isBetter,
        isWorse,
      ]),
    ).toEqual([
      ['node', 2, 2, 1, 1, false, false],
      ['rack', 2, 2, 1, 2, true, false],
      ['replica', 2, 2, 1, 1, false, false],
    ])
  })
  it('a fifth replica lets LOCAL_QUORUM tolerate two nodes down', () => {
    const fiveNodes = createTopology(
      Array.from({ length: 5 }, (_, i) => ({ name: `n${i}`, datacenter: 'dc1', rack: `r${i}`, tokenCount: 16 })),
    )
    const effects = evaluateClusterExpansions(
      fiveNodes,
      { kind: 'networkTopology', rfByDatacenter: new Map([['dc1', { total: 4, transient: 0 }]]) },
      { operation: 'write', level: 'LOCAL_QUORUM', datacenter: 'dc1' },
      '5.0',
    )
    expect(effects.find(effect => effect.expansion.kind === 'replica')).toMatchObject({
      before: { nodes: { size: 2 } },
      after: { nodes: { size: 3 } },
      isBetter: true,
    })
  })
})
