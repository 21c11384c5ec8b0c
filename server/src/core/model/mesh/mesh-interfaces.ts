/**
 * Turns WireGuard files into interfaces and groups them into hosts: the node that owns each interface, its addresses,
 * and the name of its host.
 */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import {
  getAddressWidth,
  type IpAddress,
  type IpPrefix,
  normalizeIpAddress,
  parseIpAddress,
  parseIpPrefix,
  toIpPrefix,
} from '../../ip/ip-network.ts'
import { getRenderedFileHost, type RenderedFileHost } from '../../source/rendered-file.ts'
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import { findPublicKey } from '../../syntax/wireguard/keys.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/syntax-tree.ts'
import type { Node } from '../node/node.ts'
import { getHostFolder } from '../node/node-draft.ts'
import type { InterfaceAddress, MeshHost, MeshInterface, MeshPeer } from './mesh.ts'

/** An interface while its mesh is being built. Afterward it is read-only. */
export interface MeshInterfaceDraft extends MeshInterface {
  host: MeshHost
  peers: readonly MeshPeer[]
  readonly underlayAddresses: Set<string>
}

/** Returns the name of an interface. wg-quick takes it from the file: `wg0` for `hosts/db1/wg0.conf.j2`. */
export function getInterfaceName({ file, managed }: ParsedWireGuard): string {
  return managed?.name ?? baseName(file.path).split(/\.conf/i, 1)[0]!
}

/** Returns the inventory host that the file of an interface is rendered for. */
export const getInventoryHost = ({ file }: Pick<MeshInterface, 'file'>): RenderedFileHost | undefined =>
  getRenderedFileHost(file.file)

/** Lists the files that configure an interface. */
export function listInterfaceSources({ file, managed }: ParsedWireGuard): readonly SourceFile[] {
  return managed?.files ?? [file]
}

const placeholderHost: MeshHost = { kind: 'host', name: '', node: undefined, interfaces: [] }

/**
 * Creates one interface for each file, in path order. Templates represent an unknown number of hosts and are skipped.
 */
export function createInterfaceDrafts(files: readonly ParsedWireGuard[], nodes: readonly Node[]): MeshInterfaceDraft[] {
  const owners = new Map<ParsedWireGuard, Node>()
  for (const node of nodes) for (const file of node.wireguard) if (!owners.has(file)) owners.set(file, node)
  return files
    .filter(file => !file.template)
    .map(file => {
      const node = owners.get(file)
      const header = file.interface.headers[0] ?? file.peers[0]?.header ?? createSpan(file.file, 0, 0)
      return {
        file,
        node,
        host: placeholderHost,
        interfaceName: getInterfaceName(file),
        publicKey: findPublicKey(file),
        addresses: getInterfaceAddresses(file),
        peers: [],
        underlayAddresses: new Set(listOwnAddresses({ file, node })),
        span: header,
      }
    })
    .sort((a, b) => compareAscending(a.file.file.path, b.file.file.path))
}

/** Lists the addresses that a host's own configuration gives it, regardless of the endpoints that its peers use. */
export function listOwnAddresses({ file, node }: Pick<MeshInterface, 'file' | 'node'>): readonly string[] {
  const inventoryAddress = normalizeIpAddress(getInventoryHost({ file })?.address ?? '')
  return [
    ...(node?.knownAddresses ?? (inventoryAddress ? [inventoryAddress] : [])),
    ...listAddressesMentionedInHooks(file),
  ]
}

/** Returns the addresses of an interface: those in Address, and those that hooks add with ip(8). Memoized by file. */
export const getInterfaceAddresses: (file: ParsedWireGuard) => readonly InterfaceAddress[] = memoize(file => {
  const configured = file.interface.addresses.map(address => ({
    address: unmapIpv4(address),
    network: toIpPrefix(address, address.length),
    entry: address,
    span: address.span,
  }))
  const added = listHookAddresses(file).filter(({ device }) => device === getInterfaceName(file))
  return [...configured, ...added.map(({ device: _, ...address }) => address)]
})

/** Converts an IPv4-mapped IPv6 address to IPv4, as the rest of the code does. */
function unmapIpv4({ family, bits }: IpAddress): IpAddress {
  return family === 6 && bits >> 32n === 0xffffn ? { family: 4, bits: bits & 0xffffffffn } : { family, bits }
}

const addAddressPattern = /\bip\s+(?:-[46]\s+)?a(?:ddr(?:ess)?)?\s+(?:add|replace)\s+([^;&|]{1,200})/g

interface HookAddress extends InterfaceAddress {
  readonly device: string
}

/** Lists the addresses that hooks add with ip(8), to any device. */
export function listHookAddresses(file: ParsedWireGuard): readonly HookAddress[] {
  return file.interface.hooks
    .filter(({ key }) => key === 'PostUp' || key === 'PreUp')
    .flatMap(({ command, setting }) =>
      [...command.matchAll(addAddressPattern)].flatMap(match =>
        parseAddressArguments(match[1]!.split(/\s+/), getInterfaceName(file), setting.valueSpan),
      ),
    )
}

/** Parses the arguments after `ip address add`. */
function parseAddressArguments(args: readonly string[], interfaceName: string, span: Span): readonly HookAddress[] {
  const named = args.includes('dev') ? (args[args.indexOf('dev') + 1] ?? '') : '%i'
  const device = named === '%i' ? interfaceName : named
  return args.flatMap((arg, index) => {
    const network = args[index - 1] === 'peer' ? undefined : parseIpPrefix(arg)
    const address = network && parseIpAddress(arg.split('/', 1)[0]!)
    return network && address ? [{ address, network, entry: undefined, span, device }] : []
  })
}

