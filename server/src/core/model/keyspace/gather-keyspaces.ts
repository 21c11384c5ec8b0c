/** Replays schema files to find the resulting keyspaces, and the statement that defined each. */

import { memoize } from '../../cache/memoize.ts'
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { cqlFalseValues, cqlTrueValues, findSystemKeyspace } from '../../catalog/cql-replication.ts'
import { groupBy } from '../../collections/group-by.ts'
import { type Fact, known, unknown } from '../../source/fact.ts'
import { redactWireGuardKeysInName } from '../../source/redact-secrets.ts'
import { getEmbedding } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import { isInternalKeyspace } from '../../syntax/cql/schema-dump.ts'
import type {
  CqlConstant,
  CqlKeyspaceStatement,
  CqlName,
  CqlProperty,
  ParsedCql,
} from '../../syntax/cql/syntax-tree.ts'
import type { CqlReplication } from '../../validation/cql/replication.ts'
import { findCqlProperty, readReplication, resolveReplication } from '../../validation/cql/replication-map.ts'
import { isKeyspaceStatementValid } from '../../validation/cql/validate-keyspace.ts'
import type {
  Cluster,
  Keyspace,
  KeyspaceContents,
  KeyspaceStatementExecution,
  PossibleReplication,
} from '../cluster/cluster.ts'
import { toKeyspaceName } from '../names.ts'
import { findPreemptedCreation, resolveCompetingDefinitions } from './competing-definitions.ts'
import { isDescribed } from './described-statements.ts'
import { fillEmptyDatacenters } from './kept-factors.ts'
import { gatherKeyspaceContents, listEffectiveStatements, noContents } from './keyspace-contents.ts'
import { getKeyspaceRelatedSettings } from './keyspace-settings.ts'
import { compareScriptPaths } from './migration-name.ts'
import { groupIntoHistories, type KeyspaceStep, listPossibleReplications } from './possible-replication.ts'
import { classifySchemaScript, hasResetName, isNumberedScript } from './schema-scripts.ts'
import { findToolRun, type SelectedKeyspaces } from './scripted-operations.ts'
import { mayBeSkipped } from './tool-runs.ts'

interface KeyspaceDraft {
  readonly name: CqlName
  replication: CqlReplication | undefined
  /**
   * The statement that set the replication, or else the first statement. `nameSpan` is the keyspace name in that
   * statement.
   */
  statement: Span
  nameSpan: Span
  durableWrites: Fact<boolean>
  readonly statements: KeyspaceStatementExecution[]
  readonly rejectedDrops: Span[]
}

function createKeyspaceDraft(name: CqlName, statement: Span): KeyspaceDraft {
  return {
    name,
    replication: undefined,
    statement,
    nameSpan: name.span,
    durableWrites: known(true),
    statements: [],
    rejectedDrops: [],
  }
}

/**
 * Leaves out the rollback files, if there are other scripts. Statements in programs and notes come first, since a
 * script can only alter what they have created.
 */
export function listExecutedSchemas(files: readonly ParsedCql[]): readonly ParsedCql[] {
  const scripts = files.filter(({ file }) => !getEmbedding(file))
  const forwardScripts = scripts.filter(
    script =>
      classifySchemaScript(script) === 'forward' &&
      !(hasResetName(script.file.path) && !script.statements.some(({ kind }) => kind.startsWith('create'))),
  )
  return [
    ...files.filter(({ file }) => getEmbedding(file)),
    ...(forwardScripts.some(({ statements }) => statements.length > 0) ? forwardScripts : scripts),
  ]
}

/** Lists the schema files that run, by path, in natural order (V2 before V10). */
export const sortSchemasByExecutionOrder = memoize((files: readonly ParsedCql[]): readonly ParsedCql[] =>
  listExecutedSchemas(files.toSorted((a, b) => compareScriptPaths(a.file.path, b.file.path))),
)

/** Lists the datacenters in which a file's keyspaces have replicas. */
export const listSchemaDatacenters = memoize((parsed: ParsedCql): readonly string[] => {
  const names = new Set<string>()
  for (const statement of listEffectiveStatements(parsed)) {
    if (statement.kind !== 'create-keyspace' && statement.kind !== 'alter-keyspace') continue
    const replication = readReplication(findCqlProperty(statement.properties, 'replication'), '4.0')
    if (replication?.kind !== 'network-topology') continue
    for (const { datacenter, rf } of replication.factors)
      if (rf.kind === 'known' && rf.value.total > 0) names.add(datacenter.value)
  }
  return [...names]
})

interface ScriptContext {
  readonly selected?: SelectedKeyspaces
  readonly contents?: ReturnType<typeof gatherKeyspaceContents>
}

/**
 * Builds the final keyspaces from the files that run against one cluster, in order of first mention. `cluster` is
 * undefined if it is unknown.
 */
