/**
 * Groups the files that describe the same host into node drafts. The evidence, in order: foretell.yaml, the folder,
 * names in the path, and addresses.
 */

import { memoizeByKey } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { findImageJava } from '../../deployments/image/image-name.ts'
import { matchConfigGlobPattern, matchesAnyPathPattern, parsePathPattern } from '../../project-config/path-pattern.ts'
import type { NodeConfig, ProjectConfig } from '../../project-config/project-config.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { dirName, getCommonFolder, isInFolder, joinPath } from '../../source/source-file.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import type { ParsedCassandraYaml, ParsedFile } from '../../syntax/parsed-file.ts'
import { assignCompanionFiles } from './companion-owners.ts'
import { type HostContext, listHostDrafts, markPlaces } from './host-drafts.ts'
import {
  addCompanionFile,
  type CompanionFile,
  createDraft,
  emptyNodeConfig,
  getHostFolder,
  getNodeDraftPath,
  isCompanionFile,
  type NodeDraft,
} from './node-draft.ts'
import { resolveRingTokenFilePath } from './node-tokens.ts'

/** The state of assigning the files of a workspace to nodes. */
interface GatherContext extends HostContext {
  readonly files: readonly ParsedFile[]
  readonly companions: readonly CompanionFile[]
  /** The files that foretell.yaml has assigned to a node. */
  readonly claimed: Set<ParsedFile>
}

/**
 * Returns the node drafts in path order, including those of deployments, and the WireGuard and other files that belong
 * to no node. The names of the drafts are not yet unique.
 */
export function gatherNodes(
  files: readonly ParsedFile[],
  project: HostContext,
  deployed: readonly NodeDraft[],
): { readonly drafts: NodeDraft[]; readonly unowned: readonly CompanionFile[] } {
  const companions = files.filter(isCompanionFile)
  const context: GatherContext = { ...project, files, companions, claimed: new Set() }
  const configured = [...createConfiguredDrafts(context), ...createLayoutDrafts(context)]
  const unclaimed = files.filter(file => !context.claimed.has(file))
  const hosts = listHostDrafts(unclaimed, context, [...configured, ...deployed])
  for (const { rackdc } of hosts) if (rackdc) context.claimed.add(rackdc)
  const drafts = [...configured, ...hosts]
  const unowned = assignByLocation(drafts, context)
  markPlaces(
    hosts.filter(({ role, ownPath }) => role === 'node' && !ownPath),
    context.listDatacenters,
  )
  drafts.push(...deployed)
  completeDrafts(drafts, context)
  drafts.sort((a, b) => compareAscending(getNodeDraftPath(a), getNodeDraftPath(b)))
  return { drafts, unowned }
}

/**
 * Assigns the remaining companion files by location. Test resources are never assigned to a node outside the test
 * resources.
 */
function assignByLocation(drafts: readonly NodeDraft[], context: GatherContext): CompanionFile[] {
  const isTest = ({ file }: CompanionFile) => context.getPurpose(file.path) === 'fixture'
  const companions = listUnclaimedCompanions(context)
  const testDrafts = drafts.filter(draft => draft.role === 'test')
  const root = getCommonFolder(context.files.map(({ file }) => file.path))
  assignCompanionFiles(testDrafts, companions.filter(isTest), root, context)
  return assignCompanionFiles(
    drafts.filter(draft => draft.role !== 'test'),
    companions.filter(companion => !isTest(companion)),
    root,
    context,
  )
}

/** Yields the nodes whose files are listed in foretell.yaml. */
function* createConfiguredDrafts({ files, config, claimed }: GatherContext): Iterable<NodeDraft> {
  const configFolder = getConfigFolder(config)
  for (const [name, nodeConfig] of config.nodes) {
    const nodeFiles = nodeConfig.files
      ? files.filter(file => matchesAnyPathPattern(file.file.path, nodeConfig.files!, configFolder))
      : []
    if (nodeFiles.length > 0) yield createDraftFromFiles(name, nodeFiles, claimed, nodeConfig)
  }
}

/** Returns the folder that paths in foretell.yaml are relative to. */
function getConfigFolder({ file }: ProjectConfig): string {
  return file ? dirName(file.path) : ''
}

/** Yields the nodes that the `layout` patterns of foretell.yaml find in paths. */
function* createLayoutDrafts(context: GatherContext): Iterable<NodeDraft> {
  const { config, claimed } = context
  for (const pattern of config.layout)
    for (const { name, files } of groupFilesByNode(pattern, context))
      if (files.some(file => file.kind === 'cassandra-yaml'))
        yield createDraftFromFiles(name, files, claimed, config.nodes.get(name) ?? emptyNodeConfig)
}

