import { listClaimPolicyChanges, startsDeletingClaims } from '../../changes/deployment/lifecycle-changes.ts'
import { bulletList, code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/claims-deleted',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  appliesTo: 'production',
  title: 'claim policy that deletes data volumes',
  description: joinParagraphs(
    'Reports an edit after which the PersistentVolumeClaims of the nodes are deleted automatically:',
    bulletList(
      '`whenDeleted` or `whenScaled` becomes `Delete` in the `persistentVolumeClaimRetentionPolicy` of a StatefulSet.',
      'An operator resource loses the annotation `cassandra.datastax.com/delete-pvc: "false"`.',
    ),
  ),
  rationale: joinSentences(
    'Deleting a claim also deletes its volume, unless the reclaim policy of the volume is `Retain`.',
    'Scaling to 0, or deleting the StatefulSet to change an immutable field, then deletes every replica at once.',
  ),
  remedy: 'Keep the claims, and delete each one yourself after its node has been decommissioned.',
  sources: ['Kubernetes: StatefulSets, PersistentVolumeClaim retention', 'cass-operator: ProcessDeletion'],
  invalid: `
#- db.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  replicas: 2
  template:
    metadata:
      labels: { app: db }
    spec:
      containers:
        - name: cassandra
          image: cassandra:5.0
          env: [{ name: CASSANDRA_SEEDS, value: db-0.db }]
          volumeMounts: [{ name: data, mountPath: /var/lib/cassandra }]
  volumeClaimTemplates: [{ metadata: { name: data } }]
#- edit
#- db.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  replicas: 2
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Delete
#                ^^^^^^ warning[change/claims-deleted]: data volumes
  template:
    metadata:
      labels: { app: db }
    spec:
      containers:
        - name: cassandra
          image: cassandra:5.0
          env: [{ name: CASSANDRA_SEEDS, value: db-0.db }]
          volumeMounts: [{ name: data, mountPath: /var/lib/cassandra }]
  volumeClaimTemplates: [{ metadata: { name: data } }]
`,
  valid: { replace: 'whenDeleted: Delete', with: 'whenDeleted: Retain' },
  *check({ nodes }) {
    for (const pair of nodes)
      for (const { key, span } of listClaimPolicyChanges(pair).filter(startsDeletingClaims)) {
        const { operator, pod } = pair.after.deployed!
        const owner = operator ? `datacenter ${operator.datacenter}` : `StatefulSet ${pod?.workloadName}`
        yield {
          span,
          headline: `${key === 'whenScaled' ? 'Scaling down' : 'Deleting'} ${owner} will now also delete its data volumes`,
          detail: 'A volume survives the deletion of its claim only if its reclaim policy is `Retain`.',
          help: operator ? `Keep the annotation ${code(`${key}: "false"`)}` : `Set ${code(key)} to \`Retain\``,
          entities: [pair.after],
          cause: `${owner} ${key}`,
        }
      }
  },
})
