/** Private and preshared keys in files that are shared. */

import { say, sentences } from '../../format/say.ts'
import { settingIn } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedWireGuard, WireGuardPeer } from '../../syntax/wireguard/file.ts'
import { deleteLines, insertBelow, replace } from '../line-edits.ts'
import { type Fix, rule } from '../rule.ts'

export default rule({
  id: 'security/committed-key',
  scope: 'file',
  effects: ['exposes'],
  certainty: 'advice',
  releases: 'all',
  title: 'WireGuard secret key in the file',
  why: 'A PrivateKey in a repository is known to everybody who ever gets a copy of it: they can join the mesh in the place of this host and read what is sent to it. It stays in the history when the line is deleted.',
  remedy:
    'Make a new key on the host and keep it there: `PostUp = wg set %i private-key FILE`; PresharedKey likewise with `wg set %i peer KEY preshared-key FILE`.',
  sources: [
    'noseyparker: rules np.wireguard.1 and np.wireguard.2',
    'wireguard-tools: src/man/wg.8, private-key and preshared-key take files',
  ],
  bad: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
#            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[security/committed-key]: knows
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
`,
  alsoBad: [
    `
#- wg0.conf
[Interface]
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
PostUp = wg set %i private-key /etc/wireguard/private.key

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
PresharedKey = foretellExampleKeyOfDb4///////////////////A=
#              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[security/committed-key]: 1 preshared key is
`,
  ],
  good: `
#- wg0.conf
[Interface]
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
PostUp = wg set %i private-key /etc/wireguard/private.key
`,
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard') return
    const { privateKey } = parsed.interface
    const shared = parsed.peers.flatMap(({ presharedKey }) =>
      presharedKey.kind === 'known' && !presharedKey.value.zero ? [presharedKey.value.span] : [],
    )
    if (privateKey.kind === 'known' && !privateKey.value.zero) {
      const { span } = privateKey.value
      yield {
        at: span,
        message: sentences(
          'A private key is in the repository, and whoever has a copy of that knows it.',
          shared.length > 0 && say`So [is|are] ${shared.length} preshared [key|keys].`,
          'Make a new one on the host and let a hook set it.',
        ),
        see: related(shared),
        about: [settingIn(parsed, 'PrivateKey')],
        fixes: () => hooksInstead(parsed),
      }
    } else if (shared.length > 0) {
      yield {
        at: shared[0]!,
        message: sentences(
          say`${shared.length} preshared [key is|keys are] in the repository, and known to whoever has a copy of that.`,
          'Make new ones and let hooks set them.',
        ),
        see: related(shared.slice(1)),
        about: [settingIn(parsed, 'PresharedKey')],
        fixes: () => hooksInstead(parsed),
      }
    }
    const [commented, ...more] = parsed.commentedKeys
    if (commented)
      yield {
        at: commented,
        message:
          'A secret key stands in a comment of this file: treat it as known. Make a new one and delete the line.',
        see: related(more),
      }
  },
})

/** Hooks that set every secret key of the file from files that stay on the host. */
function hooksInstead({ interface: own, peers }: ParsedWireGuard): readonly Fix[] {
  const shared = peers.flatMap((peer, i) => hookForPeer(peer, i + 1))
  const secret = own.privateKey.kind === 'known' && !own.privateKey.value.zero
  const privateKey = secret ? own.settings.findLast(({ key }) => key === 'PrivateKey') : undefined
  const hooks = [
    ...(privateKey ? ['PostUp = wg set %i private-key /etc/wireguard/%i.key'] : []),
    ...shared.map(({ hook }) => hook),
  ]
  const header = own.headers[0]
  if (hooks.length === 0 || !header) return []
  const title = hooks.length === 1 ? 'Let a hook set the key from a file' : 'Let hooks set the keys from files'
  const written = privateKey ? replace(privateKey.lineSpan, hooks.join('\n')) : insertBelow(header, ...hooks)
  return [
    { title: `${title} on the host`, safe: false, edits: [written, ...shared.map(({ line }) => deleteLines(line))] },
  ]
}

function hookForPeer({ publicKey, presharedKey, settings }: WireGuardPeer, number: number) {
  const key = knownValue(publicKey)
  const line = settings.findLast(setting => setting.key === 'PresharedKey')?.lineSpan
  if (key === undefined || !line || presharedKey.kind !== 'known' || presharedKey.value.zero) return []
  return [{ line, hook: `PostUp = wg set %i peer ${key} preshared-key /etc/wireguard/%i-peer${number}.psk` }]
}

function related(spans: readonly Span[]) {
  return spans.slice(0, 20).map(at => ({ at, message: 'another secret key' }))
}
