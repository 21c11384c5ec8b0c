/** The blocks of a rule page, from which both its Markdown and its terminal output are rendered. */
import { bulletList, numberedList } from '../format/message-template.ts'

/** The part of a line that a finding points to. */
export interface LineMark {
  readonly column: number
  readonly length: number
}

export interface CodeLine {
  readonly text: string
  readonly marks: readonly LineMark[]
}

export interface CodeBlock {
  readonly kind: 'code'
  readonly caption: string
  readonly language: string
  readonly lines: readonly CodeLine[]
}

export type ProseBlock =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'list'; readonly items: readonly string[]; readonly isNumbered?: boolean }

/** In texts, items and captions, backticks mark code. Everything else is plain text. */
export type PageBlock = ProseBlock | CodeBlock

export const createTextBlock = (text: string): ProseBlock => ({ kind: 'text', text })

const listMarker = /^(?:-|\d{1,2}\.) /

/** Splits a rule's text into the paragraphs and lists that `joinParagraphs` joined. */
export function parseProse(text: string): readonly ProseBlock[] {
  return text.split('\n\n').map(paragraph => {
    if (!listMarker.test(paragraph)) return createTextBlock(paragraph)
    const items = paragraph.split('\n').map(line => line.replace(listMarker, ''))
    return { kind: 'list', items, isNumbered: !paragraph.startsWith('-') }
  })
}

export function createPlainCodeBlock(caption: string, lines: readonly string[]): CodeBlock {
  return { kind: 'code', caption, language: 'text', lines: lines.map(text => ({ text, marks: [] })) }
}

export function renderBlocks(blocks: readonly PageBlock[]): string {
  return blocks.map(renderBlock).join('\n\n')
}

function renderBlock(block: PageBlock): string {
  switch (block.kind) {
    case 'text':
      return escapeOutsideCode(block.text)
    case 'list':
      return (block.isNumbered ? numberedList : bulletList)(...block.items.map(escapeOutsideCode))
    case 'code': {
      const code = block.lines.map(({ text }) => text.replaceAll('```', "'''")).join('\n')
      return `${escapeOutsideCode(block.caption)}\n\n\`\`\`${block.language}\n${code}\n\`\`\``
    }
  }
}

/**
 * Keeps Markdown from reading `*` and `<name>` as markup. Rule texts are trusted, so unlike `escapeMarkdownText` this
 * leaves URLs intact, and the text searchable.
 */
export function escapeOutsideCode(text: string): string {
  return text
    .split('`')
    .map((part, index) => (index % 2 === 0 ? part.replace(/[\\*<]/g, '\\$&') : part))
    .join('`')
}
