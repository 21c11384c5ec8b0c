/** Applies a JSON Patch to a YAML tree. */
import { inputLimits } from '../../../source/limits.ts'
import type { YamlMapping, YamlNode } from '../../../syntax/yaml/yaml-tree.ts'
import { readManifestString } from '../resource-fields.ts'
import { getAtPath, getChild, setAtPath, withEntries, withItems } from './tree-edits.ts'

/** Applies the operations in order. Returns undefined if one of them fails or is not supported. */
export function applyJsonPatch(
  object: YamlMapping,
  operations: readonly (YamlNode | undefined)[],
): YamlMapping | undefined {
  const result = operations.reduce<YamlNode | undefined>((root, item) => root && applyOperation(root, item), object)
  return result?.kind === 'mapping' ? result : undefined
}

function applyOperation(root: YamlNode, operation: YamlNode | undefined): YamlNode | undefined {
  const path = parsePointer(readManifestString(operation, 'path')?.value)
  const value = getChild(operation, 'value')
  if (!path) return undefined
  const current = getAtPath(root, path)
  switch (readManifestString(operation, 'op')?.value) {
    case 'add':
      return value && add(root, path, value)
    case 'replace':
      // Kustomize also replaces a key that is not there yet.
      return value && (current ? setAtPath(root, path, value) : add(root, path, value))
    case 'remove':
      return remove(root, path)
    case 'test':
      return current?.kind === 'scalar' && value?.kind === 'scalar' && current.text === value.text ? root : undefined
    default:
      return undefined
  }
}

function parsePointer(pointer: string | undefined): readonly string[] | undefined {
  const parts = pointer?.startsWith('/') ? pointer.slice(1).split('/') : []
  if (parts.length === 0 || parts.length > inputLimits.yamlDepth.max) return undefined
  return parts.map(part => part.replaceAll('~1', '/').replaceAll('~0', '~'))
}

function add(root: YamlNode, path: readonly string[], value: YamlNode): YamlNode | undefined {
  const [parentPath, name] = [path.slice(0, -1), path.at(-1)!]
  const parent = getAtPath(root, parentPath)
  if (parent?.kind !== 'sequence') return parent?.kind === 'mapping' ? setAtPath(root, path, value) : undefined
  const index = name === '-' ? parent.items.length : Number(name)
  if (!Number.isInteger(index) || index < 0 || index > parent.items.length) return undefined
  return setAtPath(root, parentPath, withItems(parent, parent.items.toSpliced(index, 0, value)))
}

function remove(root: YamlNode, path: readonly string[]): YamlNode | undefined {
  const [parentPath, name] = [path.slice(0, -1), path.at(-1)!]
  const parent = getAtPath(root, parentPath)
  if (parent?.kind === 'sequence')
    return (
      getChild(parent, name) && setAtPath(root, parentPath, withItems(parent, parent.items.toSpliced(Number(name), 1)))
    )
  if (parent?.kind !== 'mapping') return undefined
  const entries = parent.entries.filter(({ key }) => key.text !== name)
  return entries.length < parent.entries.length ? setAtPath(root, parentPath, withEntries(parent, entries)) : undefined
}
