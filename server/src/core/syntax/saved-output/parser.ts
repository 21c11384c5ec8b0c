/**
 * Finds and parses the command outputs in a text, between prompts, prose and code fences. Text that looks like such
 * output and that no parser accepts is listed as skipped.
 */

import { memoize } from '../../cache/memoize.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import { commandErrorReason, findCommandError } from './command-errors.ts'
import { findCommandLine, findKeyspaceArgument, findPrintingHost } from './command-line.ts'
import { readDescribeCluster } from './describecluster.ts'
import { readDescribedSchema } from './described-schema.ts'
import { outputMarkers } from './detection.ts'
import { readGossipInfo } from './gossipinfo.ts'
import { LineReader } from './line-reader.ts'
import { readCmsDescribe, readInfo, readVersion } from './node-info.ts'
import { readNodetoolSetting } from './nodetool-get.ts'
import { readRing } from './ring.ts'
import type { ParsedSavedOutput, SavedOutput, SkippedOutput } from './saved-output.ts'
import { findSecrets } from './secrets.ts'
import { readLogSettings } from './settings.ts'
import { readStatus } from './status.ts'
import { readSystemTable } from './system-tables.ts'
import { readWgDump, readWgShow } from './wg-show.ts'
import { readWgShowconf } from './wg-showconf.ts'

