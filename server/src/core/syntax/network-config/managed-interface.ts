/**
 * Builds an interface of systemd-networkd or netplan in the form of a parsed wg-quick file, so that the model and the
 * rules treat them alike. netplan generates files for systemd-networkd, so both accept nearly the same values.
 */

import { getAddressWidth, hasHostBits, type IpPrefix, toIpPrefix } from '../../ip/ip-network.ts'
import { absent, type Fact, known, unknown } from '../../source/fact.ts'
import { type NotAnalyzed, notAnalyzedAt } from '../../source/not-analyzed.ts'
import { hasTemplateSuffix } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Located, type Span } from '../../source/span.ts'
import { LazyWireGuardEndpoint } from '../wireguard/lazy-endpoint.ts'
import { isPlaceholderValue, isWithheldKey } from '../wireguard/line-parser.ts'
import {
  createInterfaceBuilder,
  finishPeer,
  finishWireGuardInterface,
  type PeerBuilder,
  type WireGuardInterfaceBuilder,
} from '../wireguard/section-builders.ts'
import type {
  ManagedInterface,
  ManagedIssue,
  NetworkTool,
  ParsedWireGuard,
  WireGuardEndpoint,
  WireGuardPrefix,
  WireGuardSecretLocation,
  WireGuardSetting,
  WireGuardSettingName,
} from '../wireguard/syntax-tree.ts'
import { isWireGuardKey, parseAllowedIp, parseWireGuardEndpoint } from '../wireguard/value-parsers.ts'

export interface ManagedInterfaceDraft {
  readonly tool: NetworkTool
  readonly name: string
  /** The main file comes first. */
  readonly files: SourceFile[]
  readonly iface: WireGuardInterfaceBuilder
  /** In file order. */
  readonly peers: PeerBuilder[]
  readonly routes: Located<IpPrefix>[]
  readonly issues: ManagedIssue[]
  readonly notAnalyzed: NotAnalyzed[]
  readonly commentedKeys: Span[]
  hasUnknownRoutes: boolean
  linesMayBeElsewhere: boolean
  routeInsertion: ManagedInterface['routeInsertion']
  ignoredAddress?: Span
}

/** A key and its value, as either format has them. The span of the value excludes quotes. */
export interface Assignment {
  readonly key: string
  readonly keySpan: Span
  readonly value: string
  readonly valueSpan: Span
}

export function createManagedDraft(tool: NetworkTool, name: string, header: Span): ManagedInterfaceDraft {
  const iface = createInterfaceBuilder(header.file)
  iface.headers.push(header)
  // Unlike wg-quick, these tools add only the routes that they are told to.
  iface.table = known('off')
  return {
    tool,
    name,
    files: [header.file],
    iface,
    peers: [],
    routes: [],
    issues: [],
    notAnalyzed: [],
    commentedKeys: [],
    hasUnknownRoutes: false,
    linesMayBeElsewhere: false,
    routeInsertion: undefined,
  }
}

export function addUnknownRoutes(draft: ManagedInterfaceDraft, span: Span, reason: string): void {
  draft.hasUnknownRoutes = true
  draft.notAnalyzed.push(notAnalyzedAt(span, reason, ['network']))
}

export const policyRoutingReason = 'Foretell does not follow policy routing, so it assumes that AllowedIPs are routed.'

/** Records an assignment under the name that wg-quick has for it. */
export function addSetting(
  builder: WireGuardInterfaceBuilder | PeerBuilder,
  key: WireGuardSettingName,
  { keySpan, value, valueSpan }: Assignment,
): WireGuardSetting {
  const setting: WireGuardSetting = {
    key,
    section: builder.kind,
    keySpan,
    valueSpan,
    lineSpan: createSpan(keySpan.file, Math.min(keySpan.start, valueSpan.start), valueSpan.end),
    value: key === 'PrivateKey' || key === 'PresharedKey' ? '' : value,
    empty: value === '',
    placeholder: isPlaceholderValue(value) || isWithheldKey(key, value),
    withheld: isWithheldKey(key, value),
  }
  // A drop-in overrides a value on purpose, so only a repetition within one file is kept for the rules to see.
  const overridden = builder.settings.findIndex(other => other.key === key && other.keySpan.file !== keySpan.file)
  if (overridden >= 0 && key !== 'Address') builder.settings.splice(overridden, 1)
  builder.settings.push(setting)
  if (builder.kind === 'peer') builder.end = Math.max(builder.end, valueSpan.end)
  return setting
}

