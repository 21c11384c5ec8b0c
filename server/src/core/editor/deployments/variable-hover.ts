/**
 * Hover for a variable of a container, resource or inventory: shows the lines that it produces in the rendered files of
 * the nodes.
 */

import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { listImageVariables } from '../../deployments/image/image-variables.ts'
import { escapeMarkdownText, formatCodeSpan } from '../../format/escape.ts'
import { formatList } from '../../format/text-format.ts'
import { maskHiddenValues } from '../../model/node/hidden-values.ts'
import { locationSourceBySnitch } from '../../model/node/location.ts'
import { getNodeFilePaths, type Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { findLineAt } from '../../source/line-index.ts'
import { redactLine } from '../../source/redact-secrets.ts'
import { findDerivedOffsets, isRendered, isRenderedFrom, type RenderedFile } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'
import { findVariableAssignment } from './variable-assignment.ts'

const maxListedLines = 8

/**
 * Returns a hover that lists each rendered line that contains the variable's value, with the nodes that have that line.
 */
export function getDeploymentVariableHover(snapshot: Snapshot, file: SourceFile, offset: number): Hover | undefined {
  const nodes = snapshot.nodes.filter(({ deployed }) => deployed)
  if (nodes.length === 0) return undefined
  const assignment = findVariableAssignment(file, offset)
  if (!assignment) return undefined
  const nodesByLine = new Map<string, Node[]>()
  for (const node of nodes)
    for (const line of new Set(
      listRenderedFiles(snapshot, node).flatMap(rendered => listRenderedLines(rendered, assignment.value)),
    ))
      addToGroup(nodesByLine, line, node)
  if (nodesByLine.size === 0) return undefined
  const items = [...nodesByLine].map(
    ([line, matchingNodes]) => `- ${formatCodeSpan(line)} on ${formatNodeNames(matchingNodes, nodes)}`,
  )
  const omittedCount = items.length - maxListedLines
  return {
    span: assignment.whole,
    markdown: [
      `Variable ${formatCodeSpan(assignment.name)} produces this configuration:`,
      [...items.slice(0, maxListedLines), ...(omittedCount > 0 ? [`- and ${omittedCount} more`] : [])].join('\n'),
      ...describeIgnoredLocation(
        [...nodesByLine].flatMap(([line, owners]) => (/^(?:dc|rack) ?=/.test(line) ? owners : [])),
      ),
    ].join('\n\n'),
  }
}

/** Says which of the nodes that get a datacenter or rack from the variable have a snitch that does not read it. */
function describeIgnoredLocation(nodes: readonly Node[]): readonly string[] {
  const bySnitch = groupBy(unique(nodes), ({ snitch }) => knownValue(snitch) ?? '')
  return [...bySnitch].flatMap(([snitch, ignoring]) => {
    const source = locationSourceBySnitch[snitch]
    if (source === undefined || source === 'rackdc') return []
    const location = source === 'simple' ? ' The datacenter is always `datacenter1`, and the rack `rack1`.' : ''
    return `**${snitch} ignores it** on ${formatNodeNames(ignoring, nodes)}.${location} GossipingPropertyFileSnitch reads it, but a node that has data must keep its datacenter and rack.`
  })
}

/** Returns what a variable of a Cassandra image is for, where its value is unknown or reaches no rendered file. */
export function getImageVariableHover(file: SourceFile, offset: number): Hover | undefined {
  let start = offset
  while (start > offset - 99 && /\w/.test(file.text.charAt(start - 1))) start--
  const name = /^\w*/.exec(file.text.slice(start, offset + 99))![0]
  const images = (['official', 'bitnami'] as const).flatMap(entryPoint => {
    const target = listImageVariables(entryPoint).find(variable => variable.name === name)?.target
    return target ? [{ image: entryPoint === 'official' ? 'official' : 'Bitnami', target }] : []
  })
  const target = name.startsWith('CASSANDRA_') ? images[0]?.target : undefined
  if (target === undefined) return undefined
  const fileName = target === 'dc' || target === 'rack' ? 'cassandra-rackdc.properties' : 'cassandra.yaml'
  const readers =
    images.length === 1 ? `Only the ${images[0]!.image} image reads it.` : 'The official and Bitnami images read it.'
  return {
    span: createSpan(file, start, start + name.length),
    markdown: `Variable ${formatCodeSpan(name)} sets ${formatCodeSpan(target)} in ${fileName}. ${readers}`,
  }
}

function formatNodeNames(matchingNodes: readonly Node[], allNodes: readonly Node[]): string {
  if (matchingNodes.length === allNodes.length && allNodes.length > 3) return `all ${allNodes.length} nodes`
  return formatList(matchingNodes.map(({ name }) => escapeMarkdownText(name)))
}

function listRenderedFiles({ findFile }: Snapshot, node: Node): readonly RenderedFile[] {
  return [...getNodeFilePaths(node)].flatMap(path => {
    const file = findFile(path)?.file
    return file && isRendered(file) ? [file] : []
  })
}

function listRenderedLines(rendered: RenderedFile, value: Span): readonly string[] {
  if (!isRenderedFrom(rendered, value.file)) return []
  return findDerivedOffsets(rendered, value).map(offset => {
    const { start, end } = findLineAt(rendered, offset)
    return redactLine(
      maskHiddenValues(createSpan(rendered, start, end))
        .trim()
        .replace(/^- /, ''),
    )
  })
}
