/** The first remedy is the one that an operator would choose, and programs get it as data. */
import { describe, expect, test } from 'vitest'
import type { FailureAdvice } from '../../../server/src/core/remedies/reported-remedies.ts'
import { runCommand } from '../cli/run-command.ts'
import { type ClusterSpec, type ReportedFinding, threeRacks, writeCluster } from './cluster-spec.ts'
import { twoSites, use } from './remedy-fixtures.ts'

type Files = ReadonlyMap<string, string>

const ask = async (command: string, files: Files) =>
  JSON.parse((await runCommand([...command.split(' '), '--format', 'json'], files)).output)

const check = async (files: Files): Promise<readonly (ReportedFinding & { fixes: readonly unknown[] })[]> =>
  (await ask('check', files)).findings

const simulate = async (target: string, files: Files): Promise<FailureAdvice> =>
  (await ask(`simulate --lose ${target}`, files)).clusters[0]

async function findRow(kind: string, files: Files): Promise<Pick<FailureAdvice, 'remedies'>> {
  const { remedies }: FailureAdvice = (await ask('resilience', files)).clusters[0]
  return { remedies: remedies.filter(({ failure }) => failure === kind) }
}

/** Adds a driver file for each entry, which is a datacenter and further settings. */
function withClients(spec: ClusterSpec, ...clients: readonly (readonly [string, string])[]): Files {
  const files = writeCluster(spec)
  for (const [index, [datacenter, settings]] of clients.entries()) {
    const subnet = `10.0.${Object.keys(spec.nodes).indexOf(datacenter)}`
    files.set(
      `service${index}/application.conf`,
      `datastax-java-driver.basic {
  contact-points = ["${subnet}.1:9042", "${subnet}.2:9042"]
  session-keyspace = shop
  load-balancing-policy.local-datacenter = ${datacenter}
  request { ${settings} }
}
`,
    )
  }
  return files
}

const onlyEast = { ...twoSites, replication: { east: 3 } }
const [local, quorum] = ['consistency = LOCAL_QUORUM', 'consistency = QUORUM']

describe('the loss of the only datacenter with replicas', () => {
  test('adds nothing there, and gives the other one RF 3', async () => {
    const { remedies } = await findRow('datacenter', writeCluster(onlyEast))
    expect(remedies[0]).toMatchObject({
      keyspace: 'shop',
      plan: ['change-factor', '--keyspace', 'shop', '--dc', 'west', '--to', '3'],
      commands: ['foretell plan change-factor --keyspace shop --dc west --to 3'],
    })
    expect(remedies.map(({ change }) => change)).toEqual([{ replication: { east: 3, west: 3 } }])
  })

  test('moves an application only after its data', async () => {
    const files = withClients(onlyEast, ['east', local])
    for (const { remedies } of [await findRow('datacenter', files), await simulate('dc:east', files)])
      expect(remedies[0]!.title).toMatch(/^Give shop RF 3 in west, then run the application in west too/)
  })

  test('takes an application off QUORUM, which would then need both datacenters', async () => {
    const { remedies } = await simulate('dc:east', withClients(onlyEast, ['east', quorum]))
    expect(remedies[0]!.change).toMatchObject({ replication: { east: 3, west: 3 }, read: 'LOCAL_QUORUM' })
  })

  test('says so if the roles would need nodes in the lost datacenter', async () => {
    const spec = { nodes: { east: ['r1', 'r2'], west: threeRacks }, replication: { east: 2 }, authReplication: 1 }
    const [first] = (await simulate('dc:east', withClients(spec, ['east', local]))).remedies
    expect(first!.change).toEqual({ replication: { east: 2, west: 3 }, failover: ['west'] })
    expect(first!.cost).toContain('Logins can still fail')
  })

  test('still asks for the data first where no remedy can be verified', async () => {
    // Without the files of west, nothing shows that it has room for the replicas.
    const files = new Map(
      [...withClients(onlyEast, ['east', quorum])].filter(([path]) => !/^west\/west-[23]/.test(path)),
    )
    const { remedies, remedyLimits } = await simulate('dc:east', files)
    expect(remedies).toEqual([])
    expect(remedyLimits[0]!.says).toMatch(/needs the data first.*change QUORUM to a local.*Give shop RF 3 in west/)
  })
})

test('an application that only lacks a second site gets a sentence, and no change of the files', async () => {
  const { remedies, remedyLimits } = await simulate('dc:east', withClients(twoSites, ['east', local]))
  expect(remedies).toEqual([])
  expect(remedyLimits).toEqual([{ keyspace: 'shop', says: expect.stringContaining('another datacenter too') }])
})

test('a datacenter for analytics gets neither the replicas nor the application', async () => {
  const files = writeCluster(onlyEast)
  files.set('foretell.yaml', `${files.get('foretell.yaml')}datacenters: { west: { role: analytics } }\n`)
  const { remedies } = await simulate('dc:east', files)
  expect(remedies.map(({ change }) => change.replication)).toEqual([{ east: 3, dc3: 3 }])
})

