/** Tests a client that leaves its datacenter to the driver, a renamed rule, a new patch release and a secret's name. */
import { expect, test } from 'vitest'
import { readFolder } from '../../support/read-corpus.ts'
import { runCommand } from '../../unit/cli/run-command.ts'

const sample = readFolder('samples/two-datacenters').map(({ path, text }) => [path, text] as const)
const run = (command: string, files: Record<string, string>, others = sample.slice(0, 0)) =>
  runCommand(command.split(' '), [...others, ...Object.entries(files)])

test.each([
  ['', true],
  [", load_balancing_policy=DCAwareRoundRobinPolicy('amsterdam')", false],
])('with "%s", the datacenter of a client is in doubt: %s', async (policy, isInDoubt) => {
  const client = `from cassandra.cluster import Cluster\nCluster(['10.20.1.11', '10.20.2.11']${policy}).connect('shop')\n`
  const ask = async (command: string) => (await run(command, { 'app/store.py': client }, sample)).output

  expect((await ask('check')).includes('client/remote-coordinators')).toBe(isInDoubt)
  for (const lost of ['dc:frankfurt', 'link:amsterdam/frankfurt'])
    expect(/sets\s+no\s+local\s+datacenter/.test(await ask(`simulate --lose ${lost}`))).toBe(isInDoubt)
  expect(await ask('simulate --lose db1')).toMatch(/^OK /)
})

const rejected = 'CREATE TABLE shop.carts (id int PRIMARY KEY) WITH compacton = {};\n'

test.each([
  ['repair', 1],
  ['cql', 0],
  ['repair/removed-table-option', 0],
])('--ignore %s gives status %i for a rejected table option', async (selector, status) => {
  expect(await run(`check --ignore ${selector}`, { 'schema.cql': rejected })).toMatchObject({ status })
})

test.each([
  { 'schema.cql': `-- foretell: ignore repair/removed-table-option kept\n${rejected}` },
  { 'foretell.yaml': 'rules: { repair/removed-table-option: off }\n' },
  { 'foretell.yaml': 'rules: { repair: off }\n' },
  { 'foretell.yaml': 'suppress: [{ rule: repair/removed-table-option, reason: kept }]\n' },
])('what was stored under the former id keeps its effect: %j', async files => {
  expect(await run('check --fail-on warning', { 'schema.cql': rejected, ...files })).toMatchObject({ status: 0 })
})

test('a license key is a secret', async () => {
  const options = (key: string) => `-Xmx8G\n-Dmonitor.license_key=${key}\n`
  const files = { 'old/jvm-server.options': options('first-key'), 'new/jvm-server.options': options('second-key') }
  const { output } = await run('diff new --base old --format json', files)

  expect(output).toContain('license_key')
  expect(output).not.toMatch(/first-key|second-key/)
})
