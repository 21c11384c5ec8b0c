/** What an edit of a CQL script does when the script has run, or runs next. */

import { memoize } from '../../cache/memoize.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { countLeading, unique } from '../../collections/lists.ts'
import { type Cluster, hasKnownNodes } from '../../model/cluster/cluster.ts'
import { authKeyspaceName, findLoginWorkload } from '../../model/keyspace/logins.ts'
import type { RfByDatacenter } from '../../model/keyspace/plain-factors.ts'
import { findResidencyBreach } from '../../model/keyspace/residency.ts'
import { mayBeRecorded } from '../../model/keyspace/schema-scripts.ts'
import { listObservedKeyspaces } from '../../model/observed/observed-keyspaces.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import type { FixHarm } from '../../rules/fix-harm.ts'
import { knownValue } from '../../source/fact.ts'
import { getEmbedding } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import { applyEdits, type TextEdit } from '../../source/text-edit.ts'
import { parseCql } from '../../syntax/cql/parser.ts'
import { isInternalKeyspace } from '../../syntax/cql/schema-dump.ts'
import { listWrites, parseSchemaOperations, type SchemaOperation } from '../../syntax/cql/schema-operations.ts'
import { splitCqlStatements } from '../../syntax/cql/statement-splitter.ts'
import type { CqlKeyspaceStatement, ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { CqlReplication } from '../../validation/cql/replication.ts'
import {
  findCqlProperty,
  getEffectiveReplicationFactors,
  readReplication,
} from '../../validation/cql/replication-map.ts'
import { isKeyspaceStatementValid } from '../../validation/cql/validate-keyspace.ts'

export interface ScriptTarget {
  readonly series: VersionSeries
  readonly cluster: Cluster | undefined
  readonly config: ProjectConfig
  /** Where the finding says that Cassandra rejects the script. */
  readonly rejectedAt?: number | undefined
}

/** All edits must be in one script. */
export function listScriptHarms(edits: readonly TextEdit[], target: ScriptTarget): readonly FixHarm[] {
  const { file } = edits[0]!.span
  const [start, end] = findEditedStatements(file, edits)
  const excerpt = { path: 'excerpt.cql', text: file.text.slice(start, end) }
  const moved = edits.map(({ span, newText }) => ({
    span: createSpan(excerpt, span.start - start, span.end - start),
    newText,
  }))
  // The parser skips a `#` comment, but Cassandra rejects the statement below it. Each such comment has its own fix,
  // and the first is a step toward running that statement too.
  const before = parseCql({ ...excerpt, text: excerpt.text.replace(/(^|;)[ \t]{0,80}#.*/gm, '$1 rejected') })
  const after = parseCql({ ...excerpt, text: applyEdits(excerpt, moved) })
  const objects = listNewDeletions(before, after)
  return [
    ...(objects.length > 0 ? [{ kind: 'deletes-data', objects } as const] : []),
    ...listResidencyBreaches(before, after, target),
    ...listMovedKeyspaces(before, after, target),
    ...(mayBeRecorded(file) && !getEmbedding(file) ? [{ kind: 'edits-migration', path: file.path } as const] : []),
  ]
}

/** Lists the harms of letting a whole script run, as a new name does. */
export function listRunHarms(file: SourceFile): readonly FixHarm[] {
  const objects = listNewDeletions(parseCql({ path: file.path, text: '' }), parseCql(file))
  return objects.length > 0 ? [{ kind: 'deletes-data', objects }] : []
}

interface Extent {
  readonly from: number
  readonly end: number
}

const listExtents = memoize(({ text }: SourceFile): readonly Extent[] => {
  const { statements, dataExtents } = splitCqlStatements(text)
  const extents: Extent[] = [...statements]
  for (let i = 0; i < dataExtents.length; i += 3) extents.push({ from: dataExtents[i]!, end: dataExtents[i + 2]! })
  return extents.sort((a, b) => a.from - b.from)
})

/** Returns the offsets of the statements that the edits can bring to life. Only they are parsed, as dumps are large. */
function findEditedStatements(file: SourceFile, edits: readonly TextEdit[]): readonly [start: number, end: number] {
  const extents = listExtents(file)
  const spans = edits.map(({ span }) => span).sort((a, b) => a.start - b.start)
  const [start, end] = [spans[0]!.start, spans.reduce((max, span) => Math.max(max, span.end), 0)]
  // An insertion at the end of a statement belongs to that statement.
  const first = countLeading(extents, extent => extent.end < Math.min(start + 1, end))
  const last = countLeading(extents, extent => extent.end < end)
  const from = Math.min(start, extents[first]?.from ?? start)
  const to = extents[last]?.end ?? file.text.length
  // The statements after a USE that fails do not reach its keyspace.
  return [from, /^[ \t]{0,80}use\s/im.test(file.text.slice(from, to)) ? file.text.length : to]
}

function describeDeletion({ verb, objectKind, name, droppedColumns }: SchemaOperation): readonly string[] {
  if (verb === 'drop') return objectKind === 'keyspace' || objectKind === 'table' ? [`${objectKind} ${name.value}`] : []
  if (verb === 'truncate') return [`all rows of table ${name.value}`]
  if (verb === 'delete') return [`rows of table ${name.value}`]
  return droppedColumns.map(({ value }) => `column ${value} of table ${name.value}`)
}

function listNewDeletions(before: ParsedCql, after: ParsedCql): readonly string[] {
  const listOperations = (script: ParsedCql) => [...parseSchemaOperations(script), ...listWrites(script)]
  const getKey = ({ keyspace, span }: SchemaOperation) => `${keyspace} ${getSpanText(span)}`
  const running = new Set(listOperations(before).map(getKey))
  const added = listOperations(after).filter(operation => !running.has(getKey(operation)))
  return unique(added.flatMap(describeDeletion))
}

const listKeyspaceStatements = ({ statements }: ParsedCql): readonly CqlKeyspaceStatement[] =>
  statements.filter(
    (statement): statement is CqlKeyspaceStatement =>
      statement.kind === 'create-keyspace' || statement.kind === 'alter-keyspace',
  )

interface Placement {
  readonly strategy: CqlReplication['kind']
  /** By datacenter. SimpleStrategy has one entry, without a name. */
  readonly factors: ReadonlyMap<string | undefined, number | undefined>
}

function toPlacement(replication: CqlReplication, { series, cluster }: ScriptTarget): Placement {
  const strategy = replication.kind
  if (strategy === 'simple') return { strategy, factors: new Map([[undefined, knownValue(replication.rf)?.total]]) }
  const names = cluster?.datacenters.map(({ name }) => name) ?? []
  const factors = [...(getEffectiveReplicationFactors(replication, names, series) ?? [])]
  return { strategy, factors: new Map(factors.flatMap(([name, { total }]) => (total > 0 ? [[name, total]] : []))) }
}

/** What the files leave open is taken for RF 1, which needs the most care. */
function assumeFactors(placement: Placement | undefined): RfByDatacenter | number {
  if (placement?.strategy !== 'network-topology') return placement?.factors.get(undefined) ?? 1
  return new Map([...placement.factors].map(([name, rf = 1]) => [name!, rf]))
}

function readPlacement({ properties }: CqlKeyspaceStatement, target: ScriptTarget): Placement | undefined {
  const replication = readReplication(findCqlProperty(properties, 'replication'), target.series)
  return replication && toPlacement(replication, target)
}

/** Lists the keyspaces whose replicas move if the script runs with the edit instead of without it. */
function listMovedKeyspaces(before: ParsedCql, after: ParsedCql, target: ScriptTarget): readonly FixHarm[] {
  const earlier = listKeyspaceStatements(before)
  const unchanged = new Set(earlier.map(({ span }) => getSpanText(span)))
  return listKeyspaceStatements(after).flatMap((statement): readonly FixHarm[] => {
    const keyspace = statement.name?.text
    const placement = !unchanged.has(getSpanText(statement.span)) && readPlacement(statement, target)
    if (!placement || keyspace === undefined) return []

    // `written` is what the script said before the edit, if Cassandra accepted it.
    const original = earlier.findLast(({ kind, name }) => kind === statement.kind && name?.text === keyspace)
    const { rejectedAt = -1 } = target
    const isRejected =
      original?.kind === 'create-keyspace' && original.span.start <= rejectedAt && rejectedAt < original.span.end
    const written =
      original && !isRejected && isKeyspaceStatementValid(original, target.series) && readPlacement(original, target)
    // A CREATE that was rejected has placed no replicas, but an ALTER that starts to work moves those that exist.
    if (!written && statement.kind === 'create-keyspace') return []

    // Nothing moves if the new replication equals the earlier one of the script, or the one that saved output shows.
    const running = target.cluster && listObservedKeyspaces(target.cluster).find(({ name }) => name === keyspace)
    const modeled = target.cluster?.keyspaces.find(({ name }) => name === keyspace)
    // Only the model knows the factors that come from default_keyspace_rf, and those that an ALTER keeps.
    const isLastAlter =
      original?.kind === 'alter-keyspace' && modeled && getSpanText(modeled.statement) === getSpanText(original.span)
    const isModeled = written && modeled && (written.factors.size === 0 || isLastAlter)
    const effective = isModeled ? toPlacement(modeled.replication, target) : written
    const known = [effective, running && toPlacement(running.replication, target)].flatMap(other => other || [])
    if (known.some(other => listChangedDatacenters(other, placement).length === 0)) return []

    return [createMove(keyspace, known, placement, target)]
  })
}

/** `known` has the earlier placements: that of the script, and then that of saved output. Either may be missing. */
function createMove(
  keyspace: string,
  known: readonly Placement[],
  placement: Placement,
  target: ScriptTarget,
): FixHarm {
  const { cluster } = target
  const modeled = cluster?.keyspaces.find(({ name }) => name === keyspace)
  const [datacenter] = listChangedDatacenters(known[0], placement)
  // A system keyspace has SimpleStrategy until a script alters it.
  const strategy = known[0]?.strategy ?? (!modeled && isInternalKeyspace(keyspace) ? 'simple' : placement.strategy)

  // Saved output knows better than the script where the data is.
  const current = known.at(-1) ?? (modeled && toPlacement(modeled.replication, target))
  const isRfAssumed = !current || [...current.factors.values()].includes(undefined)
  return {
    kind: 'moves-replicas',
    change: { keyspace, cluster, from: assumeFactors(current), to: assumeFactors(placement), isRfAssumed },
    changesStrategy: strategy !== placement.strategy,
    hasPlan: canPlan(keyspace, current, target),
    datacenter,
    rf: placement.factors.get(datacenter),
  }
}

/** Only a datacenter that the user has named counts as present, even if Cassandra rejects the statement. */
function listResidencyBreaches(before: ParsedCql, after: ParsedCql, target: ScriptTarget): readonly FixHarm[] {
  return listKeyspaceStatements(after).flatMap((statement): FixHarm | [] => {
    const name = statement.name?.text ?? ''
    const original = listKeyspaceStatements(before).findLast(
      other => other.kind === statement.kind && other.name?.text === name,
    )
    if (original && getSpanText(original.span) === getSpanText(statement.span)) return []
    const named = original && readPlacement(original, { ...target, cluster: undefined })
    const breach = findResidencyBreach(
      { ...target, name },
      readPlacement(statement, target)?.factors ?? [],
      named?.factors,
    )
    return breach ? { kind: 'breaks-residency', ...breach, isCertain: true } : []
  })
}

/** A plan needs the real nodes, and a keyspace that they are known to use and that has data on some of them. */
function canPlan(keyspace: string, current: Placement | undefined, { cluster }: ScriptTarget): boolean {
  if (!cluster || !hasKnownNodes(cluster)) return false
  const hasNodes = (name: string | undefined) =>
    name === undefined || cluster.datacenters.some(other => other.name === name)
  if (current?.factors.size && ![...current.factors.keys()].some(hasNodes)) return false

  return (
    cluster.keyspaces.some(({ name }) => name === keyspace) ||
    (keyspace === authKeyspaceName && findLoginWorkload(cluster) !== undefined)
  )
}

function listChangedDatacenters(before: Placement | undefined, after: Placement): readonly (string | undefined)[] {
  const names = [...after.factors.keys(), ...(before?.factors.keys() ?? [])]
  return names.filter(name => before?.factors.get(name) !== after.factors.get(name))
}
