/**
 * Carries out the plans that enable TLS between two nodes, add a datacenter with a third node, and enable
 * authentication. The datacenter is added again after a partial and a whole undo. It also verifies
 * what a plan says about steps that are done out of order.
 */

import { buildChangeReport } from '../../server/src/core/change-review/change-report.ts'
import { requestPlan } from '../unit/plans/plan-fixtures.ts'
import { waitUntil } from './cassandra-node.ts'
import { countRows, type Login } from './native-protocol.ts'
import { clientLogin } from './plan-actions.ts'
import {
  assertClientsSucceed,
  clientRows,
  deployFiles,
  getNode,
  listLiveNodes,
  startPlanCluster,
  startPlanNode,
  tryStartPlanNode,
  waitForRing,
  withConnection,
} from './plan-cluster.ts'
import { executePlan, executeSteps, type PlanLab, undoSteps } from './plan-execution.ts'
import { createGrowingWorkspace, growingPlans } from './plan-workspaces.ts'
import { type ExperimentReporter, readNodeOutput } from './restart-lab.ts'

async function enableEncryption(lab: PlanLab): Promise<void> {
  const { cluster, observe } = lab
  const start = cluster.files
  const result = requestPlan(...growingPlans.encryption, start)
  if (!result.ok && cluster.version.startsWith('3.')) return console.log(`no plan for TLS: ${result.error}`)
  if (!result.ok) throw new Error(result.error)
  const outboundTlsState = result.value.steps[1]!.after
  const { added } = buildChangeReport(start.snapshot, outboundTlsState.snapshot, undefined)
  const hasWarning = added.some(({ rule }) => rule === 'change/encryption-at-once')
  deployFiles(cluster, outboundTlsState)
  const hasStarted = await tryStartPlanNode(cluster, 'db2')
  if (hasStarted && !hasWarning) await assertClientsSucceed(cluster)
  // A seed starts without its peers, so only their logs show that it is cut off.
  const isCutOff = hasStarted
    ? readNodeOutput(getNode(cluster, 'db1').folder).includes('Rejected incoming TLS connection')
    : readNodeOutput(getNode(cluster, 'db2').folder).includes('Unable to gossip with any peers')
  observe(
    `TLS with optional: true before peers have keystores: the node ${hasStarted ? 'starts' : 'does not start'}`,
    (hasWarning ? isCutOff : hasStarted) ? undefined : '`foretell diff` predicted the opposite',
  )
  deployFiles(cluster, start)
  await startPlanNode(cluster, 'db2')
  await waitForRing(cluster)
  await executePlan(lab, growingPlans.encryption)
  const unencrypted = listLiveNodes(cluster).filter(
    ({ folder }) => !readNodeOutput(folder).includes('encryption: encrypted'),
  )
  observe(
    'every node accepts only TLS after the last step',
    unencrypted.length === 0 ? undefined : `still unencrypted: ${unencrypted.map(({ name }) => name)}`,
  )
}

const addDatacenterOnce = (lab: PlanLab) =>
  executePlan(lab, growingPlans.addDatacenter, {
    'Replicate the keyspaces': {
      async after() {
        const rowCount = await waitUntil('dc2 answers', () =>
          withConnection(getNode(lab.cluster, 'db3'), undefined, connection =>
            countRows(connection, `${clientRows} AND id = 0`, 'LOCAL_QUORUM'),
          ),
        )
        lab.observe(
          'out of order: reads in dc2 miss an existing row before the rebuild',
          rowCount === 0 ? undefined : 'the row was returned',
        )
      },
    },
  })

/** Every step ends with a write, so dc2 lacks rows after each undo unless the next rebuild really streams. */
async function addDatacenter(lab: PlanLab): Promise<void> {
  const { cluster, observe } = lab
  const observeRows = async (moment: string) => {
    const found = await withConnection(getNode(cluster, 'db3'), undefined, connection =>
      countRows(connection, clientRows, 'LOCAL_QUORUM'),
    )
    observe(
      `${moment}, dc2 returns all ${cluster.rowCount} rows at LOCAL_QUORUM`,
      found === cluster.rowCount ? undefined : `it returns ${found}`,
    )
  }
  const plan = await addDatacenterOnce(lab)
  const steps = plan.steps.slice(plan.steps.findIndex(({ title }) => title.startsWith('Replicate the keyspaces')))
  await undoSteps(lab, plan, steps[0]!)
  await executeSteps(lab, { ...plan, steps })
  await observeRows('after a second rebuild of the same node')
  await undoSteps(lab, plan, plan.steps[0]!)
  await executePlan(lab, growingPlans.addDatacenter)
  await observeRows('after the whole undo and a new start')
}

async function enableAuthentication(lab: PlanLab): Promise<void> {
  const { cluster, observe } = lab
  const observeRejection = async (description: string, message: RegExp, cql: string, login?: Login) => {
    const reply = await waitUntil('db1 answers', () =>
      withConnection(getNode(cluster, 'db1'), login, connection => connection.query(cql, 'ONE')),
    )
    const actual = reply.kind === 'ok' ? 'the statement was accepted' : reply.message
    observe(`out of order: ${description}`, message.test(actual) ? undefined : actual)
  }
  const read = `SELECT id FROM ${clientRows}`
  await executePlan(lab, growingPlans.login, {
    'Enable authentication on one node': {
      avoidedNode: 'db1',
      before: () =>
        observeRejection(
          'CREATE ROLE is rejected without authentication',
          /anonymous|doesn't support PASSWORD/,
          "CREATE ROLE early WITH LOGIN = true AND PASSWORD = 'early'",
        ),
      after: () => observeRejection('a client without credentials is rejected', /Unexpected message QUERY/, read),
    },
    'Enable authorization on one node': {
      avoidedNode: 'db1',
      before: () =>
        observeRejection(
          'GRANT is rejected without authorization',
          /not supported by AllowAllAuthorizer/,
          `GRANT ALL ON KEYSPACE shop TO ${clientLogin.name}`,
          cluster.operatorLogin,
        ),
      afterRestart: () =>
        observeRejection('a role without permissions is rejected', /no SELECT permission/, read, clientLogin),
    },
  })
}

export async function runPlanLab(version: string, observe: ExperimentReporter): Promise<void> {
  const lab = { cluster: await startPlanCluster(version, createGrowingWorkspace(version)), observe }
  for (const procedure of [enableEncryption, addDatacenter, enableAuthentication]) await procedure(lab)
}
