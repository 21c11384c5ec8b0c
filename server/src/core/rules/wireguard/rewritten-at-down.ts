/** Reports `SaveConfig = true`, with which wg-quick overwrites the file when the interface goes down. */

import { joinSentences } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { deleteLines } from '../line-edits.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'wireguard/rewritten-at-down',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'WireGuard file that wg-quick overwrites',
  description: 'Reports `SaveConfig = true` in a WireGuard file.',
  rationale: joinSentences(
    'With `SaveConfig = true`, wg-quick overwrites the file with the current state of the interface',
    'whenever the interface goes down.',
    'Comments and peer names are lost.',
    'Endpoints that WireGuard learned at runtime are written to the file.',
    'Edits made while the interface was up are undone.',
  ),
  remedy: joinSentences(
    'Delete the SaveConfig line, and make all changes in the file in your repository.',
    'If you changed the running interface with `wg set`, copy those changes into the file first.',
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
#^^^^^^^^^^^^^^^^ 💡 warning[wireguard/rewritten-at-down]: will overwrite
`,
  valid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
SaveConfig = false
`,
  *check({ parsed }) {
    if (
      parsed.kind !== 'wireguard' ||
      parsed.interface.saveConfig.kind !== 'known' ||
      !parsed.interface.saveConfig.value
    )
      return
    const lines = parsed.interface.settings.filter(({ key }) => key === 'SaveConfig').map(({ lineSpan }) => lineSpan)
    yield {
      span: lines.at(-1)!,
      message: joinSentences(
        'SaveConfig is true, so wg-quick will overwrite this file when the interface goes down.',
        'You will lose all comments in the file. You will also lose any edits made while the interface was up.',
        'Delete the SaveConfig line.',
      ),
      entities: [settingEntity(parsed, 'SaveConfig')],
      // Delete every SaveConfig line, or an earlier one would take effect.
      fixes: () => [{ title: 'Delete the line', safe: true, edits: lines.map(deleteLines) }],
    }
  },
})
