/** Parser for `nodetool status`. Values can overflow their columns, so rows are split into words. */

import { groupBy } from '../../collections/group-by.ts'
import { sumBy } from '../../collections/lists.ts'
import { type Located, located } from '../../source/span.ts'
import {
  type BlockHeading,
  endsInHeading,
  hasMixedReplicationNote,
  isLogNoise,
  readBlockHeadings,
} from './datacenter-blocks.ts'
import { isEllipsis, type LineReader, sliceText, splitWords, type Text } from './line-reader.ts'
import { findDoubtfulRacks, stripAddition } from './rack-column.ts'
import type { ClusterOutput, NodeRecord, ObservedMode, ObservedState } from './saved-output.ts'
import { parseEndpoint, parseOwnership, parseSize, parseToken, parseUuid } from './values.ts'

const columnsPattern = /^(?:\\?--|[–—])\s{1,20}Address\s{1,200}Load\s[\w\s()]{1,300}Rack$/
const rowStartPattern = /^[UDX?][NLJMS]\s/

/** ScyllaDB prints `X` for a node that is permanently down, and DSE prints `S` for one that was stopped. */
const states: Readonly<Record<string, ObservedState>> = { U: 'up', D: 'down', X: 'down', '?': 'unknown' }
const modes: Readonly<Record<string, ObservedMode>> = {
  N: 'normal',
  S: 'normal',
  L: 'leaving',
  J: 'joining',
  M: 'moving',
}

export function readStatus(reader: LineReader): ClusterOutput | undefined {
  const headings: BlockHeading[] = []
  const nodes: NodeRecord[] = []
  for (const heading of readBlockHeadings(reader, columnsPattern)) {
    headings.push(heading)
    nodes.push(...readRows(reader, heading))
  }

  const [first] = headings
  if (!first) return undefined

  const members = nodes.filter(({ mode }) => mode !== 'joining')
  if (!first.datacenter)
    reader.skip(first.columns, 'The output of `nodetool status` lacks its `Datacenter:` line, so it may lack nodes.')
  else if (endsInHeading(reader, headings) || (members.length === nodes.length && lacksOwners(nodes)))
    reader.skip(first.columns, 'The output of `nodetool status` is cut off, so it lacks nodes.')
  const isIncomplete = reader.skipped.length > 0

  // Whenever nodetool prints `?` for the ownership, it ends with a note that says why.
  const mayBeIncomplete =
    members.every(({ ownership }) => !ownership) && !reader.skipBlankLines()?.text.startsWith('Note:')
  if (mayBeIncomplete && !isIncomplete)
    reader.skip(first.columns, 'The output of `nodetool status` lacks its closing `Note:` line, so it may be cut off.')

  return {
    kind: 'status',
    span: reader.getSpan(),
    isIncomplete,
    mayBeIncomplete,
    nodes: dropDoubtfulRacks(reader, nodes),
    keyspaces: [],
    hasMixedReplication: hasMixedReplicationNote(reader),
    isOwnershipEffective: first.columns.text.includes('(effective)'),
  }
}

function dropDoubtfulRacks(reader: LineReader, nodes: readonly NodeRecord[]): readonly NodeRecord[] {
  return [...groupBy(nodes, ({ datacenter }) => datacenter).values()].flatMap(rows => {
    const doubtful = findDoubtfulRacks(rows.map(({ rack }) => rack!.value))
    return rows.map(row => {
      const { value: text, span } = row.rack!
      if (!doubtful.has(text)) return row
      const reason = 'This row of `nodetool status` seems to have text after its rack, so the rack is unknown.'
      reader.skip({ text, start: span.start }, reason)
      return { ...row, rack: undefined }
    })
  })
}

/** The ownership of all nodes adds up to 100% for each replica, apart from rounding. */
export function lacksOwners(nodes: readonly NodeRecord[]): boolean {
  if (!nodes.every(({ ownership }) => ownership)) return false
  const total = sumBy(nodes, ({ ownership }) => ownership!.value)
  return Math.abs(total - Math.round(total)) > 0.001 * (nodes.length + 1)
}

function readRows(reader: LineReader, { datacenter, columns }: BlockHeading): readonly NodeRecord[] {
  const hasTokenColumn = !columns.text.includes('Tokens')
  const nodes: NodeRecord[] = []
  for (let line = reader.skipBlankLines(); line; reader.advance(), line = reader.skipBlankLines()) {
    if (isEllipsis(line)) reader.skip(line, 'Rows of `nodetool status` were left out here.')
    else if (rowStartPattern.test(line.text)) {
      const node =
        parseRow(reader, line, hasTokenColumn, datacenter) ?? readWrappedRow(reader, hasTokenColumn, datacenter)
      if (node) nodes.push(node)
      else reader.skip(line, 'This row of `nodetool status` is damaged, so its node is missing.')
    } else if (!isLogNoise(line)) break
  }
  if (nodes.length === 0) reader.skip(columns, 'The output of `nodetool status` is cut off, so it lacks nodes.')
  return nodes
}

/** Reads a row that was wrapped before its host ID. */
function readWrappedRow(
  reader: LineReader,
  hasTokenColumn: boolean,
  datacenter: Located<string> | undefined,
): NodeRecord | undefined {
  const { text, start } = reader.line!
  const [next] = reader.peek(1)
  if (!next || !parseUuid(next.text.slice(0, 36))) return undefined
  const joined = { text: text.padEnd(next.start - start) + next.text, start }
  const node = parseRow(reader, joined, hasTokenColumn, datacenter)
  if (node) reader.advance()
  return node
}

function parseRow(
  reader: LineReader,
  line: Text,
  hasTokenColumn: boolean,
  datacenter: Located<string> | undefined,
): NodeRecord | undefined {
  // A row is `UN  10.0.0.1  1.2 GiB  16  33.3%  <host ID>  rack1`. The load may be `?`, which has no unit.
  const [code, address, load, ...rest] = splitWords(line)
  const unit = /^[A-Za-z]{1,5}$/.test(rest[0]?.text ?? '') ? rest.shift() : undefined
  // With one token per node, nodetool prints that token after the host ID, and no count of tokens.
  const [tokens, owns, hostId] = hasTokenColumn ? [rest[2], rest[0], rest[1]] : rest
  const rackStart = rest[3]?.start
  if (!code || !address || !load || !tokens || !owns || rackStart === undefined) return undefined

  const ownership = parseOwnership(reader, owns)
  if ((!ownership && owns.text !== '?') || (!hasTokenColumn && !/^\d{1,6}$/.test(tokens.text))) return undefined

  const token = hasTokenColumn ? parseToken(tokens.text) : undefined
  return {
    span: reader.toSpan(line),
    ...parseEndpoint(reader, address),
    hostId: parseUuid(hostId?.text),
    datacenter,
    rack: reader.locate(stripAddition(sliceText(line, rackStart - line.start))),
    state: located(states[code.text[0]!]!, reader.toSpan(code)),
    mode: modes[code.text[1]!],
    tokenCount: located(hasTokenColumn ? 1 : Number(tokens.text), reader.toSpan(tokens)),
    tokens: token === undefined ? undefined : [token],
    loadBytes: parseSize(load.text + (unit?.text ?? '')),
    ownership,
  }
}
