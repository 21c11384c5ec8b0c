/** Shortens a rule's example to the lines that explain its findings, because a terminal page should be brief. */
import { type CodeBlock, type CodeLine, createTextBlock, type PageBlock } from './page-blocks.ts'

/** A file of up to this many lines is shown in full. */
const maxFullLines = 8

const omissionLine: CodeLine = { text: '…', marks: [] }

/**
 * In a long file, keeps the marked lines, the other lines with the same keys, and the sections or parent keys that
 * contain them. The same key shows the other side of a conflict, or the value before an edit.
 */
export function shortenExample(blocks: readonly PageBlock[]): readonly PageBlock[] {
  const allLines = blocks.flatMap(block => (block.kind === 'code' ? block.lines : []))
  const markedKeys = new Set(allLines.flatMap(line => (line.marks.length > 0 ? (findKey(line) ?? []) : [])))
  const omittedFiles = new Set<string>()
  const shortened = blocks.flatMap((block): readonly PageBlock[] => {
    if (block.kind !== 'code' || block.lines.length <= maxFullLines) return [block]
    const excerpt = shortenFile(block, markedKeys)
    if (!excerpt) omittedFiles.add(block.caption.replaceAll('`', ''))
    return excerpt ? [excerpt] : []
  })
  if (omittedFiles.size === 0) return shortened
  return [...shortened, createTextBlock(`Not shown: ${[...omittedFiles].join(', ')}`)]
}

/** Returns undefined if no line of the file is relevant. */
function shortenFile(block: CodeBlock, markedKeys: ReadonlySet<string>): CodeBlock | undefined {
  const { lines } = block
  const keptIndexes = new Set(
    lines.flatMap((line, index) =>
      line.marks.length > 0 || markedKeys.has(findKey(line) ?? '') ? [index, ...listParents(lines, index)] : [],
    ),
  )
  if (keptIndexes.size === 0) return undefined
  const excerpt = lines.flatMap((line, index) => {
    if (keptIndexes.has(index)) return [line]
    const startsGap = index === 0 || keptIndexes.has(index - 1)
    if (!startsGap) return []
    return line.text === '' && keptIndexes.has(index + 1) ? [line] : [omissionLine]
  })
  return { ...block, lines: excerpt }
}

const findKey = ({ text }: CodeLine): string | undefined => /^[\s-]*(\w+) ?[:=]/.exec(text)?.[1]

/** Lists the lines that contain a line: each one above it with less indentation, and the nearest `[Section]`. */
function listParents(lines: readonly CodeLine[], index: number): readonly number[] {
  const getIndent = (lineIndex: number) => lines[lineIndex]!.text.search(/\S/)
  const isSectionHeader = (lineIndex: number) => lines[lineIndex]!.text.startsWith('[')
  const parents: number[] = []
  let indent = getIndent(index)
  for (let above = index; above >= 0; above--) {
    if (isSectionHeader(above)) return [...parents, above]
    if (getIndent(above) < 0 || getIndent(above) >= indent) continue
    parents.push(above)
    indent = getIndent(above)
  }
  return parents
}
