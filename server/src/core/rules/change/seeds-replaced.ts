/**
 * Reports a seed list in which every seed is replaced, or that no longer names a known node. A node contacts its seeds
 * at every start and needs a response from one of them.
 */

import { isSince } from '../../catalog/cassandra-version.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { listRunningSeries } from '../../changes/running-series.ts'
import { unique } from '../../collections/lists.ts'
import { joinParagraphs } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { createRevertFixes, describeNodeCapitalized } from './change-advice.ts'

export default defineRule({
  id: 'change/seeds-replaced',
  scope: 'change',
  effects: ['breaks-later', 'refuses'],
  certainty: 'proven',
  title: 'seed list with every seed replaced',
  description: joinParagraphs(
    'Reports an edit that replaces every seed in the seed list of a node.',
    'In Cassandra 5.0 and earlier, the rule also reports a new seed list if none of its addresses matches a node in ' +
      'your files. In a one-node cluster, this second case is an error: the node will not start.',
  ),
  rationale: joinParagraphs(
    'A node may fail to start if its new seeds are down or have not joined the cluster yet. Up to Cassandra 5.0, a ' +
      'non-seed node starts only if it reaches a seed or a node that it already knows.',
    'In Cassandra 6.0, a node that has already joined can restart without a seed.',
  ),
  remedy:
    'Keep an old seed until the new ones have joined. Then deploy the lists, and run `nodetool reloadseeds` (Cassandra 4.0 and later).',
  errorMessages: ['Unable to gossip with any peers'],
  sources: [
    'Cassandra: Gossiper.doShadowRound (Unable to gossip with any peers)',
    'Measured: restarts of nodes with data, 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  supersededBy: [{ rule: 'seeds/islands', sharing: 'cluster' }],
  invalid: `
#- cluster: 1x3
#- edit
#- dc1/db1/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.13"
#              ^^^^^^^^^^^^ 💡 warning[change/seeds-replaced]: have joined
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- edit
#- dc1/db1/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.77"
#              ^^^^^^^^^^^^ 💡 error[change/seeds-replaced]: will not start
`,
  ],
  valid: { replace: '- seeds: "10.20.1.13"', with: '- seeds: "10.20.1.13,10.20.1.11"' },
  fixed: { replace: 'seeds: "10.20.1.13', with: 'seeds: "10.20.1.11,10.20.1.12' },
  *check(change) {
    const index = buildAddressIndex(change)
    for (const pair of change.nodes) {
      const problem = pair.before === pair.after ? undefined : findProblem(pair, index)
      const { seeds } = pair.after
      if (problem === undefined || seeds.kind !== 'known') continue
      // Gossiper.doShadowRound also asks the peers that the node has saved, in 3.11 to 5.0.
      const isFatal = problem === 'no-known-seed' && change.before.nodes.length === 1
      const { predicate, ...advice } = descriptions[isFatal ? 'no-peer' : problem]
      yield {
        span: seeds.span ?? pair.after.span,
        effect: isFatal ? 'refuses' : 'breaks-later',
        headline: text`${describeNodeCapitalized(pair.after)} ${predicate}`,
        ...advice,
        entities: [nodeSettingEntity(pair.after, 'seed_provider')],
        relatedEntities: [pair.after],
        fixes: () =>
          createRevertFixes(
            'the seed list',
            seeds.span,
            pair.before.seeds.kind === 'known' ? pair.before.seeds.span : undefined,
          ),
      }
    }
  },
})

const descriptions = {
  'no-peer': {
    predicate: 'will not start, because it is not in its own seed list',
    detail: 'It has no other node to contact.',
    help: "Add the node's own address to the seed list",
  },
  'no-known-seed': {
    predicate: 'has no seed that Foretell can find in your files',
    detail:
      'It will start only if a node that it already knows is up. After an outage, it cannot be the first node to start.',
    help: 'Add a running node to the seed list',
  },
  'all-replaced': {
    predicate: 'will keep none of its old seeds',
    detail:
      'If the new seeds are down during a restart, the node can find the cluster only through nodes that it already knows.',
    help: 'Deploy it only when the new seeds have joined and are up',
  },
}

