/**
 * The tags of Jinja, ERB, Go and Mako templates. They are masked before a configuration file is parsed, so that no
 * parser takes the code in a tag for settings, however many lines it has.
 */

import { memoize } from '../cache/memoize.ts'
import { countLeading } from '../collections/lists.ts'
import { listTextPieces } from '../source/file-interner.ts'
import { hasTemplateSuffix } from '../source/placeholder.ts'
import type { SourceFile } from '../source/source-file.ts'
import { indexOrEnd } from './shell/shell-words.ts'

export interface TemplateTag {
  /** An expression is replaced with text. A statement is a condition, a loop, an include or other code. */
  readonly kind: 'comment' | 'statement' | 'expression'
  readonly start: number
  readonly end: number
  /** The number of conditions and loops that are open after the tag. */
  readonly depth: number
}

export interface MaskedTemplate {
  /**
   * It has the offsets of the file, and no line break in a tag. An expression keeps its text. A comment that ends its
   * line is blank, and any other tag is one opaque word.
   */
  readonly text: string
  readonly hasStatements: boolean
  /** Lists the tags that overlap a range. */
  readonly listTags: (start: number, end: number) => readonly TemplateTag[]
  readonly findTag: (offset: number) => TemplateTag | undefined
  /** Checks whether a condition or a loop may omit or repeat the text at an offset. */
  readonly isConditional: (offset: number) => boolean
}

export const templateTagEnds: Readonly<Record<string, string>> = { '{{': '}}', '{%': '%}', '{#': '#}', '<%': '%>' }

/** Matches the start of a tag, or a whole line of code. In a shell, `${#name}` is a length. */
const tagStartPattern =
  /\{[{%]|(?<!\$)\{#|<%|%(?<=^[ \t]{0,200}%)(?:[ \t]{0,200}(?:if|elif|else|for|while|end\w{0,20}|include)\b|%[ \t]{1,200}[a-z]).*/gm
const commentPattern = /^(?:\{#|<%#|\{\{-? ?\/\*)/
const statementPattern = /^(?:\{?%|<%(?!=)|\{\{-?\s*(?:if|range|with|else|end|template|include|define|block)\b)/
const restOfLinePattern = /[ \t]{0,200}$/my
const blockStartPattern =
  /\{%[-+]?\s*(?:if|for|macro|block|call|filter)\b|<%[-=]?\s*(?:if|unless|for|while|case)\b|<%-?[^%\n]{0,200}\b(?:do|\{)\s*(?:\|[^|\n]{0,80}\|\s*)?-?%>|\{\{-?\s*(?:if|range|with|define|block)\b|^%\s*(?:if|for)\b/g
const blockEndPattern =
  /\{%[-+]?\s*end(?:if|for|macro|block|call|filter)\b|<%-?\s*(?:end|\})\s*-?%>|\{\{-?\s*end\b|^%\s*end\w*/g

export const maskTemplateTags = memoize((file: SourceFile): MaskedTemplate => {
  const tags = listTextPieces(file).some(piece => piece.search(tagStartPattern) >= 0) ? scanTags(file) : []
  const parts = tags.map((tag, i) => file.text.slice(tags[i - 1]?.end, tag.start) + maskTag(file.text, tag))
  // This result lives as long as the file. A text of its own would undo the sharing of `source/file-interner.ts`.
  const masked = tags.length > 0 ? parts.join('') + file.text.slice(tags.at(-1)!.end) : undefined

  const countBefore = (offset: number): number => countLeading(tags, ({ end }) => end <= offset)
  const listTags = (start: number, end: number): readonly TemplateTag[] =>
    tags.slice(
      countBefore(start),
      countLeading(tags, tag => tag.start < end),
    )
  return {
    get text() {
      return masked ?? file.text
    },
    hasStatements: tags.some(({ kind }) => kind === 'statement'),
    listTags,
    findTag: offset => listTags(offset, offset + 1)[0],
    isConditional: offset => (tags[countBefore(offset) - 1]?.depth ?? 0) > 0,
  }
})

function maskTag(text: string, { kind, start, end }: TemplateTag): string {
  if (kind === 'expression') return text.slice(start, end).replace(/[\r\n]/g, ' ')
  restOfLinePattern.lastIndex = end
  if (kind === 'comment' && restOfLinePattern.test(text)) return ' '.repeat(end - start)
  return `${'{%'.padEnd(end - start - 2, 'x')}%}`.slice(0, end - start)
}

/** Without a template suffix, a comment of the file may only mention a tag, and must not hide the lines below it. */
function scanTags({ path, text }: SourceFile): readonly TemplateTag[] {
  const tags: TemplateTag[] = []
  const readsComments = hasTemplateSuffix(path)
  const closings = new Map<string, number>()
  let line = { end: -1, isComment: false, hash: -1 }
  for (const { 0: opening, index: start } of text.matchAll(tagStartPattern)) {
    const previous = tags.at(-1) ?? { end: 0, depth: 0 }
    if (start < previous.end) continue
    const closing = templateTagEnds[opening]
    if (closing && (closings.get(closing) ?? -1) < start + 2)
      closings.set(closing, indexOrEnd(text, closing, start + 2))
    const end = closing ? closings.get(closing)! + 2 : start + opening.length
    if (start > line.end) line = readLine(text, start)
    const isMentioned = line.isComment || (line.hash < start && end > line.end)
    if (end > text.length || (isMentioned && !readsComments)) continue
    const source = text.slice(start, end)
    const kind = classifyTag(source)
    const depth = Math.max(0, previous.depth + countOpenedBlocks(source))
    tags.push({ kind, start, end, depth })
  }
  return tags
}

function readLine(text: string, offset: number): { end: number; isComment: boolean; hash: number } {
  const [start, end] = [text.lastIndexOf('\n', offset) + 1, indexOrEnd(text, '\n', offset)]
  const line = text.slice(start, end)
  return { end, isComment: /^[ \t]*(?:#(?!\})|[;!])/.test(line), hash: start + indexOrEnd(line, ' #', 0) }
}

function classifyTag(source: string): TemplateTag['kind'] {
  if (commentPattern.test(source)) return 'comment'
  return statementPattern.test(source) ? 'statement' : 'expression'
}

/** Each line of Ruby in a tag can open or close a block. */
function countOpenedBlocks(source: string): number {
  if (commentPattern.test(source)) return 0
  const code = source.startsWith('<%') ? source.replaceAll('\n', '%><%') : source
  return (code.match(blockStartPattern)?.length ?? 0) - (code.match(blockEndPattern)?.length ?? 0)
}
