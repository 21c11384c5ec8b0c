/** Reads a WireGuard tunnel of netplan. One invalid value makes netplan reject the configuration of the whole host. */
import { parseIpAddress } from '../../ip/ip-network.ts'
import { absent, type Fact, unknown } from '../../source/fact.ts'
import { notAnalyzedAt } from '../../source/not-analyzed.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { createSpan, getSpanText, type Span, trimSpanEnd } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import { isPlaceholderValue } from '../wireguard/line-parser.ts'
import { extractPeerName } from '../wireguard/peer-name.ts'
import { createWireGuardPeerBuilder, type PeerBuilder } from '../wireguard/section-builders.ts'
import type { ManagedIssue, WireGuardPrefix, WireGuardSecretLocation } from '../wireguard/syntax-tree.ts'
import { isWireGuardKey } from '../wireguard/value-parsers.ts'
import { findYamlEntry, type YamlEntry, type YamlMapping, type YamlNode, type YamlScalar } from '../yaml/yaml-tree.ts'
import {
  type Assignment,
  addDefaultRoute,
  addRoute,
  addSetting,
  addUnknownRoutes,
  createManagedDraft,
  type ManagedInterfaceDraft,
  onHost,
  parsePrefix,
  parseUnsigned,
  policyRoutingReason,
  readEndpoint,
  readPublicKey,
  readSecret,
  readValue,
} from './managed-interface.ts'
import {
  findBlockEnd,
  findChild,
  findText,
  isWireGuardTunnel,
  type NetplanTunnel,
  parseNetplanYaml,
} from './netplan-tree.ts'

const tunnelKeys =
  'mode nameservers key keys port mark mtu addresses routes routing-policy gateway4 gateway6 peers'.split(' ')
/** Keys that change neither the addresses nor the routes of a tunnel. */
const irrelevantKeyPattern =
  /^(?:mode|renderer|nameservers|optional(?:-addresses)?|link-local|dhcp[46](?:-overrides)?|accept-ra|critical|ignore-carrier|ipv6-(?:privacy|mtu)|local|remote|ttl|networkmanager)$/
const peerKeys = ['keys', 'allowed-ips', 'endpoint', 'keepalive']
/** The names that other tools have for the keys of netplan, in lower case and without separators. */
const keysByAlias: ReadonlyMap<string, string> = new Map(
  Object.entries({
    listenport: 'port',
    privatekey: 'key',
    address: 'addresses',
    fwmark: 'mark',
    allowedips: 'allowed-ips',
    persistentkeepalive: 'keepalive',
    publickey: 'keys.public',
    presharedkey: 'keys.shared',
    gateway: 'via',
    nexthop: 'via',
    destination: 'to',
  }),
)

type ValueTest = (text: string) => boolean

/** netplan does not check the prefix length of a route. */
const findFamily = (text: string) => parseIpAddress(text.split('/', 1)[0]!)?.family
const isAddress: ValueTest = text => findFamily(text) !== undefined
const isNumber: ValueTest = text => /^\+?\d*$/.test(text) && Number(text) < 2 ** 32
const isOneOf =
  (words: string): ValueTest =>
  text =>
    words.split(' ').includes(text.toLowerCase())

/** The keys of a mapping, each with a test of its value if that is a scalar. */
type KeyTable = ReadonlyMap<string, ValueTest | undefined>
const withTest = (keys: string, test?: ValueTest) => keys.split(' ').map(key => [key, test] as const)

const routeKeys: KeyTable = new Map([
  ['to', text => text === 'default' || isAddress(text)],
  ['on-link', isOneOf('true on yes y false off no n')],
  ['scope', isOneOf('global link host')],
  ['type', isOneOf('unicast anycast blackhole broadcast local multicast nat prohibit throw unreachable xresolve')],
  ...withTest('via from', isAddress),
  ...withTest('table metric mtu congestion-window advertised-receive-window advertised-mss', isNumber),
])
const networkKeys: KeyTable = new Map([
  ['version', text => Number.parseInt(text, 10) === 2],
  ...withTest('renderer bonds bridges ethernets tunnels vlans vrfs wifis modems openvswitch'),
  ...withTest('dummy-devices virtual-ethernets nm-devices'),
])

