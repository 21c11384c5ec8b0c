/**
 * Builders that collect the settings of WireGuard sections during parsing. For a single value the last setting wins,
 * and lists accumulate.
 */

import { hasHostBits } from '../../ip/ip-network.ts'
import { absent, type Fact, known, unknown } from '../../source/fact.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import { LazyWireGuardEndpoint } from './lazy-endpoint.ts'
import { isWhitespace, removeWireGuardWhitespace } from './line-parser.ts'
import type {
  WireGuardEndpoint,
  WireGuardError,
  WireGuardErrorKind,
  WireGuardHook,
  WireGuardInterface,
  WireGuardPeer,
  WireGuardPrefix,
  WireGuardSecretLocation,
  WireGuardSetting,
  WireGuardWarning,
} from './syntax-tree.ts'
import {
  isWireGuardKey,
  parseAllowedIp,
  parseFwMark,
  parseInterfaceAddress,
  parseKeepalive,
  parsePortOrServiceName,
  parseWireGuardEndpoint,
} from './value-parsers.ts'

const placeholderReason = 'the value is a placeholder'
const rejectedReason = 'wg rejects the value'

export interface WireGuardInterfaceBuilder {
  readonly kind: 'interface'
  readonly file: SourceFile
  readonly headers: Span[]
  end: number
  privateKey: Fact<WireGuardSecretLocation>
  listenPort: Fact<number>
  fwMark: Fact<number>
  readonly addresses: WireGuardPrefix[]
  readonly invalidAddresses: { text: string; span: Span }[]
  addressesUnknown: boolean
  readonly dns: { value: string; isAddress: boolean; span: Span }[]
  mtu: Fact<number>
  table: Fact<string>
  saveConfig: Fact<boolean>
  readonly hooks: WireGuardHook[]
  readonly settings: WireGuardSetting[]
}

export interface PeerBuilder {
  readonly kind: 'peer'
  readonly header: Span
  block: Span
  end: number
  publicKey: Fact<string>
  publicKeySpan: Span | undefined
  presharedKey: Fact<WireGuardSecretLocation>
  readonly allowedIps: WireGuardPrefix[]
  allowedIpsUnknown: boolean
  endpoint: Fact<WireGuardEndpoint>
  keepalive: Fact<number>
  name: string | undefined
  readonly settings: WireGuardSetting[]
}

/** Collects the validation errors and warnings of settings. */
export interface WireGuardDiagnostics {
  readonly errors: WireGuardError[]
  readonly warnings: WireGuardWarning[]
}

export function createInterfaceBuilder(file: SourceFile): WireGuardInterfaceBuilder {
  return {
    kind: 'interface',
    file,
    headers: [],
    end: 0,
    privateKey: absent,
    listenPort: absent,
    fwMark: absent,
    addresses: [],
    invalidAddresses: [],
    addressesUnknown: false,
    dns: [],
    mtu: absent,
    table: absent,
    saveConfig: absent,
    hooks: [],
    settings: [],
  }
}

