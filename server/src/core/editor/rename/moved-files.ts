/**
 * Updates foretell.yaml when files or folders move. A node is named after its folder, so its entries are renamed to
 * keep applying to it, and paths are changed to the files' new locations.
 */
import type { Node } from '../../model/node/node.ts'
import { dirName, isInFolder, type SourceFile } from '../../source/source-file.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { parseFile } from '../../syntax/file-kind.ts'
import type { ParsedForetellYaml } from '../../syntax/parsed-file.ts'
import type { YamlNode, YamlScalar } from '../../syntax/yaml/yaml-tree.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { getUnquotedScalarSpan, toConfigKeyPathPattern } from '../foretell-yaml/config-names.ts'
import { getNameOccurrences } from '../occurrences/occurrences.ts'

/** The old and new path of a file or folder. */
export interface FileMove {
  readonly from: string
  readonly to: string
}

/**
 * Checks without an analysis whether moving a file or folder can need an edit. `configs` are the foretell.yaml files
 * that apply to it, and `files` those that move.
 */
export function mayEditOnMove(configs: readonly SourceFile[], moved: string, files: readonly SourceFile[]): boolean {
  const toNewPath = (path: string): string => (isInFolder(path, moved) ? `${moved}~${path.slice(moved.length)}` : path)
  const isNamedIn = (config: SourceFile): boolean => {
    const parsed = parseFile(config)
    return parsed.kind === 'foretell-yaml' && updatePaths(parsed, toNewPath).length > 0
  }
  return configs.some(isNamedIn) || files.some(file => parseFile(file).kind !== 'unrecognised')
}

/** Returns edits to the files as they are before the move, or none if no file of the workspace moves. */
export function getFileMoveEdits(snapshot: Snapshot, moves: readonly FileMove[]): readonly TextEdit[] {
  const toNewPath = (path: string): string => {
    const move = moves.find(({ from }) => isInFolder(path, from))
    return move ? move.to + path.slice(move.from.length) : path
  }
  if (![...snapshot.parsed.keys()].some(path => toNewPath(path) !== path)) return []
  const configFiles = [...snapshot.parsed.values()].filter(parsed => parsed.kind === 'foretell-yaml')
  if (configFiles.length === 0) return []
  return [
    ...updateNodeNames(snapshot, snapshot.withPaths(toNewPath), toNewPath),
    ...configFiles.flatMap(parsed => updatePaths(parsed, toNewPath)),
  ]
}

function updateNodeNames(before: Snapshot, after: Snapshot, toNewPath: (path: string) => string): readonly TextEdit[] {
  const nameByFiles = new Map(after.nodes.map(node => [getNodeFilesKey(after, node, path => path), node.name]))
  return getNameOccurrences(before).flatMap(({ entity, name, span }): readonly TextEdit[] => {
    if (entity.kind !== 'node' || before.parsed.get(span.file.path)?.kind !== 'foretell-yaml') return []
    const newName = nameByFiles.get(getNodeFilesKey(before, entity, toNewPath))
    return newName === undefined || newName === name ? [] : [{ span, newText: newName }]
  })
}

/**
 * Identifies a node by its files. Omits token files, which only foretell.yaml assigns to the node, under the node's
 * name.
 */
function getNodeFilesKey({ parsed }: Snapshot, { files }: Node, toNewPath: (path: string) => string): string {
  const recognized = files.filter(({ path }) => parsed.get(path)?.kind !== 'unrecognised')
  return recognized
    .map(({ path }) => toNewPath(path))
    .sort()
    .join('\n')
}

/** The keys whose values are paths or glob patterns, relative to foretell.yaml. */
const pathKeys = new Set(['baseline', 'exclude', 'layout', 'nodes.*.files', 'nodes.*.tokens'])

function updatePaths({ file, root }: ParsedForetellYaml, toNewPath: (path: string) => string): readonly TextEdit[] {
  const folder = dirName(file.path)
  const newFolder = dirName(toNewPath(file.path))
  const toWorkspacePath = (path: string) => (folder === '' ? path : `${folder}/${path}`)
  return [...walkScalars(root, [])].flatMap(({ scalar, keys }): readonly TextEdit[] => {
    if (!pathKeys.has(toConfigKeyPathPattern(keys))) return []
    // The segments before the first glob character form a path.
    const parts = scalar.text.split('/')
    const globIndex = parts.findIndex(part => /[*?{}]/.test(part))
    const path = parts.slice(0, globIndex < 0 ? undefined : globIndex).join('/')
    const moved = path === '' ? path : toNewPath(toWorkspacePath(path))
    if (path === '' || moved === toWorkspacePath(path) || !isInFolder(moved, newFolder)) return []
    const relative = newFolder === '' ? moved : moved.slice(newFolder.length + 1)
    return [{ span: getUnquotedScalarSpan(scalar), newText: relative + scalar.text.slice(path.length) }]
  })
}

function* walkScalars(
  node: YamlNode | undefined,
  keys: readonly string[],
): Generator<{ readonly scalar: YamlScalar; readonly keys: readonly string[] }> {
  if (node?.kind === 'scalar') yield { scalar: node, keys }
  else if (node?.kind === 'sequence') for (const item of node.items) yield* walkScalars(item, keys)
  else for (const { key, value } of node?.entries ?? []) yield* walkScalars(value, [...keys, key.text])
}
