/** Orders the scripts of a numbered folder, and decides up to which of them nothing is missing. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { flattenCqlType } from '../../syntax/cql/column-type.ts'
import { getTargetName, parseColumnDefinitions } from '../../syntax/cql/definitions.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { isSequential } from '../../validation/cql/schema/replay-schema.ts'
import { compareScriptPaths, findMigrationName, type MigrationName } from './migration-name.ts'
import { classifySchemaScript, isTrackedMigration } from './schema-scripts.ts'
import { listScriptedOperations, removesSomething, type ScriptedOperation } from './scripted-operations.ts'

export interface History {
  /** In the order in which they run, without rollbacks. */
  readonly scripts: readonly ParsedCql[]
  /** The scripts before which every script is known. */
  readonly trusted: ReadonlySet<ParsedCql>
  /** The names whose state depends on the order of scripts with one version. */
  readonly unorderedNames: ReadonlySet<string>
}

const getName = ({ file }: ParsedFile): MigrationName => findMigrationName(file.path)!

const isForward = (parsed: ParsedFile): parsed is ParsedCql =>
  parsed.kind === 'cql' && classifySchemaScript(parsed) === 'forward'

const listForwardOperations = (script: ParsedCql): readonly ScriptedOperation[] =>
  listScriptedOperations(script).filter(({ role }) => role === 'forward')

/** `files` are the numbered files of one folder, also those that are not read as CQL. */
export function buildHistory(files: readonly ParsedFile[]): History {
  const sorted = files.toSorted((a, b) => compareScriptPaths(a.file.path, b.file.path))
  const versions = [...groupBy(sorted, file => getName(file).version).values()]
  const steps = versions.map(version => sortByDependency(version.filter(isForward)))
  const continues = createContinuityTest()
  const end = versions.findIndex(version => !continues(version))
  return {
    scripts: steps.flat(),
    trusted: new Set(steps.slice(0, end < 0 ? undefined : end).flat()),
    unorderedNames: new Set(steps.flatMap(listUnorderedNames)),
  }
}

/** Returns a test to call with the files of each version in turn. It fails where a script may be missing. */
function createContinuityTest(): (files: readonly ParsedFile[]) => boolean {
  let previous = 0
  const tables = new Map<string, ScriptedOperation>()
  return files => {
    const { version, isConsecutive } = getName(files[0]!)
    const number = Number.parseInt(version, 10)
    const scripts = files.filter(isForward)
    // A script that is called `drop_all` or `undo_x` may be meant to run. At the start, there is nothing to remove.
    const isMissing = scripts.length === 0 ? tables.size > 0 || number > 0 : isConsecutive && number > previous + 1
    previous = number
    if (isMissing || files.some(hidesChanges)) return false
    return !scripts.some(script => restatesSchema(script, tables))
  }
}

function hidesChanges(parsed: ParsedFile): boolean {
  const { file, problems, encryption } = parsed
  if (classifySchemaScript(parsed) === 'rollback') return false
  if (parsed.kind !== 'cql' || file.readError !== undefined || encryption || problems.length > 0) return true
  return !isSequential(parsed)
}

/**
 * Checks whether a script is another edition of the schema, as in `v1_schema.cql` and `v2_schema.cql`, and updates
 * `created`. A migration tool would run it all the same.
 */
function restatesSchema(script: ParsedCql, created: Map<string, ScriptedOperation>): boolean {
  const repeated: ScriptedOperation[] = []
  for (const operation of listForwardOperations(script)) {
    const { verb, objectKind, keyspace, name } = operation
    const key = `${objectKind} ${keyspace} ${name.value}`
    const earlier = created.get(key)
    if (verb === 'drop') created.delete(key)
    if (verb !== 'create') continue
    if (!earlier) created.set(key, operation)
    else if (earlier.script !== script) repeated.push(earlier)
  }
  const { description } = getName(script)
  const isEdition = ({ script: other, objectKind, name }: ScriptedOperation) =>
    objectKind !== 'keyspace' && getName(other).description === description && !description.includes(name.value)
  return !isTrackedMigration(script.file.path) && (repeated.length > 1 || repeated.some(isEdition))
}

/** Lists the names of the objects that an operation creates, changes or needs. */
function listNames(operation: ScriptedOperation): readonly string[] {
  const types = (parseColumnDefinitions(operation) ?? []).flatMap(({ type }) => flattenCqlType(type))
  return [
    operation.name.value,
    getTargetName(operation).value,
    ...types.flatMap(({ kind, name }) => (kind === 'user' ? name : [])),
  ]
}

/** A manifest orders the scripts of one version. Any order that works creates an object before it uses it. */
function sortByDependency(scripts: readonly ParsedCql[]): readonly ParsedCql[] {
  if (scripts.length < 2) return scripts
  const creations = scripts.flatMap(listForwardOperations).filter(({ verb }) => verb === 'create')
  const creators = new Map(creations.map(({ name, script }) => [name.value, script]))
  const [visited, sorted] = [new Set<ParsedCql>(), new Set<ParsedCql>()]
  const pending = scripts.toReversed()
  for (let script = pending.at(-1); script; script = pending.at(-1)) {
    const needed = visited.has(script) ? [] : listForwardOperations(script).flatMap(listNames)
    visited.add(script)
    const first = needed.flatMap(name => creators.get(name) ?? []).filter(creator => !visited.has(creator))
    if (first.length > 0) pending.push(...unique(first))
    else sorted.add(pending.pop()!)
  }
  return [...sorted]
}

function listUnorderedNames(scripts: readonly ParsedCql[]): readonly string[] {
  const operations = scripts.flatMap(listForwardOperations)
  if (new Set(operations.map(({ script }) => script)).size < 2) return []
  if (operations.some(removesSomething)) {
    const names = scripts.flatMap(script => unique(listForwardOperations(script).flatMap(listNames)))
    const shared = [...groupBy(names, name => name)].flatMap(([name, uses]) => (uses.length > 1 ? name : []))
    return [...shared, ...operations.flatMap(({ verb, name }) => (verb === 'drop' ? name.value : []))]
  }
  // They may be alternatives, such as `01_dev.cql` and `01_prod.cql`. An index or view may need a new column.
  const byTarget = groupBy(operations, operation => getTargetName(operation).value)
  return [...byTarget].flatMap(([name, group]) => {
    if (group.every(({ script }) => script === group[0]!.script)) return []
    const own = group.filter(other => other.name.value === name)
    const columns = own.flatMap(({ attributes }) =>
      attributes.flatMap(part => (part.kind === 'column' ? part.name : [])),
    )
    const repeats = new Set(columns).size < columns.length || own.filter(({ verb }) => verb === 'create').length > 1
    return repeats || (own.length < group.length && own.some(({ verb }) => verb === 'alter')) ? name : []
  })
}
