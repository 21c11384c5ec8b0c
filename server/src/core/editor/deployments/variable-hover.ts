/** What a variable of a container, a resource or an inventory comes to in the files that nodes start with. */

import { addTo } from '../../collections/groups.ts'
import { markdownCode, markdownWords } from '../../format/names-as-data.ts'
import { list } from '../../format/words.ts'
import { type Node, pathsOfNode } from '../../model/node/node.ts'
import { withoutSecrets } from '../../source/hidden-secret.ts'
import { lineText, positionAt } from '../../source/line-index.ts'
import { isMadeFrom, isRendered, placesMadeFrom, type RenderedFile } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Hover } from '../editor-types.ts'
import { writtenValueAt } from './written-value.ts'

const mostAnswers = 8

/** Each line that it comes to stand in, with the nodes that have it. */
export function variableHoverAt(snapshot: Snapshot, file: SourceFile, offset: number): Hover | undefined {
  const nodes = snapshot.nodes.filter(({ deployed }) => deployed)
  if (nodes.length === 0) return undefined
  const written = writtenValueAt(file, offset)
  if (!written) return undefined
  const byLine = new Map<string, Node[]>()
  for (const node of nodes)
    for (const line of new Set(renderedFilesOf(snapshot, node).flatMap(one => linesFrom(one, written.value))))
      addTo(byLine, line, node)
  if (byLine.size === 0) return undefined
  const answers = [...byLine].map(([line, having]) => `- ${markdownCode(line)} on ${whoHas(having, nodes)}`)
  const others = answers.length - mostAnswers
  return {
    span: written.whole,
    markdown: [
      `${markdownCode(written.name)} comes to`,
      [...answers.slice(0, mostAnswers), ...(others > 0 ? [`- and ${others} more`] : [])].join('\n'),
    ].join('\n\n'),
  }
}

function whoHas(having: readonly Node[], all: readonly Node[]): string {
  if (having.length === all.length && all.length > 3) return `all ${all.length} nodes`
  return list(having.map(({ name }) => markdownWords(name)))
}

function renderedFilesOf({ fileAt }: Snapshot, node: Node): readonly RenderedFile[] {
  return [...pathsOfNode(node)].flatMap(path => {
    const file = fileAt(path)?.file
    return file && isRendered(file) ? [file] : []
  })
}

function linesFrom(rendered: RenderedFile, value: Span): readonly string[] {
  if (!isMadeFrom(rendered, value.file)) return []
  return placesMadeFrom(rendered, value).map(place =>
    withoutSecrets(lineText(rendered, positionAt(rendered, place).line).trim().replace(/^- /, '')),
  )
}