/** Returns undefined if `parse` rejects the value. */
export function readValue<T>(
  { value, valueSpan }: Pick<Assignment, 'value' | 'valueSpan'>,
  parse: (text: string) => T | undefined,
): Fact<T> | undefined {
  if (isPlaceholderValue(value)) return unknown('the value is a placeholder', valueSpan)
  const parsed = parse(value)
  return parsed === undefined ? undefined : known(parsed, valueSpan)
}

export const onHost = ({ valueSpan }: Assignment) => unknown('the value is stored on the host', valueSpan)

const readWithheldKey = (key: WireGuardSettingName, { value, valueSpan }: Assignment): Fact<never> | undefined =>
  isWithheldKey(key, value) ? unknown('the value is a placeholder', valueSpan) : undefined

export const readPublicKey = (assignment: Assignment): Fact<string> | undefined =>
  readWithheldKey('PublicKey', assignment) ?? readValue(assignment, text => (isWireGuardKey(text) ? text : undefined))

export function readSecret(assignment: Assignment): Fact<WireGuardSecretLocation> | undefined {
  if (assignment.value === '') return absent
  return (
    readWithheldKey('PrivateKey', assignment) ??
    readValue(assignment, text =>
      isWireGuardKey(text) ? { span: assignment.valueSpan, isZero: /^A{43}=$/.test(text) } : undefined,
    )
  )
}

export function parseUnsigned(text: string, max: number): number | undefined {
  return /^(?:\d{1,10}|0x[0-9a-f]{1,8})$/i.test(text) && Number(text) <= max ? Number(text) : undefined
}

export function readEndpoint(setting: WireGuardSetting): Fact<WireGuardEndpoint> | undefined {
  return readValue(setting, text => {
    const parsed = parseWireGuardEndpoint(text)
    const isValid =
      parsed.ok && ['ipv4', 'ipv6', 'name'].includes(parsed.value.form) && parseUnsigned(parsed.value.portText, 65535)
    return isValid ? new LazyWireGuardEndpoint(setting, parsed.value) : undefined
  })
}

export function parsePrefix(text: string, span: Span): WireGuardPrefix | undefined {
  const parsed = parseAllowedIp(text)
  return parsed.ok && !parsed.value.sign ? { ...parsed.value, text, span } : undefined
}

export function addRoute(draft: ManagedInterfaceDraft, prefix: WireGuardPrefix): void {
  draft.routes.push({ value: toIpPrefix(prefix, prefix.length), span: prefix.span })
}

/** Adds the default route of the family of a gateway address, or that of IPv4 without one. */
export function addDefaultRoute(draft: ManagedInterfaceDraft, gateway: string, span: Span): void {
  draft.routes.push({ value: { family: /:|ipv6/.test(gateway) ? 6 : 4, bits: 0n, length: 0 }, span })
}

/** Returns an address for which the kernel adds no route to its network. */
export const withoutNetwork = (address: WireGuardPrefix): WireGuardPrefix => ({
  ...address,
  length: getAddressWidth(address.family),
  hasLength: true,
})

export function finishManagedInterface(draft: ManagedInterfaceDraft, hasNamesakes: boolean): ParsedWireGuard {
  const { tool, name, files, routes, issues, notAnalyzed, hasUnknownRoutes, linesMayBeElsewhere } = draft
  const iface = finishWireGuardInterface(draft.iface)
  const peers = draft.peers.map(finishPeer)

  return {
    kind: 'wireguard',
    file: files[0]!,
    template:
      hasTemplateSuffix(files[0]!.path) ||
      iface.settings.some(({ key, placeholder }) => key === 'Address' && placeholder),
    linesMayBeElsewhere,
    isPeersOnly: false,
    amneziaKeys: [],
    interface: iface,
    // systemd-networkd gives the kernel the last peer first, so the first one wins where wg lets the last one win.
    peers: peers.toReversed(),
    settings: [...iface.settings, ...peers.flatMap(({ settings }) => settings)],
    headers: [],
    errors: [],
    warnings: peers
      .flatMap(({ allowedIps }) => allowedIps.filter(hasHostBits))
      .map(prefix => ({ kind: 'host-bits', prefix })),
    longLines: [],
    commentedKeys: draft.commentedKeys,
    problems: [],
    managed: {
      tool,
      name,
      files,
      hasNamesakes,
      routes,
      hasUnknownRoutes,
      routeInsertion: draft.routeInsertion,
      ignoredAddress: draft.ignoredAddress,
      // What an expression stands for in YAML is only known once the template is rendered.
      issues: tool === 'netplan' && hasTemplateSuffix(files[0]!.path) ? [] : issues,
      notAnalyzed,
    },
  }
}
