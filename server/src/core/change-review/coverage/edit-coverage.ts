/**
 * Accounts for every edited line in the files of clusters and meshes. An edit is a listed change or finding, a proven
 * no-op, or else it is listed as not analyzed. Nothing has to know in advance which edits are dangerous.
 */

import { lazy } from '../../cache/memoize.ts'
import type { RevisionChange } from '../../changes/change.ts'
import { matchInterfaces, matchStandaloneInterfaces } from '../../changes/changed-interfaces.ts'
import type { ModelComparison } from '../../changes/comparison.ts'
import { listEdits } from '../../changes/comparison.ts'
import { listHostChanges } from '../../changes/host-changes.ts'
import { listSettingChanges } from '../../changes/setting-changes.ts'
import { listTunnelEdits } from '../../changes/tunnel-edits.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import type { Finding } from '../../findings/finding.ts'
import { code } from '../../format/message-template.ts'
import { hasShownNodes } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import {
  allAspects,
  type Coverage,
  createCoverage,
  type NotAnalyzed,
  notAnalyzedAt,
  withAspects,
} from '../../source/not-analyzed.ts'
import { getOriginPath, isRendered } from '../../source/rendered-file.ts'
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { RevisionReview } from '../review-revisions.ts'
import { listClientEditGaps } from './client-edits.ts'
import { listNewDeletions } from './code-edits.ts'
import { listComparedEdits } from './compared-edits.ts'
import { describeEdits } from './describe-edits.ts'
import { createExplainedOffsets, type ExplainedOffsets, revisionSides } from './explained-offsets.ts'
import type { FileEdit } from './file-edits.ts'
import { isHarmlessEdit } from './harmless-edits.ts'
import { createGroupEditTest } from './inventory-edits.ts'
import type { OutlineEdit } from './outline.ts'
import { createRenderedEditTest } from './rendered-edits.ts'
import { listPatchEdits, listSupportingEdits } from './supporting-edits.ts'
import { isUnrelatedEdit, isVariablesFile, mentions } from './unrelated-edits.ts'
import {
  listAccountedFiles,
  listEmbeddedCqlEdits,
  listFilesOfIdleRoles,
  listWorkspaceEdits,
} from './workspace-edits.ts'

interface EditCoverage extends Coverage {
  /** The files whose edits are accounted for. */
  readonly comparedPaths: ReadonlySet<string>
}

/**
 * Computes the coverage of a comparison. The gaps of the two revisions count only if something was edited, because they
 * cannot hide the effect of an edit that has none. Unreadable files always count, because they may have changed.
 */
