import { listDefinitionEdits } from '../../changes/deployment/lifecycle-changes.ts'
import {
  describeStorage,
  findStorageChange,
  hasKnownStorage,
  isInAnonymousVolume,
  isPersistent,
  listStorageLocations,
} from '../../changes/deployment/storage-changes.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/recreated-without-data',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  appliesTo: 'production',
  title: 'edit that recreates a node without persistent data',
  description: joinParagraphs(
    'Reports any edit of a pod template or Compose service whose data is not on a persistent volume.',
    joinSentences(
      '`docker compose up` keeps an anonymous volume, such as the one that the official image declares.',
      'For these, the rule reports only labels, health checks and CPU reservations, which a comparison does not list otherwise.',
    ),
  ),
  rationale: joinSentences(
    'Even a new label recreates the container, and an emptyDir volume is deleted with its pod.',
    'Replication does not protect the data, because a rolling update empties one node after another.',
  ),
  remedy: joinSentences(
    'Copy the data out of the running nodes, and mount a persistent volume in the same edit.',
    'If the data is disposable, suppress the finding.',
  ),
  sources: ['Kubernetes: Volumes, emptyDir', 'Docker documentation: docker compose up'],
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
      volumes: [{ name: data, emptyDir: {} }]
#- edit
#- db.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  replicas: 2
  template:
    metadata:
      labels: { app: db, team: shop }
#                              ^^^^ warning[change/recreated-without-data]: emptyDir
    spec:
      containers:
        - name: cassandra
          image: cassandra:5.0
          env: [{ name: CASSANDRA_SEEDS, value: db-0.db }]
          volumeMounts: [{ name: data, mountPath: /var/lib/cassandra }]
      volumes: [{ name: data, emptyDir: {} }]
`,
  valid: `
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
  template:
    metadata:
      labels: { app: db, team: shop }
    spec:
      containers:
        - name: cassandra
          image: cassandra:5.0
          env: [{ name: CASSANDRA_SEEDS, value: db-0.db }]
          volumeMounts: [{ name: data, mountPath: /var/lib/cassandra }]
  volumeClaimTemplates: [{ metadata: { name: data } }]
`,
  *check({ nodes }) {
    for (const pair of nodes) {
      const edits = listDefinitionEdits(pair)
      if (edits.length === 0 || !hasKnownStorage(pair.before) || findStorageChange(pair)) continue
      const location = listStorageLocations(pair.before, 'data_file_directories').find(at => !isPersistent(at))
      if (!location) continue
      const isAnonymous = isInAnonymousVolume(pair.before, location)
      const edit = edits.find(({ path }) => !isAnonymous || unlistedFieldPattern.test(path))
      if (!edit) continue
      yield {
        span: edit.span,
        headline: text`This edit recreates node ${pair.after}, whose data is not on a persistent volume`,
        detail: isAnonymous
          ? 'The data is in an anonymous volume. The new container gets it after `docker compose up`, but not after `down`.'
          : `The data is in ${describeStorage(location)}, so the node will start empty.`,
        help: isAnonymous
          ? 'Apply it with `docker compose up`, without `down` or `--renew-anon-volumes`'
          : 'Copy the data out of the running nodes first, and mount a persistent volume',
        entities: [pair.after],
      }
    }
  },
})

const unlistedFieldPattern =
  /^(?:labels|annotations|healthcheck|cpu_shares|deploy\.(?:labels|resources\.reservations))\b/
