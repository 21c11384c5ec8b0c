/**
 * Parses a large YAML document block by block, so that a keystroke parses one service or host instead of all. Without
 * this, a keystroke in a Compose file of 300 services is near or above the limit of keystroke-declared.bench.ts.
 *
 * A block starts at each line that has a key at the indentation of its mapping. Such a line can only be part of a value
 * if a quote or bracket is open, and then the block before it has an error. After any error the document is parsed
 * whole, so the result never differs.
 */
import { isMap, type YAMLMap } from 'yaml'
import { memoizeByText } from '../../cache/lru-cache.ts'
import { composeDocuments } from './tool-yaml-composer.ts'
import { yamlDialects } from './tool-yaml-dialects.ts'
import type { ToolYamlScan } from './tool-yaml-lexer.ts'

export interface ComposedBlock {
  /** The offset of the block in the document. The ranges in `mapping` are relative to it. */
  readonly offset: number
  readonly text: string
  readonly mapping: YAMLMap.Parsed
  /** Set if the block is only a key, and its value is a mapping that consists of these blocks. */
  readonly children?: readonly ComposedBlock[]
}

/** A shorter document or block is parsed whole. */
const minSplitLength = 2000
const maxSplitDepth = 8
const maxCachedCharacters = 400_000

const keyLinePattern = /^( *)[\w.-]+:(?: |\r?$)/
const loneKeyLinePattern = /^ *[\w.-]+:(?: +(?:#.*)?)?\r?$/
const triviaLinePattern = /^ *(?:#|\r?$)/

interface Line {
  readonly start: number
  readonly text: string
}

/** Returns the blocks of a document that is a block mapping, or undefined if it must be parsed whole. */
export function composeBlocks(text: string): readonly ComposedBlock[] | undefined {
  // Where tabs are allowed depends on the dialect and on the preceding lines.
  if (text.length < minSplitLength || text.length > maxCachedCharacters || /[\t\ufeff]/.test(text)) return undefined
  let start = 0
  const lines = text.split('\n').flatMap(line => {
    start += line.length + 1
    return triviaLinePattern.test(line) ? [] : [{ start: start - line.length - 1, text: line }]
  })
  if (lines[0]?.text.trimEnd() === '---') lines.shift()
  return lines.some(line => /^(?:---|\.\.\.|%)/.test(line.text)) ? undefined : splitMapping(text, lines, text.length, 0)
}

function splitMapping(
  text: string,
  lines: readonly Line[],
  end: number,
  depth: number,
): readonly ComposedBlock[] | undefined {
  const indent = measureKeyIndent(lines[0])
  if (indent === undefined || lines.some(line => line.text.search(/[^ ]/) < indent)) return undefined
  const keyIndexes = lines.flatMap((line, index) => (measureKeyIndent(line) === indent ? [index] : []))
  const blocks: ComposedBlock[] = []
  for (const [position, index] of keyIndexes.entries()) {
    const nextIndex = keyIndexes[position + 1] ?? lines.length
    const [{ start: offset, text: keyLine }, blockEnd] = [lines[index]!, lines[nextIndex]?.start ?? end]
    const isSplit =
      blockEnd - offset >= minSplitLength &&
      depth < maxSplitDepth &&
      loneKeyLinePattern.test(keyLine) &&
      (measureKeyIndent(lines[index + 1]) ?? 0) > indent
    const children = isSplit ? splitMapping(text, lines.slice(index + 1, nextIndex), blockEnd, depth + 1) : undefined
    const blockText = children ? `${keyLine}\n` : text.slice(offset, blockEnd)
    const mapping = composeBlock(blockText)
    if (!mapping) return undefined
    blocks.push({ offset, text: blockText, mapping, ...(children ? { children } : {}) })
  }
  return blocks
}

function measureKeyIndent(line: Line | undefined): number | undefined {
  return line && keyLinePattern.exec(line.text)?.[1]?.length
}

/** The dialects differ only in what is rejected here anyway, and in how the tree is built. */
const composeBlock = memoizeByText(2 * maxCachedCharacters, (text): YAMLMap.Parsed | undefined => {
  const scan: ToolYamlScan = { text, dialect: yamlDialects.ansible, problems: [], multilineValues: [] }
  const [document, second] = composeDocuments(scan, maxSplitDepth)
  const isValid = document?.errors.length === 0 && !second && scan.problems.length === 0
  return isValid && isMap(document.contents) ? (document.contents as YAMLMap.Parsed) : undefined
})
