/**
 * WireGuard files and commands that add new hosts to a full mesh, in which every host has a tunnel to every other host.
 * Keys are generated on the hosts, so the files contain placeholders to fill in.
 */

import { quoteShellWord } from '../../format/escape.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatIpAddress, type IpPrefix, parseIpAddress, parseIpPrefix } from '../../ip/ip-network.ts'
import type { Mesh, MeshInterface } from '../../model/mesh/mesh.ts'
import { formatNamedPeer, suggestPeerSection } from '../../model/mesh/mesh-queries.ts'
import { formatHostPlaceholder } from '../../model/mesh/placeholders.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { findPrivateKeyFile, getUsualKeyFile, hasInlineKey } from '../../rules/shared/tunnel-reload.ts'
import { knownValue } from '../../source/fact.ts'
import { applyEdits } from '../../source/text-edit.ts'
import type { PlanFileDrafts } from '../edits/file-drafts.ts'
import { getNewNodeFilePath, type NewNode } from '../edits/new-node-files.ts'
import { formatNodes } from '../output/name-lists.ts'
import type { NewHost, PlanClusterState, PlanStepAction } from '../procedure.ts'
import {
  buildTunnelSyncActions,
  describeDropIns,
  describeHandshakeCheck,
  formatEnableCommand,
  formatHosts,
  formatTunnelUnit,
  listRouteActions,
} from './sync-tunnels.ts'

/**
 * Returns the interfaces of the Cassandra nodes if each has a [Peer] section for every other one. Returns undefined for
 * any other mesh layout.
 */
export function findFullMeshInterfaces(mesh: Mesh | undefined): readonly MeshInterface[] | undefined {
  const interfaces = mesh?.interfaces.filter(({ node }) => node?.counted) ?? []
  const isFull = interfaces.every(
    iface => new Set(iface.peers.map(({ remote }) => remote)).size >= interfaces.length - 1,
  )
  return interfaces.length > 1 &&
    isFull &&
    interfaces.every(({ file }) => file.interface.headers.length > 0 && !file.managed)
    ? interfaces
    : undefined
}

export interface NewTunnels {
  readonly hosts: readonly NewNode[]
  /** The node whose WireGuard file is the model for the new ones. */
  readonly reference: Node
  /** The hosts run Cassandra. */
  readonly areNodes: boolean
}

/** Lists the interfaces that get a tunnel to the new hosts. A client that reaches every node needs the new ones too. */
function listFuturePeers(mesh: Mesh | undefined, { hosts, areNodes }: NewTunnels): readonly MeshInterface[] {
  const isOld = ({ host }: MeshInterface) => !hosts.some(({ name }) => name === host.name)
  const ofNodes = (mesh?.interfaces ?? []).filter(iface => iface.node?.counted && isOld(iface))
  const isClient = (iface: MeshInterface) =>
    isOld(iface) &&
    !iface.node?.counted &&
    !iface.file.managed &&
    ofNodes.every(other => iface.peers.some(({ remote }) => remote === other))
  return [...ofNodes, ...(areNodes ? (mesh?.interfaces.filter(isClient) ?? []) : [])]
}

