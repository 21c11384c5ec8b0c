/**
 * Masks the values in a file's text that `mayShow` refuses. It reads lines and not the syntax tree, because the lines
 * that get quoted are often those that cannot be parsed.
 */

import { memoize, memoizeByKey } from '../../cache/memoize.ts'
import { sliceText } from '../../source/file-interner.ts'
import { findLineAt } from '../../source/line-index.ts'
import { maskSecret } from '../../source/redact-secrets.ts'
import { isRendered } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import { detectFileKindByName } from '../../syntax/file-kind.ts'
import { detectNodeFileByContent } from '../../syntax/node-file-detection.ts'
import { looksLikeCassandraYaml } from '../../syntax/yaml/cassandra-yaml-detection.ts'
import { maskCqlStrings, maskMachineMade } from './machine-made.ts'
import { mayShow, type PlacedValue } from './may-show.ts'
import { isInSecretStore } from './secret-origins.ts'

/** A value at its offset in a line. */
interface LineValue extends Pick<PlacedValue, 'place' | 'key' | 'text'> {
  readonly start: number
}

const findPlace = memoize((file: SourceFile): PlacedValue['place'] | undefined => {
  const kind = detectFileKindByName(file.path) ?? detectNodeFileByContent(file)
  if (kind === 'cassandra-yaml') return isRendered(file) || looksLikeCassandraYaml(file) ? 'setting' : undefined
  if (kind === 'wireguard') return /^ {0,9}\[(?:Interface|Peer)/im.test(file.text) ? kind : undefined
  if (kind === 'jvm-options' || kind === 'cassandra-env') return 'java-option'
  return kind === 'rackdc' || kind === 'cql' ? kind : undefined
})

/** Returns the text of a span, or the text that an edit puts there, with dots for what is hidden. */
export function maskHiddenValues(span: Span, newText?: string): string {
  return newText === undefined ? maskWrittenText(span) : maskNewText(span, newText)
}

/** Cached, because a long line may have thousands of findings. */
const maskWrittenLine = memoizeByKey((file: SourceFile, start: number): string => {
  const line = createSpan(file, start, findLineAt(file, start).end)
  return maskLine(getSpanText(line), sliceText(file, Math.max(0, start - maxKeyDistance), start), line, true)
})

function maskWrittenText({ file, start, end }: Span): string {
  let masked = ''
  while (start + masked.length < end) {
    const offset = start + masked.length
    const line = findLineAt(file, offset)
    const isLineBreak = offset >= line.end
    masked += isLineBreak
      ? (file.text[offset] ?? ' ')
      : maskWrittenLine(file, line.start).slice(offset - line.start, end - line.start) || ' '
  }
  return masked
}

function maskNewText(span: Span, text: string): string {
  const { file } = span
  const [start, end] = [findLineAt(file, span.start).start, findLineAt(file, span.end).end]
  const head = sliceText(file, start, span.start)

  let above = sliceText(file, Math.max(0, start - maxKeyDistance), start)
  let masked = ''
  for (const line of (head + text + sliceText(file, span.end, end)).split(/(?<=\n)/)) {
    if (masked.length >= head.length + text.length) break
    masked += maskLine(line, above, createSpan(file, start + masked.length, span.end), false)
    above = (above + line).slice(-maxKeyDistance)
  }
  return masked.slice(head.length, head.length + text.length)
}

/** Checks whether printing a span, or the text that an edit puts there, would show a hidden value. */
export const hasHiddenValue = (span: Span, newText?: string): boolean =>
  maskHiddenValues(span, newText) !== (newText ?? getSpanText(span))

/** Lists the hidden values in a masked text. Each item of a list is one. */
export const listMaskedRanges = (masked: string): readonly Pick<Span, 'start' | 'end'>[] =>
  Array.from(masked.matchAll(/•(?:[• '"{}]{0,4000}•)?/g), ({ 0: dots, index }) => ({
    start: index,
    end: index + dots.length,
  }))

/** How many characters above a line are searched for the keys of its sections. */
const maxKeyDistance = 8000

/** Every answer is about these names. A public key is masked where it is quoted, and may be written by a fix. */
const exemptPattern = /^[ \t]{0,99}(?:cluster_name|dc|dc_suffix|rack|PublicKey)[ \t]{0,99}[:=]/

function maskLine(line: string, above: string, { file, start: offset }: Span, isWritten: boolean): string {
  if (exemptPattern.test(line)) return line
  const place = findPlace(file)
  if ((!place || place === 'cql') && !isRendered(file) && isInSecretStore(createSpan(file, offset, offset))) {
    const [key = ''] = /^[ -]{0,99}\w[\w.-]{0,199} ?[:=]/.exec(line) ?? []
    return key + maskSecret(line.slice(key.length))
  }
  if (place === 'cql') return maskCqlStrings(line)

  // Outside the values that are allowed, nothing is known about a word.
  const masked = (place ? maskMachineMade(line) : line).split('')
  let hiddenUpTo = 0
  for (const value of [...listKeyedValues(line, above, place), ...listJavaOptions(line, file)]) {
    const { start, text } = value
    const span = isWritten ? createSpan(file, offset + start, offset + start + text.length) : undefined
    if (start < hiddenUpTo) continue

    // What looks like a key or an option inside a hidden value is a part of it.
    const isShown = mayShow({ ...value, span, isQuoted: true })
    if (!isShown) hiddenUpTo = start + text.length
    const printed = isShown ? text : maskValue(text)
    for (let index = 0; index < text.length; index++) masked[start + index] = printed[index]!
  }
  return masked.join('')
}

/** A hook keeps the file of its key, and a template its variables. */
const maskValue = (text: string): string =>
  text
    .split(
      /((?:wg set %i )?(?:private|preshared)-key \/[\w./%@-]{1,200}|\{\{ ?[\w.]{1,99} ?\}\}|\$\{[A-Z][A-Z\d_]{0,99}\})/,
    )
    .map((part, index) => (index % 2 === 1 ? part : maskSecret(part)))
    .join('')

const linePattern = /^([ \t#-]{0,99})(?:["']?([A-Za-z_][\w.-]{0,199})["']?( {0,40}[:=][ \t]{0,40}|[ \t]{1,40}(?=\S)))?/
const flowKeyPattern = /\b(\w{1,99})["']?: {1,40}/g
const commandKeyPattern = /archive_command$|^(?:Pre|Post)(?:Up|Down)$/i

function listKeyedValues(line: string, above: string, filePlace: PlacedValue['place'] | undefined): LineValue[] {
  const [lead, indent = '', name, separator = ''] = linePattern.exec(line)!
  const start = lead.length
  const text = line.slice(start).trimEnd()
  if (filePlace === 'java-option' || text.startsWith('{%')) return []

  // A command is free text in any file, also if it is commented out or has lost its colon.
  const isComment = indent.includes('#')
  const isKey =
    /[:=]/.test(separator) && (filePlace === 'wireguard' || filePlace === 'rackdc' || /: |:\t/.test(separator))
  if (name && commandKeyPattern.test(name) && (!isComment || /[:=]/.test(separator)))
    return [{ place: name.includes('_') ? 'setting' : 'wireguard', key: name, text, start }]
  if (isComment) return []

  const value = /^["']/.test(text) ? text : text.split(/[ \t]#/)[0]!.trimEnd()
  if (filePlace && filePlace !== 'setting') return isKey ? [{ place: filePlace, key: name!, text: value, start }] : []

  const sections = listSections(indent, above, filePlace)
  return sections ? listSettingValues(line, value, isKey, sections) : []
}

/** `value` is what follows the first word of the line, without a comment. */
function listSettingValues(line: string, value: string, isKey: boolean, sections: readonly string[]): LineValue[] {
  const [{ length: start }, indent = '', name] = linePattern.exec(line)!
  const toValue = (keys: readonly string[], text: string, start: number) =>
    ({ place: 'setting', key: [...sections, ...keys].join('.'), text, start }) as const
  const parametersStart = line.indexOf('parameters')
  if (/^\[? ?\{(?!\{)/.test(value))
    return Array.from(value.matchAll(flowKeyPattern), ({ 0: pair, 1: key, index }) => {
      const parents = parametersStart >= 0 && parametersStart < start + index ? ['parameters'] : []
      const [inner] = /^(?:"[^"]*"?|'[^']*'?|[^,{}[\]]*)/.exec(value.slice(index + pair.length))!
      return toValue([...parents, key!], inner, start + index + pair.length)
    })

  // A line without a key is an item or a continuation, unless it is a parameter that has lost its colon.
  if (isKey || (name && sections.at(-1) === 'parameters')) return [toValue([name!], value, start)]
  return sections.length > 0 ? [toValue([], line.slice(indent.length, start) + value, indent.length)] : []
}

/** Lists the keys that a line of cassandra.yaml is nested in. Returns undefined for other YAML. */
function listSections(indent: string, above: string, place: 'setting' | undefined): readonly string[] | undefined {
  const keys: string[] = []
  let depth = indent.length
  for (const line of depth > 0 ? above.split('\n').reverse() : []) {
    const [, ownIndent = '', name, separator = ''] = linePattern.exec(line)!
    if (name === undefined || !separator.includes(':') || ownIndent.includes('#') || ownIndent.length >= depth) continue

    // An operator's resource and a ConfigMap embed the file.
    if (/^cassandra[.-]?yaml$/i.test(name)) return keys
    keys.unshift(name)
    depth = ownIndent.length
    if (depth === 0) break
  }
  return place && keys
}

function listJavaOptions(line: string, { path }: SourceFile): LineValue[] {
  // An option that has lost its dash is still one.
  const lacksDash = /^[A-Za-z]/.test(line) && detectFileKindByName(path) === 'jvm-options'
  const text = lacksDash ? `-${line}` : line

  return [...text.matchAll(/[^\s="']+=?/g)].flatMap(({ 0: word, index }): LineValue | [] => {
    const dash = word.endsWith('=') ? word.search(/(?<![\w-])-[A-Za-z]/) : -1
    if (dash < 0) return []

    // The command of `-XX:OnError` goes on after a space.
    const [key, start] = [word.slice(dash, -1), index + word.length]
    const rest = text.slice(start, start + maxKeyDistance)
    const [value] = key.startsWith('-XX:On')
      ? /^"?[^"\r\n]*/.exec(rest.split(/ -[DX]/)[0]!)!
      : /^(?:"[^"\r\n]*|'[^'\r\n]*|[^\s"']*)/.exec(rest)!
    return { place: 'java-option', key, text: value, start: start - Number(lacksDash) }
  })
}
