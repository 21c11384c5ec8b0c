/** Messages for conflicts between settings that prevent startup. `a` and `b` are the settings, named as in the file. */

import { composeMessage } from '../../format/compose-message.ts'
import { msg } from '../../format/message-template.ts'
import { namePlan, text, type Wording } from '../../format/text.ts'
import type { StartupError } from '../../validation/cassandra-yaml/startup/startup-error.ts'
import { formatSettingValue } from './setting-values.ts'

/** The reason follows "because". It starts with a name, so that it can also start a sentence. */
type ConflictText = readonly [reason: Wording, help: Wording, detail?: string]
type ConflictFormatter = (a: string, b: string, error: StartupError) => ConflictText

/** Returns the first two keys of a dotted path: the factory block that a parameter belongs to. */
const getFactoryPath = (path: string): string => path.split('.').slice(0, 2).join('.')

const formatActual = (error: StartupError): string => formatSettingValue(error.settings[0] ?? '', error.actual ?? '')

const requirePositive =
  (mode: string): ConflictFormatter =>
  a => [`commitlog_sync is ${mode}, which requires ${a}`, `Set ${a} to a value greater than 0`]
const rejectInMode =
  (mode: string, ownMode: string): ConflictFormatter =>
  a => [
    `${a} is set although commitlog_sync is ${mode}`,
    `Remove ${a}`,
    `That setting applies only to ${ownMode} mode.`,
  ]
const requireAtMost: ConflictFormatter = (a, b) => [`${a} exceeds ${b}`, `Lower ${a}, or raise ${b}`]
const requireAtLeast: ConflictFormatter = (a, b) => [`${a} is less than ${b}`, `Raise ${a}, or lower ${b}`]

