import { code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { fileEntity, settingEntity } from '../../model/entity.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName, dirName } from '../../source/source-file.ts'
import { createSpan } from '../../source/span.ts'
import type { ParsedWireGuard, WireGuardError, WireGuardErrorKind } from '../../syntax/wireguard/syntax-tree.ts'
import { findWireGuardSlip } from '../../validation/slips/line-slips.ts'
import { isInUnfilledAddress, isUnfilledWireGuardValue } from '../../validation/wireguard/unfilled-values.ts'
import { findWgQuickUpErrors, type WgQuickUpError } from '../../validation/wireguard/wg-quick-up.ts'
import { defineRule, type Fix, type Violation, type ViolationText } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { createSlipFixes } from '../shared/slip-fixes.ts'

const formatHints: Partial<Record<WireGuardErrorKind, string>> = {
  'key-format': 'Use a key of 43 base64 characters followed by `=`, as printed by `wg genkey` or `wg pubkey`',
  'listen-port': 'Use a decimal number from 0 to 65535',
  fwmark: 'Use `off`, or a decimal or hexadecimal (`0x…`) number up to 0xffffffff',
  keepalive: 'Use `off` or a number of seconds from 0 to 65535, without a unit or a fraction',
  'endpoint-without-port': 'Use the form `address:port`',
  'endpoint-without-bracket': 'Use the form `[address]:port` for an IPv6 endpoint',
  'endpoint-host': 'Use the form `host:port` with only one host, and put an IPv6 address in brackets',
  'endpoint-port': 'Use a decimal port number from 1 to 65535',
  'allowed-address': 'Use a comma-separated list of full IP addresses, each with its prefix length',
  'allowed-length': 'Use a prefix length in bits, at most 32 for IPv4 or 128 for IPv6',
  'save-config': 'Use `true` or `false`',
}

export default defineRule({
  id: 'wireguard/refused-value',
  scope: 'file',
  effects: ['refuses', 'never-works'],
  certainty: 'proven',
  fixGround: 'repair',
  title: 'invalid WireGuard value',
  description: joinSentences(
    'Reports a value that wg, wg-quick or the `ip` command rejects.',
    'Also reports a file in /etc/wireguard whose name is not a valid interface name.',
  ),
  rationale: joinParagraphs(
    'One invalid value makes the whole interface fail. wg checks most values when it loads the file.',
    'The `ip` command checks Address, MTU and Table later. If it rejects one, wg-quick removes the interface.',
  ),
  remedy: 'Correct the value. The finding describes the expected format.',
  errorMessages: [
    'Key is not the correct length or format: …',
    'Unable to parse IP address: …',
    'AllowedIP is not in the correct format: …',
    'Unable to find port of endpoint: …',
    'Unable to find matching brace of endpoint: …',
    'Servname not supported for ai_socktype: …',
    'Name or service not known: …',
    'Persistent keepalive interval is neither 0/off nor 1-65535: …',
    'Fwmark is neither 0/off nor 0-0xffffffff: …',
    'wg-quick: … is neither true nor false',
    'wg-quick: The config file must be a valid interface name, followed by .conf',
    'Error: inet prefix is expected rather than …',
    'Error: ipv4: Address already assigned.',
    'Error: mtu less than device minimum.',
    'Error: mtu greater than device maximum.',
    'Error: argument … is wrong: Invalid "mtu" value',
    'Error: argument … is wrong: "table" value is invalid',
  ],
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
#     ^^^ error[wireguard/refused-value]: command will reject
`,
  ],
  valid: { replace: 'PersistentKeepalive = 25s', with: 'PersistentKeepalive = 25' },
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard' || parsed.managed) return
    for (const error of parsed.errors) {
      const hint = formatHints[error.kind]
      if (!hint || isUnfilledWireGuardValue(error)) continue
      yield {
        span: error.span.end > error.span.start ? error.span : extendToLineStart(error),
        headline: `${error.tool} will reject the value of ${error.word} and leave the interface unconfigured`,
        detail: quoteValue(error),
        help: hint,
        entities: [settingEntity(parsed, error.word)],
        fixes: () => {
          const fixes = buildFixes(error)
          return fixes.length > 0 ? fixes : createSlipFixes(findWireGuardSlip(error.span, parsed))
        },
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

function quoteValue({ value }: WireGuardError): string | undefined {
  return value && `The rejected text is ${code(value.length > 60 ? `${value.slice(0, 60)}…` : value)}.`
}

function buildFixes({ kind, value = '', span }: WireGuardError): readonly Fix[] {
  const replaceWith = (text: string | undefined, safe = true): readonly Fix[] =>
    text === undefined ? [] : [{ title: `Replace with ${text}`, safe, edits: [replaceSpan(span, text)] }]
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
    const { kind, span, suggestion } = error
    if (kind === 'address' && isInUnfilledAddress(parsed, span)) continue
    const table = suggestion ?? 'off'
    yield {
      span,
      effect: 'never-works',
      ...describeUpError(error),
      entities: [settingEntity(parsed, keysByKind[kind])],
      fixes: () =>
        kind === 'table'
          ? [{ title: `Set Table to ${table}`, safe: suggestion !== undefined, edits: [replaceSpan(span, table)] }]
          : createSlipFixes(findWireGuardSlip(span, parsed)),
    }
  }
}

const keysByKind = { mtu: 'MTU', table: 'Table', address: 'Address', 'repeated-address': 'Address' } as const

function describeUpError({ kind, value, suggestion }: WgQuickUpError): ViolationText {
  switch (kind) {
    case 'address':
      return {
        headline: 'This address is invalid, so wg-quick will remove the interface',
        detail: `The rejected text is ${code(value)}.`,
        help: 'Use an IP address and a prefix length, in the form `address/length`',
      }
    case 'repeated-address':
      return {
        headline: `Address ${value} is listed twice, so wg-quick will remove the interface`,
        detail: 'The `ip` command will reject the duplicate.',
        help: 'Delete the duplicate',
      }
    case 'mtu':
      return {
        headline: 'The ip command will reject this MTU when the interface comes up',
        detail: `The rejected text is ${code(value)}.`,
        help: 'Use an integer from 68 to 65535',
      }
    case 'table':
      return {
        headline: 'This routing table does not exist, so wg-quick will remove the interface',
        detail: `Adding the first route to table ${code(value)} will fail.`,
        help: suggestion
          ? `Correct the name, probably to ${code(suggestion)}`
          : 'Use `off`, `auto`, a number or the name of a table',
      }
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
    headline: `wg-quick will reject the file name ${baseName(path)} because it is not a valid interface name`,
    help: 'Before `.conf`, use at most 15 characters from `A-Z a-z 0-9 _ = + . -`',
    entities: [fileEntity(parsed.file)],
  }
}
