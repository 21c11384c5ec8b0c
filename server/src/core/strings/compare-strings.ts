/** String comparison by UTF-16 code units, which gives the same order on every machine regardless of locale. */

export function compareStrings(a: string, b: string): number {
  if (a === b) return 0
  return a < b ? -1 : 1
}
