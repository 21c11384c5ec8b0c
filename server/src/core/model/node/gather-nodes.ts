/**
 * Groups the files that describe the same host into node drafts. The evidence, in order: foretell.yaml, the folder,
 * names in the path, and addresses.
 */

import { memoizeByKey } from '../../cache/memoize.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { baseName, dirName, getCommonFolder, isInFolder, joinPath } from '../../source/source-file.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import { takeSuffixWhile } from '../../strings/trim.ts'
import type { ParsedCassandraYaml, ParsedFile } from '../../syntax/parsed-file.ts'
import type { ParsedSnitchProperties } from '../../syntax/properties/properties.ts'
import type { Project } from '../joins/file-purpose.ts'
import { matchConfigGlobPattern, matchesAnyPathPattern, parsePathPattern } from '../project-config/path-pattern.ts'
import type { NodeConfig, ProjectConfig } from '../project-config/project-config.ts'
import { assignCompanionFiles } from './companion-owners.ts'
import {
  addCompanionFile,
  type CompanionFile,
  findHostInFileName,
  getHostFolder,
  isCompanionFile,
  type NodeDraft,
} from './node-draft.ts'
import type { NodeConfigRole } from './node-role.ts'
import { resolveRingTokenFilePath } from './node-tokens.ts'

const emptyNodeConfig: NodeConfig = {}

