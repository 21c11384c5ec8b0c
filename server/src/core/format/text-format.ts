/**
 * Formats lists, plurals, sizes and numbers in messages. Findings, reports, the editor and the terminal all use this
 * wording.
 */

/** Formats a list with at most `maxItems` items: `none`, `db1`, `db1 and db2`, `db1, db2 and 5 more`. */
export function formatList(names: readonly string[], maxItems = 3, last: 'and' | 'or' = 'and'): string {
  if (names.length === 0) return 'none'
  if (names.length === 1) return names[0]!
  if (names.length <= maxItems) return `${names.slice(0, -1).join(', ')} ${last} ${names.at(-1)}`
  return `${names.slice(0, maxItems - 1).join(', ')} ${last} ${names.length - maxItems + 1} more`
}

/** Joins names with "or": `east`, `east or west`, `east, north or west`. */
export function formatAlternatives(names: readonly string[]): string {
  return names.length > 0 ? formatList(names, names.length, 'or') : ''
}

/**
 * Formats the first `maxNames` names, separated by commas, and counts the rest: `db1, db2`, `db1, db2 and 5 more`. An
 * empty list gives an empty string.
 */
export function formatTruncatedList(names: readonly string[], maxNames: number): string {
  const listed = names.slice(0, maxNames).join(', ')
  return names.length > maxNames ? `${listed} and ${names.length - maxNames} more` : listed
}

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1)
}

/** Formats a count with its noun: `1 node`, `3 nodes`. */
export function pluralize(count: number, noun: string, plural = `${noun}s`): string {
  return `${count} ${count === 1 ? noun : plural}`
}

/** Formats a size in the largest binary unit that gives at least 1: `512 bytes`, `8 GiB`, `1.5 MiB`. */
export function formatBytes(bytes: number): string {
  for (const [unit, size] of [
    ['GiB', 2 ** 30],
    ['MiB', 2 ** 20],
    ['KiB', 2 ** 10],
  ] as const)
    if (bytes >= size) {
      const amount = bytes / size
      return `${Number.isInteger(amount) ? amount : amount.toFixed(1)} ${unit}`
    }
  return `${bytes} bytes`
}

/** Formats a number with at most one decimal. */
export function formatDecimal(value: number): string {
  return String(Math.round(value * 10) / 10)
}
