/** Reports lines that wg-quick silently ignores. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { deleteLines } from '../line-edits.ts'
import { defineRule } from '../rule.ts'

const hookKeys = new Set(['PreUp', 'PostUp', 'PreDown', 'PostDown'])
const valueKeys = new Set(['Address', 'MTU', 'Table', 'DNS'])

export default defineRule({
  id: 'wireguard/ignored-line',
  scope: 'file',
  effects: ['breaks-later', 'tidies'],
  certainty: 'proven',
  versions: 'all',
  title: 'WireGuard line without effect',
  rationale: joinSentences(
    'wg-quick takes an empty value of its own keys for none and goes on:',
    'the interface comes up without the address, MTU or table that somebody meant to write.',
  ),
  remedy: 'Write the value, or delete the line.',
  sources: [
    'wireguard-tools: src/wg-quick/linux.bash, parse_options and set_dns',
    'Measured with wireguard-tools 1.0.20210914: empty Address, MTU, Table, DNS',
  ],
  invalid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU =
#^^^^ 💡 warning[wireguard/ignored-line]: MTU
`,
  moreInvalid: [
    `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
PostUp = 
#^^^^^^^ 💡 hint[wireguard/ignored-line]: runs nothing
`,
  ],
  valid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
`,
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard') return
    for (const setting of parsed.interface.settings) {
      const fixes = () => [{ title: 'Delete the line', safe: true, edits: [deleteLines(setting.lineSpan)] }]
      if (setting.empty && valueKeys.has(setting.key))
        yield {
          span: setting.lineSpan,
          effect: 'breaks-later',
          message: msg`wg-quick skips \`${setting.key} =\`, which has no value. Write the value, or delete the line.`,
          entities: [settingEntity(parsed, setting.key)],
          fixes,
        }
      else if (setting.empty && hookKeys.has(setting.key))
        yield {
          span: setting.lineSpan,
          effect: 'tidies',
          message: msg`\`${setting.key} =\` runs nothing. Delete the line.`,
          entities: [settingEntity(parsed, setting.key)],
          fixes,
        }
    }
    const { dns } = parsed.interface
    const setting = parsed.interface.settings.find(({ key, empty }) => key === 'DNS' && !empty)
    if (setting && !setting.placeholder && dns.length > 0 && dns.every(({ isAddress }) => !isAddress))
      yield {
        span: setting.valueSpan,
        effect: 'breaks-later',
        message: joinSentences(
          msg`wg-quick skips \`DNS = ${setting.value}\`: search domains count only beside the address of a server.`,
          'Add a server, or delete the line.',
        ),
        entities: [settingEntity(parsed, 'DNS')],
        fixes: () => [{ title: 'Delete the line', safe: false, edits: [deleteLines(setting.lineSpan)] }],
      }
  },
})
