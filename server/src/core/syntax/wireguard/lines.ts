/** The lines of a WireGuard file: which tool takes each one, which key it sets, and why nobody does. */

import { isInOpenBranch } from '../../source/open-branches.ts'
import { holdsPlaceholder } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type Span, spanOf } from '../../source/span.ts'
import type {
  WgKey,
  WgQuickKey,
  WireGuardKey,
  WireGuardRefusalKind,
  WireGuardSection,
  WireGuardSetting,
} from './file.ts'

const interfaceKeys: readonly WgKey[] = ['PrivateKey', 'ListenPort', 'FwMark']
const peerKeys: readonly WgKey[] = ['PublicKey', 'PresharedKey', 'AllowedIPs', 'Endpoint', 'PersistentKeepalive']
const quickKeys: readonly WgQuickKey[] = [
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
  readonly key: WireGuardKey
  /** The section in which it counts. */
  readonly home: 'interface' | 'peer'
  /** wg-quick reads it. */
  readonly quick: boolean
}

const knownKeys = new Map<string, KnownKey>([
  ...interfaceKeys.map(key => [key.toLowerCase(), { key, home: 'interface', quick: false }] as const),
  ...peerKeys.map(key => [key.toLowerCase(), { key, home: 'peer', quick: false }] as const),
  ...quickKeys.map(key => [key.toLowerCase(), { key, home: 'interface', quick: true }] as const),
])

/** Almost every line is spelled like this. */
const usualSpellings = new Map([...knownKeys.values()].map(known => [known.key as string, known]))

export interface HeaderLine {
  readonly kind: 'header'
  /** As wg sees it, white space removed. */
  readonly section: 'interface' | 'peer'
  readonly span: Span
}
export interface SettingLine {
  readonly kind: 'setting'
  readonly setting: WireGuardSetting
  readonly readBy: 'wg-quick' | 'wg'
}
export interface RefusedLine {
  readonly kind: 'refused'
  readonly why: WireGuardRefusalKind
  readonly span: Span
  readonly word: string
  /** The setting that it would be, in its place and with its spelling. */
  readonly setting: WireGuardSetting | undefined
}
export type WireGuardLine = HeaderLine | SettingLine | RefusedLine

export interface LineState {
  /** The section as wg sees it. */
  section: WireGuardSection
  /** wg-quick looks for its own keys: it saw `[Interface]` spelled without inner blanks. */
  readonly quick: boolean
}

const whiteSpace = /[\t-\r \0]/
const whiteSpaces = /[\t-\r \0]+/g
/** What getline, bash's `read` and wg's isspace pass over; bash drops NUL bytes altogether. */
export function withoutWhiteSpace(text: string): string {
  return whiteSpace.test(text) ? text.replace(whiteSpaces, '') : text
}
export function isWhiteSpace(code: number): boolean {
  return code === 32 || (code >= 9 && code <= 13) || code === 0
}

/** Lower case of ASCII letters alone, as the C locale does it. */
const lower = (text: string) => (/^[\0-\x7f]*$/.test(text) ? text.toLowerCase() : text)

