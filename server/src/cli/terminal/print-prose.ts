/** Terminal output of the paragraphs and lists, such as those in a rule's documentation. */
import type { ProseBlock } from '../../core/help/page-blocks.ts'
import type { CliHost } from '../host.ts'
import { printWithHangingIndent, wrapText } from './print-document.ts'
import { createTerminalLayout, replaceControlCharacters } from './terminal-text.ts'

export function printProseBlock(block: ProseBlock, width: number): readonly string[] {
  if (block.kind === 'text') return wrapText(block.text, width)
  return block.items.flatMap((item, index) => {
    const marker = block.isNumbered ? `${index + 1}. ` : '- '
    return printWithHangingIndent(marker, marker.length, item, width)
  })
}

export const printProse = (text: string, { terminal }: CliHost): string =>
  `${wrapText(replaceControlCharacters(text), createTerminalLayout(terminal).width).join('\n')}\n`
