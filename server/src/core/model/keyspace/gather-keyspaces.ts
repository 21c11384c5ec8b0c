/**
 * Schema files run in the order of their names: what keyspaces and tables they leave, and which statement made each.
 */

import { memo } from '../../cache/memo.ts'
import {
  defaultGcGraceSeconds,
  falseWords,
  replicatedSystemKeyspaces,
  systemKeyspaceOf,
  trueWords,
} from '../../catalog/cql-replication.ts'
import type { Release } from '../../catalog/release.ts'
import { type Fact, known, unknown } from '../../source/fact.ts'
import { nameWithoutKeys } from '../../source/hidden-secret.ts'
import { getEmbedding } from '../../source/rendered-file.ts'
import { baseName } from '../../source/source-file.ts'
import { type Located, located, type Span, textAt } from '../../source/span.ts'
import {
  type CqlConstant,
  type CqlDropOrUse,
  type CqlKeyspaceStatement,
  type CqlName,
  type CqlProperty,
  type CqlStatement,
  type CqlTableStatement,
  isTableStatement,
  type ParsedCql,
} from '../../syntax/cql/file.ts'
import { isInternalKeyspace } from '../../syntax/cql/schema-record.ts'
import { statementStands } from '../../validation/cql/keyspace-statement.ts'
import type { Replication } from '../../validation/cql/replication.ts'
import { propertyOf, readReplication, settleReplication } from '../../validation/cql/replication-map.ts'
import { type FeatureUse, featureOf } from '../../validation/cql/switched-feature.ts'
import type { Cluster, Keyspace, RunStatement, Table } from '../cluster/cluster.ts'
import { keyspaceName } from '../names.ts'
import { resolveCompetition } from './competing-definitions.ts'
import { keyspaceSettings } from './keyspace-settings.ts'

interface Draft {
  readonly name: CqlName
  replication: Replication | undefined
  /** The statement that made the replication, else the first one; and where it names the keyspace. */
  statement: Span
  nameSpan: Span
  durableWrites: Fact<boolean>
  exists: boolean
  readonly statements: RunStatement[]
  readonly refusedDrops: Span[]
  readonly features: FeatureUse[]
  readonly tables: Map<string, TableDraft>
}

function newDraft(name: CqlName, statement: Span): Draft {
  return {
    name,
    replication: undefined,
    statement,
    nameSpan: name.span,
    durableWrites: known(true),
    exists: true,
    statements: [],
    refusedDrops: [],
    features: [],
    tables: new Map(),
  }
}

interface TableDraft {
  readonly name: Located<string>
  readonly statements: CqlTableStatement[]
  readonly options: Map<string, Located<string>>
}

/** Files that undo: they are no part of the sequence that leads to the schema. */
const undoing = /(?:^|[._-])(?:down|rollback|undo|teardown|drop|cleanup|clean|destroy|delete)(?:[._-]|$)/i
const flywayUndo = /^U\d[\d._]{0,40}?__/
/** dbmate, goose and sql-migrate keep the rollback in the same file, below this comment. */
const rollbackSection = /^--[ \t]{0,9}(?:migrate:down|\+goose down|\+migrate down)\b/im

const naturally = (a: string, b: string): number => {
  const pattern = /\d+|\D+/g
  const left = a.match(pattern) ?? []
  const right = b.match(pattern) ?? []
  for (let i = 0; i < Math.min(left.length, right.length); i++) {
    const one = left[i]!
    const other = right[i]!
    if (one === other) continue
    if (/^\d/.test(one) && /^\d/.test(other) && Number(one) !== Number(other)) return Number(one) - Number(other)
    return one < other ? -1 : 1
  }
  return left.length - right.length
}

/**
 * Schema files as they run: by path, numbers as numbers (V2 before V10); files that undo are left out when others are
 * there. Statements in programs and notes come first, since a script can only alter what they have created.
 */
export function inRunningOrder(files: readonly ParsedCql[]): readonly ParsedCql[] {
  const sorted = files.toSorted((a, b) => naturally(a.file.path, b.file.path))
  const scripts = sorted.filter(({ file }) => !getEmbedding(file))
  const doing = scripts.filter(({ file }) => ![undoing, flywayUndo].some(pattern => pattern.test(baseName(file.path))))
  return [...sorted.filter(({ file }) => getEmbedding(file)), ...(doing.length > 0 ? doing : scripts)]
}

