/**
 * Incremental check after an edit: reruns only the rules for the edited files and the nodes that they belong to.
 *
 * Findings that involve several nodes are carried over until the next full pass, so a keystroke costs the same in a
 * cluster of 10,000 nodes as in a cluster of three.
 */

import { memoize } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import {
  expandOccurrences,
  type Finding,
  type FindingAtOccurrence,
  getMessageKey,
  isMarkedOnce,
  type RawFinding,
} from '../../findings/finding.ts'
import { isAboutCopy } from '../../findings/phases/replaced-findings.ts'
import { includeSupersedingRules } from '../../findings/phases/supersession.ts'
import { marksRelated } from '../../findings/rule-by-id.ts'
import { addConsequences } from '../../findings/views/consequences.ts'
import { foldSharedRoots } from '../../findings/views/shared-roots.ts'
import type { Model } from '../../model/build-model.ts'
import { type Entity, fileEntity, settingEntity } from '../../model/entity.ts'
import { replaceNodeFile } from '../../model/node/create-node.ts'
import { looksPartial } from '../../model/node/excerpts.ts'
import { indexNodesByFile, type Node } from '../../model/node/node.ts'
import oddOneOut from '../../rules/drift/odd-one-out.ts'
import { listOriginFiles } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { getSpanText } from '../../source/span.ts'
import { measureCommonEnds } from '../../strings/common-ends.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { withholdAdvice } from '../causes/misplacements.ts'
import type { CheckedModel } from '../checks/check-model.ts'
import { runFileRules, runNodeRules, runNodeTemplateRules } from '../checks/check-subjects.ts'
import { replaceSubjectFile } from '../checks/file-subjects.ts'
import { finalizeFindings } from '../checks/finalize-findings.ts'
import { assessFixes } from '../fix-harms/assess-fixes.ts'
import { stateHarms } from '../fix-harms/state-harms.ts'
import type { WorkspaceOptions } from '../workspace-options.ts'
import { listWholeFileProblems } from './last-good-files.ts'

/** The result of the most recent check of the whole workspace. */
export interface FullCheckResult {
  readonly model: Model
  readonly checked: CheckedModel
  readonly parsed: ReadonlyMap<string, ParsedFile>
  readonly options: WorkspaceOptions
  getFileFindings(path: string): readonly FindingAtOccurrence[]
}

/** A file before and after an edit. */
export interface ParsedFileEdit {
  readonly before: ParsedFile
  readonly after: ParsedFile
}

/** Kinds of files that can have findings of their own or for their own node, whatever other effects they have. */
const incrementalKinds: ReadonlySet<ParsedFile['kind']> = new Set([
  'cassandra-yaml',
  'rackdc',
  'topology',
  'jvm-options',
  'cassandra-env',
  'wireguard',
  'cql',
  'foretell-yaml',
])

/**
 * Returns the findings of the edited files and of the other files of their nodes, by path. Returns undefined if a full
 * pass is needed, for example because the edit may change the kind of a file.
 */
