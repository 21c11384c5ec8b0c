/** Parsed files become nodes, clusters, keyspaces and meshes. What did not change stays the same object. */

import { GenerationalCache } from '../cache/generational-cache.ts'
import { memo, memoizeWithKey } from '../cache/memo.ts'
import { parseRelease, type Release } from '../catalog/release.ts'
import { newestStableLine, releaseLines } from '../catalog/releases/release-lines.ts'
import { addTo } from '../collections/groups.ts'
import type { Deployment } from '../deployments/deployment.ts'
import { gatherDeployments } from '../deployments/gather-deployments.ts'
import { isExcerptOf } from '../source/excerpt.ts'
import { knownValue } from '../source/fact.ts'
import { isRendered } from '../source/rendered-file.ts'
import { baseName, folderOf, type SourceFile } from '../source/source-file.ts'
import { textBefore } from '../strings/text-ends.ts'
import type { ParsedCassandraYaml, ParsedFile } from '../syntax/parsed-file.ts'
import type { ParsedWireGuard } from '../syntax/wireguard/file.ts'
import { inferRelease, narrowRelease } from '../validation/cassandra-yaml/infer-release.ts'
import { assembleCluster, clustersOfFile, nameClusters } from './cluster/assemble-cluster.ts'
import type { Cluster, Keyspace } from './cluster/cluster.ts'
import { stockClusterName } from './cluster/cluster-name.ts'
import { gatherClusters } from './cluster/gather-clusters.ts'
import type { ForetellSubject } from './foretell-subject.ts'
import { gatherKeyspaces } from './keyspace/gather-keyspaces.ts'
import {
  mergeSchemaAssignments,
  type SchemaAssignment,
  schemasByCluster,
  type UnassignedKeyspace,
} from './keyspace/schemas-of-clusters.ts'
import { buildMeshes } from './mesh/build-mesh.ts'
import type { Mesh } from './mesh/mesh.ts'
import { tieWireGuardByAddress } from './mesh/wireguard-addresses.ts'
import { draftsOfDeployments, parseRendered } from './node/deployed-nodes.ts'
import { distinguishNames, gatherNodes } from './node/gather-nodes.ts'
import type { Node } from './node/node.ts'
import type { NodeDraft } from './node/node-draft.ts'
import { nodeOfDraft } from './node/node-facts.ts'
import { noNodesAmong } from './node/non-node-files.ts'
import { draftsOfOptionFiles } from './node/option-files-alone.ts'
import { isTestResource } from './node/standing.ts'
import { findUnusedFiles, type UnusedFile } from './node/unused-files.ts'
import type { Declared } from './project-config/declared.ts'
import type { DeclaredFolders } from './project-config/declared-folders.ts'

export interface Model {
  readonly clusters: readonly Cluster[]
  /** Counted nodes of all clusters, in path order. */
  readonly nodes: readonly Node[]
  /** What is no node of its own (its standing says why): judged file by file, never counted. */
  readonly templates: readonly Node[]
  /** Files that no node reads. Only rules about the syntax of a file apply to them. */
  readonly unusedFiles: readonly UnusedFile[]
  readonly keyspaces: readonly Keyspace[]
  /** Keyspaces that were found and fit no cluster. */
  readonly unassignedKeyspaces: readonly UnassignedKeyspace[]
  readonly leftOutSchemas: SchemaAssignment['leftOut']
  /** For a schema that several clusters share, those whose findings in it are reported, the main one first. */
  readonly reportingClusters: ReadonlyMap<SourceFile, readonly Cluster[]>
  readonly meshes: readonly Mesh[]
  readonly declared: DeclaredFolders
  readonly deployments: readonly Deployment[]
  /** Files that deployments make for their nodes, and CQL that stands in other files. */
  readonly rendered: readonly ParsedFile[]
  /** Each foretell.yaml with its clusters. */
  readonly foretells: readonly ForetellSubject[]
  /**
   * Of a file that belongs to no node: that of the only cluster which its foretell.yaml speaks of, else what is stated.
   */
  releaseOfOthers(path: string): Release
}

export interface ModelCaches {
  readonly nodes: GenerationalCache
  readonly clusters: GenerationalCache
  readonly meshes: GenerationalCache
  readonly foretells: GenerationalCache
  readonly deployments: GenerationalCache
  readonly lists: GenerationalCache
}

