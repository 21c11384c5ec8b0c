/** Tests `foretell explain`: rule pages in the terminal and in Markdown, and the search for error messages. */

import { describe, expect, onTestFinished, test } from 'vitest'
import { bulletList, joinParagraphs, numberedList } from '../../../../server/src/core/format/message-template.ts'
import { findRulesByError } from '../../../../server/src/core/help/error-search.ts'
import { findRuleById } from '../../../../server/src/core/help/rule-page.ts'
import { allRules } from '../../../../server/src/core/rules/all-rules.ts'
import type { AnyRule } from '../../../../server/src/core/rules/rule.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { runCommand } from '../run-command.ts'

const explain = (...args: string[]) => runCommand(['explain', ...args], [])
const headings = ['What it checks', 'Why it matters', 'How to fix', 'Example', 'Sources']

/** Replaces fields of a rule until the end of the test, so that the test does not depend on the rule's wording. */
function overrideRule(id: string, fields: Partial<AnyRule>): void {
  const rule = findRuleById(id)!
  const original = Object.getOwnPropertyDescriptors(rule)
  Object.assign(rule, fields)
  onTestFinished(() => {
    for (const key of Object.keys(fields)) Reflect.deleteProperty(rule, key)
    Object.defineProperties(rule, original)
  })
}

test('every terminal page has the five headings, no Markdown, and carets under the reported text', async () => {
  for (const rule of allRules) {
    const { output, status } = await explain(rule.id)
    const lines = output.split('\n')
    expect(status).toBe(0)
    expect(lines.filter(line => headings.includes(line))).toEqual(headings)
    expect(output).not.toMatch(/^#|```|^\s*\*\*|(?:error|warning|info|hint)\[/m)
    const underlined = lines.flatMap((line, index) => {
      const carets = /^ {2}│ +(\^+)$/.exec(line)?.[1]
      const codeLine = lines.slice(0, index).findLast(candidate => !candidate.endsWith('^'))
      return carets === undefined ? [] : [codeLine!.slice(line.indexOf('^'), line.length)]
    })
    const { marks, files, before = [] } = parseFixture(rule.invalid)
    const { path, line, column, length } = marks.find(mark => mark.rule === rule.id)!
    const markedLine = [...files, ...before].find(file => file.path === path)!.text.split('\n')[line]
    if (markedLine !== undefined) expect(underlined, rule.id).toContain(markedLine.slice(column, column + length))
  }
})

test('text is wrapped to the width of the terminal', async () => {
  const { output } = await runCommand(['explain', 'seeds/too-few'], [], { columns: 50 })
  expect(output.split('\n').filter(line => line.length > 50 && !line.includes('│'))).toEqual([])
})

describe('paragraphs and lists in the text of a rule', () => {
  const remedy = joinParagraphs(
    'Add a seed:',
    numberedList('Choose a node in another rack, and add its address to `seeds`.', 'Restart the nodes.'),
    'Avoid these nodes:',
    bulletList('A node that is joining.', 'A node that matches <name>.'),
  )

  test('have hanging indents in the terminal', async () => {
    overrideRule('seeds/too-few', { remedy })
    const { output } = await runCommand(['explain', 'seeds/too-few'], [], { columns: 50 })
    expect(output).toContain(`How to fix
  Add a seed:
  1. Choose a node in another rack, and add its
     address to \`seeds\`.
  2. Restart the nodes.

  Avoid these nodes:
  - A node that is joining.
  - A node that matches <name>.

  To ignore`)
  })

  test('are lists in Markdown', async () => {
    overrideRule('seeds/too-few', { remedy })
    const { output } = await explain('seeds/too-few', '--format', 'markdown')
    expect(output).toContain(remedy.replace('<', '\\<'))
  })

  test('keep their lines below a finding', async () => {
    const rule = findRuleById('seeds/too-few')!
    overrideRule(rule.id, { remedy })
    const files = parseFixture(rule.invalid).files.map(({ path, text }) => [path, text] as const)
    const { output } = await runCommand(['check', '--verbose', '--select', rule.id], files, {
      columns: 60,
    })
    expect(output).toContain(`  Solution   Add a seed:
             1. Choose a node in another rack, and add its
                address to \`seeds\`.
             2. Restart the nodes.
             Avoid these nodes:
             - A node that is joining.
`)
  })
})

test('a long example is shortened to the marked line and the lines that it conflicts with', async () => {
  const { output } = await explain('mesh/duplicate-address')
  expect(output).toContain(`  db2/wg0.conf
  │ [Interface]
  │ …
  │ Address = 10.20.1.12/24
  │ …

  db3/wg0.conf
  │ [Interface]
  │ …
  │ Address = 10.20.1.12/24
  │           ^^^^^^^^^^^^^
  │ …
`)
})

test('--format markdown prints the complete page', async () => {
  const { output } = await explain('mesh/duplicate-address', '--format', 'markdown')
  expect(output.match(/^#+ .*/gm)).toEqual(['# mesh/duplicate-address', ...headings.map(heading => `## ${heading}`)])
  expect(output).toContain('PersistentKeepalive = 25')
  expect(output).toContain('The rule does not report this configuration.')
})

test('"What it checks" has the description and the error messages', async () => {
  overrideRule('tokens/many-tokens', { description: 'Reports a test.', errorMessages: ['Too many: …'] })
  const { output } = await explain('tokens/many-tokens')
  expect(output).toMatch(/What it checks\n {2}Reports a test\.[\s\S]*│ Too many: …\n\nWhy it matters/)
})

test('text that matches nothing exits with 2', async () => {
  expect(await explain('the kettle is on fire')).toMatchObject({
    status: 2,
    output: '',
    errorOutput: expect.stringContaining('No rule id, title or error message matches'),
  })
  expect(await explain('seeds/too-fw')).toMatchObject({
    status: 2,
    errorOutput: expect.stringContaining('Did you mean "seeds/too-few"?'),
  })
})

describe('the search for an error message', () => {
  const rules = [
    { id: 'a/tokens', title: '', errorMessages: ['Cannot change the number of tokens from … to …'] },
    { id: 'a/name', title: '', errorMessages: ['Saved cluster name … != configured name …'] },
    { id: 'a/unavailable', title: '', errorMessages: ['…', 'UnavailableException'] },
    { id: 'a/silent', title: '' },
  ]
  test.each([
    ['ERROR [main] Cannot change the number of tokens from 256 to 16', ['a/tokens']],
    ['number of tokens', ['a/tokens']],
    ['number of tokens from 256', ['a/tokens']],
    ['cluster name prod != configured', ['a/name']],
    ['prod != configured name Test', ['a/name']],
    ['SAVED  cluster\nname', ['a/name']],
    ['Saved cluster name … != configured name …', ['a/name']],
    ['org.apache.cassandra.exceptions.UnavailableException: Cannot achieve', ['a/unavailable']],
    ['from here to there', []],
    ['Cannot change the partitioner of a node that already has data', []],
    [' ', []],
  ])('%j finds %j', (text, ids) => {
    expect(findRulesByError(text, rules).map(({ id }) => id)).toEqual(ids)
  })
})
