/**
 * Finds what a cluster has stored in its schema and a later Cassandra version cannot use. Only the resulting schema
 * counts, so an ALTER removes a blocker although the old CREATE still names it.
 */

import { isSeriesBefore, isSince } from '../../catalog/cassandra-version.ts'
import { getReplicationStrategyStatus } from '../../catalog/cql-replication.ts'
import { listCompactionStrategies } from '../../catalog/cql-table-options.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { sortSchemasByExecutionOrder } from '../../model/keyspace/gather-keyspaces.ts'
import { listEffectiveStatements, sortByStage } from '../../model/keyspace/keyspace-contents.ts'
import {
  listPlacedOperations,
  type ScriptedOperation,
  type SelectedKeyspaces,
} from '../../model/keyspace/scripted-operations.ts'
import { createSpan, getSpanText, type Span } from '../../source/span.ts'
import type { SchemaAttribute, SchemaOperation } from '../../syntax/cql/schema-operations.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { findGatedFeatureUse } from '../../validation/cql/gated-features.ts'
import { createRunningSchema } from './running-schema.ts'

export interface UpgradeRange {
  readonly from: VersionSeries
  readonly to: VersionSeries
}

/** A table, view or keyspace whose strategy class is removed. A node that has stored it does not start. */
export interface RemovedClass {
  readonly kind: 'class'
  /** The statement that set the option. */
  readonly operation: ScriptedOperation
  readonly option: SchemaAttribute
}

/** A function in a language that is removed. A node starts with it, but calls fail. */
export interface RemovedLanguage {
  readonly kind: 'language'
  readonly definition: FunctionStatement
}

export type UpgradeBlocker = RemovedClass | RemovedLanguage

export interface FunctionStatement {
  /** In lowercase, and without the keyspace, which one statement may name and another leave to USE. */
  readonly name: string
  readonly script: ParsedCql
  readonly span: Span
  /** Undefined for DROP. */
  readonly language: string | undefined
  /** It ends the earlier definitions: DROP, or CREATE OR REPLACE. */
  readonly replaces: boolean
}

const sortScripts = (scripts: readonly ParsedCql[]) => sortByStage(sortSchemasByExecutionOrder(scripts))

export function listForwardOperations(
  scripts: readonly ParsedCql[],
  selected: SelectedKeyspaces = new Map(),
): readonly ScriptedOperation[] {
  return sortScripts(scripts)
    .flatMap(script => listPlacedOperations(script, selected))
    .filter(({ role }) => role === 'forward')
}

/** Returns the option that names the strategy class of the object. */
export const findClassOption = ({ objectKind, attributes }: SchemaOperation): SchemaAttribute | undefined =>
  attributes.findLast(
    ({ kind, name }) => kind === 'option' && name === (objectKind === 'keyspace' ? 'replication' : 'compaction'),
  )

export function hasClass(series: VersionSeries, { name, className = '' }: SchemaAttribute): boolean {
  return name === 'replication'
    ? getReplicationStrategyStatus(className, series) === 'usable'
    : listCompactionStrategies(series).includes(className)
}

export function listRemovedClasses(
  operations: readonly ScriptedOperation[],
  { from, to }: UpgradeRange,
): readonly RemovedClass[] {
  // An ALTER to a class of the new version cannot have run yet.
  const isTooNew = (option: SchemaAttribute | undefined) => option && !hasClass(from, option) && hasClass(to, option)
  const schema = createRunningSchema(operations.filter(operation => !isTooNew(findClassOption(operation))))

  return operations.flatMap(operation => {
    const option = findClassOption(operation)
    if (!option || !hasClass(from, option) || hasClass(to, option)) return []
    const isInEffect = [...(schema.find(operation)?.attributes.values() ?? [])].includes(option)
    return isInEffect ? { kind: 'class', operation, option } : []
  })
}

export function listRemovedLanguages(
  scripts: readonly ParsedCql[],
  { from, to }: UpgradeRange,
): readonly RemovedLanguage[] {
  if (!isSeriesBefore(from, '5.0') || !isSince(to, '5.0')) return []

  const scripted = new Map<string, FunctionStatement>()
  for (const statement of listFunctionStatements(scripts)) {
    if (statement.replaces) scripted.delete(statement.name)
    if (!leavesOnlyJava(statement)) scripted.set(statement.name, statement)
  }
  return [...scripted.values()].map(definition => ({ kind: 'language', definition }))
}

export const leavesOnlyJava = ({ language = 'java' }: FunctionStatement): boolean => language === 'java'

const dropFunctionPattern = /^drop\s+function\s+(?:if\s+exists\s+)?([\w".]+)/i

export function listFunctionStatements(scripts: readonly ParsedCql[]): readonly FunctionStatement[] {
  const getName = (span: Span) => getSpanText(span).split('.').at(-1)!.trim().replaceAll('"', '').toLowerCase()

  return sortScripts(scripts).flatMap(script =>
    listEffectiveStatements(script).flatMap((statement): FunctionStatement | [] => {
      const { file, start } = statement.span
      const text = getSpanText(statement.span)
      const { span, language } = findGatedFeatureUse(statement) ?? {}
      if (span && language)
        return { name: getName(span), script, span, language, replaces: /^create\s+or\s/i.test(text) }

      const [head, name] = dropFunctionPattern.exec(text) ?? []
      if (!head || !name) return []
      const dropped = createSpan(file, start + head.length - name.length, start + head.length)
      return { name: getName(dropped), script, span: dropped, language: undefined, replaces: true }
    }),
  )
}
