/** Tests that the files of a playbook run are either what Ansible writes, or unknown and listed as not analyzed. */
import { expect, test } from 'vitest'
import { inputLimits } from '../../../server/src/core/source/limits.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import {
  createProject,
  mainTasks,
  modeledProjects,
  summarizeProject,
} from '../../conformance/deployments/ansible/playbook-project.ts'
import { incompleteProjects, quietProjects } from '../../conformance/deployments/ansible/unmodeled-projects.ts'
import { readDeployments } from './deployment-case.ts'

test.each([...modeledProjects, ...quietProjects])('analyzes %s completely', (_, changes, tokens) => {
  expect(summarizeProject(createProject(changes))).toEqual({ tokens, notAnalyzed: [] })
})

test.each(incompleteProjects)('lists %s as not analyzed', (_, changes, tokens, location) => {
  expect(summarizeProject(createProject(changes))).toEqual({ tokens, notAnalyzed: [location] })
})

test('an edit from any project to the next gives the same result as reading it from scratch', () => {
  const workspace = createWorkspace()
  const describe = ({ deployments }: ReturnType<typeof workspace.snapshot>) =>
    deployments.map(({ nodes, notAnalyzed }) => [nodes.map(node => node.cassandraYaml?.text), notAnalyzed])
  let previous = createProject({})
  for (const [name, changes] of [...modeledProjects, ...quietProjects, ...incompleteProjects]) {
    const files = createProject(changes).map(
      file => previous.find(({ path, text }) => path === file.path && text === file.text) ?? file,
    )
    workspace.apply({ remove: previous.map(({ path }) => path), set: files })
    const fresh = createWorkspace()
    fresh.apply({ set: createProject(changes) })
    expect(describe(workspace.snapshot()), name).toEqual(describe(fresh.snapshot()))
    previous = files
  }
})

test.each(['utf-16', 'utf-8-bom'] as const)('an INI inventory in %s has no hosts, as in Ansible', encoding => {
  const workspace = createWorkspace()
  workspace.apply({ set: createProject({}).map(file => (file.path === 'hosts' ? { ...file, encoding } : file)) })
  const { nodes, findings } = workspace.snapshot()
  expect(nodes).toEqual([])
  expect(findings.filter(({ span }) => span.file.path === 'hosts')).toMatchObject([
    { headline: expect.stringContaining('UTF-16 or with a byte order mark') },
  ])
})

test('expands a range of 6,000 hosts', () => {
  const files = createProject({
    hosts: '[web]\nw[1:6000]\n[cassandra]\nw6000\n',
    'site.yml': '- hosts: w5999:cassandra\n  roles: [cassandra]\n',
  })
  expect(summarizeProject(files)).toEqual({ tokens: '16 16', notAnalyzed: [] })
})

const nestedGroups = Array.from({ length: 120 }, (_, i) => `[g${i}:children]\ng${i + 1}\n`).join('')
const nestedIncludes = Array.from({ length: 120 }, (_, i) => [
  `roles/cassandra/tasks/t${i}.yml`,
  `- import_tasks: t${i + 1}.yml\n`,
])

test.each([
  ['ansibleHosts', { hosts: '[cassandra]\ndb[1:999999999]\n' }],
  ['ansibleGroupDepth', { hosts: `${nestedGroups}[g120]\ndb1\n` }],
  ['ansibleIncludeDepth', { [mainTasks]: '- import_tasks: t0.yml\n', ...Object.fromEntries(nestedIncludes) }],
] as const)('stops at the limit %s', (limit, changes) => {
  expect(() => readDeployments(createProject(changes))).toThrow(inputLimits[limit].counted)
})