/** The state of assigning the files of a workspace to nodes. */
interface GatherContext extends Project {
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
  { config, getPurpose }: Project,
  deployed: readonly NodeDraft[],
): { readonly drafts: NodeDraft[]; readonly unowned: readonly CompanionFile[] } {
  const companions = files.filter(isCompanionFile)
  const context: GatherContext = { files, companions, config, getPurpose, claimed: new Set() }
  const drafts = [...createConfiguredDrafts(context), ...createLayoutDrafts(context), ...createUnclaimedDrafts(context)]
  const unowned = assignByLocation(drafts, context)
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
  assignCompanionFiles(testDrafts, companions.filter(isTest), root)
  return assignCompanionFiles(
    drafts.filter(draft => draft.role !== 'test'),
    companions.filter(companion => !isTest(companion)),
    root,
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

/**
 * Creates drafts for the files that foretell.yaml does not assign. Each cassandra.yaml is one node, or one for each
 * host that shares it.
 */
function createUnclaimedDrafts(context: GatherContext): readonly NodeDraft[] {
  const { files, claimed } = context
  const yamls = files.filter((file): file is ParsedCassandraYaml => file.kind === 'cassandra-yaml')
  const unclaimed = yamls.filter(yaml => !claimed.has(yaml))
  const yamlFolders = new Map<string, number>()
  for (const yaml of unclaimed) {
    if (yaml.isFragment) continue
    const folder = dirName(yaml.file.path)
    yamlFolders.set(folder, (yamlFolders.get(folder) ?? 0) + 1)
  }
  const hostFolders = findHostFolders(listUnclaimedCompanions(context), yamlFolders)
  const numbered = groupNumberedRackdcFiles(context)
  return unclaimed.flatMap(yaml => {
    const folder = dirName(yaml.file.path)
    const rackdcFiles = (!yaml.template && yamlFolders.get(folder) === 1 && numbered.get(folder)) || []
    return rackdcFiles.length > 1
      ? rackdcFiles.map(rackdc => createNumberedDraft(yaml, rackdc, context))
      : createYamlDrafts(yaml, yamlFolders, hostFolders, context)
  })
}

/**
 * Groups files such as `cassandra-rackdc.properties.1` and `.2` by folder. A cassandra.yaml next to them is deployed to
 * that many hosts, or racks of hosts.
 */
function groupNumberedRackdcFiles(context: GatherContext): ReadonlyMap<string, readonly ParsedSnitchProperties[]> {
  const byFolder = new Map<string, ParsedSnitchProperties[]>()
  for (const companion of listUnclaimedCompanions(context)) {
    if (companion.kind !== 'rackdc' || !/\.\d+$/.test(companion.file.path)) continue
    const folder = dirName(companion.file.path)
    addToGroup(byFolder, folder, companion)
  }
  return byFolder
}

function createNumberedDraft(
  yaml: ParsedCassandraYaml,
  rackdc: ParsedSnitchProperties,
  { config, claimed }: GatherContext,
): NodeDraft {
  const hostFolder = getHostFolder(yaml.file.path)
  const name = `${baseName(hostFolder) || 'node'}-${takeSuffixWhile(rackdc.file.path, char => /\d/.test(char))}`
  const nodeConfig = config.nodes.get(name) ?? emptyNodeConfig
  const draft = createDraft({ name, hostFolder, yaml, yamlIsShared: true, role: 'node', config: nodeConfig })
  claimed.add(rackdc)
  draft.rackdc = rackdc
  return draft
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

/** Adds the data that is resolved once every node has its files: token files and the project-wide Java version. */
function completeDrafts(drafts: readonly NodeDraft[], { files, config }: GatherContext): void {
  const byPath = new Map(config.nodes.size > 0 ? files.map(({ file }) => [file.path, file] as const) : [])
  for (const draft of drafts) {
    const { tokens } = draft.config
    if (tokens !== undefined) draft.tokenFile = byPath.get(resolveRingTokenFilePath(config, tokens))
    if (config.java !== undefined) draft.config = withJava(draft.config, `${config.java}`)
  }
}

/**
 * Returns the path that a draft is sorted by: its own rackdc file if several hosts share its cassandra.yaml, or else
 * that cassandra.yaml.
 */
export function getNodeDraftPath(draft: NodeDraft): string {
  return (
    (draft.yamlIsShared ? draft.rackdc?.file.path : undefined) ??
    draft.yaml?.file.path ??
    draft.wireguard[0]?.file.path ??
    draft.hostFolder
  )
}

function createDraftFromFiles(
  name: string,
  files: readonly ParsedFile[],
  claimed: Set<ParsedFile>,
  nodeConfig: NodeConfig,
): NodeDraft {
  const yaml = files.find((file): file is ParsedCassandraYaml => file.kind === 'cassandra-yaml')
  const hostFolder = getHostFolder((yaml ?? files[0]!).file.path)
  const draft = createDraft({ name, hostFolder, yaml, yamlIsShared: false, role: 'node', config: nodeConfig })
  for (const file of files) {
    if (isCompanionFile(file)) addCompanionFile(draft, file)
    claimed.add(file)
  }
  return draft
}

type DraftInit = Pick<NodeDraft, 'name' | 'hostFolder' | 'yaml' | 'yamlIsShared' | 'role' | 'config'>

/** Creates a draft without companion files, which are assigned later. */
export function createDraft({ name, hostFolder, yaml, yamlIsShared, role, config }: DraftInit): NodeDraft {
  return {
    name,
    hostFolder,
    role,
    yaml,
    yamlIsShared,
    rackdc: undefined,
    topology: undefined,
    jvmOptions: [],
    environmentScript: undefined,
    wireguard: [],
    deployed: undefined,
    deployment: undefined,
    tokenFile: undefined,
    config,
  }
}

/**
 * Maps the folder of each cassandra.yaml to the folders below it that have a rackdc file and no nearer cassandra.yaml.
 */
function findHostFolders(
  companions: readonly CompanionFile[],
  yamlFolders: ReadonlyMap<string, number>,
): ReadonlyMap<string, readonly string[]> {
  const hosts = new Map<string, string[]>()
  for (const companion of companions) {
    if (companion.kind !== 'rackdc' || companion.template) continue
    const folder = dirName(companion.file.path)
    for (let ancestor = folder; ; ancestor = dirName(ancestor)) {
      if (yamlFolders.has(ancestor)) {
        if (ancestor !== folder) addToGroup(hosts, ancestor, folder)
        break
      }
      if (ancestor === '') break
    }
  }
  return hosts
}

function createYamlDrafts(
  yaml: ParsedCassandraYaml,
  yamlFolders: ReadonlyMap<string, number>,
  hostFolders: ReadonlyMap<string, readonly string[]>,
  { config, getPurpose }: GatherContext,
): NodeDraft[] {
  const isFixture = getPurpose(yaml.file.path) === 'fixture'
  const folder = dirName(yaml.file.path)
  const hostFolder = getHostFolder(yaml.file.path)
  const isAlone = !yaml.isFragment && yamlFolders.get(folder) === 1
  const hosts = hostFolders.get(folder) ?? []
  if (isAlone && !yaml.template && hosts.length >= 2 && !isFixture)
    return hosts.map(host => {
      const namedFolder = getHostFolder(`${host}/`)
      const name = baseName(namedFolder)
      const nodeConfig = config.nodes.get(name) ?? emptyNodeConfig
      return createDraft({ name, hostFolder: host, yaml, yamlIsShared: true, role: 'node', config: nodeConfig })
    })
  const nameInFile = findHostInFileName(yaml.file.path)
  // ds-collector names the folder of a host `HOST_artifacts_DATE`.
  const folderName = baseName(hostFolder).replace(/_artifacts_\d[\d_]{7,40}$/, '')
  const name = (isAlone ? folderName : nameInFile) || nameInFile || ''
  const nodeConfig = config.nodes.get(name) ?? emptyNodeConfig
  const role = isFixture ? 'test' : classifyYaml(yaml, isAlone)
  return [createDraft({ name, hostFolder, yaml, yamlIsShared: false, role, config: nodeConfig })]
}

/**
 * Determines the role of a file by itself. Whether it is the base of other files is decided later, by comparing them.
 */
function classifyYaml(yaml: ParsedCassandraYaml, isAlone: boolean): NodeConfigRole {
  if (yaml.isFragment) return 'fragment'
  if (yaml.template || yaml.provisioning) return 'template'
  return /_latest\.ya?ml$/i.test(yaml.file.path) && !isAlone ? 'alternative' : 'node'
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
      draft.formerName = formerNames[i]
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
