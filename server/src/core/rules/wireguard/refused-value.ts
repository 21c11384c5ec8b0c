/** Values that wg, wg-quick or ip(8) refuse. */

import { say, sentences } from '../../format/say.ts'
import { fileThing, settingIn } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName, folderOf } from '../../source/source-file.ts'
import { spanOf } from '../../source/span.ts'
import type { ParsedWireGuard, WireGuardRefusal, WireGuardRefusalKind } from '../../syntax/wireguard/file.ts'
import { type RefusedAtUp, refusedAtUp } from '../../validation/wireguard/refused-at-up.ts'
import { isLeftOpen, isUnfilled } from '../../validation/wireguard/unfilled-values.ts'
import { replace } from '../line-edits.ts'
import { type Fix, type Report, rule } from '../rule.ts'

const accepted: Partial<Record<WireGuardRefusalKind, string>> = {
  'key-format': 'A key is 43 characters of base64 and `=`, as `wg genkey` or `wg pubkey` prints it.',
  'listen-port': 'A port is a decimal number from 0 to 65535.',
  fwmark: 'A mark is `off`, a decimal number or `0x…` up to 0xffffffff.',
  keepalive: 'An interval is `off` or whole seconds from 0 to 65535, without a unit.',
  'endpoint-without-port': 'An endpoint is `address:port`.',
  'endpoint-without-bracket': 'An IPv6 endpoint is `[address]:port`.',
  'endpoint-host': 'An endpoint is one address or host name, a colon and a port; IPv6 stands in brackets.',
  'endpoint-port': 'The port of an endpoint is a decimal number from 1 to 65535.',
  'allowed-address': 'AllowedIPs are full addresses, each with its own mask and separated by commas.',
  'allowed-length': 'A mask is a number of bits, at most 32 (IPv4) or 128 (IPv6).',
  'save-config': 'SaveConfig is `true` or `false`.',
}

export default rule({
  id: 'wireguard/refused-value',
  scope: 'file',
  effects: ['refuses', 'never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard value that is refused',
  why: sentences(
    'wg checks its own values when the file is loaded and gives up on the whole interface.',
    'Address, MTU and Table are checked by ip(8) when the interface comes up, and wg-quick then removes it again.',
  ),
  remedy: 'Write the value as the message says.',
  sources: [
    'wireguard-tools: src/config.c and src/encoding.c',
    'wireguard-tools: src/wg-quick/linux.bash, parse_options',
    'Measured with wireguard-tools 1.0.20210914 on 353 inputs',
  ],
  bad: `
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
PersistentKeepalive = 25s
#                     ^^^ 💡 error[wireguard/refused-value]: seconds
`,
  alsoBad: [
    `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = big
#     ^^^ error[wireguard/refused-value]: ip(8)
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
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard') return
    for (const refusal of parsed.refusals) {
      const what = accepted[refusal.kind]
      if (!what || isUnfilled(refusal)) continue
      yield {
        at: refusal.span.end > refusal.span.start ? refusal.span : lineOf(refusal),
        message: sentences(`${refusal.by} refuses ${shown(refusal)}, and the interface is not configured.`, what),
        about: [settingIn(parsed, refusal.word)],
        fixes: () => fixesOf(refusal),
      }
    }
    yield* refusedByIp(parsed)
    yield* refusedName(parsed)
  },
})

function lineOf({ span }: WireGuardRefusal) {
  const start = span.file.text.lastIndexOf('\n', span.start - 1) + 1
  return spanOf(span.file, start, Math.max(span.end, span.start))
}

function shown({ word, value }: WireGuardRefusal): string {
  if (value === undefined) return `the value of ${word}`
  return `\`${word} = ${value.length > 60 ? `${value.slice(0, 60)}…` : value}\``
}

function fixesOf({ kind, value = '', span }: WireGuardRefusal): readonly Fix[] {
  const write = (text: string | undefined, safe = true): readonly Fix[] =>
    text === undefined ? [] : [{ title: `Write ${text}`, safe, edits: [replace(span, text)] }]
  switch (kind) {
    case 'keepalive':
      return write(/^(\d+)(?:s|sec|secs|seconds?)$/i.exec(value)?.[1])
    case 'fwmark':
      return write(/^0X[0-9a-fA-F]{1,8}$/.test(value) ? value.replace('X', 'x') : undefined)
    case 'save-config':
      if (/^(?:yes|on|1)$/i.test(value)) return write('true', false)
      return /^(?:no|off|0)$/i.test(value) ? write('false', false) : []
    case 'endpoint-host':
    case 'endpoint-port':
    case 'endpoint-without-port': {
      const plain = /^(?:udp:\/\/)?["']?([A-Za-z0-9.-]+:\d+)["']?(?:\/(?:udp)?)?$/.exec(value)?.[1]
      return write(plain === value ? undefined : plain)
    }
    default:
      return []
  }
}

/** What wg-quick hands to ip(8) when the interface comes up. */
function* refusedByIp(parsed: ParsedWireGuard): Generator<Report> {
  for (const refused of refusedAtUp(parsed)) {
    const { kind, value, span: at, meant } = refused
    if (kind === 'address' && isLeftOpen(value)) continue
    const table = meant ?? 'off'
    yield {
      at,
      effect: 'never-works',
      message: sayRefusedAtUp(refused),
      about: [settingIn(parsed, keyOf[kind])],
      fixes: () =>
        kind === 'table' ? [{ title: `Write ${table}`, safe: meant !== undefined, edits: [replace(at, table)] }] : [],
    }
  }
}

const keyOf = { mtu: 'MTU', table: 'Table', address: 'Address', 'repeated-address': 'Address' } as const

function sayRefusedAtUp({ kind, value, meant }: RefusedAtUp): string {
  switch (kind) {
    case 'address':
      return say`\`${value}\` is no address: wg-quick removes the interface again. Write address/bits.`
    case 'repeated-address':
      return say`${value} stands twice: ip(8) refuses the second, and wg-quick removes the interface. Delete one.`
    case 'mtu':
      return say`ip(8) refuses \`MTU = ${value}\` when the interface comes up. Write a whole number from 68 to 65535.`
    case 'table':
      return sentences(
        say`There is no routing table \`${value}\`: the first route fails and wg-quick removes the interface.`,
        meant ? say`Write \`${meant}\`.` : 'Write `off`, `auto`, a number or the name of a table.',
      )
  }
}

/** Only where wg-quick would load it from. */
function* refusedName(parsed: ParsedWireGuard): Generator<Report> {
  const { path } = parsed.file
  if (
    parsed.template ||
    !/(?:^|\/)etc\/wireguard$/.test(folderOf(path)) ||
    /^[a-zA-Z0-9_=+.-]{1,15}\.conf$/.test(baseName(path))
  )
    return
  if (knownValue(parsed.interface.privateKey) === undefined && parsed.interface.headers.length === 0) return
  const header = parsed.headers[0]
  yield {
    at: header?.span ?? spanOf(parsed.file, 0, 0),
    message: sentences(
      say`wg-quick refuses the file name \`${baseName(path)}\`, which is the name of the interface.`,
      'Use at most 15 of the characters A-Z a-z 0-9 _ = + . - before `.conf`.',
    ),
    about: [fileThing(parsed.file)],
  }
}
