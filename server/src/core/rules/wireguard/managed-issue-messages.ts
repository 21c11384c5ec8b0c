/** Messages for the lines that systemd-networkd ignores and that netplan rejects. They never quote a value. */

import { code, msg } from '../../format/message-template.ts'
import type { ManagedIssue } from '../../syntax/wireguard/syntax-tree.ts'
import type { Fix } from '../rule.ts'
import { replaceSpan } from '../shared/line-edits.ts'

const keyHint = 'Use a key of 43 base64 characters followed by `=`'
const prefixHint = 'Use an IP address with a prefix length, such as `10.0.0.1/32`'

/** By key, in either format. */
const valueHints: readonly (readonly [RegExp, string])[] = [
  [/KeyFile$/, 'Use an absolute path'],
  [/^(?:keys?|private|shared)$/, `${keyHint}, or the absolute path of a file`],
  [/Key$|^public$/, `${keyHint}, as printed by \`wg\``],
  [/^(?:ListenPort|port)$/, 'Use a port from 1 to 65535'],
  [/^endpoint$/i, 'Use `address:port`, with an IPv6 address in brackets'],
  [/keepalive$/i, 'Use a number of seconds from 0 to 65535, without a unit'],
  [/^RouteTable$/, 'Use `main`, `off`, or the number or name of a routing table'],
  [/^(?:Address|Destination|Peer)$/, 'Use one IP address with a prefix length on each line'],
  [/^(?:AllowedIPs|allowed-ips|addresses)$/, prefixHint],
  [/^(?:MTUBytes|mtu|mark|metric|table)$/, 'Use an integer without a unit'],
  [/^mode$/, 'Use `wireguard`, in lower case'],
  [/^version$/, 'Use `2`'],
  [/^nameservers$/, 'Put the list under the key `addresses`'],
  [/^routes$/, 'Write each route as `to: NETWORK`'],
  [/^(?:to|via|from)$/, 'Use an IP address, not a name'],
  [/^scope$/, 'Use `global`, `link` or `host`'],
]

/** What replaces the keys of wg-quick in systemd-networkd. */
const replacementHints: Readonly<Record<string, string>> = {
  Address: 'Move the setting to the [Network] section of the .network file',
  DNS: 'Move the setting to the [Network] section of the .network file',
  MTU: 'Use `MTUBytes=` in [NetDev]',
  Table: 'Use `RouteTable=` in [WireGuard]',
}

/** Returns the cause as a clause without Markdown, and the next action. */
export function describeManagedIssue({ kind, word, suggestion }: ManagedIssue): { cause: string; help: string } {
  const correction =
    suggestion && `Correct the name, probably to ${code(kind === 'section' ? `[${suggestion}]` : suggestion)}`

  switch (kind) {
    case 'header':
      return {
        cause: 'this section header does not end with a closing bracket',
        help: 'Put any comment on a line of its own',
      }
    case 'section':
      return { cause: `[${word}] is not a valid section name`, help: correction || 'Correct the section name' }
    case 'line':
      return { cause: 'the line has no equals sign', help: 'Use `Key=value`, or start a comment with `#`' }
    case 'key': {
      // A name close to a valid one is corrected. Otherwise the key is often a habit from wg-quick, such as `PostUp`.
      const fallback = /^(?:Pre|Post)(?:Up|Down)$|^SaveConfig$/.test(word)
        ? 'Replace this setting, which only wg-quick supports'
        : 'Move the setting to the right section, or delete it'
      const hint = Object.hasOwn(replacementHints, word) ? replacementHints[word]! : fallback
      return { cause: msg`${word} is not a valid setting in this section`, help: correction || hint }
    }
    case 'comment':
      return {
        cause: msg`the comment is read as part of the value of ${word}`,
        help: 'Put the comment on a line of its own',
      }
    case 'value':
      return {
        cause: msg`the value of ${word} is invalid`,
        help: valueHints.find(([pattern]) => pattern.test(word))?.[1] ?? 'Correct the value',
      }
    case 'no-public-key':
      return { cause: msg`the peer has no ${word}`, help: 'Add the public key of the peer' }
    case 'no-port':
      return { cause: 'the endpoint has no port', help: 'Use `address:port`, with an IPv6 address in brackets' }
    case 'no-length':
      return { cause: msg`this entry of ${word} has no prefix length`, help: prefixHint }
    case 'not-a-list':
      return { cause: msg`${word} is not a list`, help: 'Put the entries in square brackets' }
    case 'incomplete-route':
      return {
        cause: msg`the route lacks the key ${word}`,
        help: word === 'to' ? 'Add the destination as `to`' : 'Add the gateway as `via`, or use `scope: link`',
      }
    case 'mixed-families':
      return { cause: 'the route mixes IPv4 and IPv6', help: 'Use one route for each address family' }
  }
}

export function createSuggestionFixes({ kind, span, suggestion }: ManagedIssue): readonly Fix[] {
  if (suggestion === undefined || suggestion.includes('.')) return []
  const text = kind === 'section' ? `[${suggestion}]` : suggestion
  return [{ title: `Replace with ${text}`, safe: false, edits: [replaceSpan(span, text)] }]
}
