/**
 * Tests tokens/allocation-order against the token allocator. The rule must report exactly when some join order is
 * rejected, and the order that it recommends must be accepted.
 */
import { expect, test } from 'vitest'
import { allocateTokens, type JoiningNode } from '../../../server/src/core/analysis/ring/token-allocation.ts'
import { getFindings } from '../../support/check.ts'

/** A rack, as the number of nodes already in the ring and the number that will join. */
type Rack = readonly [old: number, fresh: number]

const rackKinds: readonly Rack[] = [
  [0, 1],
  [0, 2],
  [1, 0],
  [1, 1],
]

function enumerateLayouts(rackCount: number, firstKind = 0): readonly (readonly Rack[])[] {
  if (rackCount === 0) return [[]]
  return rackKinds
    .slice(firstKind)
    .flatMap((kind, i) => enumerateLayouts(rackCount - 1, firstKind + i).map(rest => [kind, ...rest]))
}

interface Node extends JoiningNode {
  readonly isNew: boolean
}

function createNodes(layout: readonly Rack[]): readonly Node[] {
  const placements = layout.flatMap(([existingCount, joiningCount], rack) =>
    Array.from({ length: existingCount + joiningCount }, (_, i) => ({
      rack: `r${rack + 1}`,
      isNew: i >= existingCount,
    })),
  )
  return placements.map((placement, i) => ({ ...placement, name: `db${i + 1}`, datacenter: 'dc1' }))
}

function createFixture(nodes: readonly Node[], rf: number): string {
  const files = nodes.map(
    ({ name, rack }, i) => `#- dc1/${name}/cassandra.yaml
cluster_name: prod
num_tokens: 16
allocate_tokens_for_local_replication_factor: ${rf}
listen_address: 10.20.1.${11 + i}
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.1.12"
#- dc1/${name}/cassandra-rackdc.properties
dc=dc1
rack=${rack}
`,
  )
  const states = nodes.filter(({ isNew }) => isNew).map(({ name }) => `  ${name}: { state: new }\n`)
  return `${files.join('')}#- foretell.yaml\n${states.length > 0 ? `nodes:\n${states.join('')}` : 'nodes: {}\n'}`
}

const isRejected = (ring: readonly JoiningNode[], node: JoiningNode, rf: number) => {
  const existing = ring.map((member, i) => ({ ...member, tokenCount: 1, tokens: [BigInt(i) * 1_000_000n] }))
  const plan = allocateTokens([node], {
    localReplicationFactor: rf,
    numTokens: 1,
    starts: [7n],
    existing,
    mode: 'bootstrap',
  })
  return plan.nodes[0]!.kind === 'refused'
}

/** Checks whether any join order leads to a rejection. Nodes in the same rack are interchangeable. */
function someOrderFails(ring: readonly JoiningNode[], waiting: readonly JoiningNode[], rf: number): boolean {
  const candidates = waiting.filter((node, i) => waiting.findIndex(({ rack }) => rack === node.rack) === i)
  return candidates.some(
    node =>
      isRejected(ring, node, rf) ||
      someOrderFails(
        [...ring, node],
        waiting.filter(other => other !== node),
        rf,
      ),
  )
}

test.each([
  { racks: 3, factor: 3 },
  { racks: 4, factor: 3 },
  { racks: 4, factor: 4 },
])('agrees with the allocator for $racks racks and RF $factor', ({ racks, factor }) => {
  for (const layout of enumerateLayouts(racks)) {
    const nodes = createNodes(layout)
    const [existing, joining] = [nodes.filter(({ isNew }) => !isNew), nodes.filter(({ isNew }) => isNew)]
    const findings = getFindings('tokens/allocation-order', createFixture(nodes, factor))
    expect(findings.length, JSON.stringify(layout)).toBe(someOrderFails(existing, joining, factor) ? 1 : 0)
    if (findings.length === 0) continue
    const recommendedNames = /Start (.*) first/.exec(findings[0]!.message)![1]!.match(/db\d+/g)!
    const firstNodes = recommendedNames.map(name => joining.find(node => node.name === name)!)
    const order = [...firstNodes, ...joining.filter(node => !firstNodes.includes(node))]
    order.forEach((node, i) => {
      expect(isRejected([...existing, ...order.slice(0, i)], node, factor), `${node.name} of ${layout.join(' ')}`).toBe(
        false,
      )
    })
  }
})
