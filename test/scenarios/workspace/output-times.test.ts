/** Tests which saved output counts as the present, and what it replaces. */
import { utimesSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { analyse } from '../../../server/src/library/analyse.ts'
import { createRunningNodes, formatDescribeCluster, formatStatus } from '../../support/saved-outputs.ts'
import { createTempFolder } from '../../unit/entry/temp-folder.ts'
import { commitFiles, prodNodes, writeCluster } from './small-estate.ts'

const cluster = writeCluster('prod', 'orders', '10.1.0', 3)
const healthy = formatStatus(prodNodes)
  .replaceAll('  ?  ', '  100.0%  ')
  .replace(/^Note: .*/m, '')
const gate = ['--lose', 'orders3', '--no-auth', '--fail-on-outage']

function setAge({ path }: { readonly path: string }, file: string, minutes: number): void {
  const time = new Date(Date.now() - minutes * 60_000)
  utimesSync(join(path, file), time, time)
}

test.each([
  [0, 0, 'Outage check passed'],
  [90, 1, 'saved more than an hour ago'],
  [-90, 1, 'in the future'],
])('a new file that is %i minutes old gives status %i, in Git and outside', async (minutes, status, words) => {
  const repository = commitFiles(cluster)
  repository.write('status.txt', healthy)

  for (const folder of [repository, createTempFolder({ ...cluster, 'status.txt': healthy })]) {
    setAge(folder, 'status.txt', minutes)
    const result = await folder.foretell('simulate', ...gate)
    expect(result.status).toBe(status)
    expect(result.output.replace(/\s+/g, ' ')).toContain(words)
  }
})

test('committed output opens the gate only if it is named', async () => {
  const { foretell } = commitFiles({ ...cluster, 'status.txt': healthy })
  const { status, output } = await foretell('simulate', ...gate)

  expect(status).toBe(1)
  expect(output.replace(/\s+/g, ' ')).toMatch(/Git does not see it as new or modified.*\| foretell simulate -/)
  expect(await foretell('simulate', 'status.txt', ...gate)).toMatchObject({ status: 0 })
})

test('the library passes the gate only on its captures', () => {
  const files = Object.entries({ ...cluster, 'status.txt': healthy }).map(([path, text]) => ({ path, text }))
  const passes = (captures: string[]) =>
    analyse(files, { captures }).simulate({ lose: ['orders3'], noAuth: true, failOnOutage: true }).gate?.passed

  expect([passes([]), passes(['status.txt'])]).toEqual([false, true])
})

test.each([
  ['a node that was down', createRunningNodes(['DN', 'UN', 'UN'])],
  ['a node that has left', createRunningNodes(['UN', 'UN', 'UN', 'UN'])],
  ['a cluster that was built again', createRunningNodes(['DN', 'UN', 'UN'], 3, 'b')],
])('fresh output under another name replaces %s', async (_, oldNodes) => {
  const old = formatStatus(oldNodes) + formatDescribeCluster(oldNodes, { shop: 'dc1=3' })
  const repository = commitFiles({ ...cluster, 'ops/march.txt': old })
  repository.write('now.txt', healthy)

  for (const path of [[], ['now.txt']])
    expect(await repository.foretell('simulate', ...path, ...gate)).toMatchObject({ status: 0 })
})

test('a keyspace that only older output has stays, until fresh output lists all keyspaces', async () => {
  const repository = commitFiles({
    ...cluster,
    'describe.txt': formatDescribeCluster(prodNodes, { shop: 'dc1=3', archive: 'dc1=1' }),
  })
  const simulate = async () => (await repository.foretell('simulate', 'now.txt', ...gate)).output

  repository.write('now.txt', healthy)
  expect(await simulate()).toContain('keyspace archive')
  repository.write('now.txt', healthy + formatDescribeCluster(prodNodes, { shop: 'dc1=3' }))
  expect(await simulate()).toContain('Outage check passed')
})

test.each([
  [1, 1],
  [10, 0],
])('a node that was down %i minutes before another file was saved gives status %i', async (minutes, status) => {
  const repository = commitFiles(cluster)
  repository.write('a.txt', formatStatus(createRunningNodes(['DN', 'UN', 'UN'])))
  repository.write('b.txt', healthy)
  setAge(repository, 'a.txt', minutes)

  expect(await repository.foretell('simulate', ...gate)).toMatchObject({ status })
})

test('two outputs of one moment with different members are a finding, and neither is to be deleted', async () => {
  const repository = commitFiles(cluster)
  repository.write('a.txt', healthy)
  repository.write('b.txt', formatStatus(prodNodes.slice(0, 2)))
  const { output } = await repository.foretell('check', '--select', 'live')

  expect(output).toContain('live/views-differ: Node orders3 is in a.txt, but not in b.txt')
  expect(output).not.toMatch(/delete/i)
  expect(await repository.foretell('simulate', ...gate)).toMatchObject({ status: 1 })
})
