/** Tests the answer of `foretell explain` and `foretell check -` to an error message. */
import { expect, test } from 'vitest'
import { runCommand } from './run-command.ts'

const unavailable = (level: string, required: number, alive: number) =>
  `Not enough replicas available for query at consistency ${level} (${required} required but only ${alive} alive)`

const files = [
  [
    'compose.yaml',
    'services:\n  db:\n    image: cassandra:4.1\n    environment:\n      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch\n      CASSANDRA_DC: west\n',
  ],
  ['schema.cql', "\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 1};\n"],
] as const

test('findings come before the causes, with file and line', async () => {
  const { output, status } = await runCommand(['explain', unavailable('LOCAL_ONE', 1, 0)], files)
  expect(output).toMatch(/^A request at LOCAL_ONE failed[\s\S]*- schema\.cql:2: [\s\S]*Likely causes/)
  expect(output.split('Likely causes')[1]?.match(/^ {2}- /gm)).toHaveLength(3)
  expect(status).toBe(0)
})

test('findings about another keyspace are left out', async () => {
  const explain = async (keyspace: string) =>
    (await runCommand(['explain', `Cannot achieve consistency level ONE for keyspace ${keyspace}`], files)).output
  expect(await explain('shop')).toContain('schema.cql:2')
  expect(await explain('other')).not.toContain('schema.cql')
})

test('`check -` gives the same answer, and does not pass', async () => {
  const stdin = unavailable('LOCAL_ONE', 1, 0)
  const { errorOutput, status } = await runCommand(['check', '-'], files, { standardInput: stdin })
  expect(errorOutput).toContain((await runCommand(['explain', stdin], files)).output)
  expect(status).toBe(2)
})
