/**
 * Messages and fixes for the errors with which Cassandra rejects a keyspace statement.
 */
import { listKeyspaceProperties, maxKeyspaceNameLength, usableStrategies } from '../../catalog/cql-replication.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { listKnownDatacenterNames } from '../../model/keyspace/keyspace-validation.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import type { CqlKeyspaceStatement } from '../../syntax/cql/syntax-tree.ts'
import type { KeyspaceError, KeyspaceErrorKind } from '../../validation/cql/keyspace-result.ts'
import type { Fix } from '../rule.ts'
import { formatCassandraWithVersion, formatNetworkTopologyMap } from './replication-messages.ts'

/** Error kinds that another rule reports, or that only a running server can detect. */
export const keyspaceErrorsReportedElsewhere: ReadonlySet<KeyspaceErrorKind> = new Set(['unknown-datacenter'])

export function describeKeyspaceError(
  error: KeyspaceError,
  keyspace: Keyspace,
  statement: CqlKeyspaceStatement,
): string {
  const { name } = keyspace
  const serverName = formatCassandraWithVersion(keyspace.version)
  const command = statement.kind === 'create-keyspace' ? 'CREATE KEYSPACE' : 'ALTER KEYSPACE'
  return describeReplicationError(error, name, serverName) ?? describeStatementError(error, keyspace, command)
}

/** Describes an error in the replication map. Returns undefined for other errors. */
function describeReplicationError(
  { kind, text, detail }: KeyspaceError,
  name: string,
  serverName: string,
): string | undefined {
  switch (kind) {
    case 'no-replication':
      return joinSentences(
        msg`Cassandra will reject this statement because keyspace ${code(name)} has no replication option.`,
        'Add a `replication` map with the replication factor of each datacenter.',
      )
    case 'replication-not-a-map':
      return joinSentences(
        `Cassandra will reject ${code(`replication = ${text}`)}.`,
        `Use a map such as ${code(formatNetworkTopologyMap([['dc1', 3]]))}.`,
      )
    case 'no-class':
      return joinSentences(
        "Cassandra will reject this replication map because it has no 'class' key.",
        text !== '' && msg`Keys are case-sensitive, so '${text}' does not match.`,
        "Add `'class': 'NetworkTopologyStrategy'`.",
      )
    case 'strategy':
      return joinSentences(
        `${serverName} will reject the replication strategy "${text}"`,
        `because ${explainRejectedStrategy(text, detail)}.`,
        'Use NetworkTopologyStrategy.',
      )
    case 'bad-factor':
      return joinSentences(
        msg`Cassandra will reject "${text}" as the value for '${detail}'.`,
        'A replication factor must be a non-negative integer.',
        text.includes('/') &&
          'From Cassandra 4.0, the form `total/transient` is also valid, if `transient` is lower than `total`.',
      )
    case 'simple-without-factor':
      return joinSentences(
        `${serverName} will reject SimpleStrategy without 'replication_factor'.`,
        `Add the replication factor of keyspace ${code(name)}.`,
      )
    case 'simple-with-option':
      return joinSentences(
        msg`Cassandra will reject '${text}' because SimpleStrategy only accepts 'replication_factor'.`,
        'To place replicas by datacenter, use NetworkTopologyStrategy.',
      )
    case 'factor-option-in-network-topology':
      return joinSentences(
        msg`${serverName} will reject 'replication_factor' with NetworkTopologyStrategy.`,
        'This combination needs Cassandra 4.0 or later.',
        'List each datacenter with its replication factor.',
      )
    case 'no-datacenter':
      return joinSentences(
        `${serverName} will reject this replication map because it gives keyspace ${code(name)} no replicas.`,
        'List at least one datacenter with a replication factor above 0.',
      )
    default:
      return undefined
  }
}

