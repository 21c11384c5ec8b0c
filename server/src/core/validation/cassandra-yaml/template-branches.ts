/**
 * Lines in a branch of a template whose condition is not decided. The condition often tests the version, so such a
 * line says nothing about the version, and is wrong only if no version accepts it.
 */

import { allVersionSeries, type VersionSeries } from '../../catalog/versions/version-series.ts'
import type { Span } from '../../source/span.ts'
import { maskTemplateTags } from '../../syntax/template-tags.ts'

export const isInTemplateBranch = ({ file, start }: Span): boolean => maskTemplateTags(file).isConditional(start)

/** Drops the errors in branches that some version does not have. */
export function dropVersionErrorsInBranches<T extends { readonly span: Span }>(
  errors: readonly T[],
  isRejectedBy: (series: VersionSeries, error: T) => boolean,
): readonly T[] {
  const isCertain = (error: T): boolean =>
    !isInTemplateBranch(error.span) || allVersionSeries.every(series => isRejectedBy(series, error))
  return errors.every(isCertain) ? errors : errors.filter(isCertain)
}
