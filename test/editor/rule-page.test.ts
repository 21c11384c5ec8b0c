/** Pages of rules are for people: what only tests read is not on them. */
import { expect, test } from 'vitest'
import { exampleMarkdown } from '../../server/src/core/help/rule-example.ts'
import { rulePage } from '../../server/src/core/help/rule-page.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'

test('the notation of fixtures is on no page', () => {
  const internal = /^\s*(?:#- |#\s*\^)|\$0|undefined/m
  expect(allRules.filter(rule => internal.test(rulePage(rule))).map(({ id }) => id)).toEqual([])
})

test('an example tells what is given, then each file under its path', () => {
  const fixture = `#- cassandra: 4.1
#- cluster: 2x3
#- dc1/db1/wg0.conf
[Interface]
MTU = 9000
#     ^^^^ warning[mtu/above-underlay]
#- edit
#- removed: dc1/db2
`
  expect(exampleMarkdown(fixture)).toBe(`A healthy cluster of 2 datacenters with 3 nodes each, Cassandra 4.1, with:

\`dc1/db1/wg0.conf\`

\`\`\`ini
[Interface]
MTU = 9000
\`\`\`

Then changed:

\`dc1/db2\` is removed.`)
})