export function checkIncrementally(
  lastPass: FullCheckResult,
  edited: readonly ParsedFileEdit[],
): ReadonlyMap<string, readonly FindingAtOccurrence[]> | undefined {
  const deploymentInputs = getDeploymentInputs(lastPass.model)
  if (
    lastPass.checked.conflictEffects.size > 0 ||
    dependsOnCopies(lastPass.checked) ||
    !edited.every(({ before, after }) => canCheckIncrementally(before, after) && !deploymentInputs.has(after.file.path))
  )
    return undefined

  const owners = new Set(edited.flatMap(({ before }) => findOwners(lastPass.model, before.file.path)))
  const pairs = [...owners].map(node => ({ node, updated: applyEditsToNode(node, edited) }))
  if (pairs.length > maxOwners || pairs.some(({ updated }) => updated === undefined)) return undefined
  const paths = new Set([...edited.map(({ before }) => before.file.path), ...[...owners].flatMap(listFilePaths)])
  const files = [...paths].flatMap(path => {
    const edit = edited.find(({ before }) => before.file.path === path)
    return edit?.after ?? lastPass.parsed.get(path) ?? []
  })

  const localFindings = [
    ...files.flatMap(file => {
      const previousSubject = lastPass.checked.subjects.get(edited.find(({ after }) => after === file)?.before ?? file)
      const subject = previousSubject && replaceSubjectFile(previousSubject, file)
      return subject ? runFileRules(subject) : []
    }),
    ...pairs.flatMap(({ updated }) => [...runNodeRules(updated!), ...runNodeTemplateRules(updated!)]),
  ]

  const toPreviousEntity = createEntityMapper(edited, pairs as readonly ChangedNode[])
  const mapSpan = createSpanMapper(edited)
  const { names, joins, harms, undeployed } = lastPass.checked
  const rawFindings = [
    ...localFindings.map(finding => ({
      ...finding,
      entities: finding.entities.map(toPreviousEntity),
      relatedEntities: finding.relatedEntities.map(toPreviousEntity),
    })),
    ...selectCrossNodeFindings(lastPass.checked, paths, localFindings).map(finding =>
      moveFinding(assessFixes(finding, harms), mapSpan),
    ),
  ]

  const { configs } = lastPass.model
  const { today, isolated = false } = lastPass.options
  const previous = [...paths].flatMap(path => lastPass.getFileFindings(path))
  const lineFindings = carryLineFindings(previous, lastPass.checked, mapSpan)
  const { findings } = finalizeFindings(
    rawFindings,
    { files, configs, names, today, isolated, joins, harms, undeployed },
    lineFindings,
  )

  // What was folded stays so until the next full pass.
  const consequences = new Map(previous.map(({ id, consequences }) => [id, consequences]))
  const occurrences = foldSharedRoots(traceAsBefore(findings, lastPass.checked))
    .filter(({ occurrences }) => occurrences.some(({ span }) => paths.has(span.file.path)))
    .map(finding => stateHarms(finding))
    .flatMap(finding => expandOccurrences(addConsequences(finding, consequences.get(finding.id))))

  // A setting that many files lack stays marked in the one that the last pass chose. The id cannot tell, because the
  // finding here has only the nodes that were checked again.
  const isMarkedElsewhere = (finding: FindingAtOccurrence, path: string): boolean =>
    isMarkedOnce(finding) &&
    indexUnsetSettings(lastPass.checked).has(identifyInFile(finding)) &&
    !lastPass.getFileFindings(path).some(other => identifyInFile(other) === identifyInFile(finding))
  const filterByPath = (path: string) =>
    occurrences.filter(finding => finding.span.file.path === path && !isMarkedElsewhere(finding, path))
  return new Map(
    [...paths].map(path => [path, reconcileFindings(filterByPath(path), lastPass.getFileFindings(path), mapSpan)]),
  )
}

/** Only a full pass compares the hosts, so the findings about their differences stay while their lines do. */
function carryLineFindings(
  previous: readonly FindingAtOccurrence[],
  checked: CheckedModel,
  mapSpan: (span: Span) => Span,
): readonly RawFinding[] {
  const ids = new Set(previous.flatMap(({ isInferred, rule, id }) => (isInferred || rule === oddOneOut.id ? id : [])))
  return [...ids]
    .flatMap(id => indexFindings(checked).get(id)!.occurrences)
    .flatMap(({ unstated: odd }) =>
      odd && getSpanText(mapSpan(odd.span)) === getSpanText(odd.span) ? moveFinding(odd, mapSpan) : [],
    )
}

/** Only a full pass can tell which findings wait for an unfinished copy. */
const dependsOnCopies = memoize(({ findings }: CheckedModel) => findings.some(isAboutCopy))

/** Leaves out the consequences that the last pass found, and lets advice wait for the same mistakes. */
function traceAsBefore(findings: readonly Finding[], checked: CheckedModel): readonly Finding[] {
  return findings.flatMap(finding => {
    const { causedBy, misplacements } = indexFindings(checked).get(finding.id) ?? {}
    if (causedBy !== undefined) return []
    return misplacements ? finding : withholdAdvice(finding, listMisplacements(checked), checked.names)
  })
}

