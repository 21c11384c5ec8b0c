/** Parser for `nodetool describecluster`. From Cassandra 4.0, it also has node counts, versions and keyspaces. */
import { sumBy } from '../../collections/lists.ts'
import { located } from '../../source/span.ts'
import { type LineReader, sliceText, splitPair, splitText, type Text } from './line-reader.ts'
import type { ClusterOutput, KeyspaceRecord, NodeRecord } from './saved-output.ts'
import { locateClassName, parseEndpoint, parseMap } from './values.ts'

const sectionPattern = /^(?:Schema versions|Stats for all nodes|Data Centers|Database versions|Keyspaces):$/
const propertyPattern =
  /^(?:Name|\w{0,20}Snitch\w{0,20}|NodeProximity|Partitioner|Live|Joining|Moving|Leaving|Unreachable):/
const nodeListPattern = /^[\w.-]{0,60}: \[/
const datacenterPattern = /^(.{1,200}) #Nodes: (\d{1,6}) #Down: (\d{1,6})$/
const keyspaceSeparator = ' -> Replication class: '

export function readDescribeCluster(reader: LineReader): ClusterOutput | undefined {
  const first = reader.line!
  if (first.text !== 'Cluster Information:') return undefined

  const properties = new Map<string, Text>()
  const sections = new Map<string, Text[]>()
  let section: Text[] = []
  // The lines are first sorted into properties (`Name: shop`) and the rows under a heading (`Keyspaces:`). A line of
  // any other form ends the output.
  for (reader.advance(); reader.skipBlankLines(); reader.advance()) {
    const line = reader.line!
    if (sectionPattern.test(line.text)) {
      section = []
      sections.set(line.text, section)
    } else if (propertyPattern.test(line.text)) properties.set(line.text.split(':', 1)[0]!, splitPair(line, ':')![1])
    else if (
      nodeListPattern.test(line.text) ||
      datacenterPattern.test(line.text) ||
      line.text.includes(keyspaceSeparator)
    )
      section.push(line)
    // Cassandra 4.0 and 4.1 print an error about ownership in the middle of a good output.
    else if (!line.text.startsWith('Error: ')) break
  }

  const getLines = (name: string) => sections.get(`${name}:`) ?? []
  const nodes = parseNodes(reader, getLines('Schema versions'), getLines('Database versions'))
  const keyspaces = getLines('Keyspaces').flatMap(line => parseKeyspace(reader, line) ?? [])

  // A list that is cut off lacks some of the system keyspaces, because they come last, or late in the versions that
  // sort by name.
  const hasAllKeyspaces =
    keyspaces.length === getLines('Keyspaces').length &&
    ['system', 'system_schema', 'system_traces'].every(system => keyspaces.some(({ name }) => name.value === system))
  const isIncomplete =
    nodes.length === 0 ||
    [...getLines('Schema versions'), ...getLines('Database versions')].some(({ text }) => !text.endsWith(']')) ||
    (sections.has('Stats for all nodes:') && !hasAllKeyspaces)
  if (isIncomplete)
    reader.skip(first, 'The output of `nodetool describecluster` is cut off, so it may lack nodes or keyspaces.')

  const [name, snitch, partitioner] = ['Name', 'Snitch', 'Partitioner'].map(key => properties.get(key))
  return {
    kind: 'describecluster',
    span: reader.getSpan(),
    isIncomplete,
    nodes,
    keyspaces,
    clusterName: name && reader.locate(name),
    // Older versions name only the dynamic snitch that wraps the configured one.
    snitch: snitch && !snitch.text.endsWith('DynamicEndpointSnitch') ? locateClassName(reader, snitch) : undefined,
    partitioner: partitioner && locateClassName(reader, partitioner),
    changingCount: sumBy(['Joining', 'Leaving', 'Moving'], key => Number(properties.get(key)?.text) || 0),
    datacenters: getLines('Data Centers').flatMap(line => {
      const match = datacenterPattern.exec(line.text)
      if (!match) return []
      return {
        name: reader.locate(sliceText(line, 0, match[1]!.length)),
        nodes: Number(match[2]),
        down: Number(match[3]),
      }
    }),
  }
}

function parseNodes(reader: LineReader, schemaLines: readonly Text[], versionLines: readonly Text[]): NodeRecord[] {
  const listEntries = (lines: readonly Text[]) =>
    lines.flatMap(line => {
      const [label, list] = splitPair(line, ': [') ?? []
      if (!label || !list?.text.endsWith(']') || list.text === ']') return []
      const words = splitText(sliceText(list, 0, list.text.length - 1), ',')
      return words.map(word => ({ label, node: { span: reader.toSpan(word), ...parseEndpoint(reader, word) } }))
    })
  // The versions always have ports, and the schema versions have them only with `-pp`.
  const versions = new Map<string, Text>()
  for (const { label, node } of listEntries(versionLines))
    if (label.text !== '') versions.set(node.address.value, label).set(`${node.address.value} ${node.port}`, label)
  return listEntries(schemaLines).map(({ label, node }) => {
    const isDown = label.text === 'UNREACHABLE'
    const version = versions.get(`${node.address.value} ${node.port}`) ?? versions.get(node.address.value)
    return {
      ...node,
      state: located(isDown ? 'down' : 'up', node.span),
      schemaVersion: isDown ? undefined : reader.locate(label),
      version: version && reader.locate(version),
    }
  })
}

function parseKeyspace(reader: LineReader, line: Text): KeyspaceRecord | undefined {
  const [name, replication] = splitPair(line, keyspaceSeparator) ?? []
  const [strategy, map] = (replication && splitPair(replication, ' ')) ?? []
  const options = map && parseMap(map, '=')
  if (!name || !strategy || !options) return undefined
  return {
    span: reader.toSpan(line),
    name: reader.locate(name),
    strategy: locateClassName(reader, strategy),
    options: options.map(([key, value]) => ({ key: reader.locate(key), value: reader.locate(value) })),
  }
}
