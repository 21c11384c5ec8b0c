/**
 * Parser for a single line of a WireGuard file. It determines which tool reads the line and which key it sets, or why
 * the tools reject it.
 */

import { containsPlaceholder } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import { isInUnresolvedBranch } from '../../source/unresolved-branches.ts'
import { isWithheldSecret } from '../../source/withheld-secret.ts'
import { computeEditDistance } from '../../strings/closest-name.ts'
import type {
  WgQuickKey,
  WgSettingName,
  WireGuardErrorKind,
  WireGuardSection,
  WireGuardSetting,
  WireGuardSettingName,
} from './syntax-tree.ts'
import { isWireGuardKey } from './value-parsers.ts'

const interfaceKeys: readonly WgSettingName[] = ['PrivateKey', 'ListenPort', 'FwMark']
const peerKeys: readonly WgSettingName[] = [
  'PublicKey',
  'PresharedKey',
  'AllowedIPs',
  'Endpoint',
  'PersistentKeepalive',
]
const wgQuickKeys: readonly WgQuickKey[] = [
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

interface KnownKey {
  readonly key: WireGuardSettingName
  /** The section in which the key is valid. */
  readonly section: 'interface' | 'peer'
  /** The key is read by wg-quick rather than wg. */
  readonly wgQuick: boolean
}

const knownKeys = new Map<string, KnownKey>([
  ...interfaceKeys.map(key => [key.toLowerCase(), { key, section: 'interface', wgQuick: false }] as const),
  ...peerKeys.map(key => [key.toLowerCase(), { key, section: 'peer', wgQuick: false }] as const),
  ...wgQuickKeys.map(key => [key.toLowerCase(), { key, section: 'interface', wgQuick: true }] as const),
])

/** Fast path: almost every line spells its key in the canonical way. */
const canonicalKeys = new Map([...knownKeys.values()].map(knownKey => [knownKey.key as string, knownKey]))

export interface WireGuardHeaderLine {
  readonly kind: 'header'
  /** The section as wg sees it, after removing whitespace. */
  readonly section: 'interface' | 'peer'
  readonly span: Span
}
export interface WireGuardSettingLine {
  readonly kind: 'setting'
  readonly setting: WireGuardSetting
}
export interface RejectedWireGuardLine {
  readonly kind: 'refused'
  readonly reason: WireGuardErrorKind
  readonly span: Span
  readonly word: string
  /** The setting that the line would define if it were in the right section and spelled correctly. */
  readonly setting: WireGuardSetting | undefined
}
export type WireGuardLine = WireGuardHeaderLine | WireGuardSettingLine | RejectedWireGuardLine

export interface WireGuardLineState {
  /** The current section as wg sees it. */
  section: WireGuardSection
  /** wg-quick is extracting its own keys, because it saw `[Interface]` spelled without inner spaces. */
  readonly wgQuickActive: boolean
}

const whitespacePattern = /[\t-\r \0]/
const whitespaceRunPattern = /[\t-\r \0]+/g
/**
 * Removes the characters that getline, bash's `read` and wg's isspace skip. This includes NUL bytes, which bash drops.
 */
export function removeWireGuardWhitespace(text: string): string {
  return whitespacePattern.test(text) ? text.replace(whitespaceRunPattern, '') : text
}
export function isWhitespace(code: number): boolean {
  return code === 32 || (code >= 9 && code <= 13) || code === 0
}

/** Lowercases a text if it is all ASCII, since the C locale folds only ASCII letters. */
const toAsciiLower = (text: string) => (/^[\0-\x7f]*$/.test(text) ? text.toLowerCase() : text)

const placeholderHintPattern = /[{$<@%[]|__|\.\.|xxx|x\.x|your|change|replace|insert|example_/i
const placeholderPattern =
  /<[^<>\n]*>|^\[[A-Za-z]\w*(?: [\w.-]+){1,8}\]|^\.{2,}$|(?:^|[:.,\s])x{3,}(?:[:.,/\s]|$)|(?:^|\b)x\.x\.x\.x\b|^\(?(?:YOUR|REPLACE|CHANGE|INSERT)[_ -]?[A-Z_ -]*\)?(?:$|[:/])/i

/**
 * Returns whether a value is a placeholder that a person or template still has to fill in. Addresses, ports and keys
 * are ruled out first, because they are so common.
 */
export function isPlaceholderValue(value: string): boolean {
  if (value.length === 44 && value.endsWith('=')) return false
  if (!value.includes('..') && /^[0-9a-fA-F.:,/ \t]*$/.test(value)) return false
  return placeholderHintPattern.test(value) && (containsPlaceholder(value) || placeholderPattern.test(value))
}

export const keySettingNames: readonly WireGuardSettingName[] = ['PrivateKey', 'PublicKey', 'PresharedKey']

/** Checks for a word in place of a key that does not have the syntax of a placeholder. */
export const isWithheldKey = (key: WireGuardSettingName, value: string): boolean =>
  keySettingNames.includes(key) &&
  !isWireGuardKey(value) &&
  isWithheldSecret(value, 'key') &&
  !isPlaceholderValue(value)

/** The offsets of the parts of one line. */
export interface WireGuardLineOffsets {
  /** The first non-whitespace character. */
  readonly start: number
  /** The offset after the last character before the comment. */
  readonly end: number
  /** The `#` that starts the comment, or the end of the line if there is none. */
  readonly comment: number
  /** The line break, or the end of the file. */
  readonly lineEnd: number
}

/** The part of a line before its comment, split at the first equals sign. */
interface SplitLine {
  readonly file: SourceFile
  readonly start: number
  readonly keyEnd: number
  /** The offset of the equals sign, or -1 if there is none. */
  readonly equals: number
  readonly end: number
}

function splitLine(file: SourceFile, { start, end }: WireGuardLineOffsets): SplitLine {
  const { text } = file
  let equals = start
  while (equals < end && text.charCodeAt(equals) !== 61) equals++
  let keyEnd = equals
  while (keyEnd > start && isWhitespace(text.charCodeAt(keyEnd - 1))) keyEnd--
  return { file, start, keyEnd, equals: equals < end ? equals : -1, end }
}

/** Parses one line that is neither empty nor a comment. */
export function parseWireGuardLine(
  file: SourceFile,
  offsets: WireGuardLineOffsets,
  state: WireGuardLineState,
): WireGuardLine {
  const line = splitLine(file, offsets)
  const hasEquals = line.equals >= 0
  const keyText = file.text.slice(line.start, line.keyEnd)
  const section = hasEquals ? undefined : parseSectionHeader(keyText)
  if (section) return { kind: 'header', section, span: createSpan(file, line.start, line.end) }

  const canonical = canonicalKeys.get(keyText)
  const exact =
    canonical ?? knownKeys.get(toAsciiLower(keyText.includes('\0') ? keyText.replaceAll('\0', '') : keyText))
  if (state.wgQuickActive && exact?.wgQuick)
    return { kind: 'setting', setting: new LazySetting(line, exact.key, state.section) }

  const knownKey = hasEquals
    ? (canonical ?? knownKeys.get(toAsciiLower(removeWireGuardWhitespace(keyText))))
    : undefined
  if (knownKey) return parseWgLine(line, knownKey, state)
  return {
    kind: 'refused',
    reason: classifyUnknownLine(file.text.slice(line.start, line.end), hasEquals),
    span: createSpan(file, line.start, line.end),
    word: getLineLabel(keyText),
    setting: undefined,
  }
}

/** Returns the section that a header line opens. Like wg, it ignores all whitespace. */
function parseSectionHeader(keyText: string): WireGuardHeaderLine['section'] | undefined {
  if (keyText.charCodeAt(0) !== 91) return undefined
  const header = toAsciiLower(removeWireGuardWhitespace(keyText))
  if (header === '[interface]') return 'interface'
  return header === '[peer]' ? 'peer' : undefined
}

/** Parses a line with a known key that wg-quick passes on to wg. */
function parseWgLine(
  line: SplitLine,
  knownKey: KnownKey,
  state: WireGuardLineState,
): WireGuardSettingLine | RejectedWireGuardLine {
  const setting = new LazySetting(line, knownKey.key, state.section)
  const reason = findRejectionReason(setting, knownKey, state)
  if (reason === undefined) return { kind: 'setting', setting }
  return { kind: 'refused', reason, span: createSpan(line.file, line.start, line.end), word: knownKey.key, setting }
}

function findRejectionReason(
  setting: WireGuardSetting,
  knownKey: KnownKey,
  state: WireGuardLineState,
): WireGuardErrorKind | undefined {
  if (state.section === 'none' || state.section === 'other') return 'no-section'
  if (knownKey.section !== state.section) return 'other-section'
  if (knownKey.wgQuick) return state.wgQuickActive ? 'spaced-key' : 'spaced-section'
  return setting.empty ? 'empty-value' : undefined
}

/**
 * Reads a rejected line of a [Peer], such as `AlowedIPs = 10.2.0.0/24`, as the AllowedIPs that it was meant to be. wg
 * rejects the file all the same, but its routes still show which sites depend on it.
 */
export function findIntendedAllowedIps(
  { span, setting }: RejectedWireGuardLine,
  earlier: readonly WireGuardSetting[],
): WireGuardSetting | undefined {
  const { file, start, end } = span
  const key = setting ? undefined : /^[A-Za-z][\w-]{0,30}(?: [A-Za-z]{1,9}\b)?/.exec(getSpanText(span))?.[0]
  if (key === undefined) return undefined
  const keyEnd = start + key.length
  const equals = keyEnd + (/^[ \t]{0,99}[=:]/.exec(file.text.slice(keyEnd, end))?.[0].length ?? 1) - 1
  const value = file.text.slice(equals + 1, end)
  const isMeant = earlier.some(other => other.key === 'AllowedIPs')
    ? computeEditDistance(key.toLowerCase(), 'allowedips', 3) < 3
    : value.includes('/')
  return isMeant && /^[\da-f.:/, \t]+$/i.test(value)
    ? new LazySetting({ file, start, keyEnd, equals, end }, 'AllowedIPs', 'peer')
    : undefined
}

/** A setting that creates its spans on demand, because a mesh of 200 hosts has 200,000 of them. */
class LazySetting implements WireGuardSetting {
  readonly key: WireGuardSettingName
  readonly section: WireGuardSection
  readonly value: string
  readonly empty: boolean
  readonly placeholder: boolean
  readonly withheld: boolean
  readonly #line: SplitLine
  readonly #valueStart: number

  constructor(line: SplitLine, key: WireGuardSettingName, section: WireGuardSection) {
    const { file, equals, end } = line
    // Without an equals sign, wg-quick uses the whole line as the value.
    let valueStart = equals < 0 ? line.start : equals + 1
    while (valueStart < end && isWhitespace(file.text.charCodeAt(valueStart))) valueStart++
    const raw = file.text.slice(valueStart, end)
    this.key = key
    this.section = section
    this.value = normalizeValue(key, raw)
    this.empty = valueStart === end && equals >= 0
    const isUnknown = isPlaceholderValue(raw) || isInUnresolvedBranch(file)(valueStart)
    this.withheld = !isUnknown && isWithheldKey(key, raw)
    this.placeholder = isUnknown || this.withheld
    this.#line = line
    this.#valueStart = valueStart
  }

  get keySpan(): Span {
    return createSpan(this.#line.file, this.#line.start, this.#line.keyEnd)
  }
  get valueSpan(): Span {
    return createSpan(this.#line.file, this.#valueStart, this.#line.end)
  }
  get lineSpan(): Span {
    return createSpan(this.#line.file, this.#line.start, this.#line.end)
  }
}

/**
 * Returns a value as its tool reads it: wg-quick keeps inner spaces, and wg removes all whitespace. Secrets are not
 * stored.
 */
function normalizeValue(key: WireGuardSettingName, raw: string): string {
  if (key === 'PrivateKey' || key === 'PresharedKey') return ''
  return wgQuickKeys.includes(key as WgQuickKey) ? raw.replaceAll('\0', '') : removeWireGuardWhitespace(raw)
}

function classifyUnknownLine(line: string, hasEquals: boolean): WireGuardErrorKind {
  if (/^(?:;|\/\/|--|!|')/.test(line)) return 'wrong-comment'
  if (/[\ufeff\u00a0\u2000-\u200f\u2028-\u202f\u205f\u2060\u3000]/.test(line)) return 'invisible-character'
  if (line.startsWith('[')) return 'unknown-section'
  return hasEquals ? 'unknown-key' : 'no-equals'
}

/**
 * Returns the first word or section header of a line, to identify it in messages. Returns an empty string if the word
 * might be a secret key.
 */
function getLineLabel(keyText: string): string {
  const word = /^\[[^\]=]{0,30}\]|^\S+/.exec(keyText)?.[0] ?? ''
  return word.length > 32 || /[A-Za-z0-9+/]{22}/.test(word) ? '' : word
}
