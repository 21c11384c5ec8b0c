/** Messages for lines that wg does not recognize, with spelling suggestions. */

import { code, joinSentences } from '../../format/message-template.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import { computeEditDistance } from '../../strings/closest-name.ts'
import type {
  ParsedWireGuard,
  WireGuardError,
  WireGuardErrorKind,
  WireGuardSetting,
} from '../../syntax/wireguard/syntax-tree.ts'
import type { ViolationText } from '../rule.ts'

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

interface LineError {
  /** A clause without Markdown. */
  readonly cause: string
  readonly detail?: string
  readonly help: string
}

const formattersByKind: { readonly [K in WireGuardErrorKind]?: (word: string, parsed: ParsedWireGuard) => LineError } =
  {
    'unknown-section': word => ({
      cause: `${word === '' ? 'this section' : `section ${word}`} is unknown`,
      help: 'Use `[Interface]` or `[Peer]`',
    }),
    'no-section': word => ({
      cause: `${word || 'this line'} comes before the first section`,
      help: `Move the line below ${word === '' ? '[Interface] or [Peer]' : getKeySection(word)}`,
    }),
    'unknown-key': word => {
      const suggestion = suggestWireGuardSettingName(word)
      return {
        cause: `${word === '' ? 'this setting' : `setting ${word}`} is unknown`,
        help: suggestion
          ? `Correct the name, probably to ${code(suggestion)}`
          : 'Delete the line, or turn it into a comment with `#`',
      }
    },
    'other-section': word => ({
      cause: `${word} is in the wrong section`,
      help: `Move the line to ${getKeySection(word)}`,
    }),
    'spaced-section': word => ({
      cause: 'the [Interface] header above contains spaces',
      detail: `Below that header, wg-quick does not recognize ${code(word)}.`,
      help: 'Change the header to `[Interface]`',
    }),
    'spaced-key': word => ({
      cause: `wg-quick does not recognize ${word} with spaces in its name`,
      help: 'Remove the spaces',
    }),
    'no-equals': word => {
      const suggestion = suggestWireGuardSettingName(word)
      return {
        cause: `${word === '' ? 'this line' : `the line that begins with ${word}`} has no equals sign`,
        help: suggestion ? `Use \`${suggestion} = …\`` : 'Use `key = value`, or make the line a comment with `#`',
      }
    },
    'empty-value': word => ({ cause: `${word} has no value`, help: 'Add a value, or delete the line' }),
    'wrong-comment': () => ({ cause: 'this comment does not start with #', help: 'Use `#` for comments' }),
    'invisible-character': (_, { file }) => ({
      cause: 'this line contains an invisible character',
      detail: `The character may be a ${file.text.charCodeAt(0) === 0xfeff ? 'byte order mark' : 'no-break space'}.`,
      help: 'Delete the invisible character',
    }),
    'peer-without-public-key': () => ({
      cause: 'this [Peer] section has no PublicKey',
      help: 'Add the public key of the peer, or delete the section',
    }),
  }

/** Finds the hook whose command a rejected line goes on with. Other rejected lines may stand between them. */
export function findContinuedHook(
  { kind, word, span }: WireGuardError,
  { settings, errors, file }: ParsedWireGuard,
): WireGuardSetting | undefined {
  if (kind !== 'no-equals' && kind !== 'unknown-key') return undefined
  const hook = settings.findLast(({ lineSpan }) => lineSpan.start < span.start)
  if (!hook || !/^(?:Pre|Post)(?:Up|Down)$/.test(hook.key)) return undefined

  // `MTU 1420` and `Tabel = off` are settings with a slip.
  const isAnnounced = file.text.slice(hook.lineSpan.start, span.start).trimEnd().endsWith('\\')
  const isSetting = kind === 'unknown-key' || suggestWireGuardSettingName(word) !== undefined
  const { line } = offsetToPosition(file, hook.lineSpan.start)
  const between = errors.filter(error => hook.lineSpan.start < error.span.start && error.span.start < span.start)
  const isAdjacent = offsetToPosition(file, span.start).line === line + between.length + 1
  return isAdjacent && (isAnnounced || !isSetting) ? hook : undefined
}

/** Describes a line that wg rejects. Returns undefined for errors in a value. */
export function describeRejectedWireGuardLine(
  rejected: WireGuardError,
  parsed: ParsedWireGuard,
): ViolationText | undefined {
  const hook = findContinuedHook(rejected, parsed)
  const error = hook
    ? {
        cause: `the ${hook.key} above cannot continue on a second line`,
        detail: 'A backslash does not join lines.',
        help: `Join this line to the ${hook.key} above, without a backslash. If it is a command of its own, start it with ${code(`${hook.key} =`)}`,
      }
    : formattersByKind[rejected.kind]?.(rejected.word, parsed)
  return (
    error && {
      headline: `wg will reject the file, because ${error.cause}`,
      detail: joinSentences(error.detail, 'The interface will stay unconfigured.'),
      help: error.help,
    }
  )
}
