/** Tests that the work on an Ansible repository depends on the tasks that can affect a node. */
import { expect, onTestFinished, test } from 'vitest'
import { inputLimits } from '../../../server/src/core/source/limits.ts'
import { analyze, repeat } from '../../limits/limit-fixtures.ts'
import { createProject, type ProjectFiles } from './playbook-project.ts'

function analyzeWithin(max: number, changes: ProjectFiles) {
  const before = inputLimits.ansibleWork.max
  Object.assign(inputLimits.ansibleWork, { max })
  onTestFinished(() => void Object.assign(inputLimits.ansibleWork, { max: before }))
  return analyze(Object.fromEntries(createProject(changes).map(({ path, text }) => [path, text])))
}

const facts = repeat(100, i => `- set_fact: { tokens: ${i} }\n`)
const withRoles = (roles: string) => ({
  'site.yml': `- hosts: cassandra\n  roles: [${roles}]\n`,
  'roles/app/tasks/main.yml': facts,
})

test('the roles after the last relevant one are not evaluated', () => {
  const { nodes, coverage } = analyzeWithin(50, withRoles('cassandra, app'))
  expect(nodes.map(({ name }) => name)).toEqual(['db1', 'db2'])
  expect(coverage.notAnalyzed).toEqual([])
})

test('the facts of an earlier role reach the nodes', () => {
  expect(analyzeWithin(1000, withRoles('app, cassandra')).renderedFiles[0]!.file.text).toContain('num_tokens: 99')
})

test('beyond the limit, the remaining inventories are listed and the others keep their nodes', () => {
  const inventories = { hosts: undefined, 'a/hosts': '[cassandra]\na1\n', 'b/hosts': '[cassandra]\nb[1:9]\n' }
  const { nodes, coverage } = analyzeWithin(400, { ...withRoles('app, cassandra'), ...inventories })
  expect(nodes.map(({ name }) => name)).toEqual(['a1'])
  expect(coverage.notAnalyzed).toMatchObject([{ file: 'b/hosts', reason: expect.stringContaining('was skipped') }])
})
