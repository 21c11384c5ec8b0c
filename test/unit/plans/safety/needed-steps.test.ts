/** A plan has a repair or a cleanup exactly where the data needs one, and promises nothing beside a fault. */
import { describe, expect, test } from 'vitest'
import { healthy, patch, tlsOnOne, withDriver, withKeyspaces } from '../../../scenarios/closed-gate/workspaces.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { runCommand } from '../../cli/run-command.ts'
import { type ClusterSpec, threeRacks, writeCluster } from '../../remedies/cluster-spec.ts'
import { twoSites } from '../../remedies/remedy-fixtures.ts'

interface PrintedPlan {
  why: string
  steps: { do: string; holds: { holds: boolean | null }[] }[]
}

const plan = async (command: string, files: Iterable<readonly [string, string]>): Promise<PrintedPlan> =>
  JSON.parse((await runCommand(`plan ${command} --format json`.split(' '), files)).output)

const oneRack = { nodes: { east: ['r1', 'r1', 'r1', 'r1'] } }
const fourNodes = { nodes: { east: [...threeRacks, 'r1'] } }
const addWest = 'add-datacenter --dc west --new w1=10.0.1.1,r1 --new w2=10.0.1.2,r2 --new w3=10.0.1.3,r3'
const [changeStrategy, changeFactor] = ['change-strategy --keyspace shop', 'change-factor --keyspace shop']

test.each<[string, ClusterSpec, string, RegExp]>([
  [changeStrategy, { ...oneRack, replication: 2 }, 'Switch', /^In this cluster, both strategies choose the same/],
  [`${changeStrategy} --to 3`, { ...oneRack, replication: 2 }, 'Repair Switch', /^NetworkTopologyStrategy chooses/],
  [changeStrategy, { ...fourNodes, replication: 3 }, 'Repair Switch Clean', /^NetworkTopologyStrategy chooses/],
  [addWest, { ...fourNodes, replication: { east: 3 } }, 'Repair Start Replicate Rebuild Add', /^Datacenter west/],
  [addWest, { ...fourNodes, replication: { east: 1 } }, 'Start Replicate Rebuild Add', /^Datacenter west/],
  [addWest, { ...fourNodes, replication: 3 }, 'Repair Switch Start Replicate Rebuild Add', /^Datacenter west/],
  [
    `${changeFactor} --dc east,west --to 3`,
    { ...twoSites, replication: { east: 2 } },
    'Repair Raise Replicate',
    /^New replicas are empty until you run a repair\..* from datacenter east\..* in datacenter west\.$/,
  ],
  [
    `${changeFactor} --dc west --to 3`,
    { ...twoSites, replication: { east: 3 } },
    'Repair Replicate',
    /^The new replicas are empty until a rebuild/,
  ],
  [`${changeFactor} --dc east --to 2`, twoSites, 'Repair Lower Clean', /^Some writes may exist only on the replicas/],
])('%s on %j', async (command, spec, verbs, reason) => {
  const { why, steps } = await plan(command, writeCluster(spec))
  expect(steps.map(step => step.do.split(' ')[0]).join(' ')).toBe(verbs)
  expect(why).toMatch(reason)
})

test('the repairs before two lower RFs say which one each is for', async () => {
  const listRepairs = async (datacenters: string) =>
    (await plan(`${changeFactor} --dc ${datacenters} --to 2`, writeCluster(twoSites))).steps
      .map(step => step.do)
      .filter(title => title.startsWith('Repair'))

  expect(await listRepairs('east')).toEqual(['Repair keyspace shop'])
  expect(await listRepairs('east,west')).toEqual([
    'Repair keyspace shop before lowering its RF in datacenter east',
    'Repair keyspace shop before lowering its RF in datacenter west',
  ])
})

test.each([
  ['is assumed', false, true],
  ['is in a script', true, false],
])('if the replication of system_auth %s, the reader must confirm it: %s', async (_, isStated, isAsked) => {
  const files = writeCluster({ ...fourNodes, replication: 3, authReplication: 1 })
  if (!isStated) files.set('schema.cql', files.get('schema.cql')!.replace(/ALTER.*/, ''))
  const mentionsDefault = async (keyspace: string) =>
    JSON.stringify(await plan(`change-strategy --keyspace ${keyspace}`, files)).includes(
      'which your files do not define',
    )

  expect([await mentionsDefault('system_auth'), await mentionsDefault('shop')]).toEqual([isAsked, false])
})

describe('the checked conditions of each step', () => {
  const raise = 'change-factor --keyspace orders --dc dc1 --to 3'
  const twoCopies = healthy + withKeyspaces("'dc1': 2")

  test.each([
    ['a restart without a fault', 'rolling-restart', healthy, ['', 'true', '']],
    ['a restart beside a split', 'rolling-restart', healthy + tlsOnOne, ['', 'false', '']],
    ['a restart beside a wrong client', 'rolling-restart', healthy + withDriver('orders'), ['', 'false', '']],
    [
      'a restart of a node that will not start',
      'rolling-restart',
      healthy + patch('db2', 'num_tokns: 4'),
      ['', 'false', ''],
    ],
    ['a repair beside a split', raise, twoCopies + tlsOnOne, ['true,false']],
    ['a repair beside a wrong client', raise, twoCopies + withDriver('orders'), ['true']],
    ['a repair beside a node that would not start again', raise, twoCopies + patch('db2', 'num_tokns: 4'), ['true']],
  ])('%s', async (_, command, fixture, expected) => {
    const { steps } = await plan(
      command,
      parseFixture(fixture).files.map(({ path, text }) => [path, text] as const),
    )
    expect(steps.map(step => step.holds.flatMap(({ holds }) => holds ?? []).join())).toEqual(expected)
  })
})