export function createModelCaches(): ModelCaches {
  return {
    nodes: new GenerationalCache(),
    clusters: new GenerationalCache(),
    meshes: new GenerationalCache(),
    foretells: new GenerationalCache(),
    deployments: new GenerationalCache(),
    lists: new GenerationalCache(),
  }
}

/** Independent caches for a hypothetical snapshot, in which the files at the `changed` paths have other texts. */
export function forkModelCaches(
  { nodes, clusters, meshes, foretells, deployments, lists }: ModelCaches,
  changed: ReadonlySet<string>,
): ModelCaches {
  return {
    nodes: nodes.fork(),
    clusters: clusters.fork(),
    meshes: meshes.fork(),
    foretells: foretells.fork(),
    deployments: deployments.fork(key => !isExcerptOf(key, changed)),
    lists: lists.fork(),
  }
}

/** When nothing says more: any line, shown as the newest stable. */
export const unstatedRelease: Release = { stated: false, line: newestStableLine, candidates: releaseLines }

/** Files that one foretell.yaml speaks of, or none, and what they come to. */
interface Part {
  readonly declared: Declared
  readonly files: readonly ParsedFile[]
  /** What deployments render from them. */
  readonly rendered: readonly ParsedFile[]
  readonly deployments: readonly Deployment[]
  readonly drafts: readonly NodeDraft[]
}

/** What the user says of the release of a path, over every other word on it. */
export type StatedRelease = (path: string) => Release | undefined

/** The model of a workspace. */
export function buildModel(
  files: readonly ParsedFile[],
  declared: DeclaredFolders,
  stated: StatedRelease,
  caches: ModelCaches,
): Model {
  const { parts, unusedFiles } = nameDrafts(partsOf(files, declared, caches), stated, caches)
  const provisional = parts.map(part => provisionalNodes(part, stated, caches))
  const names = nameClusters(provisional.flatMap(({ groups }) => groups))
  const models = provisional.map(one => {
    const before = provisional.slice(0, provisional.indexOf(one)).reduce((sum, { groups }) => sum + groups.length, 0)
    return modelOfPart(one, names.slice(before, before + one.groups.length), stated, caches)
  })
  const foretells = models.flatMap(model => foretellOf(model, caches) ?? [])
  const nodes = sameList(
    'nodes',
    models.flatMap(model => model.nodes),
    caches,
  )
  const templates = sameList(
    'templates',
    models.flatMap(model => model.templates),
    caches,
  )
  for (const cache of Object.values(caches)) cache.endGeneration()
  const byDeclared = new Map(models.map(model => [model.declared, model]))
  return {
    clusters: models.flatMap(model => model.clusters),
    nodes,
    templates,
    unusedFiles,
    keyspaces: [
      ...models.flatMap(model => model.clusters.flatMap(cluster => cluster.keyspaces)),
      ...models.flatMap(model => model.homeless),
    ],
    ...mergeSchemaAssignments(models),
    meshes: models.flatMap(model => model.meshes),
    declared,
    deployments: parts.flatMap(part => part.deployments),
    rendered: parts.flatMap(part => part.rendered),
    foretells,
    releaseOfOthers: path =>
      stated(path) ?? byDeclared.get(declared.declaredFor(path))?.releaseOfOthers ?? unstatedRelease,
  }
}

/** The same array for the same nodes. */
function sameList(name: string, nodes: readonly Node[], { lists }: ModelCaches): readonly Node[] {
  return lists.getOrCompute(name, nodes, () => nodes)
}

function foretellOf({ declared, clusters }: ForetellSubject, caches: ModelCaches): ForetellSubject | undefined {
  if (!declared.file) return undefined
  return caches.foretells.getOrCompute(declared.file.path, [declared, ...clusters], () => ({ declared, clusters }))
}

