/** The blocks of a rule page, from which both its Markdown and its terminal output are rendered. */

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

/** In texts, items and captions, backticks mark code. Everything else is plain text. */
export type PageBlock =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'list'; readonly items: readonly string[] }
  | CodeBlock

export const createTextBlock = (text: string): PageBlock => ({ kind: 'text', text })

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
      return block.items.map(item => `- ${escapeOutsideCode(item)}`).join('\n')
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
