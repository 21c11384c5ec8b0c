/** Reports WireGuard private and preshared keys that are written in a shared configuration file. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedWireGuard, WireGuardPeer } from '../../syntax/wireguard/syntax-tree.ts'
import { deleteLines, insertBelow, replaceSpan } from '../line-edits.ts'
import { defineRule, type Fix } from '../rule.ts'

export default defineRule({
  id: 'security/committed-key',
  scope: 'file',
  effects: ['exposes'],
  certainty: 'advice',
  versions: 'all',
  title: 'WireGuard secret key in the file',
  rationale:
    'A PrivateKey in a repository is known to everybody who ever gets a copy of it: they can join the mesh in the place of this host and read what is sent to it. It stays in the history when the line is deleted.',
  remedy:
    'Make a new key on the host and keep it there: `PostUp = wg set %i private-key FILE`; PresharedKey likewise with `wg set %i peer KEY preshared-key FILE`.',
  sources: [
    'noseyparker: rules np.wireguard.1 and np.wireguard.2',
    'wireguard-tools: src/man/wg.8, private-key and preshared-key take files',
  ],
  invalid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
#            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[security/committed-key]: knows
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
`,
  moreInvalid: [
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
  valid: `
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
    const presharedSpans = parsed.peers.flatMap(({ presharedKey }) =>
      presharedKey.kind === 'known' && !presharedKey.value.isZero ? [presharedKey.value.span] : [],
    )
    if (privateKey.kind === 'known' && !privateKey.value.isZero) {
      const { span } = privateKey.value
      yield {
        span,
        message: joinSentences(
          'A private key is in the repository, and whoever has a copy of that knows it.',
          presharedSpans.length > 0 && msg`So [is|are] ${presharedSpans.length} preshared [key|keys].`,
          'Make a new one on the host and let a hook set it.',
        ),
        related: toRelatedLocations(presharedSpans),
        entities: [settingEntity(parsed, 'PrivateKey')],
        fixes: () => replaceKeysWithHooks(parsed),
      }
    } else if (presharedSpans.length > 0) {
      yield {
        span: presharedSpans[0]!,
        message: joinSentences(
          msg`${presharedSpans.length} preshared [key is|keys are] in the repository, and known to whoever has a copy of that.`,
          'Make new ones and let hooks set them.',
        ),
        related: toRelatedLocations(presharedSpans.slice(1)),
        entities: [settingEntity(parsed, 'PresharedKey')],
        fixes: () => replaceKeysWithHooks(parsed),
      }
    }
    const [commented, ...otherCommented] = parsed.commentedKeys
    if (commented)
      yield {
        span: commented,
        message:
          'A secret key stands in a comment of this file: treat it as known. Make a new one and delete the line.',
        related: toRelatedLocations(otherCommented),
      }
  },
})

/** Builds a fix that replaces every secret key in the file with a hook that reads the key from a file on the host. */
function replaceKeysWithHooks({ interface: iface, peers }: ParsedWireGuard): readonly Fix[] {
  const peerHooks = peers.flatMap((peer, i) => buildPeerHook(peer, i + 1))
  const hasPrivateKey = iface.privateKey.kind === 'known' && !iface.privateKey.value.isZero
  const privateKey = hasPrivateKey ? iface.settings.findLast(({ key }) => key === 'PrivateKey') : undefined
  const hooks = [
    ...(privateKey ? ['PostUp = wg set %i private-key /etc/wireguard/%i.key'] : []),
    ...peerHooks.map(({ hook }) => hook),
  ]
  const header = iface.headers[0]
  if (hooks.length === 0 || !header) return []
  const title = hooks.length === 1 ? 'Let a hook set the key from a file' : 'Let hooks set the keys from files'
  const hookEdit = privateKey ? replaceSpan(privateKey.lineSpan, hooks.join('\n')) : insertBelow(header, ...hooks)
  return [
    {
      title: `${title} on the host`,
      safe: false,
      edits: [hookEdit, ...peerHooks.map(({ line }) => deleteLines(line))],
    },
  ]
}

function buildPeerHook({ publicKey, presharedKey, settings }: WireGuardPeer, peerNumber: number) {
  const key = knownValue(publicKey)
  const line = settings.findLast(setting => setting.key === 'PresharedKey')?.lineSpan
  if (key === undefined || !line || presharedKey.kind !== 'known' || presharedKey.value.isZero) return []
  return [{ line, hook: `PostUp = wg set %i peer ${key} preshared-key /etc/wireguard/%i-peer${peerNumber}.psk` }]
}

function toRelatedLocations(spans: readonly Span[]) {
  return spans.slice(0, 20).map(span => ({ span, message: 'another secret key' }))
}
