/**
 * Decides what may be quoted from the lines of a file, in excerpts and patches.
 *
 * Where a program defines the keys, a secret can be recognized by its key. In a file of variables, such as a Compose
 * file, manifest, inventory or script, any value may be a secret. There, a value is quoted only if a finding is about
 * it or its form shows that it is harmless.
 */

import { memoize } from '../../cache/memoize.ts'
import { hasHiddenValue, maskHiddenValues } from '../../model/node/hidden-values.ts'
import { maskCqlStrings, maskMachineMade } from '../../model/node/machine-made.ts'
import { mayShow } from '../../model/node/may-show.ts'
import { redactConfigLine } from '../../project-config/config-secrets.ts'
import { getLineStarts, getLineText } from '../../source/line-index.ts'
import {
  containsSecret,
  maskSecret,
  redactLine,
  redactLineInContext,
  redactSetting,
} from '../../source/redact-secrets.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { mayDeclareNodes } from '../../syntax/deployment-candidates.ts'
import { detectFileKindByName, isSchemaCandidate } from '../../syntax/file-kind.ts'
import { recognizeSavedOutput } from '../../syntax/saved-output/recognize.ts'
import { type CodeStatement, findCodeStatements, findDriverUse } from '../../syntax/source-code/driver-use.ts'
import { detectProgrammingLanguage } from '../../syntax/source-code/languages.ts'
import { tokenizeSourceCode } from '../../syntax/source-code/source-lexer.ts'
import { looksLikeCassandraYaml } from '../../syntax/yaml/cassandra-yaml-detection.ts'
import { maskOtherArguments } from './quoted-commands.ts'
import { listValueRanges, maskQueryValues } from './quoted-queries.ts'

/** Offsets within a line. */
export interface LineRange {
  readonly start: number
  readonly end: number
}

const listStatements = memoize((file: SourceFile): readonly CodeStatement[] => {
  const { statements, schemaStatements = [] } = findCodeStatements(file)
  return [...statements, ...schemaStatements]
})

const classifyFile = memoize(
  (file: SourceFile): 'fixed-keys' | 'jvm-options' | 'cql' | 'code' | 'output' | 'variables' => {
    if (detectProgrammingLanguage(file.path) && (findDriverUse(file) || listStatements(file).length > 0)) return 'code'
    const kind = detectFileKindByName(file.path)
    if (kind === undefined && !mayDeclareNodes(file.path) && recognizeSavedOutput(file)) return 'output'
    if (kind === 'cql' || isSchemaCandidate(file.path)) return 'cql'
    if (kind === 'jvm-options') return kind
    if (kind === 'cassandra-yaml') return looksLikeCassandraYaml(file) ? 'fixed-keys' : 'variables'
    return kind === undefined || kind === 'image-script' || kind === 'cassandra-env' ? 'variables' : 'fixed-keys'
  },
)

const isProjectConfig = ({ path }: SourceFile): boolean => detectFileKindByName(path) === 'foretell-yaml'

