/** Tests that the date of a suppression is either read correctly or reported. */
import { expect, test } from 'vitest'
import { getSuppressionComments } from '../../../server/src/core/project-config/suppression-comment.ts'
import { runCommand } from '../cli/run-command.ts'

const parse = (text: string) => getSuppressionComments({ path: 'a', text: `# foretell: ignore a/b ${text}\n` })[0]!

test.each([
  'until 2026-01-31,',
  'until 2026-01-31:',
  'Until 2026/01/31',
  'until: 2026-1-31',
  '(until 2026-01-31)',
  'until 31.01.2026',
  'until 01/31/2026',
  'until 31/01/2026',
  'until 31 Jan 2026',
  'until January 31st, 2026',
  'until 20260131',
  'until=2026-01-31T12:00Z',
  'expires "2026-01-31"',
])('reads %s', text => {
  expect(parse(`${text} on order`)).toMatchObject({ until: '2026-01-31', reason: 'on order' })
})

test.each([
  ['until 01/02/2026', 'ambiguous'],
  ['until 2026-31-01', 'impossible'],
  ['until 2027-02-29', 'impossible'],
  ['until 31.01.26', 'incomplete'],
  ['until March 2026', 'incomplete'],
  ['until 2026-03', 'incomplete'],
  ['on order, until 2026-01-31', 'misplaced'],
])('reports %s as %s', (text, kind) => {
  expect(parse(text).dateProblem?.kind).toBe(kind)
})

test.each(['until the rebuild', 'until 4.1.10 is out', 'until 3 nodes are added', 'since 2026-01-31'])(
  'takes %s as the reason',
  text => {
    expect(parse(text)).toMatchObject({ until: undefined, reason: text })
    expect(parse(text).dateProblem).toBeUndefined()
  },
)

test('reports an impossible date in foretell.yaml', async () => {
  const text = 'suppress:\n  - { rule: seeds/too-few, until: 2027-02-31, reason: on order }\n'
  expect((await runCommand(['check'], [['foretell.yaml', text]])).output).toContain('because "2027-02-31" does not')
})
