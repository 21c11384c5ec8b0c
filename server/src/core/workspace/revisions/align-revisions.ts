/**
 * Prepares two revisions for comparison when a deployment file or foretell.yaml cannot be parsed in one of them, or
 * when any file has a merge conflict.
 *
 * The nodes that depend on such a file are missing from that revision, which would look as if they had been removed or
 * added. The unreadable file is therefore put into the other revision as well, so that both lack the same nodes.
 */

import { groupBy } from '../../collections/group-by.ts'
import type { Task } from '../../control-flow/task.ts'
import type { Finding } from '../../findings/finding.ts'
import type { Keyspace, KeyspaceStatementExecution } from '../../model/cluster/cluster.ts'
import { getScriptGroup } from '../../model/joins/stated-histories.ts'
import { normalizeReplication } from '../../model/keyspace/competing-definitions.ts'
import { getSeries } from '../../model/keyspace/script-series.ts'
import { findBaseMembers } from '../../model/members/base-members.ts'
import { listOmittedSettings } from '../../model/node/excerpts.ts'
import { type Basis, certain } from '../../source/basis.ts'
import { withLineEndsOf } from '../../source/line-ends.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Snapshot } from '../snapshot.ts'

function listUnreadableFiles({ deployments, parsed }: Snapshot): readonly SourceFile[] {
  return [
    ...deployments.flatMap(({ unreadableFile }) => unreadableFile?.problem.span.file ?? []),
    ...[...parsed.values()].flatMap(({ kind, file, problems }) =>
      problems.some(problem => kind === 'foretell-yaml' || problem.kind === 'merge-conflict') ? file : [],
    ),
  ]
}

/** Lists the files that are unreadable in `source`, but not in `target`. */
function listUnreadableOnlyIn(source: Snapshot, target: Snapshot): readonly SourceFile[] {
  const files = listUnreadableFiles(source)
  const shared = new Set(files.length === 0 ? [] : listUnreadableFiles(target).map(({ path }) => path))
  return files.filter(({ path }) => !shared.has(path))
}

/** Returns `target` with the unreadable files of `source`, or `target` itself if it has them all. */
export function* copyUnreadableFiles(source: Snapshot, target: Snapshot): Task<Snapshot> {
  const files = listUnreadableOnlyIn(source, target)
  if (files.length === 0) return target
  const texts = new Map<string, string | undefined>(files.map(({ path, text }) => [path, text]))
  // An unreadable file that only one revision has may be a renamed one.
  if (files.some(({ path }) => !target.parsed.has(path)))
    for (const { span } of target.deployments.flatMap(({ nodes }) => nodes)) {
      const { path } = resolveOrigin(span).file
      if (!source.parsed.has(path)) texts.set(path, undefined)
    }
  return yield* target.withTextsInSteps(texts)
}

/** Returns `target` with the line ends of `source`. Git converts them in a checkout, so they are no edit. */
export function copyLineEnds(source: Snapshot, target: Snapshot): Snapshot {
  // A file that `source` lacks may have been moved.
  const added = [...source.parsed.values()].filter(({ file }) => !target.parsed.has(file.path))
  const addedByName = new Map(added.map(parsed => [baseName(parsed.file.path), parsed]))
  return target.withFiles(file => {
    if (!target.parsed.has(file.path)) return file
    const counterpart = source.parsed.get(file.path) ?? addedByName.get(baseName(file.path)) ?? added[0]
    return withLineEndsOf(file, counterpart?.file)
  })
}

/** Returns `target` with the saved output of `source`. A new snapshot records a change, but does not make one. */
export function copySavedOutput(source: Snapshot, target: Snapshot): Snapshot {
  const listOutputs = ({ parsed }: Snapshot) => [...parsed.values()].filter(({ kind }) => kind === 'saved-output')
  const paths = [...listOutputs(source), ...listOutputs(target)].map(({ file }) => file.path)
  const getText = ({ parsed }: Snapshot, path: string) => parsed.get(path)?.file.text
  const changed = paths.filter(path => getText(source, path) !== getText(target, path))
  return changed.length === 0 ? target : target.withTexts(new Map(changed.map(path => [path, getText(source, path)])))
}

/**
 * Returns `target` with no script less certain to be Cassandra's than in `source`, no cassandra.yaml cut down to an
 * excerpt, and no host or rack file replaced by a stated fact, so an edit cannot excuse itself.
 */
