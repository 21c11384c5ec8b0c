/** A key that is set twice in a section, where only the last one counts; and a second [Interface]. */

import { say, sentences } from '../../format/say.ts'
import { settingIn } from '../../model/thing.ts'
import type { ParsedWireGuard, WireGuardSetting } from '../../syntax/wireguard/file.ts'
import { deleteLines, lineNumber } from '../line-edits.ts'
import { type Report, rule } from '../rule.ts'

const single = new Set([
  'PrivateKey',
  'ListenPort',
  'FwMark',
  'MTU',
  'Table',
  'SaveConfig',
  'PublicKey',
  'PresharedKey',
  'Endpoint',
  'PersistentKeepalive',
])

export default rule({
  id: 'wireguard/repeated-key',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard key that is set twice',
  why: sentences(
    'Of a key that takes one value the last line counts, without a word;',
    'several [Interface] sections are read as one. Whoever edits the first line changes nothing.',
  ),
  remedy: 'Keep one line.',
  sources: [
    'wireguard-tools: src/config.c, process_line',
    'Measured with wireguard-tools 1.0.20210914: ListenPort, PrivateKey, PublicKey, Endpoint, keepalive and MTU twice',
  ],
  bad: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
#^^^^^^^^^^^^^^^^^ 💡 warning[wireguard/repeated-key]: ListenPort
MTU = 1420
ListenPort = 51821
`,
  good: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
`,
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard' || parsed.linesMayBeElsewhere) return
    yield* repeated(parsed, parsed.interface.settings)
    for (const peer of parsed.peers) yield* repeated(parsed, peer.settings)
    const [first, second] = parsed.interface.headers
    if (first && second)
      yield {
        at: second,
        message: sentences(
          say`This is a second [Interface]; the first is on line ${String(lineNumber(first))}.`,
          'wg reads both as one, and of equal keys the last one counts. Join them.',
        ),
        see: [{ at: first, message: 'the first [Interface]' }],
      }
  },
})

function* repeated(parsed: ParsedWireGuard, settings: readonly WireGuardSetting[]): Generator<Report> {
  if (settings.length < 2) return
  const last = new Map<string, WireGuardSetting>()
  for (const setting of settings) {
    if (!single.has(setting.key)) continue
    const earlier = last.get(setting.key)
    last.set(setting.key, setting)
    if (!earlier) continue
    const later = setting
    yield {
      at: earlier.lineSpan,
      message: sentences(
        say`\`${setting.key}\` is set again on line ${String(lineNumber(later.lineSpan))}, and the last one counts.`,
        'Delete one of the two.',
      ),
      see: [{ at: later.keySpan, message: 'this one counts' }],
      about: [settingIn(parsed, setting.key)],
      fixes: () => [{ title: 'Delete the line without effect', safe: false, edits: [deleteLines(earlier.lineSpan)] }],
    }
  }
}
