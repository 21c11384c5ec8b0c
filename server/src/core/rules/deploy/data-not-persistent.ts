import {
  describeStorage,
  directorySettings,
  hasKnownStorage,
  isInAnonymousVolume,
  isPersistent,
  listStorageLocations,
  type StorageLocation,
} from '../../changes/deployment/storage-changes.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { ContainerFacts, MountedVolume } from '../../deployments/runtime-facts.ts'
import { bulletList, code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { ifDeployed, joinTexts, text } from '../../format/text.ts'
import { capitalize } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import { computeEditDistance } from '../../strings/closest-name.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'deploy/data-not-persistent',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  affects: 'its-nodes',
  warnsOfOutage: false,
  warnsInLabs: true,
  title: 'data or commit log outside a persistent volume',
  description: joinParagraphs(
    'Reports a container whose data directory or commit log is not on a persistent volume.',
    'The rule skips test setups. A test setup has no persistent volume, and its whole cluster runs on one machine.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'The node loses data when its container is removed.',
      'Files outside a volume are deleted with the container, and an emptyDir volume is deleted with the pod.',
      'The official image keeps /var/lib/cassandra in an anonymous volume.',
      'After `docker compose down`, that volume stays on the host, but the next container starts with an empty one.',
    ),
    'Replication does not protect the data, because a rolling update empties one node after another.',
  ),
  remedy: joinParagraphs(
    joinSentences(
      'If the node is running, copy its data out first, because changing a mount replaces the container.',
      'Then add a named volume or a PersistentVolumeClaim:',
    ),
    bulletList(
      joinSentences(
        'If your data is already on a volume at /var/lib/cassandra/data,',
        'mount the new volume at /var/lib/cassandra/commitlog.',
        'Do not change the existing mount, or Cassandra will not find the data.',
      ),
      'Otherwise, mount the volume at /var/lib/cassandra (official image) or /bitnami/cassandra (Bitnami image).',
    ),
  ),
  sources: [
    'Kubernetes: Volumes, emptyDir',
    'cassandra.yaml: data_file_directories, commitlog_directory',
    'docker-library/cassandra: Dockerfile.template',
    'bitnami/containers: bitnami/cassandra, libcassandra.sh (cassandra_setup_data_dirs)',
  ],
  invalid: `
#- compose.yaml
services:
  db1:
    image: bitnami/cassandra:4.1
    volumes:
      - data:/var/lib/cassandra
#       ^^^^^^^^^^^^^^^^^^^^^^^ warning[deploy/data-not-persistent]: /bitnami/cassandra
volumes:
  data:
`,
  moreInvalid: [
    `
#- db.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
#       ^^ info[deploy/data-not-persistent]: not on a persistent volume
spec:
  serviceName: db
  replicas: 2
  template:
    spec:
      containers:
        - name: cassandra
          image: cassandra:4.1
          env: [{ name: CASSANDRA_SEEDS, value: db-0.db }]
`,
  ],
  valid: { replace: '- data:/var/lib/cassandra', with: '- data:/bitnami' },
  *check(cluster) {
    const isOnOneMachine = runsOnOneMachine(cluster)
    const mounts = groupBy(
      cluster.nodes.flatMap(({ deployed }) => deployed?.container?.volumes ?? []),
      ({ name }) => name,
    )
    const isOwn = ({ name }: MountedVolume): boolean => mounts.get(name)?.length === 1

    for (const node of cluster.nodes) {
      const container = node.deployed?.container
      if (!container || !hasKnownStorage(node)) continue
      const [data, commitLog] = directorySettings.map(setting =>
        listStorageLocations(node, setting).find(location => !isPersistent(location)),
      )
      const violation = data
        ? checkData(node, container, data, { isOnOneMachine, isOwn })
        : commitLog && reportCommitLog(node, commitLog)
      // A pod is restarted by deleting it, while a restarted container keeps its files.
      if (violation) yield { ...violation, warnsOfOutage: !!data && !container.composeService, entities: [node] }
    }
  },
})

function runsOnOneMachine({ nodes }: Cluster): boolean {
  const machine = nodes[0]?.deployed?.machine
  return machine !== undefined && nodes.every(node => node.deployed?.machine === machine)
}

const replacementWarning = 'Changing a mount replaces the container.'
const adviseOnCopy = (action: string) =>
  ifDeployed(`Copy the data out of any running node first, then ${action}`, capitalize(action))

