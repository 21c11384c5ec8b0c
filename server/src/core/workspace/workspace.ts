/**
 * The only mutable object of the core: files go in by `apply`, a snapshot comes out. An edit makes a new SourceFile;
 * all else follows by identity.
 */

import { GenerationalCache } from '../cache/generational-cache.ts'
import { lazy, memoize } from '../cache/memo.ts'
import { groupBy } from '../collections/groups.ts'
import { runToCompletion, type Task } from '../control-flow/in-slices.ts'
import { expandOccurrences, type Finding, type FindingAtOccurrence } from '../findings/finding.ts'
import {
  buildModel,
  createModelCaches,
  forkModelCaches,
  type Model,
  type ModelCaches,
  type VersionOverride,
} from '../model/build-model.ts'
import { buildIsolatedModel } from '../model/isolated-model.ts'
import { listOmittedFiles } from '../model/left-out.ts'
import type { ProjectConfig } from '../model/project-config/declared.ts'
import {
  createProjectConfigIndex,
  createSingleConfigIndex,
  type ProjectConfigIndex,
} from '../model/project-config/declared-folders.ts'
import { createEmptyProjectConfig, getProjectConfig } from '../model/project-config/foretell-yaml.ts'
import { baseName, type SourceFile } from '../source/source-file.ts'
import { applyEdits, type TextEdit } from '../source/text-edit.ts'
import { compareStrings } from '../strings/text-order.ts'
import { isIrrelevantFile, isSchemaCandidate, parseFile } from '../syntax/file-kind.ts'
import type { ParsedFile, ParsedForetellYaml } from '../syntax/parsed-file.ts'
import { parseForetellYaml } from '../syntax/yaml/cassandra-yaml.ts'
import { type BlockCache, createBlockCache } from '../syntax/yaml/known-blocks.ts'
import { isExcludedByConfig, listReferencedPaths } from './declared-file.ts'
import { applyImageScripts } from './files-of-images.ts'
import { ignoreForeignJvmOptions } from './foreign-jvm-options.ts'
import { checkIncrementally, type FullPass } from './judge-edit.ts'
import { applyProvisioningScripts } from './provisioned-files.ts'
import { type CheckedModel, checkModel } from './run-rules.ts'
import type { Snapshot } from './snapshot.ts'
import type { WorkspaceOptions } from './workspace-options.ts'

export interface WorkspaceChange {
  readonly set?: readonly SourceFile[]
  /** Paths. */
  readonly remove?: readonly string[]
  /** Replaces all options. */
  readonly options?: WorkspaceOptions
}

export interface Workspace {
  apply(change: WorkspaceChange): void
  snapshot(): Snapshot
  /** The same snapshot with all of its findings, judged in slices. */
  check(): Task<Snapshot>
  /**
   * What edits since the last time that everything was judged change at once: findings of the edited files and of those
   * beside them, by path. Undefined where an edit may mean more: then only a snapshot tells.
   */
  checkEdits(): ReadonlyMap<string, readonly FindingAtOccurrence[]> | undefined
}

const emptyConfig = createEmptyProjectConfig()

/** `isFrugal`: for a process that stays and shares its machine. It keeps the places of few files. */
export function createWorkspace(initialOptions: WorkspaceOptions = {}, saveMemory = false): Workspace {
  const files = new Map<string, SourceFile>()
  const blocks = createBlockCache(saveMemory ? 8 : 1500)
  const caches: WorkspaceCaches = {
    parse: memoize(file => parseSafely(file, blocks)),
    model: createModelCaches(),
    subjects: new GenerationalCache(),
  }
  let options = initialOptions
  let current: CheckableSnapshot | undefined
  const editTracker = createEditTracker()
  const snapshot = () => {
    current ??= takeSnapshot([...files.values()], options, caches, editTracker.createPassRecorder())
    return current
  }
  return {
    apply(change) {
      for (const path of change.remove ?? []) files.delete(path)
      if (change.options) options = change.options
      for (const file of change.set ?? []) {
        if (isIrrelevantFile(file) && !options.neverExcluded?.has(file.path) && !mayBeTokenFile(file))
          files.delete(file.path)
        else files.set(file.path, file)
      }
      current = undefined
      editTracker.recordChange(change)
    },
    snapshot,
    *check() {
      const target = snapshot()
      yield* target.check()
      // Few of them are asked for again, and they are most of what a large workspace weighs.
      blocks.locatedEntries.clear()
      return target
    },
    checkEdits: () => editTracker.check(caches.parse),
  }
}

/** Source code, SQL or text that mentions no schema. A host need not keep it. */
export function isUnrelatedCandidate(file: SourceFile): boolean {
  return isSchemaCandidate(file.path) && isIrrelevantFile(file)
}

