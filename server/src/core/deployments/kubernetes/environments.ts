/**
 * Copies of one object in several folders are environments, `staging` beside `production`: what stands in one never
 * meets what stands in the other.
 */
import { addToGroup } from '../../collections/groups.ts'

export interface ObjectLocation {
  /** Kind, namespace and name: what Kubernetes has only once. */
  readonly identity: string
  readonly path: string
}

/** From a path to the folder of its environment; the empty one where nothing is declared twice. */
export function detectEnvironments(objects: readonly ObjectLocation[]): (path: string) => string {
  const pathsByIdentity = new Map<string, string[]>()
  for (const { identity, path } of objects) addToGroup(pathsByIdentity, identity, path)
  const folders = new Set<string>()
  for (const paths of pathsByIdentity.values()) {
    // In sorted order, neighbors are the copies that share the longest prefix.
    const sorted = [...new Set(paths)].sort()
    for (let i = 1; i < sorted.length; i++)
      for (const folder of findDivergingFolders(sorted[i - 1]!, sorted[i]!)) folders.add(folder)
  }
  if (folders.size === 0) return () => ''
  return path => listPrefixes(path).findLast(prefix => folders.has(prefix)) ?? ''
}

/** The outermost folders, or files, in which two paths differ. */
function findDivergingFolders(a: string, b: string): readonly string[] {
  const [partsA, partsB] = [a.split('/'), b.split('/')]
  const firstDifference = partsA.findIndex((part, index) => part !== partsB[index])
  return [partsA, partsB].map(parts => parts.slice(0, firstDifference + 1).join('/'))
}

function listPrefixes(path: string): readonly string[] {
  const parts = path.split('/')
  return parts.map((_, index) => parts.slice(0, index + 1).join('/'))
}
