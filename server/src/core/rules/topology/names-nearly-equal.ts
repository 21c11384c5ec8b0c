/**
 * Reports two spellings of one datacenter or rack name.
 *
 * Cassandra compares names exactly, so each spelling is a separate datacenter or rack.
 */

import { groupBy } from '../../collections/group-by.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { ifDeployed, text } from '../../format/text.ts'
import type { Cluster, Datacenter, Rack } from '../../model/cluster/cluster.ts'
import { rankValues } from '../../model/cluster/rank-values.ts'
import type { Node } from '../../model/node/node.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { type Fact, knownValue } from '../../source/fact.ts'
import { defineRule, type Violation } from '../rule.ts'
import { findMisspelledPlaces } from './misspelled-places.ts'
import { checkUnmappedDatacenters } from './unmapped-datacenters.ts'

export default defineRule({
  id: 'topology/names-nearly-equal',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'two spellings of one datacenter or rack name',
  description: joinSentences(
    'Reports two datacenter names that differ only in case, spaces, hyphens or underscores, such as `DC1` and `dc1`.',
    'Rack names within a datacenter are compared in the same way.',
    'Also reports a typo, such as `helsinky` on one node beside `helsinki`, unless a keyspace or foretell.yaml uses that name.',
    'If the files have only some of the nodes, it reports a datacenter that the replication maps spell differently, and the shipped `dc1` if no map has it.',
    'Names of a series, such as `us-east-1` and `us-east-2`, are not reported.',
  ),
  rationale: joinSentences(
    'Cassandra compares names exactly, so `DC1` and `dc1` are separate datacenters.',
    'A keyspace that lists only `dc1` has no replicas in `DC1`.',
    'Requests at a local consistency level then fail on the nodes in `DC1`.',
  ),
  remedy: joinParagraphs(
    'Use one spelling on all nodes. If the node last ran with the right name, or has an empty data directory, that is all.',
    'A node that has stored the wrong name does not start with another. The help of the finding says how it can start over.',
  ),
  errorMessages: ['UnavailableException'],
  sources: ['Cassandra: TokenMetadata.Topology', 'Java: String.equals'],
  supersededBy: [
    { rule: 'live/false-datacenter', sharing: 'datacenter' },
    { rule: 'syntax/properties-trailing-comment', sharing: 'datacenter' },
    { rule: 'syntax/properties-trailing-comment', sharing: 'rack' },
  ],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra-rackdc.properties
dc=DC1
#  ^^^ 💡 warning[topology/names-nearly-equal]: dc1
rack=r3
`,
  valid: '#- cluster: 1x3',
  *check(cluster) {
    yield* checkSpellings(
      cluster,
      { nodes: cluster.nodes, kind: 'datacenter', entities: cluster.datacenters },
      node => node.location.datacenter,
    )
    for (const datacenter of cluster.datacenters)
      yield* checkSpellings(
        cluster,
        { nodes: datacenter.nodes, kind: 'rack', entities: datacenter.racks, parent: datacenter },
        node => node.location.rack,
      )
    yield* checkTypos(cluster)
    yield* checkUnmappedDatacenters(cluster)
  },
})

interface NameScope {
  readonly nodes: readonly Node[]
  readonly kind: 'datacenter' | 'rack'
  readonly entities: readonly (Datacenter | Rack)[]
  /** The datacenter that contains the racks. */
  readonly parent?: Datacenter
}

type NameGetter = (node: Node) => Fact<string>

function* checkSpellings(cluster: Cluster, scope: NameScope, getName: NameGetter): Generator<Violation> {
  const byName = groupBy(scope.nodes, node => knownValue(getName(node)) ?? '')
  for (const spellings of groupBy([...byName.keys()], normalizeName).values()) {
    if (spellings.length < 2) continue
    const nodes = spellings.flatMap(name => byName.get(name)!)
    const [right, ...others] = rankValues(cluster, scope.kind, getName, nodes).sides
    for (const { value: name, members } of others)
      for (const node of members)
        yield reportVariant(scope, node, getName, { name, expected: right!.value, reference: right!.members[0]! })
  }
}

/** A typo supersedes nothing, because it is only a suspicion. What follows from it is folded under it. */
function* checkTypos(cluster: Cluster): Generator<Violation> {
  for (const { place, intended } of findMisspelledPlaces(cluster)) {
    const { kind, name, nodes } = place
    const spelling = { name, expected: intended.name, reference: intended.nodes[0]! }
    for (const node of nodes)
      yield {
        ...reportVariant({ nodes, kind, entities: [] }, node, ({ location }) => location[kind], spelling),
        ...(nodes.length === 1 && { headline: text`Node ${node} is alone in ${kind} ${name}` }),
        detail: msg`Cassandra treats ${name} and ${intended.name} as two different ${kind}s.`,
        help: msg`Did you mean ${intended.name}?`,
      }
  }
}

function reportVariant(
  { kind, entities, parent }: NameScope,
  node: Node,
  getName: NameGetter,
  { name, expected, reference }: { readonly name: string; readonly expected: string; readonly reference: Node },
): Violation {
  const [span, referenceSpan] = [findFactSpan(getName(node)), findFactSpan(getName(reference))]
  const isInRackdc = node.location.source !== 'simple-snitch' && node.location.source !== 'topology'

  return {
    span: span ?? node.span,
    headline: text`Node ${node} is in ${kind} "${name}", but other nodes are in "${expected}"`,
    detail: `Cassandra treats these as two different ${kind}s.`,
    help: ifDeployed(msg`Replace the name with ${expected}`, `Replace ${name} with ${expected}`),
    changesStored: [{ nodes: [node], property: kind, value: expected }],
    related: referenceSpan ? [{ span: referenceSpan, message: msg`spelled "${expected}" here` }] : [],
    entities: [node],
    relatedEntities: [
      ...entities.filter(entity => entity.name === name || entity.name === expected),
      ...(parent ? [parent] : []),
    ],
    fixes: () =>
      span && isInRackdc
        ? [
            {
              title: msg`Replace with ${expected}`,
              safe: false,
              edits: [{ span, newText: expected }],
            },
          ]
        : [],
  }
}

/** Normalizes a name by removing case, spaces, `-` and `_`. Numbers stay separate: `dc1-1` is not `dc11`. */
function normalizeName(name: string): string {
  return name
    .toLowerCase()
    .replace(/[\s_-]+/g, ' ')
    .replace(/(\d) (?=\d)/g, '$1.')
    .replaceAll(' ', '')
}
