/**
 * Procedure: enables authentication and authorization without interrupting clients. Their roles exist on every node
 * before any client is required to log in.
 */

import { err, ok } from '../../control-flow/result.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { getClassSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { createFileDrafts, validateNodesEditable, writeSetting } from '../file-drafts.ts'
import { nodetool } from '../operator-commands.ts'
import type { ClusterState, Procedure, Step } from '../procedure.ts'
import { buildAlterAction, findRfByDatacenter, writeReplication } from '../replication-edits.ts'
import { buildRestartActions, createRollingStep } from '../rolling-restart.ts'
import { buildOutagePrecondition } from '../step-outage.ts'

const hasAuthenticator = (node: Node) => knownValue(getClassSetting(node, 'authenticator')) !== 'AllowAllAuthenticator'
const hasAuthorizer = (node: Node) => knownValue(getClassSetting(node, 'authorizer')) !== 'AllowAllAuthorizer'

export const loginProcedure: Procedure = {
  name: 'login',
  summary: 'ask clients for a name and a password, then for permissions',
  usage: '',
  plan(_, state) {
    const problem = validateNodesEditable(state, state.cluster.nodes)
    if (problem !== undefined) return err(problem)
    if (state.cluster.nodes.every(node => hasAuthenticator(node) && hasAuthorizer(node)))
      return err('every node asks for logins and permissions already')
    return ok({
      title: 'Ask clients to log in',
      rationale:
        'A node that asks for logins refuses every client without one from its restart on. Until then it ignores them.',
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
function computeAuthReplication({ cluster }: ClusterState): ReadonlyMap<Keyspace, ReadonlyMap<string, number>> {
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

const replicateAuthStep: Step = {
  title: 'Keep copies of system_auth in every datacenter',
  guarantee: 'as before',
  edit(state) {
    const drafts = createFileDrafts(state)
    writeReplication(drafts, state, computeAuthReplication(state))
    return drafts.contents
  },
  actions({ cluster }) {
    const systemAuth = cluster.keyspaces.find(({ name }) => name === 'system_auth')
    return [
      (systemAuth && buildAlterAction(systemAuth)) ?? {
        kind: 'do',
        instruction: `Give system_auth ${recommendedAuthRf} copies in each datacenter, with ALTER KEYSPACE.`,
      },
      { kind: 'run', on: 'each node, one after another', command: nodetool.repair('system_auth') },
    ]
  },
  outOfOrder: 'With a single copy nobody can log in while its node is down.',
}

/**
 * An authenticator or authorizer that is enabled on one node first. Only such a node accepts the statements that
 * prepare the rest of the cluster.
 */
interface FirstNodeChange extends Pick<Step, 'title' | 'outOfOrder'> {
  readonly isEnabled: (node: Node) => boolean
  readonly key: string
  readonly value: string
  readonly describeSetup: (node: string) => string
}

function createFirstNodeStep({ isEnabled, key, value, describeSetup, ...step }: FirstNodeChange): Step {
  const getFirstNode = ({ cluster: { nodes } }: ClusterState) => nodes.find(isEnabled) ?? nodes[0]!
  return {
    ...step,
    guarantee: 'as before',
    preconditions: state => [
      buildOutagePrecondition(state, getFirstNode(state).name, [`node:${getFirstNode(state).name}`]),
      {
        description: `clients are kept away from ${getFirstNode(state).name}: it refuses them until they are prepared`,
      },
    ],
    edit(state) {
      const drafts = createFileDrafts(state)
      if (!state.cluster.nodes.some(isEnabled)) writeSetting(drafts, [getFirstNode(state)], [key], value)
      return drafts.contents
    },
    actions: state => [
      ...buildRestartActions(state, [getFirstNode(state)]),
      { kind: 'do', instruction: describeSetup(getFirstNode(state).name) },
    ],
  }
}

const createRolesStep = createFirstNodeStep({
  title: 'Ask for logins on one node, and make the roles there',
  isEnabled: hasAuthenticator,
  key: 'authenticator',
  value: 'PasswordAuthenticator',
  describeSetup: node =>
    joinSentences(
      `Log in on ${node} as cassandra: create a superuser of your own, and a role for each client.`,
      'Then log in as your own superuser, and take LOGIN and SUPERUSER from cassandra.',
    ),
  outOfOrder: joinSentences(
    'Roles can be made only on a node that asks for logins: elsewhere everybody is anonymous.',
    'Until they are there, clients that turn to this node are refused.',
  ),
})

const grantPermissionsStep = createFirstNodeStep({
  title: 'Ask for permissions on one node, and grant them there',
  isEnabled: hasAuthorizer,
  key: 'authorizer',
  value: 'CassandraAuthorizer',
  describeSetup: node =>
    `Log in on ${node} as your superuser, and give each role what it needs: GRANT … ON KEYSPACE … TO …`,
  outOfOrder: joinSentences(
    'Only a node that asks for permissions takes a GRANT.',
    'Until they are granted, each restarted node refuses what clients ask.',
  ),
})

const configureClientsStep: Step = {
  title: 'Give every client its name and password',
  guarantee: 'as before',
  actions: () => [
    { kind: 'do', instruction: 'Roll out the drivers’ new setting: nodes that do not ask for a login ignore it.' },
  ],
  outOfOrder: 'Clients without a login are refused node by node, as these restart.',
}

const enableAuthenticationStep = createRollingStep({
  title: 'Ask for logins on every node',
  outOfOrder: 'While some nodes ask and others do not, it depends on the node whether a client is let in.',
  write: (drafts, { cluster }) =>
    writeSetting(
      drafts,
      cluster.nodes.filter(node => !hasAuthenticator(node)),
      ['authenticator'],
      'PasswordAuthenticator',
    ),
})

const enableAuthorizationStep = createRollingStep({
  title: 'Ask for permissions on every node',
  preconditions: [{ description: 'every role has what it needs', verifyWith: 'LIST ALL PERMISSIONS' }],
  outOfOrder: 'A role without permissions is refused whatever it asks.',
  write: (drafts, { cluster }) =>
    writeSetting(
      drafts,
      cluster.nodes.filter(node => !hasAuthorizer(node)),
      ['authorizer'],
      'CassandraAuthorizer',
    ),
})
