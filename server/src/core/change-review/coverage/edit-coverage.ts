/**
 * Accounts for every edited line in the files of clusters and meshes. An edit is a listed change or finding, a proven
 * no-op, or else it is listed as not analyzed. Nothing has to know in advance which edits are dangerous.
 */

import type { RevisionChange } from '../../changes/change.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { Finding } from '../../findings/finding.ts'
import { code } from '../../format/message-template.ts'
import { type Coverage, createCoverage, type NotAnalyzed, notAnalyzedAt } from '../../source/not-analyzed.ts'
import { dirName } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { RevisionReview } from '../review-revisions.ts'
import { listComparedEdits } from './compared-edits.ts'
import { createExplainedOffsets, type ExplainedOffsets } from './explained-offsets.ts'
import type { FileEdit } from './file-edits.ts'
import { isUnrelatedEdit } from './unrelated-edits.ts'
import { listAccountedFiles, listEmbeddedCqlEdits, listWorkspaceEdits } from './workspace-edits.ts'

/**
 * Computes the coverage of a comparison. The gaps of the two revisions count only if something was edited, because they
 * cannot hide the effect of an edit that has none. Unreadable files always count, because they may have changed.
 */
export function computeEditCoverage(review: RevisionReview, base: Snapshot, current: Snapshot): Coverage {
  const { comparison, changes, added, fixed } = review
  const { before, after } = review.aligned
  const context = {
    nodes: [...before.nodes, ...after.nodes],
    files: [before, after].flatMap(listAccountedFiles).map(({ file }) => file),
  }
  const edits = listWorkspaceEdits(before, after, comparison).filter(edit => !isUnrelatedEdit(edit, context))
  const embeddedEdits = listEmbeddedCqlEdits(before, after)
  const explained = collectExplainedOffsets(review, embeddedEdits)
  const isMembershipEdit = createMembershipFilter(changes)
  const unexplained = [...edits, ...embeddedEdits].filter(edit => !explained.explains(edit) && !isMembershipEdit(edit))
  const isEdited = [edits, embeddedEdits, changes, added, fixed].some(list => list.length > 0)
  const listGaps = (snapshot: Snapshot) =>
    snapshot.coverage.notAnalyzed.filter(({ file }) => isEdited || !isReadable(snapshot.parsed.get(file)))
  const gaps = listGaps(current)
  const known = new Set(gaps.map(({ file, reason }) => `${file}\0${reason}`))
  const baseGaps = listGaps(base)
    .filter(({ file, reason }) => !known.has(`${file}\0${reason}`))
    .map(({ file, reason }) => ({ file, reason: `In the base revision: ${reason}` }))
  // A reader's entry for the same line says more than that the line was edited.
  const gapLines = new Set(gaps.flatMap(({ file, line }) => (line === undefined ? [] : `${line} ${file}`)))
  const entries = describeEdits(unexplained).filter(({ file, line }) => !gapLines.has(`${line} ${file}`))
  return createCoverage([...entries, ...gaps, ...baseGaps])
}

const isReadable = (parsed: ParsedFile | undefined) => parsed !== undefined && parsed.file.readError === undefined

function collectExplainedOffsets(review: RevisionReview, embeddedEdits: readonly FileEdit[]): ExplainedOffsets {
  const { comparison, changes, added, fixed } = review
  const explained = createExplainedOffsets()
  for (const { side, span } of changes.flatMap(change => [change, ...(change.otherSpans ?? [])]))
    explained.addStart(side, span)
  for (const span of listExplainingSpans(added)) explained.addStart('after', span)
  for (const span of listExplainingSpans(fixed)) explained.addStart('before', span)
  for (const edit of listComparedEdits(comparison)) explained.addEdit(edit)
  for (const edit of embeddedEdits) if (explained.explains(edit)) explained.addEdit(edit)
  const upgraded = new Set(changes.flatMap(({ kind, nodes }) => (kind === 'release' ? nodes : [])))
  for (const { after } of comparison.clusters.flatMap(({ nodes }) => nodes))
    if (upgraded.has(after) && after.deployed?.version) explained.addStart('after', after.deployed.version.span)
  return explained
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
    return names.has(key) || isOwnFile(span.file.path)
  }
}

/** Describes each line once, although an edit of a YAML anchor appears wherever the anchor is used. */
function describeEdits(edits: readonly FileEdit[]): readonly NotAnalyzed[] {
  const byLine = groupBy(edits, ({ before, after }) => {
    const { file, line } = notAnalyzedAt((after ?? before)!.span, '')
    return `${after ? '+' : '-'}${line} ${file}`
  })
  return [...byLine.values()].map(([edit]) => describeEdit(edit!))
}

function describeEdit(edit: FileEdit): NotAnalyzed {
  const { before, after } = edit
  const action = (!before && 'added') || (!after && 'removed') || 'changed'
  const entry = notAnalyzedAt(
    (after ?? before)!.span,
    `${describeSubject(edit)} was ${action}. Foretell cannot tell what effect that has.`,
  )
  // The line of a removed part exists only in the base revision.
  return after ? entry : { file: entry.file, reason: entry.reason }
}

/** Names the edited part by its keys. Values and the text of lines are never quoted, because they may be secret. */
function describeSubject({ format, path }: FileEdit): string {
  if (format === 'cql') {
    const keywords =
      /^(?:(?:create|alter|drop) (?:materialized view|custom index|[a-z]{3,12})|insert|update|delete|truncate|grant|revoke|copy|source)\b/.exec(
        path[0]!.key,
      )
    return keywords ? `A statement (${keywords[0].toUpperCase()})` : 'A statement'
  }
  // The children of a block of text are its lines, not keys.
  const keys = path
    .filter((_, index) => !path[index - 1]?.isText)
    .map(({ key }) => key)
    .filter(key => /^[\w ./-]{1,63}$/.test(key))
  return format === 'lines' || keys.length === 0 ? 'A line' : code(keys.slice(-3).join(' > '))
}
