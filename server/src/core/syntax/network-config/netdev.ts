/**
 * Reads a WireGuard .netdev file with its drop-ins, as systemd-networkd does. It ignores an invalid line instead of
 * failing, but drops a whole peer for some errors, and creates no interface with an invalid private key.
 */
import { absent, type Fact, known, unknown } from '../../source/fact.ts'
import { notAnalyzedAt } from '../../source/not-analyzed.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import { isPlaceholderValue } from '../wireguard/line-parser.ts'
import { createWireGuardPeerBuilder, type PeerBuilder } from '../wireguard/section-builders.ts'
import type { ManagedIssue } from '../wireguard/syntax-tree.ts'
import {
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
  findUnitEntry,
  isFalseInUnit,
  listUnitEntries,
  type UnitEntry,
  type UnitFile,
  type UnitSection,
} from './unit-file.ts'

const keysBySection: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    NetDev: 'Name Kind MTUBytes Description MACAddress',
    WireGuard: 'PrivateKey PrivateKeyFile ListenPort FirewallMark FwMark RouteTable RouteMetric',
    WireGuardPeer:
      'PublicKey PublicKeyFile PresharedKey PresharedKeyFile ' +
      'AllowedIPs Endpoint PersistentKeepalive RouteTable RouteMetric',
  }).map(([section, keys]) => [section, keys.split(' ')]),
)
const wgQuickSections: ReadonlyMap<string, string> = new Map([
  ['Interface', 'WireGuard'],
  ['Peer', 'WireGuardPeer'],
])
const wgQuickKeyPattern = /^(?:Address|DNS|MTU|Table|SaveConfig|(?:Pre|Post)(?:Up|Down))$/

/** Returns undefined if the files define another kind of device. `units` are the main file and its drop-ins. */
export function readNetdev(units: readonly UnitFile[]): ManagedInterfaceDraft | undefined {
  const general = listUnitEntries(units, 'NetDev')
  if (findUnitEntry(general, 'Kind')?.value !== 'wireguard') return undefined
  const sections = units.flatMap(unit => unit.sections)
  const [main] = units as readonly [UnitFile]
  const header = main.sections.find(({ name }) => name === 'WireGuard')?.header ?? main.sections[0]?.header
  const name = findUnitEntry(general, 'Name')?.value ?? ''
  const draft = createManagedDraft('systemd-networkd', name, header ?? createSpan(main.file, 0, 0))
  draft.files.push(...units.slice(1).map(({ file }) => file))
  draft.linesMayBeElsewhere = units.some(({ hasTemplateLines }) => hasTemplateLines)
  for (const { invalidHeader, comments } of units) {
    if (invalidHeader) draft.issues.push({ kind: 'header', span: invalidHeader, ignores: 'interface', word: '' })
    draft.commentedKeys.push(...comments.filter(span => commentedKeyPattern.test(getSpanText(span).slice(0, 200))))
  }
  for (const section of sections) checkNames(draft, section)
  applyMtu(draft, findUnitEntry(general, 'MTUBytes'))
  const entries = listUnitEntries(units, 'WireGuard')
  applyInterfaceEntries(draft, entries)
  const routeTable = findRouteTable(draft, entries)
  for (const section of sections) if (section.name === 'WireGuardPeer') addPeer(draft, section, routeTable)
  return draft
}

const commentedKeyPattern = /(?:Private|Preshared)Key[ \t]*=[ \t]*[A-Za-z0-9+/]{43}=/

function checkNames(draft: ManagedInterfaceDraft, { name, header, entries, invalidLines }: UnitSection): void {
  const keys = keysBySection.get(name)
  if (!keys) {
    const suggestion = wgQuickSections.get(name) ?? findClosestName(name, keysBySection.keys())
    if (suggestion) draft.issues.push({ kind: 'section', span: header, ignores: 'section', word: name, suggestion })
    return
  }
  if (!draft.linesMayBeElsewhere)
    for (const span of invalidLines)
      if (!isPlaceholderValue(getSpanText(span))) draft.issues.push({ kind: 'line', span, ignores: 'line', word: '' })
  for (const { key, keySpan: span } of entries.filter(entry => !keys.includes(entry.key))) {
    const suggestion = keys.find(other => other.toLowerCase() === key.toLowerCase()) ?? findClosestName(key, keys)
    const isMisplaced = wgQuickKeyPattern.test(key) || [...keysBySection.values()].some(other => other.includes(key))
    if (isMisplaced) draft.issues.push({ kind: 'key', span, ignores: 'line', word: key })
    else if (suggestion) draft.issues.push({ kind: 'key', span, ignores: 'line', word: key, suggestion })
    else draft.notAnalyzed.push(notAnalyzedAt(span, `Foretell does not know this key of [${name}].`, ['network']))
  }
}

