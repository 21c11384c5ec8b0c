/** What a WireGuard file's sections gather while its lines are read: last one wins for single values, lists grow. */

import { hasHostBits } from '../../ip/ip-network.ts'
import { absent, type Fact, known, unknown } from '../../source/fact.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type Span, spanOf, textAt } from '../../source/span.ts'
import type {
  SecretPlace,
  WireGuardEndpoint,
  WireGuardHook,
  WireGuardInterface,
  WireGuardPeer,
  WireGuardRefusal,
  WireGuardRefusalKind,
  WireGuardSetting,
  WireGuardWarning,
  WrittenPrefix,
} from './file.ts'
import { isWhiteSpace, withoutWhiteSpace } from './lines.ts'
import { PlacedEndpoint } from './placed-endpoint.ts'
import {
  isKey,
  readAllowedIp,
  readEndpoint,
  readFwMark,
  readInterfaceAddress,
  readKeepalive,
  readService,
} from './values.ts'

const whyUnfilled = 'the value is still to be filled in'
const whyRefused = 'wg refuses the value'

export interface InterfaceDraft {
  readonly kind: 'interface'
  readonly file: SourceFile
  readonly headers: Span[]
  end: number
  privateKey: Fact<SecretPlace>
  listenPort: Fact<number>
  fwMark: Fact<number>
  readonly addresses: WrittenPrefix[]
  readonly refusedAddresses: { text: string; span: Span }[]
  addressesUnknown: boolean
  readonly dns: { value: string; isAddress: boolean; span: Span }[]
  mtu: Fact<number>
  table: Fact<string>
  saveConfig: Fact<boolean>
  readonly hooks: WireGuardHook[]
  readonly settings: WireGuardSetting[]
}

export interface PeerDraft {
  readonly kind: 'peer'
  readonly header: Span
  block: Span
  end: number
  publicKey: Fact<string>
  publicKeySpan: Span | undefined
  presharedKey: Fact<SecretPlace>
  readonly allowedIps: WrittenPrefix[]
  allowedIpsUnknown: boolean
  endpoint: Fact<WireGuardEndpoint>
  keepalive: Fact<number>
  name: string | undefined
  readonly settings: WireGuardSetting[]
}

/** Where a setting's refusals and warnings go. */
export interface Notes {
  readonly refusals: WireGuardRefusal[]
  readonly warnings: WireGuardWarning[]
}

export function newInterface(file: SourceFile): InterfaceDraft {
  return {
    kind: 'interface',
    file,
    headers: [],
    end: 0,
    privateKey: absent,
    listenPort: absent,
    fwMark: absent,
    addresses: [],
    refusedAddresses: [],
    addressesUnknown: false,
    dns: [],
    mtu: absent,
    table: absent,
    saveConfig: absent,
    hooks: [],
    settings: [],
  }
}

export function newPeer(header: Span, name: string | undefined): PeerDraft {
  return {
    kind: 'peer',
    header,
    block: header,
    end: header.end,
    publicKey: absent,
    publicKeySpan: undefined,
    presharedKey: absent,
    allowedIps: [],
    allowedIpsUnknown: false,
    endpoint: absent,
    keepalive: absent,
    name,
    settings: [],
  }
}

export function finishInterface(draft: InterfaceDraft): WireGuardInterface {
  const first = draft.headers[0]
  const second = draft.headers[1]
  const mine = draft.settings.filter(setting => !second || setting.lineSpan.start < second.start)
  const end = mine[mine.length - 1]?.lineSpan.end ?? first?.end ?? 0
  const { kind: _, file, end: __, ...rest } = draft
  return { ...rest, insertAt: spanOf(file, end, end) }
}

/** The draft itself, with its block closed. */
export function finishPeer(draft: PeerDraft): WireGuardPeer {
  draft.block = spanOf(draft.header.file, draft.header.start, draft.end)
  return draft
}

/** Puts a setting that its tool takes into its section, and notes what the tool says of the value. */
export function takeSetting(setting: WireGuardSetting, draft: InterfaceDraft | PeerDraft, notes: Notes): void {
  draft.settings.push(setting)
  draft.end = setting.lineSpan.end
  if (draft.kind === 'peer') takeForPeer(setting, draft, notes)
  else takeForInterface(setting, draft, notes)
}

