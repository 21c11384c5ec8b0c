/** Files that only have another path: the same node's, or the same text, or the only ones of their name. */
import type { Node } from '../model/node/node.ts'
import { baseName } from '../source/source-file.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Comparison } from './comparison.ts'
import { type Pair, pairUp } from './pair-up.ts'

type Files = ReadonlyMap<string, ParsedFile>

/** Paths before the edit → paths after it, of files that moved. */
export function movedFiles(
  { clusters, templates }: Comparison,
  before: Files,
  after: Files,
): ReadonlyMap<string, string> {
  const gone = [...before.values()].filter(({ file }) => !after.has(file.path))
  if (gone.length === 0) return new Map()
  const come = [...after.values()].filter(({ file }) => !before.has(file.path))
  const ofNodes = new Map([...clusters.flatMap(({ nodes }) => nodes), ...templates].flatMap(pathsOfPair))
  const owner = new Map([...ofNodes].map(([was, is]) => [is, was]))
  const { pairs } = pairUp(gone, come, [
    ({ file: { path } }) => owner.get(path) ?? (ofNodes.has(path) ? path : undefined),
    ({ file }) => `${baseName(file.path)}\n${file.text}`,
    ({ file, kind }) => `${kind} ${baseName(file.path)}`,
  ])
  return new Map(pairs.map(pair => [pair.before.file.path, pair.after.file.path]))
}

function pathsOfPair({ before, after }: Pair<Node>): readonly (readonly [string, string])[] {
  if (before === after) return []
  const own = (node: Node) => [node.yaml, node.rackdc, node.topology, node.environmentScript]
  const singles = own(before).map((file, at) => [file, own(after)[at]] as const)
  const lists = [
    ...pairUp(before.wireguard, after.wireguard, [({ file }) => baseName(file.path)]).pairs,
    ...pairUp(before.jvmOptions, after.jvmOptions, [({ file }) => baseName(file.path)]).pairs,
  ].map(pair => [pair.before, pair.after] as const)
  return [...singles, ...lists].flatMap(([was, is]) => (was && is ? [[was.file.path, is.file.path] as const] : []))
}
