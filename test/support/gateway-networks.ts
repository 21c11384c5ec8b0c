/** Generates networks of site gateways and hubs, makes mistakes in their routes, and writes them in several layouts. */

import { createHash } from 'node:crypto'
import type { Finding } from '../../server/src/core/findings/finding.ts'
import { listFixes } from '../../server/src/core/findings/finding.ts'
import { removeByteOrderMark } from '../../server/src/core/source/file-encoding.ts'
import { applyEdits } from '../../server/src/core/source/text-edit.ts'
import { derivePublicKey } from '../../server/src/core/syntax/wireguard/keys.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'

/** Meshed site gateways, gateways behind a hub, nodes behind a hub, and one gateway beside nodes with tunnels. */
export const shapes = ['mesh', 'hub', 'star', 'mixed'] as const

export interface NetworkOptions {
  readonly shape: (typeof shapes)[number]
  readonly siteCount: number
  /** How AllowedIPs list a LAN. The default is its /24. */
  readonly style?: 'subnet' | 'hosts' | 'wide'
}

export interface Host {
  readonly name: string
  readonly site: string | undefined
  /** The last byte of the host's tunnel address and of its endpoint. */
  readonly id: number
  /** The address of a Cassandra node. */
  readonly address?: string
  /** The first three bytes of the host's LAN. */
  readonly lan?: string
  /** AllowedIPs by the name of the peer. A node behind a gateway has none. */
  readonly peers?: Map<string, string[]>
}

export type Files = ReadonlyMap<string, string>

export function createNetwork({ shape, siteCount, style = 'subnet' }: NetworkOptions): readonly Host[] {
  const hosts = ['east', 'west', 'north', 'south'].slice(0, siteCount).flatMap((site, index): Host[] => {
    const lan = `10.${index + 1}.0`
    const nodes = [11, 201].map((base, n) => ({ name: `${site}${n + 1}`, site, id: base + index }))
    if (shape === 'star' || (shape === 'mixed' && index > 0))
      return nodes.map(node => ({ ...node, address: `10.99.0.${node.id}`, peers: new Map() }))
    const gateway = { name: `gw-${site}`, site, id: index + 2, lan, peers: new Map() }
    return [gateway, ...nodes.map(node => ({ ...node, lan, address: `${lan}.${node.id}` }))]
  })
  const listLan = ({ lan }: Host): string[] => {
    if (lan === undefined) return []
    if (style !== 'hosts') return [`${lan}.0/${style === 'wide' ? 16 : 24}`]
    return hosts.filter(host => host.lan === lan && host.address).map(({ address }) => `${address}/32`)
  }
  const toPeer = (host: Host): [string, string[]] => [host.name, [`10.99.0.${host.id}/32`, ...listLan(host)]]
  const members = hosts.filter(({ peers }) => peers)
  const hasHub = shape === 'hub' || shape === 'star'
  for (const host of members) {
    const others = members.filter(other => other !== host)
    if (hasHub) host.peers!.set('hub', ['10.99.0.0/24', ...others.flatMap(listLan)])
    else for (const other of others) host.peers!.set(...toPeer(other))
  }
  return hasHub ? [...hosts, { name: 'hub', site: undefined, id: 1, peers: new Map(members.map(toPeer)) }] : hosts
}

/** Each changes the section of a host for a peer, and returns false if it does not apply there. */
export const mistakes = {
  missing: (host, peer) => replaceLastLan(host, peer, () => []),
  mistyped: (host, peer) => replaceLastLan(host, peer, prefix => [prefix.replace('10.', '10.5')]),
  narrow({ peers }, peer) {
    const prefixes = peers!.get(peer)!
    return !prefixes.at(-1)!.endsWith('/32') && prefixes.push(prefixes.pop()!.replace(/\d\d$/, '25')) > 0
  },
  'wrong-peer'(host, peer) {
    const other = [...host.peers!].find(([name]) => name !== peer)?.[1]
    const moved = host.peers!.get(peer)!.at(-1)!
    return other !== undefined && replaceLastLan(host, peer, () => []) && other.push(moved) > 0
  },
  'no-peer': ({ peers, address }, peer) =>
    (!address || peer.startsWith('gw-')) && peers!.size > 1 && peers!.delete(peer),
  'own-lan': ({ peers, lan }, peer) => lan !== undefined && peers!.get(peer)!.push(`${lan}.0/24`) > 0,
} satisfies Record<string, (host: Host, peer: string) => boolean>

