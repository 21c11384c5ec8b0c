/** A comment in a query may hold a secret, but a suppression comment must stay readable in its own finding. */

import { expect, test } from 'vitest'
import { redactQuotedLine } from '../../../server/src/core/workspace/quoting/quoted-lines.ts'

const lines = [
  'INSERT INTO shop.users (id, password)',
  '-- foretell: ignore cql/unknwon-column added later',
  "VALUES (1, 'x'); -- foretell-admin has hunter2",
]
const quote = (line: number) => redactQuotedLine({ path: 'seed.cql', text: `${lines.join('\n')}\n` }, line)

test('a suppression comment inside a query is quoted', () => {
  expect(quote(1)).toBe(lines[1])
})

test('another comment that names Foretell is hidden', () => {
  expect(quote(2)).not.toContain('hunter2')
})