/** Asks only about the value, because a line with the name of a secret is masked already. */
function isHarmless(key: string, text: string): boolean {
  const isVariableName = key === 'name' && /^["']?[A-Z][A-Z\d_]*["']?$/.test(text)
  return isVariableName || mayShow({ place: 'variable', key: '', text, span: undefined })
}

/**
 * Redacts the secrets in a line, keeping its length. `subject` is the part that a finding is about. Without it, no
 * value of a variable is shown.
 */
export function redactQuotedLine(file: SourceFile, line: number, subject?: LineRange): string {
  if (isProjectConfig(file)) return redactConfigLine(file, line)
  const redacted = redactLineInContext(index => getLineText(file, index), line)
  if (classifyFile(file) === 'output') return maskSavedSecrets(file, line, redacted)
  if (classifyFile(file) === 'code') return maskOtherLiterals(file, line, subject)
  if (classifyFile(file) === 'cql') return maskCqlStrings(maskQueryValues(file, line, redacted))

  const hidden = maskLine(file, line)
  const byName =
    classifyFile(file) === 'variables' ? maskVariables(file, line, redacted, subject) : redactSetting(redacted)
  return byName.replace(/./gs, (character, index) => (hidden[index] === '•' ? '•' : character))
}

/** An edit cannot be printed with a mask, which would then reach a file. */
export const writesHiddenValue = ({ span, newText }: TextEdit): boolean => hasHiddenValue(span, newText)

function maskLine(file: SourceFile, line: number): string {
  const start = getLineStarts(file)[line] ?? 0
  return maskHiddenValues(createSpan(file, start, start + getLineText(file, line).length))
}

function maskVariables(file: SourceFile, line: number, redacted: string, subject: LineRange | undefined): string {
  if (subject) {
    const masked = maskOtherValues(maskQueryValues(file, line, redacted), subject)
    return maskMachineMade(maskOtherArguments(file, line, masked, subject))
  }
  const valueStart = /^[\s-]*(?:["']?[\w.-]+["']?[:=])?/.exec(redacted)![0].length
  return maskMachineMade(redacted.slice(0, valueStart)) + maskSecret(redacted.slice(valueStart))
}

const listTokens = memoize(({ path, text }: SourceFile) => tokenizeSourceCode(text, detectProgrammingLanguage(path)!))

/** In code, a password is any string, as in `login("admin", "x")`, or is in a comment. */
function maskOtherLiterals(file: SourceFile, line: number, subject: LineRange | undefined): string {
  const text = getLineText(file, line)
  const lineStart = getLineStarts(file)[line] ?? 0

  // Only the tokens that may be shown are copied. All that lies between them, such as comments and the strings that the
  // finding is not about, is masked.
  let masked = ''
  for (const token of listTokens(file)) {
    const [start, end] = [token.start - lineStart, token.end - lineStart]
    if (end <= 0 || start >= text.length) continue
    const isSubject = subject !== undefined && start <= subject.start && subject.start < end
    if (token.kind === 'string' && !isSubject && !isContactPoint(file, token.start, token.end)) continue

    // If the finding is about a CQL statement, the statement is shown with its values masked.
    const statement =
      token.kind === 'string' &&
      listStatements(file).find(({ span }) => span.start <= token.start && token.start < span.end)
    if (!statement && (start < 0 || end > text.length)) continue

    const [from, to] = [Math.max(0, start), Math.min(end, text.length)]
    const offset = statement ? lineStart - statement.span.start : 0
    masked +=
      maskSecret(text.slice(masked.length, from)) +
      (statement ? maskCqlValues(statement) : text).slice(from + offset, to + offset)
  }

  return masked + maskSecret(text.slice(masked.length))
}

/** Checks for a string that a driver gets as its hosts. A URL or a connection string may also hold a login. */
const isContactPoint = (file: SourceFile, start: number, end: number): boolean =>
  (findDriverUse(file)?.values ?? []).some(
    ({ setting, literal }) => setting === 'hosts' && literal && start <= literal.span.start && literal.span.end <= end,
  ) && !['@', '=', '/'].some(character => file.text.slice(start, end).includes(character))

/** Returns the source of a statement without its values, its comments and its expressions. */
const maskCqlValues = memoize(({ span, string }: CodeStatement): string => {
  const characters = getSpanText(span).split('')
  // The CQL at the offsets of the source, with spaces in place of the quotes and operators of the language.
  const cql = characters.map(() => ' ')
  for (const part of string?.parts ?? []) {
    const [start, end] = [part.start - span.start, part.end - span.start]
    if (part.kind === 'text') for (let offset = start; offset < end; offset++) cql[offset] = characters[offset]!
    else if (part.kind === 'escape') cql[end - 1] = part.value[0] ?? ' '
    else characters.fill('•', start, end)
  }
  for (const { start, end } of listValueRanges(cql.join(''), { start: 0, end: cql.length })) {
    const quotes = Number(cql[start] === cql[end - 1] && ["'", '"'].includes(cql[start]!))
    characters.fill('•', start + quotes, end - quotes)
  }
  return characters.join('')
})

function maskSavedSecrets(file: SourceFile, line: number, text: string): string {
  const lineStart = getLineStarts(file)[line] ?? 0
  return recognizeSavedOutput(file)!.secrets.reduce((masked, { span }) => {
    const [start, end] = [span.start - lineStart, span.end - lineStart]
    return start < 0 || end > text.length
      ? masked
      : masked.slice(0, start) + '•'.repeat(end - start) + masked.slice(end)
  }, text)
}

/** The lines around an output are prompts and prose, which may hold anything. */
function isInsideOutput(file: SourceFile, line: number): boolean {
  const lineStart = getLineStarts(file)[line] ?? 0
  return recognizeSavedOutput(file)!.outputs.some(
    ({ kind, span }) => span.start <= lineStart && lineStart < span.end && !kind.includes('settings'),
  )
}

const keyPattern = /(?<![\w.-])([\w.-]{1,200})["']?(?:=|: {1,20})/g
const valuePattern = /"[^"]*"?|'[^']*'?|[^\s"'{[][^\s"']*/y

function maskOtherValues(text: string, subject: LineRange): string {
  let masked = ''
  for (const { 0: assignment, 1: key, index } of text.matchAll(keyPattern)) {
    if (index < masked.length) continue
    const start = index + assignment.length
    valuePattern.lastIndex = start
    const value = valuePattern.exec(text)?.[0] ?? ''
    const isSubject = subject.start < start + value.length && index < subject.end
    if (!isSubject && !isHarmless(key!, value.replace(/[,;}\]]{1,9}$/, '')))
      masked += text.slice(masked.length, start) + maskSecret(value)
  }
  return masked + text.slice(masked.length)
}

