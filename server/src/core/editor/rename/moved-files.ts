/**
 * What foretell.yaml needs when files or folders move: a node has its name from its folder, and keeps all that is said
 * of it under the new one; paths that are named lead to where the files went.
 */
import type { Node } from '../../model/node/node.ts'
import { folderOf, isInFolder } from '../../source/source-file.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { ParsedForetellYaml } from '../../syntax/parsed-file.ts'
import type { YamlNode, YamlScalar } from '../../syntax/yaml/yaml-tree.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { placeOf, withoutQuotes } from '../foretell-yaml/names-by-place.ts'
import { mentionsOf } from '../names/mentions.ts'

/** A file or a folder, before and after. */
export interface Move {
  readonly from: string
  readonly to: string
}

/** Edits of files as they are before the move; none where nothing of the workspace moves. */
export function editsForMoves(snapshot: Snapshot, moves: readonly Move[]): readonly TextEdit[] {
  const pathAfter = (path: string): string => {
    const move = moves.find(({ from }) => isInFolder(path, from))
    return move ? move.to + path.slice(move.from.length) : path
  }
  if (![...snapshot.parsed.keys()].some(path => pathAfter(path) !== path)) return []
  const declarations = [...snapshot.parsed.values()].filter(parsed => parsed.kind === 'foretell-yaml')
  if (declarations.length === 0) return []
  return [
    ...nodesWithOtherNames(snapshot, snapshot.withPaths(pathAfter), pathAfter),
    ...declarations.flatMap(parsed => pathsIn(parsed, pathAfter)),
  ]
}

function nodesWithOtherNames(
  before: Snapshot,
  after: Snapshot,
  pathAfter: (path: string) => string,
): readonly TextEdit[] {
  const nameByFiles = new Map(after.nodes.map(node => [ownFiles(after, node, path => path), node.name]))
  return mentionsOf(before).flatMap(({ thing, name, span }): readonly TextEdit[] => {
    if (thing.kind !== 'node' || before.parsed.get(span.file.path)?.kind !== 'foretell-yaml') return []
    const newName = nameByFiles.get(ownFiles(before, thing, pathAfter))
    return newName === undefined || newName === name ? [] : [{ at: span, newText: newName }]
  })
}

/** A node by its files, without those that only foretell.yaml gives it under its name: of tokens. */
function ownFiles({ parsed }: Snapshot, { files }: Node, pathAfter: (path: string) => string): string {
  const own = files.filter(({ path }) => parsed.get(path)?.kind !== 'unrecognised')
  return own
    .map(({ path }) => pathAfter(path))
    .sort()
    .join('\n')
}

/** Keys whose values are paths or patterns of paths, relative to foretell.yaml. */
const keysOfPaths = new Set(['baseline', 'exclude', 'layout', 'nodes.*.files', 'nodes.*.tokens'])

function pathsIn({ file, root }: ParsedForetellYaml, pathAfter: (path: string) => string): readonly TextEdit[] {
  const folder = folderOf(file.path)
  const home = folderOf(pathAfter(file.path))
  const whole = (path: string) => (folder === '' ? path : `${folder}/${path}`)
  return [...scalarsOf(root, [])].flatMap(({ scalar, keys }): readonly TextEdit[] => {
    if (!keysOfPaths.has(placeOf(keys))) return []
    // What stands before the first sign of a pattern is a path.
    const parts = scalar.text.split('/')
    const sign = parts.findIndex(part => /[*?{}]/.test(part))
    const path = parts.slice(0, sign < 0 ? undefined : sign).join('/')
    const moved = path === '' ? path : pathAfter(whole(path))
    if (path === '' || moved === whole(path) || !isInFolder(moved, home)) return []
    const relative = home === '' ? moved : moved.slice(home.length + 1)
    return [{ at: withoutQuotes(scalar), newText: relative + scalar.text.slice(path.length) }]
  })
}

function* scalarsOf(
  node: YamlNode | undefined,
  keys: readonly string[],
): Generator<{ readonly scalar: YamlScalar; readonly keys: readonly string[] }> {
  if (node?.kind === 'scalar') yield { scalar: node, keys }
  else if (node?.kind === 'sequence') for (const item of node.items) yield* scalarsOf(item, keys)
  else for (const { key, value } of node?.entries ?? []) yield* scalarsOf(value, [...keys, key.text])
}
