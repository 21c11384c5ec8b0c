import type { ComposeServiceFacts } from '../../deployments/runtime-facts.ts'
import { bulletList, code, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { getResolvedSeedMap, type ResolvedSeed } from '../../model/cluster/seed-map.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule, type Violation } from '../rule.ts'
import { isContainerAddress } from './container-address-data.ts'

export default defineRule({
  id: 'deploy/broadcast-address-missing',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  affects: 'its-nodes',
  warnsOfOutage: true,
  title: 'container address unreachable from other hosts',
  description: joinParagraphs(
    joinSentences(
      'Reports a Compose service that Cassandra nodes on other hosts cannot reach.',
      'The rule checks services that use a bridge network and have a seed on another host.',
      'It finds these mistakes:',
    ),
    bulletList(
      'CASSANDRA_BROADCAST_ADDRESS is not set.',
      'The storage port is not published.',
      'The container tries to listen on the address of its host.',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Nodes on other hosts cannot connect to the container.',
      'By default, it announces its address in the bridge network, which exists only on its own host.',
    ),
    'A seed container also does not recognize itself as a seed, because the seed list has the address of its host.',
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
  valid: {
    replace: 'CASSANDRA_SEEDS: 10.20.1.11,10.20.1.12',
    with: 'CASSANDRA_SEEDS: 10.20.1.11,10.20.1.12\n      CASSANDRA_BROADCAST_ADDRESS: 10.20.1.13',
  },
  *check(cluster) {
    const spansProjects = new Set(cluster.nodes.map(node => node.deployment?.scope)).size > 1
    for (const node of cluster.nodes) {
      const service = node.deployed?.container?.composeService
      if (!service?.bridgeNetworks) continue
      const port = knownValue(node.storagePort) ?? 7000
      const isPublished = service.publishedPorts.includes(port)
      const seeds = getResolvedSeedMap(cluster).editableLists.get(node) ?? []
      if (!isContainerAddress(node.addresses.effectiveBroadcast)) {
        const hasRemoteSeed = seeds.some(seed => typeof seed.target !== 'string' && isOnAnotherHost(node, seed, seeds))
        if (hasRemoteSeed && !node.deployed!.addresses?.length) yield* checkHostAddress(node, service, port)
        continue
      }
      const seed = seeds.find(candidate => isOnAnotherHost(node, candidate, seeds))
      if (!seed || !(isPublished || spansProjects)) continue
      yield {
        span: seed.entry.span,
        atFirstStart: 'stops',
        headline: text`Node ${node} announces its container address, so it will not join the nodes on other hosts`,
        detail: joinTexts(
          text`Seed ${seed.entry.value.host} is outside the node's Docker network.`,
          'The start fails with "Unable to gossip with any peers".',
        ),
        help: msg`Set \`CASSANDRA_BROADCAST_ADDRESS\` to the address of its host${!isPublished && `, and publish port ${port}`}`,
        restsOn: node.deployed,
        entities: [node],
        cause: `${isPublished}`,
      }
    }
  },
})

/** Checks a container that is configured with the address of its host. */
function* checkHostAddress(node: Node, { publishedPorts }: ComposeServiceFacts, port: number): Generator<Violation> {
  const { listen, effectiveBroadcast } = node.addresses
  if (effectiveBroadcast.kind !== 'known' || !isHostAddress(effectiveBroadcast.value)) return
  const span = effectiveBroadcast.span ?? node.span
  if (knownValue(listen) === effectiveBroadcast.value) {
    yield {
      span,
      preventsStart: true,
      headline: text`Node ${node} will not start, because it cannot listen on ${effectiveBroadcast.value} inside a bridge network`,
      help: 'Remove the listen address, and set `CASSANDRA_BROADCAST_ADDRESS` to the address of its host',
      restsOn: node.deployed,
      entities: [node],
      cause: 'listen address',
    }
  } else if (!publishedPorts.includes(port) && !publishedPorts.includes(defaultTlsStoragePort)) {
    yield {
      span,
      atFirstStart: 'stops',
      headline: text`The nodes on other hosts will not reach node ${node}`,
      detail: `It announces the address of its host, but its service does not publish port ${port}.`,
      help: `Add ${code(`${port}:${port}`)} to \`ports\``,
      restsOn: node.deployed,
      entities: [node],
      cause: 'storage port',
    }
  }
}

const defaultTlsStoragePort = 7001

/** The first addresses of Docker's default networks may be those of containers. */
const isHostAddress = (address: string): boolean =>
  !isLoopback(address) && !/^172\.(?:1[7-9]|2\d|3[01])\.0\./.test(address)

function isOnAnotherHost(node: Node, { entry, target }: ResolvedSeed, seeds: readonly ResolvedSeed[]): boolean {
  const { address, host } = entry.value
  const { scope, hasSeveralNodes, nonNodeNames } = node.deployment!
  if (typeof target !== 'string') return target.deployment?.scope !== scope && host.includes('.')
  if (address !== undefined) return isHostAddress(address)
  const labels = host.split('.')
  if (target === 'empty' || host.endsWith('.docker.internal')) return false
  if (labels.length > 2) return true
  // Docker also resolves `SERVICE.NETWORK`. With other nodes in the project, a short name may be a typo.
  const isLocalName = [node.deployed!.name, ...nonNodeNames].includes(labels[0]!)
  return !isLocalName && !hasSeveralNodes && seeds.length > 1 && seeds.every(seed => seed.target === 'name')
}
