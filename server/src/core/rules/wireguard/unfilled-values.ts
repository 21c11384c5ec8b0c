/** Reports a file whose keys or addresses have not been filled in yet. */

import { unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { fileEntity } from '../../model/entity.ts'
import { findDraftPlaceholders } from '../../model/mesh/peer-draft.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/syntax-tree.ts'
import { findUnfilledWireGuardValues, type UnfilledWireGuardValue } from '../../validation/wireguard/unfilled-values.ts'
import { defineRule, type Fix } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'
import { hookReloadWarning } from '../shared/tunnel-reload.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'

export default defineRule({
  id: 'wireguard/unfilled-values',
  scope: 'file',
  effects: ['refuses', 'informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'WireGuard file with values that are not filled in',
  description: joinSentences(
    'Reports a WireGuard file in which a cryptographic key, such as PrivateKey, has no value.',
    'Also reports placeholder text where a key, address or port should be.',
    'Template files are not reported, because their values are filled in later.',
    'A file without a real private key is an example or a cleaned copy, so it gets only an info unless a node uses it.',
    'The placeholders that a quick fix or completion has left also get an info.',
  ),
  rationale:
    'The whole interface fails. wg rejects an empty key, and placeholder text instead of a key, address or port.',
  remedy: joinSentences(
    'Fill in the values.',
    'To keep the private key out of the WireGuard file, load it from a separate key file.',
    'Use the hook `PostUp = wg set %i private-key KEY_FILE`.',
    hookReloadWarning,
  ),
  errorMessages: [
    'Line unrecognized: …',
    'Key is not the correct length or format: …',
    'Unable to parse IP address: …',
  ],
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
  moreInvalid: [
    `
#- wg0.conf
[Interface]
PrivateKey = CLIENT_KEY
#            ^^^^^^^^^^ 💡 info[wireguard/unfilled-values]
Address = 10.20.1.11/24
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
  *check({ parsed, belongsToNode }) {
    // A template is meant to be filled in.
    if (parsed.kind !== 'wireguard' || parsed.template) return
    const rejected = findUnfilledWireGuardValues(parsed)
    const values =
      rejected.length > 0
        ? rejected
        : findDraftPlaceholders(parsed).map(({ key, valueSpan }) => ({ key, span: valueSpan, empty: false }))
    const [first, ...rest] = values
    if (!first) return
    const terms = getWireGuardTerms(parsed)
    const keys = unique(values.map(({ key }) => terms.key(key)))
    const isExample = parsed.interface.privateKey.kind === 'unknown' || values.some(({ key }) => key === 'PrivateKey')
    yield {
      span: first.span,
      effect: rejected.length === 0 || (belongsToNode === false && isExample) ? 'informs' : 'refuses',
      headline:
        values.length === keys.length
          ? msg`${keys} [is|are] not filled in, so ${terms.program} will reject this file`
          : msg`${values.length} values (${keys}) are not filled in, so ${terms.program} will reject this file`,
      help: lacksOnlyPrivateKey(values)
        ? 'Fill in the key, or set it with a PostUp hook if you left it out on purpose'
        : `Fill in the ${values.length === 1 ? 'value' : 'values'}`,
      related: rest
        .slice(0, 20)
        .map(({ span, key }) => ({ span, message: msg`${terms.key(key)} is also not filled in` })),
      entities: [fileEntity(parsed.file)],
      fixes: () => (lacksOnlyPrivateKey(values) ? [buildKeyHookFix(parsed, first)] : []),
    }
  },
})

/**
 * Checks whether only the private key is missing, which suggests that it is deliberately kept out of the repository.
 */
function lacksOnlyPrivateKey(values: readonly UnfilledWireGuardValue[]): boolean {
  return values.length === 1 && values[0]!.key === 'PrivateKey'
}

function buildKeyHookFix(parsed: ParsedWireGuard, { span }: UnfilledWireGuardValue): Fix {
  const setting = parsed.interface.settings.findLast(({ key }) => key === 'PrivateKey')
  const hook = 'PostUp = wg set %i private-key /etc/wireguard/%i.key'
  return {
    title: 'Set the private key with a PostUp hook',
    safe: false,
    edits: [replaceSpan(setting?.lineSpan ?? span, hook)],
  }
}