const listMisplacements = memoize(({ findings }: CheckedModel) =>
  findings.flatMap(({ misplacements }) => misplacements ?? []),
)

const indexFindings = memoize(({ findings }: CheckedModel) => new Map(findings.map(finding => [finding.id, finding])))

const identifyInFile = ({ rule, span, headline }: RawFinding): string => `${span.file.path} ${rule} ${headline}`

const indexUnsetSettings = memoize(
  ({ findings }: CheckedModel) =>
    new Set(findings.flatMap(({ occurrences }) => occurrences.filter(({ isUnset }) => isUnset).map(identifyInFile))),
)

function reconcileFindings(
  findings: readonly FindingAtOccurrence[],
  previous: readonly FindingAtOccurrence[],
  mapSpan: (span: Span) => Span,
): readonly FindingAtOccurrence[] {
  return findings.flatMap(finding => {
    if (mapSpan(finding.span) === finding.span) return [restoreOccurrences(finding, previous)]
    // The span is in the old text, so the finding is about a suppression in foretell.yaml. Only a full pass can tell
    // whether the suppression hides anything.
    const wasReported = previous.some(({ rule, span }) => rule === finding.rule && span.start === finding.span.start)
    const moved = moveFinding(finding, mapSpan)
    return wasReported ? [{ ...moved, occurrences: [moved] as const, occurrenceIndex: 0 }] : []
  })
}

/** Selects the cross-node findings of the last pass that affect what is shown in these files. */
function selectCrossNodeFindings(
  checked: CheckedModel,
  paths: ReadonlySet<string>,
  localFindings: readonly RawFinding[],
): readonly RawFinding[] {
  const { byRule, byPath } = indexCrossNodeFindings(checked)
  const ruleIds = [...localFindings, ...[...paths].flatMap(path => byPath.get(path) ?? [])].map(({ rule }) => rule)
  return [...includeSupersedingRules(ruleIds, byRule.keys())].flatMap(rule => byRule.get(rule) ?? [])
}

const indexCrossNodeFindings = memoize(({ crossNodeFindings }: CheckedModel) => {
  const [byRule, byPath] = [new Map<string, RawFinding[]>(), new Map<string, RawFinding[]>()]
  for (const finding of crossNodeFindings) {
    addToGroup(byRule, finding.rule, finding)
    const marked = marksRelated(finding.rule) ? finding.related : []
    for (const { span } of [finding, ...marked]) addToGroup(byPath, span.file.path, finding)
  }
  return { byRule, byPath }
})

/**
 * Restores the occurrences of the same problem on other hosts from the last pass, because those hosts were not
 * rechecked.
 */
function restoreOccurrences(
  finding: FindingAtOccurrence,
  previous: readonly FindingAtOccurrence[],
): FindingAtOccurrence {
  const match = previous.find(other => getMessageKey(other) === getMessageKey(finding))
  if (!match || match.occurrences.length < 2) return finding
  const [first, ...rest] = match.occurrences.map(occurrence => (occurrence.span === match.span ? finding : occurrence))
  return { ...finding, occurrences: [first!, ...rest], occurrenceIndex: match.occurrenceIndex }
}

/** A file that belongs to more nodes is a shared base file, and a full pass is just as fast. */
const maxOwners = 10

function canCheckIncrementally(before: ParsedFile, after: ParsedFile): boolean {
  const isTemplate = (file: ParsedFile) => 'template' in file && file.template
  return (
    incrementalKinds.has(before.kind) &&
    before.kind === after.kind &&
    // The full pass restores the last good findings of a broken file, so they must not vanish until then.
    listWholeFileProblems(after).length === 0 &&
    before.encryption === after.encryption &&
    !before.isMounted &&
    isTemplate(before) === isTemplate(after) &&
    ![before, after].some(file => file.kind === 'cassandra-yaml' && looksPartial(file)) &&
    !(before.kind === 'cql' && before.isOwnStep) &&
    !(before.kind === 'cassandra-yaml' && (before.keysSetByImage || before.provisioning))
  )
}

