/** Messages for lines that wg does not recognize, with spelling suggestions. */

import { code } from '../../format/message-template.ts'
import { computeEditDistance } from '../../strings/closest-name.ts'
import type { ParsedWireGuard, WireGuardError, WireGuardErrorKind } from '../../syntax/wireguard/syntax-tree.ts'

const interfaceKeys = [
  'PrivateKey',
  'ListenPort',
  'FwMark',
  'Address',
  'DNS',
  'MTU',
  'Table',
  'PreUp',
  'PostUp',
  'PreDown',
  'PostDown',
  'SaveConfig',
]
const peerKeys = ['PublicKey', 'PresharedKey', 'AllowedIPs', 'Endpoint', 'PersistentKeepalive']

/** Returns the section in which wg and wg-quick expect a key. */
function getKeySection(key: string): '[Interface]' | '[Peer]' {
  return peerKeys.includes(key) ? '[Peer]' : '[Interface]'
}

/** Suggests the WireGuard key that is closest to a word, within two edits. */
export function suggestWireGuardSettingName(word: string): string | undefined {
  const normalized = word.toLowerCase().replace(/[\s_-]/g, '')
  const ranked = [...interfaceKeys, ...peerKeys]
    .map(key => ({ key, distance: computeEditDistance(normalized, key.toLowerCase(), 3) }))
    .sort((a, b) => a.distance - b.distance)
  const [first, second] = ranked
  return first && first.distance <= Math.min(2, Math.floor(first.key.length / 2)) && first.distance < second!.distance
    ? first.key
    : undefined
}

type LineErrorFormatter = (word: string, parsed: ParsedWireGuard) => readonly [problem: string, advice: string]

const quoteOr = (word: string, fallback: string) => (word === '' ? fallback : `\`${word}\``)

/** For each error kind, the problem and its fix. */
const formattersByKind: { readonly [K in WireGuardErrorKind]?: LineErrorFormatter } = {
  'unknown-section': word => [
    word === '' ? 'Unknown section' : `Unknown section ${code(word)}`,
    'Use `[Interface]` or `[Peer]`.',
  ],
  'no-section': word => [
    `${quoteOr(word, 'This line')} comes before the first section`,
    `Move the line below ${word === '' ? '[Interface] or [Peer]' : getKeySection(word)}.`,
  ],
  'unknown-key': word => {
    const suggestion = suggestWireGuardSettingName(word)
    return [
      word === '' ? 'Unknown setting' : `Unknown setting ${code(word)}`,
      suggestion ? `Did you mean \`${suggestion}\`?` : 'Delete the line, or turn it into a comment with `#`.',
    ]
  },
  'other-section': word => [`\`${word}\` is in the wrong section`, `Move the line to ${getKeySection(word)}.`],
  'spaced-section': word => [
    `The [Interface] header above contains spaces, so wg-quick does not recognize ${code(word)}`,
    'Change the header to `[Interface]`.',
  ],
  'spaced-key': word => [`wg-quick does not recognize ${code(word)} with spaces in its name`, 'Remove the spaces.'],
  'no-equals': word => {
    const suggestion = suggestWireGuardSettingName(word)
    return [
      word === '' ? 'This line has no `=`' : `The line that begins with \`${word}\` has no \`=\``,
      suggestion ? `Use \`${suggestion} = …\`.` : 'Use `key = value`, or turn the line into a comment with `#`.',
    ]
  },
  'empty-value': word => [`\`${word}\` has no value`, 'Add a value, or delete the line.'],
  'wrong-comment': () => ['This comment does not start with `#`', 'Use `#` for comments.'],
  'invisible-character': (_, parsed) => [
    parsed.file.text.charCodeAt(0) === 0xfeff
      ? 'This line contains a byte order mark or another invisible character'
      : 'This line contains a no-break space or another invisible character',
    'Delete the character.',
  ],
  'peer-without-public-key': () => [
    'This [Peer] section has no PublicKey',
    'Add the public key of the peer, or delete the section.',
  ],
}

/** Describes a line that wg rejects. Returns undefined for errors in a value. */
export function describeRejectedWireGuardLine(
  { kind, word }: WireGuardError,
  parsed: ParsedWireGuard,
): string | undefined {
  const parts = formattersByKind[kind]?.(word, parsed)
  return parts && `${parts[0]}. wg will reject the file and leave the interface unconfigured. ${parts[1]}`
}
