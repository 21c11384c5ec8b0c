/** A file that still waits for its keys and addresses. */

import { say, sentences } from '../../format/say.ts'
import { fileThing } from '../../model/thing.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/file.ts'
import { type UnfilledValue, unfilledValues } from '../../validation/wireguard/unfilled-values.ts'
import { replace } from '../line-edits.ts'
import { type Fix, rule } from '../rule.ts'

export default rule({
  id: 'wireguard/unfilled-values',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard file with values still to be filled in',
  why: sentences(
    'wg refuses an empty key and a word in the place of a key, an address or a port,',
    'and gives up on the whole interface.',
  ),
  remedy: sentences(
    'Fill the values in.',
    'A private key that shall not be in the file can be set by a hook: `PostUp = wg set %i private-key FILE`.',
  ),
  sources: [
    'wireguard-tools: src/config.c, parse_key, parse_endpoint and parse_allowedips',
    'Measured with wireguard-tools 1.0.20210914: empty keys, words as keys, addresses and ports',
  ],
  bad: `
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
    // A template is meant to be filled in.
    if (parsed.kind !== 'wireguard' || parsed.template) return
    const values = unfilledValues(parsed)
    const [first, ...rest] = values
    if (!first) return
    const keys = [...new Set(values.map(({ key }) => `\`${key}\``))]
    yield {
      at: first.span,
      message: sentences(
        values.length === keys.length
          ? say`${keys} [is|are] still to be filled in.`
          : say`${values.length} values are still to be filled in: ${keys}.`,
        'Until then wg refuses the file.',
        isHiddenKey(values) && 'If the key was left out on purpose, let a hook set it.',
      ),
      see: rest.slice(0, 20).map(({ span, key }) => ({ at: span, message: say`\`${key}\`, too` })),
      about: [fileThing(parsed.file)],
      fixes: () => (isHiddenKey(values) ? [keyByHook(parsed, first)] : []),
    }
  },
})

/** Nothing but the private key is missing: it is kept out of the repository. */
function isHiddenKey(values: readonly UnfilledValue[]): boolean {
  return values.length === 1 && values[0]!.key === 'PrivateKey'
}

function keyByHook(parsed: ParsedWireGuard, { span }: UnfilledValue): Fix {
  const setting = parsed.interface.settings.findLast(({ key }) => key === 'PrivateKey')
  const hook = 'PostUp = wg set %i private-key /etc/wireguard/%i.key'
  return { title: 'Let a hook set the key', safe: false, edits: [replace(setting?.lineSpan ?? span, hook)] }
}
