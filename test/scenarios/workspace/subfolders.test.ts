/** Tests that a command gives the same answer wherever in a repository it runs. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import type { NodesReport } from '../../../server/src/core/reports/nodes/nodes-report.ts'
import { createTempFolder } from '../../unit/entry/temp-folder.ts'
import { commitFiles, estate, writeCluster } from './small-estate.ts'

function listClusters(output: string) {
  const { clusters }: NodesReport = JSON.parse(output.slice(output.indexOf('{')))
  return clusters.map(({ cluster, nodes }) => `${cluster} ${nodes.length}`)
}

describe.each([
  ['with a foretell.yaml', { 'foretell.yaml': 'cassandra: "5.0"\n' }],
  ['without one', {}],
])('%s', (_, config) => {
  test('a folder selects whole clusters', async () => {
    const { foretell, foretellIn } = commitFiles({ ...estate, ...config, 'docs/notes.md': 'Notes\n' })
    const ask = async (folder: string, ...path: string[]) =>
      listClusters((await foretellIn(folder, 'nodes', ...path, '--format', 'json')).output)

    expect(await ask('prod/hosts/orders2')).toEqual(['orders 3'])
    expect(await ask('.', 'lab/cql')).toEqual(['trial 3'])
    expect((await ask('docs')).sort()).toEqual(['orders 3', 'trial 3'])
    expect((await foretell('simulate', 'docs')).output).toContain('No Cassandra cluster was found')
  })

  test('the schema beside the folder counts, and one line says so', async () => {
    const { foretellIn } = commitFiles({ ...estate, ...config })
    const { output } = await foretellIn('prod/hosts', 'simulate', '--lose', 'orders3')

    expect(output).toMatch(/^foretell: All of \.\.\/\.\. is the workspace\.\nFAIL /)
    expect((await foretellIn('.', 'simulate', '--lose', 'orders3')).output).not.toContain('The workspace')
  })

  test('diff compares the whole cluster, and no other', async () => {
    const repository = commitFiles({ ...estate, ...config })
    repository.replace(/orders3\/cassandra\.yaml/, 'storage_port: 7000', 'storage_port: 7100')
    repository.replace(/trial1\/cassandra\.yaml/, 'commitlog_sync:', 'concurent_reads: 8\ncommitlog_sync:')
    const { status, output } = await repository.foretellIn('prod/hosts/orders1', 'diff')

    expect(status).toBe(1)
    expect(output).toContain('../orders3/cassandra.yaml:8')
    expect(output).not.toContain('trial')
  })
})

test('a new host selects its cluster, of which the base has no file there', async () => {
  const repository = commitFiles(estate)
  for (const name of ['cassandra.yaml', 'cassandra-rackdc.properties'])
    repository.write(
      `prod/hosts/orders4/${name}`,
      repository.read(`prod/hosts/orders3/${name}`).replaceAll('address: 10.1.0.3', 'address: 10.1.0.4'),
    )
  const { output } = await repository.foretellIn('prod/hosts/orders4', 'diff', '--format', 'json')

  expect(JSON.parse(output.slice(output.indexOf('{'))).changes).toMatchObject([{ kind: 'node-added', key: 'orders4' }])
})

test('what was not analyzed is left out only if it is of another cluster', async () => {
  const { foretell } = commitFiles({
    ...estate,
    'lab/hosts/trial1/cassandra-rackdc.properties': '$ANSIBLE_VAULT;1.1;AES256\n6162\n',
    'tools/start.sh': 'docker run -d -e CASSANDRA_SEEDS=10.1.0.1 cassandra:5.0\n',
  })
  const { output } = await foretell('check', 'prod')

  expect(output).toContain('tools/start.sh')
  expect(output).not.toContain('trial1')
})

test('--write refuses a step with edits outside the folder, and says where to run it', async () => {
  const repository = commitFiles(estate)
  const command = ['plan', 'change-seeds', '--to', '10.1.0.2,10.1.0.3', '--write']
  const { status, output } = await repository.foretellIn('prod/hosts/orders1', ...command)

  expect(status).toBe(2)
  expect(output).toContain('so run the command in ../../..')
  expect(repository.git('status', '--porcelain')).toBe('')
})

test('init does not cut a cluster off from its files above', async () => {
  const { foretellIn } = commitFiles(estate)

  expect(await foretellIn('prod/hosts', 'init', '--write')).toMatchObject({ status: 2 })
  expect(await foretellIn('prod', 'init', '--write')).toMatchObject({ status: 0 })
})

test('only a folder with whole clusters gets the advice to exclude it', async () => {
  const { foretellIn } = commitFiles({ ...estate, 'foretell.yaml': 'cassandra: "4.1"\n' })

  expect((await foretellIn('prod', 'nodes')).output).toContain('list it under `exclude`')
  expect((await foretellIn('prod/hosts', 'nodes')).output).not.toContain('exclude')
})

test('an excluded folder is a workspace of its own, from the folder that the pattern matches', async () => {
  const { foretell, foretellIn } = commitFiles({
    ...writeCluster('demos/one', 'orders', '10.1.0', 3),
    ...writeCluster('demos/two', 'orders', '10.1.0', 2),
    'foretell.yaml': 'exclude: [demos/*]\n',
  })

  expect(listClusters((await foretell('nodes', 'demos/one', '--format', 'json')).output)).toEqual(['orders 3'])
  expect((await foretellIn('demos/two/hosts', 'simulate', '--lose', 'orders3')).output).toContain('FAIL ')
  expect((await foretellIn('demos/two/hosts', 'diff')).output).toContain('No changes to cluster configuration.')
})

test('a named folder that Git ignores joins the workspace, and is no edit', async () => {
  const { foretell } = commitFiles({ ...writeCluster('prod', 'orders', '10.1.0', 2), '.gitignore': 'hosts/\n' })

  expect((await foretell('simulate', 'prod/hosts', '--lose', 'orders3')).output).toContain('FAIL ')
  expect((await foretell('diff', 'prod/hosts')).output).toContain('No changes in the files that could be compared.')
})

test('a baseline that was written for the folder alone still covers its findings, and no others', async () => {
  const script = 'CREATE TABLE shop.notes (id uuid PRIMARY KEY) WITH compacton = {};\n'
  const alone = createTempFolder({ 'notes.cql': script })
  await alone.foretell('check', '--baseline', 'known.json', '--update-baseline')
  const baseline = readFileSync(join(alone.path, 'known.json'), 'utf8')

  const repository = commitFiles({ ...estate, 'prod/cql/notes.cql': script, 'prod/cql/known.json': baseline })
  const check = () => repository.foretellIn('prod/cql', 'check', '--baseline', 'known.json', '--select', 'cql')
  expect(await check()).toMatchObject({ status: 0 })

  repository.write('prod/cql/notes.cql', script + script.replace('notes', 'memos'))
  expect(await check()).toMatchObject({ status: 1 })
})
