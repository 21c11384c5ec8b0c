/**
 * Finds the edits of a replication that two known values do not describe, and says how to supply what is missing. The
 * repairs that an ALTER needs depend on both values, so such an edit gets no step.
 */

import { unique } from '../collections/lists.ts'
import { code, joinSentences, msg } from '../format/message-template.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import { describeRivals } from '../model/keyspace/competing-definitions.ts'
import { containsPlaceholder } from '../source/placeholder.ts'
import { isDeploymentDefault } from '../source/rendered-file.ts'
import { hasKnownReplication } from './changed-factors.ts'
import type { ChangedCluster, ClusterEdit } from './comparison.ts'
import type { SchemaChange } from './schema/schema-change.ts'

const saveOutputHelp = 'save the output of `nodetool status` and `nodetool describecluster` in this folder'

export const withoutProcedure = 'It moves replicas, and none of the procedures leads to this replication.'

/** Saved output shows the real replication, even if Foretell does not know its strategy. */
export const listUnknownKeyspaces = (keyspaces: readonly Keyspace[]): readonly Keyspace[] =>
  keyspaces.filter(keyspace => !keyspace.isObserved && !hasKnownReplication(keyspace))

/** Leaves out an operator's own statements, and a CREATE whose script drops the keyspace first. */
export const editsReplication = (change: SchemaChange): boolean =>
  change.action === 'changed' &&
  change.operation.objectKind === 'keyspace' &&
  change.attribute.name === 'replication' &&
  !change.isNewObject &&
  !isDeploymentDefault(change.operation.span) &&
  (change.operation.verb !== 'create' || change.skippedBecause !== undefined)

/** Lists the existing keyspaces whose replication is unknown before the edit, or is edited to an unknown one. */
export function listUnsettledKeyspaces({ after, keyspaces, schemaChanges }: ChangedCluster): readonly Keyspace[] {
  const edited = after.keyspaces.filter(({ name }) =>
    schemaChanges.some(change => change.name === name && editsReplication(change)),
  )
  return [
    ...listUnknownKeyspaces([...keyspaces.pairs.map(({ before }) => before), ...edited]),
    ...edited.filter(({ stated }) => stated),
  ]
}

/** Says why a new datacenter has no plan while the replication of these keyspaces is unknown. */
export function refuseUnknownKeyspaces(keyspaces: readonly Keyspace[]): string | undefined {
  const names = unique(keyspaces.map(({ name }) => code(name)))
  if (names.length === 0) return undefined

  return joinSentences(
    msg`The files do not show which datacenters have replicas of [keyspace|keyspaces] ${names}.`,
    `To show the present replication, ${saveOutputHelp}. Write a new one without variables.`,
  )
}

/** Says why an edit of a replication has no step. Returns undefined if it only restates the known replication. */
export function describeMissingReplication(
  change: SchemaChange,
  { after: cluster, keyspaces, schemaChanges }: ClusterEdit,
): string | undefined {
  const pair = keyspaces.pairs.find(({ after }) => after.name === change.name)
  const after = pair?.after ?? cluster?.keyspaces.find(({ name }) => name === change.name)

  if (after?.rivals) return `The new replication is unknown, because ${describeRivals(after.rivals, after.cluster)}.`
  const text = change.action === 'changed' ? (change.after?.display ?? '') : ''
  if (containsPlaceholder(text) || (after && (after.stated || !hasKnownReplication(after))))
    return `The repairs that it needs depend on the new replication, which is unknown. ${adviseOnUnknownMap(text)}`
  if (!pair || !hasKnownReplication(pair.before)) return describeUnknownBase(cluster !== undefined)

  if (pair.before.isObserved)
    return joinSentences(
      'The saved output already shows the new replication, so the old one is unknown.',
      `Unless it has run since the ALTER, \`nodetool repair -full ${change.name}\` is still owed on every node.`,
    )

  // Two equal ends do not prove that no statement between them moves replicas.
  const isOnlyEdit = schemaChanges.filter(other => other.name === change.name && editsReplication(other)).length === 1
  const isLast =
    pair.after.statement.file === change.span.file && pair.after.statement.start === change.operation.span.start
  return isOnlyEdit && isLast ? undefined : withoutProcedure
}

const adviseOnUnknownMap = (text: string): string =>
  !containsPlaceholder(text) && text.includes('NetworkTopologyStrategy') && text.includes('replication_factor')
    ? 'Name each datacenter instead of `replication_factor`.'
    : 'Write that without variables.'

/** Output belongs to a cluster with nodes. */
export const describeUnknownBase = (hasNodes: boolean): string =>
  joinSentences(
    'The repairs that it needs depend on the old replication, which the files do not show.',
    `Commit that under \`keyspaces\` in foretell.yaml first${hasNodes ? `, or ${saveOutputHelp}` : ''}.`,
  )