function takeForPeer(setting: WireGuardSetting, peer: PeerDraft, notes: Notes): void {
  switch (setting.key) {
    case 'PublicKey':
      peer.publicKey = fact(setting, notes, 'key-format', text => (isKey(text) ? text : undefined))
      peer.publicKeySpan = setting.valueSpan
      break
    case 'PresharedKey':
      peer.presharedKey = secret(setting, notes)
      break
    case 'Endpoint':
      peer.endpoint = endpointOf(setting, notes)
      break
    case 'PersistentKeepalive':
      peer.keepalive = fact(setting, notes, 'keepalive', readKeepalive)
      break
    case 'AllowedIPs':
      takeAllowedIps(setting, peer, notes)
      break
  }
}

function takeForInterface(setting: WireGuardSetting, draft: InterfaceDraft, notes: Notes): void {
  switch (setting.key) {
    case 'PrivateKey':
      draft.privateKey = secret(setting, notes)
      break
    case 'ListenPort':
      draft.listenPort = fact(setting, notes, 'listen-port', text => readService(text)?.port)
      break
    case 'FwMark':
      draft.fwMark = fact(setting, notes, 'fwmark', readFwMark)
      break
    case 'Address':
      takeAddresses(setting, draft)
      break
    case 'DNS':
      for (const { text, span } of listItems(setting, /[^\s,]+/g))
        draft.dns.push({ value: text, isAddress: /^[0-9.]+$/.test(text) || text.includes(':'), span })
      break
    case 'MTU':
      draft.mtu = setting.empty ? absent : factOf(setting, readInteger(setting.value))
      break
    case 'Table':
      draft.table = setting.empty ? absent : factOf(setting, setting.value)
      break
    case 'SaveConfig':
      takeSaveConfig(setting, draft, notes)
      break
    case 'PreUp':
    case 'PostUp':
    case 'PreDown':
    case 'PostDown':
      if (!setting.empty)
        draft.hooks.push({ key: setting.key, command: setting.value, wholeCommand: restOfLine(setting), setting })
      break
  }
}

/** wg-quick stops at a bad one before wg sees any line. */
function takeSaveConfig(setting: WireGuardSetting, draft: InterfaceDraft, notes: Notes): void {
  const value = readTrueOrFalse(setting.value)
  draft.saveConfig = factOf(setting, value)
  if (value !== undefined || setting.placeholder) return
  const refusal: WireGuardRefusal = {
    kind: 'save-config',
    span: spanOrLine(setting),
    by: 'wg-quick',
    word: setting.key,
    value: setting.value,
  }
  const firstOfWg = notes.refusals.findIndex(({ by }) => by === 'wg')
  notes.refusals.splice(firstOfWg < 0 ? notes.refusals.length : firstOfWg, 0, refusal)
}

function readTrueOrFalse(text: string): boolean | undefined {
  if (/^true$/i.test(text)) return true
  return /^false$/i.test(text) ? false : undefined
}

const spanOrLine = (setting: WireGuardSetting) => (setting.empty ? setting.lineSpan : setting.valueSpan)

function factOf<T>(setting: WireGuardSetting, value: T | undefined): Fact<T> {
  if (setting.placeholder) return unknown(whyUnfilled, setting.valueSpan)
  return value === undefined ? unknown(whyRefused, setting.valueSpan) : known(value, setting.valueSpan)
}

function fact<T>(
  setting: WireGuardSetting,
  notes: Notes,
  kind: WireGuardRefusalKind,
  read: (text: string) => T | undefined,
): Fact<T> {
  const value = setting.placeholder ? undefined : read(setting.value)
  if (value === undefined && !setting.placeholder) notes.refusals.push(refusalOf(setting, kind))
  return factOf(setting, value)
}

function refusalOf(
  setting: WireGuardSetting,
  kind: WireGuardRefusalKind,
  part?: { readonly text: string; readonly span: Span },
): WireGuardRefusal {
  const value = part ? part.text : setting.value
  const refusal = { kind, span: part ? part.span : setting.valueSpan, by: 'wg', word: setting.key } as const
  return kind === 'key-format' || /[A-Za-z0-9+/]{40}/.test(value) ? refusal : { ...refusal, value }
}

