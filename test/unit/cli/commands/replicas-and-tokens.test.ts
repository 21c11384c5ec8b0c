/**
 * Tests the text output of `foretell replicas` and `foretell tokens`: token ranges, ownership, unknown values with
 * their reasons, and invalid arguments.
 */
import { describe, expect, test } from 'vitest'
import { healthyCluster } from '../../../support/fixture.ts'
import { runCommand } from '../run-command.ts'

/** Creates three nodes in one datacenter, with the tokens -100, 0 and 100. */
function createThreeNodeRing(schema: string): ReadonlyMap<string, string> {
  const files = new Map([...healthyCluster(1, 3), ['schema.cql', schema] as const])
  for (const [i, token] of ['-100', '0', '100'].entries()) {
    const path = `dc1/db${i + 1}/cassandra.yaml`
    files.set(path, files.get(path)!.replace('num_tokens: 16', `initial_token: "${token}"`))
  }
  return files
}

const formatCreateKeyspace = (name: string, replication: string) =>
  `CREATE KEYSPACE ${name} WITH replication = {${replication}};\n`
const rf2Schema = formatCreateKeyspace('two', "'class': 'NetworkTopologyStrategy', 'dc1': 2")
const runReplicas = (schema: string, ...args: string[]) =>
  runCommand(['replicas', ...args], createThreeNodeRing(schema))

describe('replicas command', () => {
  test('prints one token range per line, with aligned numbers', async () => {
    const { output, status } = await runReplicas(rf2Schema)
    expect(output).toBe(
      [
        'Keyspace two in cluster prod',
        '  Token ranges and their replicas',
        '  ( 100, -100]  db1  db2',
        '  (-100,    0]  db2  db3',
        '  (   0,  100]  db3  db1',
        '',
      ].join('\n'),
    )
    expect(status).toBe(0)
  })
  test('prints the token and replicas of a key', async () => {
    const { output } = await runReplicas(rf2Schema, '--key', 'user-1', '--type', 'text')
    expect(output.split('\n').slice(0, 3)).toEqual([
      'Keyspace two in cluster prod',
      expect.stringMatching(/^ {2}Token {5}-?\d{15,}$/),
      expect.stringMatching(/^ {2}Replicas {2}db\d {2}db\d$/),
    ])
  })
  test('finds the replicas of a key without tokens if every node is a replica', async () => {
    const getKeyReplicas = async (rf: number) => {
      const schema = formatCreateKeyspace('all', `'class': 'NetworkTopologyStrategy', 'dc1': ${rf}`)
      const files = new Map([...healthyCluster(1, 3), ['schema.cql', schema] as const])
      return (await runCommand(['replicas', '--key', 'user-1', '--type', 'text'], files)).output
    }
    expect(await getKeyReplicas(3)).toMatch(/Token {5}-?\d+\n {2}Replicas {2}db1 {2}db2 {2}db3\n/)
    expect(await getKeyReplicas(2)).toContain('the tokens of db1, db2, db3 are unknown')
  })
  test('prints every distributed keyspace, or only the one given by --keyspace', async () => {
    const schema = rf2Schema + formatCreateKeyspace('three', "'class': 'SimpleStrategy', 'replication_factor': 3")
    const localSchema = formatCreateKeyspace('here', "'class': 'LocalStrategy'")
    const getHeadings = (output: string) => output.split('\n').filter(line => / in cluster prod$/.test(line))
    expect(getHeadings((await runReplicas(schema + localSchema)).output)).toEqual([
      'Keyspace two in cluster prod',
      'Keyspace three in cluster prod',
    ])
    expect(getHeadings((await runReplicas(schema, '--keyspace', 'three')).output)).toEqual([
      'Keyspace three in cluster prod',
    ])
    expect((await runReplicas('USE shop;\n')).output).toBe(
      'No keyspace was found. Run `foretell nodes` to see which files were read.\n',
    )
  })
  test('explains why a placement is unknown', async () => {
    const customSchema = formatCreateKeyspace('own', "'class': 'com.example.Own'")
    expect((await runReplicas(customSchema)).output).toBe(
      'Keyspace own in cluster prod\n' +
        '  Unknown   placement of own: Foretell does not support the strategy\n' +
        '            com.example.Own\n',
    )
    const files = new Map([...healthyCluster(2, 4), ['schema.cql', rf2Schema] as const])
    const { output } = await runCommand(['replicas'], files)
    expect(output.replace(/\s+/g, ' ')).toContain('the tokens of db1, db2, db3, db4, db5 and 3 more are unknown')
  })
  test('truncates a long list of ranges and counts the omitted ones', async () => {
    const files = new Map(createThreeNodeRing(rf2Schema))
    for (const [i, name] of ['db1', 'db2', 'db3'].entries()) {
      const tokens = Array.from({ length: 80 }, (_, n) => String(n * 300 + i * 100)).join(',')
      const path = `dc1/${name}/cassandra.yaml`
      files.set(path, files.get(path)!.replace(/initial_token: .*/, `num_tokens: 80\ninitial_token: "${tokens}"`))
    }
    const lines = (await runCommand(['replicas'], files)).output.trimEnd().split('\n')
    expect(lines).toHaveLength(203)
    expect(lines.at(-1)).toBe('  … and 40 more ranges. Use --format json to see all.')
  })
  test.each([
    [['--key', '1'], 'Each --key requires a --type, but found 1 key and 0 types'],
    [['--key', '1', '--key', '2', '--type', 'int'], 'Each --key requires a --type, but found 2 keys and 1 type.'],
    [['--key', '1', '--type', 'integer'], 'Unknown type "integer"'],
    [['--key', 'x', '--type', 'int'], '"x"'],
    [['--keyspace', 'twi'], 'Unknown keyspace "twi". Did you mean "two"?'],
    [['--cluster', 'x'], 'Unknown cluster "x"'],
    [['--format', 'markdown'], 'Invalid value "markdown" for --format. Expected one of pretty, json.'],
    [['dc1', 'dc1'], 'Unexpected argument "dc1". Usage: foretell replicas [PATH]'],
  ])('rejects %j', async (args, reason) => {
    const { status, errorOutput, output } = await runReplicas(rf2Schema, ...args)
    expect({ status, output }).toEqual({ status: 2, output: '' })
    expect(errorOutput).toContain(reason)
  })
})