/**
 * The statements that shape the schema. Of the server's own keyspaces in a record or transcript, only the replication
 * that an operator controls matters.
 */
const listEffectiveStatements = memo(({ file, statements, isRecord }: ParsedCql): readonly CqlStatement[] => {
  const rollback = statements.findIndex(({ from, span }) => rollbackSection.test(file.text.slice(from, span.start)))
  const forward = rollback < 0 ? statements : statements.slice(0, rollback)
  if (!isRecord && getEmbedding(file) !== 'notes') return forward
  return forward.filter(statement => {
    if (isTableStatement(statement)) return !isInternalKeyspace(statement.keyspace?.text ?? '')
    const name = statement.kind === 'create-keyspace' ? (statement.name?.text ?? '') : ''
    return !isInternalKeyspace(name) || replicatedSystemKeyspaces.includes(name)
  })
})

/** Names of datacenters that a file's keyspaces put copies in. */
export function datacentersNamedIn(parsed: ParsedCql): readonly string[] {
  const names = new Set<string>()
  for (const statement of listEffectiveStatements(parsed)) {
    if (statement.kind !== 'create-keyspace' && statement.kind !== 'alter-keyspace') continue
    const replication = readReplication(propertyOf(statement.properties, 'replication'), '4.0')
    if (replication?.kind !== 'network-topology') continue
    for (const { datacenter, factor } of replication.factors)
      if (factor.kind === 'known' && factor.value.total > 0) names.add(datacenter.value)
  }
  return [...names]
}

/** The final keyspaces of files that run against one cluster (undefined: unknown), in order of first mention. */
export function gatherKeyspaces(
  files: readonly ParsedCql[],
  cluster: Cluster | undefined,
  release: Release,
): readonly Keyspace[] {
  const drafts = new Map<string, Draft>()
  const settings = keyspaceSettings(cluster)
  for (const parsed of inRunningOrder(files)) {
    let current: string | undefined
    for (const statement of listEffectiveStatements(parsed)) {
      if (statement.kind === 'use') current = statement.name?.text
      else if (statement.kind === 'create-keyspace' || statement.kind === 'alter-keyspace')
        runKeyspace(drafts, statement, { release, defaultFactor: settings.defaultFactor, isRecord: parsed.isRecord })
      else if (statement.kind === 'drop-keyspace') dropKeyspace(drafts, statement, release)
      else runTable(drafts, statement, current)
      const use = featureOf(statement)
      if (use) drafts.get(use.keyspace ?? current ?? '')?.features.push(use)
    }
  }
  return [...drafts.values()].filter(draft => draft.exists).map(draft => finish(draft, cluster, release))
}

interface RunContext {
  readonly release: Release
  readonly defaultFactor: Fact<number>
  /** The statement describes a keyspace that exists, so it is not validated. */
  readonly isRecord: boolean
}

function runKeyspace(
  drafts: Map<string, Draft>,
  statement: CqlKeyspaceStatement,
  { release, defaultFactor, isRecord }: RunContext,
): void {
  const { name } = statement
  if (!name || (!isRecord && skipExistingSystemKeyspace(drafts, statement, release))) return
  const earlier = drafts.get(name.text)
  const creates = statement.kind === 'create-keyspace'
  const withoutEarlier = creates ? 'none' : undefined
  const before = earlier?.exists ? earlier.replication : withoutEarlier
  const exists = earlier?.exists && earlier.statements.some(({ applied }) => applied)
  const applied = (isRecord || statementStands(statement, release.line)) && !(creates && exists)
  const property = propertyOf(statement.properties, 'replication')
  const written = readReplication(property, release.line) ?? readPlaceholderReplication(property)
  const draft = earlier?.exists === true ? earlier : newDraft(name, statement.span)
  drafts.set(name.text, draft)
  const replaces = applied || !draft.statements.some(run => run.applied)
  draft.statements.push({ statement, before, applied })
  if (creates && exists && statement.conditional) return
  if (!replaces) return
  if (written) {
    draft.replication = settleReplication(
      typeof before === 'object' ? before : undefined,
      written,
      release.line,
      defaultFactor,
    )
    draft.statement = statement.span
    draft.nameSpan = name.span
  }
  const durable = propertyOf(statement.properties, 'durable_writes')
  if (durable?.value?.kind === 'constant') draft.durableWrites = durability(durable.value)
}

