/** Replication maps as a step leaves them: in the statement that made them, and as the statement to run. */

import type { Keyspace } from '../model/cluster/cluster.ts'
import { factorsOf } from '../model/keyspace/factors.ts'
import { networkTopologyMap, writtenMap } from '../rules/replication/replication-words.ts'
import { getEmbedding, writtenAt } from '../source/rendered-file.ts'
import { folderOf, joinPath } from '../source/source-file.ts'
import type { Drafts } from './file-drafts.ts'
import { cqlName } from './operator-commands.ts'
import type { Action, Situation } from './procedure.ts'

/** Copies by datacenter; undefined where they are not all known or lie anywhere. */
export function copiesOf(keyspace: Keyspace): ReadonlyMap<string, number> | undefined {
  if (keyspace.replication.kind !== 'network-topology') return undefined
  const factors = factorsOf(keyspace)
  if (!factors || [...factors.values()].some(({ transient }) => transient > 0)) return undefined
  return new Map([...factors].map(([name, { total }]) => [name, total]))
}

/** Writes the copies of keyspaces into the statements that made their maps; several may stand in one file. */
export function writeCopies(
  drafts: Drafts,
  { snapshot }: Situation,
  wanted: ReadonlyMap<Keyspace, ReadonlyMap<string, number>>,
): void {
  const maps = [...wanted].flatMap(([keyspace, copies]) => {
    if (getEmbedding(keyspace.statement.file)) {
      writeAlterScript(drafts, keyspace, copies)
      return []
    }
    const map = writtenMap(keyspace)
    return map && snapshot.fileAt(map.span.file.path) ? [{ map, text: networkTopologyMap(copies) }] : []
  })
  for (const { map, text } of maps.sort((a, b) => b.map.span.start - a.map.span.start)) {
    const { path } = map.span.file
    const before = drafts.textOf(path)
    drafts.write(path, before.slice(0, map.span.start) + text + before.slice(map.span.end))
  }
}

/** Source code is never edited. The new replication goes into a script beside it, which takes precedence. */
function writeAlterScript(drafts: Drafts, { name, statement }: Keyspace, copies: ReadonlyMap<string, number>): void {
  const path = joinPath(folderOf(writtenAt(statement).file.path), `alter-keyspace-${name.replace(/\W/g, '')}.cql`)
  const alter = `ALTER KEYSPACE ${cqlName(name)} WITH replication = ${networkTopologyMap(copies)};\n`
  drafts.write(path, drafts.textOf(path) + alter)
}

/** What the running cluster is told, as the keyspace stands after the step. */
export function alterStatement(keyspace: Keyspace): Action | undefined {
  const copies = copiesOf(keyspace)
  if (!copies) return undefined
  const held = [...copies].filter(([, factor]) => factor > 0)
  return {
    kind: 'cql',
    statement: `ALTER KEYSPACE ${cqlName(keyspace.name)} WITH replication = ${networkTopologyMap(held)};`,
  }
}