function secret(setting: WireGuardSetting, notes: Notes): Fact<SecretPlace> {
  const text = withoutWhiteSpace(textAt(setting.valueSpan))
  if (setting.placeholder) return unknown(whyUnfilled, setting.valueSpan)
  if (!isKey(text)) {
    notes.refusals.push(refusalOf(setting, 'key-format'))
    return unknown(whyRefused, setting.valueSpan)
  }
  return known({ span: setting.valueSpan, zero: /^A{43}=$/.test(text) }, setting.valueSpan)
}

function endpointOf(setting: WireGuardSetting, notes: Notes): Fact<WireGuardEndpoint> {
  if (setting.placeholder) return unknown(whyUnfilled, setting.valueSpan)
  const read = readEndpoint(setting.value)
  if (!read.ok) {
    notes.refusals.push(refusalOf(setting, read.error))
    return unknown(whyRefused, setting.valueSpan)
  }
  return known(new PlacedEndpoint(setting, read.value), setting.valueSpan)
}

function takeAllowedIps(setting: WireGuardSetting, peer: PeerDraft, notes: Notes): void {
  const { file, start, end } = setting.valueSpan
  // Searched in the value alone: to search the whole file for a comma that does not come would cost lines × length.
  const value = file.text.slice(start, end)
  for (let from = start; from <= end; ) {
    const comma = value.indexOf(',', from - start)
    const to = comma < 0 ? end : start + comma
    takeAllowedIp(setting, trimmedSpan(file, from, to), peer, notes)
    from = to + 1
  }
}

/** The place of an entry without the white space around it. */
function trimmedSpan(file: SourceFile, from: number, to: number): Span {
  const { text } = file
  let start = from
  let end = to
  while (start < end && isWhiteSpace(text.charCodeAt(start))) start++
  while (end > start && isWhiteSpace(text.charCodeAt(end - 1))) end--
  return spanOf(file, start, end)
}

function takeAllowedIp(setting: WireGuardSetting, span: Span, peer: PeerDraft, notes: Notes): void {
  const text = withoutWhiteSpace(textAt(span))
  const read = readAllowedIp(text)
  if (!read.ok) {
    peer.allowedIpsUnknown = true
    if (!setting.placeholder)
      notes.refusals.push(refusalOf(setting, read.error, { text, span: text === '' ? setting.valueSpan : span }))
    return
  }
  const prefix: WrittenPrefix = {
    family: read.value.family,
    bits: read.value.bits,
    length: read.value.length,
    hasLength: read.value.hasLength,
    sign: read.value.sign,
    text,
    span,
  }
  if (read.value.sign)
    notes.refusals.push({ ...refusalOf(setting, 'allowed-sign', { text, span }), acceptedFrom: '1.0.20250521' })
  else peer.allowedIps.push(prefix)
  if (hasHostBits(prefix)) notes.warnings.push({ kind: 'host-bits', prefix })
}

function takeAddresses(setting: WireGuardSetting, draft: InterfaceDraft): void {
  if (setting.placeholder) draft.addressesUnknown = true
  for (const { text, span } of listItems(setting, /[^\s,]+/g)) {
    const read = readInterfaceAddress(text)
    if (read) draft.addresses.push({ ...read, text, span })
    else {
      draft.addressesUnknown = true
      if (!setting.placeholder) draft.refusedAddresses.push({ text, span })
    }
  }
}

function listItems(setting: WireGuardSetting, pattern: RegExp): { readonly text: string; readonly span: Span }[] {
  const { file, start } = setting.valueSpan
  const items: { text: string; span: Span }[] = []
  for (const match of textAt(setting.valueSpan).matchAll(pattern))
    items.push({
      text: match[0].replaceAll('\0', ''),
      span: spanOf(file, start + match.index, start + match.index + match[0].length),
    })
  return items
}

/** As ip(8) reads a number: decimal, octal or hexadecimal. */
function readInteger(text: string): number | undefined {
  if (!/^(?:0x[0-9a-f]{1,12}|0[0-7]{0,14}|-?[1-9][0-9]{0,14})$/i.test(text)) return undefined
  return /^0[0-7]/.test(text) ? Number.parseInt(text, 8) : Number(text)
}

function restOfLine(setting: WireGuardSetting): string {
  const { file, start } = setting.valueSpan
  const end = file.text.indexOf('\n', start)
  return file.text.slice(start, end < 0 ? file.text.length : end).trim()
}
