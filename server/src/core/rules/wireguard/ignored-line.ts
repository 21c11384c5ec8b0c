import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { settingEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { deleteLines } from '../shared/line-edits.ts'

const hookKeys = new Set(['PreUp', 'PostUp', 'PreDown', 'PostDown'])
const valueKeys = new Set(['Address', 'MTU', 'Table', 'DNS'])

export default defineRule({
  id: 'wireguard/ignored-line',
  scope: 'file',
  effects: ['breaks-later', 'tidies'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'WireGuard line that has no effect',
  description: joinSentences(
    'Reports an Address, MTU, Table, DNS or hook line that has no value, such as `PostUp =`.',
    'Also reports a DNS line that has search domains but no server address.',
  ),
  rationale: joinSentences(
    'The interface comes up without the setting or command that you intended.',
    'wg-quick silently ignores a line with no value, such as `Address =` or `PostUp =`.',
  ),
  remedy: 'Add the missing value, or delete the line.',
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
#^^^^^^^ 💡 hint[wireguard/ignored-line]: no command
`,
  ],
  valid: { replace: 'MTU =', with: 'MTU = 1420' },
  fixed: { replace: 'MTU =\n', with: '' },
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard' || parsed.managed) return

    for (const setting of parsed.interface.settings) {
      const fixes = () => [
        { title: `Delete the empty ${setting.key} line`, safe: true, edits: [deleteLines(setting.lineSpan)] },
      ]

      if (setting.empty && valueKeys.has(setting.key))
        yield {
          span: setting.lineSpan,
          effect: 'breaks-later',
          headline: `wg-quick ignores ${setting.key} because it has no value`,
          help: 'Add a value, or delete the line',
          entities: [settingEntity(parsed, setting.key)],
          fixes,
        }
      else if (setting.empty && hookKeys.has(setting.key))
        yield {
          span: setting.lineSpan,
          effect: 'tidies',
          headline: `This ${setting.key} hook has no command`,
          help: 'Delete the line',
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
        headline: 'wg-quick ignores this DNS line because it has no server address',
        detail: text`\`DNS = ${setting.value}\` has only search domains.`,
        help: 'Add the address of a DNS server, or delete the line',
        entities: [settingEntity(parsed, 'DNS')],
        fixes: () => [{ title: 'Delete the DNS line', safe: false, edits: [deleteLines(setting.lineSpan)] }],
      }
  },
})