/** Writes the WireGuard file of each new host, and adds a [Peer] section for it to the file of each of its peers. */
export function draftNewNodeTunnels(drafts: PlanFileDrafts, state: PlanClusterState, tunnels: NewTunnels): void {
  const { reference, hosts: newNodes } = tunnels
  const { mesh } = state.cluster
  if (!mesh) return

  // Hosts whose keys are not filled in yet may form a separate mesh.
  const existingAddresses = new Set(
    state.snapshot.meshes.flatMap(({ interfaces }) =>
      interfaces.flatMap(iface => iface.addresses.map(entry => formatIpAddress(entry.address))),
    ),
  )
  const hosts = newNodes.filter(({ address }) => !existingAddresses.has(address))
  const interfaces = listFuturePeers(mesh, { ...tunnels, hosts })
  const iface = interfaces.find(({ node }) => node?.name === reference.name)
  if (!iface || hosts.length === 0) return

  const typed = new Map(hosts.map(host => [host, findTypedInterface(state, host.name)]))
  const hasOwnKey = ({ publicKey }: MeshInterface) => interfaces.every(other => other.publicKey !== publicKey)
  const peerSections = new Map(
    [...typed].map(([host, own]) => {
      const port = knownValue((own ?? iface).file.interface.listenPort)
      return [host, buildPeerSection(host, { port, ...(own?.publicKey && hasOwnKey(own) && { key: own.publicKey }) })]
    }),
  )

  for (const [host, own] of typed) {
    const isListed = (address: string) =>
      own?.peers.some(({ section }) => section.allowedIps.some(prefix => formatIpAddress(prefix) === address))
    const peerLines = [
      ...interfaces
        .filter(({ addresses }) => !addresses.some(({ address }) => isListed(formatIpAddress(address))))
        .flatMap(other => suggestPeerSection(mesh, other) ?? []),
      ...hosts.flatMap(other => (other === host || isListed(other.address) ? [] : peerSections.get(other)!)),
    ]
    const start = own ? finishCopy(own, host, hasOwnKey(own)) : buildInterfaceSection(iface, reference, host)
    const path = own?.file.file.path ?? getNewNodeFilePath(iface.file.file.path, reference, host)
    drafts.write(path, start + peerLines.map(line => `${line}\n`).join(''))
  }

  for (const { file } of interfaces) {
    const text = drafts.read(file.file.path)
    const added = [...peerSections.values()].flat().join('\n')
    drafts.write(file.file.path, `${text}${text.endsWith('\n') ? '' : '\n'}${added}\n`)
  }
}

const findTypedInterface = ({ typed }: PlanClusterState, name: string): MeshInterface | undefined =>
  typed?.snapshot.meshes.flatMap(({ interfaces }) => interfaces).find(({ node, host }) => (node ?? host).name === name)

/** Returns the user's file of a new host. A private key that another host has too gives way to a placeholder. */
function finishCopy({ file, publicKey }: MeshInterface, host: NewNode, hasOwnKey: boolean): string {
  const span = file.settings.findLast(({ key }) => key === 'PrivateKey')?.valueSpan
  const isCopied = span && publicKey !== undefined && !hasOwnKey
  const text = applyEdits(
    file.file,
    isCopied ? [{ span, newText: formatHostPlaceholder(host.name, 'PRIVATE_KEY') }] : [],
  )
  return text.endsWith('\n') ? text : `${text}\n`
}

export const defaultListenPort = 51820

interface PeerOptions {
  readonly port?: number | undefined
  readonly key?: string
  /** The networks behind the host. */
  readonly routes?: readonly IpPrefix[]
}

/** Builds the [Peer] section for a new host, with placeholders for the values that are not known yet. */
export function buildPeerSection({ name, address, endpoint }: NewHost, options: PeerOptions): readonly string[] {
  const { port, key = formatHostPlaceholder(name, 'PUBLIC_KEY'), routes = [] } = options
  const given = endpoint ?? formatHostPlaceholder(name, 'ENDPOINT')
  const endpointHost = parseIpAddress(given)?.family === 6 ? `[${given}]` : given
  const hasPort = endpointHost.lastIndexOf(':') > endpointHost.lastIndexOf(']')
  return formatNamedPeer(name, {
    key,
    endpoint: hasPort ? endpointHost : `${endpointHost}:${port || defaultListenPort}`,
    routes: [parseIpPrefix(address) ?? [], routes].flat(),
  })
}

/**
 * Copies the [Interface] section of the reference host, with the names and address of the new host and a placeholder
 * for the private key.
 */
