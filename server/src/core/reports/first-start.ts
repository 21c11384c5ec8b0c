/** What to make sure of before the first start of a cluster, because its files cannot show it, and how to start it. */

import { listGateways } from '../analysis/network/reachability.ts'
import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { code, joinSentences, msg } from '../format/message-template.ts'
import { formatAlternatives, formatList } from '../format/text-format.ts'
import { type Client, type ClientSetting, isStated } from '../model/client/client.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { listensOnlyInTunnel } from '../model/cluster/endpoint-seeds.ts'
import { isContainerNode } from '../model/cluster/single-node.ts'
import { listStartOrder } from '../model/cluster/start-order.ts'
import { listSeedsWithoutFiles } from '../model/cluster/unknown-seeds.ts'
import { authKeyspaceName, findLoginWorkload } from '../model/keyspace/logins.ts'
import type { MeshInterface } from '../model/mesh/mesh.ts'
import { getClientEncryption } from '../model/node/encryption.ts'
import type { Node } from '../model/node/node.ts'
import { getBooleanSetting, getClassSetting, getNumberSetting, getStringSetting } from '../model/node/setting.ts'
import { findStartupConfig } from '../model/node/settings-validation.ts'
import { listInternodePorts } from '../model/node/storage-port.ts'
import { getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { listClusterFaults } from '../simulation/verdict/cluster-faults.ts'
import { blameFault, offerSuppression } from '../simulation/wording/fault-messages.ts'
import { knownValue } from '../source/fact.ts'
import { offsetToPosition } from '../source/line-index.ts'
import { redactMessage } from '../source/redact-secrets.ts'
import { getOriginPath, isDeploymentDefault, resolveOrigin } from '../source/rendered-file.ts'
import { getSpanText } from '../source/span.ts'
import { listTlsStores } from '../validation/cassandra-yaml/startup/encryption.ts'
import { adviseOnRoleSetup } from '../workspace/first-start/undeployed-findings.ts'
import { findUndeployedScope } from '../workspace/first-start/undeployed-scope.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import type { UndeployedStatement } from '../workspace/workspace-options.ts'
import { formatClientName } from './cluster-map.ts'

export interface FirstStart {
  /** Sentences that must be true before the first node starts. */
  readonly checklist: readonly string[]
  /** Sentences on the start itself. The last one gives the order, if there is any. */
  readonly steps: readonly string[]
  /** The names of the nodes. Empty if Kubernetes starts them. */
  readonly order: readonly string[]
}

export const checklistHeading = 'Your files cannot show the following, so make sure of it before the first start:'

type Line = string | false | undefined

/** Returns undefined while the cluster has an error, even one that the user did not ask to see. */
export function describeFirstStart(
  snapshot: Snapshot,
  statement: UndeployedStatement | undefined,
  formatPath: (path: string) => string,
): FirstStart | undefined {
  const scope = findUndeployedScope(snapshot, statement)
  const cluster = scope?.cluster
  if (!scope || !cluster?.nodes.length) return undefined

  const hasError = snapshot.findings.some(
    ({ severity, occurrences }) =>
      severity === 'error' && occurrences.some(({ span }) => scope.findObstacle(getOriginPath(span)) !== 'foreign'),
  )
  if (hasError) return undefined

  const order = cluster.nodes.some(({ deployed }) => deployed?.pod ?? deployed?.operator)
    ? []
    : listStartOrder(cluster).map(({ name }) => name)
  const checklist = [
    ...describeTunnels(cluster),
    ...describePorts(cluster),
    ...describeStores(cluster),
    describeEmptyData(cluster),
    ...describeClients(cluster),
  ]
  // Some faults are only warnings, such as a line that only a newer wg accepts.
  const [fault] = listClusterFaults(cluster, snapshot.faults.standing, () => true)
  const steps = [
    fault && `Do not start the cluster yet, because ${blameFault(fault)}. ${offerSuppression(fault)}.`,
    describeAllocationKeyspace(cluster),
    describeRoleSetup(cluster, formatPath),
    ...describeMissingStatements(cluster),
    order.length > 1 && describeStartOrder(order),
  ]
  const toSentences = (lines: readonly Line[]) => lines.flatMap(line => (line ? redactMessage(line) : []))
  return { checklist: toSentences(checklist), steps: toSentences(steps), order }
}

export const describeStartOrder = (names: readonly string[]): string =>
  `Start the nodes one at a time, in this order: ${names.join(', ')}.`

/** Names some hosts, or says `every host` if they are all. */
function nameHosts(names: readonly string[], all: readonly unknown[], noun: string): string {
  const distinct = unique(names)
  return distinct.length === all.length && all.length > 1 ? `every ${noun}` : formatList(distinct, 8)
}

function describeTunnels(cluster: Cluster): readonly Line[] {
  const { mesh, nodes } = cluster
  if (!mesh) return []
  const name = (some: readonly MeshInterface[]) =>
    nameHosts(
      some.map(({ host }) => host.name),
      mesh.hosts,
      nodes.every(({ wireguard }) => wireguard.length > 0) ? 'host' : 'WireGuard host',
    )

  const byPort = groupBy(mesh.interfaces, ({ file }) => knownValue(file.interface.listenPort))
  const withoutKey = mesh.interfaces.filter(({ publicKey }) => publicKey === undefined)
  const withoutAddress = mesh.interfaces.filter(
    ({ addresses, file }) => addresses.length === 0 && !file.interface.addressesUnknown,
  )
  const { network } = getClusterAnalysisInput(cluster)
  const gateways = network ? listGateways(network).map(index => network.hosts[index]!) : []
  const behindGateways = gateways.length > 0 && nodes.some(({ wireguard }) => wireguard.length === 0)

  return [
    ...[...byPort].map(([port, some]) => !!port && `UDP port ${port} is open on ${name(some)}.`),
    withoutKey.length > 0 && `The private key on ${name(withoutKey)} belongs to the PublicKey that its peers list.`,
    withoutAddress.length > 0 &&
      `The tunnel on ${name(withoutAddress)} gets an address, although its file has no Address.`,
    gateways.length > 0 && `IP forwarding is on at ${formatList(gateways, 8)}.`,
    behindGateways && 'Each node has a route to the other datacenters through its gateway.',
    nodes.some(listensOnlyInTunnel) &&
      'The tunnels are up before Cassandra starts, because it listens on their addresses.',
  ]
}

function describePorts(cluster: Cluster): readonly Line[] {
  const list = (getPort: (node: Node) => readonly number[] | number | undefined) =>
    unique(cluster.nodes.flatMap(node => getPort(node) ?? [])).map(String)
  const storage = list(listInternodePorts)
  const native = list(node => knownValue(getNumberSetting(node, 'native_transport_port')))
  const seeds = listSeedsWithoutFiles(cluster)

  // Containers of one deployment share a network without a firewall.
  const mayHaveFirewall = !cluster.nodes.every(isContainerNode)
  return mayHaveFirewall
    ? [
        cluster.nodes.length > 1 &&
          storage.length > 0 &&
          msg`The nodes can reach each other on TCP [port|ports] ${storage}.`,
        native.length > 0 && msg`Clients can reach the nodes on TCP [port|ports] ${native}.`,
        seeds.length > 0 &&
          msg`[Seed|Seeds] ${seeds}, which no file here configures, [starts|start] before these nodes.`,
      ]
    : []
}

function listStores(node: Node) {
  const config = findStartupConfig(node)
  return config ? listTlsStores(config) : []
}

function describeStores(cluster: Cluster): readonly Line[] {
  const listPaths = (node: Node) =>
    unique(listStores(node).flatMap(({ keystore, truststore }) => [keystore.path ?? [], truststore?.path ?? []].flat()))
  const { nodes } = cluster
  const byPaths = [...groupBy(nodes, node => listPaths(node).join())].filter(([key]) => key !== '')
  const describeFiles = (some: readonly Node[]): string => {
    const paths = listPaths(some[0]!)
    const names = some.map(({ name }) => name)
    return `${formatList(paths, paths.length)} ${paths.length === 1 ? 'exists' : 'exist'} on ${nameHosts(names, nodes, 'node')}.`
  }

  const verifies = nodes.some(node => listStores(node).some(({ truststore }) => truststore))
  const checksNames = nodes.some(
    node =>
      listStores(node).some(({ block }) => block === 'server_encryption_options') &&
      knownValue(getBooleanSetting(node, 'server_encryption_options.require_endpoint_verification')),
  )
  return [
    ...byPaths.map(([, some]) => describeFiles(some)),
    byPaths.length > 0 && 'Cassandra may read those files, and the configured passwords open them.',
    verifies && "Each truststore has the authority that signed the other side's certificate.",
    checksNames && "Each node's certificate names its address, because require_endpoint_verification is on.",
  ]
}

const describeEmptyData = ({ nodes }: Cluster): string =>
  nodes.every(isContainerNode)
    ? 'The data volumes are empty.'
    : 'The data directories are empty. Some packages start Cassandra when they are installed.'

/** Names what the nodes demand of a client, unless its files show that it complies. */
function describeClients(cluster: Cluster): readonly Line[] {
  const { nodes, clients, datacenters } = cluster
  const withTls = nodes.filter(node => knownValue(getClientEncryption(node)) === 'on')
  const needsCertificate = withTls.some(node =>
    knownValue(getBooleanSetting(node, 'client_encryption_options.require_client_auth')),
  )

  const describe = (demand: string, getSetting?: (client: Client) => ClientSetting<unknown>): Line => {
    const isShown = (setting: ClientSetting<unknown> | undefined) => setting && isStated(setting) && setting.value
    const names = unique(clients.filter(client => !isShown(getSetting?.(client))).map(formatClientName))
    if (clients.length === 0) return `Every client ${demand}.`
    return (
      names.length > 0 && `${names.length > 1 ? 'Each of the clients' : 'Client'} ${formatList(names, 8)} ${demand}.`
    )
  }
  const localNames = formatAlternatives(datacenters.map(({ name }) => name))
  // The Java driver, which is the default, needs the name even if there is no other.
  const needsLocalName = datacenters.length > 1 || clients.some(({ driver }) => !driver)
  return [
    clients.length === 0 && describe('has addresses of these nodes as its contact points'),
    needsLocalName &&
      localNames !== '' &&
      describe(`sets its local datacenter to ${localNames}`, ({ profiles }) =>
        profiles[0].loadBalancing.localDatacenter),
    withTls.length > 0 && describe("uses TLS, and trusts the nodes' certificates", ({ usesTls }) => usesTls),
    needsCertificate && describe('has a certificate of its own, because require_client_auth is on'),
    findLoginWorkload(cluster) &&
      describe('logs in with the name and password of a role', ({ hasCredentials }) => hasCredentials),
  ]
}

function describeAllocationKeyspace({ nodes }: Cluster): Line {
  const waiting = nodes.filter(node => knownValue(getStringSetting(node, 'allocate_tokens_for_keyspace')))
  const keyspace = waiting[0] && knownValue(getStringSetting(waiting[0], 'allocate_tokens_for_keyspace'))
  return (
    keyspace &&
    msg`Create keyspace ${code(keyspace)} before you start ${waiting}, which [allocates its|allocate their] tokens for it.`
  )
}

function describeRoleSetup(cluster: Cluster, formatPath: (path: string) => string): Line {
  const statement = findLoginWorkload(cluster)?.keyspace?.statement
  if (!statement || isDeploymentDefault(statement) || cluster.nodes.length < 2) return undefined

  const { file, start } = resolveOrigin(statement)
  const place = `${formatPath(file.path)}:${offsetToPosition(file, start).line + 1}`
  return joinSentences(
    `${adviseOnRoleSetup(`the ALTER KEYSPACE ${authKeyspaceName} at ${place}`)}.`,
    'Logins can fail until that repair has finished.',
  )
}

/** A new cluster has nothing that somebody once created by hand. */
function describeMissingStatements(cluster: Cluster): readonly Line[] {
  const { clients, keyspaces, nodes, schemas } = cluster
  const statements = schemas.flatMap(script => script.statements)
  const uncreated = unique(clients.flatMap(({ keyspace }) => knownValue(keyspace) ?? [])).filter(
    used => !keyspaces.some(({ name }) => name === used),
  )

  const needsRole = findLoginWorkload(cluster) && !statements.some(({ kind }) => kind === 'create-role')
  const needsGrant =
    nodes.some(node => knownValue(getClassSetting(node, 'authorizer')) === 'CassandraAuthorizer') &&
    !statements.some(({ span }) => getSpanText(span).slice(0, 5).toLowerCase() === 'grant')
  const actions = [
    uncreated.length > 0 && msg`CREATE KEYSPACE for ${uncreated}`,
    needsRole && 'CREATE ROLE (with LOGIN and a password)',
    needsGrant && 'GRANT (for the permissions of each role)',
  ].flatMap(action => action || [])
  return [
    actions.length > 0 &&
      `Your scripts lack what the clients need, so also run ${formatList(actions, actions.length)}.`,
  ]
}