/** `definitions` are those of one tunnel, in the order of their files. `main` is the one that has the mode. */
export function readNetplanTunnel(main: NetplanTunnel, definitions: readonly NetplanTunnel[]): ManagedInterfaceDraft {
  const draft = createManagedDraft('netplan', main.id.text, main.id.span)
  draft.files.push(...definitions.flatMap(other => (other === main ? [] : other.id.span.file)))
  for (const { body, id } of definitions) {
    for (const entry of body.entries) applyTunnelEntry(draft, entry)
    checkTunnel(draft, body)
    const network = findChild(parseNetplanYaml(id.span.file).root, 'network')
    if (network?.kind === 'mapping') checkEntries(draft, network, networkKeys)
    const vrfs = findChild(network, 'vrfs')
    if (vrfs) addUnknownRoutes(draft, vrfs.span, policyRoutingReason)
  }
  for (const { length, span } of draft.iface.addresses) if (length === 0) reject(draft, 'value', span, 'addresses')
  const secondPeers = definitions.flatMap(({ body }) => findYamlEntry(body, 'peers') ?? [])[1]
  if (secondPeers) {
    draft.linesMayBeElsewhere = true
    const reason = 'Another file also lists peers for this tunnel. Foretell does not know which of them netplan keeps.'
    draft.notAnalyzed.push(notAnalyzedAt(secondPeers.span, reason, ['network']))
  }
  const routes = findYamlEntry(main.body, 'routes')
  const end = findBlockEnd(routes ? routes.value : main.body)
  draft.routeInsertion = end && { ...end, needsKey: !routes }
  return draft
}

function reject(draft: ManagedInterfaceDraft, kind: ManagedIssue['kind'], span: Span, word: string): undefined {
  draft.issues.push({ kind, span, ignores: 'configuration', word })
}

function toAssignment(key: YamlScalar, { text, span, style }: YamlScalar): Assignment {
  const isQuoted = style === 'single-quoted' || style === 'double-quoted'
  const valueSpan = isQuoted ? createSpan(span.file, span.start + 1, span.end - 1) : span
  return { key: key.text, keySpan: key.span, value: text, valueSpan }
}

