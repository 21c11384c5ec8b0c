import { groupBy } from '../../collections/group-by.ts'
import { sumBy } from '../../collections/lists.ts'
import { mentionPlan, nameRulePage } from '../../format/commands.ts'
import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { formatRepair, onThatNode } from '../../format/nodetool-phrases.ts'
import { bulletTexts, joinTextParagraphs, text } from '../../format/text.ts'
import { formatBytes } from '../../format/text-format.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { listOwnershipOutputs, maxSystemBytes, sumOwnership } from '../../model/observed/derived-replication.ts'
import { isSettingsOutput } from '../../model/observed/identity-keys.ts'
import { findKeyspaceListProblem } from '../../model/observed/keyspace-evidence.ts'
import { generalDecommissionAdvice } from '../../simulation/recovery/leaving-nodes.ts'
import type { ClusterOutput, NodeRecord } from '../../syntax/saved-output/saved-output.ts'
import { defineRule } from '../rule.ts'

/** Below this expected load, memtables and system tables decide the numbers. */
const minExpectedBytes = 2 ** 30
/** Snapshots, compaction and large partitions do not make a node this much smaller than its peers. */
const maxRatio = 0.02

export default defineRule({
  id: 'live/member-without-data',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'member that holds almost none of its data',
  description: joinParagraphs(
    joinSentences(
      'Reports nodes that are up in saved output of `nodetool status` or `ring`, with under 2 % of the load that their peers suggest.',
      'A whole datacenter is compared with the others, unless a known keyspace has no replicas there.',
    ),
    'The rule is silent where a node should hold less than 1 GiB.',
  ),
  rationale: joinParagraphs(
    'The node answers reads for data that it does not have, so reads at ONE miss rows. The usual causes are:',
    bulletList(
      'It joined as a seed, or with `auto_bootstrap: false`.',
      'Its data directory was emptied, or its volume was not mounted.',
      'Its datacenter was added to the keyspaces, but not rebuilt.',
    ),
  ),
  remedy: joinTextParagraphs(
    'Run no `nodetool cleanup` on the other nodes, because they may hold the only copies. Then restore the data:',
    bulletTexts(
      'If a volume is missing, stop the node and mount it.',
      `If the node replaced or lost its own data, run ${formatRepair(onThatNode)}.`,
      text`If it is an additional node, do the same. That cannot restore a keyspace at RF 1: then decommission the node, and add it again with ${mentionPlan('add-node', '--dc DATACENTER --new NAME=ADDRESS,RACK')}.`,
      text`If the datacenter is new, finish ${mentionPlan('add-datacenter', '--dc DATACENTER --new NAME=ADDRESS,RACK')}.`,
    ),
    generalDecommissionAdvice,
  ),
  sources: ['Cassandra: StorageService.shouldBootstrap'],
  invalid: `
#- status.txt
Datacenter: dc1
--  Address     Load     Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  1.2 MiB  16      100.0%            ...      r1
#   ^^^^^^^^^^ warning[live/member-without-data]: 10.20.1.11
UN  10.20.1.12  408 GiB  16      100.0%            ...      r2
UN  10.20.1.13  415 GiB  16      100.0%            ...      r3
`,
  moreInvalid: [
    `
#- status.txt
Datacenter: east
--  Address     Load     Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  408 GiB  16      100.0%            ...      r1

Datacenter: west
--  Address     Load     Tokens  Owns (effective)  Host ID  Rack
UN  10.20.2.11  90 KiB   16      100.0%            ...      r1
#   ^^^^^^^^^^ warning[live/member-without-data]: Datacenter west
`,
  ],
  valid: `
#- status.txt
Datacenter: dc1
--  Address     Load     Tokens  Owns (effective)  Host ID  Rack
UN  10.20.1.11  90 KiB   16      100.0%            ...      r1
UN  10.20.1.12  40 MiB   16      100.0%            ...      r2
UN  10.20.1.13  41 MiB   16      100.0%            ...      r3
UJ  10.20.1.14  70 KiB   16      ?                 ...      r3
`,
  *check(cluster) {
    const outputs = cluster.observed?.outputs ?? []
    const output = outputs.find(({ kind }) => kind === 'status') ?? outputs.find(({ kind }) => kind === 'ring')
    if (!output || isSettingsOutput(output)) return

    for (const { name, empty, isWhole, density } of listEmptyMembers(output)) {
      const first = empty[0]!
      const span = first.address?.span ?? first.span
      const entities = [cluster.datacenters.find(datacenter => datacenter.name === name) ?? cluster]
      const addresses = empty.map(({ address }) => address?.value ?? '?')
      const load = `The load of ${addresses[0]} is ${formatBytes(first.loadBytes!)}, where its peers suggest ${formatBytes(density * getShare(first))}.`

      const replicated = isWhole ? findReplicatedKeyspaces(cluster, output, name) : 'all'
      if (replicated === 'all')
        yield {
          span,
          headline: `${isWhole ? `Datacenter ${name} holds` : msg`[Node|Nodes] ${addresses} [holds|hold]`} almost no data, so reads can miss rows`,
          detail: joinSentences(
            load,
            isWhole
              ? 'The datacenter was probably never rebuilt.'
              : 'It probably joined as a seed or with `auto_bootstrap: false`, or lost its data directory.',
          ),
          help: text`Run no cleanup; restore the data as ${nameRulePage('live/member-without-data')} describes`,
          entities,
        }
      // More than system tables suggests a datacenter that holds only small keyspaces on purpose.
      else if (replicated === 'unknown' && empty.every(({ loadBytes }) => loadBytes! < maxSystemBytes))
        yield {
          span,
          headline: `Datacenter ${name} holds almost no data, so reads there may fail or miss rows`,
          detail: joinSentences(load, 'Either it was never rebuilt, or the large keyspaces have no replicas there.'),
          help: 'Check with `DESCRIBE KEYSPACE` which keyspaces it should hold, and send it no reads until it has them',
          entities,
        }
    }
  },
})

