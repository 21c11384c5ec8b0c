/**
 * The only mutable object of the core: files go in by `apply`, a snapshot comes out. An edit makes a new SourceFile;
 * all else follows by identity.
 */

import { GenerationalCache } from '../cache/generational-cache.ts'
import { memo, once } from '../cache/memo.ts'
import { groupBy } from '../collections/groups.ts'
import { type Slices, withoutPause } from '../control-flow/in-slices.ts'
import { type Finding, type FindingHere, placeByPlace } from '../findings/finding.ts'
import {
  buildModel,
  createModelCaches,
  forkModelCaches,
  type Model,
  type ModelCaches,
  type StatedRelease,
} from '../model/build-model.ts'
import { isolatedModel } from '../model/isolated-model.ts'
import { leftOutOf } from '../model/left-out.ts'
import type { Declared } from '../model/project-config/declared.ts'
import { type DeclaredFolders, declaredEverywhere, declaredFolders } from '../model/project-config/declared-folders.ts'
import { declarationsOf, nothingDeclared } from '../model/project-config/foretell-yaml.ts'
import { baseName, type SourceFile } from '../source/source-file.ts'
import { applyEdits, type TextEdit } from '../source/text-edit.ts'
import { compareTexts } from '../strings/text-order.ts'
import { isIdle, isSchemaCandidate, parseFile } from '../syntax/file-kind.ts'
import type { ParsedFile, ParsedForetellYaml } from '../syntax/parsed-file.ts'
import { parseForetellYaml } from '../syntax/yaml/cassandra-yaml.ts'
import { type BlockCache, createBlockCache } from '../syntax/yaml/known-blocks.ts'
import { isExcludedBy, namedFiles } from './declared-file.ts'
import { withImageScripts } from './files-of-images.ts'
import { withoutForeignJvmOptions } from './foreign-jvm-options.ts'
import { judgeEdit, type LastPass } from './judge-edit.ts'
import { withProvisioningScripts } from './provisioned-files.ts'
import { type JudgedModel, judgeModel } from './run-rules.ts'
import type { Snapshot } from './snapshot.ts'
import type { WorkspaceOptions } from './workspace-options.ts'

export interface Change {
  readonly set?: readonly SourceFile[]
  /** Paths. */
  readonly remove?: readonly string[]
  /** Replaces all options. */
  readonly options?: WorkspaceOptions
}

export interface Workspace {
  apply(change: Change): void
  snapshot(): Snapshot
  /** The same snapshot with all of its findings, judged in slices. */
  judge(): Slices<Snapshot>
  /**
   * What edits since the last time that everything was judged change at once: findings of the edited files and of those
   * beside them, by path. Undefined where an edit may mean more: then only a snapshot tells.
   */
  judgeEdits(): ReadonlyMap<string, readonly FindingHere[]> | undefined
}

const undeclared = nothingDeclared()

/** `isFrugal`: for a process that stays and shares its machine. It keeps the places of few files. */
export function createWorkspace(initial: WorkspaceOptions = {}, isFrugal = false): Workspace {
  const files = new Map<string, SourceFile>()
  const blocks = createBlockCache(isFrugal ? 8 : 1500)
  const caches: WorkspaceCaches = {
    parse: memo(file => parseSafely(file, blocks)),
    model: createModelCaches(),
    subjects: new GenerationalCache(),
  }
  let options = initial
  let current: JudgedSnapshot | undefined
  const sinceLastPass = editsSinceLastPass()
  const snapshot = () => {
    current ??= takeSnapshot([...files.values()], options, caches, sinceLastPass.whenJudged())
    return current
  }
  return {
    apply(change) {
      for (const path of change.remove ?? []) files.delete(path)
      if (change.options) options = change.options
      for (const file of change.set ?? []) {
        if (isIdle(file) && !options.neverExcluded?.has(file.path) && !mayBeTokenFile(file)) files.delete(file.path)
        else files.set(file.path, file)
      }
      current = undefined
      sinceLastPass.changed(change)
    },
    snapshot,
    *judge() {
      const asked = snapshot()
      yield* asked.judge()
      // Few of them are asked for again, and they are most of what a large workspace weighs.
      blocks.locatedEntries.clear()
      return asked
    },
    judgeEdits: () => sinceLastPass.judge(caches.parse),
  }
}

