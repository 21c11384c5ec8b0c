/** Which files describe the same host: by foretell.yaml, then the folder, then names in the path, then addresses. */

import { memoByKey } from '../../cache/memo.ts'
import { addTo } from '../../collections/groups.ts'
import { writtenAt } from '../../source/rendered-file.ts'
import { baseName, commonFolder, folderOf, isInFolder, joinPath } from '../../source/source-file.ts'
import { endingOf } from '../../strings/text-ends.ts'
import type { ParsedCassandraYaml, ParsedFile } from '../../syntax/parsed-file.ts'
import type { ParsedProperties } from '../../syntax/properties/properties.ts'
import type { Declared, DeclaredNode } from '../project-config/declared.ts'
import { matchesPattern, namesInPath, parsePathPattern } from '../project-config/path-pattern.ts'
import { giveFile, homeOf, hostInFileName, isSideFile, type NodeDraft, type SideFile } from './node-draft.ts'
import { tokenFilePath } from './node-tokens.ts'
import { isTestResource, type Standing } from './standing.ts'

const nothingDeclared: DeclaredNode = {}

/** The files of a workspace while they are given to nodes. */
interface Gathering {
  readonly files: readonly ParsedFile[]
  readonly sides: readonly SideFile[]
  readonly declared: Declared
  /** Files that belong to a node by what foretell.yaml says. */
  readonly claimed: Set<ParsedFile>
}

/**
 * Nodes with their files, those of deployments among them, in path order, and the WireGuard and other files that belong
 * to none. Names are not yet distinct.
 */
export function gatherNodes(
  files: readonly ParsedFile[],
  declared: Declared,
  deployed: readonly NodeDraft[],
): { readonly drafts: NodeDraft[]; readonly unowned: readonly SideFile[] } {
  const gathering: Gathering = { files, sides: files.filter(isSideFile), declared, claimed: new Set() }
  const drafts = [...draftsOfDeclared(gathering), ...draftsOfLayout(gathering), ...draftsOfYamls(gathering)]
  const unowned = giveByPlace(drafts, gathering)
  drafts.push(...deployed)
  completeDrafts(drafts, gathering)
  drafts.sort((a, b) => comparePaths(pathOf(a), pathOf(b)))
  return { drafts, unowned }
}

/** What lies among test resources belongs to nothing outside of them. */
function giveByPlace(drafts: readonly NodeDraft[], gathering: Gathering): SideFile[] {
  const base = baseOf(gathering.declared)
  const isTest = (side: SideFile) => isTestResource(side.file.path, base)
  const sides = unclaimedSides(gathering)
  const tests = drafts.filter(draft => draft.standing === 'test')
  const top = commonFolder(gathering.files.map(({ file }) => file.path))
  giveSideFiles(tests, sides.filter(isTest), top)
  return giveSideFiles(
    drafts.filter(draft => draft.standing !== 'test'),
    sides.filter(side => !isTest(side)),
    top,
  )
}

/** Nodes whose files foretell.yaml names. */
function* draftsOfDeclared({ files, declared, claimed }: Gathering): Iterable<NodeDraft> {
  const base = baseOf(declared)
  for (const [name, node] of declared.nodes) {
    const mine = node.files ? files.filter(file => matchesPattern(file.file.path, node.files!, base)) : []
    if (mine.length > 0) yield draftOfFiles(name, mine, claimed, node)
  }
}

/** The folder that paths of foretell.yaml start from. */
function baseOf({ file }: Declared): string {
  return file ? folderOf(file.path) : ''
}

/** Nodes that a layout of foretell.yaml finds in paths. */
function* draftsOfLayout(gathering: Gathering): Iterable<NodeDraft> {
  const { declared, claimed } = gathering
  for (const pattern of declared.layout)
    for (const { name, files } of filesByNode(pattern, gathering))
      if (files.some(file => file.kind === 'cassandra-yaml'))
        yield draftOfFiles(name, files, claimed, declared.nodes.get(name) ?? nothingDeclared)
}

