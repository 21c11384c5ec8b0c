/** Values that are accepted, but as something else than they look like. */

import { say, sentences } from '../../format/say.ts'
import { holds, prefixOf, showAddress, showPrefix, widthOf } from '../../ip/ip-network.ts'
import type { FileSubject } from '../../model/file-subject.ts'
import { prefixIn, settingIn } from '../../model/thing.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedWireGuard, WireGuardEndpoint, WireGuardKey, WrittenPrefix } from '../../syntax/wireguard/file.ts'
import { replace } from '../line-edits.ts'
import { type Fix, type Report, rule } from '../rule.ts'

export default rule({
  id: 'wireguard/misread-value',
  scope: 'file',
  effects: ['breaks-later', 'tidies'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard value that is read as something else',
  why: sentences(
    'Short, octal and hexadecimal addresses, addresses with host bits, service names as ports',
    'and addresses without a mask are all accepted, each as something that the file does not show.',
  ),
  remedy: 'Write what was meant.',
  sources: [
    'wireguard-tools: src/config.c, validate_netmask',
    'glibc: getaddrinfo and inet_aton',
    'Measured with wireguard-tools 1.0.20210914: 192.0.2, 192.000.002.010, bare IPv6, host bits',
  ],
  yieldsTo: [{ rule: 'wireguard/stolen-prefix', sharing: 'prefix' }],
  bad: `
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
`,
  alsoBad: [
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
  good: `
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
  *check({ parsed, isCassandraNodes }) {
    if (parsed.kind !== 'wireguard') return
    for (const { prefix } of parsed.warnings) yield hostBits(parsed, prefix)
    yield* withoutMask(parsed)
    for (const address of parsed.interface.addresses) {
      const misread = misreadAddress(address, isCassandraNodes)
      if (misread) yield report(parsed, 'Address', misread)
    }
    for (const peer of parsed.peers)
      if (peer.endpoint.kind === 'known')
        for (const misread of misreadEndpoint(peer.endpoint.value)) yield report(parsed, 'Endpoint', misread)
    const port = parsed.interface.settings.find(({ key }) => key === 'ListenPort')
    const { listenPort } = parsed.interface
    if (port && listenPort.kind === 'known' && /[a-z]/i.test(port.value))
      yield report(parsed, 'ListenPort', {
        at: port.valueSpan,
        value: port.value,
        read: `port ${listenPort.value}`,
        same: String(listenPort.value),
      })
  },
})

interface Misread {
  readonly at: Span
  readonly value: string
  readonly read: string
  /** Another spelling of what is read: to write it changes nothing. */
  readonly same?: string
  /** What it looks like, and what is probably meant. */
  readonly meant?: string
  readonly isUntidyOnly?: boolean
}

function report(parsed: ParsedWireGuard, key: WireGuardKey, misread: Misread): Report {
  const { at, value, read, same, meant, isUntidyOnly } = misread
  const write = (text: string, safe: boolean): Fix => ({ title: `Write ${text}`, safe, edits: [replace(at, text)] })
  return {
    at,
    effect: isUntidyOnly ? 'tidies' : 'breaks-later',
    message: say`\`${value}\` is read as ${read}. Write what is meant.`,
    about: [settingIn(parsed, key)],
    fixes: () => [
      ...(meant === undefined ? [] : [write(meant, false)]),
      ...(same === undefined ? [] : [write(same, meant === undefined)]),
    ],
  }
}

/** Of a host in the tunnel's own network the address is meant; of a network elsewhere the network. */
function hostBits(parsed: ParsedWireGuard, prefix: WrittenPrefix): Report {
  const network = showPrefix(prefixOf(prefix, prefix.length))
  const alone = `${showAddress(prefix)}/${widthOf(prefix.family)}`
  const isInTunnel = parsed.interface.addresses.some(own => holds(prefixOf(own, own.length), prefix))
  const write = (text: string, safe: boolean): Fix => ({
    title: `Write ${text}`,
    safe,
    edits: [replace(prefix.span, text)],
  })
  const forNetwork = write(network, !isInTunnel)
  return {
    at: prefix.span,
    effect: 'breaks-later',
    message: sentences(
      say`\`${prefix.text}\` is read as the whole network ${network}, which all goes to this peer.`,
      say`Write ${alone} for the one address, ${network} for the network.`,
    ),
    about: [settingIn(parsed, 'AllowedIPs')],
    cause: 'host bits',
    concerns: [prefixIn(parsed, network)],
    fixes: () => {
      // The only peer carries the others, too: with its own address alone they would be cut off.
      if (isInTunnel && parsed.peers.length === 1) return [forNetwork]
      return isInTunnel ? [write(alone, false), forNetwork] : [forNetwork, write(alone, false)]
    },
  }
}

function* withoutMask(parsed: ParsedWireGuard): Generator<Report> {
  for (const peer of parsed.peers)
    for (const prefix of peer.allowedIps) {
      if (prefix.hasLength || prefix.sign) continue
      const read = `${showAddress(prefix)}/${prefix.length}`
      const isAny = prefix.bits === 0n
      yield report(parsed, 'AllowedIPs', {
        at: prefix.span,
        value: prefix.text,
        read: isAny ? `${read}, this one address and no default route` : read,
        same: read,
        ...(isAny ? { meant: prefix.family === 4 ? '0.0.0.0/0' : '::/0' } : { isUntidyOnly: true }),
      })
    }
}

function misreadAddress(
  address: WrittenPrefix,
  isCassandraNodes: FileSubject['isCassandraNodes'],
): Misread | undefined {
  const { family, text: value, span: at, length } = address
  const read = `${showAddress(address)}/${length}`
  const [written = ''] = value.split('/')
  if (family === 4 && (written.split('.').length < 4 || /(?:^|\.)0[0-9x]/i.test(written))) {
    const meant = withoutLeadingZeros(written)
    return { at, value, read, same: read, ...(meant === undefined ? {} : { meant: `${meant}/${length}` }) }
  }
  // Generators for clients leave the mask out, and nothing comes of it.
  if (!address.hasLength)
    return isCassandraNodes
      ? { at, value, read: `${read}, with no network around it`, same: read, isUntidyOnly: true }
      : undefined
  if (family !== 4 || length === 0 || length >= 31) return undefined
  const host = BigInt.asUintN(32 - length, address.bits)
  if (host === 0n) return { at, value, read: `${showAddress(address)}, the name of the network, not of a host` }
  const isLast = host === (1n << BigInt(32 - length)) - 1n
  return isLast ? { at, value, read: `${showAddress(address)}, the broadcast address of the network` } : undefined
}

function* misreadEndpoint(endpoint: WireGuardEndpoint): Generator<Misread> {
  const { host, form, address, port, portText, portKind, span, hostSpan, portSpan } = endpoint
  if (form === 'short-ipv4') {
    const [same, meant] = [showAddress(address!), withoutLeadingZeros(host)]
    yield { at: hostSpan, value: host, read: same, ...(meant === undefined ? {} : { meant }), same }
  }
  if (form === 'any') yield { at: hostSpan, value: host, read: 'this host itself' }
  if (form === 'bare-ipv6') {
    const same = `[${host}]:${portText}`
    yield { at: span, value: `${host}:${portText}`, read: `${same}, as the last colon divides`, same }
  }
  if (portKind === 'service') yield { at: portSpan, value: portText, read: `port ${port}`, same: String(port) }
}

/** `192.0.2.10` for `192.000.002.010`, which is read as octal numbers. */
function withoutLeadingZeros(address: string): string | undefined {
  if (!/^\d{1,3}(?:\.\d{1,3}){3}$/.test(address)) return undefined
  return address.split('.').map(Number).join('.')
}
