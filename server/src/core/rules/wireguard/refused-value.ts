/** Reports values that wg, wg-quick or ip(8) reject. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { fileEntity, settingEntity } from '../../model/entity.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName, dirName } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import type { ParsedWireGuard, WireGuardError, WireGuardErrorKind } from '../../syntax/wireguard/syntax-tree.ts'
import { isUnfilledAddress, isUnfilledValue } from '../../validation/wireguard/unfilled-values.ts'
import { findWgQuickUpErrors, type WgQuickUpError } from '../../validation/wireguard/wg-quick-up.ts'
import { replaceSpan } from '../line-edits.ts'
import { defineRule, type Fix, type Violation } from '../rule.ts'

const formatHints: Partial<Record<WireGuardErrorKind, string>> = {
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

export default defineRule({
  id: 'wireguard/refused-value',
  scope: 'file',
  effects: ['refuses', 'never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'WireGuard value that is refused',
  rationale: joinSentences(
    'wg checks its own values when the file is loaded and gives up on the whole interface.',
    'Address, MTU and Table are checked by ip(8) when the interface comes up, and wg-quick then removes it again.',
  ),
  remedy: 'Write the value as the message says.',
  sources: [
    'wireguard-tools: src/config.c and src/encoding.c',
    'wireguard-tools: src/wg-quick/linux.bash, parse_options',
    'Measured with wireguard-tools 1.0.20210914 on 353 inputs',
  ],
  invalid: `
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
  moreInvalid: [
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
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard') return
    for (const error of parsed.errors) {
      const hint = formatHints[error.kind]
      if (!hint || isUnfilledValue(error)) continue
      yield {
        span: error.span.end > error.span.start ? error.span : extendToLineStart(error),
        message: joinSentences(
          `${error.tool} refuses ${describeValue(error)}, and the interface is not configured.`,
          hint,
        ),
        entities: [settingEntity(parsed, error.word)],
        fixes: () => buildFixes(error),
      }
    }
    yield* checkIpValues(parsed)
    yield* checkFileName(parsed)
  },
})

function extendToLineStart({ span }: WireGuardError) {
  const start = span.file.text.lastIndexOf('\n', span.start - 1) + 1
  return createSpan(span.file, start, Math.max(span.end, span.start))
}

function describeValue({ word, value }: WireGuardError): string {
  if (value === undefined) return `the value of ${word}`
  return `\`${word} = ${value.length > 60 ? `${value.slice(0, 60)}…` : value}\``
}

function buildFixes({ kind, value = '', span }: WireGuardError): readonly Fix[] {
  const replaceWith = (text: string | undefined, safe = true): readonly Fix[] =>
    text === undefined ? [] : [{ title: `Write ${text}`, safe, edits: [replaceSpan(span, text)] }]
  switch (kind) {
    case 'keepalive':
      return replaceWith(/^(\d+)(?:s|sec|secs|seconds?)$/i.exec(value)?.[1])
    case 'fwmark':
      return replaceWith(/^0X[0-9a-fA-F]{1,8}$/.test(value) ? value.replace('X', 'x') : undefined)
    case 'save-config':
      if (/^(?:yes|on|1)$/i.test(value)) return replaceWith('true', false)
      return /^(?:no|off|0)$/i.test(value) ? replaceWith('false', false) : []
    case 'endpoint-host':
    case 'endpoint-port':
    case 'endpoint-without-port': {
      const endpoint = /^(?:udp:\/\/)?["']?([A-Za-z0-9.-]+:\d+)["']?(?:\/(?:udp)?)?$/.exec(value)?.[1]
      return replaceWith(endpoint === value ? undefined : endpoint)
    }
    default:
      return []
  }
}

/** Checks the values that wg-quick passes to ip(8) when the interface comes up. */
function* checkIpValues(parsed: ParsedWireGuard): Generator<Violation> {
  for (const error of findWgQuickUpErrors(parsed)) {
    const { kind, value, span, suggestion } = error
    if (kind === 'address' && isUnfilledAddress(value)) continue
    const table = suggestion ?? 'off'
    yield {
      span,
      effect: 'never-works',
      message: describeUpError(error),
      entities: [settingEntity(parsed, keysByKind[kind])],
      fixes: () =>
        kind === 'table'
          ? [{ title: `Write ${table}`, safe: suggestion !== undefined, edits: [replaceSpan(span, table)] }]
          : [],
    }
  }
}

const keysByKind = { mtu: 'MTU', table: 'Table', address: 'Address', 'repeated-address': 'Address' } as const

function describeUpError({ kind, value, suggestion }: WgQuickUpError): string {
  switch (kind) {
    case 'address':
      return msg`\`${value}\` is no address: wg-quick removes the interface again. Write address/bits.`
    case 'repeated-address':
      return msg`${value} stands twice: ip(8) refuses the second, and wg-quick removes the interface. Delete one.`
    case 'mtu':
      return msg`ip(8) refuses \`MTU = ${value}\` when the interface comes up. Write a whole number from 68 to 65535.`
    case 'table':
      return joinSentences(
        msg`There is no routing table \`${value}\`: the first route fails and wg-quick removes the interface.`,
        suggestion ? msg`Write \`${suggestion}\`.` : 'Write `off`, `auto`, a number or the name of a table.',
      )
  }
}

/** Checks the file name, but only in the directory that wg-quick loads files from. */
function* checkFileName(parsed: ParsedWireGuard): Generator<Violation> {
  const { path } = parsed.file
  if (
    parsed.template ||
    !/(?:^|\/)etc\/wireguard$/.test(dirName(path)) ||
    /^[a-zA-Z0-9_=+.-]{1,15}\.conf$/.test(baseName(path))
  )
    return
  if (knownValue(parsed.interface.privateKey) === undefined && parsed.interface.headers.length === 0) return
  const header = parsed.headers[0]
  yield {
    span: header?.span ?? createSpan(parsed.file, 0, 0),
    message: joinSentences(
      msg`wg-quick refuses the file name \`${baseName(path)}\`, which is the name of the interface.`,
      'Use at most 15 of the characters A-Z a-z 0-9 _ = + . - before `.conf`.',
    ),
    entities: [fileEntity(parsed.file)],
  }
}