/** foretell.yaml can name a `.txt` file. Hosts drop the ones that it does not name and that hold no schema. */
const mayBeTokenFile = ({ path }: SourceFile): boolean => path.toLowerCase().endsWith('.txt')

/** What was judged last, and what happened since. */
function createEditTracker() {
  let lastPass: FullPass | undefined
  const edited = new Map<string, SourceFile>()
  let changeCount = 0
  return {
    /** For a snapshot of this moment: what it says counts unless something changes before it has judged. */
    createPassRecorder(): (pass: FullPass) => void {
      const initialCount = changeCount
      return pass => {
        if (initialCount !== changeCount) return
        lastPass = pass
        edited.clear()
      }
    },
    recordChange({ set = [], remove = [], options }: WorkspaceChange): void {
      changeCount++
      // Files that come or go may change what any other file is.
      if (options || remove.length > 0 || !set.every(({ path }) => lastPass?.parsed.has(path))) lastPass = undefined
      for (const file of set) edited.set(file.path, file)
    },
    check(parse: WorkspaceCaches['parse']): ReadonlyMap<string, readonly FindingAtOccurrence[]> | undefined {
      if (!lastPass) return undefined
      const { parsed } = lastPass
      return checkIncrementally(
        lastPass,
        [...edited.values()].map(file => ({ before: parsed.get(file.path)!, after: parse(file) })),
      )
    },
  }
}

/** A snapshot whose findings can be worked out in slices, before somebody reads them. */
interface CheckableSnapshot extends Snapshot {
  check(): Task<void>
}

interface WorkspaceCaches {
  readonly parse: (file: SourceFile) => ParsedFile
  readonly model: ModelCaches
  readonly subjects: GenerationalCache
}

function createVersionOverride({
  versionOverride,
  folderVersionOverrides = new Map(),
}: WorkspaceOptions): VersionOverride {
  return path => {
    for (const [folder, version] of folderVersionOverrides) if (path.startsWith(folder)) return version
    return versionOverride
  }
}

function takeSnapshot(
  files: readonly SourceFile[],
  options: WorkspaceOptions,
  caches: WorkspaceCaches,
  onChecked: (pass: FullPass) => void,
): CheckableSnapshot {
  const sorted = [...files].sort((a, b) => compareStrings(a.path, b.path))
  const parsed = sorted.map(caches.parse)
  const config = options.configFile && parseForetellYaml(options.configFile)
  const configs = buildConfigIndex(parsed, config, options)
  const included = dropExcludedFiles(parsed, configs, options)
  const workspaceFiles = options.isolated ? included : applyFileContext(included)
  const checkedFiles = config ? [...workspaceFiles, config] : workspaceFiles
  const model: Model = options.isolated
    ? buildIsolatedModel(checkedFiles, configs.getConfig(''), createVersionOverride(options))
    : buildModel(checkedFiles, configs, createVersionOverride(options), caches.model)
  let checked: CheckedModel | undefined
  const getFindingsByPath = lazy(() => groupFindingsByPath(getChecked().findings))
  const getFileFindings = (path: string) => getFindingsByPath().get(path) ?? []
  const filesByPath = new Map(workspaceFiles.map(parsed => [parsed.file.path, parsed]))
  function* check(): Task<CheckedModel> {
    if (checked) return checked
    checked = yield* checkModel(model, checkedFiles, options, caches.subjects)
    yield 'sorting findings by file'
    getFindingsByPath()
    onChecked({ model, checked, parsed: filesByPath, options, getFileFindings })
    return checked
  }
  // Rules cost most of the time, and who asks only what a loss does never reads them.
  const getChecked = () => checked ?? runToCompletion(check())
  const getOmitted = lazy(() => listOmittedFiles(model, workspaceFiles, subtract(parsed, included)))
  const getAllFilesByPath = lazy(
    () => new Map([...workspaceFiles, ...model.renderedFiles].map(parsedFile => [parsedFile.file.path, parsedFile])),
  )
  return {
    parsed: filesByPath,
    clusters: model.clusters,
    nodes: model.nodes,
    templates: model.templates,
    get omitted() {
      return getOmitted()
    },
    keyspaces: model.keyspaces,
    unassignedKeyspaces: model.unassignedKeyspaces,
    reportingClusters: model.reportingClusters,
    meshes: model.meshes,
    configs: model.configs,
    deployments: model.deployments,
    renderedFiles: model.renderedFiles,
    findFile: path => getAllFilesByPath().get(path),
    getFallbackVersion: model.getFallbackVersion,
    get findings() {
      return getChecked().findings
    },
    get suppressed() {
      return getChecked().suppressed
    },
    get failedRules() {
      return getChecked().failedRules
    },
    get failedFixes() {
      return [...getChecked().names.failedFixes]
    },
    getFileFindings,
    *withEdits(edits) {
      const after = takeForkedSnapshot(files, editFiles(files, edits), options, caches)
      yield* after.check()
      return after
    },
    withTexts: texts => takeForkedSnapshot(files, replaceTexts(files, texts), options, caches),
    withPaths: mapPath => takeForkedSnapshot(files, moveFiles(files, mapPath), options, caches),
    *check() {
      yield* check()
    },
  }
}

