/** More copies than nodes: the copies are not made, yet consistency levels count them. */

import { say, sentences } from '../../format/say.ts'
import { count } from '../../format/words.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { factorsOf } from '../../model/keyspace/factors.ts'
import { knownDatacenters, stands } from '../../model/keyspace/keyspace-situation.ts'
import { datacenterFor } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { rule } from '../rule.ts'
import { untilNamesAreRight } from '../yields.ts'
import { entryOfDatacenter } from './replication-words.ts'

export default rule({
  id: 'replication/factor-exceeds-nodes',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'replication factor above the number of nodes',
  why: 'Cassandra stores at most one replica per node, but calculates a quorum from the configured replication factor. With two nodes and RF 3, LOCAL_QUORUM needs both nodes.',
  remedy: 'Add nodes, or lower the replication factor to the number of nodes.',
  sources: ['Cassandra: NetworkTopologyStrategy.maybeWarnOnOptions, ConsistencyLevel.blockFor'],
  yieldsTo: untilNamesAreRight,
  bad: `
#- cluster: 2x2
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 2, 'dc2': 3};
--                                                        ^ 💡 warning[replication/factor-exceeds-nodes]: 2 nodes
`,
  good: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  *check(keyspace) {
    const known = knownDatacenters(keyspace.cluster)
    // The server warns of none of its own keyspaces.
    if (!known || keyspace.isSystem || !stands(keyspace)) return
    const { name } = keyspace
    for (const found of [...tooFewInAll(keyspace, known), ...tooFewIn(keyspace, known)]) {
      const { factor, nodes, datacenter, at, written } = found
      const [scope, level] = datacenter ? [`datacenter ${datacenter}`, 'LOCAL_QUORUM'] : ['the cluster', 'QUORUM']
      yield {
        at,
        message: sentences(
          say`Keyspace ${name} has RF ${factor}, but ${scope} has only ${count(nodes, 'node')}.`,
          say`${level} needs ${quorumOf(factor)} replicas${quorumOf(factor) > nodes && ' and will always fail'}.`,
          'Add nodes or lower the replication factor.',
        ),
        about: [keyspace, ...(datacenter ? datacenterFor(keyspace, datacenter) : [])],
        concerns: datacenter ? [] : (keyspace.cluster?.datacenters ?? []),
        fixes: () =>
          written
            ? [
                {
                  title: `Set the replication factor to ${nodes}`,
                  safe: false,
                  edits: [{ at, newText: String(nodes) }],
                },
              ]
            : [],
      }
    }
  },
})

const quorumOf = (factor: number) => Math.floor(factor / 2) + 1

interface TooFewNodes {
  readonly factor: number
  readonly nodes: number
  readonly datacenter: string | undefined
  readonly at: Span
  /** The factor itself stands at the place. */
  readonly written: boolean
}

/** Of SimpleStrategy, which counts all nodes. */
function tooFewInAll({ replication }: Keyspace, known: ReadonlyMap<string, number>): readonly TooFewNodes[] {
  if (replication.kind !== 'simple') return []
  const nodes = [...known.values()].reduce((sum, some) => sum + some, 0)
  const factor = knownValue(replication.factor)?.total ?? 0
  if (factor <= nodes || nodes === 0) return []
  const at = replication.factor.kind === 'known' ? replication.factor.span : undefined
  return [{ factor, nodes, datacenter: undefined, at: at ?? replication.span, written: at !== undefined }]
}

function tooFewIn(keyspace: Keyspace, known: ReadonlyMap<string, number>): readonly TooFewNodes[] {
  const { replication } = keyspace
  const expanded = replication.kind === 'network-topology' ? replication.otherDatacenters : undefined
  const others = expanded?.kind === 'known' ? expanded.span : undefined
  return [...(factorsOf(keyspace) ?? [])].flatMap(([datacenter, { total }]) => {
    const nodes = known.get(datacenter) ?? 0
    if (nodes === 0 || total <= nodes) return []
    const factor = entryOfDatacenter(keyspace, datacenter)?.value
    const at = factor?.span ?? others ?? replication.span
    return [{ factor: total, nodes, datacenter, at, written: factor !== undefined }]
  })
}
