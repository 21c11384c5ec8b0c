/**
 * Parser for `nodetool ring`, which has one row per token. A large cluster has hundreds of thousands of rows, so only
 * the first row of each node is parsed in full.
 */
import { located } from '../../source/span.ts'
import {
  type BlockHeading,
  endsInHeading,
  hasMixedReplicationNote,
  isLogNoise,
  readBlockHeadings,
} from './datacenter-blocks.ts'
import { isEllipsis, type LineReader, sliceText, splitWords, type Text } from './line-reader.ts'
import type { ClusterOutput, NodeRecord, ObservedMode, ObservedState } from './saved-output.ts'
import { isMaskedAddress, parseEndpoint, parseOwnership, parseSize, parseToken } from './values.ts'

const columnsPattern = /^Address\s{1,200}Rack\s{1,99}Status\s{1,9}State\s{1,9}Load\s{1,99}Owns\s{1,99}Token$/
/** A rack of 12 characters or more touches the status. */
const statePattern = /(Up|Down|\?) {1,9}(Normal|Joining|Leaving|Moving) /

interface RingNode {
  readonly record: NodeRecord
  /** The text of the node's rows before the token. */
  readonly rowStart: string
  readonly tokens: bigint[]
  rowCount: number
}

export function readRing(reader: LineReader): ClusterOutput | undefined {
  const headings: BlockHeading[] = []
  const nodes: NodeRecord[] = []
  let isIncomplete = false
  for (const heading of readBlockHeadings(reader, columnsPattern)) {
    headings.push(heading)
    const block = readBlock(reader, heading)
    nodes.push(...block.nodes)
    isIncomplete ||= !block.isWhole
  }

  const [first] = headings
  if (!first) return undefined

  if (nodes.some(({ address }) => isMaskedAddress(address!.value))) {
    reader.skip(
      first.columns,
      'The addresses in `nodetool ring` are masked, so its tokens cannot be assigned to nodes.',
    )
    return undefined
  }

  isIncomplete ||= !first.datacenter || endsInHeading(reader, headings)
  // nodetool ends with a warning if a node has several tokens, and with a note if it prints `?` for the ownership.
  const hasClosingLines = nodes.some(node => (node.tokenCount?.value ?? 0) > 1) || nodes.every(node => !node.ownership)
  const mayBeIncomplete = hasClosingLines && !/^(?:Warning|Note):/.test(reader.skipBlankLines()?.text ?? '')
  if (isIncomplete) reader.skip(first.columns, 'The output of `nodetool ring` is cut off, so it lacks tokens or nodes.')
  else if (nodes.some(({ tokens }) => !tokens))
    reader.skip(first.columns, 'The tokens in `nodetool ring` are not numbers, so only their count is used.')
  else if (mayBeIncomplete)
    reader.skip(first.columns, 'The output of `nodetool ring` lacks its closing lines, so it may lack a datacenter.')

  const hasMixedReplication = hasMixedReplicationNote(reader)
  return {
    kind: 'ring',
    span: reader.getSpan(),
    isIncomplete,
    mayBeIncomplete,
    hasMixedReplication,
    // Where `status` falls back to the share of tokens, `ring` prints `?`.
    isOwnershipEffective: nodes.some(({ ownership }) => ownership),
    nodes,
    keyspaces: [],
  }
}

/** The token under the column names repeats the block's last token, which proves that the block is whole. */
function readBlock(reader: LineReader, heading: BlockHeading): { nodes: readonly NodeRecord[]; isWhole: boolean } {
  const firstLine = reader.skipBlankLines()
  const closingToken = firstLine && /^[^\s:]{1,200}$/.test(firstLine.text) ? firstLine.text : undefined
  if (closingToken !== undefined) reader.advance()

  const nodesByAddress = new Map<string, RingNode>()
  let lastToken: string | undefined
  let rowCount = 0
  let hasGap = false
  for (let line = reader.skipBlankLines(); line; reader.advance(), line = reader.skipBlankLines()) {
    const node = findOrAddNode(reader, line, heading, nodesByAddress)
    if (node) {
      lastToken = line.text.slice(line.text.lastIndexOf(' ') + 1)
      const token = parseToken(lastToken)
      if (token !== undefined) node.tokens.push(token)
      node.rowCount++
      rowCount++
    } else if (isEllipsis(line) || statePattern.test(line.text)) hasGap = true
    else if (!isLogNoise(line)) break
  }

  const isWhole = !hasGap && (closingToken === undefined ? rowCount === 1 : closingToken === lastToken)
  const nodes = Array.from(nodesByAddress.values(), ({ record, tokens, rowCount }) =>
    isWhole
      ? {
          ...record,
          tokenCount: located(rowCount, record.span),
          tokens: tokens.length === rowCount ? tokens : undefined,
        }
      : record,
  )
  return { nodes, isWhole }
}

/** Returns the node of a row, or undefined if the line is not a whole row. */
function findOrAddNode(
  reader: LineReader,
  line: Text,
  { datacenter }: BlockHeading,
  nodesByAddress: Map<string, RingNode>,
): RingNode | undefined {
  const address = line.text.slice(0, line.text.indexOf(' '))
  const rowStart = line.text.slice(0, line.text.lastIndexOf(' '))
  const known = nodesByAddress.get(address)
  if (known?.rowStart === rowStart) return known

  const match = statePattern.exec(line.text)
  if (!match || match.index <= address.length) return undefined
  const [owns, ...load] = [...splitWords(sliceText(line, match.index + match[0].length, rowStart.length))].reverse()
  if (!owns || load.length === 0 || !/[?%]$/.test(owns.text)) return undefined
  if (known) return known

  const status = sliceText(line, match.index, match.index + match[1]!.length)
  const record: NodeRecord = {
    span: reader.toSpan(line),
    ...parseEndpoint(reader, { text: address, start: line.start }),
    datacenter,
    rack: reader.locate(sliceText(line, address.length, match.index)),
    state: located(
      status.text === '?' ? 'unknown' : (status.text.toLowerCase() as ObservedState),
      reader.toSpan(status),
    ),
    mode: match[2]!.toLowerCase() as ObservedMode,
    loadBytes: parseSize(load.reduce((text, word) => word.text + text, '')),
    ownership: parseOwnership(reader, owns),
  }
  const node = { record, rowStart, tokens: [], rowCount: 0 }
  nodesByAddress.set(address, node)
  return node
}
