/** Error messages for an unknown name. They suggest the closest valid name, or else list the valid names. */
import { type Err, err } from '../control-flow/result.ts'
import { findClosestName } from '../strings/closest-name.ts'

/** Creates the error result for a name that none of the items has. */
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
