/**
 * Detects files that were moved or renamed between two revisions. Two files match if they belong to the same node, have
 * the same name and text, or are the only ones of their name and kind.
 */
import type { Node } from '../model/node/node.ts'
import { baseName } from '../source/source-file.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { ModelComparison } from './comparison.ts'
import { type BeforeAfter, matchByKeys } from './match-by-keys.ts'

type Files = ReadonlyMap<string, ParsedFile>

/** Maps the old path of each moved file to its new path. */
export function findMovedFiles(
  { clusters, templates }: ModelComparison,
  before: Files,
  after: Files,
): ReadonlyMap<string, string> {
  const removed = [...before.values()].filter(({ file }) => !after.has(file.path))
  if (removed.length === 0) return new Map()
  const added = [...after.values()].filter(({ file }) => !before.has(file.path))
  const newPathByOld = new Map([...clusters.flatMap(({ nodes }) => nodes), ...templates].flatMap(pairNodePaths))
  const oldPathByNew = new Map([...newPathByOld].map(([oldPath, newPath]) => [newPath, oldPath]))
  const { pairs } = matchByKeys(removed, added, [
    ({ file: { path } }) => oldPathByNew.get(path) ?? (newPathByOld.has(path) ? path : undefined),
    ({ file }) => `${baseName(file.path)}\n${file.text}`,
    ...[2, 3, 4, 5, 6].map(
      depth =>
        ({ file }: ParsedFile) =>
          `${file.path.split('/').slice(-depth)}\n${file.text}`,
    ),
    ({ file, kind }) => `${kind} ${baseName(file.path)}`,
  ])
  return new Map(pairs.map(pair => [pair.before.file.path, pair.after.file.path]))
}

function pairNodePaths({ before, after }: BeforeAfter<Node>): readonly (readonly [string, string])[] {
  if (before === after) return []
  const listSingleFiles = (node: Node) => [node.yaml, node.rackdc, node.topology, node.environmentScript]
  const singles = listSingleFiles(before).map((file, index) => [file, listSingleFiles(after)[index]] as const)
  const lists = [
    ...matchByKeys(before.wireguard, after.wireguard, [({ file }) => baseName(file.path)]).pairs,
    ...matchByKeys(before.jvmOptions, after.jvmOptions, [({ file }) => baseName(file.path)]).pairs,
  ].map(pair => [pair.before, pair.after] as const)
  return [...singles, ...lists].flatMap(([oldFile, newFile]) =>
    oldFile && newFile ? [[oldFile.file.path, newFile.file.path] as const] : [],
  )
}