/** Source code, SQL or text that mentions no schema. A host need not keep it. */
export function isUnrelatedCandidate(file: SourceFile): boolean {
  return isSchemaCandidate(file.path) && isIdle(file)
}

/** foretell.yaml can name a `.txt` file. Hosts drop the ones that it does not name and that hold no schema. */
const mayBeTokenFile = ({ path }: SourceFile): boolean => path.toLowerCase().endsWith('.txt')

/** What was judged last, and what happened since. */
function editsSinceLastPass() {
  let last: LastPass | undefined
  const edited = new Map<string, SourceFile>()
  let changes = 0
  return {
    /** For a snapshot of this moment: what it says counts unless something changes before it has judged. */
    whenJudged(): (pass: LastPass) => void {
      const now = changes
      return pass => {
        if (now !== changes) return
        last = pass
        edited.clear()
      }
    },
    changed({ set = [], remove = [], options }: Change): void {
      changes++
      // Files that come or go may change what any other file is.
      if (options || remove.length > 0 || !set.every(({ path }) => last?.parsed.has(path))) last = undefined
      for (const file of set) edited.set(file.path, file)
    },
    judge(parse: WorkspaceCaches['parse']): ReadonlyMap<string, readonly FindingHere[]> | undefined {
      if (!last) return undefined
      const { parsed } = last
      return judgeEdit(
        last,
        [...edited.values()].map(file => ({ before: parsed.get(file.path)!, after: parse(file) })),
      )
    },
  }
}

/** A snapshot whose findings can be worked out in slices, before somebody reads them. */
interface JudgedSnapshot extends Snapshot {
  judge(): Slices<void>
}

interface WorkspaceCaches {
  readonly parse: (file: SourceFile) => ParsedFile
  readonly model: ModelCaches
  readonly subjects: GenerationalCache
}

function statedBy({ statedRelease, statedReleases = new Map() }: WorkspaceOptions): StatedRelease {
  return path => {
    for (const [folder, release] of statedReleases) if (path.startsWith(folder)) return release
    return statedRelease
  }
}

function takeSnapshot(
  files: readonly SourceFile[],
  options: WorkspaceOptions,
  caches: WorkspaceCaches,
  tellJudged: (pass: LastPass) => void,
): JudgedSnapshot {
  const inOrder = [...files].sort((a, b) => compareTexts(a.path, b.path))
  const parsed = inOrder.map(caches.parse)
  const config = options.foretellFile && parseForetellYaml(options.foretellFile)
  const declared = foldersOf(parsed, config, options)
  const present = keptFiles(parsed, declared, options)
  const kept = options.isolated ? present : withContext(present)
  const judged = config ? [...kept, config] : kept
  const model: Model = options.isolated
    ? isolatedModel(judged, declared.declaredFor(''), statedBy(options))
    : buildModel(judged, declared, statedBy(options), caches.model)
  let known: JudgedModel | undefined
  const findingsByPath = once(() => byPath(judgement().findings))
  const findingsOf = (path: string) => findingsByPath().get(path) ?? []
  const byPathOfFile = new Map(kept.map(parsed => [parsed.file.path, parsed]))
  function* judge(): Slices<JudgedModel> {
    if (known) return known
    known = yield* judgeModel(model, judged, options, caches.subjects)
    yield 'sorting findings by file'
    findingsByPath()
    tellJudged({ model, judged: known, parsed: byPathOfFile, options, findingsOf })
    return known
  }
  // Rules cost most of the time, and who asks only what a loss does never reads them.
  const judgement = () => known ?? withoutPause(judge())
  const leftOut = once(() => leftOutOf(model, kept, without(parsed, present)))
  const byPathOfAll = once(() => new Map([...kept, ...model.rendered].map(one => [one.file.path, one])))
  return {
    parsed: byPathOfFile,
    clusters: model.clusters,
    nodes: model.nodes,
    templates: model.templates,
    get leftOut() {
      return leftOut()
    },
    keyspaces: model.keyspaces,
    unassignedKeyspaces: model.unassignedKeyspaces,
    reportingClusters: model.reportingClusters,
    meshes: model.meshes,
    declared: model.declared,
    deployments: model.deployments,
    rendered: model.rendered,
    fileAt: path => byPathOfAll().get(path),
    releaseOfOthers: model.releaseOfOthers,
    get findings() {
      return judgement().findings
    },
    get suppressed() {
      return judgement().suppressed
    },
    get failedRules() {
      return judgement().failedRules
    },
    get failedFixes() {
      return [...judgement().names.failedFixes]
    },
    findingsOf,
    *withEdits(edits) {
      const after = snapshotApart(files, editedFiles(files, edits), options, caches)
      yield* after.judge()
      return after
    },
    withTexts: texts => snapshotApart(files, writtenFiles(files, texts), options, caches),
    withPaths: pathAfter => snapshotApart(files, movedFiles(files, pathAfter), options, caches),
    *judge() {
      yield* judge()
    },
  }
}