function checkData(
  node: Node,
  container: ContainerFacts,
  data: StorageLocation,
  { isOnOneMachine, isOwn }: { readonly isOnOneMachine: boolean; readonly isOwn: (volume: MountedVolume) => boolean },
): Violation | undefined {
  const unit = container.composeService ? 'container' : 'pod'
  const headline = isInAnonymousVolume(node, data)
    ? 'The data is in an anonymous volume, so the node starts empty after docker compose down'
    : `The data is not on a persistent volume, and will be lost when the ${unit} is removed`
  const isImageFolder = data.directory.startsWith(`${container.storageFolder}/`)
  const mountPoint = code(isImageFolder ? container.storageFolder.replace(/\/data$/, '') : data.directory)

  // A volume that looks meant for the data but holds none, such as one at /var/lib/casandra, has the wrong mount point.
  // That is a mistake even in a test setup.
  const usedVolumes = directorySettings.flatMap(setting => listStorageLocations(node, setting).map(at => at.volume))
  const misplaced = container.volumes.find(
    volume => !usedVolumes.includes(volume) && isMeantForData(volume, isOwn(volume)),
  )
  if (misplaced && !data.volume)
    return {
      span: findTargetSpan(misplaced),
      effect: 'breaks-later',
      headline,
      detail: joinTexts(
        text`The volume is mounted at ${code(misplaced.target)}, but node ${node} writes to ${code(data.directory)}.`,
        replacementWarning,
      ),
      help: adviseOnCopy(`mount the volume at ${mountPoint}`),
      cause: `${misplaced.target} ${data.directory}`,
    }

  const commitLog = listStorageLocations(node, 'commitlog_directory').find(isPersistent)?.volume
  // A cluster on one machine without any persistent volume is a test or a demo.
  if (isOnOneMachine && !commitLog) return undefined

  // A temporary volume for the data, or a persistent one for the commit log alone, gets a warning. No volume at all is
  // only an info.
  const isChartValue = node.deployed!.helm !== undefined && data.volume !== undefined
  return {
    span: data.volume?.spans.at(-1) ?? (commitLog ? findTargetSpan(commitLog) : node.deployed!.span),
    effect: data.volume || commitLog ? 'breaks-later' : 'informs',
    ...(commitLog ? {} : { appliesTo: 'production' }),
    headline,
    detail: joinTexts(
      text`Node ${node} writes to ${code(data.directory)}${data.volume && `, which is on ${describeStorage(data)}`}.`,
      replacementWarning,
    ),
    help: isChartValue
      ? adviseOnCopy(`set \`persistence.enabled\` to \`true\``)
      : adviseOnCopy(`mount a persistent volume at ${mountPoint}`),
    cause: `${describeStorage(data)} ${data.directory}`,
  }
}

function reportCommitLog(node: Node, location: StorageLocation): Violation {
  const { directory, volume } = location
  const dataVolume = listStorageLocations(node, 'data_file_directories')[0]!.volume!
  return {
    span: volume?.spans.at(-1) ?? findTargetSpan(dataVolume),
    effect: 'breaks-later',
    ...(volume ? { appliesTo: 'production' } : {}),
    headline: isInAnonymousVolume(node, location)
      ? 'The commit log is in an anonymous volume, so unflushed writes are missing after docker compose down'
      : 'The commit log is not persistent, so removing the container will lose unflushed writes',
    detail: text`Node ${node} has only its data on a persistent volume.`,
    help: `Run \`nodetool drain\`, then mount a second persistent volume at ${code(directory)}`,
    cause: directory,
  }
}

/** A folder of the host, or a volume that nodes share, often holds files to import. Its path must be more specific. */
function isMeantForData({ kind, target }: MountedVolume, isOwn: boolean): boolean {
  if (kind === 'ephemeral' || kind === 'other') return false
  if (otherFolderPattern.test(target) || otherPurposePattern.test(target)) return false
  const folder = target.replace(/\/data$/, '')
  const isImageFolder = imageFolders.some(candidate => computeEditDistance(folder, candidate, 3) <= 2)
  return isImageFolder || kind === 'claim' || (kind === 'volume' && (isOwn || /[/_-](?:data|cassandra)$/.test(target)))
}

const imageFolders = ['/var/lib/cassandra', '/bitnami', '/bitnami/cassandra', '/cassandra_data']
const otherFolderPattern = /\/(?:etc|logs?|conf|config|tmp|certs|scripts|hints)(?:\/|$)/
const otherPurposePattern = /backup|snapshot|import|export|dump|archive|restore|init|cache|commit/

function findTargetSpan({ spans, target }: MountedVolume): Span {
  return spans.find(span => getSpanText(span).includes(target)) ?? spans[0]
}
