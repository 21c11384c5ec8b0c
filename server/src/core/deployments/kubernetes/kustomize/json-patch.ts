/** Applies the `add`, `replace` and `remove` operations of a JSON Patch to a YAML tree. */
import type { YamlMapping, YamlNode, YamlScalar, YamlSequence } from '../../../syntax/yaml/yaml-tree.ts'
import { findManifestField, readManifestString } from '../resource-fields.ts'

interface Operation {
  readonly path: readonly string[]
  /** Undefined to remove the value. */
  readonly value: YamlNode | undefined
  readonly isAdd: boolean
  readonly pathNode: YamlScalar
}

/** Applies the operations in order. An operation whose path cannot be resolved has no effect. */
export function applyJsonPatch(object: YamlMapping, operations: readonly (YamlNode | undefined)[]): YamlMapping {
  return operations.flatMap(parseOperation).reduce((node, operation) => {
    const patched = patchNode(node, operation, 0)
    return patched?.kind === 'mapping' ? patched : node
  }, object)
}

function parseOperation(node: YamlNode | undefined): readonly Operation[] {
  const path = findManifestField(node, 'path')
  const kind = readManifestString(node, 'op')?.value
  if (path?.kind !== 'scalar' || !path.text.startsWith('/') || !kind || !/^(?:add|replace|remove)$/.test(kind))
    return []
  const parts = path.text.slice(1).split('/')
  return [
    {
      path: parts.map(part => part.replaceAll('~1', '/').replaceAll('~0', '~')),
      value: kind === 'remove' ? undefined : findManifestField(node, 'value'),
      isAdd: kind === 'add',
      pathNode: path,
    },
  ]
}

function patchNode(node: YamlNode | undefined, operation: Operation, depth: number): YamlNode | undefined {
  if (depth === operation.path.length) return operation.value
  if (node?.kind === 'mapping') return patchMapping(node, operation, depth)
  return node?.kind === 'sequence' ? patchSequence(node, operation, depth) : node
}

function patchMapping(mapping: YamlMapping, operation: Operation, depth: number): YamlMapping {
  const name = operation.path[depth]!
  const entry = mapping.entries.find(({ key }) => key.text === name)
  const value = patchNode(entry?.value, operation, depth + 1)
  const key = entry?.key ?? { ...operation.pathNode, text: name }
  const entries = mapping.entries.flatMap(existing => {
    if (existing !== entry) return [existing]
    return value ? [{ ...existing, value }] : []
  })
  const added = entry || !value ? [] : [{ key, value, span: operation.pathNode.span }]
  return { ...mapping, flow: false, entries: [...entries, ...added] }
}

function patchSequence(list: YamlSequence, operation: Operation, depth: number): YamlSequence {
  const name = operation.path[depth]!
  const isLast = depth === operation.path.length - 1
  const index = name === '-' ? list.items.length : Number(name)
  if (!Number.isInteger(index) || index > list.items.length) return list
  const isInserted = isLast && operation.isAdd
  const value = isInserted ? operation.value : patchNode(list.items[index], operation, depth + 1)
  const items = list.items.toSpliced(index, isInserted ? 0 : 1, ...(value ? [value] : []))
  return { ...list, flow: false, items }
}
