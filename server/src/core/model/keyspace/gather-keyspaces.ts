/**
 * Replays schema files in the order of their names to find the resulting keyspaces, and the statement that defined
 * each.
 */

import { memoize } from '../../cache/memoize.ts'
import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { cqlFalseValues, cqlTrueValues, findSystemKeyspace } from '../../catalog/cql-replication.ts'
import { type Fact, known, unknown } from '../../source/fact.ts'
import { redactWireGuardKeysInName } from '../../source/redact-secrets.ts'
import { getEmbedding } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import type {
  CqlConstant,
  CqlDropOrUse,
  CqlKeyspaceStatement,
  CqlName,
  CqlProperty,
  ParsedCql,
} from '../../syntax/cql/syntax-tree.ts'
import type { CqlReplication } from '../../validation/cql/replication.ts'
import { findCqlProperty, readReplication, resolveReplication } from '../../validation/cql/replication-map.ts'
import { isKeyspaceStatementValid } from '../../validation/cql/validate-keyspace.ts'
import type { Cluster, Keyspace, KeyspaceContents, KeyspaceStatementExecution } from '../cluster/cluster.ts'
import { toKeyspaceName } from '../names.ts'
import { findPreemptedCreation, resolveCompetingDefinitions } from './competing-definitions.ts'
import { gatherKeyspaceContents, listEffectiveStatements, noContents } from './keyspace-contents.ts'
import { getKeyspaceRelatedSettings } from './keyspace-settings.ts'
import { compareScriptPaths } from './migration-name.ts'
import { classifySchemaScript, hasResetName } from './schema-scripts.ts'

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
  exists: boolean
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
    exists: true,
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

/**
 * Builds the final keyspaces from the files that run against one cluster, in order of first mention. `cluster` is
 * undefined if it is unknown.
 */
export function gatherKeyspaces(
  files: readonly ParsedCql[],
  cluster: Cluster | undefined,
  version: CassandraVersion,
  contents = gatherKeyspaceContents(sortSchemasByExecutionOrder(files), new Map()),
): readonly Keyspace[] {
  const drafts = new Map<string, KeyspaceDraft>()
  const settings = getKeyspaceRelatedSettings(cluster)
  const scripts = sortSchemasByExecutionOrder(files)
  for (const parsed of scripts) {
    for (const statement of listEffectiveStatements(parsed)) {
      if (statement.kind === 'create-keyspace' || statement.kind === 'alter-keyspace')
        applyKeyspaceStatement(drafts, statement, {
          version,
          defaultRf: settings.defaultRf,
          isRecord: parsed.isSchemaDump,
          hasConflict: parsed.problems.length > 0,
        })
      else if (statement.kind === 'drop-keyspace') dropKeyspace(drafts, statement, version)
    }
  }
  return [...drafts.values()]
    .filter(draft => draft.exists)
    .map(draft => buildKeyspace(draft, contents.get(draft.name.text) ?? noContents, { cluster, version, scripts }))
}

interface ExecutionContext {
  readonly version: CassandraVersion
  readonly defaultRf: Fact<number>
  /** The statement describes a keyspace that exists, so it is not validated. */
  readonly isRecord: boolean
  /** The script has a merge conflict, so the replication that it sets is unknown. */
  readonly hasConflict: boolean
}

function applyKeyspaceStatement(
  drafts: Map<string, KeyspaceDraft>,
  statement: CqlKeyspaceStatement,
  { version, defaultRf, isRecord, hasConflict }: ExecutionContext,
): void {
  const { name } = statement
  if (!name || (!isRecord && skipExistingSystemKeyspace(drafts, statement, version))) return
  const earlier = drafts.get(name.text)
  const isCreate = statement.kind === 'create-keyspace'
  const withoutEarlier = isCreate ? 'none' : undefined
  const previous = earlier?.exists ? earlier.replication : withoutEarlier
  const exists = earlier?.exists && earlier.statements.some(({ applied }) => applied)
  const applied =
    (isRecord || hasConflict || isKeyspaceStatementValid(statement, version.series)) && !(isCreate && exists)
  const property = findCqlProperty(statement.properties, 'replication')
  const replication = hasConflict
    ? ({ kind: 'unrecognised', className: '', span: statement.span } as const)
    : (readReplication(property, version.series) ?? readPlaceholderReplication(property))
  const draft = earlier?.exists === true ? earlier : createKeyspaceDraft(name, statement.span)
  drafts.set(name.text, draft)
  const replaces = applied || !draft.statements.some(execution => execution.applied)
  draft.statements.push({ statement, before: previous, applied })
  if (isCreate && exists && statement.conditional) return
  if (!replaces) return
  if (replication) {
    draft.replication = resolveReplication(
      typeof previous === 'object' ? previous : undefined,
      replication,
      version.series,
      defaultRf,
    )
    draft.statement = statement.span
    draft.nameSpan = name.span
  }
  const durable = findCqlProperty(statement.properties, 'durable_writes')
  if (durable?.value?.kind === 'constant') draft.durableWrites = readDurableWrites(durable.value)
}

/**
 * Records a CREATE of a keyspace that Cassandra has already created as not applied, and returns whether the statement
 * was such a CREATE. Notes are exempt, because they quote the output of DESCRIBE.
 */
function skipExistingSystemKeyspace(
  drafts: Map<string, KeyspaceDraft>,
  statement: CqlKeyspaceStatement,
  version: CassandraVersion,
): boolean {
  const { kind, name, span } = statement
  if (kind !== 'create-keyspace' || !name || getEmbedding(span.file) === 'notes') return false
  if (findSystemKeyspace(name.text, version.series)?.kind !== 'replicated') return false
  const draft = drafts.get(name.text) ?? createKeyspaceDraft(name, span)
  draft.statements.push({ statement, before: draft.replication, applied: false })
  drafts.set(name.text, draft)
  return true
}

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

function dropKeyspace(
  drafts: Map<string, KeyspaceDraft>,
  { name, span }: CqlDropOrUse,
  version: CassandraVersion,
): void {
  if (!name) return
  const draft = drafts.get(name.text)
  if (findSystemKeyspace(name.text, version.series)) {
    const systemDraft = draft ?? createKeyspaceDraft(name, span)
    systemDraft.rejectedDrops.push(name.span)
    drafts.set(name.text, systemDraft)
  } else if (draft) {
    draft.exists = false
    drafts.delete(name.text)
  }
}

function buildKeyspace(
  draft: KeyspaceDraft,
  contents: KeyspaceContents,
  { cluster, version, scripts }: Pick<Keyspace, 'cluster' | 'version' | 'scripts'>,
): Keyspace {
  const replication = draft.replication ?? { kind: 'unrecognised', className: '', span: draft.statement }
  const name = toKeyspaceName(draft.name.text)
  const preempted = findPreemptedCreation({ ...draft, ...contents, name })
  const rf =
    preempted?.statement.span === draft.statement &&
    unknown(`${preempted.run.tool} creates the keyspace with RF 1 before the script that sets it`, replication.span)
  return {
    kind: 'keyspace',
    name,
    nameSpan: draft.nameSpan,
    statement: draft.statement,
    replication: rf
      ? { kind: 'network-topology', factors: [], otherDatacenters: rf, span: replication.span }
      : resolveCompetingDefinitions(replication, draft.statements, draft.statement, cluster),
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
