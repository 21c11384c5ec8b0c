/** How to write a comment line in each file format, and where one can stand without changing what the file means. */
import { memoize, memoizeByKey } from '../../cache/memoize.ts'
import { getLineStarts, getLineText, offsetToPosition } from '../../source/line-index.ts'
import { stripTemplateSuffix } from '../../source/placeholder.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import type { ParsedFile } from '../parsed-file.ts'
import { detectProgrammingLanguage } from '../source-code/languages.ts'
import {
  findCqlContinuations,
  findDockerfileContinuations,
  findEnvFileContinuations,
  findJinjaContinuations,
  findPlainContinuations,
  findShellContinuations,
  findSourceCodeContinuations,
  listYamlMultilineScalars,
  type TextRange,
} from './continuations.ts'

/** A comment line is `prefix`, the text and `suffix`, inserted above `line`. */
export interface CommentSlot {
  readonly line: number
  readonly prefix: string
  readonly suffix: string
}

interface CommentSyntax {
  readonly marker: string
  /** Lists the ranges that a comment line must not interrupt. */
  readonly findContinuations: (file: SourceFile) => readonly TextRange[]
}

const yamlSyntax: CommentSyntax = { marker: '#', findContinuations: listYamlMultilineScalars }
const cqlSyntax: CommentSyntax = { marker: '--', findContinuations: findCqlContinuations }
const plainSyntax: CommentSyntax = { marker: '#', findContinuations: findPlainContinuations }

