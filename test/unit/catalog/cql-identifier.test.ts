/** Tests the quoting of CQL identifiers: the parser of every Cassandra version must read the original name back. */

import { expect, test } from 'vitest'
import { formatCqlIdentifier } from '../../../server/src/core/catalog/cql-keywords.ts'
import { allVersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { parseCql } from '../../../server/src/core/syntax/cql/parser.ts'
import { validateCqlText } from '../validation/validators.ts'

test.each([
  ['shop', 'shop'],
  ['order_lines', 'order_lines'],
  ['users', 'users'],
  ['Shop', '"Shop"'],
  ['2025', '"2025"'],
  ['order', '"order"'],
  ['true', '"true"'],
  // Reserved until 4.0 only.
  ['default', '"default"'],
  ['a "b"', '"a ""b"""'],
])('%s', (name, identifier) => {
  expect(formatCqlIdentifier(name)).toBe(identifier)
  const text = `DROP TABLE ks.${identifier}`
  for (const series of allVersionSeries) expect(validateCqlText(text, series).accepted, series).toBe(true)
  const [statement] = parseCql({ path: 'a.cql', text }).statements
  expect(statement).toMatchObject({ name: { text: name } })
})