export function computeEditCoverage(review: RevisionReview, base: Snapshot, current: Snapshot): EditCoverage {
  const { comparison, changes, added, fixed } = review
  const { before, after } = review.aligned
  const context = {
    nodes: [...before.nodes, ...after.nodes],
    files: unique([before, after].flatMap(each => [...listAccountedFiles(each), ...listFilesOfIdleRoles(each)])).map(
      ({ file }) => file,
    ),
    workspaceFiles: unique([before, after].flatMap(({ parsed }) => [...parsed.values()].map(({ file }) => file))),
  }

  const needsNoReview = (edit: FileEdit) => isUnrelatedEdit(edit, context) || isHarmlessEdit(edit, context)
  const patchEdits = listPatchEdits(before, after, context)
  const edits = [...listWorkspaceEdits(before, after, comparison), ...patchEdits].filter(edit => !needsNoReview(edit))
  const allSupporting = listSupportingEdits(before, after, context)
  const supportingEdits = allSupporting.filter(edit => !isHarmlessEdit(edit, context))
  const embeddedEdits = listEmbeddedCqlEdits(before, after)

  const compared = listComparedEdits(comparison)
  const explained = collectExplainedOffsets(review, compared.edits, embeddedEdits)
  const getRenderedTest = lazy(() => createRenderedEditTest(context, compared.isWhole))
  const isMembershipEdit = createMembershipFilter(changes)
  const isGroupEdit = createGroupEditTest(comparison)
  const isHostEdit = createHostFilter(comparison)
  const findUnexplained = (edit: FileEdit): readonly FileEdit[] => {
    if (isMembershipEdit(edit) || isGroupEdit(edit) || isHostEdit(edit) || needsNoReview(edit)) return []
    if (isImageVariableEdit(edit, comparison, context.files)) return []
    const parts = splitEdit(edit)
    if (!parts) return explained.explains(edit) || getRenderedTest()(edit) ? [] : [edit]
    const remaining = parts.flatMap(findUnexplained)
    const isWhole = remaining.length === parts.length && remaining.every((part, index) => part === parts[index])
    return isWhole && parts.length > 1 ? [edit] : remaining
  }
  const unexplained = [
    ...[...edits, ...embeddedEdits].flatMap(findUnexplained),
    ...supportingEdits.filter(edit => !explained.explains(edit)),
  ]

  const isExplained = (span: Span) => explained.explains({ path: [], after: { key: '', content: '', span } })
  const clientGaps = [...listClientEditGaps(comparison), ...listNewDeletions(before, after, isExplained)]
  const isEdited = [edits, clientGaps, embeddedEdits, supportingEdits, changes, added, fixed].some(
    list => list.length > 0,
  )
  const { gaps, baseGaps } = listRevisionGaps(base, current, isEdited)

  // A reader's own entry for a line says more than the fact that the line was edited.
  const gapLines = new Set(gaps.flatMap(({ file, line }) => (line === undefined ? [] : `${line} ${file}`)))
  const entries = [
    ...listRemovedClusters(review),
    ...listUnknownSettings(comparison),
    ...listUncheckedTunnelChanges(comparison),
    ...clientGaps,
  ]
  const isListed = ({ file, line }: NotAnalyzed) => gapLines.has(`${line} ${file}`)
  const unlisted = unexplained.filter(({ after }) => !after || !isListed(notAnalyzedAt(after.span, '', [])))
  const coverage = createCoverage([
    ...describeEdits(unlisted),
    ...entries.filter(entry => !isListed(entry)),
    ...gaps,
    ...baseGaps,
  ])

  const spans = [...listEditedParts([...patchEdits, ...allSupporting, ...embeddedEdits]), ...changes].map(
    ({ span }) => span,
  )
  const comparedPaths = new Set([...context.files.map(({ path }) => path), ...spans.map(getOriginPath)])
  return { ...coverage, comparedPaths }
}

const listEditedParts = (edits: readonly FileEdit[]) =>
  edits.flatMap(edit => revisionSides.flatMap(side => edit[side] ?? []))

/** Lists the gaps of the files as they are, and those that only the base has. */
function listRevisionGaps(base: Snapshot, current: Snapshot, isEdited: boolean) {
  const listGaps = (snapshot: Snapshot, other: Snapshot) =>
    listOwnGaps(snapshot, other).filter(({ file }) => isEdited || !isReadable(snapshot.parsed.get(file)))
  const gaps = listGaps(current, base)

  const findKnown = createGapLookup(gaps, current, base)
  const baseGaps = listGaps(base, current)
    .filter(gap => !findKnown(gap))
    .map(({ file, reason, affects }) => withAspects({ file, reason: `In the base revision: ${reason}` }, affects))
  return { gaps, baseGaps }
}

/** Finds the gap among those of `own` that one of `other` repeats, in the same file or in one that was only moved. */
function createGapLookup(gaps: readonly NotAnalyzed[], own: Snapshot, other: Snapshot) {
  const byReason = groupBy(gaps, ({ reason }) => reason)
  const isMoved = (from: string, to: string) =>
    !other.parsed.has(from) &&
    !own.parsed.has(to) &&
    baseName(from) === baseName(to) &&
    hasSameText(own.parsed.get(from), other.parsed.get(to))
  return ({ file, reason }: NotAnalyzed): NotAnalyzed | undefined =>
    byReason.get(reason)?.find(gap => gap.file === file || isMoved(gap.file, file))
}

const hasSameText = (a: ParsedFile | undefined, b: ParsedFile | undefined): boolean =>
  isReadable(a) && isReadable(b) && a!.file.text === b!.file.text

/** Leaves out the gaps that the base revision has too, in a file that the edit does not change. */
export function selectTouchedGaps({ notAnalyzed }: Coverage, base: Snapshot, current: Snapshot): Coverage {
  const findOld = createGapLookup(base.coverage.notAnalyzed, base, current)
  const isUntouched = (gap: NotAnalyzed) => {
    const old = findOld(gap)
    return old !== undefined && hasSameText(base.parsed.get(old.file), current.parsed.get(gap.file))
  }
  return createCoverage(notAnalyzed.filter(entry => !isUntouched(entry)))
}

