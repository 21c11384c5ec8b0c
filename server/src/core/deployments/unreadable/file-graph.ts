/**
 * The references between Compose files, or between kustomizations and their inputs. They come from a search for paths
 * in the text, because a file with a syntax error has no reliable tree.
 */
import { memoize } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { dirName, joinPath, type SourceFile } from '../../source/source-file.ts'
import { getTextWithoutComments, listWords } from './unreadable-file.ts'

/** Maps each file to the files that it refers to. */
export type FileGraph = ReadonlyMap<SourceFile, readonly SourceFile[]>

/** Returns every word of a file as a path relative to its folder. */
export const listMentionedPaths = memoize((file: SourceFile) => resolveWords(file, () => true))

/** Like `listMentionedPaths`, but only for words with a slash, which cannot be the name of an image or a service. */
export const listExplicitPaths = (file: SourceFile): readonly string[] => resolveWords(file, word => word.includes('/'))

function resolveWords(file: SourceFile, isWanted: (word: string) => boolean): readonly string[] {
  const folder = dirName(file.path)
  const words = new Set(listWords(getTextWithoutComments(file).replace(/\$\{?PWD\}?/g, '.')))
  return [...words]
    .filter(isWanted)
    .map(word => joinPath(folder, word))
    .filter(path => path !== folder)
}

/** Returns `files` and all files that they refer to, directly or indirectly. */
export function findReachableFiles(graph: FileGraph, files: Iterable<SourceFile>): ReadonlySet<SourceFile> {
  const reached = new Set(files)
  for (const file of reached) for (const target of graph.get(file) ?? []) reached.add(target)
  return reached
}

export function reverseFileGraph(graph: FileGraph): FileGraph {
  const reversed = new Map<SourceFile, SourceFile[]>()
  for (const [file, targets] of graph) for (const target of targets) addToGroup(reversed, target, file)
  return reversed
}

/**
 * Lists the files that cannot be read without `unreadable`: those that depend on it, and the bases that only they use.
 * A base would otherwise appear as a deployment of its own, without its overrides.
 */
export function listDependentFiles(graph: FileGraph, unreadable: readonly SourceFile[]): readonly SourceFile[] {
  const referrers = reverseFileGraph(graph)
  const dependents = findReachableFiles(referrers, unreadable)
  const intactRoots = [...graph.keys()].filter(file => !referrers.has(file) && !dependents.has(file))
  const stillUsed = findReachableFiles(graph, intactRoots)
  return [...findReachableFiles(graph, dependents)].filter(file => !stillUsed.has(file))
}
