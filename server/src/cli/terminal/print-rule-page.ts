/** Terminal output of `foretell explain`: a rule's page with wrapped text, and carets under the reported text. */
import { type CodeLine, createTextBlock, type PageBlock, type ProseBlock } from '../../core/help/page-blocks.ts'
import type { RulePage } from '../../core/help/rule-page.ts'
import { wrapText } from './print-document.ts'
import { printProseBlock } from './print-prose.ts'
import { getTextWidth, replaceControlCharacters, type TerminalLayout, wordWrap } from './terminal-text.ts'

const indent = '  '

export function printRulePage({ id, summary, sections }: RulePage, layout: TerminalLayout): string {
  const { paint, width } = layout
  const paragraphs = [
    `${paint.bold(id)}\n${printBlocks(summary, layout)}`,
    ...sections.map(({ heading, blocks }) => `${paint.bold(heading)}\n${printBlocks(blocks, layout)}`),
    wrapText('Add `--format markdown` to see the complete example and a counterexample.', width)
      .map(paint.faint)
      .join('\n'),
  ]
  return `${paragraphs.join('\n\n')}\n`
}

/** Separates blocks with a blank line. A list directly follows the text that introduces it. */
function printBlocks(blocks: readonly PageBlock[], layout: TerminalLayout): string {
  return blocks
    .flatMap((block, index) => [...(index === 0 || block.kind === 'list' ? [] : ['']), ...printBlock(block, layout)])
    .join('\n')
}

function printBlock(block: PageBlock, layout: TerminalLayout): readonly string[] {
  const printProse = (prose: ProseBlock) =>
    printProseBlock(prose, layout.width - indent.length).map(line => indent + line)
  if (block.kind !== 'code') return printProse(block)
  const caption = createTextBlock(block.caption.replaceAll('`', ''))
  return [...printProse(caption), ...block.lines.flatMap(line => printCode(line, layout))]
}

/** Prints a line of code. A marked line is never wrapped, so that the carets stay under the reported text. */
function printCode({ text, marks }: CodeLine, { paint, width }: TerminalLayout): readonly string[] {
  const addGutter = (content: string) => `${indent}${paint.faint('│')} ${content}`.trimEnd()
  const line = replaceControlCharacters(text)
  const maxWidth = width - indent.length - 2
  if (marks.length === 0 && getTextWidth(line) > maxWidth) {
    const margin = ' '.repeat(Math.max(0, line.search(/\S/)))
    const parts = wordWrap(line, Math.max(20, maxWidth - margin.length - indent.length))
    return parts.map((part, index) => addGutter(margin + (index === 0 ? '' : indent) + part))
  }
  const carets = marks.map(
    ({ column, length }) =>
      ' '.repeat(getTextWidth(line.slice(0, column))) + paint.red('^'.repeat(Math.max(1, length))),
  )
  return [line, ...new Set(carets)].map(addGutter)
}
