/** Tests that the work on an Ansible repository depends on the tasks that can affect a node. */
import { expect, onTestFinished, test } from 'vitest'
import { inputLimits } from '../../../server/src/core/source/limits.ts'
import { createProject, type ProjectFiles } from '../../conformance/deployments/ansible/playbook-project.ts'
import { analyze, repeat } from '../../scenarios/limits/limit-fixtures.ts'

function analyzeWithin(max: number, changes: ProjectFiles) {
  const before = inputLimits.ansibleWork.max
  Object.assign(inputLimits.ansibleWork, { max })
  onTestFinished(() => void Object.assign(inputLimits.ansibleWork, { max: before }))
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