function replaceLastLan({ peers }: Host, peer: string, replace: (prefix: string) => readonly string[]): boolean {
  const prefixes = peers!.get(peer)!
  return prefixes.length > 1 && prefixes.push(...replace(prefixes.pop()!)) > 0
}

export const findHost = (hosts: readonly Host[], name: string): Host => hosts.find(host => host.name === name)!

/** The Cassandra folder and the WireGuard file of a host. */
export const layouts = {
  site: ({ site = 'shared', name }) => [`${site}/${name}`, `${site}/${name}/wg0.conf`],
  etc: ({ name }) => [`${name}/etc/cassandra`, `${name}/etc/wireguard/wg0.conf`],
  flat: ({ name }) => [`cassandra/${name}`, `wireguard/${name}.conf`],
  vpn: ({ site, name }) => [`${site}/${name}`, `vpn/${name}/wg0.conf`],
} satisfies Record<string, (host: Host) => readonly [string, string]>

const createPrivateKey = (name: string): string => createHash('sha256').update(name).digest('base64')

export function writeNetwork(
  hosts: readonly Host[],
  layout: keyof typeof layouts = 'site',
  hasKeys = true,
): Map<string, string> {
  const nodes = hosts.filter(({ address }) => address)
  const factors = [...new Set(nodes.map(({ site }) => `'${site}': 2`))].join(', ')
  const files = new Map([
    ['foretell.yaml', 'cassandra: "5.0"\n'],
    ['schema.cql', `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`],
  ])
  for (const host of hosts) {
    const [folder, wireguard] = layouts[layout](host)
    if (host.peers) files.set(wireguard, formatWireGuard(hosts, host, hasKeys))
    if (!host.address) continue
    files.set(`${folder}/cassandra-rackdc.properties`, `dc=${host.site}\nrack=r${host.id}\n`)
    files.set(
      `${folder}/cassandra.yaml`,
      `cluster_name: shop
num_tokens: 16
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
listen_address: ${host.address}
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${nodes.map(({ address }) => address)}"
`,
    )
  }
  return files
}

function formatWireGuard(hosts: readonly Host[], { name, id, peers }: Host, hasKeys: boolean): string {
  const key = hasKeys
    ? `PrivateKey = ${createPrivateKey(name)}`
    : 'PostUp = wg set %i private-key /etc/wireguard/%i.key'
  const sections = [...peers!].map(
    ([peer, prefixes]) => `
[Peer]
PublicKey = ${derivePublicKey(createPrivateKey(peer))}
AllowedIPs = ${prefixes.join(', ')}
Endpoint = 192.0.2.${findHost(hosts, peer).id}:51820
PersistentKeepalive = 25
`,
  )
  return `[Interface]\n${key}\nAddress = 10.99.0.${id}/24\nListenPort = 51820\nMTU = 1420\n${sections.join('')}`
}

export function analyzeFiles(files: Files): Snapshot {
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: [...files].map(([path, text]) => removeByteOrderMark({ path, text })) })
  return workspace.snapshot()
}

export const listNetworkFindings = ({ findings }: Snapshot): readonly Finding[] =>
  findings.filter(
    ({ rule, severity }) => /^(?:mesh|reach|wireguard)\//.test(rule) && ['error', 'warning'].includes(severity),
  )

export function applyFirstFix(files: Files, finding: Pick<Finding, 'fixes'>): Files {
  const edits = listFixes(finding)[0]?.edits ?? []
  return new Map([...files].map(([path, text]) => [path, applyEdits({ path, text }, edits)]))
}

/** AllowedIPs by `HOST>PEER`. Undefined removes the section. */
export type RouteChanges = Readonly<Record<string, string | undefined>>

export function changeRoutes(hosts: readonly Host[], changes: RouteChanges): readonly Host[] {
  for (const [section, prefixes] of Object.entries(changes)) {
    const [host, peer] = section.split('>') as [string, string]
    if (prefixes === undefined) findHost(hosts, host).peers!.delete(peer)
    else findHost(hosts, host).peers!.set(peer, [prefixes])
  }
  return hosts
}

export const editFiles = (files: Files, update: (text: string, path: string) => string): Files =>
  new Map([...files].map(([path, text]) => [path, update(text, path)]))

/** Renames the folders of hosts. */
export const renameHosts = (files: Files, names: Readonly<Record<string, string>>): Files =>
  new Map(
    [...files].map(([path, text]) => [
      path
        .split('/')
        .map(part => names[part] ?? part)
        .join('/'),
      text,
    ]),
  )

export const listHeadlines = (files: Files): readonly string[] =>
  listNetworkFindings(analyzeFiles(files)).map(({ severity, headline }) => `${severity}: ${headline}`)
