/** Lines that wg does not know: it stops there, and the interface is not configured. */

import { sentences } from '../../format/say.ts'
import { fileThing, settingIn } from '../../model/thing.ts'
import { spanOf, textAt } from '../../source/span.ts'
import type { ParsedWireGuard, WireGuardRefusal } from '../../syntax/wireguard/file.ts'
import { isUnfilled } from '../../validation/wireguard/unfilled-values.ts'
import { deleteLines, replace } from '../line-edits.ts'
import { type Fix, rule } from '../rule.ts'
import { nearestKey, wordsOfRefusedLine } from './refused-line-words.ts'

export default rule({
  id: 'wireguard/refused-line',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'WireGuard line that wg refuses',
  why: sentences(
    'wg-quick hands every line that it does not know to wg.',
    'wg stops at the first one that it does not know either:',
    'the interface has no keys and no peers, and the node is not in the mesh.',
  ),
  remedy: sentences(
    'Use the keys of wg(8) and wg-quick(8) in their own sections, and `#` for comments.',
    'Give every key a value, or delete the line.',
  ),
  sources: [
    'wireguard-tools: src/config.c, process_line',
    'Measured with wireguard-tools 1.0.20210914 and 1.0.20260223 on 353 inputs',
  ],
  bad: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
AllowedIP = 10.20.1.12/32
#^^^^^^^^ 💡 error[wireguard/refused-line]: AllowedIPs
`,
  good: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420

[Peer]
PublicKey = kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=
AllowedIPs = 10.20.1.12/32
Endpoint = 192.0.2.2:51820
PersistentKeepalive = 25
`,
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard') return
    for (const refusal of parsed.refusals) {
      const message = wordsOfRefusedLine(refusal, parsed)
      if (message === undefined || isUnfilled(refusal)) continue
      yield {
        at: placeOf(refusal),
        message,
        about: aboutKey.has(refusal.kind) ? [settingIn(parsed, refusal.word)] : [fileThing(parsed.file)],
        fixes: () => fixesOf(refusal, parsed),
      }
    }
  },
})

/** Kinds whose word is a key as it is written; of others it may be any text. */
const aboutKey: ReadonlySet<string> = new Set(['unknown-key', 'other-section', 'spaced-key', 'empty-value'])

/** The key alone, where it is the key that is wrong. */
function placeOf({ kind, span }: WireGuardRefusal) {
  if (kind !== 'unknown-key' && kind !== 'other-section' && kind !== 'spaced-key') return span
  const { file, start, end } = span
  const equals = file.text.indexOf('=', start)
  return equals < 0 || equals > end
    ? span
    : spanOf(file, start, start + file.text.slice(start, equals).trimEnd().length)
}

const write = (title: string, newText: string, safe: boolean, at: WireGuardRefusal['span']): readonly Fix[] => [
  { title, safe, edits: [replace(at, newText)] },
]

function fixesOf(refusal: WireGuardRefusal, parsed: ParsedWireGuard): readonly Fix[] {
  const { kind, span } = refusal
  switch (kind) {
    case 'unknown-key':
    case 'spaced-key':
      return spelledRight(refusal, parsed)
    case 'spaced-section': {
      const header = parsed.headers.findLast(each => each.span.start < span.start)
      return header ? write('Write [Interface]', '[Interface]', true, header.span) : []
    }
    case 'unknown-section':
      return sectionMeant(refusal)
    case 'wrong-comment':
      return write('Start the comment with #', textAt(span).replace(/^(?:;+|\/\/|--|!|')/, '#'), true, span)
    case 'invisible-character':
      return write('Delete invisible characters', withoutInvisible(textAt(span)), true, span)
    case 'no-equals':
      return colonForEquals(refusal)
    case 'empty-value':
      return [{ title: 'Delete the line', safe: false, edits: [deleteLines(span)] }]
    default:
      return []
  }
}

function spelledRight(refusal: WireGuardRefusal, parsed: ParsedWireGuard): readonly Fix[] {
  const { kind, word, span } = refusal
  const nearest = nearestKey(word)
  if (!nearest) return []
  const isSet = parsed.settings.some(setting => setting.key === nearest && setting.lineSpan.start !== span.start)
  return write(`Write ${nearest}`, nearest, kind === 'spaced-key' || !isSet, placeOf(refusal))
}

function sectionMeant({ span }: WireGuardRefusal): readonly Fix[] {
  if (/^\[\s*peers?\b/i.test(textAt(span))) return write('Write [Peer]', '[Peer]', false, span)
  return /^\[\s*interface?s?\b/i.test(textAt(span)) ? write('Write [Interface]', '[Interface]', false, span) : []
}

function withoutInvisible(text: string): string {
  return text
    .replace(/[\u200b-\u200f\u2028-\u202e\u2060\ufeff]/g, '')
    .replace(/[\u00a0\u2000-\u200a\u202f\u205f\u3000]/g, ' ')
}

function colonForEquals({ word, span }: WireGuardRefusal): readonly Fix[] {
  const text = textAt(span)
  if (!nearestKey(word) || !/^\S+\s*:\s*\S/.test(text)) return []
  return write('Write = for :', text.replace(/^(\S+?)\s*:\s*/, '$1 = '), true, span)
}
