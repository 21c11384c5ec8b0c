/** What is said about a name that does not exist: the one that is meant, else those that exist. */
import { type Err, err } from '../control-flow/result.ts'
import { nearestName } from '../strings/nearest-name.ts'

/** The answer to a name that none of these things has. */
export function noneNamed(kind: string, name: string, things: readonly { readonly name: string }[]): Err {
  const known = things.map(thing => thing.name)
  return err(unknownNameText(kind, name, known))
}

export function unknownNameText(kind: string, name: string, known: Iterable<string>): string {
  const names = [...known]
  const nearest = nearestName(name, names)
  const start = `Unknown ${kind} "${name}".`
  if (nearest !== undefined) return `${start} Did you mean "${nearest}"?`
  return names.length === 0
    ? start
    : `${start} Choose from: ${names.slice(0, 20).join(', ')}${names.length > 20 ? ' …' : ''}`
}
