/** An ALTER that replaces every datacenter leaves the data behind, and nothing may then copy from the new replicas. */
import { expect, test } from 'vitest'
import { runCommand } from '../../unit/cli/run-command.ts'
import { threeRacks, writeCluster } from '../../unit/remedies/cluster-spec.ts'

type Files = Map<string, string>

function writeHistory(...maps: readonly string[]): Files {
  const files = writeCluster({ nodes: { east: threeRacks, west: threeRacks, north: threeRacks }, replication: {} })
  files.delete('schema.cql')
  for (const [index, map] of maps.entries())
    files.set(
      `db/V${index + 1}__step.cql`,
      `${index === 0 ? 'CREATE' : 'ALTER'} KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${map}};\n`,
    )
  return files
}

const print = async (command: string, files: Files): Promise<string> => {
  const { output, errorOutput } = await runCommand(command.split(' '), files)
  return (output + errorOutput).replace(/\s+/g, ' ')
}

async function listWarnedFiles(files: Files): Promise<readonly string[]> {
  const { findings } = JSON.parse(await print('check --format json --select replication/datacenter-left-out', files))
  return findings.flatMap(({ severity, file }: Record<string, string>) => (severity === 'warning' ? file : []))
}

const [east, west] = ["'east': 3", "'west': 3"]
const moved = writeHistory(east, west)

test.each([
  ['a replaced datacenter', [east, west], ['db/V2__step.cql']],
  ['an RF of 0', [east, `'east': 0, ${west}`], ['db/V2__step.cql']],
  ['a later change of the empty replicas', [east, "'west': 2", `${west}, 'north': 3`], ['db/V2__step.cql']],
  ['a first datacenter without nodes', ["'datacenter1': 1", east, west], ['db/V3__step.cql']],
  ['a move in two steps', [east, `${east}, ${west}`, west], []],
  ['a dropped datacenter without nodes', ["'datacenter1': 1", west], []],
  ['a datacenter that came back', [east, west, east], []],
  ['a statement that Cassandra rejects', [east, `'esat': 3, ${west}`], []],
])('the history with %s', async (_, maps, warned) => {
  expect(await listWarnedFiles(writeHistory(...maps))).toEqual(warned)
})

test.each([
  ['east', ['db/V2__step.cql']],
  ['west', []],
])('saved output that shows the keyspace in %s', async (datacenter, warned) => {
  const saved = `Cluster Information:
\tName: prod
\tSnitch: org.apache.cassandra.locator.GossipingPropertyFileSnitch
\tPartitioner: org.apache.cassandra.dht.Murmur3Partitioner
\tSchema versions:
\t\t2d9e41b7-60aa-3c15-8f02-91c7e3a4d6b8: [10.0.0.1, 10.0.0.2, 10.0.0.3, 10.0.1.1, 10.0.1.2, 10.0.1.3, 10.0.2.1, 10.0.2.2, 10.0.2.3]

Keyspaces:
\tshop -> Replication class: NetworkTopologyStrategy {${datacenter}=3}
`
  expect(await listWarnedFiles(new Map(moved).set('cluster.txt', saved))).toEqual(warned)
})

test.each(['check', 'resilience', 'simulate --lose dc:west'])('`%s` rebuilds nothing from west', async command => {
  const output = await print(command, moved)
  expect(output).toContain('behind in east')
  expect(output).not.toMatch(/rebuild[^`]*-- west/)
})

test('the printed plan brings the data back with a repair, which ends the warning', async () => {
  const command = /foretell (plan change-factor [^`]*--dc east --to 3)/.exec(await print('check', moved))![1]!
  const plan = await print(command, moved)
  expect(plan).toContain('nodetool repair -full')
  expect(plan).not.toMatch(/nodetool (rebuild|cleanup)|✗/)
})

test.each([
  'change-factor --keyspace shop --dc north --to 3',
  'add-datacenter --dc south --new south-1=10.0.3.1,r1 --keyspace shop',
  'remove-datacenter --dc east',
  'remove-datacenter --dc west',
])('`plan %s` waits for that plan', async command => {
  expect(await print(`plan ${command}`, moved)).toContain(
    '`foretell plan change-factor --keyspace shop --dc east --to 3` first',
  )
})

test('the outage check does not take the warning for a fault', async () => {
  const command = 'simulate --lose west-1 --client-dc west --fail-on-outage --all-up --no-auth'
  expect(await print(command, moved)).toContain('Outage check passed')
})

test('a statement without a map, or with an RF of 0 everywhere, does not change where the data is', async () => {
  const durable = new Map(moved).set('db/V3__step.cql', 'ALTER KEYSPACE shop WITH durable_writes = true;\n')
  expect(await listWarnedFiles(durable)).toEqual(['db/V2__step.cql'])
  expect(await print('check', writeHistory("'east': 0", west))).not.toContain('behind in')
})

test('the plan that brings the data back forbids a cleanup, and no other plan speaks of it', async () => {
  const warning = 'An earlier ALTER KEYSPACE left the data behind in east, so run no cleanup there.'
  const command = 'plan change-factor --keyspace shop --dc east --to 3'
  expect(await print(command, moved)).toContain(warning)
  expect(await print(command, writeHistory("'east': 2"))).not.toContain('behind')
})

test('plans that leave the keyspace alone do not wait', async () => {
  const stock =
    "CREATE KEYSPACE stock WITH replication = {'class': 'NetworkTopologyStrategy', 'west': 3, 'north': 3};\n"
  const files = new Map(moved).set('db/V3__stock.cql', stock)
  for (const command of ['remove-datacenter --dc north', 'change-factor --keyspace stock --dc east --to 3'])
    expect(await print(`plan ${command}`, files)).toContain('This plan has')
})

test('a cluster that has never run needs only the edit', async () => {
  const output = await print('check --not-deployed --select replication/datacenter-left-out', moved)
  expect(output).toContain('help: Keep east in the map, or give the keyspace its final map where it is created')
  expect(output).not.toContain('nodetool rebuild')
})