/** Revises files whose meaning depends on the files around them. */
function applyFileContext(files: readonly ParsedFile[]): readonly ParsedFile[] {
  return applyImageScripts(applyProvisioningScripts(ignoreForeignJvmOptions(files)))
}

/** Of files that are not there: what is remembered of the others is used, and stays as it is. */
function takeForkedSnapshot(
  before: readonly SourceFile[],
  files: readonly SourceFile[],
  options: WorkspaceOptions,
  caches: WorkspaceCaches,
): CheckableSnapshot {
  const existing = new Set(before)
  const changed = new Set(files.flatMap(file => (existing.has(file) ? [] : file.path)))
  const fork = { ...caches, model: forkModelCaches(caches.model, changed), subjects: caches.subjects.fork() }
  return takeSnapshot(files, options, fork, () => undefined)
}

function replaceTexts(
  files: readonly SourceFile[],
  texts: ReadonlyMap<string, string | undefined>,
): readonly SourceFile[] {
  const replacements = [...texts].flatMap(([path, text]) => (text === undefined ? [] : [{ path, text }]))
  return [...files.filter(({ path }) => !texts.has(path)), ...replacements]
}

function moveFiles(files: readonly SourceFile[], mapPath: (path: string) => string): readonly SourceFile[] {
  return files.map(file => {
    const path = mapPath(file.path)
    return path === file.path ? file : { ...file, path }
  })
}

function editFiles(files: readonly SourceFile[], edits: readonly TextEdit[]): readonly SourceFile[] {
  const edited = new Set(edits.map(({ span }) => span.file.path))
  return files.map(file => (edited.has(file.path) ? { ...file, text: applyEdits(file, edits) } : file))
}

/** A reader that throws is a fault of Foretell: it costs this one file, and it is said. */
function parseSafely(file: SourceFile, blockCache: BlockCache): ParsedFile {
  try {
    return parseFile(file, blockCache)
  } catch (error) {
    return { kind: 'unrecognised', file, problems: [], error }
  }
}

/** Each foretell.yaml with what lies below it; with `--config` that one stands over all. */
function buildConfigIndex(
  files: readonly ParsedFile[],
  config: ParsedForetellYaml | undefined,
  { isolated }: WorkspaceOptions,
): ProjectConfigIndex {
  if (config) return createSingleConfigIndex(getProjectConfig(config))
  if (isolated) return createSingleConfigIndex(emptyConfig)
  const candidates = files
    .filter((file): file is ParsedForetellYaml => file.kind === 'foretell-yaml')
    .filter(({ file }) => baseName(file.path) === 'foretell.yaml')
    .sort((a, b) => a.file.path.split('/').length - b.file.path.split('/').length)
    .map(getProjectConfig)
  const effective: ProjectConfig[] = []
  for (const candidate of candidates)
    if (!effective.some(ancestor => isExcludedByConfig(ancestor, candidate.file!.path))) effective.push(candidate)
  return createProjectConfigIndex(effective, emptyConfig)
}

/** Files that no foretell.yaml excludes; those that one names, and those that were named one by one, always. */
function dropExcludedFiles(
  files: readonly ParsedFile[],
  configs: ProjectConfigIndex,
  { neverExcluded, configFile }: WorkspaceOptions,
): readonly ParsedFile[] {
  if (configs.all.every(({ exclude }) => exclude.length === 0)) return files
  const referenced = new Set(configs.all.flatMap(listReferencedPaths))
  return files.filter(({ file: { path } }) => {
    if (path === configs.getConfig(path).file?.path || neverExcluded?.has(path) || referenced.has(path)) return true
    return !configs.all.some(config => isExcludedByConfig(config, path, configFile ? '' : undefined))
  })
}

function subtract<T>(items: readonly T[], removed: readonly T[]): readonly T[] {
  const removedSet = new Set(removed)
  return items.filter(item => !removedSet.has(item))
}

function groupFindingsByPath(findings: readonly Finding[]): ReadonlyMap<string, readonly FindingAtOccurrence[]> {
  return groupBy(findings.flatMap(expandOccurrences), finding => finding.span.file.path)
}
