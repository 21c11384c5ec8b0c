/**
 * Procedure: enables authentication and authorization without interrupting clients. Their roles exist on every node
 * before any client is required to log in.
 */

import { findReadSafeguard } from '../../changes/read-safeguard.ts'
import { getReplicaLayout } from '../../changes/replica-layout.ts'
import { unique } from '../../collections/lists.ts'
import { err, ok } from '../../control-flow/result.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { findUser } from '../../model/client/client.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import type { Node } from '../../model/node/node.ts'
import { getClassSetting, getRawNodeSetting, getSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { checkOthers, formatCqlshCommand } from '../commands/cqlsh-command.ts'
import { nodetoolCommands, quoteCqlName } from '../commands/operator-commands.ts'
import {
  createPlanFileDrafts,
  draftSettingEdit,
  type PlanFileDrafts,
  validateNodesEditable,
} from '../edits/file-drafts.ts'
import type {
  FileTextByPath,
  PlanClusterState,
  PlanPrecondition,
  PlanStep,
  PlanStepAction,
  Procedure,
} from '../procedure.ts'
import { withRestrictedReads } from '../replication/read-restrictions.ts'
import { buildAlterStatement, findRfByDatacenter, writeReplicationMigration } from '../replication/replication-edits.ts'
import { listRepairSteps } from '../replication/replication-steps.ts'
import { endsWithNodes, findTypedNode, stopAfter } from '../requests/typed-edit.ts'
import { listNodeOutagePreconditions } from '../safety/step-outage.ts'
import { stableRingPrecondition } from '../steps/cluster-checks.ts'
import { buildConfigRestartActions, createRollingStep } from '../steps/rolling-restart.ts'

const hasAuthenticator = (node: Node) => knownValue(getClassSetting(node, 'authenticator')) !== 'AllowAllAuthenticator'
const hasAuthorizer = (node: Node) => knownValue(getClassSetting(node, 'authorizer')) !== 'AllowAllAuthorizer'

const accessSettings = {
  authenticator: { isEnabled: hasAuthenticator, usualClass: 'PasswordAuthenticator' },
  authorizer: { isEnabled: hasAuthorizer, usualClass: 'CassandraAuthorizer' },
}
type AccessSetting = keyof typeof accessSettings

/** Enables the setting on those nodes that lack it, with the class and the parameters that the user has typed. */
function draftAccess(drafts: PlanFileDrafts, state: PlanClusterState, key: AccessSetting, nodes = state.cluster.nodes) {
  const { isEnabled, usualClass } = accessSettings[key]
  for (const node of nodes.filter(other => !isEnabled(other))) {
    const typed = findTypedNode(state, node.name)
    const value = typed && isEnabled(typed) ? knownValue(getSetting(typed, key)) : undefined
    const text = value && (knownValue(getRawNodeSetting(typed!, key)) ?? JSON.stringify(value))
    draftSettingEdit(drafts, [node], [key], text || usualClass)
  }
}

export const enableAuthProcedure: Procedure = {
  name: 'login',
  summary: 'Enable authentication and authorization',
  usage: '',
  keywords: 'password, login, roles, permissions, PasswordAuthenticator, security',
  options: [],
  changedKeys: ['authorizer', 'authenticator'],
  plan(_, state) {
    const problem = validateNodesEditable(state, state.cluster.nodes)
    if (problem !== undefined) return err(problem)
    if (state.cluster.nodes.every(node => hasAuthenticator(node) && hasAuthorizer(node)))
      return err('Authentication and authorization are already enabled on every node.')

    const logins = [
      ...listReplicationSteps(state),
      ...(state.cluster.nodes.every(hasAuthenticator)
        ? [{ ...enableAuthenticationStep, isMade: true }]
        : [createRolesStep, configureClientsStep, enableAuthenticationStep]),
    ]
    const steps: readonly PlanStep[] = [
      ...logins,
      grantPermissionsStep,
      { ...enableAuthorizationStep, preconditions: before => [checkPermissions(before)] },
    ]
    const isOnlyLogin = endsWithNodes(state, node => !hasAuthorizer(node))
    return ok({
      title: isOnlyLogin ? 'Enable authentication' : 'Enable authentication and authorization',
      isRationaleBackground: true,
      rationale: joinSentences(
        'After a node restarts with authentication enabled, it rejects clients without credentials.',
        'A node without authentication ignores credentials, so clients can start sending them early.',
      ),
      ...(isOnlyLogin
        ? stopAfter(logins.length, steps, 'After this plan, every role can still read and change all data.')
        : { steps }),
    })
  },
}

const recommendedAuthRf = 3

const findAuthKeyspace = ({ keyspaces }: Cluster) => keyspaces.find(({ name }) => name === authKeyspaceName)

const areDatacentersKnown = ({ datacenters, nodesWithoutDatacenter }: Cluster) =>
  datacenters.length > 0 && nodesWithoutDatacenter.length === 0

/** Computes three replicas for each datacenter, or one per node if there are fewer nodes. It never lowers a factor. */
function computeAuthFactors(cluster: Cluster): ReadonlyMap<string, number> {
  const keyspace = findAuthKeyspace(cluster)
  const current = keyspace && findRfByDatacenter(keyspace)
  const factors = new Map(current)
  for (const { name, nodes } of cluster.datacenters)
    factors.set(name, Math.max(factors.get(name) ?? 0, Math.min(recommendedAuthRf, nodes.length)))
  return factors
}

function draftAuthReplication(state: PlanClusterState): FileTextByPath {
  const drafts = createPlanFileDrafts(state)
  writeReplicationMigration(drafts, state, new Map([[authKeyspaceName, computeAuthFactors(state.cluster)]]))
  return drafts.contents
}

/** If authentication is already enabled, logins read the keyspace while its replicas change. */
function listReplicationSteps(state: PlanClusterState): readonly PlanStep[] {
  const { cluster } = state
  const safeguard = findReadSafeguard(getReplicaLayout(cluster), authKeyspaceName, [computeAuthFactors(cluster)])
  return [
    ...listRepairSteps(
      safeguard.needsRepairFirst ? [authKeyspaceName] : [],
      'Repair system_auth',
      'Without the repair, a role can be lost when its replicas move to other nodes.',
    ),
    ...withRestrictedReads([safeguard], 'the replication change', [createReplicationStep(state)]),
  ]
}

/** The files do not show whether the statement and the repair have run, so the step always has both. */
function createReplicationStep({ cluster }: PlanClusterState): PlanStep {
  return {
    title: 'Replicate system_auth to every datacenter',
    guarantee: 'as before',
    preconditions: () => [
      stableRingPrecondition,
      {
        description: joinSentences(
          'Write down the current replication of keyspace `system_auth`.',
          'The statement below must not lower a replication factor or omit a datacenter.',
        ),
        query: 'DESCRIBE KEYSPACE system_auth',
      },
      ...(cluster.nodes.some(hasAuthenticator) ? [emptyReplicasWarning] : []),
    ],
    ...(areDatacentersKnown(cluster) ? { edit: draftAuthReplication } : {}),
    actions: () => [
      {
        ...buildAlterAuthAction(cluster),
        verify: '`nodetool describecluster` must show one schema version.',
        undo: 'Before authentication is enabled, you can alter the keyspace back to the replication that you wrote down.',
      },
      {
        kind: 'run',
        on: 'each node, one at a time',
        command: nodetoolCommands.repair(authKeyspaceName),
        data: { kind: 'repair', keyspaces: [authKeyspaceName], nodes: cluster.nodes.map(({ name }) => name) },
        verify: 'The command must exit with status 0 on every node.',
        undo: [],
      },
    ],
    outOfOrder: joinSentences(
      'By default, keyspace `system_auth` has RF 1. If one node is down, the roles stored on it cannot log in.',
      'Without the repair, the new replicas lack the role `cassandra`, and logins can fail.',
    ),
  }
}

const emptyReplicasWarning: PlanPrecondition = {
  description: joinSentences(
    'You can start the repair right after the statement.',
    'Authentication is already enabled. If the statement adds replicas, some logins will fail until the repair ends.',
  ),
}

function buildAlterAuthAction(cluster: Cluster): PlanStepAction {
  if (!areDatacentersKnown(cluster))
    return {
      kind: 'do',
      instruction: joinSentences(
        'Use `ALTER KEYSPACE` to switch keyspace `system_auth` to NetworkTopologyStrategy,',
        `with RF ${recommendedAuthRf} in each datacenter that \`nodetool status\` shows.`,
      ),
    }
  return buildAlterStatement(authKeyspaceName, computeAuthFactors(cluster))
}

/**
 * An authenticator or authorizer that is enabled on one node first. Only such a node accepts the statements that
 * prepare the rest of the cluster.
 */
interface FirstNodeChange extends Pick<PlanStep, 'title' | 'outOfOrder'> {
  readonly key: AccessSetting
  /** What the clients need before the node accepts them. */
  readonly missing: string
  readonly listSetupActions: (node: Node, state: PlanClusterState) => readonly PlanStepAction[]
}

const findFirstNode = ({ nodes }: Cluster, isEnabled: (node: Node) => boolean): Node =>
  nodes.find(isEnabled) ?? nodes[0]!

/** `nodetool disablebinary` would also lock out the operator, and would not outlast the restart. */
const describeBlock = ({ name }: Node): string =>
  `In a firewall, reject new connections from other hosts to the client port of node ${name}.`

const describeUnblock = ({ name }: Node): string => `Open the client port of node ${name} in the firewall again.`

const buildUnblockAction = (node: Node): PlanStepAction => ({
  kind: 'do',
  instruction: describeUnblock(node),
  undo: describeBlock(node),
})

function createFirstNodeStep({ key, missing, listSetupActions, ...step }: FirstNodeChange): PlanStep {
  const { isEnabled } = accessSettings[key]
  const getFirstNode = ({ cluster }: PlanClusterState) => findFirstNode(cluster, isEnabled)
  return {
    ...step,
    guarantee: 'as before',
    preconditions: state => listNodeOutagePreconditions(state, getFirstNode(state)),
    edit(state) {
      const drafts = createPlanFileDrafts(state)
      if (!state.cluster.nodes.some(isEnabled)) draftAccess(drafts, state, key, [getFirstNode(state)])
      return drafts.contents
    },
    actions: state => [
      {
        kind: 'do',
        instruction: joinSentences(
          describeBlock(getFirstNode(state)),
          `Drivers discover every node, and this one will reject them until they have their ${missing}.`,
        ),
        undo: describeUnblock(getFirstNode(state)),
      },
      ...buildConfigRestartActions(state, [getFirstNode(state)], {}),
      ...listSetupActions(getFirstNode(state), state),
    ],
  }
}

const listUsers = ({ cluster, typed }: PlanClusterState): readonly string[] =>
  unique((typed?.change.after ?? cluster).clients.flatMap(client => findUser(client) ?? []))

/** Lists the roles that the clients log in as, or else an example. */
function listClientRoles(state: PlanClusterState): readonly string[] {
  const roles = listUsers(state).filter(user => user !== 'cassandra')
  return roles.length > 0 ? roles.map(quoteCqlName) : ['app']
}

function describeClientRoles(state: PlanClusterState): string {
  const statements = listClientRoles(state).map(role =>
    code(`CREATE ROLE ${role} WITH LOGIN = true AND PASSWORD = '…'`),
  )
  return joinSentences(
    `and a role for each client with ${formatList(statements, statements.length)}.`,
    listUsers(state).includes('cassandra') &&
      'A client that logs in as `cassandra` must use its new role instead, because that login ends here.',
  )
}

const createRolesStep = createFirstNodeStep({
  title: 'Enable authentication on one node, and create the roles there',
  key: 'authenticator',
  missing: 'roles and credentials',
  listSetupActions: (node, state) => [
    {
      kind: 'do',
      instruction: joinSentences(
        `On node ${node.name}, log in with ${code(formatCqlshCommand(node, { user: 'cassandra' }))}. Its default password is the same as its name.`,
        "Create your own superuser with `CREATE ROLE admin WITH SUPERUSER = true AND LOGIN = true AND PASSWORD = '…'`,",
        describeClientRoles(state),
        'Then log in as `admin`, and run `ALTER ROLE cassandra WITH LOGIN = false AND SUPERUSER = false`.',
      ),
      verify: `${code('LIST ROLES')} must show the new roles, and each of them must be able to log in on node ${node.name}.`,
      undo: 'As `admin`, run `ALTER ROLE cassandra WITH LOGIN = true AND SUPERUSER = true`, and `DROP ROLE` for the client roles.',
    },
  ],
  outOfOrder: joinSentences(
    'You can create roles only on a node with authentication enabled.',
    'On the other nodes, all users are anonymous.',
    'Until the roles exist, this node rejects clients.',
  ),
})

const grantPermissionsStep = createFirstNodeStep({
  title: 'Enable authorization on one node, and grant the permissions there',
  key: 'authorizer',
  missing: 'permissions',
  listSetupActions(node, state) {
    const [role] = listClientRoles(state)
    const keyspace = quoteCqlName(state.cluster.keyspaces.find(({ isSystem }) => !isSystem)?.name ?? 'my_keyspace')
    const [read, write] = ['SELECT', 'MODIFY'].map(right => code(`GRANT ${right} ON KEYSPACE ${keyspace} TO ${role}`))
    const grant: PlanStepAction = {
      kind: 'do',
      instruction: joinSentences(
        `On node ${node.name}, log in with ${code(formatCqlshCommand(node))} as your superuser.`,
        `Grant each role the permissions that it needs on each keyspace, such as ${read} and ${write}.`,
        'Include the roles of Reaper, backups and schema migrations.',
      ),
      verify: `On node ${node.name}, each client's queries must succeed with its own role.`,
      undo: 'Remove a permission with `REVOKE`.',
    }
    return [grant, buildUnblockAction(node)]
  },
  outOfOrder: joinSentences(
    '`GRANT` works only on a node with authorization enabled.',
    'Until the permissions are granted, each restarted node rejects client requests.',
  ),
})

const configureClientsStep: PlanStep = {
  title: 'Configure every client with its credentials',
  purpose: 'clients',
  guarantee: 'as before',
  actions: ({ cluster }) => [
    {
      kind: 'do',
      instruction: 'Roll out the user name and password to the drivers. Nodes without authentication ignore them.',
      verify:
        'Check the configuration of each client. A node without authentication cannot show which clients have credentials.',
    },
    buildUnblockAction(findFirstNode(cluster, hasAuthenticator)),
  ],
  outOfOrder: 'After a node restarts with authentication enabled, it will reject clients without credentials.',
}

const enableAuthenticationStep = createRollingStep({
  title: 'Enable authentication on every node',
  describeCheck: node =>
    joinSentences(
      `Node ${node.name} must accept ${code(formatCqlshCommand(node))} and reject ${code(formatCqlshCommand(node, { user: false }))}.`,
      checkOthers,
      'The clients must log no authentication errors.',
    ),
  provingSetting: 'authenticator',
  ifUnproven:
    'If a node fails this check, first give every client its role and credentials, and then restart that node with its present files.',
  outOfOrder: 'Until every node requires authentication, some nodes will accept a client that other nodes reject.',
  write: (drafts, state) => draftAccess(drafts, state, 'authenticator'),
})

/** Only a node with authorization lists the permissions. */
const checkPermissions = ({ cluster }: PlanClusterState): PlanPrecondition => ({
  description: 'Every role has the permissions that it needs.',
  verifyWith: formatCqlshCommand(findFirstNode(cluster, hasAuthorizer), { query: 'LIST ALL PERMISSIONS' }),
})

const enableAuthorizationStep = createRollingStep({
  title: 'Enable authorization on every node',
  verify: 'The clients must log no "Unauthorized" errors.',
  outOfOrder: 'If a role has no permissions, all of its requests will be rejected.',
  write: (drafts, state) => draftAccess(drafts, state, 'authorizer'),
})
