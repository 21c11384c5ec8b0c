/**
 * Messages and fixes for the errors with which Cassandra rejects a keyspace statement.
 */
import { listKeyspaceProperties, maxKeyspaceNameLength, usableStrategies } from '../../catalog/cql-replication.ts'
import { code, msg } from '../../format/message-template.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { listKnownDatacenterNames } from '../../model/keyspace/keyspace-validation.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import type { CqlKeyspaceStatement } from '../../syntax/cql/syntax-tree.ts'
import type { KeyspaceError, KeyspaceErrorKind } from '../../validation/cql/keyspace-result.ts'
import { findCqlMapValue, findCqlProperty } from '../../validation/cql/replication-map.ts'
import type { Fix, ViolationText } from '../rule.ts'
import { formatCassandraWithVersion, formatNetworkTopologyMap, setDatacenterFactors } from './replication-maps.ts'

/** Error kinds that another rule reports, or that only a running server can detect. */
export const keyspaceErrorsReportedElsewhere: ReadonlySet<KeyspaceErrorKind> = new Set(['unknown-datacenter'])

export function describeKeyspaceError(
  error: KeyspaceError,
  keyspace: Keyspace,
  statement: CqlKeyspaceStatement,
): ViolationText {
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
): ViolationText | undefined {
  switch (kind) {
    case 'no-replication':
      return {
        headline: `Cassandra will reject this statement because keyspace ${name} has no replication option`,
        help: 'Add a `replication` map with the replication factor of each datacenter',
      }
    case 'replication-not-a-map':
      return {
        headline: `Cassandra will reject replication = ${text}`,
        help: `Use a map such as ${code(formatNetworkTopologyMap([['dc1', 3]]))}`,
      }
    case 'no-class':
      return {
        headline: "Cassandra will reject this replication map because it has no 'class' key",
        detail: text === '' ? undefined : `Keys must match exactly, including case, so '${text}' does not count.`,
        help: "Add `'class': 'NetworkTopologyStrategy'`",
      }
    case 'strategy':
      return {
        headline: `${serverName} will reject the replication strategy "${text}" because ${explainRejectedStrategy(text, detail)}`,
        help: 'Use NetworkTopologyStrategy',
      }
    case 'bad-factor':
      return {
        headline: msg`Cassandra will reject "${text}" as the value for '${detail}'`,
        detail: text.includes('/')
          ? 'From Cassandra 4.0, the form `total/transient` is valid if `transient` is lower than `total`.'
          : undefined,
        help: 'Use a non-negative integer as the replication factor',
      }
    case 'simple-without-factor':
      return {
        headline: `${serverName} will reject SimpleStrategy without 'replication_factor'`,
        help: `Add the replication factor of keyspace ${code(name)}`,
      }
    case 'simple-with-option':
      return {
        headline: `Cassandra will reject '${text}' because SimpleStrategy only accepts 'replication_factor'`,
        help: 'Remove the key, or use NetworkTopologyStrategy to place replicas by datacenter',
      }
    case 'factor-option-in-network-topology':
      return {
        headline: `${serverName} will reject 'replication_factor' with NetworkTopologyStrategy`,
        detail: 'This combination needs Cassandra 4.0 or later.',
        help: 'List each datacenter with its replication factor',
      }
    case 'no-datacenter':
      return {
        headline: `${serverName} will reject this replication map because it gives keyspace ${name} no replicas`,
        help: 'List at least one datacenter with a replication factor above 0',
      }
    default:
      return undefined
  }
}

