/** Tests which slow test files `npm run test:changed` chooses. */
import { expect, test } from 'vitest'
import { selectAffectedTests } from '../../tasks/affected-tests.ts'

const executed = new Map([
  ['codebase/docs/manual', ['test/support/source-files.ts']],
  ['unit/cli/check', ['server/src/cli/check.ts', 'server/src/core/rules/run.ts']],
  ['unit/lsp/session', ['server/src/lsp/session.ts', 'server/src/core/rules/run.ts']],
])
const [manual, check, session] = executed.keys()

test.each([
  ['nothing', [], []],
  ['a file that one test executes', ['server/src/lsp/session.ts'], [manual, session]],
  ['a file that two tests execute', ['server/src/core/rules/run.ts'], [manual, check, session]],
  ['a slow test itself', ['test/unit/cli/check.test.ts'], [manual, check]],
  ['a test of `npm test`', ['test/unit/ip/host-text.test.ts'], [manual]],
  ['a page of the manual', ['docs/gate.md'], [manual]],
  ['a table without functions', ['server/src/core/catalog/settings-prose.ts'], [manual, check, session]],
  ['a sample', ['samples/one-host/schema.cql'], [manual, check, session]],
])('after a change of %s', (_, changed, expected) => {
  expect(selectAffectedTests(executed, changed)).toEqual(expected)
})

test('a test without a record always runs', () => {
  expect(selectAffectedTests(new Map([...executed, ['unit/cli/new', undefined]]), [])).toEqual(['unit/cli/new'])
})
