/** Reports a container whose data or commit log is on other storage after the edit. */
import {
  describeStorage,
  findStorageChange,
  isPersistent,
  listStatefulSetRejections,
  type StorageChange,
} from '../../changes/deployment/storage-changes.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { joinSentences } from '../../format/message-template.ts'
import { isDevelopmentCluster } from '../../model/cluster/single-node.ts'
import type { Node } from '../../model/node/node.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/storage-replaced',
  scope: 'change',
  effects: ['loses-data', 'breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'data volume that is removed, renamed or made ephemeral',
  description: joinSentences(
    'Reports a container that will no longer find its data or commit log, because its volume changes or is removed.',
    'Changing the Compose project name, StatefulSet name or mount path has the same effect.',
    'In a cluster of two or more nodes, losing the data files on a persistent volume is an error.',
    'All other cases are warnings.',
  ),
  rationale: joinSentences(
    'Neither Docker nor Kubernetes copies data to a new volume. A node without its data counts as a new node, and will',
    'not start while other nodes know its address. If all containers are recreated together, the cluster starts empty.',
  ),
  remedy: joinSentences(
    'Mount the old volume as before.',
    'In Compose, you can rename the project or a volume and keep the data.',
    'To do so, set `name:` in the top-level `volumes` section to the name of the existing volume.',
    'To move to new storage, work on one node at a time.',
    'Drain and stop the node, copy its files, and then recreate its container or pod.',
  ),
  errorMessages: ['A node with address … already exists, cancelling join'],
  sources: ['cassandra.yaml: data_file_directories, commitlog_directory', 'Docker documentation: volumes'],
  invalid: `
#- compose.yaml
services:
  db1:
    image: cassandra:5.0
    volumes: [db1-data:/var/lib/cassandra]
  db2:
    image: cassandra:5.0
    environment: [CASSANDRA_SEEDS=db1]
#- edit
#- compose.yaml
services:
  db1:
    image: cassandra:5.0
    volumes: [data1:/var/lib/cassandra]
#             ^^^^^^^^^^^^^^^^^^^^^^^^ error[change/storage-replaced]: db1-data
  db2:
    image: cassandra:5.0
    environment: [CASSANDRA_SEEDS=db1]
`,
  moreInvalid: [
    `
#- compose.yaml
services:
  db:
    image: cassandra:5.0
#- edit
#- compose.yaml
services:
  db:
    image: cassandra:5.0
    volumes: [data:/var/lib/cassandra]
#             ^^^^^^^^^^^^^^^^^^^^^^^ warning[change/storage-replaced]: copy
`,
  ],
  valid: `
#- compose.yaml
services:
  db:
    image: cassandra:5.0
    volumes: [data:/var/lib/cassandra]
#- edit
#- compose.yaml
services:
  db:
    image: cassandra:5.0
    volumes: [{ type: volume, source: data, target: /var/lib/cassandra }]
`,
  *check({ nodes, after: cluster }) {
    for (const pair of nodes) {
      const change = findStorageChange(pair)
      if (!change) continue
      const losesData = change.setting === 'data_file_directories' && isPersistent(change.before)
      yield {
        span: change.span,
        effect: losesData && !isDevelopmentCluster(cluster) ? 'loses-data' : 'breaks-later',
        message: describeChange(pair, change),
        entities: [pair.after],
        cause: `${change.setting} ${change.before.volume?.kind} ${change.after.volume?.kind}`,
      }
    }
  },
})

function describeChange(pair: BeforeAfter<Node>, { setting, before, after }: StorageChange): string {
  const [oldStorage, newStorage] = [describeStorage(before), describeStorage(after)]
  const isData = setting === 'data_file_directories'
  const unit = pair.after.deployment?.kind === 'compose' ? 'container' : 'pod'
  const isRejected = listStatefulSetRejections(pair).some(({ key }) => key.startsWith('volumeClaimTemplates'))
  return joinSentences(
    `Node ${pair.after.name} will start without its ${isData ? 'data' : 'commit log'} once its ${unit} is recreated.`,
    oldStorage === newStorage
      ? `The files are in ${oldStorage}, but ${after.directory} will no longer point to them.`
      : `The files are in ${oldStorage}, but ${after.directory} will be in ${newStorage}.`,
    !isPersistent(after) && `Anything that the node writes there will be lost with the ${unit}.`,
    isRejected && 'Kubernetes will reject this edit of the StatefulSet. Do not recreate the StatefulSet to force it.',
    isPersistent(before) && 'Revert this edit, so that the node keeps using the old volume.',
    isPersistent(after) &&
      joinSentences(
        `If you want to move the files${isPersistent(before) ? ' instead' : ''}, work on one node at a time.`,
        `Drain and stop the node, copy the files, and then recreate its ${unit}.`,
      ),
  )
}
