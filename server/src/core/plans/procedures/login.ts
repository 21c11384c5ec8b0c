/**
 * Procedure: enables authentication and authorization without interrupting clients. Their roles exist on every node
 * before any client is required to log in.
 */

import { err, ok } from '../../control-flow/result.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { getClassSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { createPlanFileDrafts, draftSettingEdit, validateNodesEditable } from '../file-drafts.ts'
import { nodetoolCommands } from '../operator-commands.ts'
import type { PlanClusterState, PlanStep, Procedure } from '../procedure.ts'
import { buildAlterKeyspaceAction, findRfByDatacenter, writeReplicationFactors } from '../replication-edits.ts'
import { buildRestartActions, createRollingStep } from '../rolling-restart.ts'
import { buildOutagePrecondition } from '../step-outage.ts'

const hasAuthenticator = (node: Node) => knownValue(getClassSetting(node, 'authenticator')) !== 'AllowAllAuthenticator'
const hasAuthorizer = (node: Node) => knownValue(getClassSetting(node, 'authorizer')) !== 'AllowAllAuthorizer'

export const enableAuthProcedure: Procedure = {
  name: 'login',
  summary: 'Enable authentication and authorization',
  usage: '',
  plan(_, state) {
    const problem = validateNodesEditable(state, state.cluster.nodes)
    if (problem !== undefined) return err(problem)
    if (state.cluster.nodes.every(node => hasAuthenticator(node) && hasAuthorizer(node)))
      return err('Authentication and authorization are already enabled on every node.')
    return ok({
      title: 'Enable authentication and authorization',
      rationale: joinSentences(
        'Once a node restarts with authentication enabled, it rejects clients without credentials.',
        'Until then it ignores credentials, so clients can start sending them early.',
      ),
      steps: [
        replicateAuthStep,
        createRolesStep,
        configureClientsStep,
        enableAuthenticationStep,
        grantPermissionsStep,
        enableAuthorizationStep,
      ],
    })
  },
}

const recommendedAuthRf = 3

/**
 * Computes a replication for system_auth with three replicas in each datacenter, or one per node if there are fewer
 * nodes. The result is empty if no change is needed or the current replication is unknown.
 */
function computeAuthReplication({ cluster }: PlanClusterState): ReadonlyMap<Keyspace, ReadonlyMap<string, number>> {
  const systemAuth = cluster.keyspaces.find(({ name }) => name === 'system_auth')
  const factors = systemAuth && findRfByDatacenter(systemAuth)
  if (!systemAuth || !factors) return new Map()
  const newFactors = new Map(
    cluster.datacenters.map(({ name, nodes }) => [
      name as string,
      Math.max(factors.get(name) ?? 0, Math.min(recommendedAuthRf, nodes.length)),
    ]),
  )
  return [...newFactors].every(([name, rf]) => factors.get(name) === rf)
    ? new Map()
    : new Map([[systemAuth, newFactors]])
}

const replicateAuthStep: PlanStep = {
  title: 'Replicate system_auth to every datacenter',
  guarantee: 'as before',
  edit(state) {
    const drafts = createPlanFileDrafts(state)
    writeReplicationFactors(drafts, state, computeAuthReplication(state))
    return drafts.contents
  },
  actions({ cluster }) {
    const systemAuth = cluster.keyspaces.find(({ name }) => name === 'system_auth')
    return [
      (systemAuth && buildAlterKeyspaceAction(systemAuth)) ?? {
        kind: 'do',
        instruction: joinSentences(
          `Use ${code('ALTER KEYSPACE')} to give keyspace ${code('system_auth')}`,
          `a replication factor of ${recommendedAuthRf} in each datacenter.`,
        ),
      },
      { kind: 'run', on: 'each node, one at a time', command: nodetoolCommands.repair('system_auth') },
    ]
  },
  outOfOrder: 'If keyspace `system_auth` has RF 1, a user cannot log in while the node that stores the role is down.',
}

/**
 * An authenticator or authorizer that is enabled on one node first. Only such a node accepts the statements that
 * prepare the rest of the cluster.
 */
