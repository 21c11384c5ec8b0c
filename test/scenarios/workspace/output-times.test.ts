/** Tests which saved output counts as the present, and what it replaces. */
import { utimesSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { analyse } from '../../../server/src/library/analyse.ts'
import { createRunningNodes, formatDescribeCluster, formatStatus } from '../../support/saved-outputs.ts'
import { createTempFolder } from '../../unit/entry/temp-folder.ts'
import { commitFiles, prodNodes, writeCluster } from './small-estate.ts'

const cluster = writeCluster('prod', 'orders', '10.1.0', 3)
const healthy = formatStatus(prodNodes)
  .replaceAll('  ?  ', '  100.0%  ')
  .replace(/^Note: .*/m, '')
const withFirstNode = (state: Parameters<typeof createRunningNodes>[0][number]) =>
  formatStatus(createRunningNodes([state, 'UN', 'UN']))
const gate = ['--lose', 'orders3', '--no-auth', '--fail-on-outage']

function setAge({ path }: { readonly path: string }, file: string, minutes: number): void {
  const time = new Date(Date.now() - minutes * 60_000)
  utimesSync(join(path, file), time, time)
}

test.each([
  [0, 0, 'Outage check passed'],
  [-1, 0, 'Outage check passed'],
  [90, 1, 'saved more than an hour ago'],
  [-90, 1, 'in the future'],
])('a named file that is %i minutes old gives status %i, in Git and outside', async (minutes, status, words) => {
  const repository = commitFiles(cluster)
  repository.write('status.txt', healthy)

  for (const folder of [repository, createTempFolder({ ...cluster, 'status.txt': healthy })]) {
    setAge(folder, 'status.txt', minutes)
    const result = await folder.foretell('simulate', 'status.txt', ...gate)
    expect(result.status).toBe(status)
    expect(result.output.replace(/\s+/g, ' ')).toContain(words)
  }
})

const squeeze = ({ output }: { readonly output: string }): string => output.replace(/\s+/g, ' ')

test('a fresh file opens the gate only if it is named, but restart batches take it anyway', async () => {
  const repository = commitFiles(cluster)
  repository.write('prod/status.txt', healthy)

  for (const path of [[], ['prod']])
    expect(squeeze(await repository.foretell('simulate', ...path, ...gate))).toMatch(
      /check failed.*only if you name it\. Save it again and name it.*\| foretell simulate -/,
    )
  expect(squeeze(await repository.foretell('resilience', '--no-auth'))).not.toContain('which nodes are up now')
})

test('a committed file is refused, even if it is named and saved again with equal text', async () => {
  const repository = commitFiles({ ...cluster, 'status.txt': healthy })
  repository.write('status.txt', healthy)

  expect(squeeze(await repository.foretell('simulate', 'status.txt', ...gate))).toMatch(
    /check failed.*Git shows it as committed and unchanged/,
  )
})

test("without Git, a named file must be newer than Git's index, and a checked-out neighbor does not count", async () => {
  const repository = commitFiles({ ...cluster, 'status.txt': healthy, 'march.txt': withFirstNode('DN') })
  vi.stubEnv('PATH', repository.path)
  onTestFinished(() => void vi.unstubAllEnvs())

  expect(squeeze(await repository.foretell('simulate', 'status.txt', ...gate))).toContain("not newer than Git's index")
  setAge(repository, 'status.txt', -0.1)
  expect(await repository.foretell('simulate', 'status.txt', ...gate)).toMatchObject({ status: 0 })
})

test.each([
  ['DN', 0, 1],
  ['DN', 11, 1],
  ['UL', 0, 1],
  ['UJ', 11, 1],
  ['UN', 0, 0],
  ['DN', 13, 0],
] as const)(
  'beside a named file of 10 minutes, a node that was %s %i minutes ago gives status %i',
  async (state, minutes, status) => {
    const files = { 'views/one.txt': healthy, 'views/two.txt': withFirstNode(state) }
    const repositories = [commitFiles(cluster), commitFiles({ ...cluster, '.gitignore': 'views/\n' })]
    for (const repository of repositories)
      for (const [path, text] of Object.entries(files)) repository.write(path, text)

    for (const folder of [...repositories, createTempFolder({ ...cluster, ...files })]) {
      setAge(folder, 'views/one.txt', 10)
      setAge(folder, 'views/two.txt', minutes)
      expect(await folder.foretell('simulate', 'views/one.txt', ...gate)).toMatchObject({ status })
    }
  },
)

test('a file that was just saved is newer than an old one that is named', async () => {
  const repository = commitFiles({ ...cluster, 'march.txt': healthy })
  repository.write('now.txt', withFirstNode('DN'))

  expect(squeeze(await repository.foretell('simulate', 'march.txt', '--lose', 'orders3'))).toMatch(/FAIL.*orders1/)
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

  expect(await repository.foretell('simulate', 'now.txt', ...gate)).toMatchObject({ status: 0 })
  expect((await repository.foretell('simulate', '--lose', 'orders3', '--no-auth')).output).toMatch(/^OK /)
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

  expect(await repository.foretell('simulate', 'b.txt', ...gate)).toMatchObject({ status })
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
