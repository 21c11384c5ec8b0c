import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { findFileKey } from '../../source/key-file.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/syntax-tree.ts'
import { defineRule, type Violation } from '../rule.ts'
import { hookReloadWarning } from '../shared/tunnel-reload.ts'

export default defineRule({
  id: 'security/committed-key',
  scope: 'file',
  effects: ['exposes', 'informs'],
  certainty: 'advice',
  title: 'WireGuard secret key in a configuration file',
  description: joinSentences(
    'Reports a WireGuard private key or preshared key that is written in a configuration file.',
    'Keys in comments are reported too,',
    'and so is a file named `wg0.key`, `private.key` or `privatekey` that Git tracks or does not ignore.',
    'If Foretell can see that the folder is in no Git repository, a key in a configuration file is only an info.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Anyone with a copy of the repository knows the key.',
      'The key stays in the repository history after you delete the line.',
    ),
    'With a private key, an attacker can impersonate the host in the WireGuard mesh and receive its traffic.',
  ),
  remedy: joinParagraphs(
    joinSentences(
      'Generate a new key, and store it in a file on the host, outside the repository.',
      'For a private key, give the new public key to every peer.',
      'For a preshared key, use the new key on both hosts.',
    ),
    'Then load the key from its file:',
    bulletList(
      'wg-quick, private key: add `PostUp = wg set %i private-key FILE`.',
      'wg-quick, preshared key: add `PostUp = wg set %i peer PEER_PUBLIC_KEY preshared-key FILE`.',
      'systemd-networkd: use `PrivateKeyFile=` or `PresharedKeyFile=`.',
      'netplan: replace the key with the path of the file.',
    ),
    hookReloadWarning,
  ),
  sources: [
    'noseyparker: rules np.wireguard.1 and np.wireguard.2',
    'wireguard-tools: src/man/wg.8, private-key and preshared-key take files',
  ],
  invalid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
#            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[security/committed-key]: knows
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
`,
  moreInvalid: [
    `
#- hosts/db1/wg0.key
foretellExampleKeyOfDb1///////////////////A=
#^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[security/committed-key]: in the repository
`,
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
#              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[security/committed-key]: 1 preshared key is
`,
    `
#- outside-git
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
#            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info[security/committed-key]: no Git repository
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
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
  *check({ parsed, isOutsideGit }) {
    for (const violation of findKeys(parsed)) yield isOutsideGit ? { ...violation, ...outsideGit } : violation
  },
})

/** A key belongs in a file such as /etc/wireguard/wg0.conf, so nothing needs to be replaced. */
const outsideGit: Partial<Violation> = {
  effect: 'informs',
  headline: 'This file contains a secret key',
  detail: 'The folder is in no Git repository, so the key may be known only to this host.',
  help: 'Let only its owner read the file, and remove the key from any copy that you commit or share',
}

function* findKeys(parsed: ParsedFile): Generator<Violation> {
  const fileKey = findFileKey(parsed.file)
  if (fileKey)
    yield {
      span: fileKey,
      headline: 'This private key file is in the repository',
      detail: 'Git tracks the file, or does not ignore it. A key that was committed stays in the history.',
      help: 'Untrack the file and add it to .gitignore, and if it was committed, generate a new key on its host',
    }

  if (parsed.kind !== 'wireguard') return
  const { privateKey } = parsed.interface
  // There is no fix, because the file may hold the only copy of its keys.
  const presharedSpans = parsed.peers.flatMap(({ presharedKey }) =>
    presharedKey.kind === 'known' && !presharedKey.value.isZero ? [presharedKey.value.span] : [],
  )

  if (privateKey.kind === 'known' && !privateKey.value.isZero) {
    const { span } = privateKey.value
    yield {
      span,
      headline: 'Anyone with a copy of this repository knows this private key',
      detail: joinSentences(
        presharedSpans.length > 0 && msg`The file also contains ${presharedSpans.length} preshared [key|keys].`,
        describeKeyFile(parsed, 'PrivateKey'),
        !parsed.managed && hookReloadWarning,
      ),
      help: 'Generate a new key on the host, load it from a file, and give its public key to every peer',
      related: toRelatedLocations(presharedSpans),
      entities: [settingEntity(parsed, 'PrivateKey')],
    }
  } else if (presharedSpans.length > 0) {
    yield {
      span: presharedSpans[0]!,
      headline: msg`${presharedSpans.length} preshared [key is|keys are] in the repository, so anyone with a copy knows [it|them]`,
      detail: describeKeyFile(parsed, 'PresharedKey'),
      help:
        presharedSpans.length === 1
          ? 'Generate a new key, and load it from a file outside the repository at both ends of the tunnel'
          : 'Generate new keys, and load each from a file outside the repository at both ends of its tunnel',
      related: toRelatedLocations(presharedSpans.slice(1)),
      entities: [settingEntity(parsed, 'PresharedKey')],
    }
  }

  const [commented, ...otherCommented] = parsed.commentedKeys
  if (commented)
    yield {
      span: commented,
      headline: 'A comment in this file contains a secret key',
      detail: 'Treat the key as compromised.',
      help: 'Generate a new key and remove the comment',
      related: toRelatedLocations(otherCommented),
    }
}

function describeKeyFile({ managed }: ParsedWireGuard, key: string): string {
  if (managed?.tool === 'netplan') return 'You can load a key from a file by replacing the key with the file path.'
  return `You can load a key from a file with ${managed ? `\`${key}File=\`` : 'a PostUp hook'}.`
}

function toRelatedLocations(spans: readonly Span[]) {
  return spans.map(span => ({ span, message: 'another secret key' }))
}
