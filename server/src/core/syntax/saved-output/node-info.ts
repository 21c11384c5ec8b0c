/** Parsers for the nodetool commands that print `Label: value` lines: `info`, `version` and `cms describe`. */
import { located } from '../../source/span.ts'
import { isEllipsis, type LineReader, splitPair, splitText, type Text } from './line-reader.ts'
import type { ClusterOutput, NodeRecord } from './saved-output.ts'
import { parseEndpoint, parseSize, parseTokens, parseUuid } from './values.ts'

/** The first lines of other outputs, which can follow without a prompt between them. */
const nextOutputPattern = /^(?:ID {0,40}:|Datacenter:|Cluster[\w ]{0,30}:|ReleaseVersion:|DSE version:|Schema Version:)/

/** Consumes the current line and the labeled lines after it. */
function readProperties(reader: LineReader): readonly (readonly [Text, Text])[] {
  const properties: (readonly [Text, Text])[] = []
  do {
    properties.push(splitPair(reader.line!, ':')!)
    reader.advance()
  } while (reader.line && /^[A-Z][\w ()]{1,40}:/.test(reader.line.text) && !nextOutputPattern.test(reader.line.text))
  return properties
}

export function readInfo(reader: LineReader): ClusterOutput | undefined {
  const first = reader.line!
  if (!/^ID {0,40}:/.test(first.text) || !reader.peek(1)[0]?.text.startsWith('Gossip active')) return undefined
  const properties = readProperties(reader)
  const get = (label: string) => properties.find(([key]) => key.text === label)?.[1]
  const getFlag = (label: string) => {
    const value = get(label)
    return value && /^(?:true|false)$/.test(value.text)
      ? located(value.text === 'true', reader.toSpan(value))
      : undefined
  }
  const [datacenter, rack] = [get('Data Center'), get('Rack')]
  const isIncomplete = !get('Exceptions') || (reader.line !== undefined && isEllipsis(reader.line))
  if (isIncomplete) reader.skip(first, 'The output of `nodetool info` is cut off.')
  const tokenValues = properties.flatMap(([key, value]) => (key.text === 'Token' ? value : []))
  const node: NodeRecord = {
    span: reader.getSpan(),
    isLocal: true,
    hostId: parseUuid(get('ID')?.text),
    datacenter: datacenter && reader.locate(datacenter),
    rack: rack && reader.locate(rack),
    loadBytes: parseSize(get('Load')?.text ?? ''),
    isGossipActive: getFlag('Gossip active'),
    isNativeTransportActive: getFlag('Native Transport active'),
    ...(isIncomplete ? {} : parseTokenLines(reader, tokenValues)),
  }
  return { kind: 'info', span: node.span, isIncomplete, nodes: [node], keyspaces: [] }
}

/** Without `-T`, a node with several tokens prints only their count. */
function parseTokenLines(reader: LineReader, values: readonly Text[]): Pick<NodeRecord, 'tokens' | 'tokenCount'> {
  const [first] = values
  if (!first) return {}
  const count = /see all (\d{1,6}) tokens/.exec(first.text)?.[1]
  if (count) return { tokenCount: located(Number(count), reader.toSpan(first)) }
  const tokens = parseTokens(values.map(({ text }) => text))
  return tokens ? { tokens, tokenCount: located(tokens.length, reader.toSpan(first)) } : {}
}

export function readVersion(reader: LineReader): ClusterOutput | undefined {
  const line = reader.line!
  if (!/^ReleaseVersion: \d{1,2}\.[\w.-]{1,40}$/.test(line.text)) return undefined
  reader.advance()
  const span = reader.getSpan()
  const node = { span, isLocal: true, version: reader.locate(splitPair(line, ':')![1]) }
  return { kind: 'version', span, isIncomplete: false, nodes: [node], keyspaces: [] }
}

/** The nodes of the result are the members of the cluster metadata service. */
export function readCmsDescribe(reader: LineReader): ClusterOutput | undefined {
  const first = reader.line!
  if (first.text !== 'Cluster Metadata Service:') return undefined
  const properties = readProperties(reader)
  const index = properties.findIndex(([key]) => key.text === 'Members')
  if (index < 0 || index === properties.length - 1) {
    reader.skip(first, 'The output of `nodetool cms describe` is cut off.')
    return undefined
  }
  const members = splitText(properties[index]![1], ',').filter(({ text }) => text !== '')
  const nodes = members.map(member => ({ span: reader.toSpan(member), ...parseEndpoint(reader, member) }))
  return { kind: 'cms-describe', span: reader.getSpan(), isIncomplete: false, nodes, keyspaces: [] }
}
