/** What the base of a comparison shows about a keyspace: whether it exists, and its replication. */

import { lazy } from '../cache/memoize.ts'
import type { Cluster, Keyspace } from '../model/cluster/cluster.ts'
import { listScriptedOperations } from '../model/keyspace/scripted-operations.ts'
import { createBlankKeyspace } from '../model/members/stated-keyspaces.ts'
import { listObservedKeyspaces } from '../model/observed/observed-keyspaces.ts'
import { knownValue } from '../source/fact.ts'
import type { ParsedCql } from '../syntax/cql/syntax-tree.ts'
import { hasKnownReplication } from './changed-factors.ts'
import type { MatchResult } from './match-by-keys.ts'

export interface BaseKeyspaces {
  /** Checks whether anything in the base uses the keyspace. A CREATE for it is then only new to the files. */
  readonly has: (name: string) => boolean
  /** Checks whether the base defines the keyspace, but does not show which replication is in effect. */
  readonly isUnsettled: (name: string) => boolean
}

export function createBaseKeyspaces(
  { keyspaces, clients }: Pick<Cluster, 'keyspaces' | 'clients'>,
  scripts: readonly ParsedCql[],
): BaseKeyspaces {
  const getNames = lazy(
    () =>
      new Set([
        ...keyspaces.map(({ name }): string => name),
        ...scripts.flatMap(listScriptedOperations).map(({ keyspace }) => keyspace),
        ...clients.map(({ keyspace }) => knownValue(keyspace)),
      ]),
  )
  return {
    has: name => getNames().has(name),
    isUnsettled: name => keyspaces.some(keyspace => keyspace.name === name && !hasKnownReplication(keyspace)),
  }
}

/**
 * A keyspace is new only if the edit creates it, and nothing in the base uses it. Any other one that only the edited
 * files have is paired with an unknown replication. System keyspaces stay added, because they have a default.
 */
export function pairExistingKeyspaces(match: MatchResult<Keyspace>, base: BaseKeyspaces): MatchResult<Keyspace> {
  const existing = match.added.filter(
    ({ name, isSystem, statements }) =>
      !isSystem && (statements[0]?.statement.kind === 'alter-keyspace' || base.has(name)),
  )
  return {
    ...match,
    pairs: [
      ...match.pairs,
      ...existing.map(after => ({
        before: createBlankKeyspace(after.name, after.nameSpan, { cluster: undefined, version: after.version }),
        after,
      })),
    ],
    added: match.added.filter(keyspace => !existing.includes(keyspace)),
  }
}

/** Output that was just saved supplies a replication that the files of the base leave open. */
export function supplyReplication(keyspace: Keyspace, cluster: Cluster): Keyspace {
  if (keyspace.isObserved || hasKnownReplication(keyspace)) return keyspace

  const isShown = cluster.observed?.outputs.some(
    output =>
      output.timing === 'present' &&
      'keyspaces' in output &&
      output.keyspaces.some(({ name }) => name.value === keyspace.name),
  )
  return (isShown && listObservedKeyspaces(cluster).find(({ name }) => name === keyspace.name)) || keyspace
}
