/** Checks for schemas and Java options that the current Cassandra version accepts and the upgrade target rejects. */

import { type CassandraVersion, isSeriesBefore } from '../../catalog/cassandra-version.ts'
import { findJavaSupport } from '../../catalog/java-support.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import {
  listForwardOperations,
  listRemovedClasses,
  listRemovedLanguages,
} from '../../changes/schema/upgrade-blockers.ts'
import { joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { fileEntity, settingEntity, tableEntity } from '../../model/entity.ts'
import { findKeyspaceErrors } from '../../model/keyspace/keyspace-validation.ts'
import { mayBeIn, type ScriptedOperation } from '../../model/keyspace/scripted-operations.ts'
import { getJvmFacts, isJvmOptionsFileReadByNode } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { baseName } from '../../source/source-file.ts'
import { validateTableStatement } from '../../validation/cql/validate-table.ts'
import type { Violation } from '../rule.ts'
import { describeJavaOptionError } from '../shared/java-option-messages.ts'
import { getJavaOptionName } from '../shared/java-option-name.ts'
import { describeKeyspaceError, keyspaceErrorsReportedElsewhere } from '../shared/keyspace-errors.ts'
import { findRejectedJavaOptions } from '../shared/rejected-java-options.ts'
import { describeTableError } from '../shared/table-error-messages.ts'

const toExplicitVersion = (series: VersionSeries): CassandraVersion => ({ stated: true, series, candidates: [series] })

export interface UpgradeProblem extends Violation {
  /** The new version only rejects the statement. It starts with the table that the statement has already created. */
  readonly allowsUpgrade?: boolean
}

export function* checkSchemaForUpgrade(target: VersionSeries, cluster: Cluster): Iterable<UpgradeProblem> {
  const keyspaces = cluster.keyspaces.filter(({ version }) => isSeriesBefore(version.series, target))
  if (keyspaces.length === 0) return
  const range = { from: keyspaces[0]!.version.series, to: target }
  const classes = listRemovedClasses(listForwardOperations(cluster.schemas), range)
  const functions = listRemovedLanguages(cluster.schemas, range).map(({ definition }) => definition.span)

  for (const keyspace of keyspaces) {
    const blockers = classes.map(({ operation }) => operation).filter(other => mayBeIn(other, keyspace.name))
    yield* checkTablesForUpgrade(target, keyspace, blockers)
    yield* checkKeyspaceForUpgrade(target, keyspace)
    for (const { span, language } of keyspace.features)
      if (language !== undefined && functions.some(({ file, start }) => file === span.file && start === span.start))
        yield {
          span,
          headline: `Calls of this ${language} function will fail, because Cassandra 5.0 and later support only Java functions`,
          help: 'Replace the function before the upgrade',
          entities: [keyspace],
        }
  }
}

function* checkKeyspaceForUpgrade(target: VersionSeries, keyspace: Keyspace): Iterable<UpgradeProblem> {
  const upgraded: Keyspace = { ...keyspace, version: toExplicitVersion(target) }
  for (const run of keyspace.statements) {
    const existingOffsets = new Set(findKeyspaceErrors(keyspace, run).map(({ span }) => span.start))
    for (const error of findKeyspaceErrors(upgraded, run))
      if (!existingOffsets.has(error.span.start) && !keyspaceErrorsReportedElsewhere.has(error.kind))
        yield {
          span: error.span,
          ...describeKeyspaceError(error, upgraded, run.statement),
          allowsUpgrade: run.statement.span !== keyspace.statement,
          entities: [keyspace],
        }
  }
}

/** `blockers` are the statements whose class is still in effect. */
function* checkTablesForUpgrade(
  target: VersionSeries,
  keyspace: Keyspace,
  blockers: readonly ScriptedOperation[],
): Iterable<UpgradeProblem> {
  const current = keyspace.version.series
  for (const table of keyspace.tables)
    for (const statement of table.statements) {
      const existingOffsets = new Set(validateTableStatement(statement, current).map(({ span }) => span.start))
      for (const error of validateTableStatement(statement, target)) {
        if (existingOffsets.has(error.span.start)) continue

        const isBlocker =
          error.option === 'compaction' &&
          error.key === undefined &&
          blockers.some(({ objectKind, name }) => objectKind !== 'keyspace' && name.value === table.name.value)
        const { headline, detail, help } = describeTableError(error, `Cassandra ${target}`, statement, target)

        yield {
          span: error.span,
          ...(isBlocker
            ? {
                headline: text`${headline}, so a node with this table will not start after the upgrade`,
                detail: joinTexts(detail, text`${help}.`),
                help: `Alter the table before the upgrade, when all nodes still run ${current}`,
              }
            : {
                headline,
                detail: joinTexts(
                  detail,
                  'An existing table does not block the upgrade, but the statement will fail on a new cluster.',
                ),
                help,
                allowsUpgrade: true,
              }),
          entities: [tableEntity(keyspace, table)],
          relatedEntities: [keyspace],
        }
      }
    }
}

/**
 * Returns the node as it would start with the same files on the target version. The configured Java version is dropped
 * if the target does not accept it.
 */
function toUpgradedNode(node: Node, target: VersionSeries): Node {
  const { java, ...configWithoutJava } = node.config
  const keepsJava = java !== undefined && findJavaSupport(target)?.accepts(java) !== false
  return { ...node, version: toExplicitVersion(target), config: keepsJava ? node.config : configWithoutJava }
}

export function* checkJavaOptionsForUpgrade(target: VersionSeries, node: Node): Iterable<Violation> {
  const upgraded = toUpgradedNode(node, target)
  for (const file of node.jvmOptions) {
    const firstLine = file.lines.find(({ passedToJvm }) => passedToJvm)
    if (!firstLine || !isJvmOptionsFileReadByNode(file, node) || isJvmOptionsFileReadByNode(file, upgraded)) continue

    const name = baseName(file.file.path)
    yield {
      span: firstLine.span,
      headline: text`Cassandra ${target} does not read ${name}, so the node will use default heap and GC options`,
      help: 'Move these lines to jvm-server.options as part of the upgrade',
      entities: [fileEntity(file.file)],
      relatedEntities: [node],
    }
  }

  const existingOffsets = new Set(
    [...findRejectedJavaOptions(node, getJvmFacts(node).flags)].map(({ flag }) => flag.span.start),
  )
  for (const { flag, error, java } of findRejectedJavaOptions(upgraded, getJvmFacts(upgraded).flags))
    if (!existingOffsets.has(flag.span.start))
      yield {
        span: flag.span,
        headline: `After the upgrade to Cassandra ${target}, the node will not start with this JVM option`,
        detail: joinSentences(
          `Cassandra ${target} needs ${findJavaSupport(target)?.description ?? java}.`,
          describeJavaOptionError(error, java),
        ),
        help: 'Replace or remove the option as part of the upgrade',
        entities: [settingEntity(node, getJavaOptionName(flag.span))],
        relatedEntities: [node],
      }
}
