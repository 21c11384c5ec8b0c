import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { hasWgToolsVersion } from '../../model/mesh/wireguard-keys.ts'
import { defineRule } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'

/**
 * The parse time is quadratic in the line length. Measured: 14,600 characters take 6.9 s with the tools of 2021, and
 * twice that since 1.0.20260223.
 */
const secondsPerSquaredLength = 6.9 / 14_600 ** 2

const prefixes = Array.from({ length: 320 }, (_, i) => `10.${20 + (i >> 6)}.${(i & 63) * 2}.0/24`)
const manyPrefixes = prefixes.join(', ')
const shortLines = Array.from({ length: 16 }, (_, i) => prefixes.slice(20 * i, 20 * i + 20).join(', '))

export default defineRule({
  id: 'wireguard/slow-line',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'very long line in a WireGuard file',
  description: joinParagraphs(
    'Reports an AllowedIPs line with thousands of characters, because wg-quick is slow to read such a line.',
    joinSentences(
      'From version 1.0.20260223, wg-quick is slow to read any very long line, even a comment.',
      'If `wireguardTools` in foretell.yaml is that version or later, the rule checks every line.',
    ),
  ),
  rationale: joinSentences(
    'A very long line delays every start of the interface.',
    'With wireguard-tools from 2021, wg-quick takes about 7 seconds to read an AllowedIPs line with 1,000 entries.',
    'The 2026 version takes about 13 seconds.',
  ),
  remedy: 'Split AllowedIPs into several lines. WireGuard combines the entries from all of them.',
  sources: [
    'wireguard-tools: src/wg-quick/linux.bash, parse_options',
    'Measured: 100, 500 and 1000 prefixes on one line take 0.07, 1.7 and 6.9 s',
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
AllowedIPs = ${manyPrefixes}
#^^^^^^^^^... 💡 warning[wireguard/slow-line]: 0.
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  fixed: { replace: manyPrefixes, with: shortLines.join('\nAllowedIPs = ') },
  valid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
`,
  *check({ parsed, wireguardTools }) {
    if (parsed.kind !== 'wireguard') return

    const hasNewerTools = hasWgToolsVersion(wireguardTools, '1.0.20260223')
    for (const { span, key } of parsed.longLines) {
      if (key !== 'AllowedIPs' && !hasNewerTools) continue

      const length = span.end - span.start
      const seconds = length ** 2 * secondsPerSquaredLength * (hasNewerTools ? 2 : 1)
      yield {
        span,
        headline: msg`wg-quick will take about ${seconds.toFixed(1)} s to read this line of ${length} characters`,
        help: key === 'AllowedIPs' ? 'Split the line into several AllowedIPs lines' : 'Split the line',
        fixes: () => {
          const peer = parsed.peers.find(({ settings }) =>
            settings.some(({ lineSpan }) => lineSpan.start === span.start),
          )
          const prefixes =
            peer?.allowedIps.filter(prefix => prefix.span.start >= span.start && prefix.span.end <= span.end) ?? []
          if (key !== 'AllowedIPs' || prefixes.length < 2) return []

          const lines: string[] = []
          for (let i = 0; i < prefixes.length; i += 20)
            lines.push(
              `AllowedIPs = ${prefixes
                .slice(i, i + 20)
                .map(({ text }) => text)
                .join(', ')}`,
            )
          return [
            { title: 'Split AllowedIPs into several lines', safe: true, edits: [replaceSpan(span, lines.join('\n'))] },
          ]
        },
      }
    }
  },
})
