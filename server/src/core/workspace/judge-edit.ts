/**
 * What an edit changes at once: what is said of the edited files, and of the nodes that they belong to, by themselves.
 * What was found of several nodes stands until everything is judged again, so that a keystroke costs as much in a
 * cluster of 10,000 nodes as in one of three.
 */

import { memoize } from '../cache/memo.ts'
import { addToGroup } from '../collections/groups.ts'
import { expandOccurrences, type FindingAtOccurrence, type RawFinding } from '../findings/finding.ts'
import { includeSupersedingRules } from '../findings/precedence.ts'
import type { Model } from '../model/build-model.ts'
import { indexNodesByFile, type Node } from '../model/node/node.ts'
import { replaceNodeFile } from '../model/node/node-facts.ts'
import { type Entity, fileEntity, settingEntity } from '../model/thing.ts'
import { listOriginFiles } from '../source/rendered-file.ts'
import type { SourceFile } from '../source/source-file.ts'
import type { Span } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import { checkFile, checkNode, checkTemplate } from './ask-rules.ts'
import { finalizeFindings } from './conclude.ts'
import { withParsedFile } from './file-subjects.ts'
import type { CheckedModel } from './run-rules.ts'
import type { WorkspaceOptions } from './workspace-options.ts'

/** The last time that everything was judged. */
export interface FullPass {
  readonly model: Model
  readonly checked: CheckedModel
  readonly parsed: ReadonlyMap<string, ParsedFile>
  readonly options: WorkspaceOptions
  getFileFindings(path: string): readonly FindingAtOccurrence[]
}

/** A file before and after. */
export interface EditedFile {
  readonly before: ParsedFile
  readonly after: ParsedFile
}

/** Files of these kinds can be wrong by themselves or for their own node, whatever else they do. */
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
 * The findings of the edited files and of those that lie beside them, by path; undefined where an edit may change what
 * its file is.
 */
export function checkIncrementally(
  lastPass: FullPass,
  edited: readonly EditedFile[],
): ReadonlyMap<string, readonly FindingAtOccurrence[]> | undefined {
  const deploymentInputs = getDeploymentInputs(lastPass.model)
  if (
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
      const subject = previousSubject && withParsedFile(previousSubject, file)
      return subject ? checkFile(subject) : []
    }),
    ...pairs.flatMap(({ updated }) => [...checkNode(updated!), ...checkTemplate(updated!)]),
  ]
  const toPreviousEntity = createEntityMapper(edited, pairs as readonly ChangedNode[])
  const mapSpan = createSpanMapper(edited)
  const rawFindings = [
    ...localFindings.map(finding => ({
      ...finding,
      entities: finding.entities.map(toPreviousEntity),
      relatedEntities: finding.relatedEntities.map(toPreviousEntity),
    })),
    ...selectCrossNodeFindings(lastPass.checked, paths, localFindings).map(finding => moveFinding(finding, mapSpan)),
  ]
  const { configs } = lastPass.model
  const { names } = lastPass.checked
  const { today, isolated = false } = lastPass.options
  const { findings } = finalizeFindings(rawFindings, {
    files,
    configs,
    names,
    today,
    isolated,
    hasRenderedFiles: false,
    assumedPaths: new Set(),
  })
  const occurrences = findings.flatMap(expandOccurrences)
  const filterByPath = (path: string) => occurrences.filter(({ span }) => span.file.path === path)
  return new Map(
    [...paths].map(path => [path, reconcileFindings(filterByPath(path), lastPass.getFileFindings(path), mapSpan)]),
  )
}

function reconcileFindings(
  findings: readonly FindingAtOccurrence[],
  previous: readonly FindingAtOccurrence[],
  mapSpan: (span: Span) => Span,
): readonly FindingAtOccurrence[] {
  return findings.flatMap(finding => {
    if (mapSpan(finding.span) === finding.span) return [restoreOccurrences(finding, previous)]
    // In the text of before: about a suppression of foretell.yaml. Whether that hides anything only a pass can tell.
    const wasReported = previous.some(({ rule, span }) => rule === finding.rule && span.start === finding.span.start)
    const moved = moveFinding(finding, mapSpan)
    return wasReported ? [{ ...moved, occurrences: [moved] as const }] : []
  })
}

/** What was found of several nodes, as far as it bears on what these files show. */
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
    addToGroup(byPath, finding.span.file.path, finding)
  }
  return { byRule, byPath }
})