const runTokens = (...args: string[]) => runCommand(['tokens', ...args], [])

describe('tokens command', () => {
  test('prints the tokens and ownership of each node, and the balance of the ring', async () => {
    const { output, status } = await runTokens('--nodes', '6', '--num-tokens', '2', '--dc', 'west')
    const lines = output.trimEnd().split('\n')
    expect(status).toBe(0)
    expect(lines[0]).toMatch(/^node1 west\/rack1 {2}owns \d+(?:\.\d)? % of the ring$/)
    expect(lines[1]).toMatch(/^ {3}-?\d+, -?\d+$/)
    expect(lines.filter(line => line.startsWith('node')).map(line => line.split(' ')[1])).toEqual(
      [1, 2, 3, 1, 2, 3].map(rack => `west/rack${rack}`),
    )
    expect(lines.at(-1)).toMatch(/^Nodes own between [01]\.\d\d and [1-9]\.\d\d times the average share of the ring\.$/)
  })
  test('generates the same tokens for the same seed, and different tokens for another', async () => {
    const args = ['--nodes', '3', '--format', 'json']
    const plan = await runTokens(...args, '--seed', '7')
    expect(JSON.parse(plan.output)).toMatchObject({ version: 1, datacenter: 'dc1' })
    expect((await runTokens(...args, '--seed', '7')).output).toBe(plan.output)
    expect((await runTokens(...args, '--seed', '8')).output).not.toBe(plan.output)
  })
  test('defaults the number of racks to the replication factor, up to the number of nodes', async () => {
    const countRacks = async (...args: string[]) => {
      const { nodes } = JSON.parse((await runTokens('--format', 'json', ...args)).output)
      return new Set(nodes.map(({ rack }: { rack: string }) => rack)).size
    }
    expect(await countRacks('--nodes', '6')).toBe(3)
    expect(await countRacks('--nodes', '6', '--factor', '2')).toBe(2)
    expect(await countRacks('--nodes', '2')).toBe(2)
    expect(await countRacks('--nodes', '6', '--racks', '6')).toBe(6)
  })
  test("prints Cassandra's error instead of ownership when token allocation fails", async () => {
    const { output } = await runTokens('--nodes', '3', '--racks', '2', '--factor', '3')
    expect(output).toContain(
      [
        'node3 dc1/rack1',
        '  Will not start  Token allocation failed: the number of racks 2 in datacenter',
        '                  dc1 is lower than its replication factor 3.',
        '',
      ].join('\n'),
    )
  })
  test.each([
    [[], 'Missing required option --nodes N.'],
    [['--nodes', '0'], 'Invalid value "0" for --nodes. Expected an integer from 1 to 1000.'],
    [['--nodes', '1001'], 'for --nodes'],
    [['--nodes', '3.5'], 'for --nodes'],
    [['--nodes', '3', '--num-tokens', '1537'], '--num-tokens. Expected an integer from 1 to 1536'],
    [['--nodes', '3', '--seed', '-1'], '--seed'],
    [['--nodes', '3', '--format', 'markdown'], 'Expected one of pretty, json'],
    [['--nodes', '3', 'here'], 'Unexpected argument "here"'],
    [['--nods', '3'], 'Unknown option "--nods". Did you mean "--nodes"?'],
    [['--nodes'], 'Option --nodes requires a value.'],
    [['--nodes', '--racks', '3'], 'Option --nodes requires a value.'],
    [['--nodes=3', '-x'], 'Unknown option "-x". Run "foretell tokens --help"'],
  ])('rejects %j', async (args, reason) => {
    const { status, errorOutput, output } = await runTokens(...args)
    expect({ status, output }).toEqual({ status: 2, output: '' })
    expect(errorOutput).toContain(reason)
  })
  test('rejects a value for an option that takes none', async () => {
    const { status, errorOutput } = await runCommand(['check', '--fix=yes'], [])
    expect({ status, complaint: errorOutput }).toEqual({
      status: 2,
      complaint: 'foretell: Option --fix does not take a value.\n',
    })
  })
})
