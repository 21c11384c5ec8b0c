/**
 * Tests what each consistency level requires. Whether a read must see a write is checked by trying every set of
 * replicas that can respond.
 */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  type ConsistencyLevel,
  computeBlockFor,
  consistencyLevels,
  getLiveReplicaConditions,
  isStronglyConsistent,
  listAllowedLevels,
} from '../../../../server/src/core/analysis/requests/consistency-level.ts'
import type { RingReplication } from '../../../../server/src/core/analysis/ring/cluster-topology.ts'

const createNtsReplication = (factors: Record<string, number>): RingReplication => ({
  kind: 'networkTopology',
  rfByDatacenter: new Map(Object.entries(factors).map(([name, rf]) => [name, { total: rf, transient: 0 }])),
})

describe('consistency levels', () => {
  it('require the number of replicas that the server waits for', () => {
    const replication = createNtsReplication({ dc1: 3, dc2: 5 })
    const required = Object.fromEntries(
      consistencyLevels.map(level => [level, computeBlockFor(level, replication, 'dc1')]),
    )
    expect(required).toEqual({
      ANY: 1,
      ONE: 1,
      TWO: 2,
      THREE: 3,
      QUORUM: 5,
      ALL: 8,
      LOCAL_QUORUM: 2,
      EACH_QUORUM: 5,
      SERIAL: 5,
      LOCAL_SERIAL: 2,
      LOCAL_ONE: 1,
    })
    expect(getLiveReplicaConditions('LOCAL_QUORUM', replication, 'dc3')).toEqual([{ datacenter: 'dc3', needed: 1 }])
    expect(getLiveReplicaConditions('EACH_QUORUM', { kind: 'simple', rf: { total: 3, transient: 0 } }, 'dc1')).toEqual([
      { datacenter: null, needed: 2 },
    ])
  })
  it('are allowed for the same operations as on the server', () => {
    expect(listAllowedLevels('read')).not.toContain('ANY')
    expect(listAllowedLevels('write')).not.toContain('SERIAL')
    expect(listAllowedLevels('counter')).not.toContain('ANY')
    expect(listAllowedLevels('lwt')).toEqual(['SERIAL', 'LOCAL_SERIAL'])
  })
})

/** Lists every set of replicas that satisfies a level, as bit masks with the replicas of dc1 in the low bits. */
function listSatisfyingSets(
  level: ConsistencyLevel,
  factors: { dc1: number; dc2: number },
  localDatacenter: string,
): number[] {
  const nonSerialLevel = level === 'SERIAL' ? 'QUORUM' : level === 'LOCAL_SERIAL' ? 'LOCAL_QUORUM' : level
  const clauses = getLiveReplicaConditions(nonSerialLevel, createNtsReplication(factors), localDatacenter)
  const total = factors.dc1 + factors.dc2
  const getMask = (dc: string | null) =>
    dc === null ? (1 << total) - 1 : dc === 'dc1' ? (1 << factors.dc1) - 1 : ((1 << factors.dc2) - 1) << factors.dc1
  const countBits = (n: number) => n.toString(2).replaceAll('0', '').length
  return Array.from({ length: 1 << total }, (_, set) => set).filter(set =>
    clauses.every(clause => countBits(set & getMask(clause.datacenter)) >= (clause.needed as number)),
  )
}

describe('a read is guaranteed to see a write', () => {
  it('exactly when every read set intersects every write set', () => {
    const level = fc.constantFrom(...consistencyLevels.filter(candidate => candidate !== 'ANY'))
    const datacenter = fc.constantFrom('dc1', 'dc2')
    fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 4 }),
        fc.integer({ min: 1, max: 3 }),
        level,
        datacenter,
        level,
        datacenter,
        (a, b, read, readDatacenter, write, writeDatacenter) => {
          const factors = { dc1: a, dc2: b }
          const reads = listSatisfyingSets(read, factors, readDatacenter)
          const writes = listSatisfyingSets(write, factors, writeDatacenter)
          if (reads.length === 0 || writes.length === 0) return
          const alwaysIntersect = reads.every(x => writes.every(y => (x & y) !== 0))
          expect(
            isStronglyConsistent(
              createNtsReplication(factors),
              { level: read, datacenter: readDatacenter },
              { level: write, datacenter: writeDatacenter },
            ),
          ).toBe(alwaysIntersect)
        },
      ),
      { numRuns: 1500 },
    )
  })
  it('never after a write at ANY', () => {
    expect(
      isStronglyConsistent(
        createNtsReplication({ dc1: 3 }),
        { level: 'ALL', datacenter: 'dc1' },
        { level: 'ANY', datacenter: 'dc1' },
      ),
    ).toBe(false)
  })
})
