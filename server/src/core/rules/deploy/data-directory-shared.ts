import { describeStorage, hasKnownStorage, listStorageLocations } from '../../changes/deployment/storage-changes.ts'
import { groupBy } from '../../collections/group-by.ts'
import { nameRulePage } from '../../format/commands.ts'
import { joinParagraphs, joinSentences, numberedList } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { ifDeployed, text } from '../../format/text.ts'
import type { Node } from '../../model/node/node.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { joinPath } from '../../source/source-file.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'deploy/data-directory-shared',
  scope: 'cluster',
  effects: ['loses-data'],
  certainty: 'proven',
  title: 'containers that share a data directory',
  description: joinSentences(
    'Reports Compose containers that keep their data in the same volume directory or host directory,',
    'and pods that keep it in the same directory of one PersistentVolumeClaim.',
    'The rule skips services that have a Compose profile or run in a swarm, because they may run on different hosts.',
  ),
  rationale: joinSentences(
    "Nodes that share a data directory overwrite and delete each other's files.",
    'They also get the same host ID and tokens, because Cassandra stores these in the data directory.',
  ),
  remedy: joinParagraphs(
    joinSentences(
      'Give each node its own volume.',
      'The replicas of a Compose service share its volumes, so define one service for each node.',
      'In Kubernetes, use a StatefulSet with `volumeClaimTemplates`.',
    ),
    'If the nodes have already run on one directory:',
    numberedList(
      'Stop them, and back up the directory.',
      'Keep the directory for the node that used it first, and start that node alone.',
      joinSentences(
        'If another node had its own volume before, mount that volume again.',
        'Otherwise give it an empty volume, keep it out of its own seed list, and let it bootstrap.',
        'Start these nodes one at a time.',
      ),
      `Run ${formatRepair()}. If data is still missing, load the SSTables of the backup with \`sstableloader\`.`,
    ),
  ),
  sources: ['cassandra.yaml: data_file_directories', 'Docker documentation: Volumes'],
  invalid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment: { CASSANDRA_SEEDS: db1 }
    volumes:
      - ./data:/var/lib/cassandra
  db2:
    image: cassandra:4.1
    environment: { CASSANDRA_SEEDS: db1 }
    volumes:
      - ./data:/var/lib/cassandra
#       ^^^^^^^^^^^^^^^^^^^^^^^^^ error[deploy/data-directory-shared]: db1 and db2
`,
  valid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment: { CASSANDRA_SEEDS: db1 }
    volumes:
      - ./db1:/var/lib/cassandra
  db2:
    image: cassandra:4.1
    environment: { CASSANDRA_SEEDS: db1 }
    volumes:
      - ./db2:/var/lib/cassandra
`,
  *check(cluster) {
    for (const [key, nodes] of groupBy(cluster.nodes, identifyDataDirectory)) {
      if (key === undefined || nodes.length < 2) continue
      const location = findDataLocation(nodes[1]!)!
      const { composeService } = nodes[1]!.deployed!.container!
      const services = new Set(nodes.map(node => node.deployed!.container!.composeService?.name))
      const areReplicas = composeService !== undefined && services.size < nodes.length
      yield {
        span: composeService ? location.volume!.spans[0] : location.volume!.spans.at(-1)!,
        headline: text`Nodes ${nodes} share a data directory, so they will corrupt each other's data`,
        detail: joinSentences(
          `They share ${describeStorage(location)}.`,
          areReplicas && 'Containers of one Compose service share its volumes.',
        ),
        help: text`Give each node its own ${areReplicas && 'Compose service and '}volume${ifDeployed(text`; if they have already run, first follow ${nameRulePage('deploy/data-directory-shared')}`)}`,
        entities: [nodes[1]!],
        relatedEntities: nodes,
      }
    }
  },
})

const findDataLocation = (node: Node) => listStorageLocations(node, 'data_file_directories')[0]

/** Returns a text that is equal for the nodes that certainly use the same directory. */
function identifyDataDirectory(node: Node): string | undefined {
  const { container, startup, pod, span } = node.deployed ?? {}
  if (!container || container.composeService?.mayStartSeparately || startup?.mayWait) return undefined
  const { volume, path = '' } = (hasKnownStorage(node) && findDataLocation(node)) || {}
  // Pods may run on different workers, so only a claim is certain to be the same storage.
  const sharedKinds = pod ? ['claim'] : ['volume', 'host-path']
  if (!volume || !sharedKinds.includes(volume.kind)) return undefined
  const directory = joinPath(volume.name, path)
  if (containsPlaceholder(directory) || directory.includes('$(')) return undefined
  // Another manifest may be applied to another Kubernetes cluster.
  const scope = pod ? `${span!.file.path} ${pod.namespace}` : node.deployment?.scope
  return `${scope} ${volume.kind} ${directory}`
}
