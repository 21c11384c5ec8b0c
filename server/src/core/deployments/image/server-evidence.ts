/**
 * Decides whether a container runs Cassandra when its image only has "cassandra" somewhere in its name. Custom server
 * images (`cassandra-custom`) and applications (`cassandra-api`) are named alike, so the rest of the declaration must
 * decide.
 */

import { isStageWord } from '../../source/environments.ts'
import { getSpanText } from '../../source/span.ts'
import type { Container } from './container.ts'
import { hasUnknownImageName, isToolImage, listExtraImageNameWords } from './image-name.ts'

const toWordSet = (words: string): ReadonlySet<string> => new Set(words.split(/\s+/))

/** Words that describe a build of the server. */
const serverWords = toWordSet(`apache alpine base centos cluster custom database db debian docker image img jdk jmx
  k s kubernetes lucene my name node registry repo repository ring seed server ssl swarm tag tls ubuntu v
  version`)
const applicationWords =
  toWordSet(`api app application backend client consumer controller crud dashboard django exporter
  express flask frontend gateway go golang graphql haproxy migrate nginx nodejs operator php producer proxy python
  reaper rest rust spring springboot ui web worker`)
/** Words in the name of a service or pod. */
const nodeWords = toWordSet('cass cassandra database db dc node rack ring seed')

/** Thrift, CQL, CQL over TLS, gossip, gossip over TLS and JMX. */
const serverPorts: ReadonlySet<number> = new Set([9160, 9042, 9142, 7000, 7001, 7199])
const serverOnlyVariablePattern =
  /^CASSANDRA_(?:ENDPOINT_SNITCH|NUM_TOKENS|(?:LISTEN|BROADCAST|BROADCAST_RPC)_ADDRESS)$/
/** Clients use these too, for their contact points and local datacenter. */
const clusterVariablePattern = /^(?:CASSANDRA_(?:SEEDS?|CLUSTER_NAME|DC|RACK)|SEEDS?|MAX_HEAP_SIZE)$/
const clientVariablePattern = /^CASSANDRA_(?:HOSTS?|CONTACT_?POINTS?|URL|URI|KEYSPACE)$/
const serverFolderPattern = /^\/(?:etc|var\/lib|opt|bitnami|opt\/bitnami)\/cassandra(?:\/|$)|^\/cassandra[_-]data$/

export function runsNonCassandraApplication(container: Container): boolean {
  const { image, uniqueName, ports = [], mounts, isSeed } = container
  const words = listExtraImageNameWords(image.value)
  const hasVariable = (pattern: RegExp) => [...container.variables.keys()].some(name => pattern.test(name))
  const startsServer = [...(container.entryPoint ?? []), ...(container.command ?? [])].some(({ text }) =>
    /(?:^|[ /])cassandra -f/.test(text),
  )

  // `words` are the other words in the name of the image, such as `api`. Clear signs of a server come first.
  if (words.length === 0 || isSeed || startsServer || hasVariable(serverOnlyVariablePattern)) return false
  if (mounts.some(({ target }) => serverFolderPattern.test(target))) return false

  // A load balancer in front of Cassandra opens 9042, and an application may set CASSANDRA_SEEDS, but none does both.
  const opensServerPort = ports.some(port => serverPorts.has(port))
  if (words.some(word => applicationWords.has(word))) return !(opensServerPort && hasVariable(clusterVariablePattern))
  if (opensServerPort) return false

  // The remaining signs of a server are weak. `cassandra-custom` with CASSANDRA_SEEDS has two, and is a server. One
  // alone is enough only if the container has no variable of a client and no port other than SSH.
  const isNamedAsServer = words.every(word => serverWords.has(word) || isStageWord(word))
  if (isNamedAsServer && hasVariable(clusterVariablePattern)) return false
  if (hasVariable(clientVariablePattern) || ports.some(port => port !== 22)) return true
  const hasNodeName = (uniqueName.match(/[a-z]+/g) ?? []).some(word => nodeWords.has(word))
  return !isNamedAsServer && !hasVariable(clusterVariablePattern) && !hasNodeName
}

/** Checks whether a container is set up like a Cassandra node, although the name of its image does not say so. */
export function mayRunCassandraInUnknownImage(container: Container): boolean {
  const { image, uniqueName, ports = [], mounts, isSeed = false, skipped = [] } = container
  if (image.value.includes('cass-management-api')) return true
  if (isToolImage(image.value)) return false
  const hasServerFolder = mounts.some(({ target, isLayer }) => !isLayer && serverFolderPattern.test(target))
  const opensClientPort = ports.includes(9042)
  const isNamedAsNode = /^cassandra[-_]?(?:seed|node|db)?(?![-_]?[a-z]{2})/.test(uniqueName)
  // Applications often share a variables file with the nodes, so variables alone prove nothing.
  const hasServerVariable = [...container.variables.keys()].some(
    name => serverOnlyVariablePattern.test(name) || /^CASSANDRA_(?:SEEDS|CLUSTER_NAME)$/.test(name),
  )
  if (hasServerVariable && (opensClientPort || isSeed || isNamedAsNode)) return true
  if (!hasUnknownImageName(image.value)) return opensClientPort && hasServerFolder
  const hasMissingServerFile = skipped.some(({ span }) => /cassandra(?![-_]?[a-z]{2})/i.test(getSpanText(span)))
  return hasServerFolder || opensClientPort || isNamedAsNode || hasMissingServerFile
}