function groupFilesByNode(
  pattern: string,
  { files, config, claimed }: GatherContext,
): Iterable<{ readonly name: string; readonly files: readonly ParsedFile[] }> {
  const configFolder = getConfigFolder(config)
  const parsed = parsePathPattern(pattern)
  const byNode = new Map<string, { readonly name: string; readonly files: ParsedFile[] }>()
  for (const file of files) {
    if (claimed.has(file) || !isInFolder(file.file.path, configFolder)) continue
    const relative = configFolder === '' ? file.file.path : file.file.path.slice(configFolder.length + 1)
    const names = matchConfigGlobPattern(parsed, relative)
    const name = names?.get('node')
    if (!name) continue
    const key = `${names?.get('datacenter') ?? ''}/${name}`
    const group = byNode.get(key)
    if (group) group.files.push(file)
    else byNode.set(key, { name, files: [file] })
  }
  return byNode.values()
}

function listUnclaimedCompanions({ companions, claimed }: GatherContext): readonly CompanionFile[] {
  return companions.filter(companion => !claimed.has(companion))
}

/**
 * Adds a default Java version to a node's config. Memoized, because a new object would cause every node to be checked
 * again after every edit.
 */
const withJava = memoizeByKey(
  (nodeConfig: NodeConfig, java: string): NodeConfig => ({ java: Number(java), ...nodeConfig }),
)

/** Adds the data that is resolved once every node has its files: token files and the Java version. */
export function completeDrafts(
  drafts: readonly NodeDraft[],
  { files, config }: Pick<GatherContext, 'files' | 'config'>,
): void {
  const byPath = new Map(config.nodes.size > 0 ? files.map(({ file }) => [file.path, file] as const) : [])
  for (const draft of drafts) {
    const { tokens } = draft.config
    if (tokens !== undefined) draft.tokenFile = byPath.get(resolveRingTokenFilePath(config, tokens))
    const java = config.java ?? findImageJava(draft.deployed?.container?.image)
    if (java !== undefined) draft.config = withJava(draft.config, `${java}`)
  }
}

function createDraftFromFiles(
  name: string,
  files: readonly ParsedFile[],
  claimed: Set<ParsedFile>,
  nodeConfig: NodeConfig,
): NodeDraft {
  const yaml = files.find((file): file is ParsedCassandraYaml => file.kind === 'cassandra-yaml')
  const hostFolder = getHostFolder((yaml ?? files[0]!).file.path)
  const draft = createDraft({ name, hostFolder, yaml, config: nodeConfig })
  for (const file of files) {
    if (isCompanionFile(file)) addCompanionFile(draft, file)
    claimed.add(file)
  }
  return draft
}

/**
 * Returns the path whose suffix distinguishes a node from others with the same name. For a deployed node, this is the
 * folder of the declaring file followed by the node's name.
 */
function getQualifyingPath(draft: NodeDraft, by: 'folder' | 'overlay' | 'file'): string {
  if (!draft.deployed) return draft.hostFolder === '' ? getNodeDraftPath(draft) : draft.hostFolder
  const { path } = resolveOrigin(draft.deployed.span).file
  const overlay = by === 'overlay' ? draft.deployment?.overlayPaths[0] : undefined
  return joinPath(by === 'file' ? path : dirName(overlay ?? path), draft.deployed.name)
}

/** Makes names unique with the shortest path suffix that distinguishes them, such as `prod/db1` and `staging/db1`. */
export function disambiguateNodeNames(drafts: readonly NodeDraft[]): void {
  const byName = new Map<string, NodeDraft[]>()
  for (const draft of drafts) addToGroup(byName, draft.name, draft)
  for (const [name, namesakes] of byName) {
    if (namesakes.length < 2) continue
    const [byFolder, byFile, byOverlay] = (['folder', 'file', 'overlay'] as const).map(by =>
      namesakes.map(draft => getQualifyingPath(draft, by)),
    )
    const qualify = (paths: readonly string[]) =>
      areDistinct(paths)
        ? shortenPaths(paths)
        : paths.map((path, i) => `${path || name} (${getNodeDraftPath(namesakes[i]!)})`)
    const paths = [byFolder!, byFile!, byOverlay!].find(areDistinct) ?? byFile!
    const names = qualify(paths)
    const formerNames = paths === byOverlay ? qualify(byFile!) : []
    for (const [i, draft] of namesakes.entries()) {
      draft.name = names[i]!
      if (draft.deployed) draft.formerName = formerNames[i]
    }
  }
}

const areDistinct = (names: readonly string[]): boolean => new Set(names).size === names.length

/** Cuts distinct paths to the fewest last segments that keep them distinct, but at least two. */
function shortenPaths(paths: readonly string[]): readonly string[] {
  const segments = paths.map(path => path.split('/'))
  for (let depth = 2; ; depth++) {
    const suffixes = segments.map(parts => parts.slice(-depth).join('/'))
    if (areDistinct(suffixes)) return suffixes
  }
}
