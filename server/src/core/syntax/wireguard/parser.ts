/**
 * Parser for WireGuard configuration files, modeled on `wg-quick strip FILE | wg setconf`.
 *
 * wg-quick removes its own keys from `[Interface]`. wg then removes all whitespace from the remaining lines, matches
 * keys case-insensitively, and stops at the first line that it does not recognize. This parser recovers from errors and
 * reports all such lines.
 */

import { hasTemplateSuffix } from '../../source/placeholder.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Located, located, type Span } from '../../source/span.ts'
import { findMarkerEnd, findMergeConflict } from '../merge-conflict.ts'
import { maskTemplateTags, templateTagEnds } from '../template-tags.ts'
import {
  findIntendedAllowedIps,
  isPlaceholderValue,
  isWhitespace,
  parseWireGuardLine,
  type RejectedWireGuardLine,
  type WireGuardHeaderLine,
  type WireGuardLineOffsets,
} from './line-parser.ts'
import { extractPeerName } from './peer-name.ts'
import {
  applyWireGuardSetting,
  createInterfaceBuilder,
  createWireGuardPeerBuilder,
  finishPeer,
  finishWireGuardInterface,
  type PeerBuilder,
  type WireGuardInterfaceBuilder,
} from './section-builders.ts'
import type {
  ParsedWireGuard,
  WireGuardError,
  WireGuardPeer,
  WireGuardSection,
  WireGuardSetting,
  WireGuardWarning,
} from './syntax-tree.ts'

