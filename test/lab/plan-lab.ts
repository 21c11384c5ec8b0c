/**
 * Carries out plans from `foretell plan` on real nodes, with writes and reads after every restart and step. It enables
 * TLS between two nodes, adds a datacenter with a third node, and then enables authentication. It also verifies what a
 * plan says about steps that are done out of order.
 */

import { join } from 'node:path'
import { buildChangeReport } from '../../server/src/core/change-review/change-report.ts'
import type { Plan, PlannedStep } from '../../server/src/core/plans/generate-plan.ts'
import type { PlanRequest } from '../../server/src/core/plans/procedure.ts'
import { requestPlan, requirePlan } from '../plans/plan-fixtures.ts'
import { waitUntil } from './cassandra-node.ts'
import { countRows, executeCql, type Login } from './native-protocol.ts'
import {
  allRows,
  assertNodesServe,
  executeAction,
  getWorkspaceAddress,
  type PlanCluster,
  restartNode,
  startPlanCluster,
  tryRestartNode,
  withClientConnection,
} from './plan-cluster.ts'
import { type ExperimentReporter, readNodeOutput } from './restart-lab.ts'

/** The actions that an operator adds to a step. */
interface StepHooks {
  /** A node that clients cannot use yet, according to the step. */
  readonly without?: string
  readonly before?: () => Promise<void>
  readonly after?: () => Promise<void>
}

/** Carries out a plan. `hooks` is keyed by the first words of a step, and a key that matches no step is an error. */
async function executePlan(
  cluster: PlanCluster,
  plan: Plan,
  observe: ExperimentReporter,
  hooks: Readonly<Record<string, StepHooks>>,
): Promise<void> {
  const hooksByStep = new Map<PlannedStep | undefined, StepHooks>(
    Object.entries(hooks).map(([prefix, stepHooks]) => [
      plan.steps.find(step => step.title.startsWith(prefix)),
      stepHooks,
    ]),
  )
  if (hooksByStep.has(undefined)) throw new Error(`${plan.name} has no step for one of the lab's hooks`)
  for (const step of plan.steps) {
    const { without: excludedNode, before, after } = hooksByStep.get(step) ?? {}
    const checkClients = () =>
      assertNodesServe(
        cluster,
        [...cluster.running.keys()].filter(name => name !== excludedNode),
      )
    await before?.()
    cluster.files = step.after
    for (const action of step.actions) await executeAction(cluster, action, checkClients)
    await checkClients()
    await after?.()
    observe(`${plan.name}: ${step.title}`)
  }
}

/**
 * Runs a statement that must be rejected with a matching message. Returns what happened instead, or undefined if it
 * was.
 */
async function checkRejected(messagePattern: RegExp, cql: string, login?: Login): Promise<string | undefined> {
  const reply = await waitUntil('db1 answers', () =>
    withClientConnection('db1', login, connection => connection.query(cql, 'ONE')),
  )
  if (reply.kind === 'ok') return 'the statement was accepted'
  return messagePattern.test(reply.message) ? undefined : reply.message
}

async function enableEncryption(cluster: PlanCluster, observe: ExperimentReporter): Promise<void> {
  const result = requestPlan('internode-encryption', { to: 'all' }, cluster.files)
  if (!result.ok) return console.log(`no plan for TLS: ${result.error}`)
  const plan = result.value
  const outboundTlsState = plan.steps[1]!.after
  const { added } = buildChangeReport(cluster.files.snapshot, outboundTlsState.snapshot, undefined)
  const hasWarning = added.some(({ rule }) => rule === 'change/encryption-at-once')
  const hasStarted = await tryRestartNode(cluster, 'db2', outboundTlsState)
  if (hasStarted) await assertNodesServe(cluster)
  const isCutOff = readNodeOutput(join(cluster.home, 'db2')).includes('Unable to gossip with any peers')
  observe(
    `TLS with optional: true before peers have keystores: the node ${hasStarted ? 'starts' : 'does not start'}`,
    (hasWarning ? isCutOff && !hasStarted : hasStarted) ? undefined : '`foretell diff` predicted the opposite',
  )
  await restartNode(cluster, 'db2')
  await executePlan(cluster, plan, observe, {})
  const unencryptedNodes = [...cluster.running.keys()].filter(
    name => !readNodeOutput(join(cluster.home, name)).includes('encryption: encrypted'),
  )
  observe(
    'every node accepts only TLS after the last step',
    unencryptedNodes.length === 0 ? undefined : `still unencrypted: ${unencryptedNodes}`,
  )
}

async function addDatacenter(cluster: PlanCluster, observe: ExperimentReporter): Promise<void> {
  const request: PlanRequest = { datacenter: 'dc2', hosts: [{ name: 'db3', address: getWorkspaceAddress('db3') }] }
  await executePlan(cluster, requirePlan('add-datacenter', request, cluster.files), observe, {
    'Start the nodes': { after: () => restartNode(cluster, 'db3') },
    'Replicate the keyspaces': {
      without: 'db3',
      async after() {
        const rowCount = await waitUntil('dc2 answers', () =>
          withClientConnection('db3', undefined, connection =>
            countRows(connection, `${allRows} AND id = 0`, 'LOCAL_QUORUM'),
          ),
        )
        observe(
          'out of order: reads in dc2 miss an existing row before the rebuild',
          rowCount === 0 ? undefined : 'the row was returned',
        )
      },
    },
  })
}

const defaultSuperuser = { name: 'cassandra', password: 'cassandra' }
const operator = { name: 'operator', password: 'of the lab' }
const client = { name: 'client', password: 'of the lab' }

async function enableAuthentication(cluster: PlanCluster, observe: ExperimentReporter): Promise<void> {
  const run = (login: Login, cql: string) =>
    waitUntil(cql, () => withClientConnection('db1', login, connection => executeCql(connection, cql)))
  const formatCreateRole = ({ name, password }: Login) =>
    `CREATE ROLE IF NOT EXISTS ${name} WITH PASSWORD = '${password}' AND LOGIN = true`
  const [read, grant] = [`SELECT id FROM ${allRows}`, `GRANT ALL ON KEYSPACE shop TO ${client.name}`]
  await executePlan(cluster, requirePlan('login', {}, cluster.files), observe, {
    'Enable authentication on one node': {
      without: 'db1',
      before: async () =>
        observe(
          'out of order: CREATE ROLE is rejected without authentication',
          await checkRejected(/anonymous|doesn't support PASSWORD/, formatCreateRole(client)),
        ),
      async after() {
        observe(
          'out of order: a client without credentials is rejected',
          await checkRejected(/Unexpected message QUERY/, read),
        )
        await run(defaultSuperuser, `${formatCreateRole(operator)} AND SUPERUSER = true`)
        await run(operator, formatCreateRole(client))
        await run(operator, 'ALTER ROLE cassandra WITH LOGIN = false AND SUPERUSER = false')
      },
    },
    'Configure every client': {
      async before() {
        cluster.login = client
      },
    },
    'Enable authorization on one node': {
      without: 'db1',
      before: async () =>
        observe(
          'out of order: GRANT is rejected without authorization',
          await checkRejected(/not supported by AllowAllAuthorizer/, grant, operator),
        ),
      async after() {
        observe(
          'out of order: a role without permissions is rejected',
          await checkRejected(/no SELECT permission/, read, client),
        )
        await run(operator, grant)
      },
    },
  })
}

export async function runPlanLab(version: string, observe: ExperimentReporter): Promise<void> {
  const cluster = await startPlanCluster(version)
  for (const procedure of [enableEncryption, addDatacenter, enableAuthentication]) await procedure(cluster, observe)
}
