/** Tests the documentation pages of rules, which must not show notation that is only meant for tests. */
import { expect, test } from 'vitest'
import { renderBlocks } from '../../../server/src/core/help/page-blocks.ts'
import { buildRuleExample } from '../../../server/src/core/help/rule-example.ts'
import { renderRulePage } from '../../../server/src/core/help/rule-page.ts'
import { allRules } from '../../../server/src/core/rules/all-rules.ts'

const renderExample = (fixture: string) => renderBlocks(buildRuleExample(fixture, 'a/b'))

test('no page contains fixture notation', () => {
  const fixtureSyntaxPattern = /^\s*(?:#- |#\s*\^)|\$0|undefined|\(patch/m
  const render = (rule: (typeof allRules)[number]) =>
    rule.id === 'deploy/undefined-variable' ? renderRulePage(rule).replaceAll('undefined', '') : renderRulePage(rule)
  expect(allRules.filter(rule => fixtureSyntaxPattern.test(render(rule))).map(({ id }) => id)).toEqual([])
})

test('an example describes the setup, then shows each file under its path', () => {
  const fixture = `#- cassandra: 4.1
#- cluster: 2x3
#- dc1/db1/wg0.conf
[Interface]
MTU = 9000
#     ^^^^ warning[mtu/above-underlay]
#- edit
#- removed: dc1/db2
`
  expect(renderExample(fixture)).toBe(`A healthy cluster of 2 datacenters with 3 nodes each, Cassandra 4.1, with:

\`dc1/db1/wg0.conf\`

\`\`\`ini
[Interface]
MTU = 9000
\`\`\`

After the edit:

\`dc1/db2\` is removed.`)
})

test('a patch is shown as an excerpt, and a mesh is described in words', () => {
  const fixture = `
#- cluster: 1x2
#- mesh: 2
#- dc1/*/cassandra.yaml (patch, without rpc_address)
rpc_interface: wg0
#^^^... info[a/b]
#- edit
#- dc1/db1/cassandra.yaml (patch, without num_tokens)
`
  expect(renderExample(fixture)).toBe(`A healthy cluster of 2 nodes, connected by a full WireGuard mesh, with:

\`dc1/*/cassandra.yaml\` (excerpt; \`rpc_address\` is not set)

\`\`\`yaml
rpc_interface: wg0
\`\`\`

After the edit:

\`num_tokens\` is removed from \`dc1/db1/cassandra.yaml\`.`)
})
