/** Resolves contact points to nodes, and so clients to clusters. */

import { memoize } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { classifyIpAddress, normalizeIpAddress, parseIpAddress } from '../../ip/ip-network.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import type { ProjectConfigIndex } from '../../project-config/project-config-index.ts'
import { knownValue } from '../../source/fact.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { baseName, dirName } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { isHelmFileName } from '../../syntax/deployment-candidates.ts'
import { listNodeHostNames } from '../cluster/seed-targets.ts'
import type { PurposeLookup } from '../joins/file-purpose.ts'
import type { Node } from '../node/node.ts'
import { getNumberSetting, getStringSetting } from '../node/setting.ts'
import type { Client, ContactPoint } from './client.ts'

/** The name of the host in a container of Docker. */
export const dockerHost = 'host.docker.internal'

/** Checks for an address of the client's own machine. It says nothing about which cluster runs there. */
export function isLocalHost(host: string): boolean {
  const address = parseIpAddress(host)
  if (address) return /^(?:loopback|unspecified)$/.test(classifyIpAddress(address))
  return host === 'localhost' || host === dockerHost
}

const indexNodesByHost = memoize((nodes: readonly Node[]) => {
  const byHost = new Map<string, Node[]>()
  for (const node of nodes) for (const host of listHosts(node)) addToGroup(byHost, host, node)
  return byHost
})

function listHosts(node: Node): ReadonlySet<string> {
  const names = [...listNodeHostNames(node)]
  // cass-operator creates two services for each datacenter, and the pods are named after one of them.
  const services = names.flatMap(name => {
    const prefix = node.deployed?.operator && /^[^.]+\.([^.]+)-all-pods-service$/.exec(name)?.[1]
    return prefix ? [`${prefix}-service`, `${prefix}-all-pods-service`] : []
  })
  const configured = ['rpc_address', 'broadcast_rpc_address'].flatMap(name => {
    const value = knownValue(getStringSetting(node, name))
    return value === undefined ? [] : (normalizeIpAddress(value) ?? value.toLowerCase())
  })
  return new Set([node.name.toLowerCase(), ...names, ...services, ...node.knownAddresses, ...configured])
}

const getNamespace = ({ deployed }: Node) =>
  deployed?.operator?.namespace?.value ?? deployed?.container?.statefulSet?.namespace

function findPublishingNodes(nodes: readonly Node[], hostPort: number): readonly Node[] {
  return nodes.filter(node => {
    const port = node.deployed?.container?.composeService?.containerPortsByHostPort.get(hostPort)
    return port !== undefined && port === knownValue(getNumberSetting(node, 'native_transport_port'))
  })
}

/** Returns the nodes that a contact point names. The name of a service may stand for several. */
export function findContactNodes(
  nodes: readonly Node[],
  client: Client,
  { host, port }: ContactPoint,
): readonly Node[] {
  if (isLocalHost(host))
    return client.usesPublishedPorts && port.kind === 'known' ? findPublishingNodes(nodes, port.value) : []
  const byHost = indexNodesByHost(nodes)
  const name = normalizeIpAddress(host) ?? host.replace(/\.$/, '')
  const isIn = (namespace: string | undefined) => (node: Node) =>
    namespace === undefined || (getNamespace(node) ?? namespace) === namespace
  const labels = name.split('.')
  const exact = byHost.get(name)
  if (exact) return labels.length > 2 ? exact : exact.filter(isIn(client.deployment?.namespace))
  // In Kubernetes, `NAME.NAMESPACE` may be followed by `.svc` and the domain of the cluster.
  const qualified = labels.includes('svc', 2) ? labels.slice(0, labels.indexOf('svc', 2)) : labels
  const isPod = ({ deployment }: Node) => deployment !== undefined && !/^(?:compose|ansible)$/.test(deployment.kind)
  return (byHost.get(qualified.slice(0, -1).join('.')) ?? []).filter(isPod).filter(isIn(qualified.at(-1)))
}

export function listContactNodes(nodes: readonly Node[], client: Client): readonly Node[] {
  if (client.usesPublishedPorts && client.contactPoints.length === 0) return findPublishingNodes(nodes, 9042)
  return unique(client.contactPoints.flatMap(point => findContactNodes(nodes, client, point)))
}

export const isExampleFile = (span: Span, getPurpose: PurposeLookup): boolean =>
  getPurpose(getOriginPath(span)) === 'example'

/** The nodes of one cluster. */
type NodeGroup = readonly Node[]

/** An example is a client of example clusters only. */
export const mayUseNodes = (client: Client, group: NodeGroup, getPurpose: PurposeLookup): boolean =>
  !isExampleFile(client.span, getPurpose) || group.some(({ span }) => isExampleFile(span, getPurpose))

/**
 * Assigns each client to the cluster that its contact points lead to, unless there is none or several. A client is
 * matched only with the clusters under its own foretell.yaml, if there are any.
 */
export function assignClients(
  clients: readonly Client[],
  projects: readonly { readonly config: ProjectConfig; readonly groups: readonly NodeGroup[] }[],
  { configs, getPurpose }: { readonly configs: ProjectConfigIndex; readonly getPurpose: PurposeLookup },
): ReadonlyMap<NodeGroup, readonly Client[]> {
  const byGroup = new Map<NodeGroup, Client[]>()
  for (const client of clients) {
    const config = configs.getConfig(client.span.file.path)
    const own = projects.find(project => project.config === config)?.groups ?? []
    const group = findReachedGroup(own.length > 0 ? own : projects.flatMap(({ groups }) => groups), client)
    if (group && mayUseNodes(client, group, getPurpose)) addToGroup(byGroup, group, client)
  }
  return byGroup
}

/** In a Compose project or an overlay, a name stands for its own service. */
function findReachedGroup(groups: readonly NodeGroup[], client: Client): NodeGroup | undefined {
  const isBeside = ({ span, deployment }: Node) =>
    client.deployment !== undefined && [deployment?.scope, span.file.path].includes(client.deployment.scope)
  const reached = groups.filter(group => listContactNodes(group, client).length > 0)
  const beside = reached.filter(group => listContactNodes(group, client).some(isBeside))
  const named = reached.filter(([node]) => sharesEnvironment(client, node!))
  const [only, second] = [beside, named].find(({ length }) => length > 0) ?? reached
  return second ? undefined : only
}

/** `values-prod-east.yaml` is for the overlay `production`. */
function sharesEnvironment({ deployment }: Client, node: Node): boolean {
  if (!deployment || !isHelmFileName(deployment.scope)) return false
  const words = baseName(deployment.scope).split(/[._-]/)
  const folders = (node.deployment?.paths ?? []).flatMap(path => dirName(path).split('/'))
  return words.some(word => word.length > 2 && word !== 'values' && folders.some(folder => folder.startsWith(word)))
}

/** Names a node in the same way as an existing contact point: by its address or by its name. */
export function getEquivalentHost(host: string, { addresses, name, broadcastHostName }: Node): string | undefined {
  if (normalizeIpAddress(host) === undefined) return host.includes('.') ? broadcastHostName : name.toLowerCase()
  const rpc = knownValue(addresses.broadcastRpc) ?? knownValue(addresses.rpc)
  return rpc === undefined || rpc === '0.0.0.0' ? knownValue(addresses.effectiveBroadcast) : rpc
}
