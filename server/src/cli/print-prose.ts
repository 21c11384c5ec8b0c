/** Terminal output of the paragraphs and lists in a rule's documentation. */
import type { ProseBlock } from '../core/help/page-blocks.ts'
import { printWithHangingIndent, wrapText } from './print-document.ts'

export function printProseBlock(block: ProseBlock, width: number): readonly string[] {
  if (block.kind === 'text') return wrapText(block.text, width)
  return block.items.flatMap((item, index) => {
    const marker = block.isNumbered ? `${index + 1}. ` : '- '
    return printWithHangingIndent(marker, marker.length, item, width)
  })
}
