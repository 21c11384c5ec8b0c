import {
  describeStorageChange,
  findKeepingCheckout,
  findStorageChange,
  isPersistent,
  listStatefulSetRejections,
  type StorageChange,
  type StorageLocation,
} from '../../changes/deployment/storage-changes.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { bulletList, code, joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { isDevelopmentCluster } from '../../model/cluster/single-node.ts'
import type { Node } from '../../model/node/node.ts'
import { defineRule, type ViolationText } from '../rule.ts'

export default defineRule({
  id: 'change/storage-replaced',
  scope: 'change',
  effects: ['loses-data', 'breaks-later'],
  certainty: 'proven',
  title: 'removed, renamed or ephemeral data volume',
  description: joinParagraphs(
    'Reports a container that will no longer find its data or commit log after one of these edits:',
    bulletList(
      'A volume is added, replaced or removed.',
      'The mount path of a volume changes.',
      'The Compose project or the StatefulSet is renamed. A project without `name` is named after its folder.',
    ),
    'The finding is an error if a node in a multi-node cluster loses data files that were on a persistent volume. ' +
      'All other cases are warnings, and so is the first `name` of a project at the root, whose old name is unknown.',
  ),
  rationale: joinParagraphs(
    'The node will not find its files, because Docker and Kubernetes do not copy them to a new volume.',
    'A node without data counts as a new node, and will not start if other nodes know its address. If all containers ' +
      'are recreated together, the cluster starts empty.',
  ),
  remedy: joinParagraphs(
    'Mount the old volume as before. If you rename a Compose project or volume, set `name:` in the top-level ' +
      '`volumes` section to the name of the existing volume.',
    'To move to new storage, work on one node at a time:',
    numberedList('Drain and stop the node.', 'Copy its files to the new storage.', 'Recreate its container or pod.'),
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
        effect: losesData && !findFirstName(change) && !isDevelopmentCluster(cluster) ? 'loses-data' : 'breaks-later',
        ...describeChange(pair, change),
        entities: [pair.after],
        cause: `${change.setting} ${change.before.volume?.kind} ${change.after.volume?.kind}`,
      }
    }
  },
})

/** Stating the name is how a project keeps its volumes, but at the root no file shows whether it is the right one. */
const findFirstName = (change: BeforeAfter<StorageLocation>): string | undefined =>
  change.before.volume?.defaultProject === '' ? findKeepingCheckout(change) : undefined

function describeChange(pair: BeforeAfter<Node>, { setting, before, after }: StorageChange): ViolationText {
  const [oldStorage, newStorage] = describeStorageChange({ before, after })
  const contents = setting === 'data_file_directories' ? 'data' : 'commit log'
  const unit = pair.after.deployment?.kind === 'compose' ? 'container' : 'pod'
  const isRejected = listStatefulSetRejections(pair).some(({ key }) => key.startsWith('volumeClaimTemplates'))
  const moveFiles = `drain and stop the node, copy its files to the new location, and then recreate its ${unit}`
  const helpWithoutOldVolume = isPersistent(after)
    ? `One node at a time, ${moveFiles}`
    : `Put ${after.directory} on a persistent volume, and copy the files there before you recreate the ${unit}`
  const checkout = findKeepingCheckout({ before, after })
  return {
    headline: text`Node ${pair.after} ${checkout ? 'may' : 'will'} start without its ${contents} when its ${unit} is recreated`,
    detail: joinSentences(
      `The files are currently in ${oldStorage}.`,
      oldStorage === newStorage
        ? `After this edit, ${after.directory} will no longer point to those files.`
        : `This edit switches ${after.directory} to ${newStorage}, but does not copy the files.`,
      checkout && `That is the same volume only if the folder of the project at the root is named ${code(checkout)}.`,
      !isPersistent(after) && `Anything written to ${after.directory} will be lost when the ${unit} is deleted.`,
      isRejected && 'Kubernetes will reject this edit of the StatefulSet. Do not recreate the StatefulSet to force it.',
      isPersistent(before) && isPersistent(after) && `To move the files, work on one node at a time: ${moveFiles}.`,
    ),
    help: isPersistent(before) ? adviseOnOldVolume({ before, after }) : helpWithoutOldVolume,
  }
}

function adviseOnOldVolume(change: BeforeAfter<StorageLocation>): string {
  const stated = findFirstName(change)
  if (stated) return `Deploy this edit only if \`docker compose ls\` shows the project as ${code(stated)}`

  const [old, volume] = [change.before.volume, change.after.volume]
  const project = old!.defaultProject
  const isMoved = volume?.name === old!.name && volume.defaultProject !== undefined && volume.defaultProject !== project
  if (project === undefined || !isMoved) return 'Revert this edit to keep the old volume'

  const name = project === '' ? 'the name that `docker compose ls` shows' : code(project)
  return `The new folder renames the Compose project. To keep its volumes, set the top-level \`name\` to ${name}`
}
