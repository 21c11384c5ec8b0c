import { isCertainlyBefore } from '../../catalog/cassandra-version.ts'
import { cqlFalseValues, cqlTrueValues, replicatedSystemKeyspaces } from '../../catalog/cql-replication.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { formatList } from '../../format/text-format.ts'
import type { Keyspace, KeyspaceStatementExecution } from '../../model/cluster/cluster.ts'
import {
  findKeyspaceErrors,
  getCqlServerState,
  isReplicationStatementAccepted,
} from '../../model/keyspace/keyspace-validation.ts'
import { authKeyspaceName, findLoginWorkload } from '../../model/keyspace/logins.ts'
import { createSpan } from '../../source/span.ts'
import { validateCqlSyntax } from '../../validation/cql/grammar/validate-syntax.ts'
import { findCqlProperty, getEffectiveReplicationFactors } from '../../validation/cql/replication-map.ts'
import { validateKeyspaceStatement } from '../../validation/cql/validate-keyspace.ts'
import { defineRule, type Fix, type Violation } from '../rule.ts'
import { recommendedRf } from '../shared/factor-plan.ts'
import {
  buildKeyspaceErrorFixes,
  describeKeyspaceError,
  keyspaceErrorsReportedElsewhere,
} from '../shared/keyspace-errors.ts'

export default defineRule({
  id: 'replication/statement-refused',
  scope: 'keyspace',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'keyspace statement that Cassandra rejects or ignores',
  description: joinParagraphs(
    joinSentences(
      'Reports a CREATE, ALTER or DROP KEYSPACE statement that Cassandra rejects or ignores,',
      'although its syntax is valid.',
      'An example is a misspelled replication strategy.',
    ),
    "The rule also reports a value such as `durable_writes = 'on'`, which Cassandra 3.x reads as false.",
  ),
  rationale: joinParagraphs(
    joinSentences(
      'If Cassandra rejects the statement, the keyspace is missing or keeps its previous replication.',
      'Later statements that depend on it fail too.',
    ),
    joinSentences(
      'CREATE KEYSPACE never changes `system_auth`, `system_distributed` or `system_traces`,',
      'because these keyspaces already exist.',
    ),
  ),
  remedy: joinSentences(
    'Correct the part of the statement that the message names.',
    'To change `system_auth`, `system_distributed` or `system_traces`, use ALTER KEYSPACE.',
  ),
  errorMessages: [
    "Missing mandatory option 'replication'",
    'Missing replication strategy class',
    "Unable to find replication strategy class '…'",
    'Unrecognized strategy option {…} passed to SimpleStrategy for keyspace …',
    'SimpleStrategy requires a replication_factor strategy option.',
    'replication_factor is an option for SimpleStrategy, not NetworkTopologyStrategy',
    'Replication factor must be non-negative',
    'Configuration for at least one datacenter must be present',
    'Following datacenters have active nodes and must be present in replication options for keyspace …',
    'Transient replication is not enabled on this node',
    "Unknown property '…'",
    'Multiple definition for property …',
    'Cannot add existing keyspace "…"',
    "System keyspace '…' is not user-modifiable",
  ],
  sources: [
    'Measured on Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
    'Cassandra: KeyspaceAttributes, ReplicationParams, NetworkTopologyStrategy',
  ],
  invalid: `
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategi', 'dc1': 3};
--            ^^^^^^^^^^^^^^^^^^^^^^^^^ error[replication/statement-refused]: NetworkTopologyStrategi
CREATE KEYSPACE logs WITH replication =
    {'Class': 'NetworkTopologyStrategy', 'dc1': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error[replication/statement-refused]: no 'class'
CREATE KEYSPACE carts WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 'three'};
--                                              ^^^^^^^ error[replication/statement-refused]: three
CREATE KEYSPACE users WITH replication =
    {'class': 'SimpleStrategy', 'replication_factor': 3, 'dc1': 3};
--                                                       ^^^^^ error[replication/statement-refused]: dc1
`,
  moreInvalid: [
    `
#- cassandra: 3.11
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3} AND
durable_writes = 'on';
--               ^^^^ 💡 warning[replication/statement-refused]: as false
`,
  ],
  valid: `
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3} AND durable_writes = true;
`,
  fixed: [
    { replace: "{'class': 'NetworkTopologyStrategi'", with: "{'class': 'NetworkTopologyStrategy'" },
    { replace: "{'Class'", with: "{'class'" },
  ],
  *check(keyspace) {
    for (const span of keyspace.refusedDrops)
      yield {
        span,
        effect: 'refuses',
        headline: `Cassandra will reject DROP KEYSPACE because ${keyspace.name} is a system keyspace`,
        help: 'Remove the statement',
        entities: [keyspace],
      }

    for (const executed of keyspace.statements) {
      const duplicate = checkDuplicateName(keyspace, executed)
      if (duplicate) yield duplicate

      if (keyspace.version.candidates.every(series => validateCqlSyntax(executed.statement, series).accepted === false))
        continue
      if (executed.statement.kind === 'create-keyspace' && replicatedSystemKeyspaces.includes(keyspace.name)) {
        yield* checkCreateOfSystemKeyspace(keyspace, executed)
        continue
      }

      for (const error of findKeyspaceErrors(keyspace, executed)) {
        if (keyspaceErrorsReportedElsewhere.has(error.kind) || (error.kind === 'already-exists' && !keyspace.isSystem))
          continue
        yield {
          span: error.span,
          effect: 'refuses',
          ...describeKeyspaceError(error, keyspace, executed.statement),
          entities: [keyspace],
          fixes: () =>
            error.kind === 'system-auth-without-datacenter'
              ? addMissingDatacenters(keyspace, executed)
              : buildKeyspaceErrorFixes(error, keyspace, executed.statement),
        }
      }

      yield* checkDurableWritesValue(keyspace, executed)
    }
  },
})

