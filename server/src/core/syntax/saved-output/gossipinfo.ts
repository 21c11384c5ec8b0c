/**
 * Parser for `nodetool gossipinfo`. Gossip does not say who is up: a node that was killed stays `NORMAL`. Only a node
 * that announced its shutdown or hibernates is known to be down.
 */
import { createSpan, located } from '../../source/span.ts'
import { isEllipsis, type LineReader, sliceText, splitPair, type Text } from './line-reader.ts'
import type { ClusterOutput, NodeRecord, ObservedMode } from './saved-output.ts'
import { parseEndpoint, parseUuid } from './values.ts'

const modes: ReadonlyMap<string, ObservedMode> = new Map([
  ['NORMAL', 'normal'],
  ['shutdown', 'normal'],
  ['BOOT', 'joining'],
  ['BOOT_REPLACE', 'joining'],
  ['LEAVING', 'leaving'],
  ['removing', 'leaving'],
  ['MOVING', 'moving'],
])

/** A replacement at the same address hibernates. It keeps the dead node's place in the ring, and gets no writes. */
const downStatuses: readonly string[] = ['shutdown', 'hibernate']

export function readGossipInfo(reader: LineReader): ClusterOutput | undefined {
  const first = reader.line!
  const nodes: NodeRecord[] = []
  let lastStates: ReadonlyMap<string, Text> | undefined
  let listsTokens = false
  while (isAtNode(reader)) {
    const head = reader.line!
    lastStates = readStates(reader)
    listsTokens ||= lastStates.has('TOKENS')
    const node = toNodeRecord(reader, head, lastStates)
    if (node) nodes.push(node)
  }
  if (!lastStates) return undefined
  // TOKENS is the last state of every node, in the versions that print it.
  const isIncomplete =
    !lastStates.has(listsTokens ? 'TOKENS' : 'RELEASE_VERSION') ||
    (reader.line !== undefined && isEllipsis(reader.line))
  if (isIncomplete) reader.skip(first, 'The output of `nodetool gossipinfo` is cut off, so it may lack nodes.')
  return { kind: 'gossipinfo', span: reader.getSpan(), isIncomplete, nodes, keyspaces: [] }
}

function isAtNode(reader: LineReader): boolean {
  const head = reader.skipBlankLines()
  return head !== undefined && /^\S{1,400}$/.test(head.text) && /^generation:\d/.test(reader.peek(1)[0]?.text ?? '')
}

/** Reads the lines `KEY:version:value`. Cassandra 2 and ScyllaDB print no version. */
function readStates(reader: LineReader): ReadonlyMap<string, Text> {
  const states = new Map<string, Text>()
  reader.advance()
  for (; /^(?:generation|heartbeat|[A-Z][A-Z\d_]{1,60}):/.test(reader.line?.text ?? ''); reader.advance()) {
    const [key, value] = splitPair(reader.line!, ':')!
    states.set(key.text, sliceText(value, /^\d{1,10}:/.exec(value.text)?.[0].length ?? 0))
  }
  return states
}

/** Returns undefined for a former member, which stays in gossip for three days. */
function toNodeRecord(reader: LineReader, head: Text, states: ReadonlyMap<string, Text>): NodeRecord | undefined {
  const status = states.get('STATUS_WITH_PORT') ?? states.get('STATUS')
  const [name, argument] = (status && splitPair(status, ',')) ?? []
  if (name?.text === 'LEFT' || name?.text === 'removed') return undefined
  const locate = (key: string) => (states.has(key) ? reader.locate(states.get(key)!) : undefined)
  const load = Number(states.get('LOAD')?.text)
  return {
    span: createSpan(reader.file, head.start, reader.end),
    ...parseNodeEndpoint(reader, head, states),
    hostId: parseUuid(states.get('HOST_ID')?.text),
    datacenter: locate('DC'),
    rack: locate('RACK'),
    state: name && downStatuses.includes(name.text) ? located('down', reader.toSpan(name)) : undefined,
    mode: name && modes.get(name.text),
    loadBytes: Number.isFinite(load) ? load : undefined,
    version: locate('RELEASE_VERSION'),
    schemaVersion: locate('SCHEMA'),
    replaces: name?.text === 'BOOT_REPLACE' && argument ? parseEndpoint(reader, argument).address.value : undefined,
  }
}

/** With `-r`, the head is a bare host name, and only a state has the address. */
function parseNodeEndpoint(reader: LineReader, head: Text, states: ReadonlyMap<string, Text>) {
  const endpoint = parseEndpoint(reader, head)
  const internal = states.get('INTERNAL_ADDRESS_AND_PORT') ?? states.get('INTERNAL_IP')
  if (!internal || endpoint.address.value !== endpoint.hostName) return endpoint
  return { ...parseEndpoint(reader, internal), hostName: endpoint.hostName }
}