/** Returns undefined for a format without comment lines. A format that is not listed is assumed to use `#`. */
function detectCommentSyntax({ path, text }: SourceFile): CommentSyntax | undefined {
  const name = baseName(stripTemplateSuffix(path)).toLowerCase()
  const language = detectProgrammingLanguage(name)
  if (/^(?:docker|container)file|\.dockerfile$/.test(name))
    return { marker: '#', findContinuations: findDockerfileContinuations }
  if (language)
    return {
      marker: language === 'python' ? '#' : '//',
      findContinuations: file => findSourceCodeContinuations(file, language),
    }
  if (/\.(?:cql|cqlsh|ddl|sql)$/.test(name)) return cqlSyntax
  if (/\.(?:sh|bash)$/.test(name)) return { marker: '#', findContinuations: findShellContinuations }
  if (/^\.env\b|\.env$/.test(name)) return { marker: '#', findContinuations: findEnvFileContinuations }
  // kubectl reads a file that starts with a brace as JSON, whatever its name.
  if (/\.(?:json|xml)$/.test(name) || /^(?:\{\s{0,200}"|\[\s{0,200}\{\s{0,200}")/.test(text.trimStart()))
    return undefined
  const isYaml = /\.ya?ml$/.test(name) || (!/\.(?:conf|properties|ini)$/.test(name) && /^[\w-]+:(?: |$)/m.test(text))
  return isYaml ? yamlSyntax : plainSyntax
}

/** A comment of the template language stays out of the rendered file, so deploying it restarts nothing. */
const isJinjaTemplate = ({ path }: SourceFile): boolean => /\.(?:j2|jinja2?)$/i.test(path)

function getCommentSyntax(parsed: ParsedFile): CommentSyntax | undefined {
  if (parsed.kind === 'cql') return cqlSyntax
  const syntax = detectCommentSyntax(parsed.file)
  if (parsed.kind !== 'saved-output' || !syntax) return syntax
  // Any text may stand between outputs, but not inside one or after its prompt.
  const outputs = parsed.outputs.map(({ span }) => ({ start: span.start - 1, end: span.end }))
  return { marker: '#', findContinuations: () => outputs }
}

/** For each line, the first line of the statement or value that it continues, or else the line itself. */
function indexStatementLines(file: SourceFile, continuations: readonly TextRange[]): readonly number[] {
  const isContinued = getLineStarts(file).map(() => false)
  for (const { start, end } of continuations)
    isContinued.fill(true, offsetToPosition(file, start).line + 1, offsetToPosition(file, end - 1).line + 1)
  let first = 0
  return isContinued.map((continues, line) => {
    if (!continues) first = line
    return first
  })
}

const getStatementLines = memoize((parsed: ParsedFile): readonly number[] => {
  const { file } = parsed
  return indexStatementLines(file, [
    ...(getCommentSyntax(parsed)?.findContinuations(file) ?? []),
    ...(isJinjaTemplate(file) || `/${file.path}`.includes('/templates/') ? findJinjaContinuations(file) : []),
  ])
})

/** Lists the lines above which a comment refers to a line: the line itself, and the starts of what it is part of. */
export const listEnclosingLines = memoizeByKey((parsed: ParsedFile, line: number): readonly number[] => [
  line,
  getStatementLines(parsed)[line]!,
  findCommentSlot(parsed, line)?.line ?? line,
])

/** Finds where a comment about a line can be inserted. Returns undefined if the file cannot have comments. */
export function findCommentSlot(parsed: ParsedFile, line: number): CommentSlot | undefined {
  const { file } = parsed
  const syntax = getCommentSyntax(parsed)
  if (!syntax || parsed.encryption) return undefined
  const first = Math.max(getStatementLines(parsed)[line]!, countHeaderLines(file))
  // Jinja keeps the spaces before a comment, and removes only the line break after it.
  if (isJinjaTemplate(file)) return { line: first, prefix: '{# ', suffix: ' #}' }
  const embedded = syntax === yamlSyntax && first < line ? findSlotInEmbeddedFile(file, line) : undefined
  return embedded ?? createSlot(file, first, syntax)
}

function createSlot(file: SourceFile, line: number, { marker }: CommentSyntax): CommentSlot {
  return { line, prefix: `${/^[ \t]*/.exec(getLineText(file, line))![0]}${marker} `, suffix: '' }
}

/** Lines that have an effect only at the top: a shebang, an encoding, and directives of YAML, Docker and Jinja. */
const headerPattern = /^(?:#!|%YAML|%TAG|#jinja2:|#cloud-config|# ?(?:syntax|escape|check) ?=|#.{0,40}coding[:=])/

function countHeaderLines(file: SourceFile): number {
  let line = 0
  while (headerPattern.test(getLineText(file, line))) line++
  return line
}

/** The key of a literal block that holds a file, as in a ConfigMap, or an inline patch or Helm values. */
const embeddedFileKeyPattern =
  /^[ -]{0,200}["']?(?<name>patch|values|[\w.][\w.-]{0,200}\.(?:ya?ml|properties|options|conf|cql|sh))["']?: {1,9}\|/

/** Finds the slot inside an embedded file, where a comment in that file's syntax covers only one of its lines. */
function findSlotInEmbeddedFile(file: SourceFile, line: number): CommentSlot | undefined {
  const starts = getLineStarts(file)
  const block = listYamlMultilineScalars(file).find(({ start, end }) => start < starts[line]! && starts[line]! < end)
  const keyLine = block && offsetToPosition(file, block.start).line
  const name = keyLine === undefined ? undefined : embeddedFileKeyPattern.exec(getLineText(file, keyLine))?.groups?.name
  if (name === undefined) return undefined
  const indented = file.text.slice(starts[keyLine! + 1], block!.end)
  const indent = /^( *)\S/m.exec(indented)?.[1]?.length ?? 0
  const text = indented.replace(/^ +/gm, spaces => spaces.slice(indent))
  const embedded = { path: name.includes('.') ? name : `${name}.yaml`, text }
  const syntax = detectCommentSyntax(embedded)
  const first = syntax && indexStatementLines(embedded, syntax.findContinuations(embedded))[line - keyLine! - 1]
  return syntax && first !== undefined && first >= countHeaderLines(embedded)
    ? createSlot(file, keyLine! + 1 + first, syntax)
    : undefined
}