/**
 * Reports a CREATE of a system keyspace. Cassandra creates these keyspaces at its first start, so only ALTER KEYSPACE
 * can set their replication.
 */
function* checkCreateOfSystemKeyspace(keyspace: Keyspace, executed: KeyspaceStatementExecution): Iterable<Violation> {
  const { statement, applied } = executed
  const isAltered = isReplicationStatementAccepted(keyspace)
  // An applied CREATE is part of a schema dump. A conditional one is harmless if an ALTER sets the replication.
  if (applied || (statement.conditional && isAltered)) return
  yield {
    span: statement.name!.span,
    effect: statement.conditional ? 'breaks-later' : 'refuses',
    headline: statement.conditional
      ? `This statement does nothing, because keyspace ${keyspace.name} already exists`
      : `Cassandra will reject this statement, because keyspace ${keyspace.name} already exists`,
    detail: joinSentences(
      'Cassandra creates the keyspace at startup.',
      statement.conditional && 'With IF NOT EXISTS, it keeps its default replication.',
    ),
    help: isAltered
      ? 'Remove the statement'
      : `Use ALTER KEYSPACE, then run ${formatRepair({ keyspace: keyspace.name })}`,
    entities: [keyspace],
    fixes: () => (isAltered ? [] : replaceWithAlter(keyspace, executed)),
  }
}

/**
 * Offers to replace CREATE with ALTER, but only if Cassandra would accept it and it would not leave logins with too few
 * replicas.
 */