function filesByNode(
  pattern: string,
  { files, declared, claimed }: Gathering,
): Iterable<{ readonly name: string; readonly files: readonly ParsedFile[] }> {
  const base = baseOf(declared)
  const parsed = parsePathPattern(pattern)
  const byNode = new Map<string, { readonly name: string; readonly files: ParsedFile[] }>()
  for (const file of files) {
    if (claimed.has(file) || !isInFolder(file.file.path, base)) continue
    const relative = base === '' ? file.file.path : file.file.path.slice(base.length + 1)
    const names = namesInPath(parsed, relative)
    const name = names?.get('node')
    if (!name) continue
    const key = `${names?.get('datacenter') ?? ''}/${name}`
    const there = byNode.get(key)
    if (there) there.files.push(file)
    else byNode.set(key, { name, files: [file] })
  }
  return byNode.values()
}

/** Nodes of the files that foretell.yaml says nothing of: each cassandra.yaml is one, or the hosts that share it. */
function draftsOfYamls(gathering: Gathering): readonly NodeDraft[] {
  const { files, declared, claimed } = gathering
  const yamls = files.filter((file): file is ParsedCassandraYaml => file.kind === 'cassandra-yaml')
  const free = yamls.filter(yaml => !claimed.has(yaml))
  const yamlFolders = new Map<string, number>()
  for (const yaml of free) {
    if (yaml.isFragment) continue
    const folder = folderOf(yaml.file.path)
    yamlFolders.set(folder, (yamlFolders.get(folder) ?? 0) + 1)
  }
  const hostFolders = foldersOfHosts(unclaimedSides(gathering), yamlFolders)
  const numbered = numberedPlaces(gathering)
  return free.flatMap(yaml => {
    const folder = folderOf(yaml.file.path)
    const places = (!yaml.template && yamlFolders.get(folder) === 1 && numbered.get(folder)) || []
    return places.length > 1
      ? places.map(place => draftOfPlace(yaml, place, gathering))
      : draftsOfYaml(yaml, yamlFolders, hostFolders, declared)
  })
}

/** `cassandra-rackdc.properties.1`, `.2` … beside a cassandra.yaml: it goes to as many hosts, or racks of them. */
function numberedPlaces(gathering: Gathering): ReadonlyMap<string, readonly ParsedProperties[]> {
  const byFolder = new Map<string, ParsedProperties[]>()
  for (const side of unclaimedSides(gathering)) {
    if (side.kind !== 'rackdc' || !/\.\d+$/.test(side.file.path)) continue
    const folder = folderOf(side.file.path)
    addTo(byFolder, folder, side)
  }
  return byFolder
}

function draftOfPlace(yaml: ParsedCassandraYaml, place: ParsedProperties, { declared, claimed }: Gathering): NodeDraft {
  const home = homeOf(yaml.file.path)
  const name = `${baseName(home) || 'node'}-${endingOf(place.file.path, sign => /\d/.test(sign))}`
  const node = declared.nodes.get(name) ?? nothingDeclared
  const draft = newDraft({ name, home, yaml, yamlIsShared: true, standing: 'node', declared: node })
  claimed.add(place)
  draft.rackdc = place
  return draft
}

function unclaimedSides({ sides, claimed }: Gathering): readonly SideFile[] {
  return sides.filter(side => !claimed.has(side))
}

/** The same object each time: else every node would be judged anew after every edit. */
const withJava = memoByKey((node: DeclaredNode, java: string): DeclaredNode => ({ java: Number(java), ...node }))

/** What is found when every node has its own files: token files, the Java that is declared for all. */
function completeDrafts(drafts: readonly NodeDraft[], { files, declared }: Gathering): void {
  const byPath = new Map(declared.nodes.size > 0 ? files.map(({ file }) => [file.path, file] as const) : [])
  for (const draft of drafts) {
    const { tokens } = draft.declared
    if (tokens !== undefined) draft.tokenFile = byPath.get(tokenFilePath(declared, tokens))
    if (declared.java !== undefined) draft.declared = withJava(draft.declared, `${declared.java}`)
  }
}

/** Where a draft sorts: its own home for one of several hosts of a shared file, else its yaml. */
export function pathOf(draft: NodeDraft): string {
  return (
    (draft.yamlIsShared ? draft.rackdc?.file.path : undefined) ??
    draft.yaml?.file.path ??
    draft.wireguard[0]?.file.path ??
    draft.home
  )
}

export function comparePaths(a: string, b: string): number {
  if (a === b) return 0
  return a < b ? -1 : 1
}

