/** Messages for conflicts between settings that prevent startup. `a` and `b` are the settings, named as in the file. */

import { msg } from '../../format/message-template.ts'
import type { StartupError } from '../../validation/cassandra-yaml/startup/startup-error.ts'
import { quoteSettingValue } from './setting-messages.ts'

type ConflictFormatter = (a: string, b: string, error: StartupError) => string

/** Returns the first two keys of a dotted path: the factory block that a parameter belongs to. */
const getFactoryPath = (path: string): string => path.split('.').slice(0, 2).join('.')

const formatActual = (error: StartupError): string => quoteSettingValue(error.settings[0] ?? '', error.actual ?? '')

const formattersByCheck: { readonly [check: string]: ConflictFormatter } = {
  'periodic-without-period': a => `\`commitlog_sync: periodic\` needs a \`${a}\` above 0.`,
  'periodic-with-batch-window': a =>
    `\`${a}\` belongs to batch mode and cannot stand beside \`commitlog_sync: periodic\`.`,
  'batch-without-window': a => `\`commitlog_sync: batch\` needs \`${a}\` above 0 in this release.`,
  'batch-with-period': a => `\`${a}\` belongs to periodic mode and cannot stand beside \`commitlog_sync: batch\`.`,
  'group-without-window': a => `\`commitlog_sync: group\` needs a \`${a}\` above 0.`,
  'group-with-period': a => `\`${a}\` belongs to periodic mode and cannot stand beside \`commitlog_sync: group\`.`,
  'mutation-larger-than-half-segment': (a, b) => `\`${a}\` may be at most half of \`${b}\`.`,
  'commitlog-access-with-compression': (a, _b, error) =>
    `\`${a}: ${error.actual}\` does not go with a compressed or encrypted commit log; write auto.`,
  'commitlog-access-standard': (a, _b, error) =>
    `\`${a}: ${error.actual}\` works only with a compressed or encrypted commit log; write auto.`,
  'direct-write-buffer': (a, b) => `\`${a}\` must be more than 0 while \`${b}\` is direct.`,
  'same-directory': (a, b, error) => `\`${a}\` and \`${b}\` are the same folder, ${formatActual(error)}.`,
  'tokens-without-count': (a, b, error) => `\`${a}\` lists ${error.actual} tokens, but \`${b}\` is not set.`,
  'token-count-differs': (a, b, error) =>
    msg`\`${a}\` lists ${Number(error.actual)} [token|tokens], \`${b}\` says ${error.conflictingValue}: they must be equal.`,
  'address-and-interface': (a, b) => `Only one of \`${b}\` and \`${a}\` may be set.`,
  'wildcard-address': (a, _b, error) =>
    `\`${a}\` cannot be ${formatActual(error)}: other nodes and clients must be able to dial it.`,
  'wildcard-rpc-address': (a, b, error) => `\`${a}: ${error.actual}\` needs a \`${b}\` that clients can dial.`,
  'tls-port-without-tls': a => `\`${a}\` needs TLS for clients, and \`client_encryption_options\` switches it off.`,
  'legacy-tls-port-without-tls': () =>
    'The legacy TLS storage port needs TLS between nodes, and `internode_encryption` is none.',
  'tls-without-keystore-password': (a, b) =>
    `\`${b}\` switches TLS on, which needs a \`${a.split('.').at(-1)}\`. Before 4.1 it was cassandra where none was written.`,
  'shared-keystore-without-password': (a, b) =>
    `\`${a.split('.')[0]}\` opens the keystore of \`${b.split('.')[0]}\` too, and has no password for it. Write \`optional: false\` there.`,
  'factory-repeats-option': (a, _b, error) =>
    `${formatActual(error)} is an option of the block itself and cannot stand among \`${getFactoryPath(a)}.parameters\`.`,
  'authorizer-without-login': (a, b, error) =>
    `\`${a}: ${error.actual}\` needs a login, and \`${b}\` lets everybody in.`,
  'password-without-role-manager': (a, b) => `\`${b}: PasswordAuthenticator\` needs CassandraRoleManager as \`${a}\`.`,
  'mutual-tls-without-tls': a =>
    `\`${a}\` checks certificates of clients: \`client_encryption_options\` must have enabled and require_client_auth true.`,
  'validations-above-compactors': (a, b, error) =>
    `\`${a}\` is ${error.actual}, but \`${b}\` only ${error.conflictingValue}.`,
  'hsha-without-limit': (_a, b) => `\`rpc_server_type: hsha\` needs a limit in \`${b}\`.`,
  'function-timeouts': (a, b) => `\`${a}\` must not be shorter than \`${b}\`.`,
  'function-threads-off': (a, b) =>
    `Functions without threads of their own (\`${a}: false\`) need \`${b}: true\`; better take the line out.`,
  'scripted-functions': a => `5.0 removed functions in JavaScript; \`${a}\` must be false.`,
  'message-larger-than-reserve': (a, b) => `\`${a}\` must not exceed \`${b}\`.`,
  'message-larger-than-flight': (a, b) => `\`${a}\` must not exceed \`${b}\`.`,
  'dynamic-snitch-without-delay': (a, b) => `\`${a}\` cannot be 0 while \`${b}\` is on.`,
  'backoff-order': (a, b) => `\`${a}\` must be less than \`${b}\`.`,
  'heap-dump-without-path': (a, b) => `\`${a}\` needs \`${b}\` or the JVM flag -XX:HeapDumpPath.`,
  'bti-in-compatibility-mode': (a, b) => `\`${a}: bti\` cannot be written while \`${b}\` is CASSANDRA_4.`,
  'gc-thresholds': (a, b) => `\`${a}\` must be more than \`${b}\`.`,
  'jmx-twice': a => `\`${a}\` and the JMX flags of cassandra-env.sh cannot both be set.`,
  'snitch-and-locator': (a, b) => `\`${a}\` and \`${b}\` with node_proximity say the same thing twice; keep one way.`,
  'guardrail-order': (a, b, error) =>
    `\`${a}\` (${error.actual}) must not be below \`${b}\` (${error.conflictingValue}).`,
  'guardrail-minimum-order': (a, b, error) =>
    `\`${a}\` (${error.actual}) must not be above \`${b}\` (${error.conflictingValue}).`,
  'rf-below-minimum': (a, b) => `\`${a}\` must not be above \`${b}\`.`,
  'rf-above-maximum': (a, b) => `\`${a}\` must not be below \`${b}\`.`,
  'write-threshold-below-tracked': (a, b) => `\`${a}\` must not be below \`${b}\`.`,
}

export function describeStartupConflict(error: StartupError): string {
  const [a = '', b = ''] = error.settings
  const format = Object.hasOwn(formattersByCheck, error.check) ? formattersByCheck[error.check] : undefined
  return format ? format(a, b, error) : `\`${error.settings.join('`, `')}\` cannot stand together.`
}
