/**
 * Messages are written as the sentence that a person reads, not as a chain of conditions: names, lists and numbers are
 * put in by themselves, and a word that depends on how many there are gives both of its forms.
 *
 *     say`${seeds} [is|are] no [node|nodes] of ${datacenter}.`
 */
import { formatList } from './words.ts'

interface Named {
  readonly name: string
}
/** Something false leaves its place empty. */
type TemplateValue = string | number | Named | readonly string[] | readonly Named[] | false | undefined

/**
 * A text with its parts put in: things by their names, lists as `a, b and 3 more`. `[is|are]` takes the form that fits
 * the last list or number before it, or the first one after it where none is before.
 */
export function msg(strings: TemplateStringsArray, ...values: readonly TemplateValue[]): string {
  const counts = values.map(getCount)
  const firstCount = counts.find(count => count !== undefined)
  let currentCount = firstCount
  return strings
    .map((text, index) => {
      const precedingCount = index === 0 ? undefined : counts[index - 1]
      if (precedingCount !== undefined) currentCount = precedingCount
      const isSingular = currentCount === 1
      return (
        formatValue(values[index - 1]) +
        text.replace(/\[([^[\]|]*)\|([^[\]|]*)\]/g, (_, singular, plural) => (isSingular ? singular : plural))
      )
    })
    .join('')
}

/** Sentences behind one another; what is false is left out. */
export function joinSentences(...sentences: readonly (string | false | undefined)[]): string {
  return sentences.filter(Boolean).join(' ')
}

function getCount(value: TemplateValue): number | undefined {
  if (typeof value === 'number') return value
  return Array.isArray(value) ? value.length : undefined
}

function formatValue(value: TemplateValue): string {
  if (value === undefined || value === false) return ''
  if (typeof value !== 'object') return String(value)
  return 'name' in value ? value.name : formatList(value.map(item => (typeof item === 'string' ? item : item.name)))
}