function draftOfFiles(
  name: string,
  files: readonly ParsedFile[],
  claimed: Set<ParsedFile>,
  node: DeclaredNode,
): NodeDraft {
  const yaml = files.find((file): file is ParsedCassandraYaml => file.kind === 'cassandra-yaml')
  const home = homeOf((yaml ?? files[0]!).file.path)
  const draft = newDraft({ name, home, yaml, yamlIsShared: false, standing: 'node', declared: node })
  for (const file of files) {
    if (isSideFile(file)) giveFile(draft, file)
    claimed.add(file)
  }
  return draft
}

type DraftStart = Pick<NodeDraft, 'name' | 'home' | 'yaml' | 'yamlIsShared' | 'standing' | 'declared'>

/** Without the files beside its cassandra.yaml, which are given to it later. */
function newDraft({ name, home, yaml, yamlIsShared, standing, declared }: DraftStart): NodeDraft {
  return {
    name,
    home,
    standing,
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
    declared,
  }
}

/** Folder of a cassandra.yaml → the folders below it that hold a rackdc file and no nearer cassandra.yaml. */
function foldersOfHosts(
  sides: readonly SideFile[],
  yamlFolders: ReadonlyMap<string, number>,
): ReadonlyMap<string, readonly string[]> {
  const hosts = new Map<string, string[]>()
  for (const side of sides) {
    if (side.kind !== 'rackdc' || side.template) continue
    const folder = folderOf(side.file.path)
    for (let above = folder; ; above = folderOf(above)) {
      if (yamlFolders.has(above)) {
        if (above !== folder) addTo(hosts, above, folder)
        break
      }
      if (above === '') break
    }
  }
  return hosts
}

function draftsOfYaml(
  yaml: ParsedCassandraYaml,
  yamlFolders: ReadonlyMap<string, number>,
  hostFolders: ReadonlyMap<string, readonly string[]>,
  declared: Declared,
): NodeDraft[] {
  const folder = folderOf(yaml.file.path)
  const home = homeOf(yaml.file.path)
  const alone = !yaml.isFragment && yamlFolders.get(folder) === 1
  const hosts = hostFolders.get(folder) ?? []
  if (alone && !yaml.template && hosts.length >= 2 && !isTestResource(yaml.file.path, baseOf(declared)))
    return hosts.map(host => {
      const hostHome = homeOf(`${host}/`)
      const name = baseName(hostHome)
      const node = declared.nodes.get(name) ?? nothingDeclared
      return newDraft({ name, home: host, yaml, yamlIsShared: true, standing: 'node', declared: node })
    })
  const inFileName = hostInFileName(yaml.file.path)
  const name = (alone ? baseName(home) : inFileName) || inFileName || ''
  const node = declared.nodes.get(name) ?? nothingDeclared
  const standing = standingOf(yaml, alone, baseOf(declared))
  return [newDraft({ name, home, yaml, yamlIsShared: false, standing, declared: node })]
}

/** What a file is by itself; whether it is a base of others, only those tell. */
function standingOf(yaml: ParsedCassandraYaml, alone: boolean, base: string): Standing {
  if (isTestResource(yaml.file.path, base)) return 'test'
  if (yaml.isFragment) return 'fragment'
  if (yaml.template || yaml.provisioning) return 'template'
  return /_latest\.ya?ml$/i.test(yaml.file.path) && !alone ? 'alternative' : 'node'
}

/**
 * Gives each side file to the nearest node next to it or above it, else to the node that it is named after. Returns the
 * files that belong to no node. `top` is the folder that holds all files, which says nothing about any one host.
 */
function giveSideFiles(drafts: readonly NodeDraft[], sides: readonly SideFile[], top: string): SideFile[] {
  const byFolder = new Map<string, NodeDraft[]>()
  const put = (folder: string, draft: NodeDraft) => {
    const there = byFolder.get(folder)
    if (!there) byFolder.set(folder, [draft])
    else if (!there.includes(draft)) there.push(draft)
  }
  for (const draft of drafts) {
    if (!draft.yaml) continue
    put(folderOf(draft.yaml.file.path), draft)
    if (!isInFolder(top, draft.home)) put(draft.home, draft)
  }
  // A file such as conf/cassandra.yaml gets what nobody else claims, except the WireGuard files of several hosts.
  const atTop = drafts.filter(draft => draft.yaml && isInFolder(top, draft.home))
  const isMesh = sides.filter(({ kind }) => kind === 'wireguard').length > 1
  const findOwnersAtTop = (side: SideFile) => {
    const isAmbiguous = side.kind === 'wireguard' ? isMesh : side.kind === 'jvm-options' && !side.isCertain
    return isAmbiguous ? undefined : ownersAmong(atTop, side, top)
  }
  const byName = new Map<string, NodeDraft[]>()
  for (const draft of drafts) if (draft.name !== '') addTo(byName, draft.name, draft)

  const unowned: SideFile[] = []
  for (const side of sides) {
    const owners = nearestOwners(side, byFolder) ?? byHostName(side, byName) ?? findOwnersAtTop(side)
    if (owners) for (const owner of owners) giveFile(owner, side)
    else unowned.push(side)
  }
  return unowned
}

