/**
 * Messages are written as the sentence that a person reads, not as a chain of conditions: names, lists and numbers are
 * put in by themselves, and a word that depends on how many there are gives both of its forms.
 *
 *     say`${seeds} [is|are] no [node|nodes] of ${datacenter}.`
 */
import { list } from './words.ts'

interface Named {
  readonly name: string
}
/** Something false leaves its place empty. */
type Part = string | number | Named | readonly string[] | readonly Named[] | false | undefined

/**
 * A text with its parts put in: things by their names, lists as `a, b and 3 more`. `[is|are]` takes the form that fits
 * the last list or number before it, or the first one after it where none is before.
 */
export function say(texts: TemplateStringsArray, ...parts: readonly Part[]): string {
  const counts = parts.map(countOf)
  const first = counts.find(count => count !== undefined)
  let latest = first
  return texts
    .map((text, at) => {
      const before = at === 0 ? undefined : counts[at - 1]
      if (before !== undefined) latest = before
      const isOne = latest === 1
      return (
        sayPart(parts[at - 1]) + text.replace(/\[([^[\]|]*)\|([^[\]|]*)\]/g, (_, one, many) => (isOne ? one : many))
      )
    })
    .join('')
}

/** Sentences behind one another; what is false is left out. */
export function sentences(...all: readonly (string | false | undefined)[]): string {
  return all.filter(Boolean).join(' ')
}

function countOf(part: Part): number | undefined {
  if (typeof part === 'number') return part
  return Array.isArray(part) ? part.length : undefined
}

function sayPart(part: Part): string {
  if (part === undefined || part === false) return ''
  if (typeof part !== 'object') return String(part)
  return 'name' in part ? part.name : list(part.map(each => (typeof each === 'string' ? each : each.name)))
}