export function gatherKeyspaces(
  files: readonly ParsedCql[],
  cluster: Cluster | undefined,
  version: CassandraVersion,
  {
    selected = new Map(),
    contents = gatherKeyspaceContents(sortSchemasByExecutionOrder(files), selected),
  }: ScriptContext = {},
): readonly Keyspace[] {
  const context = { cluster, version, defaultRf: getKeyspaceRelatedSettings(cluster).defaultRf }
  const scripts = sortSchemasByExecutionOrder(files)
  const steps = scripts.flatMap(script => listSteps(script, selected))
  const stray = listStrayAlters(files, steps, selected)
  return [...groupBy(steps, getStepName)].flatMap(([name, named]) => {
    const own = omitDescribed(named, cluster)
    const draft = replaySteps(name, groupIntoHistories(own).flat(), context)
    if (!draft) return []
    const others = stray.filter(step => mayAlter(step, draft.name))
    const all = [...own, ...others].sort((a, b) => compareScriptPaths(a.script.file.path, b.script.file.path))
    const replay = (some: readonly KeyspaceStep[]) => findAcceptedMap(replaySteps(name, some, context), some)
    const possible =
      all.length > 1 || all[0]!.isOptional ? listPossibleReplications(groupIntoHistories(all), cluster, replay) : []
    return buildKeyspace(draft, possible, contents.get(name) ?? noContents, { cluster, version, scripts })
  })
}

/** Saved output is compared with a script that creates the keyspace, and does not compete with it. */
function omitDescribed(steps: readonly KeyspaceStep[], cluster: Cluster | undefined): readonly KeyspaceStep[] {
  const written = steps.filter(({ statement }) => !isDescribed(statement.span, cluster?.observed))
  const isCreated = written.some(({ statement, isOptional }) => statement.kind === 'create-keyspace' && !isOptional)
  return isCreated ? written : steps
}

const getStepName = ({ statement }: KeyspaceStep): string => statement.name!.text

function listSteps(script: ParsedCql, selected: SelectedKeyspaces): readonly KeyspaceStep[] {
  return listEffectiveStatements(script).flatMap(statement => {
    const { kind } = statement
    if ((kind !== 'create-keyspace' && kind !== 'alter-keyspace' && kind !== 'drop-keyspace') || !statement.name)
      return []
    const isOptional = !!getEmbedding(script.file) || mayBeSkipped(findToolRun(selected, script.file.path), script)
    return { statement, script, isOptional }
  })
}

/**
 * Lists the ALTERs that may change a keyspace from outside its history: those of a script that is named like a cleanup,
 * such as `drop_lyon.cql`, and those for a placeholder that no script creates.
 */
function listStrayAlters(
  files: readonly ParsedCql[],
  steps: readonly KeyspaceStep[],
  selected: SelectedKeyspaces,
): readonly KeyspaceStep[] {
  const executed = new Set(sortSchemasByExecutionOrder(files))
  const cleanups = files.filter(script => !executed.has(script) && !undoesAnother(script))
  const created = new Set(steps.filter(({ statement }) => statement.kind === 'create-keyspace').map(getStepName))
  const unnamed = steps.filter(step => step.statement.name!.placeholder && !created.has(getStepName(step)))
  return [...cleanups.flatMap(script => listSteps(script, selected)), ...unnamed]
    .filter(({ statement }) => statement.kind === 'alter-keyspace')
    .map(step => ({ ...step, isOptional: true }))
}

/** In `scale_down.cql`, "down" is about the size of the cluster. */
const undoesAnother = (script: ParsedCql): boolean =>
  classifySchemaScript(script) === 'rollback' &&
  (isNumberedScript(script.file.path) || !['scale_down', 'scale-down'].some(words => script.file.path.includes(words)))

const mayAlter = ({ statement: { name } }: KeyspaceStep, { text }: CqlName): boolean =>
  name!.placeholder ? name!.text !== text && !isInternalKeyspace(text) : name!.text === text

function replaySteps(
  name: string,
  steps: readonly KeyspaceStep[],
  context: Pick<ExecutionContext, 'cluster' | 'version' | 'defaultRf'>,
): KeyspaceDraft | undefined {
  let draft: KeyspaceDraft | undefined
  for (const { statement, script } of steps) {
    draft ??= createKeyspaceDraft(statement.name!, statement.span)
    if (statement.kind === 'create-keyspace' || statement.kind === 'alter-keyspace')
      applyKeyspaceStatement(draft, statement, {
        ...context,
        isRecord: script.isSchemaDump,
        hasConflict: script.problems.length > 0,
      })
    else if (findSystemKeyspace(name, context.version.series)) draft.rejectedDrops.push(statement.name!.span)
    else draft = undefined
  }
  return draft
}

function findAcceptedMap(
  draft: KeyspaceDraft | undefined,
  steps: readonly KeyspaceStep[],
): PossibleReplication | undefined {
  const { statement, applied } = draft?.statements.find(run => run.statement.span === draft.statement) ?? {}
  if (!statement || !applied || !draft?.replication) return undefined
  const { isOptional } = steps.find(step => step.statement === statement)!
  return { statement, replication: draft.replication, isOptional }
}

