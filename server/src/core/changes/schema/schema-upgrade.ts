/**
 * Works out what an upgrade needs from the schema that the cluster has: that of the old revision, or of saved DESCRIBE
 * output. A statement of the same edit can remove a blocker, but only if it runs first.
 */

import { compareSeries, isSeriesBefore } from '../../catalog/cassandra-version.ts'
import { compactionPackage } from '../../catalog/cql-table-options.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { isNumberedScript } from '../../model/keyspace/schema-scripts.ts'
import {
  listScriptedOperations,
  type ScriptedOperation,
  type SelectedKeyspaces,
} from '../../model/keyspace/scripted-operations.ts'
import type { Node } from '../../model/node/node.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { SchemaAttribute } from '../../syntax/cql/schema-operations.ts'
import type { CqlTableStatement, ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { validateTableStatement } from '../../validation/cql/validate-table.ts'
import type { BeforeAfter } from '../match-by-keys.ts'
import { followCluster } from '../match-clusters.ts'
import type { ModelRevision } from '../model-revision.ts'
import { findConfiguredVersionSpan, getVersionSpan, listVersionChanges } from '../version-changes.ts'
import { isSameObject } from './running-schema.ts'
import type { SchemaChange } from './schema-change.ts'
import {
  type FunctionStatement,
  findClassOption,
  hasClass,
  leavesOnlyJava,
  listForwardOperations,
  listFunctionStatements,
  listRemovedClasses,
  listRemovedLanguages,
  type RemovedClass,
  type RemovedLanguage,
  type UpgradeBlocker,
  type UpgradeRange,
} from './upgrade-blockers.ts'

export type ReviewedBlocker = UpgradeBlocker & {
  /** Saved output shows it. */
  readonly isObserved: boolean
  /** The statement of this edit that removes it. */
  readonly removal?: SchemaChange | FunctionStatement | undefined
  /** The option that the edit writes where it has no effect, such as into the old CREATE. */
  readonly intended?: SchemaAttribute | undefined
}

export interface SchemaUpgrade extends UpgradeRange {
  /** The line that states the new version. Undefined if an earlier edit brought that version. */
  readonly span: Span | undefined
  /** The nodes that this edit upgrades. */
  readonly nodes: readonly Node[]
  /** The scripts of the new revision that are about the cluster, also those that others take precedence over. */
  readonly scripts: readonly ParsedCql[]
  readonly blockers: readonly ReviewedBlocker[]
}

export interface UpgradeContext extends BeforeAfter<ModelRevision> {
  /** All scripts of the new revision, also those that no cluster runs. */
  readonly allScripts: readonly ParsedCql[]
  readonly selected: SelectedKeyspaces
  readonly schemaChanges: readonly SchemaChange[]
}

const listSeries = (nodes: readonly Node[]): readonly VersionSeries[] =>
  nodes.flatMap(({ version }) => (version.stated ? version.series : [])).sort(compareSeries)

/** Empty unless the edit starts an upgrade, or one is under way. */
export function reviewClusterUpgrade(
  change: BeforeAfter<Cluster> & { readonly nodes: readonly BeforeAfter<Node>[] },
  context: UpgradeContext,
): readonly SchemaUpgrade[] {
  const { before, after } = change
  const running = listSeries(getRunningCluster(before).nodes)
  const [from, to] = [running[0], listSeries(after.nodes).at(-1)]
  if (!from || !to || !isSeriesBefore(from, to)) return []

  // A node that already runs the new version has shown that the stored schema lets it start.
  const started = listVersionChanges(change).filter(
    ({ isDowngrade, after: series }) => !isDowngrade && isSeriesBefore(running.at(-1)!, series),
  )
  const scripts = { before: before.schemas, after: after.schemas }
  return [
    {
      from,
      to,
      span: started[0]?.span,
      nodes: started.flatMap(({ nodes }) => nodes.map(pair => pair.after)),
      scripts: listOwnScripts(after, context),
      blockers: reviewBlockers(scripts, after, { from, to }, context),
    },
  ]
}

/** For the scripts whose nodes the files do not show, such as those beside a version in foretell.yaml. */
export function reviewScriptUpgrades(
  scripts: BeforeAfter<readonly ParsedCql[]>,
  context: UpgradeContext,
): readonly SchemaUpgrade[] {
  const findOwner = ({ clusters }: ModelRevision, script: ParsedCql) =>
    clusters.find(({ schemas }) => schemas.includes(script))
  const groupByOwner = (side: 'before' | 'after') =>
    groupBy(scripts[side], script => findOwner(context[side], script)?.name)
  const newScripts = groupByOwner('after')

  return [...groupByOwner('before')].flatMap(([name, before]) => {
    // Beside a cluster, a script that it does not run says nothing about its schema.
    if (name === undefined && context.before.clusters.length > 0) return []
    const { path } = before[0]!.file
    const oldCluster = findOwner(context.before, before[0]!)
    const cluster = oldCluster && followCluster(oldCluster, context.before, context.after)
    const oldVersion = oldCluster?.version ?? context.before.getFallbackVersion(path)
    const newVersion = cluster?.version ?? context.after.getFallbackVersion(path)
    if (!oldVersion.stated || !newVersion.stated || !isSeriesBefore(oldVersion.series, newVersion.series)) return []

    const range = { from: oldVersion.series, to: newVersion.series }
    const after = newScripts.get(cluster?.name ?? name) ?? []
    const node = cluster?.templates[0] ?? cluster?.nodes[0]
    const span = node
      ? getVersionSpan(cluster!, node)
      : findConfiguredVersionSpan(context.after.configs.getConfig(path))
    return {
      ...range,
      span: span ?? createSpan((after[0] ?? before[0]!).file, 0, 0),
      nodes: [],
      scripts: listOwnScripts(cluster, context),
      blockers: reviewBlockers({ before, after }, cluster, range, context),
    }
  })
}

function reviewBlockers(
  scripts: BeforeAfter<readonly ParsedCql[]>,
  cluster: Cluster | undefined,
  range: UpgradeRange,
  context: UpgradeContext,
): readonly ReviewedBlocker[] {
  const { selected, schemaChanges } = context
  const candidates = listOwnScripts(cluster, context)
  const records = candidates.filter(script => isRecord(script, context.after))
  const applied = scripts.before.filter(script => !isRecord(script, context.before))

  // What saved output shows of an object replaces what the scripts say about it.
  const scripted = listForwardOperations(applied, selected)
  const recorded = listForwardOperations(records, selected)
  const pasted = candidates
    .filter(hasDescribeForm)
    .flatMap(script => listForwardOperations([script], selected))
    .filter(operation => isSecondOpinion(operation, scripted, schemaChanges))
    .filter(operation => !recorded.some(other => isSameObject(other, operation)))
  const described = [...recorded, ...pasted]
  const classes = [
    ...listRemovedClasses(described, range).map(blocker => ({ ...blocker, isObserved: true })),
    ...listRemovedClasses(scripted, range)
      .filter(({ operation }) => !described.some(other => isSameObject(other, operation)))
      .map(blocker => ({ ...blocker, isObserved: false })),
  ]

  const describedFunctions = new Set(listFunctionStatements(records).map(({ name }) => name))
  const functions = [
    ...listRemovedLanguages(records, range).map(blocker => ({ ...blocker, isObserved: true })),
    ...listRemovedLanguages(applied, range)
      .filter(({ definition }) => !describedFunctions.has(definition.name))
      .map(blocker => ({ ...blocker, isObserved: false })),
  ]

  return [
    ...classes.map(blocker => ({ ...blocker, ...findClassEdits(blocker, schemaChanges, range) })),
    ...functions.map(blocker => ({ ...blocker, removal: findFunctionRemoval(blocker, scripts.after) })),
  ]
}

const getSourceFile = ({ file }: ParsedCql) => resolveOrigin(createSpan(file, 0, 0)).file

/** A `.txt` file with nothing but DESCRIBE output is parsed as a script. */
const isRecord = (script: ParsedCql, { parsed }: ModelRevision): boolean =>
  script.isSchemaDump ||
  parsed.get(getSourceFile(script).path)?.kind === 'saved-output' ||
  (script.file.path.endsWith('.txt') && hasDescribeForm(script))

/** DESCRIBE prints only plain CREATE statements, and the package of each compaction class. */
function hasDescribeForm(script: ParsedCql): boolean {
  const operations = listScriptedOperations(script)
  const tables = operations.filter(({ objectKind, verb }) => objectKind === 'table' && verb === 'create')
  return (
    !isNumberedScript(script.file.path) &&
    tables.length > 0 &&
    tables.every(table => !table.conditional && findClassOption(table)?.display.includes(compactionPackage)) &&
    operations.every(({ verb, droppedColumns }) => verb === 'create' || droppedColumns.length > 0)
  )
}

/** The output of a staging cluster must not stand for production. */
function listOwnScripts(cluster: Cluster | undefined, { allScripts }: UpgradeContext): readonly ParsedCql[] {
  if (!cluster || cluster.isOnlyCluster) return allScripts
  const outputs = new Set(cluster.observed?.outputs.map(({ span }) => span.file))
  return allScripts.filter(script => cluster.schemas.includes(script) || outputs.has(getSourceFile(script)))
}

/**
 * DESCRIBE output in a `.cql` file may also be the script that people edit and run. It counts as a record only of what
 * another script has created and none has altered.
 */
function isSecondOpinion(
  operation: ScriptedOperation,
  scripted: readonly ScriptedOperation[],
  changes: readonly SchemaChange[],
): boolean {
  const { path } = operation.script.file
  const others = scripted.filter(other => other.script.file.path !== path && isSameObject(other, operation))
  const isEdited = changes.some(change => change.operation === operation && change.skippedBecause)
  return !isEdited && others.length > 0 && others.every(other => other.verb === 'create' || !findClassOption(other))
}

function findClassEdits(
  { operation: stored }: RemovedClass,
  changes: readonly SchemaChange[],
  { from, to }: UpgradeRange,
): Pick<ReviewedBlocker, 'removal' | 'intended'> {
  // The statement has to run on the old version, and its result has to work on the new one.
  const findPortableClass = ({ operation }: SchemaChange): SchemaAttribute | undefined => {
    const option = isSameObject(operation, stored) ? findClassOption(operation) : undefined
    return option && hasClass(from, option) && hasClass(to, option) ? option : undefined
  }

  // A blocker goes away if the edit drops the object or its keyspace, or alters the object to a class that both
  // versions have.
  const drops = ({ action, operation }: SchemaChange): boolean =>
    action === 'dropped' &&
    (isSameObject(operation, stored) ||
      (operation.objectKind === 'keyspace' && operation.name.value === stored.keyspace))
  const alters = (change: SchemaChange): boolean =>
    change.action === 'changed' &&
    change.operation.verb === 'alter' &&
    change.after === findPortableClass(change) &&
    change.after !== undefined &&
    isAcceptedBy(from, change.operation)

  const forward = changes.filter(({ operation, action }) => operation.role === 'forward' && action !== 'deleted')
  return {
    // An edit that never runs, such as one of the old CREATE, removes nothing. It still shows which class the user
    // wants.
    removal: forward.find(change => !change.skippedBecause && (drops(change) || alters(change))),
    intended: forward.flatMap(change => (change.skippedBecause && findPortableClass(change)) || [])[0],
  }
}

function isAcceptedBy(series: VersionSeries, { script, span, objectKind }: ScriptedOperation): boolean {
  const statement = script.statements.find(other => other.span.start === span.start)
  return objectKind === 'keyspace' || validateTableStatement(statement as CqlTableStatement, series).length === 0
}

function findFunctionRemoval(
  { definition }: RemovedLanguage,
  scripts: readonly ParsedCql[],
): FunctionStatement | undefined {
  const statements = listFunctionStatements(scripts).filter(({ name }) => name === definition.name)
  const later = statements.slice(statements.findLastIndex(statement => !leavesOnlyJava(statement)) + 1)
  return later.find(({ replaces }) => replaces)
}
