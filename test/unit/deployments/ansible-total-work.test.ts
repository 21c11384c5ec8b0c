/** Tests that the work on an Ansible repository depends on the tasks that can affect a node. */
import { expect, onTestFinished, test } from 'vitest'
import { type InputLimit, inputLimits } from '../../../server/src/core/source/limits.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { createProject, type ProjectFiles } from '../../conformance/deployments/ansible/playbook-project.ts'
import { analyze, repeat } from '../../scenarios/limits/limit-fixtures.ts'

function lowerLimit(limit: InputLimit, max: number): void {
  const before = limit.max
  Object.assign(limit, { max })
  onTestFinished(() => void Object.assign(limit, { max: before }))
}

function analyzeWithin(max: number, changes: ProjectFiles) {
  lowerLimit(inputLimits.ansibleWork, max)
  return analyze(Object.fromEntries(createProject(changes).map(({ path, text }) => [path, text])))
}

const increment = '- set_fact: { tokens: "{{ tokens + 1 }}" }\n'
const withRoles = (roles: string, facts = increment.repeat(100)) => ({
  'site.yml': `- hosts: cassandra\n  roles: [${roles}]\n`,
  'roles/app/tasks/main.yml': facts,
})

test('the roles after the last relevant one are not evaluated', () => {
  const { nodes, coverage } = analyzeWithin(50, withRoles('cassandra, app'))
  expect(nodes.map(({ name }) => name)).toEqual(['db1', 'db2'])
  expect(coverage.notAnalyzed).toEqual([])
})

test('a fact that nothing reads is not evaluated', () => {
  const facts = repeat(100, i => `- set_fact: { other${i}: 1 }\n`)
  const { nodes, coverage } = analyzeWithin(50, withRoles('app, cassandra', facts))
  expect(nodes.map(({ name }) => name)).toEqual(['db1', 'db2'])
  expect(coverage.notAnalyzed).toEqual([])
})

test('a long chain of facts of an earlier role reaches the nodes', () => {
  const { renderedFiles } = analyzeWithin(10_000, withRoles('app, cassandra', increment.repeat(1000)))
  expect(renderedFiles[0]!.file.text).toContain('num_tokens: 1016')
})

test('a fact sees the variables of its own task, not those of the task that reads it', () => {
  const facts = `- set_fact: { base: 2 }
- set_fact: { tokens: "{{ base * factor }}" }
  vars: { factor: 4 }
- set_fact: { base: 100, factor: 100 }
- set_fact: { tokens: 1 }
  when: site == 'west'
`
  const texts = analyzeWithin(1000, withRoles('app, cassandra', facts)).renderedFiles.map(({ file }) => file.text)
  expect(texts.flatMap(text => text.match(/num_tokens: .*/) ?? [])).toEqual(['num_tokens: 8', 'num_tokens: 1'])
})

test('beyond the limit, the remaining inventories are listed and the others keep their nodes', () => {
  const inventories = { hosts: undefined, 'a/hosts': '[cassandra]\na1\n', 'b/hosts': '[cassandra]\nb[1:9]\n' }
  const { nodes, coverage } = analyzeWithin(400, { ...withRoles('app, cassandra'), ...inventories })
  expect(nodes.map(({ name }) => name)).toEqual(['a1'])
  expect(coverage.notAnalyzed).toMatchObject([{ file: 'b/hosts', reason: expect.stringContaining('was skipped') }])
})

test('a skipped inventory stays listed beside one with a syntax error', () => {
  const inventories = { hosts: '[cassandra]\nb[1:9]\n', 'other/hosts': '[cassandra\na1\n' }
  const { coverage } = analyzeWithin(400, { ...withRoles('app, cassandra'), ...inventories })
  expect(coverage.notAnalyzed).toContainEqual(
    expect.objectContaining({ file: 'hosts', reason: expect.stringContaining('was skipped') }),
  )
})

test('the steps of all runs count toward one limit, whether they come from the cache or not', () => {
  // The probe and each host take about 1,500 steps.
  lowerLimit(inputLimits.ansibleEvaluationSteps, 5200)
  const counting = 'cluster_name: shop\n{% for i in range(500) %}{% if i %}{% endif %}{% endfor %}\n'
  const first = { path: 'a/hosts', text: '[cassandra]\na1\n' }
  const files = createProject({
    hosts: undefined,
    'b/hosts': '[cassandra]\nb1\n',
    'c/hosts': '[cassandra]\nc1\n',
    'roles/cassandra/templates/cassandra.yaml.j2': counting,
  })
  const workspace = createWorkspace()
  workspace.apply({ set: files })
  expect(workspace.snapshot().nodes.map(({ name }) => name)).toEqual(['b1', 'c1'])

  workspace.apply({ set: [first] })
  const fresh = analyze(Object.fromEntries([...files, first].map(({ path, text }) => [path, text])))
  expect(fresh.coverage.notAnalyzed).toMatchObject([{ file: 'c/hosts', reason: expect.stringContaining('Jinja') }])
  expect(workspace.snapshot().coverage).toEqual(fresh.coverage)
})
