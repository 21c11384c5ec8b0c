import { findStopChange } from '../../changes/deployment/lifecycle-changes.ts'
import { groupBy } from '../../collections/group-by.ts'
import { nameCommand } from '../../format/commands.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { joinTextParagraphs, numberTexts, text } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { datacenterEntity, fileEntity } from '../../model/entity.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/datacenter-stopped',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  appliesTo: 'production',
  title: 'stopped datacenter',
  description: joinSentences(
    'Reports a datacenter of K8ssandra or cass-operator that gets `stopped: true`,',
    'and a StatefulSet with the last nodes of a cluster that is scaled to 0.',
  ),
  rationale: joinSentences(
    'All its pods stop at once. The nodes stay in the ring and count as replicas that are down.',
    'Local requests there fail, and so can requests at QUORUM, EACH_QUORUM or ALL elsewhere.',
  ),
  remedy: joinTextParagraphs(
    numberTexts(
      text`Run ${nameCommand('simulate', '--lose dc:NAME --for DURATION')} to see what fails and how to recover.`,
      'Move the clients to another datacenter.',
      'Stop the datacenter, and start it again before gc_grace_seconds have passed.',
      `If it was down for longer than max_hint_window, run ${formatRepair({ on: 'each of its nodes' })}, before the clients return.`,
    ),
  ),
  sources: ['cass-operator: CheckRackStoppedState'],
  invalid: `
#- west.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: west }
spec:
  clusterName: orders
  serverVersion: 4.1.8
  size: 3
#- edit
#- west.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: west }
spec:
  clusterName: orders
  serverVersion: 4.1.8
  size: 3
  stopped: true
#          ^^^^ warning[change/datacenter-stopped]: west
`,
  valid: `
#- west.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: west }
spec:
  clusterName: orders
  serverVersion: 4.1.8
  size: 3
  stopped: true
#- edit
#- west.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: west }
spec:
  clusterName: orders
  serverVersion: 4.1.8
  size: 3
`,
  *check({ nodes, after: cluster }) {
    const stopped = nodes.filter(pair => findStopChange(pair)?.after === 'true')
    for (const [name, pairs] of groupBy(stopped, ({ after }) => after.deployed!.operator!.datacenter)) {
      const keyspaces = listStoppedKeyspaces(cluster, name)
      yield {
        span: findStopChange(pairs[0]!)!.span,
        headline: msg`This edit stops every node of datacenter ${name}${keyspaces.length > 0 && msg`, leaving [keyspace|keyspaces] ${keyspaces} with no running replica`}`,
        detail: 'The nodes keep their volumes and stay in the ring, where they count as replicas that are down.',
        help: `Before you apply it, simulate the loss of datacenter ${name} to see what fails`,
        entities: [datacenterEntity(cluster, name)],
      }
    }
  },
  /** A cluster without nodes is not in the model, so the other rules cannot see it. */
  *checkRevisions({ removedClusters, after }) {
    const pods = removedClusters.flatMap(({ nodes }) => (nodes.length > 1 ? nodes : []))
    const workloads = new Set(pods.map(({ deployed }) => deployed?.pod?.workloadName))
    for (const { kind, name, count } of after.deployments.flatMap(({ nodeGroups = [] }) => nodeGroups))
      if (count.value === 0 && workloads.has(name))
        yield {
          span: count.span,
          headline: `This edit stops every node of ${kind} ${name}, so all requests will fail`,
          help: 'Stop the clients first, and make sure that the data volumes are kept',
          entities: [fileEntity(resolveOrigin(count.span).file)],
        }
  },
})

/** Lists the keyspaces with replicas in the datacenter, and none in a datacenter that keeps running. */
function listStoppedKeyspaces({ keyspaces, datacenters }: Cluster, name: string): readonly string[] {
  const isStopped = (other: string) =>
    datacenters.some(datacenter => datacenter.name === other && datacenter.nodes[0]?.deployed?.isStopped)
  return keyspaces.flatMap(keyspace => {
    const holders = [...(getReplicationFactors(keyspace) ?? [])].flatMap(([other, { total }]) =>
      total > 0 ? other : [],
    )
    return !keyspace.isSystem && holders.includes(name) && holders.every(isStopped) ? keyspace.name : []
  })
}