const formattersByCheck: { readonly [check: string]: ConflictFormatter } = {
  'periodic-without-period': requirePositive('periodic'),
  'periodic-with-batch-window': rejectInMode('periodic', 'batch'),
  'batch-without-window': a => [
    `commitlog_sync is batch, which in this version requires ${a}`,
    `Set ${a} to a value greater than 0`,
  ],
  'batch-with-period': rejectInMode('batch', 'periodic'),
  'group-without-window': requirePositive('group'),
  'group-with-period': rejectInMode('group', 'periodic'),
  'mutation-larger-than-half-segment': (a, b) => [`${a} must be at most half of ${b}`, `Lower ${a}, or raise ${b}`],
  'commitlog-access-with-compression': (a, _b, error) => [
    `${a} cannot be ${error.actual} with a compressed or encrypted commit log`,
    `Set ${a} to \`auto\``,
  ],
  'commitlog-access-standard': (a, _b, error) => [
    `${a} can be ${error.actual} only with a compressed or encrypted commit log`,
    `Set ${a} to \`auto\``,
  ],
  'direct-write-buffer': (a, b) => [`${a} must be greater than 0 when ${b} is direct`, `Raise ${a}`],
  'same-directory': (a, b, error) => [
    `${a} and ${b} are both ${formatActual(error)}`,
    'Give each setting its own directory, and move its existing files there',
  ],
  'tokens-without-count': (a, b, error) => [
    msg`${a} lists ${Number(error.actual)} [token|tokens], but ${b} is not set`,
    `Set ${b} to ${error.actual}`,
  ],
  'token-count-differs': (a, b, error) => [
    msg`${a} lists ${Number(error.actual)} [token|tokens], but ${b} is ${error.conflictingValue}`,
    'Make them match, and keep the tokens of a node that has already joined',
  ],
  'address-and-interface': (a, b) => [`${b} and ${a} are both set`, 'Remove one of the two'],
  'wildcard-address': (a, _b, error) => [
    text`${a} cannot be ${error.actual}`,
    `Set ${a} to an address that other nodes and clients can connect to`,
  ],
  'wildcard-rpc-address': (a, b, error) => [
    text`${a} is ${error.actual}, which requires a ${b}`,
    `Set ${b} to an address that clients can connect to`,
  ],
  'tls-port-without-tls': a => [
    `${a} requires client TLS, but client_encryption_options disables it`,
    text`Enable TLS with ${namePlan('client-encryption', { to: 'on' })}, or remove ${a} and leave client traffic unencrypted`,
  ],
  'legacy-tls-port-without-tls': () => [
    'internode_encryption is none, but the legacy TLS storage port is enabled',
    text`Disable the legacy port, or enable TLS with ${namePlan('internode-encryption', { to: 'all' })}`,
  ],
  'tls-without-keystore-password': (a, b) => [
    `${b} enables TLS, which requires a ${a.split('.').at(-1)}`,
    `Set ${a}`,
    'The default password `cassandra` applies only before version 4.1.',
  ],
  'shared-keystore-without-password': (a, b) => [
    `${a.split('.')[0]} also uses the keystore of ${b.split('.')[0]}, but has no password for it`,
    `Set \`optional: false\` in ${a.split('.')[0]}`,
  ],
  'factory-repeats-option': (a, _b, error) => [
    `${formatActual(error)} does not belong in ${getFactoryPath(a)}.parameters`,
    'Move the option to the enclosing section',
  ],
  'authorizer-without-login': (a, b, error) => [
    `${a} ${error.actual} requires authentication, but the ${b} needs no login`,
    text`Enable authentication with ${namePlan('login')}`,
  ],
  'password-without-role-manager': (a, b) => [
    `${b} PasswordAuthenticator requires ${a} CassandraRoleManager`,
    `Set \`${a}: CassandraRoleManager\``,
  ],
  'mutual-tls-without-tls': a => [
    `${a} checks client certificates, but client TLS does not require them`,
    'Once all clients have certificates, set `enabled` and `require_client_auth` to true in client_encryption_options',
  ],
  'validations-above-compactors': (a, b, error) => [
    `${a} (${error.actual}) exceeds ${b} (${error.conflictingValue})`,
    `Lower ${a} to ${error.conflictingValue} or less`,
  ],
  'hsha-without-limit': (_a, b) => [`rpc_server_type is hsha, but ${b} is unlimited`, `Set a limit in ${b}`],
  'function-timeouts': requireAtLeast,
  'function-threads-off': (a, b) => [
    `${a} is false, which requires ${b} to be true`,
    `Remove ${a}, which is safer than enabling ${b}`,
  ],
  'scripted-functions': a => [
    `${a} enables JavaScript functions, which were removed in 5.0`,
    `Set ${a} to false, and replace any JavaScript user-defined functions`,
  ],
  'message-larger-than-reserve': requireAtMost,
  'message-larger-than-flight': requireAtMost,
  'dynamic-snitch-without-delay': (a, b) => [`${a} cannot be 0 when ${b} is enabled`, `Raise or remove ${a}`],
  'backoff-order': (a, b) => [`${a} must be less than ${b}`, `Lower ${a}, or raise ${b}`],
  'heap-dump-without-path': (a, b) => [
    `${a} is enabled without a path for the dump`,
    `Set ${b} or the JVM option \`-XX:HeapDumpPath\``,
  ],
  'bti-in-compatibility-mode': (a, b) => [
    `${a} cannot be bti when ${b} is CASSANDRA_4`,
    `Remove ${a} for as long as ${b} is \`CASSANDRA_4\``,
  ],
  'gc-thresholds': (a, b) => [`${a} must be greater than ${b}`, `Raise ${a}, or lower ${b}`],
  'jmx-twice': a => [
    `${a} cannot be combined with the JMX options in cassandra-env.sh`,
    'Configure JMX in only one of the two files',
  ],
  'snitch-and-locator': (a, b) => [
    `${a}, ${b} and node_proximity are all set`,
    `Keep either ${a} or the other two, without changing the node's datacenter and rack`,
  ],
  'guardrail-order': (a, b, error) => [
    `${a} (${error.actual}) is less than ${b} (${error.conflictingValue})`,
    `Raise ${a}, or lower ${b}`,
  ],
  'guardrail-minimum-order': (a, b, error) => [
    `${a} (${error.actual}) exceeds ${b} (${error.conflictingValue})`,
    `Lower ${a}, or raise ${b}`,
  ],
  'rf-below-minimum': requireAtMost,
  'rf-above-maximum': requireAtLeast,
  'write-threshold-below-tracked': requireAtLeast,
}

export function explainStartupConflict(error: StartupError): ConflictText {
  const [a = '', b = ''] = error.settings
  const format = Object.hasOwn(formattersByCheck, error.check) ? formattersByCheck[error.check] : undefined
  return format ? format(a, b, error) : [msg`${error.settings} cannot be combined`, 'Change or remove one of them']
}

/** Describes a conflict and its solution in full sentences. */
export function describeStartupConflict(error: StartupError): Wording {
  const [headline, help, detail] = explainStartupConflict(error)
  return composeMessage({ headline, detail, help })
}
