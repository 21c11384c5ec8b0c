/** Finds the errors of each node, in whichever of its files they are. */
import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import type { Entity } from '../model/entity.ts'
import type { Node } from '../model/node/node.ts'
import type { RawFinding } from './finding.ts'

/** Returns a function that lists the headlines of a node's errors. */
export function indexNodeErrors(findings: readonly RawFinding[]): (node: Node) => readonly string[] {
  const entries = findings
    .filter(({ severity }) => severity === 'error')
    .flatMap(({ entities, span, headline }) => {
      const nodes = entities.flatMap(getNodes)
      return (nodes.length > 0 ? nodes.map(getNodeKey) : [span.file.path]).map(key => ({ key, headline }))
    })
  const byKey = groupBy(entries, ({ key }) => key)
  return node => {
    const keys = [getNodeKey(node), ...node.files.map(({ path }) => path)]
    return unique(keys.flatMap(key => byKey.get(key) ?? []).map(({ headline }) => headline))
  }
}

/** The findings of a comparison are about the nodes of another snapshot, so identity does not match them. */
const getNodeKey = ({ name, span }: Node): string => `${span.file.path}\n${name}`

function getNodes(entity: Entity): readonly Node[] {
  const owner = entity.kind === 'setting' ? entity.owner : entity
  return owner.kind === 'node' ? [owner] : []
}
