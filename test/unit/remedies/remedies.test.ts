/** The search for remedies, the choice among them, and how the command line shows them. */

import { describe, expect, test } from 'vitest'
import { applyEdits } from '../../../server/src/core/source/text-edit.ts'
import { parseFixture } from '../../support/fixture.ts'
import { runCommand } from '../cli/run-command.ts'
import { type ClusterSpec, findReported, threeRacks, writeCluster } from './cluster-spec.ts'
import { listActions, oneNode, rfTwo, twoRacks, twoSites, use } from './remedy-fixtures.ts'

const find = (spec: ClusterSpec, rule: string) => findReported(writeCluster(spec), rule)
const listChanges = async (spec: ClusterSpec, rule: string) =>
  (await find(spec, rule)).remedies!.map(({ change }) => change)
const run = async (command: string, spec: ClusterSpec) =>
  (await runCommand(command.split(' '), writeCluster(spec), { columns: 200 })).output.replace(/\s+/g, ' ')

describe('the search', () => {
  test('a higher RF comes first with its plan, and no level falls to one replica', async () => {
    const { help, remedies } = await find(rfTwo, oneNode)
    expect(help).toBe(
      'Raise the replication factor of shop to 3. New replicas are empty, so after the change, run `nodetool repair -full shop` on every node, one at a time. This command prints the steps: `foretell plan change-factor --keyspace shop --dc east --to 3`',
    )
    expect(remedies).toEqual([
      {
        title: 'Raise the RF of shop to 3',
        cost: 'New replicas are empty, so after the change, run `nodetool repair -full shop` on every node, one at a time. The keyspace has 50 % more data per node in east.',
        change: { replication: { east: 3 } },
        plan: ['change-factor', '--keyspace', 'shop', '--dc', 'east', '--to', '3'],
      },
    ])
  })

  test('with one datacenter, no warning about its loss follows the higher RF', async () => {
    const { remedies } = await find({ ...rfTwo, workload: use('QUORUM') }, oneNode)
    expect(remedies![0]!.cost).not.toContain('warning')
  })

  test('`strong: true` rules out the local level', async () => {
    const workload = { ...use('QUORUM', 'east', 'west'), strong: true }
    const { detail, remedies } = await find(
      { ...twoSites, workload, assertions: ['shop survives any 1 link'] },
      'assertions',
    )
    expect(remedies!.filter(({ change }) => change.read)).toEqual([])
    expect(detail).toContain('no replication factor gives QUORUM a majority')
  })

  test('`strong: true` allows a failover, whose help states the cost', async () => {
    const workload = { ...use('LOCAL_QUORUM', 'east'), strong: true }
    const spec = { ...twoSites, workload, assertions: ['shop survives any 1 datacenter'] }
    const { help } = await find(spec, 'assertions/failed')
    expect(help).toBe(
      'Make the application fail over to west (reads may then be stale). The application must also run in west. After a failover, reads may miss the latest local writes',
    )
  })

  test('a passing assertion rules out the RF that breaks it', async () => {
    const spec: ClusterSpec = {
      ...twoSites,
      replication: { east: 3, west: 2 },
      assertions: ['shop LOCAL_QUORUM from west survives any 1 node', 'shop QUORUM from east survives datacenter west'],
    }
    const { remedies } = await find(spec, 'assertions/failed')
    expect(remedies!.map(({ change }) => change.replication)).toEqual([{ east: 5, west: 3 }])
  })

  test('QUORUM in two datacenters needs a local level and a failover, or else a third', async () => {
    const spec = { ...twoSites, workload: use('QUORUM', 'east'), assertions: ['shop survives any 1 datacenter'] }
    const { detail, remedies } = await find(spec, 'assertions/failed')
    expect(detail).toContain('With two datacenters, no replication factor lets QUORUM survive the loss of either.')
    expect(remedies!.map(({ change }) => change)).toEqual([
      { read: 'LOCAL_QUORUM', write: 'LOCAL_QUORUM', failover: ['west'] },
      {
        replication: { east: 3, west: 3, dc3: 3 },
        addNodes: threeRacks.map(rack => ({ datacenter: 'dc3', rack })),
        failover: ['west'],
      },
    ])
  })

  test('QUORUM cannot survive a cut link on both sides, but a local level can', async () => {
    const spec = { ...twoSites, workload: use('QUORUM', 'east', 'west'), assertions: ['shop survives any 1 link'] }
    const { detail, remedies } = await find(spec, 'assertions/failed')
    expect(detail).toContain('no replication factor gives QUORUM a majority on both sides of the link')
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

describe('the choice of an operator', () => {
  const findFirst = async (spec: ClusterSpec, rule = 'assertions') => (await find(spec, rule)).remedies![0]!
  const anyDatacenter = ['shop survives any 1 datacenter']

  test.each([
    [{ east: 3 }, { east: 3, west: 3 }],
    [
      { east: 3, west: 1 },
      { east: 3, west: 3 },
    ],
    [
      { east: 2, west: 2 },
      { east: 3, west: 3 },
    ],
  ])('a failover from %j goes to three replicas', async (replication, after) => {
    const spec = { ...twoSites, replication, workload: use('LOCAL_QUORUM', 'east'), assertions: anyDatacenter }
    expect((await findFirst(spec)).change).toEqual({ replication: after, failover: ['west'] })
  })

  describe('beside a small datacenter that is listed first', () => {
    const nodes = { lab: threeRacks, east: [...threeRacks, ...threeRacks], west: [...threeRacks, ...threeRacks] }
    const list = (replication: ClusterSpec['replication'], workload: ClusterSpec['workload']) =>
      listChanges({ nodes, replication, workload, assertions: anyDatacenter }, 'assertions/failed')

    test.each(['LOCAL_ONE', 'ONE'])('clients at %s fail over to the large one with two copies', async level => {
      const [first] = await list({ lab: 2, east: 2, west: 2 }, use(level, 'east'))
      expect(first).toEqual({ failover: ['west'] })
    })

    test('an info on stale reads does not turn that into a copy', async () => {
      const spec = { nodes, replication: { lab: 2, east: 3, west: 2 }, workload: use('LOCAL_ONE', 'east') }
      expect(await run('simulate --lose dc:east', spec)).toContain(
        'To prevent this, make the application fail over to west.',
      )
    })

    test('it comes before a copy in the small one, even if the clients already fail over to that', async () => {
      const workload = { ...use('LOCAL_QUORUM', 'east'), failover: ['lab'] }
      const spec = { nodes, replication: { lab: 2, east: 3, west: 3 }, workload }
      expect(await run('simulate --lose dc:east --lose lab-1 --verbose', spec)).toMatch(
        /, make the application fail over to lab or west\..* Or: Raise the replication factor of shop to 3 in lab/,
      )
    })

    test('the only other copy is no target, even if its datacenter has just one node', async () => {
      const spec = {
        nodes: { east: threeRacks, west: ['r1'] },
        replication: { east: 3, west: 1 },
        workload: use('ONE', 'east'),
      }
      const changes = await listChanges({ ...spec, assertions: anyDatacenter }, 'assertions/failed')
      expect(changes.map(({ replication }) => replication?.west)).toEqual([3])
    })

    test.each([
      ['LOCAL_QUORUM', 2],
      ['QUORUM', 2],
      ['LOCAL_ONE', 1],
      ['ONE', 1],
    ])('clients at %s do not fail over to RF %i, which cannot spare a node', async (level, rf) => {
      const replication: Record<string, number> = { lab: rf, east: 2, west: rf }
      const factors = (await list(replication, use(level, 'east'))).flatMap(change =>
        (change.failover ?? []).map(name => (change.replication ?? replication)[name]),
      )
      expect(new Set(factors)).toEqual(new Set([3]))
    })
  })

  test('each datacenter fails over to the other', async () => {
    const spec = { ...twoSites, workload: use('LOCAL_QUORUM', 'east', 'west'), assertions: anyDatacenter }
    expect((await findFirst(spec)).title).toBe('Make the application fail over from east to west and from west to east')
  })

  test('reads stay fresh, also those of another workload', async () => {
    const spec: ClusterSpec = {
      ...rfTwo,
      replication: { east: 3 },
      workload: { read: 'ONE', write: 'ALL', clients: ['east'] },
      moreWorkloads: [{ read: 'TWO', write: 'ALL', clients: ['east'] }],
    }
    expect((await findFirst(spec, oneNode)).change).toEqual({ read: 'QUORUM', write: 'QUORUM' })
  })

  test('a level that reaches the goal stays', async () => {
    const analytics = { read: 'LOCAL_ONE', write: 'LOCAL_ONE', clients: ['west'] }
    const spec = { ...twoSites, workload: use('EACH_QUORUM', 'east'), moreWorkloads: [analytics] }
    expect((await findFirst(spec, 'failure/lost-with-one-datacenter')).title).toMatch(
      /^Use LOCAL_QUORUM instead of EACH_QUORUM for shop/,
    )
  })

  test('all findings of a keyspace and its scorecard have one remedy, with one plan', async () => {
    const [workload, other] = ['east', 'west'].map(name => use('LOCAL_QUORUM', name))
    const spec = { ...twoSites, replication: { east: 2, west: 2 }, workload, moreWorkloads: [other!] }
    const help =
      'to 3 in east and west. New replicas are empty, so after the change, run `nodetool repair -full shop` on every node, one at a time. This command prints the steps: `foretell plan change-factor --keyspace shop --dc east,west --to 3`'
    const { findings } = JSON.parse(await run(`check --format json --select ${oneNode}`, spec))
    expect(findings.map((finding: { help: string }) => finding.help.endsWith(help))).toEqual([true, true])
    expect(await run('resilience', spec)).toContain(help.replace(/`(foretell .*)`/, '$1'))
  })

  test('no datacenter gets the majority while another has clients', async () => {
    const five = [...threeRacks, 'r4', 'r5']
    const spec = {
      ...twoSites,
      nodes: { east: five, west: five },
      workload: { ...use('QUORUM', 'east', 'west'), strong: true },
    }
    const changes = await listChanges(
      { ...spec, assertions: ['shop from east survives datacenter west'] },
      'assertions',
    )
    expect(changes.map(({ replication }) => replication)).toEqual([{ east: 3, west: 3, dc3: 3 }])
  })

  test('LOCAL_SERIAL is offered only for transactions from one datacenter', async () => {
    const withClients = (...clients: readonly string[]): ClusterSpec => ({
      ...twoSites,
      workload: { ...use('LOCAL_QUORUM', ...clients), serial: 'SERIAL' },
      assertions: ['shop survives any 1 link'],
    })
    expect((await findFirst(withClients('east'))).change).toEqual({ serial: 'LOCAL_SERIAL' })
    expect((await listChanges(withClients('east', 'west'), 'assertions')).filter(({ serial }) => serial)).toEqual([])
  })

  test('one plan raises the RF of the keyspace and of system_auth', async () => {
    const { help } = await find({ ...rfTwo, authReplication: { east: 2 } }, oneNode)
    expect(help).toBe(
      'Raise the replication factor of shop and system_auth to 3. New replicas are empty, so after the change, run `nodetool repair -full` on every node, one at a time. This command prints the steps: `foretell plan change-factor --keyspace shop,system_auth --dc east --to 3`',
    )
  })

  test('roles that cannot be read get replicas, or else a lower level in every cassandra.yaml', async () => {
    const spec = { ...rfTwo, replication: { east: 3 }, workload: use('LOCAL_ONE', 'east') }
    const oneDown = { ...spec, authReplication: 1, assertions: ['shop survives any 1 node'] }
    expect((await findFirst(oneDown)).plan).toEqual(['change-strategy', '--keyspace', 'system_auth', '--to', '3'])
    const twoDown = { ...spec, authReplication: { east: 3 }, assertions: ['shop survives any 2 nodes'] }
    const [action] = listActions(writeCluster(twoDown), 'assertions/failed')
    const edits = action && 'edits' in action ? action.edits : []
    const expected = writeCluster({ ...twoDown, authRead: 'LOCAL_ONE' })
    expect(edits.map(edit => applyEdits(edit.span.file, [edit]))).toEqual(
      [1, 2, 3].map(number => expected.get(`east/east-${number}/cassandra.yaml`)),
    )
  })

  test('a wrong datacenter name comes before any remedy', async () => {
    const spec = { ...rfTwo, replication: { eats: 3 }, workload: use('LOCAL_QUORUM', 'east') }
    expect(await run('resilience', spec)).toMatch(
      /First fix the problem in schema\.cql: No node is in datacenter .eats/,
    )
  })

  test('a missing route comes before any remedy', async () => {
    const files = new Map([
      ...parseFixture('#- cluster: 1x3\n#- mesh: 3\n').files.map(({ path, text }) => [path, text] as const),
      ['schema.cql', "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};"],
    ])
    files.set('dc1/db2/wg0.conf', files.get('dc1/db2/wg0.conf')!.replace('10.20.1.11/32', '10.20.1.111/32'))
    const output = (await runCommand(['resilience'], files)).output.replace(/\s+/g, ' ')
    expect(output).toMatch(/First fix the problem in dc1\/db2\/wg0\.conf: Host db2 does not list/)
    expect(output).not.toContain('survive the loss of a node')
  })

  test('a single node gets no advice to buy machines, unless a goal is declared', async () => {
    const spec = { nodes: { east: ['r1'] }, replication: { east: 1 } }
    expect(await run('resilience', spec)).not.toContain('add-node')
    expect((await findFirst({ ...spec, assertions: ['shop survives any 1 node'] })).change.addNodes).toHaveLength(2)
  })
})

describe('the command line', () => {
  test('a plan that leaves a finding says what comes next', async () => {
    const spec = { ...twoSites, replication: { east: 2, west: 2 }, workload: use('LOCAL_QUORUM', 'east', 'west') }
    expect(await run('plan change-factor --keyspace shop --dc east --to 3', spec)).toContain(
      'is down. Raise the replication factor of shop to 3 in west. New replicas are empty, so after the change, run `nodetool repair -full shop` on every node, one at a time. This command prints the steps: `foretell plan change-factor --keyspace shop --dc west --to 3`.',
    )
    expect(await run('plan change-factor --keyspace shop --dc east,west --to 3', spec)).not.toContain(
      'a finding remains',
    )
  })

  test('the scorecard is followed by its remedies', async () => {
    expect(await run('resilience', twoRacks)).toContain(
      'To survive the loss of a rack, add a rack with 2 nodes to east. Give the first node of the new rack enough disk space for a full copy of the data. This command prints the steps: foretell plan add-node --dc east --new NAME1=ADDRESS1,r3 --new NAME2=ADDRESS2,r3',
    )
    expect(await run('resilience --verbose', twoRacks)).toContain('You need 2 new machines.')
  })

  test('the command for many new nodes shows one for each rack', async () => {
    const east = Array.from({ length: 20 }, (_, index) => `r${(index % 2) + 1}`)
    expect(await run('resilience', { ...twoRacks, nodes: { east } })).toContain(
      'if you repeat `--new` for each node: foretell plan add-node --dc east --new NAME=ADDRESS,r3 ',
    )
  })

  test('with several clusters, the command of a remedy names its cluster', async () => {
    const inFolder = (name: string) =>
      [...writeCluster({ ...rfTwo, workload: undefined })]
        .filter(([path]) => path !== 'foretell.yaml')
        .map(
          ([path, text]) =>
            [`${name}/${path}`, text.replace('prod', name).replaceAll('10.0.', `10.${name.length}.`)] as const,
        )
    const files = [...inFolder('live'), ...inFolder('staging')]
    const { plan } = (await findReported(files, oneNode)).remedies![0]!
    expect(await runCommand(['plan', ...plan!], files)).toMatchObject({ status: 0, errorOutput: '' })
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
