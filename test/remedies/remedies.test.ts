/** Remedies as the command line and the editor show them. */
import { describe, expect, test } from 'vitest'
import { runToCompletion } from '../../server/src/core/control-flow/task.ts'
import { getRemedyActions } from '../../server/src/core/editor/remedy-actions.ts'
import { askWhatIf, type WhatIfQuestion } from '../../server/src/core/reports/what-if/ask-what-if.ts'
import { applyEdits } from '../../server/src/core/source/text-edit.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { runCommand } from '../cli/run-command.ts'
import { type ClusterSpec, findReported, threeRacks, writeCluster } from './cluster-spec.ts'

const use = (level: string, ...clients: readonly string[]) => ({ read: level, write: level, clients })
const rfTwo: ClusterSpec = { nodes: { east: threeRacks }, replication: { east: 2 }, workload: use('QUORUM', 'east') }
const twoSites = { nodes: { east: threeRacks, west: threeRacks }, replication: { east: 3, west: 3 } }
const twoRacks: ClusterSpec = {
  nodes: { east: ['r1', 'r2', 'r1', 'r2'] },
  replication: { east: 3 },
  workload: use('LOCAL_QUORUM', 'east'),
}
const oneNode = 'failure/lost-with-one-node'

const find = (spec: ClusterSpec, rule: string) => findReported(writeCluster(spec), rule)
const listChanges = async (spec: ClusterSpec, rule: string) =>
  (await find(spec, rule)).remedies!.map(({ change }) => change)
const run = async (command: string, spec: ClusterSpec) =>
  (await runCommand(command.split(' '), writeCluster(spec), { columns: 200 })).output.replace(/\s+/g, ' ')

function load(files: Iterable<readonly [string, string]>): Snapshot {
  const workspace = createWorkspace()
  workspace.apply({ set: [...files].map(([path, text]) => ({ path, text })) })
  return workspace.snapshot()
}

function listActions(files: Iterable<readonly [string, string]>, rule: string) {
  const snapshot = load(files)
  return getRemedyActions(
    snapshot,
    snapshot.findings.filter(finding => finding.rule === rule),
  )
}