test('two applications at QUORUM get the same remedy as one', async () => {
  const spec = { ...twoSites, replication: { east: 3, west: 2 } }
  const { remedies } = await findRow('node', withClients(spec, ['east', quorum], ['east', quorum]))
  expect(remedies[0]!.change).toEqual({
    replication: { east: 3, west: 3 },
    read: 'LOCAL_QUORUM',
    write: 'LOCAL_QUORUM',
  })
})

test('QUORUM on two racks gets a third rack and a local level, and no third datacenter', async () => {
  const racks = ['r1', 'r2', 'r1', 'r2']
  const spec = {
    nodes: { east: racks, west: racks },
    replication: { east: 3, west: 3 },
    workload: use('QUORUM', 'east'),
  }
  const { change } = (await findRow('link', writeCluster(spec))).remedies[0]!
  expect(change.read).toBe('LOCAL_QUORUM')
  expect(change.addNodes).toEqual([0, 1].map(() => ({ datacenter: 'east', rack: 'r3' })))
})

test('one remedy can add a rack to one datacenter, and nodes to the other', async () => {
  const spec = { nodes: { east: ['r1', 'r2', 'r1'], west: ['r1'] }, replication: { east: 3 } }
  const { change } = (await findRow('link', withClients(spec, ['east', quorum], ['west', quorum]))).remedies[0]!
  expect(change).toMatchObject({ replication: { east: 3, west: 3 }, read: 'LOCAL_QUORUM' })
  expect(change.addNodes!.map(({ datacenter }) => datacenter)).toEqual(['east', 'east', 'west', 'west'])
})

test('a failover is no remedy for EACH_QUORUM, even if a weaker rack then hides the finding', async () => {
  const spec = { nodes: { ...twoSites.nodes, north: ['r1', 'r2', 'r1'] }, replication: twoSites.replication }
  const each = 'consistency = EACH_QUORUM'
  const findings = await check(withClients(spec, ['east', each], ['west', each]))
  const { remedies } = findings.find(({ rule }) => rule === 'failure/lost-with-one-datacenter')!
  expect(remedies!.map(({ change }) => change)).toEqual([{ read: 'LOCAL_QUORUM', write: 'LOCAL_QUORUM' }])
})

test('new nodes come with RF 3', async () => {
  const spec = { nodes: { east: ['r1'], west: ['r1', 'r2'] }, replication: { east: 1, west: 2 } }
  const { change } = (await findRow('node', withClients(spec, ['east', quorum]))).remedies[0]!
  expect(change.addNodes).toBeDefined()
  for (const { datacenter } of change.addNodes!) expect(change.replication![datacenter]).toBe(3)
})

test('only an assertion gets RF 5', async () => {
  const spec = { nodes: { east: [...threeRacks, 'r4', 'r5'] }, replication: { east: 3 } }
  expect((await simulate('east-1,east-2,east-3', writeCluster(spec))).remedies).toEqual([])

  const findings = await check(writeCluster({ ...spec, assertions: ['shop survives any 2 nodes'] }))
  const failed = findings.find(({ rule }) => rule === 'assertions/failed')!
  expect(failed.remedies![0]!.change).toEqual({ replication: { east: 5 } })
})

test('a gate gets no remedy, as in its text', async () => {
  const files = writeCluster({ nodes: { east: threeRacks }, replication: { east: 2 } })
  expect((await simulate('east-1', files)).remedies[0]!.change).toEqual({ replication: { east: 3 } })
  expect((await simulate('east-1 --fail-on-outage', files)).remedies).toEqual([])
})

describe('no advice is taken back', () => {
  const listSerial = async (files: Files) =>
    (await check(files)).filter(({ rule }) => rule.includes('serial')).map(({ rule, severity }) => [rule, severity])

  test('LOCAL_SERIAL is advised only to clients in one datacenter', async () => {
    expect(await listSerial(withClients(twoSites, ['east', local]))).toEqual([['client/default-serial-level', 'info']])
    expect(await listSerial(withClients(twoSites, ['east', local], ['west', local]))).toEqual([])
  })

  test('LOCAL_SERIAL in two datacenters is a warning only with a transaction', async () => {
    const settings = `${local}, serial-consistency = LOCAL_SERIAL`
    const rule = 'consistency/local-serial-in-two-datacenters'
    expect(await listSerial(withClients(twoSites, ['east', settings], ['west', settings]))).toEqual([[rule, 'info']])

    const workload = { ...use('LOCAL_QUORUM', 'east', 'west'), serial: 'LOCAL_SERIAL' }
    expect(await listSerial(writeCluster({ ...twoSites, workload }))).toEqual([[rule, 'warning']])
  })

  test.each([1, 2, 3])('QUORUM stays beside SimpleStrategy with RF %i', async replication => {
    const findings = await check(writeCluster({ ...twoSites, replication, workload: use('QUORUM', 'east', 'west') }))
    const ofLevels = findings.filter(({ rule }) => /^(consistency|failure)\//.test(rule))
    expect(ofLevels).not.toEqual([])
    for (const { help, fixes, remedies = [] } of ofLevels) {
      expect(fixes).toEqual([])
      expect(remedies.filter(({ change }) => change.read && !change.replication)).toEqual([])
      if (help.includes('LOCAL_QUORUM')) expect(help).toContain('NetworkTopologyStrategy')
    }
  })
})