/** Describes the remaining errors: properties, names, disabled features and guardrails. */
function describeStatementError({ kind, text, detail }: KeyspaceError, keyspace: Keyspace, command: string): string {
  const { name, version } = keyspace
  const serverName = formatCassandraWithVersion(version)
  const rejectedValue = `Cassandra will reject "${text}" for '${detail}'`
  const rejectedRf = `Cassandra will reject RF ${text} for keyspace ${code(name)}`
  switch (kind) {
    case 'transient-off':
      return `${rejectedValue} because transient replication is disabled in cassandra.yaml.`
    case 'transient-with-vnodes':
      return `${rejectedValue} because transient replication needs ${code('num_tokens: 1')}.`
    case 'unknown-property':
      return joinSentences(
        msg`Cassandra will reject the unknown keyspace property ${code(text)}.`,
        text.startsWith('strategy_') && 'It belongs to the replication syntax of Cassandra 1.1.',
        msg`The valid properties are ${listKeyspaceProperties(version.series)}.`,
      )
    case 'bad-durable-writes':
      return `${serverName} will reject \`durable_writes = ${text}\`. Use \`true\` or \`false\`.`
    case 'bad-fast-path':
      return `${serverName} will reject \`fast_path = ${text}\`. Use \`'simple'\`.`
    case 'bad-name':
      return joinSentences(
        `Cassandra will reject the keyspace name "${text}".`,
        text.length > maxKeyspaceNameLength
          ? `It has ${text.length} characters, and the maximum is ${maxKeyspaceNameLength}.`
          : 'Use only letters, digits and underscores.',
      )
    case 'system-keyspace':
      return `Cassandra will reject ${command} because ${code(text)} is a system keyspace that cannot be changed.`
    case 'already-exists':
      return `Cassandra will reject this statement because keyspace ${code(text)} already exists. Remove the statement.`
    case 'does-not-exist':
      return `Cassandra will reject this statement because ${serverName} has no keyspace ${code(text)}.`
    case 'system-auth-without-datacenter':
      return joinSentences(
        `${serverName} will reject this statement because keyspace \`system_auth\``,
        `would have no replicas in datacenter ${text}.`,
        'List every datacenter that has nodes.',
      )
    case 'below-minimum-factor':
      return `${rejectedRf} because minimum_replication_factor_fail_threshold is ${detail}.`
    case 'above-maximum-factor':
      return `${rejectedRf} because maximum_replication_factor_fail_threshold is ${detail}.`
    case 'simple-strategy-off':
      return `Cassandra will reject SimpleStrategy for keyspace ${code(name)} because simplestrategy_enabled is false.`
    default:
      return `Cassandra will reject this statement (${text}).`
  }
}

function explainRejectedStrategy(className: string, status: string | undefined): string {
  if (status === 'internal') return 'it is reserved for internal use'
  if (status === 'removed') return 'it was removed in version 4.0'
  if (status === 'cluster-metadata') return 'it is reserved for cluster metadata'
  if (status === 'no-strategy') return 'this class is not a replication strategy'
  if (/^EverywhereStrategy$/.test(className)) return 'it exists only in DataStax Enterprise'
  return 'there is no such class (names are case-sensitive)'
}

/** Builds fixes that make Cassandra accept the statement, if there is one likely intent. */
export function buildKeyspaceErrorFixes(
  { kind, text, span }: KeyspaceError,
  keyspace: Keyspace,
  series: VersionSeries,
): readonly Fix[] {
  switch (kind) {
    case 'strategy': {
      const simpleName = text.slice(text.lastIndexOf('.') + 1)
      const name =
        findClosestName(simpleName, usableStrategies) ??
        usableStrategies.find(usable => usable.toLowerCase() === simpleName.toLowerCase())
      return name
        ? [{ title: `Change the strategy to ${name}`, safe: false, edits: [{ span, newText: `'${name}'` }] }]
        : []
    }
    case 'unknown-property': {
      const name = findClosestName(text, listKeyspaceProperties(series))
      return name ? [{ title: `Rename the property to ${name}`, safe: false, edits: [{ span, newText: name }] }] : []
    }
    case 'bad-durable-writes':
      return [{ title: 'Set durable_writes to true', safe: false, edits: [{ span, newText: 'true' }] }]
    case 'no-class': {
      if (!text) return []
      const mapText = getSpanText(span)
      const keyOffset = mapText.indexOf(`'${text}'`)
      if (keyOffset < 0) return []
      const keySpan = createSpan(span.file, span.start + keyOffset, span.start + keyOffset + text.length + 2)
      return [{ title: "Rename the key to 'class'", safe: true, edits: [{ span: keySpan, newText: "'class'" }] }]
    }
    case 'factor-option-in-network-topology': {
      const names = listKnownDatacenterNames(keyspace)
      if (names.length === 0) return []
      const fileText = span.file.text
      const entry = /^'[^']*'\s*:\s*'?[^,'}\s]*'?/.exec(fileText.slice(span.start, span.start + 200))
      if (!entry) return []
      const newText = names.map(name => `'${name}': ${text}`).join(', ')
      return [
        {
          title: `Replace 'replication_factor' with an entry for each datacenter: ${names.join(', ')}`,
          safe: true,
          edits: [{ span: createSpan(span.file, span.start, span.start + entry[0].length), newText }],
        },
      ]
    }
    default:
      return []
  }
}
