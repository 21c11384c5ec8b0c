/** CREATE and ALTER KEYSPACE that the server says no to, whose grammar is right. */

import { falseWords, replicatedSystemKeyspaces, trueWords } from '../../catalog/cql-replication.ts'
import { isCertainlyBefore } from '../../catalog/release.ts'
import { say, sentences } from '../../format/say.ts'
import type { Keyspace, RunStatement } from '../../model/cluster/cluster.ts'
import { refusalsOf, situationOf, stands } from '../../model/keyspace/keyspace-situation.ts'
import { authKeyspaceName, findLogins } from '../../model/keyspace/logins.ts'
import { spanOf } from '../../source/span.ts'
import { judgeSyntax } from '../../validation/cql/grammar/statement.ts'
import { judgeKeyspaceStatement } from '../../validation/cql/keyspace-statement.ts'
import { effectiveFactors, propertyOf } from '../../validation/cql/replication-map.ts'
import { recommendedFactor } from '../replica-advice.ts'
import { type Fix, type Report, rule } from '../rule.ts'
import { refusalFixes, refusalMessage, reportedElsewhere } from './refusal-words.ts'

export default rule({
  id: 'replication/statement-refused',
  scope: 'keyspace',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'keyspace statement that Cassandra rejects or ignores',
  why: 'A rejected statement changes nothing. The keyspace is missing or keeps its previous replication, and later statements that depend on it fail too. CREATE KEYSPACE never changes system_auth, system_distributed or system_traces, because they already exist.',
  remedy: 'Correct the part of the statement that the message names. Use ALTER KEYSPACE for a system keyspace.',
  sources: [
    'Answers of Cassandra 3.11.19, 4.0.19, 4.1.10, 5.0.9 and 6.0-alpha2',
    'Cassandra: KeyspaceAttributes, ReplicationParams, NetworkTopologyStrategy',
  ],
  bad: `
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
  alsoBad: [
    `
#- cassandra: 3.11
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3} AND
durable_writes = 'on';
--               ^^^^ 💡 warning[replication/statement-refused]: as false
`,
  ],
  good: `
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3} AND durable_writes = true;
`,
  *check(keyspace) {
    for (const at of keyspace.refusedDrops)
      yield {
        at,
        effect: 'refuses',
        message: `Cassandra refuses to drop ${keyspace.name}: this keyspace is its own.`,
        about: [keyspace],
      }
    for (const run of keyspace.statements) {
      const repeated = repeatedName(keyspace, run)
      if (repeated) yield repeated
      if (keyspace.release.candidates.every(line => judgeSyntax(run.statement, line).accepted === false)) continue
      if (run.statement.kind === 'create-keyspace' && replicatedSystemKeyspaces.includes(keyspace.name)) {
        yield* checkCreateOfSystemKeyspace(keyspace, run)
        continue
      }
      for (const refusal of refusalsOf(keyspace, run)) {
        if (reportedElsewhere.has(refusal.kind) || (refusal.kind === 'already-exists' && !keyspace.isSystem)) continue
        yield {
          at: refusal.at,
          effect: 'refuses',
          message: refusalMessage(refusal, keyspace, run.statement),
          about: [keyspace],
          fixes: () => refusalFixes(refusal, keyspace, keyspace.release.line),
        }
      }
      yield* countsAsFalse(keyspace, run)
    }
  },
})

/** Cassandra creates these keyspaces at its first start, so only ALTER KEYSPACE can set their replication. */
function* checkCreateOfSystemKeyspace(keyspace: Keyspace, run: RunStatement): Iterable<Report> {
  const { statement, applied } = run
  const isAltered = stands(keyspace)
  // An applied CREATE is part of a schema dump. A conditional one is harmless if an ALTER sets the replication.
  if (applied || (statement.conditional && isAltered)) return
  yield {
    at: statement.name!.span,
    effect: statement.conditional ? 'breaks-later' : 'refuses',
    message: sentences(
      say`Keyspace ${keyspace.name} already exists because Cassandra creates it at startup.`,
      statement.conditional
        ? 'With IF NOT EXISTS, this statement does nothing and the keyspace keeps its default replication.'
        : 'Cassandra will reject this statement.',
      isAltered ? 'Remove the statement.' : 'Use ALTER KEYSPACE, then run a full repair.',
    ),
    about: [keyspace],
    fixes: () => (isAltered ? [] : replaceWithAlter(keyspace, run)),
  }
}

/** Offered only if Cassandra would accept the ALTER and it would not leave logins with too few replicas. */
function replaceWithAlter(keyspace: Keyspace, run: RunStatement): readonly Fix[] {
  const { cluster, release } = keyspace
  const alter = { ...run.statement, kind: 'alter-keyspace', conditional: false } as const
  const { refusals, replication } = judgeKeyspaceStatement(alter, situationOf(keyspace, run, release.line))
  if (refusals.length > 0 || !replication) return []
  const datacenters = cluster?.datacenters ?? []
  const factors = effectiveFactors(
    replication,
    datacenters.map(({ name }) => name),
    release.line,
  )
  const isRedundant = datacenters.every(
    ({ name, nodes }) => Math.min(factors?.get(name)?.total ?? 0, nodes.length) >= recommendedFactor,
  )
  if (keyspace.name === authKeyspaceName && cluster && findLogins(cluster) && !isRedundant) return []
  const at = spanOf(alter.span.file, alter.span.start, alter.name!.span.start)
  return [{ title: 'Use ALTER KEYSPACE', safe: false, edits: [{ at, newText: 'ALTER KEYSPACE ' }] }]
}

/** A property or a key of the map that stands twice: the parser itself refuses it. */
function repeatedName(keyspace: Keyspace, { statement }: RunStatement): Report | undefined {
  const verdicts = keyspace.release.candidates.map(line => judgeSyntax(statement, line))
  const verdict = verdicts[0]!
  if (verdict.accepted !== false || verdict.reason === 'grammar') return undefined
  if (!verdicts.every(other => other.accepted === false && other.reason === verdict.reason)) return undefined
  const at = spanOf(statement.span.file, verdict.start, verdict.end)
  const name = statement.span.file.text.slice(verdict.start, verdict.end)
  const what =
    verdict.reason === 'duplicate-key'
      ? `the key ${name} stands twice in one map`
      : `the property ${name} is given twice`
  return {
    at,
    effect: 'refuses',
    message: `Cassandra refuses this statement: ${what}. Keep one of the two.`,
    about: [keyspace],
  }
}

/** 3.x takes any text for durable_writes, and what is not true counts as false. */
function* countsAsFalse(keyspace: Keyspace, { statement }: RunStatement): Iterable<Report> {
  const value = propertyOf(statement.properties, 'durable_writes')?.value
  if (value?.kind !== 'constant' || value.placeholder || !isCertainlyBefore(keyspace.release, '4.0')) return
  const word = value.text.toLowerCase()
  if (trueWords.has(word) || falseWords.has(word)) return
  yield {
    at: value.span,
    effect: 'breaks-later',
    message: sentences(
      say`Cassandra 3.x reads \`durable_writes = ${value.text}\` as false: writes to ${keyspace.name} skip the commit log.`,
      'From 4.0 on it refuses the statement. Write true or false.',
    ),
    about: [keyspace],
    fixes: () => [{ title: 'Write true', safe: false, edits: [{ at: value.span, newText: 'true' }] }],
  }
}
