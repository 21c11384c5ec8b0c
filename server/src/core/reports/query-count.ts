/** Says how many of the queries in source code were checked, and why the others were not. */

import { groupBy } from '../collections/group-by.ts'
import { pluralize } from '../format/text-format.ts'
import type { QueryCount, UncheckedReason } from '../model/client/checked-statements.ts'
import type { Span } from '../source/span.ts'

const reasons: { readonly [R in UncheckedReason]: string } = {
  'missing-table': 'Nothing in these files creates the table, so only the syntax was checked',
  'computed-table': 'The program fills in the name of the table, so only the syntax was checked',
  'uncertain-table': 'Something that Foretell cannot read may change the table, so only the syntax was checked',
  incomplete: 'The program completes or rewrites the query',
  'undecided-recipient': 'The query may go to another database',
  'other-product': 'The query has a clause of ScyllaDB, DataStax Enterprise or YugabyteDB',
  'untranslated-method': 'The method of a repository has a keyword, property or table that is not known',
  'old-migration': 'The query is in a migration, and a later one drops its table',
}

export const describeQueryCount = ({ checked, found }: QueryCount): string =>
  `Checked ${checked} of ${pluralize(found, 'query', 'queries')} in code.`

/** The most frequent reason comes first. */
export function groupUncheckedQueries({
  unchecked,
}: QueryCount): readonly { readonly reason: string; readonly spans: readonly Span[] }[] {
  return [...groupBy(unchecked, ({ reason }) => reason)]
    .map(([reason, queries]) => ({ reason: reasons[reason], spans: queries.map(({ span }) => span) }))
    .sort((a, b) => b.spans.length - a.spans.length)
}