/** Of the same fault on other hosts nothing was asked: those places are where they were. */
function restoreOccurrences(
  finding: FindingAtOccurrence,
  previous: readonly FindingAtOccurrence[],
): FindingAtOccurrence {
  const match = previous.find(({ rule, message }) => rule === finding.rule && message === finding.message)
  if (!match || match.occurrences.length < 2) return finding
  const [first, ...rest] = match.occurrences.map(occurrence => (occurrence.span === match.span ? finding : occurrence))
  return { ...finding, occurrences: [first!, ...rest] }
}

/** Of more nodes one file is a base, and everything is judged anew as quickly. */
const maxOwners = 10

function canCheckIncrementally(before: ParsedFile, after: ParsedFile): boolean {
  const isTemplate = (file: ParsedFile) => 'template' in file && file.template
  return (
    incrementalKinds.has(before.kind) &&
    before.kind === after.kind &&
    before.encryption === after.encryption &&
    isTemplate(before) === isTemplate(after) &&
    !(before.kind === 'cassandra-yaml' && (before.keysSetByImage || before.provisioning))
  )
}

/** Files that nodes are made from by some other program. */
const getDeploymentInputs = memoize(({ deployments, renderedFiles }: Model): ReadonlySet<string> => {
  const originPaths = renderedFiles.flatMap(({ file }) => listOriginFiles(file).map(({ path }) => path))
  return new Set([...originPaths, ...deployments.flatMap(({ usedPaths }) => [...usedPaths])])
})

const listFilePaths = (node: Node): readonly string[] => node.files.map(({ path }) => path)

function findOwners({ nodes, templates }: Model, path: string): readonly Node[] {
  return [...indexNodesByFile(nodes)(path), ...indexNodesByFile(templates)(path)]
}

function applyEditsToNode(node: Node, edited: readonly EditedFile[]): Node | undefined {
  let updated = node.deployed ? undefined : node
  for (const { before, after } of edited) updated = updated && replaceNodeFile(updated, before, after)
  return updated
}

interface ChangedNode {
  readonly node: Node
  readonly updated: Node
}

/**
 * What others know by the object that it was before: by those findings give way to each other, and have their names.
 */
function createEntityMapper(edited: readonly EditedFile[], nodes: readonly ChangedNode[]): (entity: Entity) => Entity {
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

/** Places in edited files as they are now; what stood in the changed part covers all of it. */
function createSpanMapper(edited: readonly EditedFile[]): (span: Span) => Span {
  const mappers = new Map(
    edited.map(({ before, after }) => [before.file, createFileSpanMapper(before.file, after.file)]),
  )
  return span => mappers.get(span.file)?.(span) ?? span
}

function createFileSpanMapper({ text: oldText }: SourceFile, file: SourceFile): (span: Span) => Span {
  const { text } = file
  const minLength = Math.min(oldText.length, text.length)
  let start = 0
  while (start < minLength && oldText.charCodeAt(start) === text.charCodeAt(start)) start++
  let suffixLength = 0
  while (
    suffixLength < minLength &&
    oldText.charCodeAt(oldText.length - 1 - suffixLength) === text.charCodeAt(text.length - 1 - suffixLength)
  )
    suffixLength++
  // Of a line that came or went, the first letters may be those of the next one: whole lines come and go.
  const lineStart = oldText.lastIndexOf('\n', start - 1) + 1
  if (lineStart >= minLength - suffixLength) start = Math.min(start, lineStart)
  suffixLength = Math.min(suffixLength, minLength - start)
  const [oldChangeEnd, delta] = [oldText.length - suffixLength, text.length - oldText.length]
  // What is written right before a place moves it, what is written right behind does not.
  const mapStart = (offset: number) => (offset >= oldChangeEnd ? offset + delta : Math.min(offset, start))
  const mapEnd = (offset: number) => (offset <= start ? offset : Math.max(offset, oldChangeEnd) + delta)
  return span => ({ file, start: mapStart(span.start), end: Math.max(mapStart(span.start), mapEnd(span.end)) })
}

function moveFinding<F extends RawFinding>(finding: F, mapSpan: (span: Span) => Span): F {
  const span = mapSpan(finding.span)
  if (span === finding.span) return finding
  return { ...finding, span, related: finding.related.map(({ span, message }) => ({ span: mapSpan(span), message })) }
}