interface AddressIndex {
  /** Maps every address that a node has in either revision to the node, as it is after the edit. */
  readonly nodeByAddress: ReadonlyMap<string, Node>
  /**
   * A seed list of the old revision may name nodes that are not in the files, so the cluster may have unknown nodes.
   */
  readonly hasUnknownSeeds: boolean
}

function buildAddressIndex({ nodes, added, removed }: ChangedCluster): AddressIndex {
  const nodeByAddress = new Map<string, Node>()
  const addAddresses = (source: Node, target: Node) => {
    for (const address of listNodeAddresses(source)) nodeByAddress.set(address, target)
  }
  for (const node of removed) addAddresses(node, node)
  for (const { before, after } of nodes) addAddresses(before, after)
  for (const node of [...added, ...nodes.map(({ after }) => after)]) addAddresses(node, node)
  const hasUnknownSeeds = nodes.some(
    ({ before }) => listSeedAddresses(before)?.some(address => !nodeByAddress.has(address)) !== false,
  )
  return { nodeByAddress, hasUnknownSeeds }
}

function findProblem(
  { before, after }: BeforeAfter<Node>,
  { nodeByAddress, hasUnknownSeeds }: AddressIndex,
): 'no-known-seed' | 'all-replaced' | undefined {
  const [oldSeeds, newSeeds] = [listSeedAddresses(before), listSeedAddresses(after)]
  if (!oldSeeds || !newSeeds || oldSeeds.length === 0 || newSeeds.length === 0) return undefined
  const getBroadcastAddress = (node: Node) => knownValue(node.addresses.effectiveBroadcast)
  const ownAddress = getBroadcastAddress(after)
  if (ownAddress === undefined || newSeeds.includes(ownAddress))
    return areAllReplaced(oldSeeds, newSeeds, nodeByAddress) ? 'all-replaced' : undefined
  const knownSeeds = newSeeds.filter(address => nodeByAddress.has(address) && nodeByAddress.get(address) !== after)
  const isUnchanged = String(oldSeeds) === String(newSeeds) && getBroadcastAddress(before) === ownAddress
  if (knownSeeds.length === 0 && !hasUnknownSeeds && !isUnchanged) {
    // Cassandra 6.0 reads the ring from its own metadata log.
    if (listRunningSeries(after.version).every(series => !isSince(series, '6.0'))) return 'no-known-seed'
    return undefined
  }
  return areAllReplaced(oldSeeds, newSeeds, nodeByAddress) ? 'all-replaced' : undefined
}

/** Checks that no new seed refers to a node that the old list referred to, under any of its addresses. */
function areAllReplaced(
  oldSeeds: readonly string[],
  newSeeds: readonly string[],
  nodeByAddress: AddressIndex['nodeByAddress'],
): boolean {
  const resolveName = (address: string) => nodeByAddress.get(address)?.name ?? address
  const oldNames = new Set(oldSeeds.map(resolveName))
  return newSeeds.every(address => !oldNames.has(resolveName(address)))
}

/** Lists the seed addresses, sorted. Returns undefined if the seed list is unknown or contains a host name. */
function listSeedAddresses({ seeds }: Node): readonly string[] | undefined {
  if (seeds.kind !== 'known') return undefined
  const entries = seeds.value.filter(({ value }) => value.text !== '')
  const addresses = entries.flatMap(({ value }) => value.address ?? [])
  return addresses.length === entries.length ? addresses.sort() : undefined
}

function listNodeAddresses({ addresses, knownAddresses }: Node): readonly string[] {
  const configured = [addresses.listen, addresses.effectiveBroadcast].flatMap(fact => knownValue(fact) ?? [])
  return unique([...configured, ...knownAddresses])
}
