/** Reports a line that wg does not recognize. wg stops at that line and leaves the interface unconfigured. */

import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { fileEntity, settingEntity } from '../../model/entity.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import type { ParsedWireGuard, WireGuardError } from '../../syntax/wireguard/syntax-tree.ts'
import { findWireGuardSlip } from '../../validation/slips/line-slips.ts'
import { isUnfilledWireGuardValue } from '../../validation/wireguard/unfilled-values.ts'
import { defineRule, type Fix } from '../rule.ts'
import { deleteLines, offerReplacement, replaceSpan } from '../shared/line-edits.ts'
import { createSlipFixes } from '../shared/slip-fixes.ts'
import {
  describeRejectedWireGuardLine,
  findContinuedHook,
  suggestWireGuardSettingName,
} from './rejected-line-messages.ts'

export default defineRule({
  id: 'wireguard/refused-line',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  fixGround: 'repair',
  title: 'WireGuard line that wg rejects',
  description: joinParagraphs(
    'Reports a line that makes wg reject the WireGuard file. For example:',
    bulletList(
      'An unknown setting or section.',
      'A setting in the wrong section.',
      'A setting without a value.',
      'A [Peer] section without a PublicKey.',
    ),
  ),
  rationale: joinSentences(
    'The node stays out of the mesh, because its interface gets no keys and no peers.',
    'wg stops at the first line that it does not recognize.',
  ),
  remedy: joinParagraphs(
    'Correct the line:',
    bulletList(
      'Use only the settings from the wg and wg-quick manual pages, each in its correct section.',
      'Give every setting a value, or delete its line.',
      'Start comments with `#`.',
    ),
  ),
  errorMessages: ['Line unrecognized: …', 'Configuration parsing error', 'A peer is missing a public key'],
  sources: [
    'wireguard-tools: src/config.c, process_line',
    'Measured with wireguard-tools 1.0.20210914 and 1.0.20260223 on 353 inputs',
  ],
  invalid: `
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
  valid: `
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
  fixed: { replace: 'AllowedIP', with: 'AllowedIPs' },
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard') return
    for (const error of parsed.errors) {
      const wording = describeRejectedWireGuardLine(error, parsed)
      if (wording === undefined || isUnfilledWireGuardValue(error)) continue
      yield {
        span: getErrorSpan(error),
        ...wording,
        entities: keyErrorKinds.has(error.kind) ? [settingEntity(parsed, error.word)] : [fileEntity(parsed.file)],
        fixes: () => buildFixes(error, parsed),
      }
    }
  },
})

/** Error kinds whose `word` is a key as written in the file. For other kinds it may be any text. */
const keyErrorKinds: ReadonlySet<string> = new Set(['unknown-key', 'other-section', 'spaced-key', 'empty-value'])

/** Returns the span of just the key if the key is what is wrong, or else the error's whole span. */
function getErrorSpan({ kind, span }: WireGuardError) {
  if (kind !== 'unknown-key' && kind !== 'other-section' && kind !== 'spaced-key') return span
  const { file, start, end } = span
  const equals = file.text.indexOf('=', start)
  return equals < 0 || equals > end
    ? span
    : createSpan(file, start, start + file.text.slice(start, equals).trimEnd().length)
}

const buildReplaceFix = (
  title: string,
  newText: string,
  safe: boolean,
  span: WireGuardError['span'],
): readonly Fix[] => [{ title, safe, edits: [replaceSpan(span, newText)] }]

function buildFixes(error: WireGuardError, parsed: ParsedWireGuard): readonly Fix[] {
  const { kind, span } = error
  if (findContinuedHook(error, parsed)) return buildJoinFix(error, parsed)

  switch (kind) {
    case 'unknown-key':
    case 'spaced-key':
      return buildSpellingFix(error, parsed)
    case 'spaced-section': {
      const header = parsed.headers.findLast(candidate => candidate.span.start < span.start)
      return header ? buildReplaceFix('Replace with [Interface]', '[Interface]', true, header.span) : []
    }
    case 'unknown-section':
      return buildSectionFix(error)
    case 'wrong-comment':
      return buildReplaceFix(
        'Start the comment with #',
        getSpanText(span).replace(/^(?:;+|\/\/|--|!|')/, '#'),
        true,
        span,
      )
    case 'invisible-character':
      return buildReplaceFix('Delete invisible characters', stripInvisible(getSpanText(span)), true, span)
    case 'no-equals':
      return [...buildColonFix(error), ...createSlipFixes(findWireGuardSlip(span, parsed))]
    case 'empty-value':
      return [{ title: 'Delete the line that has no value', safe: false, edits: [deleteLines(span)] }]
    default:
      return []
  }
}

/** Only a backslash above, or an option at the start, shows that a line is no command of its own. */
function buildJoinFix(error: WireGuardError, parsed: ParsedWireGuard): readonly Fix[] {
  const hook = findContinuedHook(error, parsed)!
  const { file } = parsed
  const lines = parsed.errors.filter(other => findContinuedHook(other, parsed) === hook)
  const edits = lines.flatMap(({ span }) => {
    const above = file.text.slice(hook.lineSpan.start, span.start).trimEnd()
    const start = span.start + getSpanText(span).search(/\S/)
    const kept = above.endsWith('\\') ? above.slice(0, -1).trimEnd() : above
    const isContinued = (kept !== above || file.text[start] === '-') && !above.includes('#')
    return isContinued ? replaceSpan(createSpan(file, hook.lineSpan.start + kept.length, start), ' ') : []
  })
  return edits.length === lines.length ? [{ title: `Join the lines of ${hook.key}`, safe: false, edits }] : []
}

function buildSpellingFix(error: WireGuardError, parsed: ParsedWireGuard): readonly Fix[] {
  const { kind, word, span } = error
  const suggestion = suggestWireGuardSettingName(word)
  if (!suggestion) return []
  const isSet = parsed.settings.some(setting => setting.key === suggestion && setting.lineSpan.start !== span.start)
  return buildReplaceFix(`Replace with ${suggestion}`, suggestion, kind === 'spaced-key' || !isSet, getErrorSpan(error))
}

function buildSectionFix({ span }: WireGuardError): readonly Fix[] {
  const name = findClosestName(/\w+/.exec(getSpanText(span))?.[0] ?? '', ['Peer', 'Interface'])
  return offerReplacement(span, name && `[${name}]`)
}

function stripInvisible(text: string): string {
  return text
    .replace(/[\u200b-\u200f\u2028-\u202e\u2060\ufeff]/g, '')
    .replace(/[\u00a0\u2000-\u200a\u202f\u205f\u3000]/g, ' ')
}

function buildColonFix({ word, span }: WireGuardError): readonly Fix[] {
  const text = getSpanText(span)
  if (!suggestWireGuardSettingName(word) || !/^\S+\s*:\s*\S/.test(text)) return []
  return buildReplaceFix('Replace the colon with =', text.replace(/^(\S+?)\s*:\s*/, '$1 = '), true, span)
}
