/**
 * Runs a Python application against real nodes, and compares the lines that fail with those that `simulate` lists:
 * with all nodes up, with a node down, and with a datacenter down.
 *
 *     node test/lab/run.mjs --application 5.0.9
 *
 * Requires pip, and what lab.ts requires.
 */
import { execFile } from 'node:child_process'
import { rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { clientPort, waitUntil, withNodes, writeFiles } from './cassandra-node.ts'
import {
  type FailureCluster,
  nodes,
  rangeKeys,
  schemaStatements,
  startFailureCluster,
  writeClusterFiles,
} from './failure-cluster.ts'
import { executeCql } from './native-protocol.ts'
import { measureWithRetries, simulate } from './predictions.ts'
import { installPythonDriver } from './python-driver.ts'

const index = 'CREATE INDEX ON nts22.t (v)'

/** Each function runs for one key of each token range. Any error but Unavailable ends the program. */
const writeApplication = (datacenter: string): string => `import json, os
from cassandra import ConsistencyLevel, Unavailable
from cassandra.cluster import EXEC_PROFILE_DEFAULT, Cluster, ExecutionProfile, NoHostAvailable
from cassandra.policies import DCAwareRoundRobinPolicy
from cassandra.query import SimpleStatement

profile = ExecutionProfile(load_balancing_policy=DCAwareRoundRobinPolicy("${datacenter}"), request_timeout=60)
cluster = Cluster([os.environ["DB_HOST"]], port=${clientPort}, execution_profiles={EXEC_PROFILE_DEFAULT: profile},
                  connect_timeout=60, control_connection_timeout=60)
session = cluster.connect("nts22", wait_for_all_pools=True)

def save(key):
    session.execute("INSERT INTO t (id, v) VALUES (%s, 1)", [key])

def claim(key):
    session.execute("INSERT INTO l (id, v) VALUES (%s, 1) IF NOT EXISTS", [key])

def claim_locally(key):
    statement = SimpleStatement("UPDATE l SET v = 1 WHERE id = %s IF v != 2")
    statement.serial_consistency_level = ConsistencyLevel.LOCAL_SERIAL
    session.execute(statement, [key])

def search(key):
    query = "SELECT id FROM t WHERE v = 1"
    session.execute(SimpleStatement(query, consistency_level=ConsistencyLevel.LOCAL_QUORUM))

def fails(function):
    try:
        for key in ${JSON.stringify(rangeKeys.map(({ key }) => key))}:
            function(key)
    except Unavailable:
        return True
    except NoHostAvailable as error:
        if not any(isinstance(cause, Unavailable) for cause in error.errors.values()):
            raise
        return True

print(json.dumps([f.__code__.co_firstlineno + 1 for f in [save, claim, claim_locally, search] if fails(f)]))
`

const home = resolve('.cache/lab/application')
const packages = installPythonDriver()

/** Returns whether the lines are the same, for the application in one datacenter. */
async function compareLines({ version, killed }: FailureCluster, datacenter: string): Promise<boolean> {
  const folder = join(home, datacenter)
  writeClusterFiles(folder, version, { nodes, schema: [...schemaStatements, index] })
  writeFiles(folder, { 'app.py': writeApplication(datacenter) })
  const { statements = [] } = await simulate(
    folder,
    killed.flatMap(({ name }) => ['--lose', name]),
  )
  const predicted = JSON.stringify(statements.map(({ line }) => line))
  const { address } = nodes.find(node => node.datacenter === datacenter && !killed.includes(node))!
  const env = { ...process.env, PYTHONPATH: packages, DB_HOST: address }
  const run = (): Promise<string> =>
    promisify(execFile)('python3', ['app.py'], { cwd: folder, env }).then(
      ({ stdout }) => stdout.replace(/\s/g, ''),
      String,
    )
  const real = await measureWithRetries(run, lines => lines === predicted)
  const down = killed.map(({ name }) => name).join(', ') || 'no node'
  console.log(`${down} down, application in ${datacenter}: lines ${real} fail, predicted ${predicted}`)
  return real === predicted
}

const steps = [
  { kill: [], datacenters: ['dc1'] },
  { kill: ['node4'], datacenters: ['dc1', 'dc2'] },
  { kill: ['node5', 'node6'], datacenters: ['dc1'] },
]

rmSync(home, { recursive: true, force: true })
const results: boolean[] = []
await withNodes(async () => {
  const cluster = await startFailureCluster(process.argv[2] ?? '5.0.9', join(home, 'nodes'))
  const coordinator = cluster.getCoordinator('dc1')
  await executeCql(coordinator, index)
  await waitUntil(
    'the index is built',
    async () => (await coordinator.query('SELECT id FROM nts22.t WHERE v = 1', 'ALL')).kind === 'ok',
  )
  for (const { kill, datacenters } of steps) {
    for (const name of kill) await cluster.kill(name)
    await cluster.waitForFailureDetection()
    for (const datacenter of datacenters) results.push(await compareLines(cluster, datacenter))
  }
})
process.exit(results.every(Boolean) ? 0 : 1)
