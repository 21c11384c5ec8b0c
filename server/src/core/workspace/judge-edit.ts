/**
 * What an edit changes at once: what is said of the edited files, and of the nodes that they belong to, by themselves.
 * What was found of several nodes stands until everything is judged again, so that a keystroke costs as much in a
 * cluster of 10,000 nodes as in one of three.
 */

import { memo } from '../cache/memo.ts'
import { addTo } from '../collections/groups.ts'
import { type FindingHere, placeByPlace, type UnnamedFinding } from '../findings/finding.ts'
import { withRulesYieldedTo } from '../findings/precedence.ts'
import type { Model } from '../model/build-model.ts'
import { type Node, nodesByFile } from '../model/node/node.ts'
import { nodeWith } from '../model/node/node-facts.ts'
import { fileThing, settingIn, type Thing } from '../model/thing.ts'
import { filesBehind } from '../source/rendered-file.ts'
import type { SourceFile } from '../source/source-file.ts'
import type { Span } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import { checkFile, checkNode, checkTemplate } from './ask-rules.ts'
import { conclude } from './conclude.ts'
import { withParsedFile } from './file-subjects.ts'
import type { JudgedModel } from './run-rules.ts'
import type { WorkspaceOptions } from './workspace-options.ts'

/** The last time that everything was judged. */
export interface LastPass {
  readonly model: Model
  readonly judged: JudgedModel
  readonly parsed: ReadonlyMap<string, ParsedFile>
  readonly options: WorkspaceOptions
  findingsOf(path: string): readonly FindingHere[]
}

/** A file before and after. */
export interface EditedFile {
  readonly before: ParsedFile
  readonly after: ParsedFile
}

