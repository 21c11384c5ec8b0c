/**
 * Plans of `foretell plan` followed on real nodes, with writes and reads after every restart and step: TLS between
 * two nodes, a datacenter with a third one, then logins. What a plan says of steps out of order is tried, too.
 */

import { join } from 'node:path'
import { changeReport } from '../../server/src/core/change-review/change-report.ts'
import type { PlanRequest } from '../../server/src/core/plans/procedure.ts'
import type { Plan, PlannedStep } from '../../server/src/core/plans/write-plan.ts'
import { ask, planFor } from '../plans/plan-of.ts'
import { eventually } from './cassandra-node.ts'
import { countOf, done, type Login } from './native-protocol.ts'
import {
  addressOf,
  allRows,
  asClient,
  carryOut,
  type PlannedCluster,
  restart,
  serves,
  startPlannedCluster,
  startsWith,
} from './planned-cluster.ts'
import { type Observe, outputOf } from './restart-lab.ts'

/** What the operator adds to a step. */
interface ByHand {
  /** Nodes that the step says clients cannot use yet. */
  readonly without?: string
  readonly before?: () => Promise<void>
  readonly after?: () => Promise<void>
}

/** `byHand` goes by the first words of steps; one that no step has is an error. */
async function follow(
  cluster: PlannedCluster,
  plan: Plan,
  observe: Observe,
  byHand: Readonly<Record<string, ByHand>>,
): Promise<void> {
  const added = new Map<PlannedStep | undefined, ByHand>(
    Object.entries(byHand).map(([words, what]) => [plan.steps.find(step => step.do.startsWith(words)), what]),
  )
  if (added.has(undefined)) throw new Error(`${plan.name} has other steps than the lab knows`)
  for (const step of plan.steps) {
    const { without, before, after } = added.get(step) ?? {}
    const clientsGoOn = () =>
      serves(
        cluster,
        [...cluster.running.keys()].filter(name => name !== without),
      )
    await before?.()
    cluster.files = step.after
    for (const action of step.actions) await carryOut(cluster, action, clientsGoOn)
    await clientsGoOn()
    await after?.()
    observe(`${plan.name}: ${step.do}`)
  }
}

/** What is wrong where a statement is not refused with these words. */
async function unlessRefused(words: RegExp, cql: string, login?: Login): Promise<string | undefined> {
  const reply = await eventually('db1 answers', () =>
    asClient('db1', login, connection => connection.query(cql, 'ONE')),
  )
  if (reply.kind === 'ok') return 'it is accepted'
  return words.test(reply.message) ? undefined : reply.message
}

async function encrypt(cluster: PlannedCluster, observe: Observe): Promise<void> {
  const result = ask('internode-encryption', { to: 'all' }, cluster.files)
  if (!result.ok) return console.log(`no plan for TLS: ${result.error}`)
  const plan = result.value
  const dialling = plan.steps[1]!.after
  const { added } = changeReport(cluster.files.snapshot, dialling.snapshot, undefined)
  const isWarnedOf = added.some(({ rule }) => rule === 'change/encryption-at-once')
  const hasStarted = await startsWith(cluster, 'db2', dialling)
  if (hasStarted) await serves(cluster)
  const isCutOff = outputOf(join(cluster.home, 'db2')).includes('Unable to gossip with any peers')
  observe(
    `TLS with optional: true before others have keystores: the node ${hasStarted ? 'serves' : 'does not start'}`,
    (isWarnedOf ? isCutOff && !hasStarted : hasStarted) ? undefined : '`foretell diff` says otherwise',
  )
  await restart(cluster, 'db2')
  await follow(cluster, plan, observe, {})
  const plain = [...cluster.running.keys()].filter(
    name => !outputOf(join(cluster.home, name)).includes('encryption: encrypted'),
  )
  observe('in the end every node listens for TLS alone', plain.length === 0 ? undefined : `not ${plain}`)
}

async function addDatacenter(cluster: PlannedCluster, observe: Observe): Promise<void> {
  const request: PlanRequest = { datacenter: 'dc2', hosts: [{ name: 'db3', address: addressOf('db3') }] }
  await follow(cluster, planFor('add-datacenter', request, cluster.files), observe, {
    'Start the nodes': { after: () => restart(cluster, 'db3') },
    'Keep copies': {
      without: 'db3',
      async after() {
        const found = await eventually('dc2 answers', () =>
          asClient('db3', undefined, connection => countOf(connection, `${allRows} AND id = 0`, 'LOCAL_QUORUM')),
        )
        observe(
          'out of order: before the rebuild dc2 answers without an old row',
          found === 0 ? undefined : 'it has it',
        )
      },
    },
  })
}

const shipped = { name: 'cassandra', password: 'cassandra' }
const operator = { name: 'operator', password: 'of the lab' }
const client = { name: 'client', password: 'of the lab' }

async function askForLogins(cluster: PlannedCluster, observe: Observe): Promise<void> {
  const run = (login: Login, cql: string) =>
    eventually(cql, () => asClient('db1', login, connection => done(connection, cql)))
  const create = ({ name, password }: Login) =>
    `CREATE ROLE IF NOT EXISTS ${name} WITH PASSWORD = '${password}' AND LOGIN = true`
  const [read, grant] = [`SELECT id FROM ${allRows}`, `GRANT ALL ON KEYSPACE shop TO ${client.name}`]
  await follow(cluster, planFor('login', {}, cluster.files), observe, {
    'Ask for logins on one node': {
      without: 'db1',
      before: async () =>
        observe(
          'out of order: no role is made where no login is asked for',
          await unlessRefused(/anonymous|doesn't support PASSWORD/, create(client)),
        ),
      async after() {
        observe(
          'out of order: a client without a login is refused',
          await unlessRefused(/Unexpected message QUERY/, read),
        )
        await run(shipped, `${create(operator)} AND SUPERUSER = true`)
        await run(operator, create(client))
        await run(operator, 'ALTER ROLE cassandra WITH LOGIN = false AND SUPERUSER = false')
      },
    },
    'Give every client': {
      async before() {
        cluster.login = client
      },
    },
    'Ask for permissions on one node': {
      without: 'db1',
      before: async () =>
        observe(
          'out of order: nothing is granted where no permission is asked for',
          await unlessRefused(/not supported by AllowAllAuthorizer/, grant, operator),
        ),
      async after() {
        observe(
          'out of order: a role without permissions is refused',
          await unlessRefused(/no SELECT permission/, read, client),
        )
        await run(operator, grant)
      },
    },
  })
}

export async function planLab(release: string, observe: Observe): Promise<void> {
  const cluster = await startPlannedCluster(release)
  for (const procedure of [encrypt, addDatacenter, askForLogins]) await procedure(cluster, observe)
}
