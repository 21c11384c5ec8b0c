/** Collects the records that describe the same node, across the outputs of one cluster. */

import { addToGroup } from '../../collections/group-by.ts'
import { baseName, dirName } from '../../source/source-file.ts'
import type { SettingsOutput } from '../../syntax/saved-output/saved-output.ts'
import {
  type CassandraOutput,
  findShortNameKey,
  type IdentityKey,
  isSettingsOutput,
  memberListKinds,
} from './identity-keys.ts'
import { isLocalOutput, type KeyedOutput, listHostHints } from './keyed-outputs.ts'
import type { NodeView } from './observed.ts'

export interface NodeRecords {
  readonly keys: Set<IdentityKey>
  /** In the order of `memberListKinds`. */
  readonly views: NodeView[]
  readonly settings: SettingsOutput[]
}

function getRank({ output }: KeyedOutput): number {
  const index = memberListKinds.indexOf(output.kind)
  return index < 0 ? memberListKinds.length + Number(isSettingsOutput(output)) : index
}

export function matchRecords(outputs: readonly KeyedOutput[]): readonly NodeRecords[] {
  const nodes: NodeRecords[] = []
  const byKey = new Map<IdentityKey, NodeRecords>()
  const byShortName = new Map<IdentityKey, NodeRecords[]>()

  // A short name such as `db1` matches `db1.example.com`, unless several nodes have it.
  const findByKey = (key: IdentityKey) => {
    const namesakes = byShortName.get(key)
    return byKey.get(key) ?? (namesakes?.length === 1 ? namesakes[0] : undefined)
  }

  const addKey = (node: NodeRecords, key: IdentityKey) => {
    if (byKey.has(key)) return
    byKey.set(key, node)
    node.keys.add(key)
    const shortName = findShortNameKey(key)
    if (shortName) addToGroup(byShortName, shortName, node)
  }

  // Two records of one output are two nodes, so those that are already `matched` are skipped.
  const findOrAddNode = (output: CassandraOutput, keys: readonly IdentityKey[], matched: ReadonlySet<NodeRecords>) => {
    const hints = keys.length === 0 && isLocalOutput(output) ? listHostHints(output) : []
    const node = [...keys, ...hints].map(findByKey).find(candidate => candidate && !matched.has(candidate))
    if (output.kind === 'nodetool-get' && keys.length === 0) return node ?? findNodeWithInfoBeside(output, nodes)
    if (node || !introducesNode(output, keys, nodes)) return node
    nodes.push({ keys: new Set(), views: [], settings: [] })
    return nodes.at(-1)
  }

  for (const { output, keys: keysByRecord } of outputs.toSorted((a, b) => getRank(a) - getRank(b))) {
    const matched = new Set<NodeRecords>()
    for (const [index, keys] of keysByRecord.entries()) {
      const node = findOrAddNode(output, keys, matched)
      if (!node) continue
      matched.add(node)
      for (const key of keys) addKey(node, key)
      if (isSettingsOutput(output)) node.settings.push(output)
      else node.views.push({ record: output.nodes[index]!, output })
    }
  }

  return nodes
}

/** Finds the only node whose `nodetool info` is in the same file, or in the same `nodetool` folder of a collector. */
function findNodeWithInfoBeside({ span }: CassandraOutput, nodes: readonly NodeRecords[]): NodeRecords | undefined {
  const getScope = (path: string) => (baseName(dirName(path)) === 'nodetool' ? dirName(path) : path)
  const scope = getScope(span.file.path)
  const candidates = nodes.filter(({ views }) =>
    views.some(({ output }) => output.kind === 'info' && getScope(output.span.file.path) === scope),
  )
  return candidates.length === 1 ? candidates[0] : undefined
}

/** A record without keys is a node of its own only if it cannot repeat another one. */
function introducesNode(output: CassandraOutput, keys: readonly IdentityKey[], nodes: readonly NodeRecords[]): boolean {
  if (output.kind === 'cms-describe') return false
  if (keys.length > 0 || !isLocalOutput(output)) return true
  if (output.kind === 'system-local') return nodes.every(({ views }) => views[0]?.output.kind === 'system-peers')
  return isSettingsOutput(output) && nodes.length === 0
}
