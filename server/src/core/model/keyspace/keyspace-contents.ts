/** Collects what the scripts of one cluster put into each keyspace: tables, schema operations and uses of features. */

import { memoize } from '../../cache/memoize.ts'
import { defaultGcGraceSeconds, replicatedSystemKeyspaces } from '../../catalog/cql-replication.ts'
import { type Fact, known, unknown } from '../../source/fact.ts'
import { getEmbedding } from '../../source/rendered-file.ts'
import { getSpanText, type Located, located } from '../../source/span.ts'
import { isInternalKeyspace } from '../../syntax/cql/schema-dump.ts'
import {
  type CqlStatement,
  type CqlTableStatement,
  isTableStatement,
  type ParsedCql,
} from '../../syntax/cql/syntax-tree.ts'
import { unseenValue } from '../../syntax/cql/tool-settings.ts'
import { findGatedFeatureUse, type GatedFeatureUse } from '../../validation/cql/gated-features.ts'
import type { KeyspaceContents, Table } from '../cluster/cluster.ts'
import { getSequence } from './migration-name.ts'
import { findRollbackSection, isNumberedScript } from './schema-scripts.ts'
import type { ScriptedOperation, SelectedKeyspaces } from './scripted-operations.ts'
import { findSelectedKeyspace, findToolRun, getKeyspaceText, listPlacedOperations } from './scripted-operations.ts'

interface ContentsDraft {
  readonly tables: Map<string, TableDraft>
  readonly operations: ScriptedOperation[]
  readonly features: GatedFeatureUse[]
}

interface TableDraft {
  readonly name: Located<string>
  readonly statements: CqlTableStatement[]
  readonly options: Map<string, Located<string>>
}

export const noContents: KeyspaceContents = { tables: [], operations: [], features: [] }

/**
 * Lists the statements that affect the schema. For system keyspaces in a schema dump or transcript, only the
 * replication that an operator controls matters.
 */
export const listEffectiveStatements = memoize(
  ({ file, statements, isSchemaDump }: ParsedCql): readonly CqlStatement[] => {
    const rollbackOffset = findRollbackSection(file)
    const forward = statements.filter(({ span }) => span.start < rollbackOffset)
    if (!isSchemaDump && getEmbedding(file) !== 'notes') return forward
    return forward.filter(statement => {
      if (isTableStatement(statement)) return !isInternalKeyspace(statement.keyspace?.text ?? '')
      const name = statement.kind === 'create-keyspace' ? (statement.name?.text ?? '') : ''
      return !isInternalKeyspace(name) || replicatedSystemKeyspaces.includes(name)
    })
  },
)

/** The keyspaces are set up first, wherever their scripts are. Migrations change what the other scripts create. */
export function sortByStage(scripts: readonly ParsedCql[]): readonly ParsedCql[] {
  const setsUp = ({ statements }: ParsedCql) =>
    statements.some(({ kind }) => kind === 'create-keyspace' || kind === 'drop-keyspace')
  const setups = new Set(scripts.filter(setsUp).map(({ file }) => getSequence(file.path)))
  const getStage = ({ file: { path } }: ParsedCql) =>
    setups.has(getSequence(path)) ? 0 : 1 + Number(isNumberedScript(path))
  return scripts.toSorted((a, b) => getStage(a) - getStage(b))
}

/** `scripts` are in execution order. The key is undefined for the statements whose keyspace is unknown. */
export function gatherKeyspaceContents(
  scripts: readonly ParsedCql[],
  selected: SelectedKeyspaces,
): ReadonlyMap<string | undefined, KeyspaceContents> {
  const drafts = new Map<string | undefined, ContentsDraft>()
  const getDraft = (name: string | undefined): ContentsDraft => {
    if (!drafts.has(name)) drafts.set(name, { tables: new Map(), operations: [], features: [] })
    return drafts.get(name)!
  }

  for (const script of sortByStage(scripts)) {
    applyStatements(script, findSelectedKeyspace(selected, script.file.path), getDraft)
    for (const operation of listPlacedOperations(script, selected)) {
      const keyspace = getKeyspaceText(operation)
      if (operation.role === 'forward' && !isInternalKeyspace(keyspace ?? ''))
        getDraft(keyspace).operations.push(operation)
    }
  }

  const toolScripts = [...new Map(scripts.map(({ file: { path } }) => [findToolRun(selected, path), path]))]
  const listRuns = (name: string | undefined) =>
    toolScripts.flatMap(([run, path]) => {
      const stated = run?.options.keyspace?.filter(value => value !== unseenValue) ?? []
      const names = stated.length > 0 ? stated : [findSelectedKeyspace(selected, path)]
      return run && names.includes(name) ? run : []
    })

  return new Map(
    [...drafts].map(([name, draft]) => [
      name,
      { ...draft, tables: [...draft.tables.values()].map(buildTable), toolRuns: listRuns(name) },
    ]),
  )
}

function applyStatements(
  script: ParsedCql,
  selected: string | undefined,
  getDraft: (name: string | undefined) => ContentsDraft,
): void {
  let current = selected
  for (const statement of listEffectiveStatements(script)) {
    if (statement.kind === 'use') current = statement.name?.text
    else if (statement.kind === 'drop-keyspace' && statement.name) {
      const { tables, features } = getDraft(statement.name.text)
      tables.clear()
      features.length = 0
    } else if (isTableStatement(statement))
      applyTableStatement(getDraft(statement.keyspace?.text ?? current), statement)
    const use = findGatedFeatureUse(statement)
    if (use) getDraft(use.keyspace ?? current).features.push(use)
  }
}

function applyTableStatement(draft: ContentsDraft, statement: CqlTableStatement): void {
  if (!statement.name) return
  const key = statement.name.text
  if (statement.kind === 'drop-table' || statement.kind === 'drop-view') {
    draft.tables.delete(key)
    return
  }
  const isCreate = statement.kind === 'create-table' || statement.kind === 'create-view'
  let tableDraft = draft.tables.get(key)
  if (isCreate && tableDraft && statement.conditional) return
  if (!tableDraft) {
    tableDraft = { name: located(key, statement.name.span), statements: [], options: new Map() }
    draft.tables.set(key, tableDraft)
  }
  tableDraft.statements.push(statement)
  for (const property of statement.properties) {
    if (!property.value) continue
    const text = property.value.kind === 'constant' ? property.value.text : getSpanText(property.value.span)
    tableDraft.options.set(property.name.value, located(text, property.value.span))
  }
}

function buildTable({ name, statements, options }: TableDraft): Table {
  return { name, gcGraceSeconds: parseGcGrace(options.get('gc_grace_seconds')), options, statements }
}

function parseGcGrace(option: Located<string> | undefined): Fact<number> {
  if (!option) return known(defaultGcGraceSeconds)
  if (!/^\d+$/.test(option.value)) return unknown('gc_grace_seconds is not a number', option.span)
  return known(Number(option.value), option.span)
}