interface FirstNodeChange extends Pick<PlanStep, 'title' | 'outOfOrder'> {
  readonly isEnabled: (node: Node) => boolean
  readonly key: string
  readonly value: string
  readonly describeSetup: (node: string) => string
}

function createFirstNodeStep({ isEnabled, key, value, describeSetup, ...step }: FirstNodeChange): PlanStep {
  const getFirstNode = ({ cluster: { nodes } }: PlanClusterState) => nodes.find(isEnabled) ?? nodes[0]!
  return {
    ...step,
    guarantee: 'as before',
    preconditions: state => [
      buildOutagePrecondition(state, `node ${getFirstNode(state).name}`, [`node:${getFirstNode(state).name}`]),
      {
        description: joinSentences(
          `No client uses node ${getFirstNode(state).name}.`,
          'This node will reject clients until their roles, permissions and credentials are set up.',
        ),
      },
    ],
    edit(state) {
      const drafts = createPlanFileDrafts(state)
      if (!state.cluster.nodes.some(isEnabled)) draftSettingEdit(drafts, [getFirstNode(state)], [key], value)
      return drafts.contents
    },
    actions: state => [
      ...buildRestartActions(state, [getFirstNode(state)]),
      { kind: 'do', instruction: describeSetup(getFirstNode(state).name) },
    ],
  }
}

const createRolesStep = createFirstNodeStep({
  title: 'Enable authentication on one node, and create the roles there',
  isEnabled: hasAuthenticator,
  key: 'authenticator',
  value: 'PasswordAuthenticator',
  describeSetup: node =>
    joinSentences(
      `Connect to node ${node} with cqlsh as the role ${code('cassandra')}.`,
      'Create your own superuser, and a role for each client.',
      'Then log in as your superuser, and set `LOGIN = false` and `SUPERUSER = false` for the role `cassandra`.',
    ),
  outOfOrder: joinSentences(
    'You can create roles only on a node with authentication enabled.',
    'On the other nodes, all users are anonymous.',
    'Until the roles exist, this node rejects clients.',
  ),
})

const grantPermissionsStep = createFirstNodeStep({
  title: 'Enable authorization on one node, and grant the permissions there',
  isEnabled: hasAuthorizer,
  key: 'authorizer',
  value: 'CassandraAuthorizer',
  describeSetup: node =>
    joinSentences(
      `Connect to node ${node} with cqlsh as your superuser.`,
      'Grant each role the permissions that it needs, with `GRANT … ON KEYSPACE … TO …`.',
    ),
  outOfOrder: joinSentences(
    '`GRANT` works only on a node with authorization enabled.',
    'Until the permissions are granted, each restarted node rejects client requests.',
  ),
})

const configureClientsStep: PlanStep = {
  title: 'Configure every client with its credentials',
  guarantee: 'as before',
  actions: () => [
    {
      kind: 'do',
      instruction: 'Roll out the user name and password to the drivers. Nodes without authentication ignore them.',
    },
  ],
  outOfOrder: 'Each node will reject clients without credentials once it restarts with authentication enabled.',
}

const enableAuthenticationStep = createRollingStep({
  title: 'Enable authentication on every node',
  outOfOrder: 'While only some nodes require authentication, whether a client can connect depends on the node.',
  write: (drafts, { cluster }) =>
    draftSettingEdit(
      drafts,
      cluster.nodes.filter(node => !hasAuthenticator(node)),
      ['authenticator'],
      'PasswordAuthenticator',
    ),
})

const enableAuthorizationStep = createRollingStep({
  title: 'Enable authorization on every node',
  preconditions: [{ description: 'Every role has the permissions that it needs.', verifyWith: 'LIST ALL PERMISSIONS' }],
  outOfOrder: 'All requests of a role without permissions will be rejected.',
  write: (drafts, { cluster }) =>
    draftSettingEdit(
      drafts,
      cluster.nodes.filter(node => !hasAuthorizer(node)),
      ['authorizer'],
      'CassandraAuthorizer',
    ),
})