describe('the search', () => {
  test('a higher RF comes first with its plan, and a weaker level says so', async () => {
    const { help, remedies } = await find(rfTwo, oneNode)
    expect(help).toBe('Raise the RF of shop to 3 with `foretell plan change-factor --keyspace shop --dc east --to 3`')
    expect(remedies).toEqual([
      {
        title: 'Raise the RF of shop to 3',
        cost: 'The keyspace has 50 % more data per node in east, and needs a full repair.',
        change: { replication: { east: 3 } },
        plan: ['change-factor', '--keyspace', 'shop', '--dc', 'east', '--to', '3'],
      },
      {
        title: 'Use ONE for shop (weaker consistency)',
        cost: 'Reads may be stale.',
        change: { read: 'ONE', write: 'ONE' },
      },
    ])
  })

  test('with one datacenter, no warning about its loss follows the higher RF', async () => {
    const { remedies } = await find({ ...rfTwo, workload: use('QUORUM') }, oneNode)
    expect(remedies![0]!.cost).not.toContain('warning')
  })

  test('`strong: true` rules out the weaker level', async () => {
    const spec = { ...rfTwo, workload: { ...rfTwo.workload!, strong: true } }
    expect(await listChanges(spec, oneNode)).toEqual([{ replication: { east: 3 } }])
  })

  test('`strong: true` allows a failover, whose help states the cost', async () => {
    const workload = { ...use('LOCAL_QUORUM', 'east'), strong: true }
    const spec = { ...twoSites, workload, assertions: ['shop survives any 1 datacenter'] }
    const { help } = await find(spec, 'assertions/failed')
    expect(help).toBe('Make the application fail over to west (reads may then be stale)')
  })

  test('a passing assertion rules out the RF that breaks it', async () => {
    const spec: ClusterSpec = {
      ...twoSites,
      replication: { east: 3, west: 2 },
      assertions: ['shop LOCAL_QUORUM from west survives any 1 node', 'shop QUORUM from east survives datacenter west'],
    }
    const { remedies } = await find(spec, 'assertions/failed')
    expect(remedies!.map(({ change }) => change.replication)).toEqual([{ east: 4, west: 3 }])
  })

  test('QUORUM in two datacenters needs a third, or a local level and a failover', async () => {
    const spec = { ...twoSites, workload: use('QUORUM', 'east'), assertions: ['shop survives any 1 datacenter'] }
    const { detail, remedies } = await find(spec, 'assertions/failed')
    expect(detail).toContain('With two datacenters, no RF lets QUORUM survive the loss of either.')
    expect(remedies!.map(({ change }) => change)).toEqual([
      {
        replication: { east: 3, west: 3, dc3: 3 },
        addNodes: threeRacks.map(rack => ({ datacenter: 'dc3', rack })),
        failover: ['west'],
      },
      { read: 'LOCAL_QUORUM', write: 'LOCAL_QUORUM', failover: ['west'] },
    ])
  })

  test('QUORUM cannot survive a cut link on both sides, but a local level can', async () => {
    const spec = { ...twoSites, workload: use('QUORUM', 'east', 'west'), assertions: ['shop survives any 1 link'] }
    const { detail, remedies } = await find(spec, 'assertions/failed')
    expect(detail).toContain('no RF gives QUORUM a majority on both sides of the link')
    expect(remedies!.map(({ change }) => change)).toContainEqual({ read: 'LOCAL_QUORUM', write: 'LOCAL_QUORUM' })
  })

  test('two racks in one zone are outvoted by racks in new zones', async () => {
    const files = writeCluster({ ...rfTwo, replication: { east: 3 } })
    const zones = 'nodes: { east-1: { zone: a }, east-2: { zone: a }, east-3: { zone: b } }\n'
    const { remedies } = await findReported(
      files.set('foretell.yaml', files.get('foretell.yaml') + zones),
      'failure/lost-with-one-zone',
    )
    expect(remedies![0]).toMatchObject({
      change: { replication: { east: 5 } },
      cost: expect.stringContaining('a new zone'),
    })
  })

  test('a remedy for one of several keyspaces names the others', async () => {
    const files = writeCluster({ ...rfTwo, workload: undefined, assertions: ['every keyspace survives any 1 node'] })
    const schema = files.get('schema.cql')!
    const { remedies } = await findReported(
      files.set('schema.cql', schema + schema.replace('shop', 'carts')),
      'assertions',
    )
    expect(remedies![0]!.cost).toContain('The assertion also fails for keyspace carts.')
  })

  test('a new rack is as large as the others', async () => {
    const [first] = await listChanges(twoRacks, 'failure/lost-with-one-rack')
    expect(first).toEqual({ addNodes: [1, 2].map(() => ({ datacenter: 'east', rack: 'r3' })) })
  })

  test('ALL with RF 2 gets RF 3 and QUORUM rather than ONE', async () => {
    const spec = { ...rfTwo, workload: use('ALL', 'east') }
    expect(await listChanges(spec, oneNode)).toEqual([{ replication: { east: 3 }, read: 'QUORUM', write: 'QUORUM' }])
  })

  test('SimpleStrategy leads to the change of strategy', async () => {
    const { remedies } = await find({ ...rfTwo, replication: 2 }, oneNode)
    expect(remedies![0]!.plan).toEqual(['change-strategy', '--keyspace', 'shop', '--to', '3'])
  })

  test('stale reads are never cured with fewer replicas', async () => {
    const spec = { ...twoRacks, nodes: { east: threeRacks }, workload: use('ONE', 'east') }
    expect(await listChanges(spec, 'consistency/read-may-miss-write')).toEqual([{ read: 'QUORUM', write: 'QUORUM' }])
  })

  test('the same RF in many datacenters is found beyond the limit of the enumeration', async () => {
    const names = ['a', 'b', 'c', 'd', 'e', 'f', 'g']
    const spec: ClusterSpec = {
      nodes: Object.fromEntries(names.map(name => [name, [...threeRacks, 'r4']])),
      replication: Object.fromEntries(names.map(name => [name, 2])),
    }
    expect(await listChanges(spec, oneNode)).toEqual([
      { replication: Object.fromEntries(names.map(name => [name, 3])) },
    ])
  })
})

