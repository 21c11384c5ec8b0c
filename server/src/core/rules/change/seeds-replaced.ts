/** A node asks its seeds at each start: somebody on the list has to answer. */
import { isSince } from '../../catalog/release.ts'
import { linesInUse } from '../../changes/candidate-lines.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import type { Pair } from '../../changes/pair-up.ts'
import { sentences } from '../../format/say.ts'
import type { Node } from '../../model/node/node.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { sayNode } from '../words.ts'
import { nodeFirst, restored } from './change-words.ts'

export default rule({
  id: 'change/seeds-replaced',
  scope: 'change',
  effects: ['breaks-later', 'refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'seed list of which nothing is left',
  why: 'A node that is not on its own list asks its seeds before it joins the ring again, also with data. When none of them answers it refuses to start: `Unable to gossip with any peers`. From 4.0 on it tries the peers that it has saved, too.',
  remedy:
    'Add the new seeds to every list first, restart the nodes or run `nodetool reloadseeds` (4.0 and later), then take the old ones out.',
  sources: [
    'Cassandra: Gossiper.doShadowRound (Unable to gossip with any peers)',
    'Measured: restarts of nodes with data, 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
  ],
  yieldsTo: [{ rule: 'seeds/islands', sharing: 'cluster' }],
  bad: `
#- cluster: 1x3
#- edit
#- dc1/db1/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.13"
#              ^^^^^^^^^^^^ 💡 warning[change/seeds-replaced]: one after another
`,
  alsoBad: [
    `
#- cluster: 1x1
#- edit
#- dc1/db1/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.77"
#              ^^^^^^^^^^^^ 💡 error[change/seeds-replaced]: refuses to start
`,
  ],
  good: `
#- cluster: 1x3
#- edit
#- dc1/db1/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.13,10.20.1.11"
`,
  *check(change) {
    const context = contextOf(change)
    for (const pair of change.nodes) {
      const effect = pair.before === pair.after ? undefined : effectOf(pair, context)
      const { seeds } = pair.after
      if (effect === undefined || seeds.kind !== 'known') continue
      yield {
        at: seeds.span ?? pair.after.span,
        effect,
        message:
          effect === 'refuses'
            ? sentences(
                `${nodeFirst(pair.after)} refuses to start: its seeds are neither itself nor another known node,`,
                'and without an answer from one it does not join the ring again. Name a node that runs.',
              )
            : sentences(
                `Every seed of ${sayNode(pair.after)} is another one. A node that restarts while the new ones are down`,
                'may find nobody. Replace seeds one after another.',
              ),
        about: [settingOf(pair.after, 'seed_provider')],
        concerns: [pair.after],
        fixes: () => restored(seeds.span, pair.before.seeds.kind === 'known' ? pair.before.seeds.span : undefined),
      }
    }
  },
})

interface Context {
  /** Every address that a node has, before or after, and the node as it is after the edit. */
  readonly nodeAt: ReadonlyMap<string, Node>
  /** Some list named nodes that are not here already before: who else is there is not known. */
  readonly hasStrangers: boolean
}

function contextOf({ nodes, added, removed }: ChangedCluster): Context {
  const nodeAt = new Map<string, Node>()
  const take = (from: Node, as: Node) => {
    for (const address of addressesOf(from)) nodeAt.set(address, as)
  }
  for (const node of removed) take(node, node)
  for (const { before, after } of nodes) take(before, after)
  for (const node of [...added, ...nodes.map(({ after }) => after)]) take(node, node)
  const hasStrangers = nodes.some(({ before }) => seedsOf(before)?.some(address => !nodeAt.has(address)) !== false)
  return { nodeAt, hasStrangers }
}

function effectOf(
  { before, after }: Pair<Node>,
  { nodeAt, hasStrangers }: Context,
): 'refuses' | 'breaks-later' | undefined {
  const [was, is] = [seedsOf(before), seedsOf(after)]
  if (!was || !is || was.length === 0 || is.length === 0) return undefined
  const announced = (node: Node) => knownValue(node.addresses.effectiveBroadcast)
  const own = announced(after)
  if (own === undefined || is.includes(own)) return isReplaced(was, is, nodeAt) ? 'breaks-later' : undefined
  const others = is.filter(address => nodeAt.has(address) && nodeAt.get(address) !== after)
  const isSame = String(was) === String(is) && announced(before) === own
  if (others.length === 0 && !hasStrangers && !isSame) {
    // 6.0 knows the ring from its own log.
    if (linesInUse(after.release).every(line => !isSince(line, '6.0'))) return 'refuses'
    return undefined
  }
  return isReplaced(was, is, nodeAt) ? 'breaks-later' : undefined
}

/** No entry means a node that the old list meant, by whichever address. */
function isReplaced(was: readonly string[], is: readonly string[], nodeAt: Context['nodeAt']): boolean {
  const meant = (address: string) => nodeAt.get(address)?.name ?? address
  const old = new Set(was.map(meant))
  return is.every(address => !old.has(meant(address)))
}

/** Addresses of the list in order; undefined where a name stands among them, or the list is not known. */
function seedsOf({ seeds }: Node): readonly string[] | undefined {
  if (seeds.kind !== 'known') return undefined
  const entries = seeds.value.filter(({ value }) => value.text !== '')
  const addresses = entries.flatMap(({ value }) => value.address ?? [])
  return addresses.length === entries.length ? addresses.sort() : undefined
}

function addressesOf({ addresses, knownAs }: Node): readonly string[] {
  const own = [addresses.listen, addresses.effectiveBroadcast].flatMap(fact => knownValue(fact) ?? [])
  return [...new Set([...own, ...knownAs])]
}
