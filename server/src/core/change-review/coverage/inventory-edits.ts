/** Recognizes the edits of an Ansible inventory that only add or remove a group of the nodes that come or go. */

import type { ModelComparison } from '../../changes/comparison.ts'
import { listDeployedFiles } from '../../deployments/deployment-paths.ts'
import type { Node } from '../../model/node/node.ts'
import { isRendered, resolveOrigin } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import type { FileEdit } from './file-edits.ts'
import type { OutlinePart } from './outline.ts'

const listGroups = ({ deployed }: Node): readonly string[] => deployed?.groups?.map(({ value }) => value) ?? []

const listOrigins = ({ deployed }: Node): readonly Span[] =>
  (deployed ? listDeployedFiles(deployed) : []).flatMap(file =>
    isRendered(file) ? file.segments.flatMap(({ origins }) => origins.map(resolveOrigin)) : [],
  )

export function createGroupEditTest({ clusters }: ModelComparison): (edit: FileEdit) => boolean {
  // A group that also has a lasting node gives that node other variables.
  const lasting = new Set(
    clusters.flatMap(({ nodes }) => nodes.flatMap(({ before, after }) => [before, after].flatMap(listGroups))),
  )

  return ({ format, path, before, after }) => {
    if (before && after) return false
    const part = path.at(-1)!
    const [group = '', section] = format === 'inventory' && path.length === 1 ? part.key.split(':') : [part.key]
    const members = clusters
      .flatMap(({ added, removed }) => (after ? added : removed))
      .filter(node => !lasting.has(group) && listGroups(node).includes(group))
    if (members.length === 0) return false

    if (section === 'vars') return !after || areRendered(part.children?.parts ?? [], members)
    const parent = path.at(-2)?.key.split(':').at(-1)
    return section === 'children' || (parent === 'children' && !part.children?.parts.length)
  }
}

/** Checks whether the files of the nodes have the value of each variable. Any other may be for a task. */
function areRendered(variables: readonly OutlinePart[], nodes: readonly Node[]): boolean {
  const origins = nodes.flatMap(listOrigins)
  return variables.every(({ span }) =>
    origins.some(({ file, start }) => file.path === span.file.path && span.start <= start && start < span.end),
  )
}