/** Reads a scalar value. `read` returns undefined for a text that netplan rejects. */
function readScalar<T>(
  draft: ManagedInterfaceDraft,
  { key, value }: YamlEntry,
  read: (assignment: Assignment) => Fact<T> | undefined,
): Fact<T> {
  const isTemplate = value !== undefined && /^(?:\{\{|\$\{)/.test(getSpanText(value.span))
  if (value?.kind !== 'scalar' && isTemplate) return unknown('the value is a placeholder', value.span)
  const fact = value?.kind === 'scalar' ? read(toAssignment(key, value)) : undefined
  return fact ?? reject(draft, 'value', (value ?? key).span, key.text) ?? unknown('netplan rejects the value', key.span)
}

/** Returns the items of a list, or undefined if they are unknown. */
function readList(draft: ManagedInterfaceDraft, { key, value }: YamlEntry): readonly YamlNode[] | undefined {
  if (value?.kind === 'sequence') return value.items.filter(item => item !== undefined)
  if (!value || !isPlaceholderValue(getSpanText(value.span))) reject(draft, 'not-a-list', key.span, key.text)
  return undefined
}

function checkTunnel(draft: ManagedInterfaceDraft, body: YamlMapping): void {
  const [mode, nameservers] = [findChild(body, 'mode'), findYamlEntry(body, 'nameservers')]
  if (mode?.kind === 'scalar' && mode.text !== 'wireguard' && isWireGuardTunnel({ body }))
    reject(draft, 'value', mode.span, 'mode')
  if (nameservers?.value?.kind === 'sequence') reject(draft, 'value', nameservers.key.span, 'nameservers')
}

/**
 * Applies one key of a tunnel. A port above 65535 passes netplan's own check, and systemd-networkd then ignores it. A
 * list that cannot be read in full is noted as incomplete, so that no rule reports an address or a peer as missing.
 */
function applyTunnelEntry(draft: ManagedInterfaceDraft, entry: YamlEntry): void {
  const { iface } = draft
  const { key, value } = entry
  const readNumber = (name: 'ListenPort' | 'FwMark' | 'MTU') =>
    readScalar(draft, entry, assignment => {
      addSetting(iface, name, assignment)
      // The documentation allows `auto`, although some versions reject it.
      if (name === 'ListenPort' && assignment.value === 'auto') return absent
      const number = readValue(assignment, text => parseUnsigned(text, 2 ** 32 - 1))
      return number?.kind === 'known' && number.value === 0 ? absent : number
    })

  switch (key.text) {
    case 'key':
    case 'keys':
      applyPrivateKey(draft, entry)
      return
    case 'port':
      iface.listenPort = readNumber('ListenPort')
      if (iface.listenPort.kind !== 'known' || iface.listenPort.value <= 65535) return
      draft.issues.push({ kind: 'value', span: value!.span, ignores: 'line', word: 'port' })
      iface.listenPort = unknown('systemd-networkd ignores the value', value!.span)
      return
    case 'mark':
      iface.fwMark = readNumber('FwMark')
      return
    case 'mtu':
      iface.mtu = readNumber('MTU')
      return
    case 'addresses': {
      const { prefixes, isComplete } = readPrefixes(draft, entry, assignment =>
        addSetting(iface, 'Address', assignment),
      )
      iface.addresses.push(...prefixes)
      iface.addressesUnknown ||= !isComplete
      return
    }
    case 'routes': {
      const routes = readList(draft, entry)
      draft.hasUnknownRoutes ||= !routes
      for (const route of routes ?? []) applyRoute(draft, route)
      return
    }
    case 'gateway4':
    case 'gateway6':
      addDefaultRoute(draft, findText(value) ?? '', key.span)
      return
    case 'routing-policy':
      addUnknownRoutes(draft, key.span, policyRoutingReason)
      return
    case 'peers': {
      const peers = readList(draft, entry)
      draft.linesMayBeElsewhere ||= !peers?.every(({ kind }) => kind === 'mapping')
      for (const peer of peers ?? []) if (peer.kind === 'mapping') addPeer(draft, peer)
      return
    }
    default:
      if (!irrelevantKeyPattern.test(key.text)) checkUnknownKey(draft, key, tunnelKeys)
  }
}

/** The value is the key itself, or a mapping that has it. */
function applyPrivateKey(draft: ManagedInterfaceDraft, entry: YamlEntry): void {
  const { value } = entry
  const isMapping = value?.kind === 'mapping' && !getSpanText(value.span).startsWith('{{')
  const keyEntry = isMapping ? findYamlEntry(value, 'private') : entry
  if (keyEntry) draft.iface.privateKey = readKey(draft, keyEntry, key => addSetting(draft.iface, 'PrivateKey', key))
}

/** Newer versions may have more keys, so only a key that resembles a known one is certain to be rejected. */
function checkUnknownKey(draft: ManagedInterfaceDraft, { text, span }: YamlScalar, keys: readonly string[]): void {
  const alias = keysByAlias.get(text.toLowerCase().replace(/[-_]/g, ''))
  const suggestion = alias && routeKeys.has(alias) === keys.includes('via') ? alias : findClosestName(text, keys)
  if (suggestion === undefined)
    draft.notAnalyzed.push(notAnalyzedAt(span, 'Foretell does not know this key of netplan.', ['network']))
  else
    draft.issues.push({
      kind: 'key',
      span,
      ignores: 'configuration',
      word: text,
      ...(suggestion !== text && { suggestion }),
    })
}

function checkEntries(draft: ManagedInterfaceDraft, { entries }: YamlMapping, keys: KeyTable): void {
  for (const entry of entries) {
    const test = keys.get(entry.key.text)
    if (test) readScalar(draft, entry, assignment => readValue(assignment, text => test(text) || undefined))
    else if (!keys.has(entry.key.text)) checkUnknownKey(draft, entry.key, [...keys.keys()])
  }
}

/** A key is either in base64, or the absolute path of a file. */
function readKey(
  draft: ManagedInterfaceDraft,
  entry: YamlEntry,
  record: (assignment: Assignment) => void,
): Fact<WireGuardSecretLocation> {
  return readScalar(draft, entry, assignment => {
    const { value, valueSpan } = assignment
    if (value.startsWith('/') && !isWireGuardKey(value)) return onHost(assignment)
    record(assignment)
    return getSpanText(valueSpan) === value ? readSecret(assignment) : unknown('the key has escapes', valueSpan)
  })
}

function readPrefixes(draft: ManagedInterfaceDraft, entry: YamlEntry, record: (assignment: Assignment) => void) {
  const items = readList(draft, entry)
  const prefixes: WireGuardPrefix[] = []
  for (const item of items ?? []) {
    // An address with options is a mapping with one key.
    const scalar = item.kind === 'mapping' ? item.entries[0]?.key : item
    if (scalar?.kind !== 'scalar') continue
    const assignment = toAssignment(entry.key, scalar)
    record(assignment)
    const prefix = parsePrefix(assignment.value, assignment.valueSpan)
    if (prefix?.hasLength) prefixes.push(prefix)
    else if (!isPlaceholderValue(getSpanText(item.span)))
      reject(draft, prefix ? 'no-length' : 'value', assignment.valueSpan, entry.key.text)
  }
  return { prefixes, isComplete: prefixes.length === items?.length }
}

function checkRoute(draft: ManagedInterfaceDraft, route: YamlNode): undefined {
  if (containsPlaceholder(getSpanText(route.span).split(':', 1)[0]!)) return
  if (route.kind !== 'mapping') return reject(draft, 'value', route.span, 'routes')
  const problemCount = draft.issues.length + draft.notAnalyzed.length
  checkEntries(draft, route, routeKeys)
  // A misspelled key may be the one that is missing.
  if (draft.issues.length + draft.notAnalyzed.length > problemCount) return
  const [type, scope] = ['type', 'scope'].map(key => findText(route, key)?.toLowerCase())
  const required = scope === 'global' && (type ?? 'unicast') === 'unicast' ? ['to', 'via'] : ['to']
  const missing = required.find(key => !findYamlEntry(route, key))
  if (missing) reject(draft, 'incomplete-route', (route.entries[0]?.key ?? route).span, missing)
  const families = ['to', 'via', 'from'].flatMap(key => findFamily(findText(route, key) ?? '') ?? [])
  if (new Set(families).size > 1) reject(draft, 'mixed-families', trimSpanEnd(route.span), 'routes')
}

function applyRoute(draft: ManagedInterfaceDraft, route: YamlNode): void {
  checkRoute(draft, route)
  const [to = '', via = '', table = '254', type = 'unicast'] = ['to', 'via', 'table', 'type'].map(key =>
    findText(route, key),
  )
  if (type.toLowerCase() !== 'unicast') return
  const span = (findChild(route, 'to') ?? route).span
  const prefix = parsePrefix(to, span)
  if (table !== '254') addUnknownRoutes(draft, span, policyRoutingReason)
  else if (to === 'default') addDefaultRoute(draft, via, span)
  else if (prefix) addRoute(draft, prefix)
  else addUnknownRoutes(draft, span, 'The destination of this route is not an address that Foretell can read.')
}

function addPeer(draft: ManagedInterfaceDraft, mapping: YamlMapping): void {
  const header = mapping.entries[0]?.key.span ?? mapping.span
  const peer = createWireGuardPeerBuilder(header, findPeerName(header))
  const issueCount = draft.issues.length
  for (const entry of mapping.entries) applyPeerEntry(draft, peer, entry)
  peer.end = trimSpanEnd(mapping.span).end
  if (peer.publicKey.kind === 'absent' && draft.issues.length === issueCount)
    reject(draft, 'no-public-key', header, 'keys.public')
  // A misspelled key may be the one that is missing.
  peer.allowedIpsUnknown ||= peer.allowedIps.length === 0 && draft.issues.length > issueCount
  draft.peers.push(peer)
}

/** Finds a name in a comment on the first line of a peer, or on the line above. */
function findPeerName({ file: { text }, start }: Span): string | undefined {
  const lineStart = text.lastIndexOf('\n', start) + 1
  const above = text.slice(text.lastIndexOf('\n', lineStart - 2) + 1, lineStart).trim()
  const line = text.slice(start, start + 200).split('\n', 1)[0]!
  const comment = line.includes(' #') ? line.slice(line.indexOf(' #')) : above
  return comment.trimStart().startsWith('#') ? extractPeerName(comment.slice(0, 200)) : undefined
}

function applyPeerEntry(draft: ManagedInterfaceDraft, peer: PeerBuilder, entry: YamlEntry): void {
  const { key, value } = entry

  switch (key.text) {
    case 'keys':
      for (const keyEntry of value?.kind === 'mapping' ? value.entries : []) applyPeerKey(draft, peer, keyEntry)
      return
    case 'endpoint':
      if (!value || findText(value) === '') return
      peer.endpoint = readScalar(draft, entry, assignment => {
        // netplan accepts more than systemd-networkd does, such as an IPv6 address without brackets.
        const isAccepted = /^[\w.:[\]-]{1,300}:\d{1,4}$|^[\w.:[\]-]{1,300}:[0-5]\d{4}$/.test(assignment.value)
        const endpoint = readEndpoint(addSetting(peer, 'Endpoint', assignment))
        if (endpoint || !isAccepted) return endpoint
        draft.notAnalyzed.push(
          notAnalyzedAt(assignment.valueSpan, 'Foretell cannot interpret this endpoint.', ['network']),
        )
        return unknown('the endpoint is ambiguous', assignment.valueSpan)
      })
      return
    case 'keepalive':
      peer.keepalive = readScalar(draft, entry, assignment => {
        addSetting(peer, 'PersistentKeepalive', assignment)
        return readValue(assignment, text => parseUnsigned(text, 65535))
      })
      return
    case 'allowed-ips': {
      const { prefixes, isComplete } = readPrefixes(draft, entry, item => addSetting(peer, 'AllowedIPs', item))
      peer.allowedIps.push(...prefixes)
      peer.allowedIpsUnknown = !isComplete
      return
    }
    default:
      checkUnknownKey(draft, key, peerKeys)
  }
}

function applyPeerKey(draft: ManagedInterfaceDraft, peer: PeerBuilder, entry: YamlEntry): void {
  if (entry.key.text === 'shared')
    peer.presharedKey = readKey(draft, entry, assignment => addSetting(peer, 'PresharedKey', assignment))
  else if (entry.key.text === 'public')
    peer.publicKey = readScalar(draft, entry, assignment => {
      peer.publicKeySpan = addSetting(peer, 'PublicKey', assignment).valueSpan
      return readPublicKey(assignment)
    })
  else checkUnknownKey(draft, entry.key, ['public', 'shared'])
}
