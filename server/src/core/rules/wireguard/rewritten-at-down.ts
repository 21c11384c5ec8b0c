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
  title: 'WireGuard file that wg-quick rewrites',
  rationale: joinSentences(
    'With SaveConfig = true wg-quick writes the state of the interface over the file whenever it goes down:',
    'comments and names of peers are lost, endpoints that were learned on the way become configuration,',
    'and a change that was made meanwhile is undone.',
  ),
  remedy: 'Delete the line; keep the file in the repository as the only truth.',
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
#^^^^^^^^^^^^^^^^ 💡 warning[wireguard/rewritten-at-down]: rewrites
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
        'wg-quick rewrites this file when the interface goes down:',
        'comments and edits made meanwhile are lost. Delete the line.',
      ),
      entities: [settingEntity(parsed, 'SaveConfig')],
      // Delete every SaveConfig line, or an earlier one would take effect.
      fixes: () => [{ title: 'Delete the line', safe: true, edits: lines.map(deleteLines) }],
    }
  },
})
