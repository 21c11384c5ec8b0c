/** A cluster with a node that will not start again is never simply OK. */

import { expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { buildClusterTree } from '../../../server/src/lsp/commands/cluster-tree-handler.ts'
import { buildSnapshot } from '../../support/check.ts'
import { type Files, open, toFixture } from '../../support/cluster-layouts.ts'
import { parseFixture } from '../../support/fixture.ts'
import { deployWithAnsible, design, hostFolders, oneHost, run, statedAddresses } from './workspaces.ts'

const append = (files: Files, path: string, line: string): Files => ({ ...files, [path]: `${files[path]}${line}\n` })
const getScorecardItem = (files: Files) =>
  runToCompletion(buildClusterTree(buildSnapshot(parseFixture(toFixture(files))), path => path)).clusters[0]!
    .children[0]!

const workspaces: [string, Files, readonly string[]][] = [
  ['a folder for each host', append(hostFolders, 'turku-db2/cassandra.yaml', 'num_tokns: 16'), ['turku-db2']],
  [
    'a template of Ansible',
    deployWithAnsible(design.seeds, undefined, "{% if row != 'row1' %}\nconcurrent_reads: many\n{% endif %}"),
    ['turku-db2', 'turku-db3'],
  ],
  [
    'one host and foretell.yaml',
    append({ ...oneHost, ...statedAddresses }, 'etc/cassandra/cassandra.yaml', 'num_tokns: 16'),
    ['10.7.0.1'],
  ],
]

test.each(workspaces)('%s', async (_, files, nodes) => {
  const [cluster] = open(files).resilience().clusters
  expect(cluster!.restartErrors!.flatMap(error => error.nodes)).toEqual(nodes)
  expect(cluster!.scorecard[0]).toMatchObject({ failure: 'node', result: 'ok' })
  expect(cluster!.restartBatches.flat()).toHaveLength(3 - nodes.length)
  expect(cluster!.restartBatches.flat()).not.toContain(nodes[0])

  const text = await run('resilience', files)
  expect(text).toMatch(/WARN Nodes? \S+( and \S+)? will not start again/)
  expect(text).toContain('Do not begin a rolling restart')

  const item = getScorecardItem(files)
  expect(item).toMatchObject({ result: 'ok', hasWarning: true })
  expect(item.name).toContain('will not start again')
})

test('a healthy cluster has no warning', async () => {
  expect(open(hostFolders).resilience().clusters[0]).not.toHaveProperty('restartErrors')
  expect(await run('resilience', hostFolders)).not.toContain('will not')
  expect(getScorecardItem(hostFolders)).not.toHaveProperty('hasWarning')
})
