import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { lacksPrivateKey } from '../../model/mesh/interface-doubts.ts'
import { createSpan } from '../../source/span.ts'
import { defineRule, type Violation } from '../rule.ts'
import { insertLinesBelow } from '../shared/line-edits.ts'
import { hookReloadWarning } from '../shared/tunnel-reload.ts'

export default defineRule({
  id: 'wireguard/missing-private-key',
  scope: 'file',
  effects: ['never-works', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'WireGuard interface without a private key',
  description: joinSentences(
    'Reports a WireGuard file that has no PrivateKey line.',
    'The rule skips files in which a hook, such as PostUp, might set the key.',
    'If several hosts have files and none has a private key, the keys are probably kept elsewhere, which is one warning.',
  ),
  rationale: joinSentences(
    'Without a private key, no handshake completes.',
    'wg-quick still brings up the interface with its address and routes.',
    'systemd-networkd does not create the interface.',
  ),
  remedy: joinParagraphs(
    'Add a PrivateKey. To keep the key out of the WireGuard file, load it from a separate key file:',
    bulletList(
      'wg-quick: add `PostUp = wg set %i private-key KEY_FILE`.',
      'systemd-networkd: set `PrivateKeyFile=KEY_FILE`.',
      'netplan: set `key: KEY_FILE`.',
    ),
    hookReloadWarning,
  ),
  sources: ['Measured with wireguard-tools 1.0.20210914: no [Interface], no PrivateKey, key by hook'],
  invalid: `
#- wg0.conf
[Interface]
#^^^^^^^^^^ 💡 error[wireguard/missing-private-key]
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  moreInvalid: [
    `
#- wg0.netdev
[NetDev]
Name=wg0
Kind=wireguard
[WireGuard]
#^^^^^^^^^^ warning[wireguard/missing-private-key]: PrivateKeyFile
ListenPort=51820
`,
  ],
  valid: { replace: 'MTU = 1420', with: 'MTU = 1420\nPostUp = wg set %i private-key /etc/wireguard/private.key' },
  fixed: { replace: 'Address', with: 'PostUp = wg set %i private-key /etc/wireguard/%i.key\nAddress' },
  *check({ parsed, hasAssumedKeys }) {
    if (parsed.kind !== 'wireguard' || !lacksPrivateKey(parsed)) return

    const [header] = parsed.interface.headers
    if (parsed.managed) {
      // The key is often in a file that is deliberately kept out of the repository.
      const isNetplan = parsed.managed.tool === 'netplan'
      const supplier = isNetplan ? 'another file' : 'a systemd drop-in file or credential'
      yield {
        span: header!,
        effect: 'breaks-later',
        headline: 'This interface has no private key, unless the host supplies one',
        detail: `It will not come up without a key from ${supplier} on the host.`,
        // With a trailing `=`, the text after the name would be redacted as a secret.
        help: `${isNetplan ? 'Set `key`' : 'In [WireGuard], set `PrivateKeyFile`'} to the path of a key file`,
        entities: [settingEntity(parsed, 'PrivateKey')],
      }
      return
    }

    yield {
      span: header ?? parsed.peers[0]?.header ?? createSpan(parsed.file, 0, 0),
      ...(hasAssumedKeys ? keysKeptElsewhere : describeMissingKey(header !== undefined)),
      entities: [settingEntity(parsed, 'PrivateKey')],
      fixes: () =>
        header
          ? [
              {
                title: 'Add a PostUp hook that sets the private key',
                safe: false,
                edits: [insertLinesBelow(header, 'PostUp = wg set %i private-key /etc/wireguard/%i.key')],
              },
            ]
          : [],
    }
  },
})

type Description = Pick<Violation, 'effect' | 'headline' | 'detail' | 'help'>

const keysKeptElsewhere: Description = {
  effect: 'breaks-later',
  headline: 'No WireGuard file of this mesh has a private key',
  detail: 'Foretell assumes that the keys are added on the hosts. Without them, the tunnels will stay down.',
  help: 'If the keys are kept on the hosts, load them with a PostUp hook. Otherwise add PrivateKey',
}

const describeMissingKey = (hasSection: boolean): Description => ({
  effect: 'never-works',
  headline: hasSection ? 'This interface has no PrivateKey' : 'This file has no [Interface] section with a PrivateKey',
  detail: 'The interface will come up, but its tunnels will stay down.',
  help: 'Add PrivateKey, or a PostUp hook that sets the key',
})