/** Returns the value, or reports the entry as invalid and returns undefined. */
export function acceptValue<T>(
  draft: ManagedInterfaceDraft,
  { key, value, valueSpan, keySpan }: UnitEntry,
  fact: T | undefined,
  ignores: ManagedIssue['ignores'] = 'line',
): T | undefined {
  const kind = /(?:^|[ \t])[#;]/.test(value) ? 'comment' : 'value'
  if (fact === undefined) draft.issues.push({ kind, span: value === '' ? keySpan : valueSpan, ignores, word: key })
  return fact
}

export function applyMtu(draft: ManagedInterfaceDraft, entry: UnitEntry | undefined): void {
  if (!entry || entry.value === '') return
  const parseSize = (text: string) => {
    const match = /^(\d{1,9}(?:\.\d{1,9})?)([BK]?)$/.exec(text)
    return match ? Math.floor(Number(match[1]) * (match[2] === 'K' ? 1024 : 1)) : undefined
  }
  const mtu = acceptValue(draft, entry, readValue(entry, parseSize))
  if (!mtu) return
  addSetting(draft.iface, 'MTU', entry)
  draft.iface.mtu = mtu
}

/** Since systemd 256, a value such as `@name` refers to a credential of the service. */
const isCredential = ({ value }: UnitEntry): boolean => /^@[\w.-]{1,255}$/.test(value)

function readKeyPath(entry: UnitEntry): Fact<never> | undefined {
  return entry.value.startsWith('/') || isPlaceholderValue(entry.value) ? onHost(entry) : undefined
}

function applyInterfaceEntries(draft: ManagedInterfaceDraft, entries: readonly UnitEntry[]): void {
  const { iface } = draft
  const keyFile = findUnitEntry(entries, 'PrivateKeyFile')
  const keyFromFile = keyFile?.value ? acceptValue(draft, keyFile, readKeyPath(keyFile), 'interface') : undefined
  const lastKey = findUnitEntry(entries, 'PrivateKey')
  for (const entry of entries)
    switch (entry.key) {
      case 'PrivateKey': {
        const ignores = entry === lastKey && !keyFromFile ? 'interface' : 'line'
        const key = isCredential(entry) ? onHost(entry) : acceptValue(draft, entry, readSecret(entry), ignores)
        addSetting(iface, 'PrivateKey', entry)
        iface.privateKey = key ?? unknown('the key is invalid', entry.valueSpan)
        break
      }
      case 'ListenPort':
        applyListenPort(draft, entry)
        break
      case 'FirewallMark':
      case 'FwMark':
        addSetting(iface, 'FwMark', entry)
        iface.fwMark = readValue(entry, text => parseUnsigned(text, 2 ** 32 - 1)) ?? absent
    }
  // The file takes precedence, wherever its line is.
  if (keyFromFile) iface.privateKey = keyFromFile
}

function applyListenPort(draft: ManagedInterfaceDraft, entry: UnitEntry): void {
  const parsePort = (text: string) => parseUnsigned(text, 65535) || undefined
  const port = /^(?:auto)?$/.test(entry.value) ? absent : acceptValue(draft, entry, readValue(entry, parsePort))
  if (!port) return
  addSetting(draft.iface, 'ListenPort', entry)
  draft.iface.listenPort = port
}

/** Finds the RouteTable= that applies. The name of a table may be defined in networkd.conf. */
function findRouteTable(draft: ManagedInterfaceDraft, entries: readonly UnitEntry[]): UnitEntry | undefined {
  const entry = findUnitEntry(entries, 'RouteTable')
  if (!entry || entry.value === '') return undefined
  const isValid = isPlaceholderValue(entry.value) || !/^(?:auto|on|yes|true)$|[\s#]/i.test(entry.value)
  return acceptValue(draft, entry, isValid ? entry : undefined)
}

function addPeer(draft: ManagedInterfaceDraft, section: UnitSection, defaultTable: UnitEntry | undefined): void {
  const peer = createWireGuardPeerBuilder(section.header, section.label)
  const firstIssue = draft.issues.length
  for (const entry of section.entries) applyPeerEntry(draft, peer, entry)
  peer.end = section.entries.at(-1)?.valueSpan.end ?? peer.end
  const presharedKeyFile = findUnitEntry(section.entries, 'PresharedKeyFile')
  if (presharedKeyFile?.value)
    peer.presharedKey = acceptValue(draft, presharedKeyFile, readKeyPath(presharedKeyFile), 'peer') ?? absent
  const publicKeyFile = findUnitEntry(section.entries, 'PublicKeyFile')
  if (publicKeyFile?.value) peer.publicKey = onHost(publicKeyFile)
  if (draft.issues.slice(firstIssue).some(({ ignores }) => ignores === 'peer')) return
  if (peer.publicKey.kind === 'absent' && !draft.linesMayBeElsewhere) {
    draft.issues.push({ kind: 'no-public-key', span: section.header, ignores: 'peer', word: 'PublicKey' })
    return
  }
  draft.peers.push(peer)
  const table = findRouteTable(draft, section.entries) ?? defaultTable
  if (!table || isFalseInUnit(table.value)) return
  if (table.value === 'main' || table.value === '254') for (const prefix of peer.allowedIps) addRoute(draft, prefix)
  else addUnknownRoutes(draft, table.valueSpan, policyRoutingReason)
}

function applyPeerEntry(draft: ManagedInterfaceDraft, peer: PeerBuilder, entry: UnitEntry): void {
  const read = <T>(parse: () => Fact<T> | undefined, ignores: ManagedIssue['ignores']) =>
    isCredential(entry) ? onHost(entry) : acceptValue(draft, entry, parse(), ignores)

  switch (entry.key) {
    case 'PublicKey':
      addSetting(peer, 'PublicKey', entry)
      peer.publicKey = read(() => readPublicKey(entry), 'peer') ?? absent
      peer.publicKeySpan = entry.valueSpan
      break
    case 'PresharedKey': {
      const key = read(() => readSecret(entry), 'line')
      if (!key) break
      addSetting(peer, 'PresharedKey', entry)
      peer.presharedKey = key
      break
    }
    case 'Endpoint': {
      const setting = addSetting(peer, 'Endpoint', entry)
      // An address without a port is accepted, and nothing can be sent to it.
      const lacksPort = !entry.value.includes('/') && parsePrefix(entry.value, entry.valueSpan) !== undefined
      if (lacksPort) draft.issues.push({ kind: 'no-port', span: entry.valueSpan, ignores: 'line', word: entry.key })
      peer.endpoint = lacksPort ? absent : (read(() => readEndpoint(setting), 'peer') ?? absent)
      break
    }
    case 'PersistentKeepalive':
      addSetting(peer, 'PersistentKeepalive', entry)
      peer.keepalive =
        entry.value === 'off'
          ? known(0, entry.valueSpan)
          : (read(() => readValue(entry, text => parseUnsigned(text, 65535)), 'peer') ?? absent)
      break
    case 'AllowedIPs':
      applyAllowedIps(draft, peer, entry)
  }
}

/** Commas and whitespace separate the entries. An empty value resets the list. */
function applyAllowedIps(draft: ManagedInterfaceDraft, peer: PeerBuilder, entry: UnitEntry): void {
  if (entry.value === '') {
    peer.allowedIps.length = 0
    return
  }
  const isPlaceholder = isPlaceholderValue(entry.value)
  const texts: string[] = []
  let isInComment = false
  for (const part of entry.parts)
    for (const { 0: text, index } of getSpanText(part).matchAll(/[^\s,]+/g)) {
      const span = createSpan(part.file, part.start + index, part.start + index + text.length)
      const prefix = parsePrefix(text, span)
      // What looks like a comment only causes a warning in the log, but an address in it counts.
      isInComment ||= text.startsWith('#')
      if (prefix) peer.allowedIps.push(prefix)
      else if (!isPlaceholder && !isInComment)
        draft.issues.push({ kind: 'value', span, ignores: 'entry', word: entry.key })
      if (prefix || !isInComment) texts.push(text)
    }
  addSetting(peer, 'AllowedIPs', { ...entry, value: texts.join(',') })
  peer.allowedIpsUnknown ||= isPlaceholder
}