function buildInterfaceSection({ file, addresses }: MeshInterface, reference: Node, host: NewNode): string {
  const { text } = file.file
  const end = file.peers[0]?.header.start ?? text.length
  const start = file.interface.headers[0]!.start
  const referenceName = reference.name.slice(reference.name.lastIndexOf('/') + 1)
  const written = addresses.flatMap(({ entry }) => (entry ? [entry.text.replace(/\/\d+$/, '')] : []))
  const datacenter = getNodeDatacenter(reference)
  const lines = text.slice(start, end).split('\n')
  // The comments at the end are about the first peer.
  return `${lines
    .slice(0, lines.findLastIndex(line => !/^\s*(?:#|$)/.test(line)) + 1)
    .map(line => {
      if (/^\s*PrivateKey\s*=/i.test(line)) return `PrivateKey = ${formatHostPlaceholder(host.name, 'PRIVATE_KEY')}`
      const replacements = new Map([
        [referenceName, host.name],
        [datacenter, host.datacenter],
        ...written.map(address => [address, host.address] as const),
      ])
      return line.replace(/[^\s/,#]+/g, word => replacements.get(word) ?? word)
    })
    .join('\n')
    .trimEnd()}\n`
}

export const everyExistingHost = 'each existing host'

/**
 * Builds the commands that generate the keys and load the files on every host, without interrupting existing tunnels.
 */
export function buildTunnelCommands({ cluster }: PlanClusterState, tunnels: NewTunnels): readonly PlanStepAction[] {
  const { reference, hosts } = tunnels
  const peers = listFuturePeers(cluster.mesh, tunnels)
  const iface = peers.find(({ node }) => node?.name === reference.name)
  if (!iface) return []

  const others = cluster.mesh!.interfaces.filter(({ host }) => !hosts.some(other => other.name === host.name))
  return [
    buildKeyAction(iface, hosts, false),
    {
      kind: 'do',
      instruction: `Deploy the WireGuard files to /etc/wireguard, with mode 0600. ${describeDropIns(iface, tunnels.areNodes)}`,
    },
    ...buildTunnelSyncActions(peers, peers.length === others.length ? everyExistingHost : formatHosts(peers)),
    ...hosts.flatMap(({ address }) => listRouteActions(peers, address)),
    buildEnableAction(iface, hosts),
  ]
}

type Hosts = readonly { readonly name: string }[]

/** `iface` is that of a new host, or its model. If the key `isTyped`, the files of the peers have it already. */
export function buildKeyAction(iface: MeshInterface, hosts: Hosts, isTyped: boolean): PlanStepAction {
  const on = formatNodes(hosts, 'host')
  const keyFile = quoteShellWord(findPrivateKeyFile(iface) ?? getUsualKeyFile(iface.interfaceName))
  return {
    kind: 'run',
    on,
    // A second run must not replace a key that the peers already have.
    command: `[ -s ${keyFile} ] || (umask 077; wg genkey > ${keyFile}); wg pubkey < ${keyFile}`,
    verify: isTyped
      ? 'It prints the public key that your files have. If not, correct them first.'
      : joinSentences(
          "It prints the public key. Before you deploy the files, it must be the host's PublicKey in those of its peers.",
          hasInlineKey(iface) &&
            `The private key is in ${keyFile}, and must be the PrivateKey in the host's own file. Do not commit it unencrypted.`,
        ),
    undo: `On ${on}, delete ${keyFile}, unless it existed before this plan.`,
  }
}

export function buildEnableAction({ interfaceName }: MeshInterface, hosts: Hosts): PlanStepAction {
  const on = formatNodes(hosts, 'host')
  return {
    kind: 'run',
    on,
    command: formatEnableCommand(interfaceName),
    verify: describeHandshakeCheck(interfaceName),
    retry: `On a host without systemd, run ${code(`wg-quick up ${quoteShellWord(interfaceName)}`)}, now and at every boot.`,
    undo: `On ${on}, run ${code(`systemctl disable --now ${formatTunnelUnit(interfaceName)}`)}.`,
  }
}