function listAddressesMentionedInHooks(file: ParsedWireGuard): string[] {
  const addresses: string[] = []
  for (const hook of file.interface.hooks)
    for (const match of hook.command.matchAll(
      /(?<![\w.:/-])(?:\d{1,3}(?:\.\d{1,3}){3}|[0-9a-f]{0,4}(?::[0-9a-f]{0,4}){2,7})(?![\w.:/-])/gi,
    )) {
      const address = normalizeIpAddress(match[0])
      if (address !== undefined) addresses.push(address)
    }
  return addresses
}

/**
 * Checks whether the hosts of a mesh can share a network: it is neither a single address nor link-local. Two hosts can
 * share a /31 or a /127 (RFC 3021, RFC 6164).
 */
export function isShareableSubnet(network: IpPrefix): boolean {
  return (
    network.length < getAddressWidth(network.family) &&
    network.length > 0 &&
    !(network.family === 6 && network.bits >> 118n === 0x3fan)
  )
}

const interfaceNamePattern = /^wg(?:\d+|[-_.].*|)$/i

/** Checks whether the folder of a file stands for its host, as opposed to holding one file for each host. */
export const isInHostFolder = ({ file: { managed }, interfaceName }: MeshInterface): boolean =>
  managed ? !managed.hasNamesakes : interfaceNamePattern.test(interfaceName)

type InterfaceTest = (a: MeshInterfaceDraft, b: MeshInterfaceDraft) => boolean

/**
 * Groups interfaces into hosts. The interfaces of a node are one host, and so are interfaces named `wg…` in one folder,
 * unless two of them `arePeers`. Every other interface is a host of its own, unless an `etc/wireguard` folder has
 * several with one key, which all `areSeparate`.
 */
export function groupInterfacesIntoHosts(
  interfaces: readonly MeshInterfaceDraft[],
  arePeers: InterfaceTest,
  areSeparate: InterfaceTest,
): MeshHost[] {
  const getFolder = ({ file }: MeshInterface): string => dirName(file.file.path)
  const isAnyPair = (all: readonly MeshInterfaceDraft[], test: InterfaceTest): boolean =>
    all.some((a, i) => all.some((b, j) => j > i && test(a, b)))
  const declared = interfaces.filter(iface => iface.node ?? getInventoryHost(iface))
  const others = interfaces.filter(iface => !declared.includes(iface))
  const owners = new Map<MeshInterface, unknown>(
    declared.map(iface => [iface, iface.node ?? `host ${getFolder(iface)}`]),
  )

  const inFolder = others.filter(isInHostFolder)
  for (const [folder, siblings] of groupBy(inFolder, getFolder))
    if (!isAnyPair(siblings, arePeers)) for (const iface of siblings) owners.set(iface, `folder ${folder}`)

  const installed = others.filter(iface => iface.publicKey && /(?:^|\/)etc\/wireguard$/.test(getFolder(iface)))
  for (const [key, twins] of groupBy(installed, iface => `${iface.publicKey} ${getFolder(iface)}`)) {
    if (twins.length < 2 || isAnyPair(twins, (a, b) => !areSeparate(a, b))) continue
    const owner = twins.map(iface => owners.get(iface)).find(Boolean) ?? key
    for (const iface of twins) owners.set(iface, owner)
  }

  const isNamedByFolder = (iface: MeshInterfaceDraft): boolean =>
    owners.has(iface) && !getInventoryHost(iface) && getHostFolder(iface.file.file.path) !== ''
  const groups = groupBy(
    [...interfaces.filter(iface => !inFolder.includes(iface)), ...inFolder],
    iface => owners.get(iface) ?? iface,
  )
  const namedGroups = [...groups.values()].map(group => ({
    group,
    name: chooseHostName(group, isNamedByFolder(group[0]!)),
  }))
  return namedGroups.map(({ group, name }) => {
    const isDuplicate = namedGroups.filter(other => other.name === name).length > 1
    const host: MeshHost = {
      kind: 'host',
      name: isDuplicate ? `${name} (${group[0]!.file.file.path})` : name,
      node: group[0]!.node,
      interfaces: group,
    }
    for (const iface of group) iface.host = host
    return host
  })
}

function chooseHostName(interfaces: readonly MeshInterfaceDraft[], useFolderName: boolean): string {
  const first = interfaces[0]!
  return !first.node && useFolderName ? baseName(getHostFolder(first.file.file.path)) : getHostNameFromFile(first)
}

/** Returns the node's name, or else the file name without the interface prefix: `wg-db1.conf` belongs to `db1`. */
function getHostNameFromFile({ node, interfaceName, file }: MeshInterface): string {
  const declared = node ?? getInventoryHost({ file })
  if (declared) return declared.name
  const name = file.managed ? baseName(file.file.path).replace(/^\d{1,3}-|\.(?:netdev|ya?ml)$/g, '') : interfaceName
  const stem = name.replace(/^wg\d*[-_.]|[-_.]wg\d*$/i, '')
  return stem === '' ? interfaceName : stem
}

/**
 * Returns the name that a comment or an endpoint would use for the host of an interface. It is available before hosts
 * are grouped.
 */
export function getInterfaceHostAlias(iface: MeshInterface): string {
  const folder = baseName(getHostFolder(iface.file.file.path))
  return !iface.node && !getInventoryHost(iface) && folder !== '' && isInHostFolder(iface)
    ? folder
    : getHostNameFromFile(iface)
}