/** Files of these kinds can be wrong by themselves or for their own node, whatever else they do. */
const judgedAtOnce: ReadonlySet<ParsedFile['kind']> = new Set([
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
export function judgeEdit(
  last: LastPass,
  edited: readonly EditedFile[],
): ReadonlyMap<string, readonly FindingHere[]> | undefined {
  const makesOthers = filesOfDeployments(last.model)
  if (!edited.every(({ before, after }) => isStillTheSame(before, after) && !makesOthers.has(after.file.path)))
    return undefined
  const owners = new Set(edited.flatMap(({ before }) => ownersOf(last.model, before.file.path)))
  const pairs = [...owners].map(node => ({ node, now: withEdits(node, edited) }))
  if (pairs.length > mostOwners || pairs.some(({ now }) => now === undefined)) return undefined
  const paths = new Set([...edited.map(({ before }) => before.file.path), ...[...owners].flatMap(pathsOf)])
  const files = [...paths].flatMap(path => {
    const edit = edited.find(({ before }) => before.file.path === path)
    return edit?.after ?? last.parsed.get(path) ?? []
  })
  const own = [
    ...files.flatMap(file => {
      const before = last.judged.subjects.get(edited.find(({ after }) => after === file)?.before ?? file)
      const subject = before && withParsedFile(before, file)
      return subject ? checkFile(subject) : []
    }),
    ...pairs.flatMap(({ now }) => [...checkNode(now!), ...checkTemplate(now!)]),
  ]
  const asBefore = thingsBefore(edited, pairs as readonly ChangedNode[])
  const moved = movedBy(edited)
  const found = [
    ...own.map(finding => ({
      ...finding,
      about: finding.about.map(asBefore),
      concerns: finding.concerns.map(asBefore),
    })),
    ...bearingOn(last.judged, paths, own).map(finding => movedFinding(finding, moved)),
  ]
  const { declared } = last.model
  const { names } = last.judged
  const { today, isolated = false } = last.options
  const { findings } = conclude(found, {
    files,
    declared,
    names,
    today,
    isolated,
    hasRendered: false,
    assumedFiles: new Set(),
  })
  const here = findings.flatMap(placeByPlace)
  const inFile = (path: string) => here.filter(({ span }) => span.file.path === path)
  return new Map([...paths].map(path => [path, shownNow(inFile(path), last.findingsOf(path), moved)]))
}

function shownNow(
  now: readonly FindingHere[],
  before: readonly FindingHere[],
  moved: (span: Span) => Span,
): readonly FindingHere[] {
  return now.flatMap(finding => {
    if (moved(finding.span) === finding.span) return [withPlacesOf(finding, before)]
    // In the text of before: about a suppression of foretell.yaml. Whether that hides anything only a pass can tell.
    const stood = before.some(({ rule, span }) => rule === finding.rule && span.start === finding.span.start)
    const there = movedFinding(finding, moved)
    return stood ? [{ ...there, places: [there] as const }] : []
  })
}

/** What was found of several nodes, as far as it bears on what these files show. */
function bearingOn(
  judged: JudgedModel,
  paths: ReadonlySet<string>,
  own: readonly UnnamedFinding[],
): readonly UnnamedFinding[] {
  const { byRule, byPath } = sortedOut(judged)
  const here = [...own, ...[...paths].flatMap(path => byPath.get(path) ?? [])].map(({ rule }) => rule)
  return [...withRulesYieldedTo(here, byRule.keys())].flatMap(rule => byRule.get(rule) ?? [])
}

const sortedOut = memo(({ ofMany }: JudgedModel) => {
  const [byRule, byPath] = [new Map<string, UnnamedFinding[]>(), new Map<string, UnnamedFinding[]>()]
  for (const finding of ofMany) {
    addTo(byRule, finding.rule, finding)
    addTo(byPath, finding.span.file.path, finding)
  }
  return { byRule, byPath }
})

/** Of the same fault on other hosts nothing was asked: those places are where they were. */
function withPlacesOf(finding: FindingHere, before: readonly FindingHere[]): FindingHere {
  const same = before.find(({ rule, message }) => rule === finding.rule && message === finding.message)
  if (!same || same.places.length < 2) return finding
  const [first, ...others] = same.places.map(place => (place.span === same.span ? finding : place))
  return { ...finding, places: [first!, ...others] }
}

/** Of more nodes one file is a base, and everything is judged anew as quickly. */
const mostOwners = 10

function isStillTheSame(before: ParsedFile, after: ParsedFile): boolean {
  const isTemplate = (file: ParsedFile) => 'template' in file && file.template
  return (
    judgedAtOnce.has(before.kind) &&
    before.kind === after.kind &&
    before.encryption === after.encryption &&
    isTemplate(before) === isTemplate(after) &&
    !(before.kind === 'cassandra-yaml' && (before.keysElsewhere || before.provisioning))
  )
}

/** Files that nodes are made from by some other program. */
const filesOfDeployments = memo(({ deployments, rendered }: Model): ReadonlySet<string> => {
  const behind = rendered.flatMap(({ file }) => filesBehind(file).map(({ path }) => path))
  return new Set([...behind, ...deployments.flatMap(({ uses }) => [...uses])])
})

const pathsOf = (node: Node): readonly string[] => node.files.map(({ path }) => path)

function ownersOf({ nodes, templates }: Model, path: string): readonly Node[] {
  return [...nodesByFile(nodes)(path), ...nodesByFile(templates)(path)]
}

function withEdits(node: Node, edited: readonly EditedFile[]): Node | undefined {
  let now = node.deployed ? undefined : node
  for (const { before, after } of edited) now = now && nodeWith(now, before, after)
  return now
}

interface ChangedNode {
  readonly node: Node
  readonly now: Node
}

/**
 * What others know by the object that it was before: by those findings give way to each other, and have their names.
 */
function thingsBefore(edited: readonly EditedFile[], nodes: readonly ChangedNode[]): (thing: Thing) => Thing {
  const nodeBefore = new Map(nodes.map(({ node, now }) => [now, node]))
  const fileBefore = new Map<unknown, ParsedFile>(
    edited.flatMap(({ before, after }) => [
      [after, before],
      [after.file, before],
    ]),
  )
  return thing => {
    if (thing.kind === 'node') return nodeBefore.get(thing) ?? thing
    if (thing.kind === 'file') {
      const before = fileBefore.get(thing.file)
      return before ? fileThing(before.file) : thing
    }
    if (thing.kind !== 'setting') return thing
    const owner = thing.owner.kind === 'node' ? nodeBefore.get(thing.owner) : fileBefore.get(thing.owner)
    return owner ? settingIn(owner, thing.name) : thing
  }
}

/** Places in edited files as they are now; what stood in the changed part covers all of it. */
function movedBy(edited: readonly EditedFile[]): (span: Span) => Span {
  const moves = new Map(edited.map(({ before, after }) => [before.file, moveBetween(before.file, after.file)]))
  return span => moves.get(span.file)?.(span) ?? span
}

function moveBetween({ text: old }: SourceFile, file: SourceFile): (span: Span) => Span {
  const { text } = file
  const shorter = Math.min(old.length, text.length)
  let start = 0
  while (start < shorter && old.charCodeAt(start) === text.charCodeAt(start)) start++
  let end = 0
  while (end < shorter && old.charCodeAt(old.length - 1 - end) === text.charCodeAt(text.length - 1 - end)) end++
  // Of a line that came or went, the first letters may be those of the next one: whole lines come and go.
  const lineStart = old.lastIndexOf('\n', start - 1) + 1
  if (lineStart >= shorter - end) start = Math.min(start, lineStart)
  end = Math.min(end, shorter - start)
  const [behind, longer] = [old.length - end, text.length - old.length]
  // What is written right before a place moves it, what is written right behind does not.
  const startNow = (offset: number) => (offset >= behind ? offset + longer : Math.min(offset, start))
  const endNow = (offset: number) => (offset <= start ? offset : Math.max(offset, behind) + longer)
  return span => ({ file, start: startNow(span.start), end: Math.max(startNow(span.start), endNow(span.end)) })
}

function movedFinding<F extends UnnamedFinding>(finding: F, moved: (span: Span) => Span): F {
  const span = moved(finding.span)
  if (span === finding.span) return finding
  return { ...finding, span, related: finding.related.map(({ at, message }) => ({ at: moved(at), message })) }
}
