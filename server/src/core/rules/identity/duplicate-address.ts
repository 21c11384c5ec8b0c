import { groupBy } from '../../collections/group-by.ts'
import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import {
  findAnnouncedAddress,
  findDuplicateNodeAddresses,
  findListenName,
} from '../../model/cluster/duplicate-endpoints.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { defineRule, type Violation } from '../rule.ts'
import { listCopies } from './copies/find-copies.ts'

export default defineRule({
  id: 'identity/duplicate-address',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  fixGround: 'repair',
  traits: ['shared-address', 'counts-hosts'],
  title: 'two nodes with the same address',
  description:
    'Reports two nodes of a cluster that have the same broadcast address, and containers that listen on the same host name.',
  rationale: joinSentences(
    'The second node with the same address cannot join the cluster.',
    'Nodes identify each other by their broadcast addresses.',
  ),
  remedy: joinSentences(
    'Give each node a unique listen_address.',
    'If you set broadcast_address, it must be unique too.',
    'The usual cause is a cassandra.yaml that was copied from another node.',
  ),
  errorMessages: ['A node with address … already exists, cancelling join.'],
  sources: ['Cassandra: StorageService.checkForEndpointCollision (A node with address … already exists)'],
  invalid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
listen_address: 10.20.1.12
#               ^^^^^^^^^^ error[identity/duplicate-address]: db2
`,
  valid: '#- cluster: 1x3',
  *check(cluster) {
    for (const { address, span, node, first } of findDuplicateNodeAddresses(cluster)) {
      // The order of names says little about which line of an inventory or a Compose file was copied.
      const isReversed =
        first.deployed && listCopies(cluster).some(copy => copy.node === first && copy.original.node === node)
      const [copy, owner] = isReversed ? [first, node] : [node, first]
      const ownerSpan = findFactSpan(owner.addresses.effectiveBroadcast)
      yield {
        span: findAnnouncedAddress(copy)?.span ?? copy.span,
        formerSpan: isReversed ? span : undefined,
        headline: text`Node ${copy} has the same address as node ${owner} (${address})`,
        detail: 'The node that starts second will not be able to join the cluster.',
        help: text`Give ${copy} its own address`,
        related: ownerSpan ? [{ span: ownerSpan, message: `address of node ${owner.name}` }] : [],
        entities: [node, first],
        relatedEntities: [nodeSettingEntity(node, 'listen_address')],
      }
    }
    yield* checkSharedHostNames(cluster.nodes)
  },
})

/** Reports containers that get one listen_address, usually from a cassandra.yaml that all of them mount. */
function* checkSharedHostNames(nodes: readonly Node[]): Generator<Violation> {
  for (const [key, sharing] of groupBy(nodes, identifyListenName)) {
    if (key === undefined || sharing.length < 2) continue
    const first = sharing[0]!
    const { value: name, span } = findListenName(first)!
    // A name that several containers have, such as a common `hostname`, resolves to each one's own address.
    const isOfOneHost = first.deployed!.pod
      ? /\.|-\d{1,5}$/.test(name) && !name.startsWith('localhost')
      : nodes.filter(({ deployed }) => deployed?.hostNames?.includes(name)).length === 1
    if (!isOfOneHost) continue
    yield {
      span,
      headline: text`Only one of nodes ${sharing} can start, because they have the same listen_address`,
      detail: `A container cannot listen on the address of another, and ${name} stands for only one of them.`,
      help: 'Remove listen_address, so that each node uses its own host name',
      restsOn: first.deployed,
      entities: [sharing[1]!, first],
      relatedEntities: sharing.map(node => nodeSettingEntity(node, 'listen_address')),
    }
  }
}

function identifyListenName(node: Node): string | undefined {
  const { container, pod, span } = node.deployed ?? {}
  if (!container || container.composeService?.hostNetworkSpan) return undefined
  const name = findListenName(node)?.value
  // The same name is another pod in another namespace or Kubernetes cluster.
  return name && `${pod ? `${span!.file.path} ${pod.namespace}` : node.deployment?.scope} ${name}`
}
