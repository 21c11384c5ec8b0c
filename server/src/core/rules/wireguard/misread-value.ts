import { omitUndefined } from '../../collections/omit-undefined.ts'
import { bulletList, code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatIpAddress, formatIpPrefix, getAddressWidth, prefixContains, toIpPrefix } from '../../ip/ip-network.ts'
import { ipPrefixEntity, settingEntity } from '../../model/entity.ts'
import type { FileSubject } from '../../model/file-subject.ts'
import type { Span } from '../../source/span.ts'
import type {
  ParsedWireGuard,
  WireGuardEndpoint,
  WireGuardPrefix,
  WireGuardSettingName,
} from '../../syntax/wireguard/syntax-tree.ts'
import { defineRule, type Fix, type Violation, type ViolationText } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'wireguard/misread-value',
  scope: 'file',
  effects: ['breaks-later', 'informs', 'tidies'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'address, range or port that WireGuard reads in an unexpected way',
  description: joinSentences(
    'Reports an address, address range or port that WireGuard accepts, but reads differently than you would expect.',
    'For example, wg reads `10.30.2.7/24` in AllowedIPs as the whole network 10.30.2.0/24.',
    'That is only an info in a file with one peer, and so is a network address in Address.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Traffic may go to the wrong host, because WireGuard silently converts values that have an unusual form.',
      'For example:',
    ),
    bulletList(
      'The incomplete address `192.0.2` becomes 192.0.0.2.',
      'The address `192.0.2.010` becomes 192.0.2.8, because a leading zero marks an octal number.',
    ),
  ),
  remedy: 'Write out the intended value in full. The finding shows how WireGuard reads the current value.',
  errorMessages: ['Warning: AllowedIP has nonzero host part: …'],
  sources: [
    'wireguard-tools: src/config.c, validate_netmask',
    'glibc: getaddrinfo and inet_aton',
    'Measured with wireguard-tools 1.0.20210914: 192.0.2, 192.000.002.010, bare IPv6, host bits',
  ],
  supersededBy: [{ rule: 'wireguard/stolen-prefix', sharing: 'prefix' }],
  invalid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.30.2.7/24
#            ^^^^^^^^^^^^ 💡 warning[wireguard/misread-value]: 10.30.2.0/24
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25

[Peer]
PublicKey = 3sfEzNh60T7smAGHBfZCZ2in/L/rCgo3XfmbrjWZSRI=
AllowedIPs = 10.20.1.13/32
`,
  moreInvalid: [
    `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.30.2.7/24
