import { listRemovedSchedulers } from '../../changes/job-changes.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { isSingleNodeCluster } from '../../model/cluster/single-node.ts'
import { fileEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/repair-scheduler-removed',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'removed repair scheduler',
  description: joinParagraphs(
    'Reports an edit that removes, suspends or disables one of these, and adds no other:',
    bulletList(
      'Reaper in K8ssandra, or its automatic scheduling.',
      'A Compose service, Kubernetes workload or Ansible role that runs Reaper.',
      'A CronJob or an Ansible `cron` task that runs `nodetool repair`.',
    ),
  ),
  rationale: joinSentences(
    'Nothing fails at first.',
    'But once gc_grace_seconds have passed without a repair, a replica that missed a deletion brings the data back.',
  ),
  remedy: 'Keep the scheduler until another one repairs every table within its gc_grace_seconds (10 days by default).',
  sources: ['Cassandra: ColumnFamilyStore.gcBefore', 'k8ssandra-operator: reconcileReaper'],
  invalid: `
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: orders }
spec:
  cassandra: { serverVersion: 4.1.8, datacenters: [{ metadata: { name: east }, size: 3 }] }
  reaper: { autoScheduling: { enabled: true } }
#- edit
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: orders }
spec:
  cassandra: { serverVersion: 4.1.8, datacenters: [{ metadata: { name: east }, size: 3 }] }
  reaper: { autoScheduling: { enabled: false } }
#                                      ^^^^^ warning[change/repair-scheduler-removed]: automatic scheduling
`,
  valid: `
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: orders }
spec:
  cassandra: { serverVersion: 4.1.8, datacenters: [{ metadata: { name: east }, size: 3 }] }
  reaper: {}
#- edit
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: orders }
spec:
  cassandra: { serverVersion: 4.1.8, datacenters: [{ metadata: { name: east }, size: 3 }] }
  reaper: { autoScheduling: { enabled: true } }
`,
  check: () => [],
  *checkRevisions(comparison) {
    const { before, clusters } = comparison
    // Without a cluster in either revision, the nodes are declared somewhere else.
    if (before.nodes.length > 0 && clusters.every(({ after }) => isSingleNodeCluster(after))) return
    for (const { name, span, disabledBy } of listRemovedSchedulers(comparison))
      yield {
        span: disabledBy ?? span,
        headline: `This edit ${disabledBy ? 'disables' : 'removes'} ${name}, so repairs may stop`,
        detail: 'Without a repair within gc_grace_seconds, deleted data can come back.',
        help: 'Keep it until something else repairs every table within its gc_grace_seconds',
        entities: [fileEntity(span.file)],
      }
  },
})
