/**
 * Tests the limits on inputs that expand exponentially or cause quadratic work. No duration is asserted: without the
 * limits, most of these inputs take minutes or exhaust memory.
 */

import { expect, test } from 'vitest'
import { formatMessage, listFixes } from '../../../server/src/core/findings/finding.ts'
import { inputLimits } from '../../../server/src/core/source/limits.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { runCommand } from '../cli/run-command.ts'

type Files = Readonly<Record<string, string>>

function analyze(files: Files) {
  const workspace = createWorkspace()
  workspace.apply({ set: Object.entries(files).map(([path, text]) => ({ path, text })) })
  return workspace.snapshot()
}

const repeatLines = (count: number, line: (i: number) => string) =>
  Array.from({ length: count }, (_, i) => line(i)).join('')
/** Generates a chain of anchors that doubles at each step, with as many aliases as SnakeYAML accepts. */
const createAliasChain = (first: string, next: (alias: string) => string, key = (i: number) => `x${i}:`) =>
  repeatLines(25, i => `${key(i)} &a${i} ${i === 0 ? first : next(`*a${i - 1}`)}\n`)
const nestedAliases = createAliasChain('{ a: 1 }', alias => `{ l: ${alias}, r: ${alias} }`)

const settings = 'cluster_name: shop\nlisten_address: 10.0.0.1\nnum_tokens: 16\n'
const compose = (datacenter: string) =>
  `services:\n  db:\n    image: cassandra:5.0\n    environment:\n      CASSANDRA_DC: "${datacenter}"\n`
const ansible = { 'hosts.yml': 'cassandra:\n  hosts:\n    db1:\n', 'templates/cassandra.yaml.j2': settings }
const pod = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  replicas: 1
  template:
    spec:
      containers:
      - name: db
        image: cassandra:5.0
        env:
        - { name: A, value: x }
`
const overlays = Array.from({ length: 8 }, (_, i) => [
  `k${i}/kustomization.yaml`,
  `resources: [${`../k${i + 1},`.repeat(20)}]`,
])

test.each<[string, Files]>([
  ['aliases in cassandra.yaml', { 'cassandra.yaml': `${settings}${nestedAliases}audit_logging_options: *a24\n` }],
  ['aliases in foretell.yaml', { 'cassandra.yaml': settings, 'foretell.yaml': nestedAliases }],
  [
    'aliases in an inventory',
    {
      ...ansible,
      'hosts.yml': ansible['hosts.yml'] + createAliasChain('{}', alias => `{ children: { l: ${alias}, r: ${alias} } }`),
    },
  ],
])('%s exceed a limit', (_, files) => {
  const { findings, coverage, failedRules } = analyze(files)
  expect(findings.map(finding => formatMessage(finding)).join()).toContain(inputLimits.yamlAliasExpansion.counted)
  expect(coverage.complete).toBe(false)
  // These would be logged as bugs in Foretell.
  expect(failedRules).toEqual([])
})

test.each<[string, Files]>([
  [
    'aliases in a playbook',
    {
      ...ansible,
      'site.yml': `- hosts: all\n  tasks:\n${createAliasChain(
        '{ debug: x }',
        alias => `{ block: [${alias}, ${alias}] }`,
        () => '  -',
      )}`,
    },
  ],
  ['variables of .env', { '.env': `A=x\n${'A=$A$A\n'.repeat(40)}`, 'compose.yaml': compose('$A') }],
  ['a long variable many times', { '.env': `A=${'x'.repeat(30_000)}`, 'compose.yaml': compose('$A'.repeat(30_000)) }],
  ['many variables', { '.env': repeatLines(50_000, i => `A${i}=1\n`), 'compose.yaml': compose('$A1') }],
  ['defaults that never close', { 'compose.yaml': compose('${a:-'.repeat(150_000)) }],
  [
    'variables of a Dockerfile',
    {
      Dockerfile: `FROM cassandra:5.0\nENV A=x\n${'ENV A=$A$A\n'.repeat(40)}`,
      'compose.yaml': 'services:\n  cassandra:\n    build: .\n',
    },
  ],
  ['variables of a pod', { 'db.yaml': pod + '        - { name: A, value: "$(A)$(A)" }\n'.repeat(40) }],
  [
    'overlays of overlays',
    { ...Object.fromEntries(overlays), 'k8/kustomization.yaml': 'resources: [db.yaml]', 'k8/db.yaml': pod },
  ],
  [
    'one line of unknown keys',
    { 'cassandra.yaml': `${settings}audit_logging_options: { ${repeatLines(60_000, i => `k${i}: 1, `)}}` },
  ],
])('%s', (_, files) => {
  const snapshot = analyze(files)
  for (const finding of snapshot.findings) listFixes(finding)
  expect([...snapshot.failedRules, ...snapshot.failedFixes]).toEqual([])
  expect(snapshot.nodes).toHaveLength(1)
})

test('hundreds of services can share one large block', () => {
  const shared = `x-node: &node\n  image: cassandra:5.0\n  labels:\n${repeatLines(50, i => `    label${i}: x\n`)}`
  expect(
    analyze({ 'compose.yaml': `${shared}services:\n${repeatLines(200, i => `  db${i}:\n    <<: *node\n`)}` }).nodes,
  ).toHaveLength(200)
})

test('too many nodes are reported, and the check does not pass', async () => {
  const services = repeatLines(5000, i => `  db${i}: { image: cassandra, scale: 200 }\n`)
  const { output, errorOutput, status } = await runCommand(
    ['check', '--format', 'concise', '.'],
    [['compose.yaml', `services:\n${services}`]],
  )
  expect(output).toMatch(/compose.yaml:52:36: .* more than 10,000 declared nodes/)
  expect(output + errorOutput).not.toMatch(/nothing/i)
  expect(status).toBe(2)
})
