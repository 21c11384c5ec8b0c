/** Reports a file whose keys or addresses have not been filled in yet. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { fileEntity } from '../../model/entity.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/syntax-tree.ts'
import { findUnfilledValues, type UnfilledValue } from '../../validation/wireguard/unfilled-values.ts'
import { replaceSpan } from '../line-edits.ts'
import { defineRule, type Fix } from '../rule.ts'

export default defineRule({
  id: 'wireguard/unfilled-values',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  versions: 'all',
  title: 'WireGuard file with values still to be filled in',
  rationale: joinSentences(
    'wg refuses an empty key and a word in the place of a key, an address or a port,',
    'and gives up on the whole interface.',
  ),
  remedy: joinSentences(
    'Fill the values in.',
    'A private key that shall not be in the file can be set by a hook: `PostUp = wg set %i private-key FILE`.',
  ),
  sources: [
    'wireguard-tools: src/config.c, parse_key, parse_endpoint and parse_allowedips',
    'Measured with wireguard-tools 1.0.20210914: empty keys, words as keys, addresses and ports',
  ],
  invalid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = SERVER_KEY
#           ^^^^^^^^^^ error[wireguard/unfilled-values]: Endpoint
AllowedIPs = 10.20.1.12/32
Endpoint = hostname:port
PersistentKeepalive = 25
`,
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
    // A template is meant to be filled in.
    if (parsed.kind !== 'wireguard' || parsed.template) return
    const values = findUnfilledValues(parsed)
    const [first, ...rest] = values
    if (!first) return
    const keys = [...new Set(values.map(({ key }) => `\`${key}\``))]
    yield {
      span: first.span,
      message: joinSentences(
        values.length === keys.length
          ? msg`${keys} [is|are] still to be filled in.`
          : msg`${values.length} values are still to be filled in: ${keys}.`,
        'Until then wg refuses the file.',
        lacksOnlyPrivateKey(values) && 'If the key was left out on purpose, let a hook set it.',
      ),
      related: rest.slice(0, 20).map(({ span, key }) => ({ span, message: msg`\`${key}\`, too` })),
      entities: [fileEntity(parsed.file)],
      fixes: () => (lacksOnlyPrivateKey(values) ? [buildKeyHookFix(parsed, first)] : []),
    }
  },
})

/**
 * Checks whether only the private key is missing, which suggests that it is deliberately kept out of the repository.
 */
function lacksOnlyPrivateKey(values: readonly UnfilledValue[]): boolean {
  return values.length === 1 && values[0]!.key === 'PrivateKey'
}

function buildKeyHookFix(parsed: ParsedWireGuard, { span }: UnfilledValue): Fix {
  const setting = parsed.interface.settings.findLast(({ key }) => key === 'PrivateKey')
  const hook = 'PostUp = wg set %i private-key /etc/wireguard/%i.key'
  return { title: 'Let a hook set the key', safe: false, edits: [replaceSpan(setting?.lineSpan ?? span, hook)] }
}
