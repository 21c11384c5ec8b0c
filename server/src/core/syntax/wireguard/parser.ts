/**
 * Reads a WireGuard file as `wg-quick strip FILE | wg setconf` does: wg-quick takes its own keys out of `[Interface]`,
 * wg removes every white space from what is left, matches keys without case, and stops at the first line it does not
 * know. This parser goes on and lists them all.
 */
import { hasTemplateSuffix, holdsControlStructure } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { type Located, located, type Span, spanOf, textAt } from '../../source/span.ts'
import { findMergeConflict } from '../merge-conflict.ts'
import {
  finishInterface,
  finishPeer,
  type InterfaceDraft,
  newInterface,
  newPeer,
  type PeerDraft,
  takeSetting,
} from './drafts.ts'
import type {
  ParsedWireGuard,
  WireGuardPeer,
  WireGuardRefusal,
  WireGuardSection,
  WireGuardSetting,
  WireGuardWarning,
} from './file.ts'
import { type HeaderLine, isOpenValue, isWhiteSpace, type LinePlaces, type RefusedLine, readLine } from './lines.ts'
import { nameInComment } from './peer-name.ts'

/** A secret that was only commented out. */
const nameOfKey = /(?:private|pre-?shared) ?key/gi
const keyBehindName = /[ \t]{0,20}[:=][ \t]{0,20}[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=/iy

/** What AmneziaWG adds to [Interface]: junk packets, padding, headers and imitated packets. */
const amneziaKey = /^(?:Jc|Jmin|Jmax|S[1-4]|H[1-4]|I[1-5]|J[1-3]|Itime)$/i

/** From here on wg-quick's own parsing is felt. */
const longLine = 4096

interface Reading {
  readonly file: SourceFile
  readonly state: { section: WireGuardSection; quick: boolean }
  readonly interface: InterfaceDraft
  readonly peers: PeerDraft[]
  readonly settings: WireGuardSetting[]
  readonly headers: { section: WireGuardSection; span: Span; readByWgQuick: boolean }[]
  readonly refusals: WireGuardRefusal[]
  readonly warnings: WireGuardWarning[]
  readonly longLines: ParsedWireGuard['longLines'][number][]
  readonly commentedKeys: Span[]
  readonly amneziaKeys: Located<string>[]
  /** The last comment of those that stand directly above. */
  comment: string | undefined
}

/** Total: any text gives a result; what the tools refuse stands in `refusals`. */
export function parseWireGuard(file: SourceFile): ParsedWireGuard {
  const reading: Reading = {
    file,
    state: { section: 'none', quick: false },
    interface: newInterface(file),
    peers: [],
    settings: [],
    headers: [],
    refusals: [],
    warnings: [],
    longLines: [],
    commentedKeys: [],
    amneziaKeys: [],
    comment: undefined,
  }
  const conflict = findMergeConflict(file)
  const steered = hasTemplateSuffix(file.path) || isSteered(file.text)
  if (conflict) reading.refusals.push({ kind: 'merge-conflict', span: conflict.span, by: 'wg', word: '' })
  else readLines(reading, steered)
  const elsewhere = conflict !== undefined || isSteered(file.text)
  const peers = reading.peers.map(finishPeer)
  const parsed = finishInterface(reading.interface)
  if (!elsewhere)
    for (const peer of peers)
      if (lacksPublicKey(peer))
        reading.refusals.push({ kind: 'peer-without-public-key', span: peer.header, by: 'wg', word: '[Peer]' })
  return {
    kind: 'wireguard',
    file,
    template: steered || parsed.settings.some(setting => setting.key === 'Address' && setting.placeholder),
    linesMayBeElsewhere: elsewhere,
    isPeersOnly: parsed.headers.length === 0 && parsed.settings.length === 0 && peers.length > 0,
    amneziaKeys: reading.amneziaKeys,
    interface: parsed,
    peers,
    settings: reading.settings,
    headers: reading.headers,
    refusals: reading.refusals,
    warnings: reading.warnings,
    longLines: reading.longLines,
    commentedKeys: reading.commentedKeys,
    problems: conflict ? [conflict] : [],
  }
}

/** Control structures of a template language, also lines that begin with `%% `. */
function isSteered(text: string): boolean {
  return holdsControlStructure(text) || /^%%[ \t]+[a-z]/m.test(text)
}

/** wg asks at the end; a refused PublicKey has stopped it before. */
function lacksPublicKey(peer: WireGuardPeer): boolean {
  return peer.publicKey.kind === 'absent' && !peer.settings.some(setting => setting.key === 'PublicKey')
}

function readLines(reading: Reading, steered: boolean): void {
  const { text } = reading.file
  let openBlock: string | undefined
  for (let lineStart = 0; lineStart < text.length; ) {
    const line = lineAt(text, lineStart)
    const { start, lineEnd } = line
    if (openBlock !== undefined) {
      if (text.slice(start, lineEnd).includes(openBlock)) openBlock = undefined
    } else if (steered && isTemplateLine(text.slice(start, lineEnd))) {
      openBlock = unclosed(text.slice(start, lineEnd))
    } else if (line.end > start) takeLine(reading, line)
    else if (line.comment < lineEnd) takeComment(reading, line)
    if (lineEnd - lineStart > longLine) noteLongLine(reading, line)
    lineStart = lineEnd + 1
  }
}

function lineAt(text: string, lineStart: number): LinePlaces {
  const found = text.indexOf('\n', lineStart)
  const lineEnd = found < 0 ? text.length : found
  let start = lineStart
  while (start < lineEnd && isWhiteSpace(text.charCodeAt(start))) start++
  let comment = start
  while (comment < lineEnd && text.charCodeAt(comment) !== 35) comment++
  let end = comment
  while (end > start && isWhiteSpace(text.charCodeAt(end - 1))) end--
  return { start, end, comment, lineEnd }
}

/** A line that a template language takes away or replaces as a whole. */
function isTemplateLine(line: string): boolean {
  return /^(?:\{[%#{]|<%|%%?(?:\s|[a-z]))/.test(line) && !/^\{\{.*\}\}\s*=/.test(line)
}

function unclosed(line: string): string | undefined {
  for (const [open, close] of [
    ['{%', '%}'],
    ['{#', '#}'],
    ['<%', '%>'],
  ] as const)
    if (line.startsWith(open) && !line.includes(close)) return close
  return undefined
}

/** As much of a comment as is looked at. */
function commentOf({ file }: Reading, line: LinePlaces): string {
  return file.text.slice(line.comment, Math.min(line.lineEnd, line.comment + 200))
}

function takeComment(reading: Reading, line: LinePlaces): void {
  const comment = commentOf(reading, line)
  for (const { 0: name, index } of comment.matchAll(nameOfKey)) {
    keyBehindName.lastIndex = index + name.length
    if (!keyBehindName.test(comment)) continue
    reading.commentedKeys.push(spanOf(reading.file, line.comment + index, line.comment + keyBehindName.lastIndex))
    break
  }
  const peer = reading.peers[reading.peers.length - 1]
  if (peer && reading.state.section === 'peer' && peer.settings.length === 0) peer.name ??= nameInComment(comment)
  else reading.comment = nameInComment(comment) ?? reading.comment
}

function takeLine(reading: Reading, places: LinePlaces): void {
  const line = readLine(reading.file, places, reading.state)
  if (line.kind === 'header') {
    takeHeader(reading, line, places)
    return
  }
  if (line.kind === 'refused') {
    takeRefused(reading, line, reading.file.text.slice(places.start, places.end))
    return
  }
  reading.comment = undefined
  reading.settings.push(line.setting)
  takeSetting(line.setting, sectionDraft(reading), reading)
}

function takeHeader(reading: Reading, { section, span }: HeaderLine, line: LinePlaces): void {
  const { state } = reading
  state.quick = section === 'interface' && /^\[interface\]$/i.test(textAt(span).replaceAll('\0', ''))
  state.section = section
  reading.headers.push({ section, span, readByWgQuick: state.quick })
  if (section === 'interface') reading.interface.headers.push(span)
  else {
    const inline = line.comment < line.lineEnd ? nameInComment(commentOf(reading, line)) : undefined
    reading.peers.push(newPeer(span, inline ?? reading.comment))
  }
  reading.comment = undefined
}

/** What the section that is being read gathers. */
function sectionDraft(reading: Reading): InterfaceDraft | PeerDraft {
  const peer = reading.state.section === 'peer' ? reading.peers[reading.peers.length - 1] : undefined
  return peer ?? reading.interface
}

function takeRefused(reading: Reading, line: RefusedLine, text: string): void {
  const { state } = reading
  if (text.startsWith('[')) {
    state.quick = false
    state.section = 'other'
    if (/^\[sops\]$/i.test(text)) return
  } else if (state.section === 'other') return
  if (line.setting) {
    reading.settings.push(line.setting)
    if (line.why === 'empty-value') sectionDraft(reading).settings.push(line.setting)
  }
  if (line.why === 'unknown-key' && amneziaKey.test(line.word)) {
    reading.amneziaKeys.push(located(line.word, line.span))
    return
  }
  if (/^\.{2,}$/.test(text) || (line.setting ? line.setting.placeholder : isOpenValue(text) && !text.startsWith('[')))
    return
  reading.refusals.push({ kind: line.why, span: line.span, by: 'wg', word: line.word })
}

function noteLongLine(reading: Reading, { start, end, lineEnd }: LinePlaces): void {
  const last = reading.settings[reading.settings.length - 1]
  const key = last && last.lineSpan.start >= start && last.lineSpan.end <= lineEnd ? last.key : undefined
  reading.longLines.push({ span: spanOf(reading.file, start, Math.max(start, key ? end : lineEnd)), key })
}
