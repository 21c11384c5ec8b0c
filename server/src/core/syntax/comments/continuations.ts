/**
 * Finds the constructs that span lines and that a comment line would change or cut: multiline strings, here-documents
 * and continued lines. A comment may stand above the first line of each.
 */
import { CST } from 'yaml'
import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { tokenizeCql } from '../cql/lexer.ts'
import { tokenizeShell } from '../shell/shell-lexer.ts'
import type { ProgrammingLanguage } from '../source-code/languages.ts'
import { tokenizeSourceCode } from '../source-code/source-lexer.ts'
import { yamlDialects } from '../yaml/tool-yaml-dialects.ts'
import { lexToolYaml } from '../yaml/tool-yaml-lexer.ts'

/** Offsets in the text; `end` is exclusive. */
export interface TextRange {
  readonly start: number
  readonly end: number
}

/** Lists the scalars that span lines. A block scalar starts at its `|` or `>`. */
export const listYamlMultilineScalars = memoize(({ text }: SourceFile): readonly TextRange[] => {
  const scalars: TextRange[] = []
  let [offset, isText] = [0, false]
  let blockStart: number | undefined
  for (const lexeme of lexToolYaml({ text, dialect: yamlDialects.compose, problems: [], multilineValues: [] })) {
    const type: CST.TokenType | 'text' | null = isText ? 'text' : CST.tokenType(lexeme)
    isText = type === 'scalar'
    if (isText || type === 'doc-mode' || type === 'flow-error-end') continue
    if (type === 'block-scalar-header') blockStart = offset
    if (type === 'text' || type === 'single-quoted-scalar' || type === 'double-quoted-scalar') {
      if (blockStart !== undefined || lexeme.includes('\n'))
        scalars.push({ start: blockStart ?? offset, end: offset + lexeme.length })
      blockStart = undefined
    }
    offset += lexeme.length
  }
  return scalars
})

export function findCqlContinuations({ text }: SourceFile): readonly TextRange[] {
  return tokenizeCql(text, 0, text.length).filter(({ kind }) => kind === 'string')
}

/** A command ends at the first line break that is not quoted or escaped, or with its here-documents. */
export function findShellContinuations({ text }: SourceFile): readonly TextRange[] {
  const commands: TextRange[] = []
  let start = 0
  let hereDocuments: { readonly body?: readonly TextRange[] }[] = []
  for (const token of tokenizeShell(text, 'shell')) {
    if (token.kind === 'redirection') hereDocuments.push(token)
    if (token.kind !== 'operator' || token.text !== '\n') continue
    const bodyEnd = hereDocuments.findLast(({ body }) => body?.length)?.body?.at(-1)?.end
    const end = bodyEnd === undefined ? token.end : text.indexOf('\n', bodyEnd) + 1 || text.length
    commands.push({ start, end })
    start = end
    hereDocuments = []
  }
  return [...commands, { start, end: text.length }]
}

/** A comment line is safe above a token that is the first thing on its line. */
export function findSourceCodeContinuations({ text }: SourceFile, language: ProgrammingLanguage): readonly TextRange[] {
  const lineStarts = tokenizeSourceCode(text, language).flatMap(({ start, startsLine }) => {
    const lineStart = startsLine ? text.lastIndexOf('\n', start) + 1 : undefined
    return lineStart !== undefined && !text.slice(lineStart, start).includes('*/') ? [lineStart] : []
  })
  return [0, ...lineStarts].map((start, index) => ({ start, end: lineStarts[index] ?? text.length }))
}

/** Lists the ranges from each match of `opening` to the end of the text that `getClosing` returns for it. */
function findDelimited(text: string, opening: RegExp, getClosing: (match: RegExpMatchArray) => string): TextRange[] {
  const ranges: TextRange[] = []
  for (const match of text.matchAll(opening)) {
    if (match.index < (ranges.at(-1)?.end ?? 0)) continue
    const closing = getClosing(match)
    let index = text.indexOf(closing, match.index + match[0].length)
    while (closing === '"' && text[index - 1] === '\\') index = text.indexOf(closing, index + 1)
    ranges.push({ start: match.index, end: index < 0 ? text.length : index + closing.length })
  }
  return ranges
}

/** Lists each match of a pattern together with the character after it, which is on the continuing line. */
const findJoinedLines = (text: string, pattern: RegExp): readonly TextRange[] =>
  [...text.matchAll(pattern)].map(({ 0: match, index }) => ({ start: index, end: index + match.length + 1 }))

/** Properties files and systemd units continue lines with a backslash, and HOCON has strings in triple quotes. */
export function findPlainContinuations({ text }: SourceFile): readonly TextRange[] {
  return [...findJoinedLines(text, /\\\r?\n/g), ...findDelimited(text, /"""/g, () => '"""')]
}

export function findEnvFileContinuations({ text }: SourceFile): readonly TextRange[] {
  return findDelimited(text, /^[\w. \t-]{1,200}[=:][ \t]{0,9}(["'])/gm, match => match[1]!)
}

/** An instruction continues across blank lines and comments. */
export function findDockerfileContinuations({ text }: SourceFile): readonly TextRange[] {
  return [
    ...findJoinedLines(text, /[\\`][ \t\r]{0,99}\n(?:[ \t]{0,99}(?:#[^\n\\`]{0,999}|\r)?\n){0,99}/g),
    ...findDelimited(text, /<<-?["']?(\w{1,40})/g, match => match[1]!),
  ]
}

const jinjaClosings: Readonly<Record<string, string>> = { '{{': '}}', '{%': '%}', '{#': '#}' }

/** Besides tags and raw blocks, a `-` in a tag joins lines, because it strips the whitespace next to the tag. */
export function findJinjaContinuations({ text }: SourceFile): readonly TextRange[] {
  const tags = findDelimited(text, /\{%-? {0,9}raw\b|\{[{%#]/g, ([opening]) => jinjaClosings[opening!] ?? 'endraw')
  const isSpace = (offset: number) => /\s/.test(text[offset] ?? '')
  return tags.map(({ start, end }) => {
    let [first, last] = [start, end - 1]
    if (text[start + 2] === '-') for (first--; isSpace(first); ) first--
    if (text[end - 3] === '-') for (last++; isSpace(last); ) last++
    return { start: first, end: last + 1 }
  })
}
