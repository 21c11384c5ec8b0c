/** Datacenter and rack names are compared letter by letter: a variant in spelling is another place. */

import { say, sentences } from '../../format/say.ts'
import type { Datacenter, Rack } from '../../model/cluster/cluster.ts'
import { placeOf } from '../../model/node/agreement.ts'
import type { Node } from '../../model/node/node.ts'
import { type Fact, knownValue } from '../../source/fact.ts'
import { type Report, rule } from '../rule.ts'

export default rule({
  id: 'topology/names-nearly-equal',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'two spellings of one datacenter or rack',
  why: sentences(
    'Names are compared exactly. A node that spells its datacenter differently stands in a datacenter of its own:',
    'it holds no replicas, and LOCAL_QUORUM there finds nobody.',
  ),
  remedy: sentences(
    'Use one spelling. A node that already holds data cannot change its datacenter or rack:',
    'decommission it and let it join anew.',
  ),
  sources: ['Cassandra: TokenMetadata.Topology', 'Java: String.equals'],
  yieldsTo: [
    { rule: 'syntax/properties-trailing-comment', sharing: 'datacenter' },
    { rule: 'syntax/properties-trailing-comment', sharing: 'rack' },
  ],
  bad: `
#- cluster: 1x3
#- dc1/db3/cassandra-rackdc.properties
dc=DC1
#  ^^^ 💡 warning[topology/names-nearly-equal]: dc1
rack=r3
`,
  good: '#- cluster: 1x3',
  *check(cluster) {
    yield* variants(
      { nodes: cluster.nodes, kind: 'datacenter', things: cluster.datacenters },
      node => node.location.datacenter,
    )
    for (const datacenter of cluster.datacenters)
      yield* variants(
        { nodes: datacenter.nodes, kind: 'rack', things: datacenter.racks, within: datacenter },
        node => node.location.rack,
      )
  },
})

interface Named {
  readonly nodes: readonly Node[]
  readonly kind: 'datacenter' | 'rack'
  readonly things: readonly (Datacenter | Rack)[]
  /** The datacenter that the racks are of. */
  readonly within?: Datacenter
}

type PlaceOf = (node: Node) => Fact<string>

function* variants(named: Named, place: PlaceOf): Generator<Report> {
  for (const spellings of spellingsOf(named.nodes, place)) {
    const [usual, ...others] = [...spellings].sort((a, b) => b[1].length - a[1].length)
    for (const [name, odd] of others)
      for (const node of odd) yield otherSpelling(named, node, place, { name, usual: usual![0], model: usual![1][0]! })
  }
}

/** Names that differ in their spelling alone, each with its nodes. */
function spellingsOf(nodes: readonly Node[], place: PlaceOf): readonly ReadonlyMap<string, readonly Node[]>[] {
  const alike = new Map<string, Map<string, Node[]>>()
  const holders = new Map<string, Node[]>()
  for (const node of nodes) {
    const name = knownValue(place(node))
    if (name === undefined) continue
    const there = holders.get(name)
    if (there) {
      there.push(node)
      continue
    }
    const first = [node]
    holders.set(name, first)
    alike.set(fold(name), (alike.get(fold(name)) ?? new Map<string, Node[]>()).set(name, first))
  }
  return [...alike.values()].filter(({ size }) => size > 1)
}

function otherSpelling(
  { kind, things, within }: Named,
  node: Node,
  place: PlaceOf,
  { name, usual, model }: { readonly name: string; readonly usual: string; readonly model: Node },
): Report {
  const [here, there] = [placeOf(place(node)), placeOf(place(model))]
  const isInRackdc = node.location.from !== 'simple-snitch' && node.location.from !== 'topology'
  return {
    at: here ?? node.span,
    message: sentences(
      say`${node} is in ${kind} "${name}", others are in "${usual}": to Cassandra these are two ${kind}s.`,
      'Use one spelling.',
    ),
    see: there ? [{ at: there, message: say`"${usual}" here` }] : [],
    about: [node],
    concerns: [...things.filter(thing => thing.name === name || thing.name === usual), ...(within ? [within] : [])],
    fixes: () =>
      here && isInRackdc
        ? [{ title: say`Write ${usual} (only if ${node} is new)`, safe: false, edits: [{ at: here, newText: usual }] }]
        : [],
  }
}

/** Without case, blanks, `-` and `_`, but numbers stay apart: `dc1-1` is not `dc11`. */
function fold(name: string): string {
  return name
    .toLowerCase()
    .replace(/[\s_-]+/g, ' ')
    .replace(/(\d) (?=\d)/g, '$1.')
    .replaceAll(' ', '')
}