/** Of the nearest folder that has nodes: those that the file is for, none where it is not told. */
function nearestOwners(side: SideFile, byFolder: ReadonlyMap<string, NodeDraft[]>): readonly NodeDraft[] | undefined {
  for (let folder = folderOf(side.file.path); ; folder = folderOf(folder)) {
    const candidates = byFolder.get(folder)
    if (candidates) return ownersAmong(candidates, side, folder)
    if (folder === '' || (side.kind === 'jvm-options' && !side.isCertain)) return undefined
  }
}

function ownersAmong(
  candidates: readonly NodeDraft[],
  side: SideFile,
  folder: string,
): readonly NodeDraft[] | undefined {
  if (candidates.length === 1) return candidates
  const hosts = candidates.filter(draft => draft.yamlIsShared)
  if (hosts.length > 0) return hostsOf(side, hosts, folder)
  const host = hostInFileName(side.file.path)
  const named = candidates.filter(draft => host !== undefined && draft.name === host)
  if (named.length === 1) return named
  const counted = candidates.filter(draft => draft.standing === 'node')
  return counted.length === 1 ? counted : undefined
}

/** Of hosts that share a cassandra.yaml. */
function hostsOf(side: SideFile, hosts: readonly NodeDraft[], folder: string): readonly NodeDraft[] | undefined {
  const own = folderOf(side.file.path)
  const exact = hosts.filter(draft => isInFolder(own, draft.home))
  if (exact.length > 0) return exact
  // Beside the shared yaml: for every host, unless it sits in some other host's folder.
  return folder === own || folder === homeOf(side.file.path) ? hosts : undefined
}

function byHostName(side: SideFile, byName: ReadonlyMap<string, NodeDraft[]>): readonly NodeDraft[] | undefined {
  const stem = baseName(side.file.path).replace(/\.(?:conf|properties|options|sh)(?:\.\w+)?$/, '')
  for (const name of [baseName(homeOf(side.file.path)), hostInFileName(side.file.path), stem]) {
    const there = name ? byName.get(name) : undefined
    if (there?.length === 1) return there
  }
  return undefined
}

/**
 * The path whose end tells a node from its namesakes; a declared one is known by its file's folder and its own name.
 */
function placeOfName(draft: NodeDraft, withFile = false): string {
  if (!draft.deployed) return draft.home === '' ? pathOf(draft) : draft.home
  const { path } = writtenAt(draft.deployed.span).file
  return joinPath(withFile ? path : folderOf(path), draft.deployed.name)
}

/** Makes names distinct by the shortest path that tells them apart: `prod/db1`, `staging/db1`. */
export function distinguishNames(drafts: readonly NodeDraft[]): void {
  const byName = new Map<string, NodeDraft[]>()
  for (const draft of drafts) addTo(byName, draft.name, draft)
  for (const [name, same] of byName) {
    if (same.length < 2) continue
    const folders = same.map(draft => placeOfName(draft))
    const isTold = new Set(folders).size === same.length
    const paths = (isTold ? folders : same.map(draft => placeOfName(draft, true))).map(path => path.split('/'))
    const longest = paths.reduce((most, path) => Math.max(most, path.length), 0)
    for (let depth = 2; depth <= longest + 1; depth++) {
      const candidates = paths.map(path => path.slice(-depth).join('/'))
      if (new Set(candidates).size === same.length || depth > longest) {
        same.forEach((draft, i) => {
          draft.name =
            new Set(candidates).size === same.length ? candidates[i]! : `${candidates[i] || name} (${pathOf(draft)})`
        })
        break
      }
    }
  }
}
