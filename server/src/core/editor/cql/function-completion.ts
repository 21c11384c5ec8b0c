/** Completion for the native functions of one Cassandra version. */

import { cqlFunctions, findFunctionPlace, hasCqlFunction } from '../../catalog/cql-functions.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import type { CqlType } from '../../syntax/cql/column-type.ts'
import { cellMetadataSelectors } from '../../validation/cql/grammar/terms.ts'
import type { Suggestion } from './suggestion.ts'

/** What only a selector can call. */
const selectorFunctions = ['count', 'min', 'max', 'sum', 'avg', 'ttl', 'writetime', 'token']

/** Functions rank after any number of columns. */
const firstRank = 10_000

export const suggestCall = (name: string, args = '$1', detail = 'function'): Suggestion => ({
  label: name,
  kind: 'function',
  detail,
  insertText: `${name}(${args})`,
  snippet: true,
  rank: firstRank,
})

/** Lists the functions that a version allows in a place, except for the deprecated ones. */
function listFunctions(
  series: VersionSeries,
  place: 'selector' | 'value',
): readonly (Suggestion & { readonly returns: string | undefined })[] {
  return [...cqlFunctions].flatMap(([key, entry]) => {
    if (!hasCqlFunction(entry, series) || entry.removedIn || (findFunctionPlace(entry, series) ?? place) !== place)
      return []
    const { spelling = key, returns, takesNothing } = entry
    return { ...suggestCall(spelling, takesNothing ? '' : '$1', returns && `returns ${returns}`), returns }
  })
}

export function suggestSelectorFunctions(series: VersionSeries): readonly Suggestion[] {
  return [...selectorFunctions.map(name => suggestCall(name)), ...listFunctions(series, 'selector')]
}

/**
 * Suggests the functions that return a value of a type. Those without a fixed result type fit anywhere, so they wait
 * until the user has typed a letter. Otherwise a list would open at every value.
 */
export function suggestValueFunctions(
  series: VersionSeries,
  type: CqlType | undefined,
  hasTyped: boolean,
): readonly Suggestion[] {
  return listFunctions(series, 'value').filter(({ label, returns }) => {
    if (returns === undefined || !type) return hasTyped && !cellMetadataSelectors.has(label)
    return returns === type.name || (returns === 'timeuuid' && type.name === 'uuid')
  })
}