const mayBePlaceholder = /[{$<@%[]|__|\.\.|xxx|x\.x|your|change|replace|insert|example_/i
const words =
  /<[^<>\n]*>|^\[[A-Za-z]\w*(?: [\w.-]+){1,8}\]|^\.{2,}$|(?:^|[:.,\s])x{3,}(?:[:.,/\s]|$)|(?:^|\b)x\.x\.x\.x\b|^\(?(?:YOUR|REPLACE|CHANGE|INSERT)[_ -]?[A-Z_ -]*\)?(?:$|[:/])/i

/**
 * Whether a value waits for a person or a template to fill it in. Addresses, ports and keys are told apart first, as
 * they are many.
 */
export function isOpenValue(value: string): boolean {
  if (value.length === 44 && value.endsWith('=')) return false
  if (!value.includes('..') && /^[0-9a-fA-F.:,/ \t]*$/.test(value)) return false
  return mayBePlaceholder.test(value) && (holdsPlaceholder(value) || words.test(value))
}

/** Where one line of the file has its parts. */
export interface LinePlaces {
  /** The first character that is no white space. */
  readonly start: number
  /** Behind the last character before the comment. */
  readonly end: number
  /** The `#` of its comment; without one the end of the line. */
  readonly comment: number
  /** Its line break, or the end of the file. */
  readonly lineEnd: number
}

/** The part of a line before its comment, cut at the first equals sign. */
interface WrittenLine {
  readonly file: SourceFile
  readonly start: number
  readonly keyEnd: number
  /** -1 when there is none. */
  readonly equals: number
  readonly end: number
}

function writtenLine(file: SourceFile, { start, end }: LinePlaces): WrittenLine {
  const { text } = file
  let equals = start
  while (equals < end && text.charCodeAt(equals) !== 61) equals++
  let keyEnd = equals
  while (keyEnd > start && isWhiteSpace(text.charCodeAt(keyEnd - 1))) keyEnd--
  return { file, start, keyEnd, equals: equals < end ? equals : -1, end }
}

/** Reads one line that is neither empty nor a comment. */
export function readLine(file: SourceFile, places: LinePlaces, state: LineState): WireGuardLine {
  const line = writtenLine(file, places)
  const hasEquals = line.equals >= 0
  const written = file.text.slice(line.start, line.keyEnd)
  const section = hasEquals ? undefined : sectionOf(written)
  if (section) return { kind: 'header', section, span: spanOf(file, line.start, line.end) }

  const usual = usualSpellings.get(written)
  const exact = usual ?? knownKeys.get(lower(written.includes('\0') ? written.replaceAll('\0', '') : written))
  if (state.quick && exact?.quick)
    return { kind: 'setting', readBy: 'wg-quick', setting: new PlacedSetting(line, exact.key, state.section) }

  const known = hasEquals ? (usual ?? knownKeys.get(lower(withoutWhiteSpace(written)))) : undefined
  if (known) return lineForWg(line, known, state)
  return {
    kind: 'refused',
    why: whyUnknown(file.text.slice(line.start, line.end), hasEquals),
    span: spanOf(file, line.start, line.end),
    word: wordOf(written),
    setting: undefined,
  }
}

/** The section that a line opens, as wg sees it: without any white space. */
function sectionOf(written: string): HeaderLine['section'] | undefined {
  if (written.charCodeAt(0) !== 91) return undefined
  const header = lower(withoutWhiteSpace(written))
  if (header === '[interface]') return 'interface'
  return header === '[peer]' ? 'peer' : undefined
}

/** A line with a known key that wg-quick leaves to wg. */
function lineForWg(line: WrittenLine, known: KnownKey, state: LineState): SettingLine | RefusedLine {
  const setting = new PlacedSetting(line, known.key, state.section)
  const why = whyRefused(setting, known, state)
  if (why === undefined) return { kind: 'setting', readBy: 'wg', setting }
  return { kind: 'refused', why, span: spanOf(line.file, line.start, line.end), word: known.key, setting }
}

function whyRefused(setting: WireGuardSetting, known: KnownKey, state: LineState): WireGuardRefusalKind | undefined {
  if (state.section === 'none' || state.section === 'other') return 'no-section'
  if (known.home !== state.section) return 'other-section'
  if (known.quick) return state.quick ? 'spaced-key' : 'spaced-section'
  return setting.empty ? 'empty-value' : undefined
}

/** A setting whose places are made when somebody asks: a mesh of 200 hosts has 200,000 of them. */
class PlacedSetting implements WireGuardSetting {
  readonly key: WireGuardKey
  readonly section: WireGuardSection
  readonly value: string
  readonly empty: boolean
  readonly placeholder: boolean
  readonly #line: WrittenLine
  readonly #valueStart: number

  constructor(line: WrittenLine, key: WireGuardKey, section: WireGuardSection) {
    const { file, equals, end } = line
    // wg-quick takes a line without an equals sign as a whole.
    let valueStart = equals < 0 ? line.start : equals + 1
    while (valueStart < end && isWhiteSpace(file.text.charCodeAt(valueStart))) valueStart++
    const raw = file.text.slice(valueStart, end)
    this.key = key
    this.section = section
    this.value = valueAsRead(key, raw)
    this.empty = valueStart === end && equals >= 0
    this.placeholder = isOpenValue(raw) || isInOpenBranch(file)(valueStart)
    this.#line = line
    this.#valueStart = valueStart
  }

  get keySpan(): Span {
    return spanOf(this.#line.file, this.#line.start, this.#line.keyEnd)
  }
  get valueSpan(): Span {
    return spanOf(this.#line.file, this.#valueStart, this.#line.end)
  }
  get lineSpan(): Span {
    return spanOf(this.#line.file, this.#line.start, this.#line.end)
  }
}

/** A secret is not kept; wg-quick keeps blanks inside of a value, wg none at all. */
function valueAsRead(key: WireGuardKey, raw: string): string {
  if (key === 'PrivateKey' || key === 'PresharedKey') return ''
  return quickKeys.includes(key as WgQuickKey) ? raw.replaceAll('\0', '') : withoutWhiteSpace(raw)
}

function whyUnknown(line: string, hasEquals: boolean): WireGuardRefusalKind {
  if (/^(?:;|\/\/|--|!|')/.test(line)) return 'wrong-comment'
  if (/[\ufeff\u00a0\u2000-\u200f\u2028-\u202f\u205f\u2060\u3000]/.test(line)) return 'invisible-character'
  if (line.startsWith('[')) return 'unknown-section'
  return hasEquals ? 'unknown-key' : 'no-equals'
}

/** What an operator would call the line: its first word or its header; nothing that might be a key. */
function wordOf(written: string): string {
  const word = /^\[[^\]=]{0,30}\]|^\S+/.exec(written)?.[0] ?? ''
  return word.length > 32 || /[A-Za-z0-9+/]{22}/.test(word) ? '' : word
}