/** Together with the next pattern, matches a secret key that was commented out instead of removed. */
const secretNamePattern = /(?:private|pre-?shared) ?key/gi
const secretValuePattern = /[ \t]{0,20}[:=][ \t]{0,20}[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=/iy

/** The keys that AmneziaWG adds to [Interface], for junk packets, padding, headers and imitated packets. */
const amneziaKeyPattern = /^(?:Jc|Jmin|Jmax|S[1-4]|H[1-4]|I[1-5]|J[1-3]|Itime)$/i

/** Above this line length, wg-quick's parsing becomes noticeably slow. */
const longLineThreshold = 4096

interface ParserState {
  readonly file: SourceFile
  readonly state: { section: WireGuardSection; wgQuickActive: boolean }
  readonly interface: WireGuardInterfaceBuilder
  readonly peers: PeerBuilder[]
  readonly settings: WireGuardSetting[]
  readonly headers: { section: WireGuardSection; span: Span }[]
  readonly errors: WireGuardError[]
  readonly warnings: WireGuardWarning[]
  readonly longLines: ParsedWireGuard['longLines'][number][]
  readonly commentedKeys: Span[]
  readonly amneziaKeys: Located<string>[]
  /** The name from the last comment directly above the current line. */
  pendingName: string | undefined
}

/** Parses a WireGuard file. Accepts any text, and lists what the tools would reject in `errors`. */
export function parseWireGuard(file: SourceFile): ParsedWireGuard {
  const parser: ParserState = {
    file,
    state: { section: 'none', wgQuickActive: false },
    interface: createInterfaceBuilder(file),
    peers: [],
    settings: [],
    headers: [],
    errors: [],
    warnings: [],
    longLines: [],
    commentedKeys: [],
    amneziaKeys: [],
    pendingName: undefined,
  }

  const conflict = findMergeConflict(file)
  const isTemplate = hasTemplateSuffix(file.path) || hasTemplateControl(file)
  if (conflict) parser.errors.push({ kind: 'merge-conflict', span: conflict.span, tool: 'wg', word: '' })
  else parseLines(parser, isTemplate)

  const isIncomplete = conflict !== undefined || hasTemplateControl(file)
  const peers = parser.peers.map(finishPeer)
  const iface = finishWireGuardInterface(parser.interface)
  if (!isIncomplete)
    for (const peer of peers)
      if (lacksPublicKey(peer))
        parser.errors.push({ kind: 'peer-without-public-key', span: peer.header, tool: 'wg', word: '[Peer]' })

  return {
    kind: 'wireguard',
    file,
    template: isTemplate || iface.settings.some(setting => setting.key === 'Address' && setting.placeholder),
    linesMayBeElsewhere: isIncomplete,
    isPeersOnly: iface.headers.length === 0 && iface.settings.length === 0 && peers.length > 0,
    amneziaKeys: parser.amneziaKeys,
    interface: conflict ? { ...iface, addressesUnknown: true } : iface,
    peers,
    settings: parser.settings,
    headers: parser.headers,
    errors: parser.errors,
    warnings: parser.warnings,
    longLines: parser.longLines,
    commentedKeys: parser.commentedKeys,
    problems: conflict ? [conflict] : [],
  }
}

/** Returns whether a file has template statements, or lines that start with an expression. */
function hasTemplateControl(file: SourceFile): boolean {
  const { text, hasStatements, listTags } = maskTemplateTags(file)
  return hasStatements || (listTags(0, text.length).length > 0 && text.split('\n').some(isExpressionLine))
}

const isExpressionLine = (line: string): boolean =>
  line.trimStart().slice(0, 2) in templateTagEnds && !line.includes('ansible_managed')
/**
 * Returns whether a peer has no PublicKey line. wg checks this at the end, so an invalid PublicKey would have stopped
 * it earlier.
 */
function lacksPublicKey(peer: WireGuardPeer): boolean {
  return peer.publicKey.kind === 'absent' && !peer.settings.some(setting => setting.key === 'PublicKey')
}

function parseLines(parser: ParserState, isTemplate: boolean): void {
  const { text } = maskTemplateTags(parser.file)
  for (let lineStart = 0; lineStart < text.length; ) {
    const line = scanLine(text, lineStart)
    const { start, lineEnd } = line
    if (findMarkerEnd(text, lineStart) !== undefined) {
      parser.errors.push({
        kind: 'merge-conflict',
        span: createSpan(parser.file, start, line.end),
        tool: 'wg',
        word: '',
      })
    } else if (line.end > start) {
      if (!isTemplate || !isTemplateLine(text.slice(start, lineEnd))) handleLine(parser, line)
    } else if (line.comment < lineEnd) handleComment(parser, line)
    if (lineEnd - lineStart > longLineThreshold) recordLongLine(parser, line)
    lineStart = lineEnd + 1
  }
}

function scanLine(text: string, lineStart: number): WireGuardLineOffsets {
  const newline = text.indexOf('\n', lineStart)
  const lineEnd = newline < 0 ? text.length : newline
  let start = lineStart
  while (start < lineEnd && isWhitespace(text.charCodeAt(start))) start++
  let comment = start
  while (comment < lineEnd && text.charCodeAt(comment) !== 35) comment++
  let end = comment
  while (end > start && isWhitespace(text.charCodeAt(end - 1))) end--
  return { start, end, comment, lineEnd }
}

/** Returns whether a template engine removes or replaces the whole line. */
function isTemplateLine(line: string): boolean {
  return (line.slice(0, 2) in templateTagEnds || /^%%?(?:\s|[a-z])/.test(line)) && !/^\{\{.*\}\}\s*=/.test(line)
}

/** Returns the first 200 characters of a line's comment. */
function getCommentText({ file }: ParserState, line: WireGuardLineOffsets): string {
  return file.text.slice(line.comment, Math.min(line.lineEnd, line.comment + 200))
}

function handleComment(parser: ParserState, line: WireGuardLineOffsets): void {
  const comment = getCommentText(parser, line)
  for (const { 0: name, index } of comment.matchAll(secretNamePattern)) {
    secretValuePattern.lastIndex = index + name.length
    if (!secretValuePattern.test(comment)) continue
    parser.commentedKeys.push(
      createSpan(parser.file, line.comment + index, line.comment + secretValuePattern.lastIndex),
    )
    break
  }
  const peer = parser.peers[parser.peers.length - 1]
  if (peer && parser.state.section === 'peer' && peer.settings.length === 0) peer.name ??= extractPeerName(comment)
  else parser.pendingName = extractPeerName(comment) ?? parser.pendingName
}

function handleLine(parser: ParserState, offsets: WireGuardLineOffsets): void {
  const line = parseWireGuardLine(parser.file, offsets, parser.state)
  if (line.kind === 'header') {
    handleHeader(parser, line, offsets)
    return
  }
  if (line.kind === 'refused') {
    handleRejectedLine(parser, line, parser.file.text.slice(offsets.start, offsets.end))
    return
  }
  parser.pendingName = undefined
  parser.settings.push(line.setting)
  applyWireGuardSetting(line.setting, getCurrentBuilder(parser), parser)
}

function handleHeader(parser: ParserState, { section, span }: WireGuardHeaderLine, line: WireGuardLineOffsets): void {
  const { state } = parser
  state.wgQuickActive = section === 'interface' && /^\[interface\]$/i.test(getSpanText(span).replaceAll('\0', ''))
  state.section = section
  parser.headers.push({ section, span })
  if (section === 'interface') parser.interface.headers.push(span)
  else {
    const inlineName = line.comment < line.lineEnd ? extractPeerName(getCommentText(parser, line)) : undefined
    parser.peers.push(createWireGuardPeerBuilder(span, inlineName ?? parser.pendingName))
  }
  parser.pendingName = undefined
}

/** Returns the builder of the current section. */
function getCurrentBuilder(parser: ParserState): WireGuardInterfaceBuilder | PeerBuilder {
  const peer = parser.state.section === 'peer' ? parser.peers[parser.peers.length - 1] : undefined
  return peer ?? parser.interface
}

function handleRejectedLine(parser: ParserState, line: RejectedWireGuardLine, text: string): void {
  const { state } = parser
  if (text.startsWith('[')) {
    state.wgQuickActive = false
    state.section = 'other'
    if (/^\[sops\]$/i.test(text)) return
  } else if (state.section === 'other') return
  if (line.setting) {
    parser.settings.push(line.setting)
    if (line.reason === 'empty-value') getCurrentBuilder(parser).settings.push(line.setting)
  }
  const intended = state.section === 'peer' && findIntendedAllowedIps(line, parser.peers.at(-1)!.settings)
  if (intended) applyWireGuardSetting(intended, getCurrentBuilder(parser), { errors: [], warnings: [] })
  if (line.reason === 'unknown-key' && amneziaKeyPattern.test(line.word)) {
    parser.amneziaKeys.push(located(line.word, line.span))
    return
  }
  // No value makes `AllowedIP = {{ network }}` right.
  const hasFixedName = /^(?:\[|[A-Z][\w -]{1,40}=)/i.test(text)
  if (
    /^\.{2,}$/.test(text) ||
    (line.setting ? line.setting.placeholder && !line.setting.withheld : isPlaceholderValue(text) && !hasFixedName)
  )
    return
  parser.errors.push({ kind: line.reason, span: line.span, tool: 'wg', word: line.word })
}

function recordLongLine(parser: ParserState, { start, end, lineEnd }: WireGuardLineOffsets): void {
  const last = parser.settings[parser.settings.length - 1]
  const key = last && last.lineSpan.start >= start && last.lineSpan.end <= lineEnd ? last.key : undefined
  parser.longLines.push({ span: createSpan(parser.file, start, Math.max(start, key ? end : lineEnd)), key })
}