/**
 * Records a CREATE of a keyspace that Cassandra has already created as not applied, and returns whether it was one.
 * Notes are left alone, because they quote the output of DESCRIBE.
 */
function skipExistingSystemKeyspace(
  drafts: Map<string, Draft>,
  statement: CqlKeyspaceStatement,
  release: Release,
): boolean {
  const { kind, name, span } = statement
  if (kind !== 'create-keyspace' || !name || getEmbedding(span.file) === 'notes') return false
  if (systemKeyspaceOf(name.text, release.line)?.kind !== 'replicated') return false
  const draft = drafts.get(name.text) ?? newDraft(name, span)
  draft.statements.push({ statement, before: draft.replication, applied: false })
  drafts.set(name.text, draft)
  return true
}

/** `replication = ${settings}`: the statement sets the replication, but not even the strategy is known. */
function readPlaceholderReplication(property: CqlProperty | undefined): Replication | undefined {
  const value = property?.value
  if (value?.kind !== 'constant' || !value.placeholder) return undefined
  return { kind: 'unrecognised', className: nameWithoutKeys(value.text), span: value.span }
}

function durability({ text, placeholder, span }: CqlConstant): Fact<boolean> {
  if (placeholder) return unknown('durable_writes is filled in by a template', span)
  const word = text.toLowerCase()
  if (trueWords.has(word)) return known(true, span)
  return falseWords.has(word) ? known(false, span) : unknown(`"${text}" is no boolean`, span)
}

function dropKeyspace(drafts: Map<string, Draft>, { name, span }: CqlDropOrUse, release: Release): void {
  if (!name) return
  const draft = drafts.get(name.text)
  if (systemKeyspaceOf(name.text, release.line)) {
    const kept = draft ?? newDraft(name, span)
    kept.refusedDrops.push(name.span)
    drafts.set(name.text, kept)
  } else if (draft) {
    draft.exists = false
    drafts.delete(name.text)
  }
}

function runTable(drafts: Map<string, Draft>, table: CqlStatement, current: string | undefined): void {
  if (!isTableStatement(table)) return
  const draft = drafts.get(table.keyspace?.text ?? current ?? '')
  if (!draft || !table.name) return
  const key = table.name.text
  if (table.kind === 'drop-table' || table.kind === 'drop-view') {
    draft.tables.delete(key)
    return
  }
  const creates = table.kind === 'create-table' || table.kind === 'create-view'
  let known = draft.tables.get(key)
  if (creates && known && table.conditional) return
  if (!known) {
    known = { name: located(key, table.name.span), statements: [], options: new Map() }
    draft.tables.set(key, known)
  }
  known.statements.push(table)
  for (const property of table.properties) {
    if (!property.value) continue
    const text = property.value.kind === 'constant' ? property.value.text : textAt(property.value.span)
    known.options.set(property.name.value, located(text, property.value.span))
  }
}

function finishTable({ name, statements, options }: TableDraft): Table {
  return { name, gcGraceSeconds: parseGcGrace(options.get('gc_grace_seconds')), options, statements }
}

function parseGcGrace(option: Located<string> | undefined): Fact<number> {
  if (!option) return known(defaultGcGraceSeconds)
  if (!/^\d+$/.test(option.value)) return unknown('gc_grace_seconds is no number', option.span)
  return known(Number(option.value), option.span)
}

function finish(draft: Draft, cluster: Cluster | undefined, release: Release): Keyspace {
  const replication = draft.replication ?? { kind: 'unrecognised', className: '', span: draft.statement }
  return {
    kind: 'keyspace',
    name: keyspaceName(draft.name.text),
    nameSpan: draft.nameSpan,
    statement: draft.statement,
    replication: resolveCompetition(replication, draft.statements, draft.statement),
    durableWrites: draft.durableWrites,
    tables: [...draft.tables.values()].map(finishTable),
    isSystem: systemKeyspaceOf(draft.name.text, release.line) !== undefined,
    features: draft.features,
    statements: draft.statements,
    refusedDrops: draft.refusedDrops,
    cluster,
    release,
  }
}
