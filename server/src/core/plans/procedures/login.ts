/** Logins switched on while clients go on: their names are known everywhere before anybody is asked for one. */

import { err, ok } from '../../control-flow/result.ts'
import { sentences } from '../../format/say.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { classSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { draftsOf, whyNotWritten, writeSetting } from '../file-drafts.ts'
import { alterStatement, copiesOf, writeCopies } from '../keyspace-maps.ts'
import { conditionWithout } from '../lost-meanwhile.ts'
import { nodetool } from '../operator-commands.ts'
import type { ProcedureKind, Situation, Step } from '../procedure.ts'
import { restartOf, rollingStep } from '../rolling-restart.ts'

const asks = (node: Node) => knownValue(classSetting(node, 'authenticator')) !== 'AllowAllAuthenticator'
const judges = (node: Node) => knownValue(classSetting(node, 'authorizer')) !== 'AllowAllAuthorizer'

export const login: ProcedureKind = {
  name: 'login',
  summary: 'ask clients for a name and a password, then for permissions',
  usage: '',
  plan(_, now) {
    const problem = whyNotWritten(now, now.cluster.nodes)
    if (problem !== undefined) return err(problem)
    if (now.cluster.nodes.every(node => asks(node) && judges(node)))
      return err('every node asks for logins and permissions already')
    return ok({
      title: 'Ask clients to log in',
      why: 'A node that asks for logins refuses every client without one from its restart on. Until then it ignores them.',
      steps: [spreadLogins, askOnOne, sendLogins, askForLogins, grantOnOne, askForPermissions],
    })
  },
}

const usualCopies = 3

/** system_auth with three copies in each datacenter, or as many as there are nodes. */
function wanted({ cluster }: Situation): ReadonlyMap<Keyspace, ReadonlyMap<string, number>> {
  const found = cluster.keyspaces.find(({ name }) => name === 'system_auth')
  const held = found && copiesOf(found)
  if (!found || !held) return new Map()
  const least = new Map(
    cluster.datacenters.map(({ name, nodes }) => [
      name as string,
      Math.max(held.get(name) ?? 0, Math.min(usualCopies, nodes.length)),
    ]),
  )
  return [...least].every(([name, copies]) => held.get(name) === copies) ? new Map() : new Map([[found, least]])
}

const spreadLogins: Step = {
  do: 'Keep copies of system_auth in every datacenter',
  promise: 'as before',
  edit(now) {
    const drafts = draftsOf(now)
    writeCopies(drafts, now, wanted(now))
    return drafts.texts
  },
  actions({ cluster }) {
    const found = cluster.keyspaces.find(({ name }) => name === 'system_auth')
    return [
      (found && alterStatement(found)) ?? {
        kind: 'do',
        says: `Give system_auth ${usualCopies} copies in each datacenter, with ALTER KEYSPACE.`,
      },
      { kind: 'run', on: 'each node, one after another', command: nodetool.repair('system_auth') },
    ]
  },
  outOfOrder: 'With a single copy nobody can log in while its node is down.',
}

/** A class that one node takes before the others, since only such a node accepts the statements that prepare them. */
interface OnOneNode extends Pick<Step, 'do' | 'outOfOrder'> {
  readonly hasIt: (node: Node) => boolean
  readonly key: string
  readonly value: string
  readonly prepare: (node: string) => string
}

function onOneNode({ hasIt, key, value, prepare, ...words }: OnOneNode): Step {
  const firstOf = ({ cluster: { nodes } }: Situation) => nodes.find(hasIt) ?? nodes[0]!
  return {
    ...words,
    promise: 'as before',
    holds: now => [
      conditionWithout(now, firstOf(now).name, [`node:${firstOf(now).name}`]),
      { says: `clients are kept away from ${firstOf(now).name}: it refuses them until they are prepared` },
    ],
    edit(now) {
      const drafts = draftsOf(now)
      if (!now.cluster.nodes.some(hasIt)) writeSetting(drafts, [firstOf(now)], [key], value)
      return drafts.texts
    },
    actions: now => [...restartOf(now, [firstOf(now)]), { kind: 'do', says: prepare(firstOf(now).name) }],
  }
}

const askOnOne = onOneNode({
  do: 'Ask for logins on one node, and make the roles there',
  hasIt: asks,
  key: 'authenticator',
  value: 'PasswordAuthenticator',
  prepare: node =>
    sentences(
      `Log in on ${node} as cassandra: create a superuser of your own, and a role for each client.`,
      'Then log in as your own superuser, and take LOGIN and SUPERUSER from cassandra.',
    ),
  outOfOrder: sentences(
    'Roles can be made only on a node that asks for logins: elsewhere everybody is anonymous.',
    'Until they are there, clients that turn to this node are refused.',
  ),
})

const grantOnOne = onOneNode({
  do: 'Ask for permissions on one node, and grant them there',
  hasIt: judges,
  key: 'authorizer',
  value: 'CassandraAuthorizer',
  prepare: node => `Log in on ${node} as your superuser, and give each role what it needs: GRANT … ON KEYSPACE … TO …`,
  outOfOrder: sentences(
    'Only a node that asks for permissions takes a GRANT.',
    'Until they are granted, each restarted node refuses what clients ask.',
  ),
})

const sendLogins: Step = {
  do: 'Give every client its name and password',
  promise: 'as before',
  actions: () => [
    { kind: 'do', says: 'Roll out the drivers’ new setting: nodes that do not ask for a login ignore it.' },
  ],
  outOfOrder: 'Clients without a login are refused node by node, as these restart.',
}

const askForLogins = rollingStep({
  do: 'Ask for logins on every node',
  outOfOrder: 'While some nodes ask and others do not, it depends on the node whether a client is let in.',
  write: (drafts, { cluster }) =>
    writeSetting(
      drafts,
      cluster.nodes.filter(node => !asks(node)),
      ['authenticator'],
      'PasswordAuthenticator',
    ),
})

const askForPermissions = rollingStep({
  do: 'Ask for permissions on every node',
  holds: [{ says: 'every role has what it needs', ask: 'LIST ALL PERMISSIONS' }],
  outOfOrder: 'A role without permissions is refused whatever it asks.',
  write: (drafts, { cluster }) =>
    writeSetting(
      drafts,
      cluster.nodes.filter(node => !judges(node)),
      ['authorizer'],
      'CassandraAuthorizer',
    ),
})
