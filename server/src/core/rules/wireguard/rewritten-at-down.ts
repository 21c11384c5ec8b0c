import { bulletList, joinParagraphs, numberedList } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { deleteLines } from '../shared/line-edits.ts'

export default defineRule({
  id: 'wireguard/rewritten-at-down',
  scope: 'file',
  effects: ['informs', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'WireGuard file that wg-quick overwrites',
  description:
    'Reports `SaveConfig = true` in a WireGuard file. It is a warning if comments name the peers, and an info otherwise.',
  rationale: joinParagraphs(
    'With `SaveConfig = true`, wg-quick overwrites the WireGuard file whenever the interface goes down:',
    bulletList(
      'Comments and peer names are lost.',
      'Edits made while the interface was up are undone.',
      'Endpoints that WireGuard learned at runtime are written to the file.',
    ),
  ),
  remedy: numberedList(
    'If you changed the running interface with `wg set`, copy those changes into the WireGuard file.',
    'Delete the SaveConfig line.',
    'From now on, make all changes in your repository.',
  ),
  sources: [
    'wireguard-tools: src/wg-quick/linux.bash, save_config',
    'Measured with wireguard-tools 1.0.20210914: SaveConfig = true',
  ],
  invalid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
SaveConfig = true
#^^^^^^^^^^^^^^^^ 💡 info[wireguard/rewritten-at-down]: will overwrite
`,
  moreInvalid: [
    `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
SaveConfig = true
#^^^^^^^^^^^^^^^^ 💡 warning[wireguard/rewritten-at-down]: comments that name the peers

# db2
[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  ],
  valid: { replace: 'SaveConfig = true', with: 'SaveConfig = false' },
  fixed: { replace: 'SaveConfig = true\n', with: '' },
  *check({ parsed }) {
    if (
      parsed.kind !== 'wireguard' ||
      parsed.interface.saveConfig.kind !== 'known' ||
      !parsed.interface.saveConfig.value
    )
      return
    const lines = parsed.interface.settings.filter(({ key }) => key === 'SaveConfig').map(({ lineSpan }) => lineSpan)
    const namesPeers = parsed.peers.some(({ name }) => name !== undefined)
    yield {
      span: lines.at(-1)!,
      effect: namesPeers ? 'breaks-later' : 'informs',
      headline: 'SaveConfig is true, so wg-quick will overwrite this file when the interface goes down',
      detail: `${namesPeers ? 'The comments that name the peers' : 'Comments'} and any edits made while the interface was up will be lost.`,
      help: 'Copy any `wg set` changes into this file, then delete the SaveConfig line',
      entities: [settingEntity(parsed, 'SaveConfig')],
      // Delete every SaveConfig line, or an earlier one would take effect.
      // The fix is not safe, because changes that exist only on the running interface would no longer be saved.
      fixes: () => [{ title: 'Delete the SaveConfig line', safe: false, edits: lines.map(deleteLines) }],
    }
  },
})