/** Returns the paths of the files that deployments generate nodes from. */
const getDeploymentInputs = memoize(({ deployments, renderedFiles }: Model): ReadonlySet<string> => {
  const originPaths = renderedFiles.flatMap(({ file }) => listOriginFiles(file).map(({ path }) => path))
  return new Set([...originPaths, ...deployments.flatMap(({ usedPaths }) => [...usedPaths])])
})

const listFilePaths = (node: Node): readonly string[] => node.files.map(({ path }) => path)

function findOwners({ nodes, templates }: Model, path: string): readonly Node[] {
  return [...indexNodesByFile(nodes)(path), ...indexNodesByFile(templates)(path)]
}

function applyEditsToNode(node: Node, edited: readonly ParsedFileEdit[]): Node | undefined {
  let updated = node.deployed ? undefined : node
  for (const { before, after } of edited) updated = updated && replaceNodeFile(updated, before, after)
  return updated
}

interface ChangedNode {
  readonly node: Node
  readonly updated: Node
}

/**
 * Returns a function that maps an entity to its object in the last pass. Other findings refer to the old objects, and
 * supersession and finding names depend on them.
 */
function createEntityMapper(
  edited: readonly ParsedFileEdit[],
  nodes: readonly ChangedNode[],
): (entity: Entity) => Entity {
  const previousNodes = new Map(nodes.map(({ node, updated }) => [updated, node]))
  const previousFiles = new Map<unknown, ParsedFile>(
    edited.flatMap(({ before, after }) => [
      [after, before],
      [after.file, before],
    ]),
  )
  return entity => {
    if (entity.kind === 'node') return previousNodes.get(entity) ?? entity
    if (entity.kind === 'file') {
      const before = previousFiles.get(entity.file)
      return before ? fileEntity(before.file) : entity
    }
    if (entity.kind !== 'setting') return entity
    const owner = entity.owner.kind === 'node' ? previousNodes.get(entity.owner) : previousFiles.get(entity.owner)
    return owner ? settingEntity(owner, entity.name) : entity
  }
}

/**
 * Returns a function that maps spans to the new text of the edited files. A span in the changed region covers the whole
 * region.
 */
function createSpanMapper(edited: readonly ParsedFileEdit[]): (span: Span) => Span {
  const mappers = new Map(
    edited.map(({ before, after }) => [before.file, createFileSpanMapper(before.file, after.file)]),
  )
  return span => mappers.get(span.file)?.(span) ?? span
}

function createFileSpanMapper({ text: oldText }: SourceFile, file: SourceFile): (span: Span) => Span {
  const { text } = file
  const minLength = Math.min(oldText.length, text.length)
  let { prefix: start, suffix: suffixLength } = measureCommonEnds(oldText, text)
  // An inserted or deleted line may start with the same characters as the next line, so align the change to whole
  // lines.
  const lineStart = oldText.lastIndexOf('\n', start - 1) + 1
  if (lineStart >= minLength - suffixLength) start = Math.min(start, lineStart)
  suffixLength = Math.min(suffixLength, minLength - start)
  const [oldChangeEnd, delta] = [oldText.length - suffixLength, text.length - oldText.length]
  // An insertion directly before a span shifts it. An insertion directly after it does not.
  const mapStart = (offset: number) => (offset >= oldChangeEnd ? offset + delta : Math.min(offset, start))
  const mapEnd = (offset: number) => (offset <= start ? offset : Math.max(offset, oldChangeEnd) + delta)
  return span => ({ ...span, file, start: mapStart(span.start), end: Math.max(mapStart(span.start), mapEnd(span.end)) })
}

function moveFinding<F extends RawFinding>(finding: F, mapSpan: (span: Span) => Span): F {
  const span = mapSpan(finding.span)
  const root = finding.root && { ...finding.root, span: mapSpan(finding.root.span) }
  if (span === finding.span && root?.span === finding.root?.span) return finding
  return {
    ...finding,
    span,
    ...(root && { root }),
    related: finding.related.map(({ span, message }) => ({ span: mapSpan(span), message })),
  }
}
