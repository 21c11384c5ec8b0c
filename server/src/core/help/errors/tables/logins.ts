/** Logins and permissions. */

import { mentionPlan } from '../../../format/commands.ts'
import { formatRepair } from '../../../format/nodetool-phrases.ts'
import { text } from '../../../format/text.ts'
import { cause, type KnownError, nameOrThe, tagged } from '../known-error.ts'
import { nodesDown, overloaded } from './shared-causes.ts'

const roleReads = [
  'Unable to perform authentication',
  'Unable to perform authorization',
  'Error during authentication of user',
]
/** These also precede a wrong password, so the reason must follow. */
const loginFailures = [
  'Authentication error',
  'Failed to authenticate',
  'Bad credentials',
  'AuthenticationException',
  'Unauthorized',
]
const listRoleReadFailures = (reason: string) => [...roleReads, ...loginFailures].map(start => `${start} … ${reason}`)

export const loginErrors: readonly KnownError[] = [
  {
    kind: 'auth-unavailable',
    precedence: 'outer',
    messages: listRoleReadFailures('Operation timed out - received only'),
    meaning: 'A login or permission check failed, because replicas of keyspace `system_auth` did not answer in time.',
    causes: [
      overloaded,
      {
        ...cause(
          'The replicas of `system_auth` are in another datacenter, or have just failed.',
          'Check `DESCRIBE KEYSPACE system_auth`. Do not log in as `cassandra`, which is read at QUORUM.',
          'replication/system-keyspace-not-per-datacenter',
        ),
        tag: 'auth-replication',
      },
    ],
  },
  {
    kind: 'auth-unavailable',
    precedence: 'outer',
    messages: [...roleReads, ...listRoleReadFailures('Cannot achieve consistency level')],
    meaning: 'A login or permission check failed, because too few replicas of keyspace `system_auth` answered.',
    causes: [
      {
        ...cause(
          'Keyspace `system_auth` has too few live replicas here. By default it has one, on any node of any datacenter.',
          text`Look for DN in \`nodetool status\`. Once all nodes are up, give the keyspace replicas in each datacenter with ${mentionPlan('change-strategy')}.`,
          'replication/system-keyspace-not-per-datacenter',
          'live/nodes-down',
        ),
        startsNode: true,
        tag: 'auth-replication',
      },
      {
        ...cause('The default role `cassandra` is read at QUORUM across all datacenters.', 'Log in with another role.'),
        tag: 'default-superuser',
        when: ({ level = 'QUORUM', role = 'cassandra' }) => level === 'QUORUM' && role === 'cassandra',
      },
      {
        ...cause(
          'Keyspace `system_auth` names a datacenter that does not exist, or more replicas than there are nodes.',
          'Compare `DESCRIBE KEYSPACE system_auth` with `nodetool status`.',
          'replication/unknown-datacenter',
          'replication/factor-exceeds-nodes',
        ),
        tag: 'factor-exceeds-nodes',
      },
    ],
  },
  {
    kind: 'client',
    messages: ['and/or password are incorrect'],
    meaning: 'The node found no role with this name and password.',
    causes: [
      cause(
        'The password differs from the stored one. An image sets it only at the first start, so an old volume keeps the old password.',
        'Try the earlier password in cqlsh, and change it with `ALTER ROLE`.',
        'deploy/password-not-seeded',
      ),
      cause(
        'The role does not exist yet, because the cluster has only just started.',
        'Wait for "Created default superuser role" in the log.',
      ),
      tagged(
        'auth-replication-changed',
        cause(
          'The replication of `system_auth` or the set of nodes changed without a repair.',
          `Run ${formatRepair({ keyspace: 'system_auth' })}.`,
        ),
      ),
    ],
  },
  {
    kind: 'client',
    messages: [
      'Remote end requires authentication',
      'requires authentication … but no authenticator',
      'authentication required (using',
      'Authentication provider not set',
    ],
    meaning: 'The node requires a login, and the client sent none.',
    causes: [
      cause(
        'The client has no credentials, or does not read them.',
        'Give it a user name and a password. cqlsh takes `-u`.',
        'client/authentication-mismatch',
        'client/setting-ignored',
      ),
    ],
  },
  {
    kind: 'client',
    messages: ['unexpected authenticator'],
    meaning: 'gocql does not send its password to the authenticator that the node uses.',
    causes: [cause("The class is not on the driver's list.", 'Add it to `AllowedAuthenticators`.')],
  },
  {
    kind: 'client',
    messages: ['did not send an authentication challenge', 'An authentication challenge was not sent'],
    precedence: 'notice',
    meaning: 'The client has credentials, and the node did not ask for them.',
    causes: [
      cause(
        'Authentication is off on the node.',
        text`To turn it on, use ${mentionPlan('login')}.`,
        'security/open-login',
      ),
    ],
  },
  {
    kind: 'query',
    messages: ['has no * permission on … or any of its parents'],
    meaning: ({ role }) => `The request needs a permission that ${nameOrThe('role', role)} does not have.`,
    causes: [
      cause('The permission was never granted.', 'Check `LIST ALL PERMISSIONS OF` the role, and `GRANT` it.'),
      tagged(
        'auth-replication-changed',
        cause(
          'Some replicas of `system_auth` lack the grant, after a change of replication.',
          `Run ${formatRepair({ keyspace: 'system_auth' })}.`,
        ),
      ),
    ],
  },
  {
    kind: 'client',
    messages: ['is not permitted to log in'],
    meaning: ({ role }) => `The node does not let ${nameOrThe('role', role)} log in.`,
    causes: [cause('The role lacks `LOGIN`, which is off by default.', 'Run `ALTER ROLE … WITH LOGIN = true`.')],
  },
  {
    kind: 'query',
    messages: [
      'You have to be logged in and not anonymous',
      'operation is not supported by AllowAllAuthorizer',
      "CassandraRoleManager doesn't support PASSWORD",
    ],
    meaning: 'The statement manages roles or permissions, and the node does not check them.',
    causes: [
      cause(
        '`authenticator` or `authorizer` still has its default, which allows everything.',
        text`Use ${mentionPlan('login')}. If you have set them, check that the node reads that file and was restarted.`,
        'deploy/variable-without-effect',
        'security/open-login',
      ),
    ],
  },
  {
    kind: 'node',
    messages: ['skipped default role setup: some nodes were not ready'],
    meaning: 'The node could not check or create the default role, and will try again.',
    causes: [
      cause('The cluster is still starting.', 'Wait. If the message keeps coming, check `nodetool status`.'),
      nodesDown,
    ],
  },
]