export function copyScriptBases(source: Snapshot, target: Snapshot): Snapshot {
  const rank = ({ kind }: Basis) => ['certain', 'likely'].indexOf(kind) + 1 || 3
  const listGroups = ({ parsed, scriptReaders }: Snapshot) =>
    groupBy(
      [...parsed.values()].flatMap(({ kind, file }) => (kind === 'cql' || scriptReaders.has(file) ? file : [])),
      ({ path }) => getScriptGroup(path),
    )
  const findWeakest = ({ joins }: Snapshot, scripts: readonly SourceFile[]) =>
    scripts.map(joins.getFileBasis).reduce((weakest, basis) => (rank(basis) > rank(weakest) ? basis : weakest))
  const earlier = listGroups(source)
  const weakened = [...listGroups(target)].flatMap(([group, scripts]) => {
    const now = earlier.has(group) ? findWeakest(target, scripts) : certain
    if (now.kind === 'certain') return []
    const before = findWeakest(source, earlier.get(group)!)
    return rank(before) < rank(now) ? [[group, before] as const] : []
  })
  const newScripts = new Set(target.keyspaces.flatMap(keyspace => listNewAlterScripts(keyspace, source, target)))
  const wholePaths = new Set(listShortenedYamls(source, target))
  const baseMembers = findBaseMembers(source.clusters, target.clusters)
  const baseUses = listChangedUses(source, target)
  return weakened.length + baseUses.size + newScripts.size + wholePaths.size === 0 && !baseMembers
    ? target
    : target.withBaseScripts({ baseScripts: new Map(weakened), baseUses, baseMembers, newScripts, wholePaths })
}

/** Returns the scripts that count in only one revision, each with whether that is the base. */
function listChangedUses(base: Snapshot, target: Snapshot): ReadonlyMap<string, boolean> {
  const listOnlyUnusedIn = (revision: Snapshot, other: Snapshot) =>
    [...revision.unusedScripts].filter(path => other.parsed.get(path)?.kind === 'cql' && !other.unusedScripts.has(path))
  return new Map([
    ...listOnlyUnusedIn(target, base).map(path => [path, true] as const),
    ...listOnlyUnusedIn(base, target).map(path => [path, false] as const),
  ])
}

/** Lists the excerpts that lack a required setting which they had in the base, also under another path. */
function listShortenedYamls(base: Snapshot, { parsed }: Snapshot): readonly string[] {
  const removed = [...base.parsed.values()].filter(({ file }) => !parsed.has(file.path))
  return [...parsed.values()].flatMap(yaml => {
    if (yaml.kind !== 'cassandra-yaml' || !yaml.isExcerpt) return []
    const hadMore = (old: ParsedFile): boolean =>
      old.kind === 'cassandra-yaml' && listOmittedSettings(yaml).some(name => !listOmittedSettings(old).includes(name))
    const earlier = base.parsed.get(yaml.file.path)
    const namesakes = earlier ? [earlier] : removed.filter(({ kind }) => kind === yaml.kind)
    return namesakes.length > 0 && namesakes.every(hadMore) ? yaml.file.path : []
  })
}

/** Nothing orders `add_ohio.cql` and `expand.cql`, except that one is new. A script that is only renamed is not. */
function listNewAlterScripts({ name, statements }: Keyspace, base: Snapshot, { parsed }: Snapshot): readonly string[] {
  const getPath = ({ statement }: KeyspaceStatementExecution): string => statement.span.file.path
  const alters = statements.filter(({ statement }) => statement.kind === 'alter-keyspace')
  if (new Set(alters.map(getPath).map(getSeries)).size < 2) return []
  const earlier = base.keyspaces.flatMap(keyspace => (keyspace.name === name ? keyspace.statements : []))
  const isOld = (alter: KeyspaceStatementExecution): boolean =>
    earlier.some(
      old =>
        normalizeReplication(old.statement) === normalizeReplication(alter.statement) &&
        (getPath(old) === getPath(alter) || !parsed.has(getPath(old))),
    )
  return alters.filter(alter => !isOld(alter)).map(getPath)
}

/**
 * Lists the findings that only `revision` has and that a comparison of the aligned revisions misses: the syntax errors
 * themselves, and, if `aligned` is given, the findings for the nodes that it lacks.
 */
export function listFindingsHiddenByAlignment(
  revision: Snapshot,
  other: Snapshot,
  aligned = revision,
): readonly Finding[] {
  const unreadablePaths = new Set(listUnreadableOnlyIn(revision, other).map(({ path }) => path))
  const [otherIds, alignedIds] = [other, aligned].map(({ findings }) => new Set(findings.map(({ id }) => id)))
  return revision.findings.filter(
    ({ id, rule, span }) =>
      (rule.startsWith('syntax/') && unreadablePaths.has(span.file.path)) ||
      (!otherIds!.has(id) && !alignedIds!.has(id)),
  )
}