function replaceWithAlter(keyspace: Keyspace, executed: KeyspaceStatementExecution): readonly Fix[] {
  const { cluster, version } = keyspace
  const alter = { ...executed.statement, kind: 'alter-keyspace', conditional: false } as const
  const { errors, replication } = validateKeyspaceStatement(
    alter,
    getCqlServerState(keyspace, executed, version.series),
  )
  if (errors.length > 0 || !replication) return []
  const datacenters = cluster?.datacenters ?? []
  const factors = getEffectiveReplicationFactors(
    replication,
    datacenters.map(({ name }) => name),
    version.series,
  )
  const isRedundant = datacenters.every(
    ({ name, nodes }) => Math.min(factors?.get(name)?.total ?? 0, nodes.length) >= recommendedRf,
  )
  if (keyspace.name === authKeyspaceName && cluster && findLoginWorkload(cluster) && !isRedundant) return []
  const span = createSpan(alter.span.file, alter.span.start, alter.name!.span.start)
  return [
    {
      title: 'Replace CREATE KEYSPACE with ALTER KEYSPACE',
      safe: false,
      edits: [{ span, newText: 'ALTER KEYSPACE ' }],
    },
  ]
}

/** Offers nothing if a name in the map may be a typo, or if a missing datacenter is short of nodes. */
function addMissingDatacenters({ cluster }: Keyspace, { statement }: KeyspaceStatementExecution): readonly Fix[] {
  const map = findCqlProperty(statement.properties, 'replication')?.value
  if (!cluster || map?.kind !== 'map') return []
  const listed = map.entries.map(({ key }) => key.text).filter(key => key !== 'class')
  const missing = cluster.datacenters.filter(({ name }) => !listed.includes(name))
  if (listed.length + missing.length > cluster.datacenters.length) return []
  if (missing.length === 0 || missing.some(({ nodes }) => nodes.length < recommendedRf)) return []

  const { file, end } = map.entries.at(-1)!.span
  const names = missing.map(({ name }) => name)
  const newText = names.map(name => `, '${name}': ${recommendedRf}`).join('')
  const edits = [{ span: createSpan(file, end, end), newText }]
  return [{ title: `Add ${formatList(names, 6)} to the replication map`, safe: false, edits }]
}

/** Reports a duplicate property or map key, which Cassandra's parser rejects. */
function checkDuplicateName(keyspace: Keyspace, { statement }: KeyspaceStatementExecution): Violation | undefined {
  const results = keyspace.version.candidates.map(series => validateCqlSyntax(statement, series))
  const result = results[0]!
  if (result.accepted !== false || result.reason === 'grammar') return undefined
  if (!results.every(other => other.accepted === false && other.reason === result.reason)) return undefined
  const span = createSpan(statement.span.file, result.start, result.end)
  const name = statement.span.file.text.slice(result.start, result.end)
  const problem =
    result.reason === 'duplicate-key'
      ? `the key ${name} appears twice in the same map`
      : `the property ${name} appears twice`
  return {
    span,
    effect: 'refuses',
    headline: `Cassandra will reject this statement because ${problem}`,
    help: 'Remove one of the two',
    entities: [keyspace],
  }
}

/**
 * Reports an unrecognized value of durable_writes. Cassandra 3.x accepts any text and reads anything but true as false.
 */
function* checkDurableWritesValue(keyspace: Keyspace, { statement }: KeyspaceStatementExecution): Iterable<Violation> {
  const value = findCqlProperty(statement.properties, 'durable_writes')?.value
  if (value?.kind !== 'constant' || value.placeholder || !isCertainlyBefore(keyspace.version, '4.0')) return
  const text = value.text.toLowerCase()
  if (cqlTrueValues.has(text) || cqlFalseValues.has(text)) return
  yield {
    span: value.span,
    effect: 'breaks-later',
    headline: `Cassandra 3.x reads durable_writes = ${value.text} as false, so writes to keyspace ${keyspace.name} will skip the commit log`,
    detail: 'Cassandra 4.0 and later will reject the statement.',
    help: 'Use `true`, or `false` if you want to skip the commit log',
    entities: [keyspace],
    fixes: () => [{ title: 'Set durable_writes to true', safe: false, edits: [{ span: value.span, newText: 'true' }] }],
  }
}
