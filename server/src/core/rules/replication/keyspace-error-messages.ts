/**
 * Messages and fixes for the errors with which Cassandra rejects a keyspace statement (table 3.6 of the rule catalog).
 */
import { listKeyspaceProperties, maxKeyspaceNameLength, usableStrategies } from '../../catalog/cql-replication.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { listKnownDatacenterNames } from '../../model/keyspace/keyspace-validation.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import type { CqlKeyspaceStatement } from '../../syntax/cql/syntax-tree.ts'
import type { KeyspaceError, KeyspaceErrorKind } from '../../validation/cql/keyspace-result.ts'
import type { Fix } from '../rule.ts'
import { formatNetworkTopologyMap, formatServerName } from './replication-messages.ts'

/** Error kinds that another rule reports, or that only a running server can detect. */
export const errorKindsReportedElsewhere: ReadonlySet<KeyspaceErrorKind> = new Set(['unknown-datacenter'])

export function describeKeyspaceError(
  error: KeyspaceError,
  keyspace: Keyspace,
  statement: CqlKeyspaceStatement,
): string {
  const { name } = keyspace
  const serverName = formatServerName(keyspace.version)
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
        msg`Cassandra refuses this statement: keyspace ${name} has no \`replication\`.`,
        'Say which datacenters keep how many copies.',
      )
    case 'replication-not-a-map':
      return `Cassandra refuses \`replication = ${text}\`: it must be a map such as ${formatNetworkTopologyMap([['dc1', 3]])}.`
    case 'no-class':
      return joinSentences(
        "Cassandra refuses this replication: it has no 'class'.",
        text !== '' && msg`'${text}' is another key, because case counts.`,
        "Write 'class': 'NetworkTopologyStrategy'.",
      )
    case 'strategy':
      return `${serverName} refuses the strategy "${text}": ${explainRejectedStrategy(text, detail)}. Write NetworkTopologyStrategy.`
    case 'bad-factor':
      return joinSentences(
        msg`Cassandra refuses "${text}" as the number of copies of ${detail}: write a whole number that is not negative.`,
        text.includes('/') &&
          'From 4.0 on total/transient is taken, with fewer transient copies than there are in all.',
      )
    case 'simple-without-factor':
      return `${serverName} refuses SimpleStrategy without 'replication_factor': nothing says how many copies ${name} keeps.`
    case 'simple-with-option':
      return joinSentences(
        msg`Cassandra refuses '${text}' with SimpleStrategy, which only takes 'replication_factor'.`,
        'To place copies by datacenter write NetworkTopologyStrategy.',
      )
    case 'factor-option-in-network-topology':
      return joinSentences(
        msg`${serverName} refuses 'replication_factor' with NetworkTopologyStrategy (from 4.0 on it is taken).`,
        'Write a factor for each datacenter by name.',
      )
    case 'no-datacenter':
      return `${serverName} refuses this replication: no datacenter of it keeps a copy of ${name}. Name at least one with a factor above 0.`
    default:
      return undefined
  }
}

/** Describes the remaining errors: properties, names, disabled features and guardrails. */
function describeStatementError({ kind, text, detail }: KeyspaceError, keyspace: Keyspace, command: string): string {
  const { name, version } = keyspace
  const serverName = formatServerName(version)
  switch (kind) {
    case 'transient-off':
      return `Cassandra refuses "${text}" for ${detail}: transient replication is switched off in cassandra.yaml.`
    case 'transient-with-vnodes':
      return `Cassandra refuses "${text}" for ${detail}: transient replication works only with num_tokens 1.`
    case 'unknown-property':
      return joinSentences(
        msg`Cassandra refuses the property \`${text}\`: a keyspace has ${listKeyspaceProperties(version.series)}.`,
        text.startsWith('strategy_') && 'Cassandra 1.1 wrote replication this way.',
      )
    case 'bad-durable-writes':
      return `${serverName} refuses \`durable_writes = ${text}\`; write true or false.`
    case 'bad-fast-path':
      return `${serverName} refuses \`fast_path = ${text}\`; write 'simple'.`
    case 'bad-name':
      return text.length > maxKeyspaceNameLength
        ? `Cassandra refuses the keyspace name "${text}": it has ${text.length} characters, ${maxKeyspaceNameLength} are the most.`
        : `Cassandra refuses the keyspace name "${text}": only letters, digits and underscores can be in it.`
    case 'system-keyspace':
      return `Cassandra refuses ${command} ${text}: this keyspace is its own and cannot be changed.`
    case 'already-exists':
      return `Cassandra will reject this statement because keyspace ${text} already exists. Remove the statement.`
    case 'does-not-exist':
      return `Cassandra refuses this statement: ${serverName} has no keyspace ${text}.`
    case 'system-auth-without-datacenter':
      return joinSentences(
        msg`${serverName} refuses to leave ${text} without copies of system_auth.`,
        'Name every datacenter that has nodes.',
      )
    case 'below-minimum-factor':
      return `Cassandra refuses ${text} copies of ${name}: minimum_replication_factor_fail_threshold is ${detail}.`
    case 'above-maximum-factor':
      return `Cassandra refuses ${text} copies of ${name}: maximum_replication_factor_fail_threshold is ${detail}.`
    case 'simple-strategy-off':
      return `Cassandra refuses SimpleStrategy for ${name}: simplestrategy_enabled is false in cassandra.yaml.`
    default:
      return `Cassandra refuses this statement (${text}).`
  }
}

function explainRejectedStrategy(className: string, status: string | undefined): string {
  if (status === 'internal') return 'it is for internal use'
  if (status === 'removed') return 'it was removed in 4.0'
  if (status === 'cluster-metadata') return 'it is only for the metadata of the cluster'
  if (status === 'no-strategy') return 'this class is no replication strategy'
  if (/^EverywhereStrategy$/.test(className)) return 'only DataStax Enterprise has it'
  return 'there is no such class, and case counts'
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
      return name ? [{ title: `Write ${name}`, safe: false, edits: [{ span, newText: `'${name}'` }] }] : []
    }
    case 'unknown-property': {
      const name = findClosestName(text, listKeyspaceProperties(series))
      return name ? [{ title: `Write ${name}`, safe: false, edits: [{ span, newText: name }] }] : []
    }
    case 'bad-durable-writes':
      return [{ title: 'Write true', safe: false, edits: [{ span, newText: 'true' }] }]
    case 'no-class': {
      if (!text) return []
      const mapText = getSpanText(span)
      const keyOffset = mapText.indexOf(`'${text}'`)
      if (keyOffset < 0) return []
      const keySpan = createSpan(span.file, span.start + keyOffset, span.start + keyOffset + text.length + 2)
      return [{ title: "Write 'class'", safe: true, edits: [{ span: keySpan, newText: "'class'" }] }]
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
          title: `Name the datacenters: ${names.join(', ')}`,
          safe: true,
          edits: [{ span: createSpan(span.file, span.start, span.start + entry[0].length), newText }],
        },
      ]
    }
    default:
      return []
  }
}