export function createWireGuardPeerBuilder(header: Span, name: string | undefined): PeerBuilder {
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

export function finishWireGuardInterface(builder: WireGuardInterfaceBuilder): WireGuardInterface {
  const first = builder.headers[0]
  const second = builder.headers[1]
  const firstSettings = builder.settings.filter(setting => !second || setting.lineSpan.start < second.start)
  const end = firstSettings[firstSettings.length - 1]?.lineSpan.end ?? first?.end ?? 0
  const { kind: _, file, end: __, ...rest } = builder
  return { ...rest, insertAt: createSpan(file, end, end) }
}

/** Extends the peer's block to its last line, and returns the builder itself as the finished peer. */
export function finishPeer(builder: PeerBuilder): WireGuardPeer {
  builder.block = createSpan(builder.header.file, builder.header.start, builder.end)
  return builder
}

/**
 * Adds a setting that wg or wg-quick recognizes to its section, and records any errors and warnings about its value.
 */
export function applyWireGuardSetting(
  setting: WireGuardSetting,
  builder: WireGuardInterfaceBuilder | PeerBuilder,
  diagnostics: WireGuardDiagnostics,
): void {
  builder.settings.push(setting)
  builder.end = setting.lineSpan.end
  if (builder.kind === 'peer') applyPeerSetting(setting, builder, diagnostics)
  else applyInterfaceSetting(setting, builder, diagnostics)
}

function applyPeerSetting(setting: WireGuardSetting, peer: PeerBuilder, diagnostics: WireGuardDiagnostics): void {
  switch (setting.key) {
    case 'PublicKey':
      peer.publicKey = parseFact(setting, diagnostics, 'key-format', text => (isWireGuardKey(text) ? text : undefined))
      peer.publicKeySpan = setting.valueSpan
      break
    case 'PresharedKey':
      peer.presharedKey = parseSecret(setting, diagnostics)
      break
    case 'Endpoint':
      peer.endpoint = parseEndpointFact(setting, diagnostics)
      break
    case 'PersistentKeepalive':
      peer.keepalive = parseFact(setting, diagnostics, 'keepalive', parseKeepalive)
      break
    case 'AllowedIPs':
      applyAllowedIps(setting, peer, diagnostics)
      break
  }
}

function applyInterfaceSetting(
  setting: WireGuardSetting,
  builder: WireGuardInterfaceBuilder,
  diagnostics: WireGuardDiagnostics,
): void {
  // wg checks PrivateKey, ListenPort and FwMark, so a bad value is an error. wg-quick passes Address, DNS, MTU and
  // Table on to other programs without checking them.
  switch (setting.key) {
    case 'PrivateKey':
      builder.privateKey = parseSecret(setting, diagnostics)
      break
    case 'ListenPort':
      builder.listenPort = parseFact(setting, diagnostics, 'listen-port', text => parsePortOrServiceName(text)?.port)
      break
    case 'FwMark':
      builder.fwMark = parseFact(setting, diagnostics, 'fwmark', parseFwMark)
      break
    case 'Address':
      applyAddresses(setting, builder)
      break
    case 'DNS':
      // wg-quick takes an entry that does not look like an address for a search domain.
      for (const { text, span } of splitList(setting, /[^\s,]+/g))
        builder.dns.push({ value: text, isAddress: /^[0-9.]+$/.test(text) || text.includes(':'), span })
      break
    case 'MTU':
      builder.mtu = setting.empty ? absent : toFact(setting, parseInteger(setting.value))
      break
    case 'Table':
      builder.table = setting.empty ? absent : toFact(setting, setting.value)
      break
    case 'SaveConfig':
      applySaveConfig(setting, builder, diagnostics)
      break
    case 'PreUp':
    case 'PostUp':
    case 'PreDown':
    case 'PostDown':
      if (!setting.empty)
        builder.hooks.push({ key: setting.key, command: setting.value, fullCommand: getRestOfLine(setting), setting })
      break
  }
}

/**
 * Applies SaveConfig. wg-quick rejects an invalid value before wg sees any line, so that error is listed before those
 * of wg.
 */
function applySaveConfig(
  setting: WireGuardSetting,
  builder: WireGuardInterfaceBuilder,
  diagnostics: WireGuardDiagnostics,
): void {
  const value = parseBoolean(setting.value)
  builder.saveConfig = toFact(setting, value)
  if (value !== undefined || setting.placeholder) return
  const error: WireGuardError = {
    kind: 'save-config',
    span: getErrorSpan(setting),
    tool: 'wg-quick',
    word: setting.key,
    value: setting.value,
  }
  const firstWgIndex = diagnostics.errors.findIndex(({ tool }) => tool === 'wg')
  diagnostics.errors.splice(firstWgIndex < 0 ? diagnostics.errors.length : firstWgIndex, 0, error)
}

function parseBoolean(text: string): boolean | undefined {
  if (/^true$/i.test(text)) return true
  return /^false$/i.test(text) ? false : undefined
}

const getErrorSpan = (setting: WireGuardSetting) => (setting.empty ? setting.lineSpan : setting.valueSpan)

function toFact<T>(setting: WireGuardSetting, value: T | undefined): Fact<T> {
  if (setting.placeholder) return unknown(placeholderReason, setting.valueSpan)
  return value === undefined ? unknown(rejectedReason, setting.valueSpan) : known(value, setting.valueSpan)
}

function parseFact<T>(
  setting: WireGuardSetting,
  diagnostics: WireGuardDiagnostics,
  kind: WireGuardErrorKind,
  parse: (text: string) => T | undefined,
): Fact<T> {
  const value = setting.placeholder ? undefined : parse(setting.value)
  if (value === undefined && !setting.placeholder) diagnostics.errors.push(createError(setting, kind))
  return toFact(setting, value)
}

function createError(
  setting: WireGuardSetting,
  kind: WireGuardErrorKind,
  part?: { readonly text: string; readonly span: Span },
): WireGuardError {
  const value = part ? part.text : setting.value
  const error = { kind, span: part ? part.span : setting.valueSpan, tool: 'wg', word: setting.key } as const
  return kind === 'key-format' || /[A-Za-z0-9+/]{40}/.test(value) ? error : { ...error, value }
}

function parseSecret(setting: WireGuardSetting, diagnostics: WireGuardDiagnostics): Fact<WireGuardSecretLocation> {
  const text = removeWireGuardWhitespace(getSpanText(setting.valueSpan))
  if (setting.placeholder) return unknown(placeholderReason, setting.valueSpan)
  if (!isWireGuardKey(text)) {
    diagnostics.errors.push(createError(setting, 'key-format'))
    return unknown(rejectedReason, setting.valueSpan)
  }
  return known({ span: setting.valueSpan, isZero: /^A{43}=$/.test(text) }, setting.valueSpan)
}

function parseEndpointFact(setting: WireGuardSetting, diagnostics: WireGuardDiagnostics): Fact<WireGuardEndpoint> {
  if (setting.placeholder) return unknown(placeholderReason, setting.valueSpan)
  const parsed = parseWireGuardEndpoint(setting.value)
  if (!parsed.ok) {
    diagnostics.errors.push(createError(setting, parsed.error))
    return unknown(rejectedReason, setting.valueSpan)
  }
  return known(new LazyWireGuardEndpoint(setting, parsed.value), setting.valueSpan)
}

function applyAllowedIps(setting: WireGuardSetting, peer: PeerBuilder, diagnostics: WireGuardDiagnostics): void {
  const { file, start, end } = setting.valueSpan
  // Search only the value: searching the rest of the file for a comma on every line would take quadratic time.
  const value = file.text.slice(start, end)
  for (let from = start; from <= end; ) {
    const comma = value.indexOf(',', from - start)
    const to = comma < 0 ? end : start + comma
    applyAllowedIp(setting, trimSpan(file, from, to), peer, diagnostics)
    from = to + 1
  }
}

/** Returns the span of a list entry without surrounding whitespace. */
function trimSpan(file: SourceFile, from: number, to: number): Span {
  const { text } = file
  let start = from
  let end = to
  while (start < end && isWhitespace(text.charCodeAt(start))) start++
  while (end > start && isWhitespace(text.charCodeAt(end - 1))) end--
  return createSpan(file, start, end)
}

/** wg rejects entries that spaces or semicolons separate, but they still show which peer and subnets were meant. */
function listEntriesWithoutCommas(span: Span): readonly WireGuardPrefix[] {
  const words = [...getSpanText(span).matchAll(/[^\s;]+/g)]
  const entries = words.flatMap(({ 0: text, index }) => {
    const parsed = parseAllowedIp(text)
    const start = span.start + index
    return parsed.ok ? { ...parsed.value, text, span: createSpan(span.file, start, start + text.length) } : []
  })
  return entries.length === words.length ? entries : []
}

function applyAllowedIp(
  setting: WireGuardSetting,
  span: Span,
  peer: PeerBuilder,
  diagnostics: WireGuardDiagnostics,
): void {
  const text = removeWireGuardWhitespace(getSpanText(span))
  const parsed = parseAllowedIp(text)
  if (!parsed.ok) {
    peer.allowedIpsUnknown = true
    if (!setting.placeholder)
      diagnostics.errors.push(
        createError(setting, parsed.error, { text, span: text === '' ? setting.valueSpan : span }),
      )
    if (!setting.placeholder) peer.allowedIps.push(...listEntriesWithoutCommas(span))
    return
  }

  const prefix: WireGuardPrefix = {
    family: parsed.value.family,
    bits: parsed.value.bits,
    length: parsed.value.length,
    hasLength: parsed.value.hasLength,
    sign: parsed.value.sign,
    text,
    span,
  }

  if (parsed.value.sign)
    diagnostics.errors.push({ ...createError(setting, 'allowed-sign', { text, span }), acceptedFrom: '1.0.20250521' })
  else peer.allowedIps.push(prefix)
  if (hasHostBits(prefix)) diagnostics.warnings.push({ kind: 'host-bits', prefix })
}

function applyAddresses(setting: WireGuardSetting, builder: WireGuardInterfaceBuilder): void {
  if (setting.placeholder) builder.addressesUnknown = true
  let isInExpression = false
  for (const { text, span } of splitList(setting, /[^\s,]+/g)) {
    // A number in a template expression, as in `{{ index + 2 }}`, is not an address.
    const parsed = isInExpression ? undefined : parseInterfaceAddress(text)
    if (/\{\{|\}\}/.test(text)) isInExpression = text.lastIndexOf('{{') > text.lastIndexOf('}}')
    if (parsed) builder.addresses.push({ ...parsed, text, span })
    else {
      builder.addressesUnknown = true
      if (!setting.placeholder) builder.invalidAddresses.push({ text, span })
    }
  }
}

function splitList(setting: WireGuardSetting, pattern: RegExp): { readonly text: string; readonly span: Span }[] {
  const { file, start } = setting.valueSpan
  const items: { text: string; span: Span }[] = []
  for (const match of getSpanText(setting.valueSpan).matchAll(pattern))
    items.push({
      text: match[0].replaceAll('\0', ''),
      span: createSpan(file, start + match.index, start + match.index + match[0].length),
    })
  return items
}

/** Parses an integer as ip(8) does: decimal, octal or hexadecimal. */
function parseInteger(text: string): number | undefined {
  if (!/^(?:0x[0-9a-f]{1,12}|0[0-7]{0,14}|-?[1-9][0-9]{0,14})$/i.test(text)) return undefined
  return /^0[0-7]/.test(text) ? Number.parseInt(text, 8) : Number(text)
}

function getRestOfLine(setting: WireGuardSetting): string {
  const { file, start } = setting.valueSpan
  const end = file.text.indexOf('\n', start)
  return file.text.slice(start, end < 0 ? file.text.length : end).trim()
}