/** Describes the remaining errors: properties, names, disabled features and guardrails. */
function describeStatementError(
  { kind, text, detail }: KeyspaceError,
  keyspace: Keyspace,
  command: string,
): ViolationText {
  const { name, version } = keyspace
  const serverName = formatCassandraWithVersion(version)
  const rejectedValue = `Cassandra will reject "${text}" for '${detail}'`
  const useWholeFactor = 'Use a replication factor without transient replicas'
  const rejectedRf = `Cassandra will reject RF ${text} for keyspace ${name}`

  // In each case, `text` is the rejected name or value as written. `detail` is the datacenter or option that it belongs
  // to, or the limit of a guardrail.
  switch (kind) {
    case 'transient-off':
      return {
        headline: `${rejectedValue} because transient replication is disabled in cassandra.yaml`,
        help: useWholeFactor,
      }
    case 'transient-with-vnodes':
      return { headline: `${rejectedValue} because transient replication needs num_tokens: 1`, help: useWholeFactor }
    case 'unknown-property':
      return {
        headline: `Cassandra will reject the unknown keyspace property ${text}`,
        detail: text.startsWith('strategy_') ? 'It belongs to the replication syntax of Cassandra 1.1.' : undefined,
        help: msg`Use only the properties ${listKeyspaceProperties(version.series)}`,
      }
    case 'bad-durable-writes':
      return { headline: `${serverName} will reject durable_writes = ${text}`, help: 'Use `true` or `false`' }
    case 'bad-fast-path':
      return { headline: `${serverName} will reject fast_path = ${text}`, help: "Use `'simple'`" }
    case 'bad-name':
      return {
        headline: `Cassandra will reject the keyspace name "${text}"`,
        help:
          text.length > maxKeyspaceNameLength
            ? `Shorten the name from ${text.length} to at most ${maxKeyspaceNameLength} characters`
            : 'Use only letters, digits and underscores',
      }
    case 'system-keyspace':
      return {
        headline: `Cassandra will reject ${command} because ${text} is a system keyspace that cannot be changed`,
        help: 'Remove the statement',
      }
    case 'already-exists':
      return {
        headline: `Cassandra will reject this statement because keyspace ${text} already exists`,
        help: 'Remove the statement',
      }
    case 'does-not-exist':
      return {
        headline: `Cassandra will reject this statement because ${serverName} has no keyspace ${text}`,
        help: 'Correct the name of the keyspace, or remove the statement',
      }
    case 'system-auth-without-datacenter':
      return {
        headline: `${serverName} will reject this statement because system_auth would have no replicas in datacenter ${text}`,
        help: 'List every datacenter that has nodes',
      }
    case 'below-minimum-factor':
      return {
        headline: `${rejectedRf} because minimum_replication_factor_fail_threshold is ${detail}`,
        help: `Use a replication factor of at least ${detail}`,
      }
    case 'above-maximum-factor':
      return {
        headline: `${rejectedRf} because maximum_replication_factor_fail_threshold is ${detail}`,
        help: `Use a replication factor of at most ${detail}`,
      }
    case 'simple-strategy-off':
      return {
        headline: `Cassandra will reject SimpleStrategy for keyspace ${name} because simplestrategy_enabled is false`,
        help: 'Use NetworkTopologyStrategy',
      }
    default:
      return { headline: `Cassandra will reject this statement (${text})`, help: 'Correct the statement' }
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
  statement: CqlKeyspaceStatement,
): readonly Fix[] {
  const { series } = keyspace.version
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
      return [
        {
          title: "Rename the key to 'class'",
          safe: text.toLowerCase() === 'class',
          edits: [{ span: keySpan, newText: "'class'" }],
        },
      ]
    }
    case 'factor-option-in-network-topology':
      return expandFactorOption(keyspace, statement, text)
    default:
      return []
  }
}

/** Writes what Cassandra 4.0 would make of the map: a datacenter that it already lists keeps its own factor. */
function expandFactorOption(keyspace: Keyspace, { properties }: CqlKeyspaceStatement, rf: string): readonly Fix[] {
  const map = findCqlProperty(properties, 'replication')?.value
  const names = listKnownDatacenterNames(keyspace)
  if (map?.kind !== 'map' || names.length === 0) return []

  const unlisted = names.filter(name => !findCqlMapValue(map, name))
  const edits = setDatacenterFactors(
    map,
    unlisted.map(name => [name, rf]),
  )
  const title =
    unlisted.length > 0
      ? `Replace 'replication_factor' with an entry for each datacenter: ${unlisted.join(', ')}`
      : "Remove 'replication_factor'"
  // Beside the factor of a datacenter, it is unclear which of the two numbers was meant.
  const isOnlyFactor = map.entries.every(({ key }) => key.text === 'class' || key.text === 'replication_factor')
  return [{ title, safe: isOnlyFactor, edits }]
}