#            ^^^^^^^^^^^^ 💡 info[wireguard/misread-value]: 10.30.2.0/24
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
    `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12
#            ^^^^^^^^^^ 💡 hint[wireguard/misread-value]: 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  ],
  valid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  fixed: { replace: 'AllowedIPs = 10.30.2.7/24', with: 'AllowedIPs = 10.30.2.0/24' },
  *check({ parsed, belongsToNode }) {
    if (parsed.kind !== 'wireguard') return
    for (const { prefix } of parsed.warnings) yield reportHostBits(parsed, prefix)
    yield* checkMissingMasks(parsed)
    for (const address of parsed.interface.addresses) {
      const misread = findMisreadAddress(address, belongsToNode)
      if (misread) yield createViolation(parsed, 'Address', misread)
    }
    for (const peer of parsed.peers)
      if (peer.endpoint.kind === 'known')
        for (const misread of findEndpointMisreads(peer.endpoint.value))
          yield createViolation(parsed, 'Endpoint', misread)
    const port = parsed.interface.settings.find(({ key }) => key === 'ListenPort')
    const { listenPort } = parsed.interface
    if (port && listenPort.kind === 'known' && /[a-z]/i.test(port.value))
      yield createViolation(parsed, 'ListenPort', {
        span: port.valueSpan,
        value: port.value,
        interpretation: `port ${listenPort.value}`,
        equivalent: String(listenPort.value),
      })
  },
})

interface MisreadValue {
  readonly span: Span
  readonly value: string
  readonly interpretation: string
  /** An explicit spelling of the interpreted value. Using it does not change the behavior. */
  readonly equivalent?: string
  /** The value that the text resembles, which is probably the intended one. */
  readonly intended?: string
  /** The address only lacks a prefix length, and the default length is probably the intended one. */
  readonly isCosmetic?: boolean
  /** The value has no other sensible reading. */
  readonly isUnambiguous?: boolean
  /** Linux accepts the value, and some use it on purpose. */
  readonly isUsable?: boolean
  readonly cause?: string
}

function describeMisread({ value, interpretation, equivalent, intended, isCosmetic }: MisreadValue): ViolationText {
  const suggestion = intended ?? equivalent
  return {
    headline: isCosmetic
      ? `${value} has no prefix length, so WireGuard interprets it as ${interpretation}`
      : `WireGuard interprets ${value} as ${interpretation}`,
    help:
      suggestion === undefined
        ? 'Write the value that you intended'
        : `Write ${code(suggestion)} if you meant that, or else the intended value in full`,
  }
}

function createViolation(parsed: ParsedWireGuard, key: WireGuardSettingName, misread: MisreadValue): Violation {
  const { span, equivalent, intended, isCosmetic, isUnambiguous, isUsable, cause } = misread
  const effect = isUsable ? 'informs' : 'breaks-later'
  const createFix = (text: string, safe: boolean): Fix => ({
    title: `Replace with ${text}`,
    safe,
    edits: [replaceSpan(span, text)],
  })
  return {
    span,
    effect: isCosmetic || isUnambiguous ? 'tidies' : effect,
    cause,
    ...describeMisread(misread),
    entities: [settingEntity(parsed, key)],
    fixes: () => [
      ...(intended === undefined ? [] : [createFix(intended, false)]),
      ...(equivalent === undefined ? [] : [createFix(equivalent, intended === undefined)]),
    ],
  }
}

/**
 * Reports an AllowedIPs prefix with host bits. Inside the tunnel's own network the single address is probably intended;
 * elsewhere the network is.
 */
function reportHostBits(parsed: ParsedWireGuard, prefix: WireGuardPrefix): Violation {
  const network = formatIpPrefix(toIpPrefix(prefix, prefix.length))
  const hostPrefix = `${formatIpAddress(prefix)}/${getAddressWidth(prefix.family)}`
  const isInTunnel = parsed.interface.addresses.some(address =>
    prefixContains(toIpPrefix(address, address.length), prefix),
  )

  const createFix = (text: string, safe: boolean): Fix => ({
    title: `Replace with ${text}`,
    safe,
    edits: [replaceSpan(prefix.span, text)],
  })
  const networkFix = createFix(network, !isInTunnel)

  // A sole peer takes no traffic from another. A length such as /3 for /32 still takes it from the internet.
  const isHarmless = parsed.peers.length === 1 && !parsed.linesMayBeElsewhere && prefix.length >= 8
  return {
    span: prefix.span,
    effect: isHarmless ? 'informs' : 'breaks-later',
    headline: `${getWireGuardTerms(parsed).program} interprets ${prefix.text} as the whole network ${network}`,
    detail: `It ${parsed.managed ? 'assigns' : 'routes'} that network to this peer.`,
    help: `Use ${code(hostPrefix)} for the single address, or ${code(network)} for the network`,
    entities: [settingEntity(parsed, 'AllowedIPs')],
    cause: 'host bits',
    relatedEntities: [ipPrefixEntity(parsed, network)],
    fixes: () => {
      // A sole peer also carries the traffic for other hosts, which a single address would cut off.
      if (isInTunnel && parsed.peers.length === 1) return [networkFix]
      return isInTunnel ? [createFix(hostPrefix, false), networkFix] : [networkFix, createFix(hostPrefix, false)]
    },
  }
}

function* checkMissingMasks(parsed: ParsedWireGuard): Generator<Violation> {
  for (const peer of parsed.peers)
    for (const prefix of peer.allowedIps) {
      if (prefix.hasLength || prefix.sign) continue
      const cidr = `${formatIpAddress(prefix)}/${prefix.length}`
      const isZeroAddress = prefix.bits === 0n
      yield createViolation(parsed, 'AllowedIPs', {
        span: prefix.span,
        value: prefix.text,
        interpretation: isZeroAddress
          ? `${cidr}, which is a single address and not a default route`
          : 'a single address',
        equivalent: cidr,
        ...(isZeroAddress ? { intended: prefix.family === 4 ? '0.0.0.0/0' : '::/0' } : { isCosmetic: true }),
      })
    }
}

function findMisreadAddress(
  address: WireGuardPrefix,
  belongsToNode: FileSubject['belongsToNode'],
): MisreadValue | undefined {
  const { family, text: value, span, length } = address
  const interpretation = `${formatIpAddress(address)}/${length}`
  const [addressText = ''] = value.split('/')

  if (family === 4 && (addressText.split('.').length < 4 || /(?:^|\.)0[0-9x]/i.test(addressText))) {
    const intended = stripLeadingZeros(addressText)
    return {
      span,
      value,
      interpretation,
      equivalent: interpretation,
      ...(intended === undefined ? {} : { intended: `${intended}/${length}` }),
    }
  }

  // Generators of client configurations omit the mask, which is harmless there.
  if (!address.hasLength)
    return belongsToNode
      ? {
          span,
          value,
          interpretation: 'a single address without a subnet',
          equivalent: interpretation,
          isCosmetic: true,
        }
      : undefined

  if (family !== 4 || length === 0 || length >= 31) return undefined
  const hostBits = BigInt.asUintN(32 - length, address.bits)
  if (hostBits === 0n)
    return {
      span,
      value,
      interpretation: `${formatIpAddress(address)}, which is the network address and not a host address`,
      isUsable: true,
    }

  const isBroadcast = hostBits === (1n << BigInt(32 - length)) - 1n
  return isBroadcast
    ? { span, value, interpretation: `${formatIpAddress(address)}, which is the broadcast address of the network` }
    : undefined
}

function* findEndpointMisreads(endpoint: WireGuardEndpoint): Generator<MisreadValue> {
  const { host, form, address, port, portText, portKind, span, hostSpan, portSpan } = endpoint
  if (form === 'short-ipv4') {
    const [equivalent, intended] = [formatIpAddress(address!), stripLeadingZeros(host)]
    yield {
      span: hostSpan,
      value: host,
      interpretation: equivalent,
      ...omitUndefined({ intended }),
      equivalent,
    }
  }
  if (form === 'any') yield { span: hostSpan, value: host, interpretation: 'the local host' }
  if (form === 'bare-ipv6') {
    const equivalent = `[${host}]:${portText}`
    yield {
      span,
      value: `${host}:${portText}`,
      interpretation: `${equivalent}, because the port follows the last colon`,
      equivalent,
      // A group of an address has at most four digits, and an address has at most eight groups.
      isUnambiguous: portText.length > 4 || host.split(':').filter(Boolean).length === 8,
      cause: 'no brackets',
    }
  }
  if (portKind === 'service')
    yield { span: portSpan, value: portText, interpretation: `port ${port}`, equivalent: String(port) }
}

/** Returns `192.0.2.10` for `192.000.002.010`, which would be read as octal numbers. */
function stripLeadingZeros(address: string): string | undefined {
  if (!/^\d{1,3}(?:\.\d{1,3}){3}$/.test(address)) return undefined
  return address.split('.').map(Number).join('.')
}
