/** Messages for lines that wg does not recognize, with spelling suggestions. */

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
export function suggestWireGuardKey(word: string): string | undefined {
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
    `There is no section ${quoteOr(word, 'of this name')}`,
    'wg knows [Interface] and [Peer].',
  ],
  'no-section': word => [
    `${quoteOr(word, 'This line')} stands before any section`,
    `Move it below ${word === '' ? '[Interface] or [Peer]' : getKeySection(word)}.`,
  ],
  'unknown-key': word => {
    const suggestion = suggestWireGuardKey(word)
    return [
      `There is no key ${quoteOr(word, 'of this name')}`,
      suggestion ? `Did you mean \`${suggestion}\`?` : 'Delete the line, or turn it into a comment with `#`.',
    ]
  },
  'other-section': word => [`\`${word}\` stands in the wrong section`, `Move it to ${getKeySection(word)}.`],
  'spaced-section': word => [
    `wg-quick does not know [Interface] with blanks inside, nor \`${word}\` below it`,
    'Write `[Interface]`.',
  ],
  'spaced-key': word => [`wg-quick does not know \`${word}\` with blanks inside its name`, `Write \`${word}\`.`],
  'no-equals': word => {
    const suggestion = suggestWireGuardKey(word)
    return [
      word === '' ? 'This line has no `=`' : `The line that begins with \`${word}\` has no \`=\``,
      suggestion ? `Write \`${suggestion} = …\`.` : 'Write `key = value`, or turn it into a comment with `#`.',
    ]
  },
  'empty-value': word => [`\`${word}\` has no value`, 'Write one, or delete the line.'],
  'wrong-comment': () => ['Only `#` starts a comment', 'Write `#`.'],
  'invisible-character': (_, parsed) => [
    parsed.file.text.charCodeAt(0) === 0xfeff
      ? 'A byte order mark or another invisible character stands in this line'
      : 'A no-break space or another invisible character stands in this line',
    'Delete it.',
  ],
  'peer-without-public-key': () => ['This [Peer] has no PublicKey', 'Add the key of the peer, or delete the block.'],
}

/** Describes a line that wg rejects. Returns undefined for errors in a value. */
export function describeRejectedLine({ kind, word }: WireGuardError, parsed: ParsedWireGuard): string | undefined {
  const parts = formattersByKind[kind]?.(word, parsed)
  return parts && `${parts[0]}: wg stops here and the interface is not configured. ${parts[1]}`
}
