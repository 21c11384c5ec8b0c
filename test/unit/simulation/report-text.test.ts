/**
 * Tests the layout of the `simulate` and `resilience` output: order, labels, merged rows, and reasons that agree with
 * their verdicts.
 */
import { expect, test } from 'vitest'
import { exampleMesh } from '../../support/example-mesh.ts'
import { parseFixture } from '../../support/fixture.ts'
import { readFolder } from '../../support/read-corpus.ts'
import { createCluster, createKeyspace, runText, simulate } from './simulation-fixtures.ts'

const twoKeyspaces = {
  ...createCluster({ east: 'abc' }),
  'schema.cql': createKeyspace('payments', { east: 3 }) + createKeyspace('sessions', { east: 2 }),
}

test('failures come first, and a percentage counts unavailable data', async () => {
  const lines = (await runText(twoKeyspaces, 'simulate --lose east1')).split('\n')
  expect(lines[0]).toMatch(/^FAIL {2}With node east1 down, .* keyspace sessions fails for about 67 % of the data/)
  expect(lines.find(line => line.startsWith('Keyspace'))).toBe('Keyspace sessions (RF east: 2), worst case')
  expect(lines.slice(1).filter(line => line.includes('%') && !/fails for .* % of the data/.test(line))).toEqual([])
})

test('keyspaces with different replication never share numbers or an explanation', async () => {
  const output = await runText(twoKeyspaces, 'simulate --verbose')
  expect(output).toContain('on keyspaces payments and sessions works')
  expect(output).toContain('Keyspace payments (RF east: 3)')
})

test.each([
  ['simulate', ['LOCAL_ONE', 'TWO *', 'LOCAL_QUORUM', 'QUORUM', 'ALL']],
  ['resilience', ['TWO *']],
])('%s shows the consistency levels %j, and --verbose shows all', async (command, levels) => {
  const files = {
    ...twoKeyspaces,
    'foretell.yaml': 'workloads:\n  - { keyspace: payments, read: TWO, clients: [east] }\n',
  }
  const listLevels = async (options: string) =>
    (await runText(files, `${command} --keyspace payments${options}`)).match(/(?<=^ {2})[A-Z_]{3,}( \(\w+\))?( \*)?/gm)
  expect(await listLevels('')).toEqual(levels)
  expect(await listLevels(' --verbose')).toEqual(expect.arrayContaining(['ANY (writes)', 'ONE', 'THREE', 'SERIAL']))
})

const meshFiles = Object.fromEntries(parseFixture(exampleMesh(4, {}, true)).files.map(({ path, text }) => [path, text]))

test('rows that differ for one consistency level are labeled as reads and writes', async () => {
  const sample = Object.fromEntries(readFolder('samples/two-datacenters').map(({ path, text }) => [path, text]))
  const output = await runText(sample, 'resilience --level QUORUM --verbose')
  expect(output).toMatch(
    /QUORUM \(reads\) \* +any 1 +any 1 +fails +any 1 .*\n +QUORUM \(writes\) \* +any 1 +any 1 +fails +none /,
  )
})

test.each(['counter', 'scan', 'batch', 'write'])(
  'the reason of a %s outcome agrees with its verdict',
  async operation => {
    const files: Record<string, string> = { ...meshFiles, 'schema.cql': createKeyspace('shop', { dc1: 2 }) }
    for (const [index, path] of Object.keys(files)
      .filter(path => path.endsWith('cassandra.yaml'))
      .entries())
      files[path] = `${files[path]!.replace(/num_tokens.*\n/, '')}initial_token: ${index}000000000000000000\n`
    const seenVerdicts = new Set<string>()
    for (const tunnels of ['db1/db2', 'db1/db2 db3/db4', 'db1/db3 db2/db4']) {
      const { outcomes } = await simulate(
        files,
        `${tunnels.replace(/\S+/g, '--lose tunnel:$&')} --operation ${operation}`,
      )
      for (const { verdict, required, because, timeouts } of outcomes) {
        seenVerdicts.add(verdict)
        expect(
          required.some(({ needed, alive }) => alive < needed),
          because,
        ).toBe(verdict !== 'survives')
        const isForwarded = timeouts !== undefined && because.includes('through one random node')
        expect(because.includes('and every range has') || because.includes('hint is enough') || isForwarded).toBe(
          verdict === 'survives',
        )
      }
    }
    expect(seenVerdicts.size).toBeGreaterThan(1)
  },
)
