/** What is said about a name that does not exist: the one that is meant, else those that exist. */
import { type Err, err } from '../control-flow/result.ts'
import { findClosestName } from '../strings/nearest-name.ts'

/** The answer to a name that none of these things has. */
export function createUnknownNameError(kind: string, name: string, items: readonly { readonly name: string }[]): Err {
  const validNames = items.map(item => item.name)
  return err(formatUnknownName(kind, name, validNames))
}

export function formatUnknownName(kind: string, name: string, validNames: Iterable<string>): string {
  const names = [...validNames]
  const nearest = findClosestName(name, names)
  const problem = `Unknown ${kind} "${name}".`
  if (nearest !== undefined) return `${problem} Did you mean "${nearest}"?`
  return names.length === 0
    ? problem
    : `${problem} Choose from: ${names.slice(0, 20).join(', ')}${names.length > 20 ? ' …' : ''}`
}
