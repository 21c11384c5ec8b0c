/**
 * Compares the warnings about repair schedules and clocks with two real nodes. Each has a run that must fail and one
 * that must work, and `foretell check` must warn about exactly the runs that fail.
 */

import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { runCommand } from '../unit/cli/run-command.ts'
import { createClusterState } from '../unit/plans/plan-fixtures.ts'
import { createNodeFiles, withNodes } from './cassandra-node.ts'
import { executeCql } from './native-protocol.ts'
import {
  getNode,
  type PlanCluster,
  runNodetoolOn,
  startPlanCluster,
  tryStartPlanNode,
  waitForRing,
  withConnection,
} from './plan-cluster.ts'
import { clientTable, getWorkspaceAddress, schemaPath } from './plan-workspaces.ts'
import { readNodeOutput } from './restart-lab.ts'

const version = process.argv[2] ?? '5.0.9'
const names = ['db1', 'db2']
const seeds = [1, 2].map(getWorkspaceAddress)
const config = `cassandra: "${version}"\n`

const files: readonly (readonly [string, string])[] = [
  [
    schemaPath,
    `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 2};
${clientTable}
CREATE TABLE shop.orders (id int PRIMARY KEY);
`,
  ],
  ...names.flatMap((name, index) => {
    const node = { name, address: seeds[index]!, datacenter: 'east', rack: 'r1', tokens: [BigInt(index) << 62n] }
    return Object.entries(createNodeFiles(version, node, { seeds })).map(
      ([file, text]) => [`${name}/${file}`, text] as const,
    )
  }),
]

/** Unpacks Debian's libfaketime into .cache/, which needs no root, and returns the path of the library. */
function fetchFaketime(): string {
  const cwd = `${process.cwd()}/.cache/faketime`
  if (!existsSync(join(cwd, 'usr'))) {
    mkdirSync(cwd, { recursive: true })
    execFileSync('apt-get', ['download', '-qq', 'libfaketime'], { cwd })
    execFileSync('dpkg-deb', ['-x', readdirSync(cwd).find(name => name.endsWith('.deb'))!, '.'], { cwd })
  }
  const paths = readdirSync(cwd, { recursive: true, encoding: 'utf8' })
  return join(cwd, paths.find(path => path.endsWith('/libfaketime.so.1'))!)
}

const mismatches: string[] = []

async function compare(run: string, fails: boolean, rule: string, added: Readonly<Record<string, string>>) {
  const workspace = Object.entries({ ...Object.fromEntries(files), 'foretell.yaml': config, ...added })
  const { output } = await runCommand(['check', '--format', 'json'], workspace)
  const findings: readonly { rule: string; severity: string }[] = JSON.parse(output).findings
  const warns = findings.some(finding => finding.rule === rule && finding.severity === 'warning')
  console.log(`${run}: ${fails ? 'fails' : 'works'}, and Foretell ${warns ? 'warns' : 'is silent'}`)
  if (warns !== fails) mismatches.push(run)
}

let nextId = 0

/** Returns how many of the writes time out. */
const writeRows = (cluster: PlanCluster, name: string, count: number): Promise<number> =>
  withConnection(getNode(cluster, name), undefined, async connection => {
    let timeouts = 0
    for (let i = 0; i < count; i++) {
      const reply = await connection.query(`INSERT INTO shop.orders (id) VALUES (${nextId++})`, 'QUORUM')
      if (reply.kind === 'error' && reply.code !== 0x1100) throw new Error(reply.message)
      if (reply.kind === 'error') timeouts++
    }
    return timeouts
  })

const repair = (cluster: PlanCluster, name: string): Promise<string> => runNodetoolOn(cluster, name, ['repair', 'shop'])

const schedule = (...hours: readonly number[]) =>
  Object.fromEntries(names.map((name, index) => [`${name}/crontab`, `0 ${hours[index]} * * * nodetool repair shop\n`]))

async function checkRepairs(cluster: PlanCluster): Promise<void> {
  const rule = 'repair/incremental-at-same-time'
  await writeRows(cluster, 'db1', 200)
  for (const name of names) await repair(cluster, name)
  await compare('repairs in turn', false, rule, schedule(2, 4))
  // A repair of so few rows is short, so one may end before the other nodetool has started.
  for (let round = 1; round <= 5; round++) {
    await writeRows(cluster, 'db1', 200)
    const results = await Promise.allSettled(names.map(name => repair(cluster, name)))
    const failures = results.filter(({ status }) => status === 'rejected').length
    console.log(`  round ${round}: ${failures} of 2 repairs failed`)
    const hasCollided = names.some(name =>
      readNodeOutput(getNode(cluster, name).folder).includes('intersecting sstables'),
    )
    if (failures > 0 && hasCollided) return compare('repairs at the same time', true, rule, schedule(2, 2))
  }
  throw new Error('the repairs never collided')
}

async function checkClock(cluster: PlanCluster, library: string, seconds: number, mustFail: boolean): Promise<void> {
  // The JVM waits on the monotonic clock, which must stay as it is.
  const variables = [`FAKETIME=-${seconds}`, 'FAKETIME_DONT_FAKE_MONOTONIC=1', 'FAKETIME_FORCE_MONOTONIC_FIX=0']
  if (!(await tryStartPlanNode(cluster, 'db2', [], ['env', `LD_PRELOAD=${library}`, ...variables])))
    throw new Error('db2 does not start')
  await waitForRing(cluster)
  const reply = await withConnection(getNode(cluster, 'db2'), undefined, connection =>
    executeCql(connection, 'SELECT toUnixTimestamp(now()) FROM system.local'),
  )
  const lag = Date.now() - Number(reply.readBigInt64BE(reply.length - 8))
  const timeouts = await writeRows(cluster, 'db2', 5)
  console.log(`  db2 is ${lag} ms behind, and ${timeouts} of 5 writes through it timed out`)
  if (timeouts !== (mustFail ? 5 : 0)) throw new Error('the writes did not end as expected')
  // Both nodes must still see each other as up.
  await waitForRing(cluster)
  await compare(`a clock ${seconds} s behind`, mustFail, 'timeouts/clock-skew-beyond-timeout', {
    'foretell.yaml': `${config}clockSkew: ${seconds}s\n`,
  })
}

const library = fetchFaketime()
await withNodes(async () => {
  const workspace = [...files, ['foretell.yaml', config] as const].map(([path, text]) => ({ path, text }))
  const cluster = await startPlanCluster(version, createClusterState(workspace))
  await checkRepairs(cluster)
  await checkClock(cluster, library, 1, false)
  await checkClock(cluster, library, 5, true)
})
if (mismatches.length > 0) throw new Error(`Foretell is wrong about ${mismatches.join(', and ')}`)
console.log(`clocks and repairs on ${version}: passed`)