/** Leaves out the unknown clients that both revisions have. Edits of their files are accounted for line by line. */
function listOwnGaps(snapshot: Snapshot, other: Snapshot): readonly NotAnalyzed[] {
  const findShared = createGapLookup(other.coverage.notAnalyzed, other, snapshot)
  return snapshot.coverage.notAnalyzed.filter(gap => gap.kind !== 'client' || !findShared(gap))
}

/**
 * Splits an added or removed variables file, Compose file, service or environment into its entries.
 * Otherwise one entry that is a listed change would account for all the others.
 */
function splitEdit({ format, path, before, after }: FileEdit): readonly FileEdit[] | undefined {
  const [root, top] = path
  const isSplitFile =
    isVariablesFile(root!.span.file.path) || root!.children?.parts.some(({ key }) => key === 'services')
  const isService = top?.key === 'services' && (path.length <= 3 || path.at(-1)!.key === 'environment')
  if (format !== 'yaml' || (before && after) || !isSplitFile || !(path.length === 1 || isService)) return undefined
  return path
    .at(-1)!
    .children?.parts.map(part => ({ format, path: [...path, part], [after ? 'after' : 'before']: part }))
}

/** Lists the clusters that only the base revision has, unless a finding already warns about their removal. */
function listRemovedClusters({ aligned, comparison, added }: RevisionReview): readonly NotAnalyzed[] {
  const reportedFiles = new Set(
    added.flatMap(({ rule, occurrences }) =>
      rule.startsWith('change/') ? occurrences.map(({ span }) => getOriginPath(span)) : [],
    ),
  )
  return aligned.before.clusters
    .filter(cluster => hasShownNodes(cluster) && !comparison.clusters.some(({ before }) => before === cluster))
    .map(({ name, nodes }) => ({
      file: getOriginPath(nodes[0]!.span),
      reason: `Cluster ${name} has no nodes after this edit. If the cluster is running, make sure that you mean to remove it.`,
      affects: allAspects,
    }))
    .filter(({ file }) => !reportedFiles.has(file))
}

/** Returns whether an edit changes a variable that only selects images, and the report lists a node's new image. */
function isImageVariableEdit(
  { format, path }: FileEdit,
  { clusters }: ModelComparison,
  files: readonly SourceFile[],
): boolean {
  if (format !== 'assignments') return false
  const { key, span } = path[0]!
  const getImage = ({ deployed }: Node) => deployed?.container?.image.value
  if (!clusters.some(({ nodes }) => nodes.some(({ before, after }) => getImage(before) !== getImage(after))))
    return false
  const uses = files
    .flatMap(({ path, text }) => (path !== span.file.path && text.includes(key) ? text.split('\n') : []))
    .filter(line => mentions(line, key))
  return uses.length > 0 && uses.every(line => line.trimStart().startsWith('image:'))
}

/** No rule can check a value that the edit makes unknown, for example by moving it to a vault. */
function listUnknownSettings({ clusters }: ModelComparison): readonly NotAnalyzed[] {
  return clusters
    .flatMap(({ nodes }) => nodes.flatMap(listSettingChanges))
    .filter(({ becomesUnknown }) => becomesUnknown)
    .map(({ name, span }) =>
      notAnalyzedAt(span, `The new value of ${code(name)} is unknown, so it was not checked.`, allAspects),
    )
}

/** The rules for changes check clusters, so a change that may cut a tunnel of another mesh is only listed. */
function listUncheckedTunnelChanges(comparison: ModelComparison): readonly NotAnalyzed[] {
  const reason =
    'No Cassandra cluster uses this mesh, so Foretell did not check whether this change interrupts a tunnel.'
  return listTunnelEdits(matchStandaloneInterfaces(comparison))
    .map(({ change }) => change)
    .filter(({ option, side }) => !(side === 'after' && (option === 'peer' || option === 'PersistentKeepalive')))
    .map(({ span, side }) => {
      const entry = notAnalyzedAt(span, reason, ['network'])
      return side === 'after' ? entry : withAspects({ file: entry.file, reason }, entry.affects)
    })
}

const isReadable = (parsed: ParsedFile | undefined) => parsed !== undefined && parsed.file.readError === undefined