/** The first words of an output, or a landmark near them. */
const landmarkPattern =
  /Datacenter: |-- {1,20}Address |Address {1,200}Rack |Cluster Information:|generation:\d|ID {0,40}: |ReleaseVersion: |Cluster Metadata Service:|Node configuration:\[|Hinted handoff is |Current (?:compaction|max hint|timeout) |interface: |\[Interface\]|CREATE KEYSPACE |---[-+]|=[\t ]{1,12}[\w+/]{43}=[\t ]/g

/** Each one consumes nothing unless its output starts at the reader's line. */
const outputReaders: readonly ((reader: LineReader) => SavedOutput | undefined)[] = [
  readStatus,
  readRing,
  readDescribeCluster,
  readGossipInfo,
  readInfo,
  readVersion,
  readCmsDescribe,
  readLogSettings,
  readNodetoolSetting,
  readWgShow,
  readWgDump,
  readWgShowconf,
  readSystemTable,
]

/** Returns undefined if the file has nothing that looks like saved output. Never throws. */
export const parseSavedOutput: (file: SourceFile) => ParsedSavedOutput | undefined = memoize(file => {
  const text = normalizeTerminalText(file.text)
  const outputs: SavedOutput[] = []
  const skipped: SkippedOutput[] = []
  const schemaStatements: Span[] = []
  let consumedEnd = 0

  const checkGap = (end: number) => {
    // `consumedEnd` is the end of the last output. The text from there to `end` was accepted by no parser.
    const unread = findUnreadOutput(file, text, consumedEnd, end)
    // Rows that follow an output without belonging to it were separated from it by some other text.
    const previous = outputs.at(-1)
    if (previous && unread.some(({ kind }) => kind === previous.kind))
      outputs[outputs.length - 1] = { ...previous, isIncomplete: true }
    skipped.push(...unread.map(({ span, reason }) => ({ span, reason })))
  }

  // A landmark is text that is typical of some output. The parsers are tried from where that output would start.
  for (let offset = 0; ; ) {
    landmarkPattern.lastIndex = offset
    const landmark = landmarkPattern.exec(text)
    if (!landmark) break

    const start = Math.max(consumedEnd, findOutputStart(text, landmark))
    const reader = new LineReader(file, text, start)
    const output = readOutput(reader, schemaStatements)
    offset = Math.max(reader.end, text.indexOf('\n', landmark.index) + 1 || text.length)
    if (!output && reader.skipped.length === 0) continue

    checkGap(start)
    const textAbove = text.slice(Math.max(consumedEnd, start - 4000), start)
    if (output && !isEmpty(output)) outputs.push(addCommandLine(output, findCommandLine(textAbove)))
    for (const entry of reader.skipped) skipped.push(entry)
    consumedEnd = reader.end
  }

  checkGap(text.length)
  if (outputs.length === 0 && skipped.length === 0) return undefined

  // An error after the last output may be a newer capture that was appended to it.
  const error = outputs.some(output => 'nodes' in output) && findCommandError(text.slice(consumedEnd))
  if (error && !skipped.some(({ span }) => span.start >= consumedEnd)) {
    const offset = consumedEnd + error.offset
    skipped.push({ span: createSpan(file, offset, offset), reason: commandErrorReason })
  }

  const product = detectOtherProduct(file, text)
  return {
    kind: 'saved-output',
    file,
    outputs: dropEarlierStartups(product ? outputs.map(dropVersions) : outputs),
    otherProduct: product?.name,
    schemaStatements,
    secrets: findSecrets(file),
    skipped: product ? [product, ...skipped] : skipped,
    problems: [],
  }
})

function addCommandLine(output: SavedOutput, command = ''): SavedOutput {
  const host = findPrintingHost(command)
  return output.kind === 'status' || output.kind === 'ring'
    ? { ...output, host, keyspaceArgument: findKeyspaceArgument(command, output.kind) }
    : { ...output, host }
}

function readOutput(reader: LineReader, schemaStatements: Span[]): SavedOutput | undefined {
  const { line } = reader
  if (!line?.text) return undefined
  const schema = readDescribedSchema(reader)
  for (const statement of schema?.statements ?? []) schemaStatements.push(statement)
  if (schema) return schema.output
  for (const read of outputReaders) {
    const output = read(reader)
    if (output || reader.line !== line) return output
  }
  return undefined
}

const isEmpty = (output: SavedOutput) =>
  output.isIncomplete && 'nodes' in output && output.nodes.length + output.keyspaces.length === 0

/** Removes color codes and no-break spaces. Each line keeps its length, so offsets stay within their lines. */
function normalizeTerminalText(text: string): string {
  const spaced = text.includes('\u00a0') ? text.replaceAll('\u00a0', ' ') : text
  if (!spaced.includes('\u001b')) return spaced
  const removeCodes = (line: string) => {
    const [first, ...rest] = line.split('\u001b')
    return (first + rest.map(part => part.replace(/^\[[\d;?]{0,20}[A-Za-z]/, '')).join('')).padEnd(line.length)
  }
  return spaced.split('\n').map(removeCodes).join('\n')
}

function findOutputStart(text: string, { 0: landmark, index }: RegExpExecArray): number {
  const isOnSecondLine = landmark.startsWith('generation') || landmark.startsWith('---')
  if (!isOnSecondLine && !landmark.startsWith('=')) return index
  const lineStart = text.lastIndexOf('\n', index) + 1
  if (!isOnSecondLine || lineStart < 2) return lineStart
  // Both lines have the same prefix, if any.
  return Math.min(lineStart, text.lastIndexOf('\n', lineStart - 2) + 1 + text.slice(lineStart, index).trimEnd().length)
}

function findUnreadOutput(file: SourceFile, text: string, start: number, end: number) {
  const gap = text.slice(start, end)
  return outputMarkers.flatMap(({ pattern, reason, kind }) => {
    const index = gap.search(pattern)
    return index < 0 ? [] : { span: createSpan(file, start + index, start + index), reason, kind }
  })
}

function detectOtherProduct(file: SourceFile, text: string) {
  const match =
    /(Down\/eXcluded|SUPPORTED_FEATURES:|\| supported_features|AND tablets = |Scylla version)|Moving\/Stopped|DSE version: |\| dse_version|"dse_version"|EverywhereStrategy|(?:ReleaseVersion: |RELEASE_VERSION:\d{1,9}:)\d\.\d{1,2}\.\d{1,2}\.\d/.exec(
      text,
    )
  if (!match) return undefined
  const name = match[1] ? ('ScyllaDB' as const) : ('DataStax Enterprise' as const)
  const reason = `It is output of ${name}, which Foretell does not support. The results assume Apache Cassandra.`
  return { name, span: createSpan(file, match.index, match.index), reason }
}

/** Other products report the Cassandra version that they imitate. */
function dropVersions(output: SavedOutput): SavedOutput {
  if ('nodes' in output) return { ...output, nodes: output.nodes.map(node => ({ ...node, version: undefined })) }
  return 'settings' in output ? { ...output, version: undefined } : output
}

/** A log has one line of settings for each startup, and a combined log has them for several nodes. */
function dropEarlierStartups(outputs: readonly SavedOutput[]): readonly SavedOutput[] {
  const getKey = (output: SavedOutput) =>
    output.kind === 'log-settings'
      ? (output.settings.find(({ name }) => name.value === 'listen_address')?.value.value ?? '')
      : output
  const latest = new Map(outputs.map(output => [getKey(output), output]))
  return outputs.filter(output => latest.get(getKey(output)) === output)
}