const schemaOptionPattern =
  /\b(?:replication|class|compaction|compression|caching|speculative_retry)\b|' ?: ?'?\d{1,3}\b/i

/** The file of an application has the settings of all its libraries, and Foretell knows only those of the driver. */
function isForeignClientLine({ path, text: all }: SourceFile, text: string): boolean {
  const [, key = '', value = ''] = /^([\w.-]{1,200}) {0,40}[=:] {0,40}(.{1,4000})/.exec(text) ?? []
  const isKnown = /contact-point|datacenter|consistency|keyspace|class|timeout|version/.test(key)
  return (
    path.endsWith('.conf') &&
    !isKnown &&
    !/^[{[]$/.test(value) &&
    !isHarmless('', value) &&
    !all.includes('[Interface]') &&
    !all.includes('[Peer]')
  )
}

/** Checks whether a line that no finding is about may hold a secret that `redactLineInContext` would not recognize. */
export function mayHoldUnrecognizedSecret(file: SourceFile, line: number): boolean {
  const text = getLineText(file, line).trim()
  if (isProjectConfig(file)) return redactConfigLine(file, line).trim() !== redactLine(text)
  if (maskLine(file, line) !== getLineText(file, line) && !containsSecret(text)) return true
  switch (classifyFile(file)) {
    case 'fixed-keys':
      return redactSetting(text) !== redactLine(text) || isForeignClientLine(file, text)
    case 'code':
      return maskOtherLiterals(file, line, undefined) !== getLineText(file, line)
    case 'output':
      return !isInsideOutput(file, line)
    case 'cql':
      return /'|\$\$/.test(text) && (!schemaOptionPattern.test(text) || /\b(?:insert|update|role|user)\s/i.test(text))
    case 'jvm-options':
      return !text.startsWith('-X') && text.includes('=')
        ? !isHarmless('', text.slice(text.indexOf('=') + 1))
        : redactSetting(text) !== redactLine(text)
    case 'variables': {
      const [assignment = '', key = ''] = /^(?:- )?(?:export )?([\w.-]+)[:=]/.exec(text) ?? []
      return text !== '' && (key === '' || !isHarmless(key, text.slice(assignment.length).trim()))
    }
  }
}