interface ExecutionContext {
  readonly cluster: Cluster | undefined
  readonly version: CassandraVersion
  readonly defaultRf: Fact<number>
  /** The statement describes a keyspace that exists, so it is not validated. */
  readonly isRecord: boolean
  /** The script has a merge conflict, so the replication that it sets is unknown. */
  readonly hasConflict: boolean
}

function applyKeyspaceStatement(
  draft: KeyspaceDraft,
  statement: CqlKeyspaceStatement,
  { cluster, version, defaultRf, isRecord, hasConflict }: ExecutionContext,
): void {
  if (!isRecord && createsSystemKeyspace(statement, version)) {
    draft.statements.push({ statement, before: draft.replication, applied: false })
    return
  }

  // Cassandra applies neither an invalid statement nor the CREATE of a keyspace that exists.
  const isCreate = statement.kind === 'create-keyspace'
  const previous = isCreate && draft.statements.length === 0 ? 'none' : draft.replication
  const exists = draft.statements.some(({ applied }) => applied)
  const applied =
    (isRecord || hasConflict || isKeyspaceStatementValid(statement, version.series)) && !(isCreate && exists)
  const property = findCqlProperty(statement.properties, 'replication')
  const replication = hasConflict
    ? ({ kind: 'unrecognised', className: '', span: statement.span } as const)
    : (readReplication(property, version.series) ?? readPlaceholderReplication(property))
  draft.statements.push({ statement, before: previous, applied })

  // A rejected statement leaves an existing keyspace as it is. If there is none yet, its map is the only sign of what
  // was meant, so it is kept.
  if (exists && !applied) return
  if (replication) {
    const current = typeof previous === 'object' ? previous : undefined
    const stated = fillEmptyDatacenters(replication, current, cluster)
    draft.replication = resolveReplication(current, stated, version.series, defaultRf)
    draft.statement = statement.span
    draft.nameSpan = statement.name!.span
  }

  const durable = findCqlProperty(statement.properties, 'durable_writes')
  if (durable?.value?.kind === 'constant') draft.durableWrites = readDurableWrites(durable.value)
}

/** Checks for a CREATE of a keyspace that Cassandra has already created. Notes only quote the output of DESCRIBE. */
const createsSystemKeyspace = ({ kind, name, span }: CqlKeyspaceStatement, { series }: CassandraVersion): boolean =>
  kind === 'create-keyspace' &&
  getEmbedding(span.file) !== 'notes' &&
  findSystemKeyspace(name!.text, series)?.kind === 'replicated'

/** Reads `replication = ${settings}`: the statement sets the replication, but not even the strategy is known. */
function readPlaceholderReplication(property: CqlProperty | undefined): CqlReplication | undefined {
  const value = property?.value
  if (value?.kind !== 'constant' || !value.placeholder) return undefined
  return { kind: 'unrecognised', className: redactWireGuardKeysInName(value.text), span: value.span }
}

function readDurableWrites({ text, placeholder, span }: CqlConstant): Fact<boolean> {
  if (placeholder) return unknown('durable_writes is filled in by a template', span)
  const word = text.toLowerCase()
  if (cqlTrueValues.has(word)) return known(true, span)
  return cqlFalseValues.has(word) ? known(false, span) : unknown(`"${text}" is not a boolean`, span)
}

function buildKeyspace(
  draft: KeyspaceDraft,
  possible: readonly PossibleReplication[],
  contents: KeyspaceContents,
  { cluster, version, scripts }: Pick<Keyspace, 'cluster' | 'version' | 'scripts'>,
): Keyspace {
  const replication = draft.replication ?? { kind: 'unrecognised', className: '', span: draft.statement }
  const name = toKeyspaceName(draft.name.text)

  // Without a CREATE, as for system_auth, no file shows what is in effect if the scripts have not run.
  const mayBeUnset =
    possible.length > 0 &&
    possible.every(
      ({ isOptional, statement }) =>
        isOptional && statement.kind === 'alter-keyspace' && !getEmbedding(statement.span.file),
    )

  const correct = (map: CqlReplication, statement: Span): CqlReplication => {
    const preempted = findPreemptedCreation({ ...draft, ...contents, name, statement })
    const doubt =
      preempted?.statement.span === statement
        ? `${preempted.run.tool} creates the keyspace with RF 1 before the script that sets it`
        : mayBeUnset && `${statement.file.path} may not have run`
    return doubt
      ? { kind: 'network-topology', factors: [], otherDatacenters: unknown(doubt, map.span), span: map.span }
      : map
  }
  const rivals = possible.map(map => ({ ...map, replication: correct(map.replication, map.statement.span) }))

  return {
    kind: 'keyspace',
    name,
    nameSpan: draft.nameSpan,
    statement: draft.statement,
    replication: correct(replication, draft.statement),
    ...resolveCompetingDefinitions(rivals, cluster),
    durableWrites: draft.durableWrites,
    ...contents,
    scripts,
    isSystem: findSystemKeyspace(draft.name.text, version.series) !== undefined,
    statements: draft.statements,
    refusedDrops: draft.rejectedDrops,
    cluster,
    version,
  }
}
