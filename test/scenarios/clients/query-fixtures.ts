/** A schema, and a summary of what the checks of source code make of a workspace with it. */
import { getSpanText } from '../../../server/src/core/source/span.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

export const schema = `#- schema.cql
CREATE TABLE shop.users (id text PRIMARY KEY, name text, tags set<text>, teams set<frozen<set<text>>>);
CREATE TABLE shop.visits (page text, at int, visitor text, PRIMARY KEY (page, at));
`

/** Returns the marked texts and the count, such as `nmae 1/1`. */
export function check(text: string): string {
  const snapshot = buildSnapshot(parseFixture(schema + text))
  const { checked, found } = snapshot.countQueries(() => true)
  const marked = snapshot.findings
    .filter(
      ({ rule, severity }) =>
        severity !== 'info' && severity !== 'hint' && /^client\/(?:query|entity)-|^cql\//.test(rule),
    )
    .flatMap(({ occurrences }) => occurrences.map(({ span }) => getSpanText(span)))
  return [...marked, `${checked}/${found}`].join(' ')
}

export const file = (path: string, code: string) => `#- ${path}\n${code}\n`