describe('the command line', () => {
  test('the scorecard is followed by its remedies', async () => {
    expect(await run('resilience', twoRacks)).toContain(
      'To let shop survive any one rack: Add a rack of 2 nodes to east with `foretell plan add-node --dc east`. Needs 2 new machines.',
    )
  })

  test('--fix applies no remedy', async () => {
    const files = writeCluster(rfTwo)
    expect((await runCommand(['check', '--fix', '--select', 'failure'], files)).files).toEqual(files)
  })

  test('change-factor rebuilds a datacenter that has no replicas yet, and protects its readers', async () => {
    const spec = { ...twoSites, replication: { east: 3 }, workload: use('ONE', 'east') }
    const output = await run('plan change-factor --keyspace shop --dc west --to 3', spec)
    const order = [
      'repair -full -pr shop',
      'from ONE to LOCAL_ONE',
      "'west': 3",
      'rebuild -ks shop -- east',
      'back to ONE',
    ]
    const positions = order.map(text => (text === 'back to ONE' ? output.lastIndexOf(text) : output.indexOf(text)))
    expect(positions).not.toContain(-1)
    expect(positions).toEqual(positions.toSorted((a, b) => a - b))
  })
})

describe('the editor', () => {
  test('a new rack opens its plan with the number of nodes and their racks', () => {
    expect(listActions(writeCluster(twoRacks), 'failure/lost-with-one-rack')[0]).toMatchObject({
      title: 'Plan: Add a rack of 2 nodes to east…',
      plan: { cluster: 'prod', link: { procedure: 'add-node' }, answers: { dc: 'east', count: '2', 'rack 2': 'r3' } },
    })
  })

  test('a help that names a plan opens it', () => {
    expect(listActions(writeCluster(twoSites), 'security/internode-plaintext')).toMatchObject([
      { plan: { link: { procedure: 'internode-encryption' }, answers: { to: 'all' } } },
    ])
  })

  test('a level is changed in the file of the client', () => {
    const client = (level: string) =>
      `spring:\n  cassandra:\n    contact-points: 10.0.0.1,10.0.0.2\n    local-datacenter: east\n    keyspace-name: shop\n    request:\n      consistency: ${level}\n`
    const files = writeCluster({ ...rfTwo, replication: { east: 3 }, workload: undefined })
    const [action] = listActions(files.set('app/application.yml', client('all')), oneNode)
    const edits = action && 'edits' in action ? action.edits : []
    expect(applyEdits(edits[0]!.span.file, edits)).toBe(client('QUORUM'))
  })

  test('a failover is added to a workload in flow style', () => {
    const config = (rest: string) =>
      `workloads: [{ keyspace: shop, clients: [east]${rest} }]\nassertions: [shop survives any 1 datacenter]\n`
    const [action] = listActions(writeCluster(twoSites).set('foretell.yaml', config('')), 'assertions/failed')
    const edits = action && 'edits' in action ? action.edits : []
    expect(applyEdits(edits[0]!.span.file, edits)).toBe(config(', failover: [west]'))
  })

  test.each([
    [rfTwo, 'node:east-1'],
    [twoRacks, 'rack:east/r1'],
  ])('trying a remedy changes the simulation, and not the workspace (%#)', (spec, target) => {
    const snapshot = load(writeCluster(spec))
    const lose = [target]
    const simulate = (trial?: WhatIfQuestion['trial']) =>
      runToCompletion(askWhatIf(snapshot, { lose, cluster: 'prod', trial }))
    const { remedies = [] } = simulate().answer!
    expect(remedies).not.toEqual([])
    for (const { title } of remedies)
      expect(simulate({ title, lose })).toMatchObject({ isTrial: true, answer: { result: 'ok' } })
    expect(simulate({ title: 'No longer offered', lose })).toMatchObject({
      answer: { result: 'fails' },
    })
  })
})