/** Revises files whose meaning depends on the files around them. */
function withContext(files: readonly ParsedFile[]): readonly ParsedFile[] {
  return withImageScripts(withProvisioningScripts(withoutForeignJvmOptions(files)))
}

/** Of files that are not there: what is remembered of the others is used, and stays as it is. */
function snapshotApart(
  before: readonly SourceFile[],
  files: readonly SourceFile[],
  options: WorkspaceOptions,
  caches: WorkspaceCaches,
): JudgedSnapshot {
  const there = new Set(before)
  const changed = new Set(files.flatMap(file => (there.has(file) ? [] : file.path)))
  const fork = { ...caches, model: forkModelCaches(caches.model, changed), subjects: caches.subjects.fork() }
  return takeSnapshot(files, options, fork, () => undefined)
}

function writtenFiles(
  files: readonly SourceFile[],
  texts: ReadonlyMap<string, string | undefined>,
): readonly SourceFile[] {
  const written = [...texts].flatMap(([path, text]) => (text === undefined ? [] : [{ path, text }]))
  return [...files.filter(({ path }) => !texts.has(path)), ...written]
}

function movedFiles(files: readonly SourceFile[], pathAfter: (path: string) => string): readonly SourceFile[] {
  return files.map(file => {
    const path = pathAfter(file.path)
    return path === file.path ? file : { ...file, path }
  })
}

function editedFiles(files: readonly SourceFile[], edits: readonly TextEdit[]): readonly SourceFile[] {
  const edited = new Set(edits.map(({ at }) => at.file.path))
  return files.map(file => (edited.has(file.path) ? { ...file, text: applyEdits(file, edits) } : file))
}

/** A reader that throws is a fault of Foretell: it costs this one file, and it is said. */
function parseSafely(file: SourceFile, known: BlockCache): ParsedFile {
  try {
    return parseFile(file, known)
  } catch (failure) {
    return { kind: 'unrecognised', file, problems: [], failure }
  }
}

/** Each foretell.yaml with what lies below it; with `--config` that one stands over all. */
function foldersOf(
  files: readonly ParsedFile[],
  config: ParsedForetellYaml | undefined,
  { isolated }: WorkspaceOptions,
): DeclaredFolders {
  if (config) return declaredEverywhere(declarationsOf(config))
  if (isolated) return declaredEverywhere(undeclared)
  const own = files
    .filter((file): file is ParsedForetellYaml => file.kind === 'foretell-yaml')
    .filter(({ file }) => baseName(file.path) === 'foretell.yaml')
    .sort((a, b) => a.file.path.split('/').length - b.file.path.split('/').length)
    .map(declarationsOf)
  const counted: Declared[] = []
  for (const one of own) if (!counted.some(above => isExcludedBy(above, one.file!.path))) counted.push(one)
  return declaredFolders(counted, undeclared)
}

/** Files that no foretell.yaml excludes; those that one names, and those that were named one by one, always. */
function keptFiles(
  files: readonly ParsedFile[],
  declared: DeclaredFolders,
  { neverExcluded, foretellFile }: WorkspaceOptions,
): readonly ParsedFile[] {
  if (declared.all.every(({ exclude }) => exclude.length === 0)) return files
  const named = new Set(declared.all.flatMap(namedFiles))
  return files.filter(({ file: { path } }) => {
    if (path === declared.declaredFor(path).file?.path || neverExcluded?.has(path) || named.has(path)) return true
    return !declared.all.some(one => isExcludedBy(one, path, foretellFile ? '' : undefined))
  })
}

function without<T>(all: readonly T[], some: readonly T[]): readonly T[] {
  const gone = new Set(some)
  return all.filter(one => !gone.has(one))
}

function byPath(findings: readonly Finding[]): ReadonlyMap<string, readonly FindingHere[]> {
  return groupBy(findings.flatMap(placeByPlace), finding => finding.span.file.path)
}
