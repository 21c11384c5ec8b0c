/** Reports a container that announces its bridge address to nodes on other hosts. */
import { joinSentences, msg } from '../../format/message-template.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { getResolvedSeedMap, type ResolvedSeed } from '../../model/cluster/seed-map.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { isContainerAddress } from './container-address-data.ts'

export default defineRule({
  id: 'deploy/broadcast-address-missing',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'container address unreachable from other hosts',
  description: joinSentences(
    'Reports a Compose service on a bridge network that has a seed on another host,',
    'but does not set CASSANDRA_BROADCAST_ADDRESS.',
  ),
  rationale: joinSentences(
    'By default, a container announces its address on the bridge network, which exists only on its own host.',
    'Nodes on other hosts cannot connect back to it.',
    'Also, a seed container does not know that it is a seed if the seed list has the address of its host.',
  ),
  remedy: 'Set CASSANDRA_BROADCAST_ADDRESS to the address of the host, and publish the storage port (7000).',
  errorMessages: ['Unable to gossip with any peers'],
  sources: ['cassandra.yaml: broadcast_address', 'Cassandra: StorageService.isSeed'],
  invalid: `
#- compose.yaml
services:
  db:
    image: cassandra:4.1
    ports: ["7000:7000"]
    environment:
      CASSANDRA_SEEDS: 10.20.1.11,10.20.1.12
#                      ^^^^^^^^^^ warning[deploy/broadcast-address-missing]: CASSANDRA_BROADCAST_ADDRESS
`,
  valid: `
#- compose.yaml
services:
  db:
    image: cassandra:4.1
    ports: ["7000:7000"]
    environment:
      CASSANDRA_SEEDS: 10.20.1.11,10.20.1.12
      CASSANDRA_BROADCAST_ADDRESS: 10.20.1.13
`,
  *check(cluster) {
    const spansProjects = new Set(cluster.nodes.map(node => node.deployment?.scope)).size > 1
    for (const node of cluster.nodes) {
      const service = node.deployed?.container?.composeService
      if (!service?.bridgeNetworks || node.deployed?.isAssumed) continue
      if (!isContainerAddress(node.addresses.effectiveBroadcast)) continue
      const port = knownValue(node.storagePort) ?? 7000
      const isPublished = service.publishedPorts.includes(port)
      const seeds = getResolvedSeedMap(cluster).editableLists.get(node)
      const seed = isPublished || spansProjects ? seeds?.find(candidate => isOnAnotherHost(node, candidate)) : undefined
      if (!seed) continue
      yield {
        span: seed.entry.span,
        message: joinSentences(
          msg`Node ${node} will not join the nodes on other hosts ("Unable to gossip with any peers").`,
          msg`Seed ${seed.entry.value.host} is outside its Docker network, but the node announces its container address.`,
          'Set `CASSANDRA_BROADCAST_ADDRESS` to the address of the host.',
          !isPublished && msg`Also publish port ${String(port)}.`,
        ),
        entities: [node],
        cause: `${isPublished}`,
      }
    }
  },
})

function isOnAnotherHost(node: Node, { entry, target }: ResolvedSeed): boolean {
  const { address, host } = entry.value
  if (typeof target !== 'string') return target.deployment?.scope !== node.deployment?.scope && host.includes('.')
  // An address in Docker's default range may be that of a container.
  if (address !== undefined) return !isLoopback(address) && !/^172\.(?:1[7-9]|2\d|3[01])\./.test(address)
  // Docker also resolves `SERVICE.NETWORK`, so a name needs a full domain.
  return host.split('.').length > 2 && !host.endsWith('.docker.internal')
}
