/** Reports lines that work only with newer versions of wireguard-tools. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { hasToolsVersion } from '../../model/mesh/wireguard-keys.ts'
import { replaceSpan } from '../line-edits.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'wireguard/needs-newer-tools',
  scope: 'file',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'WireGuard line that older tools do not understand',
  rationale: joinSentences(
    'Debian 12 and OpenWrt 24.10 ship wireguard-tools of 2021. They refuse `+` and `-` before a prefix,',
    'cut a hook at a `#` even inside quotes, and run PreUp before there is an interface to set a key on.',
  ),
  remedy: 'Write it in the old way, or declare `wireguardTools` in foretell.yaml when every host has the newer ones.',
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
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = +10.20.1.12/32
#            ^^^^^^^^^^^^^^ error[wireguard/needs-newer-tools]: sign
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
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
  *check({ parsed, wireguardTools }) {
    if (parsed.kind !== 'wireguard') return
    for (const error of parsed.errors)
      if (error.acceptedFrom !== undefined && !hasToolsVersion(wireguardTools, error.acceptedFrom))
        yield {
          span: error.span,
          effect: 'refuses',
          message: joinSentences(
            msg`wireguard-tools before ${error.acceptedFrom} refuse \`${error.value}\`:`,
            'the interface is not configured.',
            'Leave the sign before the prefix out.',
          ),
          entities: [settingEntity(parsed, 'AllowedIPs')],
        }
    if (hasToolsVersion(wireguardTools, '1.0.20260223')) return
    for (const { key, command, fullCommand, setting } of parsed.interface.hooks) {
      if (command !== fullCommand && hasOpenQuote(command) && !hasOpenQuote(fullCommand))
        yield {
          span: setting.valueSpan,
          effect: 'breaks-later',
          message: joinSentences(
            'Before wireguard-tools 1.0.20260223 this command is cut at the `#` inside its quotes:',
            'the shell fails.',
            key.endsWith('Up') && 'wg-quick then removes the interface.',
            'Put the command into a script.',
          ),
          entities: [settingEntity(parsed, key)],
        }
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
          message: joinSentences(
            'Before wireguard-tools 1.0.20260223 the key that PreUp sets is lost:',
            'there is no interface yet, or loading the file takes the key away again. Write PostUp.',
          ),
          entities: [settingEntity(parsed, 'PreUp')],
          fixes: () => [{ title: 'Write PostUp', safe: true, edits: [replaceSpan(setting.keySpan, 'PostUp')] }],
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