function partsOf(files: readonly ParsedFile[], declared: DeclaredFolders, caches: ModelCaches): readonly Part[] {
  const filesOf = new Map<Declared, ParsedFile[]>()
  for (const file of files) {
    const governing = declared.declaredFor(file.file.path)
    addTo(filesOf, governing, file)
  }
  return [...filesOf].map(([governing, own]) => {
    const deployments = gatherDeployments(
      own.map(({ file }) => file),
      caches.deployments,
    )
    const uses = new Set(deployments.flatMap(deployment => [...deployment.uses]))
    const parsed = new Map(own.map(file => [file.file, file]))
    const deployed = draftsOfDeployments(deployments, governing, parsed)
    const alone = uses.size === 0 ? own : own.filter(({ file }) => !uses.has(file.path))
    const { drafts, unowned } = gatherNodes(alone, governing, deployed)
    tieWireGuardByAddress(drafts, unowned)
    const rendered = renderedFiles(deployments, deployed)
    return {
      declared: governing,
      files: [...alone, ...rendered.filter(({ kind }) => kind === 'cql' || kind === 'wireguard')],
      rendered,
      deployments,
      drafts: [...drafts, ...draftsOfOptionFiles(unowned, governing)],
    }
  })
}

function renderedFiles(deployments: readonly Deployment[], drafts: readonly NodeDraft[]): readonly ParsedFile[] {
  const schemas = deployments.flatMap(deployment => deployment.schemas.map(parseRendered))
  const ofNodes = drafts.flatMap(({ yaml, rackdc, topology, environmentScript, jvmOptions, wireguard }) =>
    [yaml, rackdc, topology, environmentScript, ...jvmOptions, ...wireguard].filter(file => file !== undefined),
  )
  return [...schemas, ...new Set<ParsedFile>(ofNodes)].filter(({ file }) => isRendered(file))
}

/** Gives the drafts distinct names and removes unused files, which must not change what a real node is called. */
function nameDrafts(allParts: readonly Part[], stated: StatedRelease, caches: ModelCaches) {
  const listCounted = ({ drafts }: Part) => drafts.filter(draft => draft.standing === 'node')
  nameUnnamed(allParts.flatMap(part => part.drafts))
  const shortNames = new Map(allParts.flatMap(listCounted).map(draft => [draft, draft.name]))
  distinguishNames([...shortNames.keys()])
  const unusedFiles: UnusedFile[] = []
  const parts = allParts.map(part => {
    const counted = listCounted(part)
    const nodes = counted.map(draft => nodeOf(draft, releaseOfDraft(draft, part.declared, stated), caches))
    const unused = findUnusedFiles(nodes)
    for (const file of unused.values()) unusedFiles.push(file)
    const removed = new Set(counted.filter((_, i) => unused.has(nodes[i]!)))
    return { ...part, drafts: part.drafts.filter(draft => !removed.has(draft)) }
  })
  if (unusedFiles.length > 0) {
    for (const [draft, name] of shortNames) draft.name = name
    distinguishNames(parts.flatMap(listCounted))
  }
  return { parts, unusedFiles }
}

/** Nodes before their cluster is known, which may tell their release. */
interface ProvisionalPart extends Part {
  readonly nodes: readonly Node[]
  /** Nodes by cluster. */
  readonly groups: readonly (readonly Node[])[]
  readonly draftOf: ReadonlyMap<Node, NodeDraft>
}

function provisionalNodes(part: Part, stated: StatedRelease, caches: ModelCaches): ProvisionalPart {
  const draftOf = new Map<Node, NodeDraft>()
  const understood = (draft: NodeDraft) => nodeOf(draft, releaseOfDraft(draft, part.declared, stated), caches)
  const first = part.drafts.map(understood)
  const noNodes = noNodesAmong(first)
  const nodes = first.map((node, i) => {
    const draft = part.drafts[i]!
    const standing = noNodes.get(node)
    if (standing) draft.standing = standing
    const settled = standing ? understood(draft) : node
    draftOf.set(settled, draft)
    return settled
  })
  const groups = gatherClusters(nodes.filter(node => node.counted))
  return { ...part, nodes, groups, draftOf }
}

function nodeOf(draft: NodeDraft, release: Release, caches: ModelCaches): Node {
  return caches.nodes.getOrCompute(nodeKey(draft, release), nodeInputs(draft), () => nodeOfDraft(draft, release))
}

