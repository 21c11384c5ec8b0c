/**
 * Keeps the identity of the clients that an edit leaves as they were. Any text file can affect a client, so all are
 * read again after most edits. Without this, every cluster would then be built and checked again too.
 */

import type { GenerationalCache } from '../../cache/generational-cache.ts'
import type { Client } from './client.ts'

export function reuseClients(clients: readonly Client[], cache: GenerationalCache): readonly Client[] {
  return cache.getOrCompute<readonly Client[]>('reused clients', [clients], (earlier = []) =>
    clients.map((client, index) => (isSameValue(earlier[index], client, maxDepth) ? earlier[index]! : client)),
  )
}

/** Values that are nested deeper, or circular, count as different. */
const maxDepth = 12

/** Compares plain data by content. Files, functions and instances of other classes are equal only if identical. */
function isSameValue(a: unknown, b: unknown, depth: number): boolean {
  if (Object.is(a, b)) return true
  if (depth === 0 || typeof a !== 'object' || typeof b !== 'object' || !a || !b) return false
  if (Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false
  if (a instanceof Map || a instanceof Set) return isSameValue([...a], [...(b as typeof a)], depth - 1)
  const isPlain = Array.isArray(a) || Object.getPrototypeOf(a) === Object.prototype
  const isFile = ('path' in a && 'text' in a) || ('file' in a && 'problems' in a)
  if (!isPlain || isFile) return false
  const keys = Reflect.ownKeys(a)
  return (
    keys.length === Reflect.ownKeys(b).length &&
    keys.every(key => key in b && isSameValue(Reflect.get(a, key), Reflect.get(b, key), depth - 1))
  )
}
