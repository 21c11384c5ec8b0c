import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { settingEntity } from '../../model/entity.ts'
import { hasWgToolsVersion } from '../../model/mesh/wireguard-keys.ts'
import { defineRule } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'

export default defineRule({
  id: 'wireguard/needs-newer-tools',
  scope: 'file',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: true,
  fixGround: 'repair',
  title: 'WireGuard line that needs newer wireguard-tools',
  description: joinParagraphs(
    'Reports a line that works only with newer versions of wireguard-tools. For example:',
    bulletList(
      'A `+` before an address, as in `AllowedIPs = +10.20.1.12/32`.',
      'A PreUp command that sets the private key.',
    ),
    'To tell Foretell which version your hosts have, set `wireguardTools` in foretell.yaml.',
  ),
  rationale: joinSentences(
    'On a host with older wireguard-tools, the tunnels may stay down.',
    'Debian 12 and OpenWrt 24.10 include the version from 2021.',
    'That version rejects `AllowedIPs = +10.20.1.12/32`, for example, and does not configure the interface.',
  ),
  remedy: joinParagraphs(
    'If all your hosts support the line, set `wireguardTools` in foretell.yaml to the oldest installed version.',
    'Otherwise, rewrite the line as the finding describes.',
  ),
  errorMessages: ['Unable to parse IP address: …', 'unexpected EOF while looking for matching …'],
  sources: [
    'wireguard-tools: commits e6888dd, 0788f90, 90deacd and 0b7d982',
    'Measured with wireguard-tools 1.0.20210914 and 1.0.20260223',
  ],
  invalid: `
#- wg0.conf
[Interface]
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
PreUp = wg set %i private-key /etc/wireguard/private.key
#^^^^ 💡 warning[wireguard/needs-newer-tools]: 1.0.20260223
`,
  moreInvalid: [
    `
#- foretell.yaml
wireguardTools: "1.0.20210914"
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = +10.20.1.12/32
#            ^^^^^^^^^^^^^^ error[wireguard/needs-newer-tools]: prefixes
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  ],
  valid: {
    replace: 'PreUp = wg set %i private-key /etc/wireguard/private.key',
    with: 'PostUp = wg set %i private-key /etc/wireguard/private.key',
  },
  *check({ parsed, wireguardTools, belongsToNode }) {
    if (parsed.kind !== 'wireguard') return

    // If foretell.yaml states no version, the hosts may have the new tools, so the finding is only a warning. A file
    // that is checked on its own (`belongsToNode` is undefined) must suit the old tools.
    const effect = wireguardTools === undefined && belongsToNode !== undefined ? 'breaks-later' : 'refuses'
    for (const error of parsed.errors)
      if (error.acceptedFrom !== undefined && !hasWgToolsVersion(wireguardTools, error.acceptedFrom))
        yield {
          span: error.span,
          effect,
          headline: text`Versions of wireguard-tools before ${error.acceptedFrom} reject ${error.value}`,
          detail: 'The interface will not be configured.',
          help: 'Remove the `+` and `-` prefixes, and list the final address ranges in AllowedIPs',
          entities: [settingEntity(parsed, 'AllowedIPs')],
        }

    if (hasWgToolsVersion(wireguardTools, '1.0.20260223')) return
    for (const { key, command, fullCommand, setting } of parsed.interface.hooks) {
      // Older tools take everything after `#` for a comment, even in quotes. `command` is the part that they keep, such
      // as `echo "a` of `echo "a#b"`.
      if (command !== fullCommand && hasOpenQuote(command) && !hasOpenQuote(fullCommand))
        yield {
          span: setting.valueSpan,
          effect: 'breaks-later',
          headline: 'Versions of wireguard-tools before 1.0.20260223 cut off this command at the quoted #',
          detail: joinSentences(
            'The command will fail.',
            key.endsWith('Up') && 'wg-quick will then remove the interface.',
          ),
          help: 'Move the command into a script',
          entities: [settingEntity(parsed, key)],
        }

      // Older tools run PreUp before the interface exists, so `wg set %i private-key …` fails there.
      if (
        key === 'PreUp' &&
        parsed.interface.privateKey.kind === 'absent' &&
        /\sprivate-key\b/.test(
          command
            .split(/\bwg\s+set\s/)
            .slice(1)
            .join(),
        )
      )
        yield {
          span: setting.keySpan,
          effect: 'breaks-later',
          headline: 'In wireguard-tools versions before 1.0.20260223, PreUp runs too early to set the private key',
          help: 'Move the command to PostUp',
          entities: [settingEntity(parsed, 'PreUp')],
          fixes: () => [
            { title: 'Replace PreUp with PostUp', safe: true, edits: [replaceSpan(setting.keySpan, 'PostUp')] },
          ],
        }
    }
  },
})

/** Checks for an unterminated quote, which leaves bash waiting for the closing one. */
function hasOpenQuote(command: string): boolean {
  let openQuote = ''
  for (let i = 0; i < command.length; i++) {
    const char = command[i]!
    if (char === '\\' && openQuote !== "'") i++
    else if (openQuote === '' && (char === '"' || char === "'")) openQuote = char
    else if (char === openQuote) openQuote = ''
  }
  return openQuote !== ''
}
