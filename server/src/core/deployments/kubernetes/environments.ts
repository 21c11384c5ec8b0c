/**
 * Copies of one object in several folders are environments, `staging` beside `production`: what stands in one never
 * meets what stands in the other.
 */
import { addTo } from '../../collections/groups.ts'

export interface PlacedObject {
  /** Kind, namespace and name: what Kubernetes has only once. */
  readonly identity: string
  readonly path: string
}

/** From a path to the folder of its environment; the empty one where nothing is declared twice. */
export function environmentsOf(objects: readonly PlacedObject[]): (path: string) => string {
  const pathsByIdentity = new Map<string, string[]>()
  for (const { identity, path } of objects) addTo(pathsByIdentity, identity, path)
  const folders = new Set<string>()
  for (const paths of pathsByIdentity.values()) {
    // In sorted order, neighbors are the copies that share the longest prefix.
    const sorted = [...new Set(paths)].sort()
    for (let i = 1; i < sorted.length; i++)
      for (const folder of partedFolders(sorted[i - 1]!, sorted[i]!)) folders.add(folder)
  }
  if (folders.size === 0) return () => ''
  return path => prefixesOf(path).findLast(prefix => folders.has(prefix)) ?? ''
}

/** The outermost folders, or files, in which two paths differ. */
function partedFolders(one: string, other: string): readonly string[] {
  const [mine, others] = [one.split('/'), other.split('/')]
  const at = mine.findIndex((part, index) => part !== others[index])
  return [mine, others].map(parts => parts.slice(0, at + 1).join('/'))
}

function prefixesOf(path: string): readonly string[] {
  const parts = path.split('/')
  return parts.map((_, at) => parts.slice(0, at + 1).join('/'))
}