function collectExplainedOffsets(
  review: RevisionReview,
  comparedEdits: readonly FileEdit[],
  embeddedEdits: readonly FileEdit[],
): ExplainedOffsets {
  const { comparison, changes, added, fixed } = review
  const explained = createExplainedOffsets()
  for (const { side, span } of changes.flatMap(change => [change, ...(change.otherSpans ?? [])]))
    explained.addStart(side, span)
  // A finding about something that was removed is in the old revision.
  const isInNewRevision = ({ file }: Span) => review.aligned.after.findFile(file.path)?.file.text === file.text
  for (const span of listExplainingSpans(added)) explained.addStart(isInNewRevision(span) ? 'after' : 'before', span)
  for (const span of listExplainingSpans(fixed)) explained.addStart('before', span)
  for (const edit of [...comparedEdits, ...listRenderedSchemaEdits(comparison)]) explained.addEdit(edit)
  for (const edit of embeddedEdits) if (explained.explains(edit)) explained.addEdit(edit)
  const upgraded = new Set(changes.flatMap(({ kind, nodes }) => (kind === 'version' ? nodes : [])))
  for (const { after } of comparison.clusters.flatMap(({ nodes }) => nodes))
    if (upgraded.has(after) && after.deployed?.version) explained.addStart('after', after.deployed.version.span)
  return explained
}

/** A compared value of a script that Ansible renders explains the variables that it is made of. */
function listRenderedSchemaEdits(comparison: ModelComparison): readonly OutlineEdit[] {
  const toEdit = (side: 'before' | 'after', span: Span | undefined): OutlineEdit | [] =>
    span ? { path: [], [side]: { key: '', content: '', span } } : []

  return listEdits(comparison)
    .flatMap(({ schemaChanges }) => schemaChanges)
    .filter(({ span: { file } }) => isRendered(file) && file.recipients)
    .flatMap(change => {
      if (change.action === 'created') return toEdit('after', change.operation.span)
      return change.action === 'changed' ? revisionSides.flatMap(side => toEdit(side, change[side]?.span)) : []
    })
}

/** Advice that happens to be on an edited line says nothing about the effect of the edit. */
function listExplainingSpans(findings: readonly Finding[]): readonly Span[] {
  return findings
    .filter(({ rule, severity }) => severity === 'error' || rule.startsWith('change/'))
    .flatMap(({ occurrences }) => occurrences.map(({ span }) => span))
}

const countKeys: ReadonlySet<string> = new Set(['replicas', 'scale', 'size', 'count', 'nodes', 'nodesPerRacks'])

/** Returns a predicate for the edits that only add or remove the nodes that the report lists. */
function createMembershipFilter(changes: readonly RevisionChange[]): (edit: FileEdit) => boolean {
  const nodes = changes.flatMap(({ kind, nodes }) => (kind === 'node-added' || kind === 'node-removed' ? nodes : []))
  const names = new Set<string>(nodes.flatMap(({ name, knownAddresses }) => [name, ...knownAddresses]))
  // The replicas of a Compose service are numbered.
  const services = new Set(nodes.map(({ name }) => name.replace(/-\d+$/, '')))
  const isOwnFile = (path: string) =>
    nodes.some(node =>
      node.deployed
        ? path.split(/[/.]/).includes(node.name)
        : !node.yamlIsShared &&
          node.files.some(file => file.path === path) &&
          dirName(path) === dirName(node.span.file.path),
    )
  return ({ path, before, after }) => {
    const { key, span } = path.at(-1)!
    if (before && after) return nodes.length > 0 && countKeys.has(key)
    return names.has(key) || (path.at(-2)?.key === 'services' && services.has(key)) || isOwnFile(span.file.path)
  }
}

/** Returns a predicate for the edits that only add or remove the WireGuard file of a host that the report lists. */
function createHostFilter(comparison: ModelComparison): (edit: FileEdit) => boolean {
  const hosts = [...comparison.clusters.map(matchInterfaces), matchStandaloneInterfaces(comparison)]
    .flatMap(listHostChanges)
    .filter(({ kind }) => kind === 'added' || kind === 'removed')
  const files = new Set(
    hosts.flatMap(({ before, after }) => {
      const parsed = (after ?? before)?.file
      return parsed ? (parsed.managed?.files ?? [parsed.file]) : []
    }),
  )
  return ({ before, after }) => !(before && after) && files.has((after ?? before)!.span.file)
}
