/** Messages for conflicts between settings that prevent startup. `a` and `b` are the settings, named as in the file. */

import { joinSentences, msg } from '../../format/message-template.ts'
import type { StartupError } from '../../validation/cassandra-yaml/startup/startup-error.ts'
import { quoteSettingValue } from './setting-messages.ts'

type ConflictFormatter = (a: string, b: string, error: StartupError) => string

/** Returns the first two keys of a dotted path: the factory block that a parameter belongs to. */
const getFactoryPath = (path: string): string => path.split('.').slice(0, 2).join('.')

const formatActual = (error: StartupError): string => quoteSettingValue(error.settings[0] ?? '', error.actual ?? '')

const formattersByCheck: { readonly [check: string]: ConflictFormatter } = {
  'periodic-without-period': a => `\`commitlog_sync: periodic\` requires ${a} to be greater than 0.`,
  'periodic-with-batch-window': a =>
    `${a} applies only to batch mode and cannot be combined with \`commitlog_sync: periodic\`.`,
  'batch-without-window': a => `In this version, \`commitlog_sync: batch\` requires ${a} to be greater than 0.`,
  'batch-with-period': a => `${a} applies only to periodic mode and cannot be combined with \`commitlog_sync: batch\`.`,
  'group-without-window': a => `\`commitlog_sync: group\` requires ${a} to be greater than 0.`,
  'group-with-period': a => `${a} applies only to periodic mode and cannot be combined with \`commitlog_sync: group\`.`,
  'mutation-larger-than-half-segment': (a, b) => `${a} must be at most half of ${b}.`,
  'commitlog-access-with-compression': (a, _b, error) =>
    `\`${a}: ${error.actual}\` does not work with a compressed or encrypted commit log. Set it to \`auto\`.`,
  'commitlog-access-standard': (a, _b, error) =>
    `\`${a}: ${error.actual}\` works only with a compressed or encrypted commit log. Set it to \`auto\`.`,
  'direct-write-buffer': (a, b) => `${a} must be greater than 0 when ${b} is \`direct\`.`,
  'same-directory': (a, b, error) =>
    `${a} and ${b} must be different directories, but both are ${formatActual(error)}.`,
  'tokens-without-count': (a, b, error) => msg`${a} lists ${Number(error.actual)} [token|tokens], but ${b} is not set.`,
  'token-count-differs': (a, b, error) =>
    msg`${a} lists ${Number(error.actual)} [token|tokens], but ${b} is ${error.conflictingValue}. They must match.`,
  'address-and-interface': (a, b) => `Only one of ${b} and ${a} may be set.`,
  'wildcard-address': (a, _b, error) =>
    `${a} cannot be ${formatActual(error)}, because other nodes and clients must be able to connect to it.`,
  'wildcard-rpc-address': (a, b, error) => `\`${a}: ${error.actual}\` requires a ${b} that clients can connect to.`,
  'tls-port-without-tls': a => `${a} requires client TLS, but client_encryption_options disables it.`,
  'legacy-tls-port-without-tls': () =>
    'The legacy TLS storage port requires internode encryption, but internode_encryption is `none`.',
  'tls-without-keystore-password': (a, b) =>
    joinSentences(
      `${b} enables TLS, which requires a ${a.split('.').at(-1)}.`,
      'The default password `cassandra` applies only before version 4.1.',
    ),
  'shared-keystore-without-password': (a, b) =>
    joinSentences(
      `${a.split('.')[0]} also uses the keystore of ${b.split('.')[0]},`,
      'but has no password for it.',
      `Set \`optional: false\` in ${a.split('.')[0]}.`,
    ),
  'factory-repeats-option': (a, _b, error) =>
    `${formatActual(error)} belongs in the enclosing section, not in ${getFactoryPath(a)}.parameters.`,
  'authorizer-without-login': (a, b, error) =>
    `\`${a}: ${error.actual}\` requires authentication, but the ${b} allows all clients without a login.`,
  'password-without-role-manager': (a, b) => `\`${b}: PasswordAuthenticator\` requires \`${a}: CassandraRoleManager\`.`,
  'mutual-tls-without-tls': a =>
    joinSentences(
      `The ${a} checks client certificates,`,
      'so client_encryption_options must have `enabled: true` and `require_client_auth: true`.',
    ),
  'validations-above-compactors': (a, b, error) =>
    `${a} is ${error.actual}, but it must not exceed ${b}, which is ${error.conflictingValue}.`,
  'hsha-without-limit': (_a, b) => `\`rpc_server_type: hsha\` requires a limit in ${b}.`,
  'function-timeouts': (a, b) => `${a} must not be shorter than ${b}.`,
  'function-threads-off': (a, b) => `\`${a}: false\` requires \`${b}: true\`. It is safer to remove ${a}.`,
  'scripted-functions': a => `JavaScript user-defined functions were removed in 5.0, so ${a} must be \`false\`.`,
  'message-larger-than-reserve': (a, b) => `${a} must not exceed ${b}.`,
  'message-larger-than-flight': (a, b) => `${a} must not exceed ${b}.`,
  'dynamic-snitch-without-delay': (a, b) => `${a} cannot be 0 when ${b} is enabled.`,
  'backoff-order': (a, b) => `${a} must be less than ${b}.`,
  'heap-dump-without-path': (a, b) => `${a} requires ${b} or the JVM option \`-XX:HeapDumpPath\`.`,
  'bti-in-compatibility-mode': (a, b) => `\`${a}: bti\` is not allowed when ${b} is \`CASSANDRA_4\`.`,
  'gc-thresholds': (a, b) => `${a} must be greater than ${b}.`,
  'jmx-twice': a => `${a} cannot be combined with the JMX options in cassandra-env.sh.`,
  'snitch-and-locator': (a, b) => `Set either ${a} or the pair ${b} and node_proximity, but not all three.`,
  'guardrail-order': (a, b, error) => `${a} (${error.actual}) must not be less than ${b} (${error.conflictingValue}).`,
  'guardrail-minimum-order': (a, b, error) =>
    `${a} (${error.actual}) must not be greater than ${b} (${error.conflictingValue}).`,
  'rf-below-minimum': (a, b) => `${a} must not be greater than ${b}.`,
  'rf-above-maximum': (a, b) => `${a} must not be less than ${b}.`,
  'write-threshold-below-tracked': (a, b) => `${a} must not be less than ${b}.`,
}

export function describeStartupConflict(error: StartupError): string {
  const [a = '', b = ''] = error.settings
  const format = Object.hasOwn(formattersByCheck, error.check) ? formattersByCheck[error.check] : undefined
  return format ? format(a, b, error) : msg`The settings ${error.settings} cannot be combined.`
}