function modelOfPart(
  { declared, files, groups, nodes: provisional, draftOf }: ProvisionalPart,
  names: readonly string[],
  stated: StatedRelease,
  caches: ModelCaches,
) {
  const settled = groups.map((group, i) => {
    const said =
      stated(placeOfDraft(draftOf.get(group[0]!)!)) ?? declared.clusters.get(names[i]!)?.release ?? declared.release
    const release = said ?? narrowRelease(group.map(node => node.release)) ?? unstatedRelease
    return group.map(node =>
      nodeOf(draftOf.get(node)!, node.declared.release ?? (node.release.stated ? node.release : release), caches),
    )
  })
  const nodes = settled.flat()
  const templates = provisional.filter(node => !node.counted)
  const stands = templates.filter(({ standing }) => standing === 'template' || standing === 'alternative')
  const base = folderOf(declared.file?.path ?? '')
  const ends = files.filter(
    (file): file is ParsedWireGuard =>
      file.kind === 'wireguard' && !file.isPeersOnly && !isTestResource(file.file.path, base),
  )
  const meshes = caches.meshes.getOrCompute(`meshes ${declared.file?.path ?? ''}`, [declared, ...ends, ...nodes], () =>
    buildMeshes(ends, nodes, declared),
  )
  const assignment = schemasByCluster(files, settled, base)
  const { schemasOf, homeless } = assignment
  const clusters = settled.map((group, i) => {
    const schemas = schemasOf.get(i) ?? []
    const own = stands.filter(template => clustersOfFile(template.yaml, settled).includes(i))
    const name = names[i]!
    const inputs = [...group, 'templates', ...own, 'schemas', ...schemas, meshes, declared, settled.length]
    const isOnlyOne = settled.length === 1
    return caches.clusters.getOrCompute(name, inputs, () =>
      assembleCluster({ name, nodes: group, templates: own, schemas, meshes, declared, isOnlyOne }),
    )
  })
  const rest = stated(homeless[0]?.file.path ?? '') ?? declared.release ?? unstatedRelease
  return {
    declared,
    clusters,
    nodes,
    templates,
    meshes,
    assignment,
    homeless: gatherKeyspaces(homeless, undefined, rest),
    releaseOfOthers: clusters.length === 1 ? clusters[0]!.release : rest,
  }
}

/** By address, else by its cluster or its file. */
function nameUnnamed(drafts: readonly NodeDraft[]): void {
  for (const draft of drafts) {
    if (draft.name !== '') continue
    const { addresses, clusterName } = nodeOfDraft(draft, unstatedRelease)
    const name = knownValue(clusterName)
    draft.name =
      knownValue(addresses.effectiveBroadcast) ??
      knownValue(addresses.listen) ??
      (name === stockClusterName ? undefined : name) ??
      textBefore(baseName(draft.yaml?.file.path ?? 'node'), '.')
  }
}

function placeOfDraft({ yaml, rackdc, wireguard }: NodeDraft): string {
  return (yaml ?? rackdc ?? wireguard[0])?.file.path ?? ''
}

function releaseOfDraft(draft: NodeDraft, declared: Declared, stated: StatedRelease): Release {
  return (
    stated(placeOfDraft(draft)) ??
    draft.declared.release ??
    releaseOfImage(draft) ??
    declared.release ??
    inferredRelease(draft)
  )
}

function releaseOfImage({ deployed }: NodeDraft): Release | undefined {
  return deployed?.release && parseRelease(deployed.release.value)
}

const inferReleaseOfYaml = memoizeWithKey(
  (yaml: ParsedCassandraYaml, paths: readonly string[]) => inferRelease(yaml, paths),
  (yaml, paths) => [yaml, paths.join('\n')],
)

/** The same object for the same files. */
function inferredRelease({ yaml, jvmOptions }: NodeDraft): Release {
  const paths = jvmOptions.map(file => file.file.path)
  return yaml ? inferReleaseOfYaml(yaml, paths) : inferRelease(undefined, paths)
}

export const serializeRelease = memo((release: Release) => JSON.stringify(release))

function nodeKey(draft: NodeDraft, release: Release): string {
  return `${draft.name} ${draft.yaml?.file.path ?? ''} ${draft.rackdc?.file.path ?? ''} ${serializeRelease(release)}`
}

function nodeInputs(draft: NodeDraft): readonly unknown[] {
  return [
    draft.declared,
    draft.yaml,
    draft.rackdc,
    draft.topology,
    draft.environmentScript,
    draft.deployed,
    draft.deployment?.scope,
    draft.standing,
    draft.yamlIsShared,
    draft.tokenFile,
    ...draft.jvmOptions,
    'wireguard',
    ...draft.wireguard,
  ]
}
