import { joinSentences } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import type { ParsedWireGuard, WireGuardSetting } from '../../syntax/wireguard/syntax-tree.ts'
import { defineRule, type Violation } from '../rule.ts'
import { deleteLines, getLineNumber } from '../shared/line-edits.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

const singleValueKeys = new Set([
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

export default defineRule({
  id: 'wireguard/repeated-key',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'WireGuard setting that is set twice',
  description: joinSentences(
    'Reports a setting that appears more than once in a section but takes only one value, such as ListenPort.',
    'Also reports a second [Interface] section.',
  ),
  rationale: joinSentences(
    'Editing the earlier line has no effect, because WireGuard silently uses only the last line.',
    'Several [Interface] sections count as one section.',
  ),
  remedy: 'Keep one line for each setting, and one [Interface] section.',
  sources: [
    'wireguard-tools: src/config.c, process_line',
    'Measured with wireguard-tools 1.0.20210914: ListenPort, PrivateKey, PublicKey, Endpoint, keepalive and MTU twice',
  ],
  invalid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
#^^^^^^^^^^^^^^^^^ 💡 warning[wireguard/repeated-key]: ListenPort
MTU = 1420
ListenPort = 51821
`,
  valid: { replace: 'ListenPort = 51821\n', with: '' },
  fixed: { replace: 'ListenPort = 51820\n', with: '' },
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard' || parsed.linesMayBeElsewhere) return
    yield* checkDuplicateKeys(parsed, parsed.interface.settings)
    for (const peer of parsed.peers) yield* checkDuplicateKeys(parsed, peer.settings)
    const [first, second] = parsed.interface.headers
    if (first && second)
      yield {
        span: second,
        headline: 'This is a second [Interface] section',
        detail: joinSentences(
          `The first is on line ${getLineNumber(first)}.`,
          'wg reads both as one section, and uses the last value of a repeated setting.',
        ),
        help: 'Merge the two sections',
        related: [{ span: first, message: 'the first [Interface] section' }],
      }
  },
})

function* checkDuplicateKeys(parsed: ParsedWireGuard, settings: readonly WireGuardSetting[]): Generator<Violation> {
  if (settings.length < 2) return
  const lastByKey = new Map<string, WireGuardSetting>()
  for (const setting of settings) {
    if (!singleValueKeys.has(setting.key)) continue
    const earlier = lastByKey.get(setting.key)
    lastByKey.set(setting.key, setting)
    if (!earlier) continue
    const later = setting
    const name = getWireGuardTerms(parsed).key(setting.key)
    yield {
      span: earlier.lineSpan,
      headline: `This line has no effect because ${name} is set again on line ${getLineNumber(later.lineSpan)}`,
      help: 'Delete one of the two lines',
      related: [{ span: later.keySpan, message: 'this line overrides the earlier one' }],
      entities: [settingEntity(parsed, setting.key)],
      fixes: () => [{ title: `Delete the earlier ${name} line`, safe: false, edits: [deleteLines(earlier.lineSpan)] }],
    }
  }
}