interface EmptyMembers {
  /** The datacenter. */
  readonly name: string
  readonly empty: readonly NodeRecord[]
  readonly isWhole: boolean
  /** The expected load for each unit of `getShare`. */
  readonly density: number
}

function listEmptyMembers(output: ClusterOutput): readonly EmptyMembers[] {
  const members = output.nodes.filter(
    node => node.mode === 'normal' && node.state?.value === 'up' && node.loadBytes !== undefined && getShare(node) > 0,
  )
  const datacenters = [...groupBy(members, getDatacenter)].map(([name, nodes]) => {
    const all = output.nodes.filter(node => getDatacenter(node) === name)
    // Without ownership, the number of replicas is unknown, and taken to be the same everywhere.
    const replicas = output.isOwnershipEffective && all.every(node => node.ownership) ? sumOwnership(all) : 1
    return { name, nodes, shareOfReplica: sumBy(all, getShare) / replicas }
  })
  const replicaBytes = Math.max(...datacenters.map(dc => findMedianDensity(dc.nodes) * dc.shareOfReplica))
  return datacenters.flatMap(({ name, nodes, shareOfReplica }) => {
    const isWhole = nodes.every(node => lacksData(node, replicaBytes / shareOfReplica))
    const density = isWhole ? replicaBytes / shareOfReplica : findMedianDensity(nodes)
    const empty = nodes.filter(node => lacksData(node, density))
    return empty.length > 0 ? { name, empty, isWhole, density } : []
  })
}

/** Tells which user keyspaces have replicas in a datacenter. With `some`, the others may explain its small load. */
function findReplicatedKeyspaces(cluster: Cluster, output: ClusterOutput, name: string): 'all' | 'some' | 'unknown' {
  // Ownership without a keyspace is about all of them.
  if (output.keyspaceArgument === undefined && listOwnershipOutputs(cluster).includes(output)) return 'all'
  const replications = cluster.keyspaces.filter(({ isSystem }) => !isSystem).map(getRingReplication)
  const isLeftOut = replications.some(each => each?.kind === 'networkTopology' && !each.rfByDatacenter.get(name)?.total)
  if (isLeftOut) return 'some'
  return replications.length > 0 && replications.every(Boolean) && !findKeyspaceListProblem(cluster) ? 'all' : 'unknown'
}

const getDatacenter = ({ datacenter }: NodeRecord): string => datacenter?.value ?? ''

const getShare = ({ ownership, tokenCount }: NodeRecord): number => ownership?.value ?? tokenCount?.value ?? 0

/** Returns the load for each unit of `getShare`. It stays that of a full node while at most half of them are empty. */
function findMedianDensity(nodes: readonly NodeRecord[]): number {
  return nodes.map(node => node.loadBytes! / getShare(node)).sort((a, b) => a - b)[Math.floor(nodes.length / 2)]!
}

function lacksData(node: NodeRecord, density: number): boolean {
  const expected = density * getShare(node)
  return expected >= minExpectedBytes && node.loadBytes! < maxRatio * expected
}
