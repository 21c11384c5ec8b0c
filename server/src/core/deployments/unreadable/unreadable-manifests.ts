/**
 * Finds the manifests, kustomizations and patches of a cluster that cannot be parsed. The documents of other
 * applications are not parsed, even if they are in the same file.
 */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { findMappedSpan, sliceMappedText } from '../../source/mapped-text.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { dirName, type SourceFile } from '../../source/source-file.ts'
import { findMergeConflict } from '../../syntax/merge-conflict.ts'
import { toMappedScalar } from '../../syntax/yaml/mapped-scalar.ts'
import { parseKubernetesYaml, splitYamlDocuments, type YamlDocumentRange } from '../../syntax/yaml/tool-yaml.ts'
import type { YamlProblem } from '../../syntax/yaml/yaml-problem.ts'
import { listDeclarationCandidates } from '../declaration-candidates.ts'
import type { Deployment, DeploymentSources } from '../deployment.ts'
import { isKustomization } from '../kubernetes/kustomize/kustomization-file.ts'
import { findManifestField, readKubernetesListField } from '../kubernetes/resource-fields.ts'
import {
  type FileGraph,
  findReachableFiles,
  listDependentFiles,
  listMentionedPaths,
  reverseFileGraph,
} from './file-graph.ts'
import {
  isCausedByTemplate,
  isInTemplateFolder,
  listWords,
  mentionsCassandraServer,
  type UnreadableFileImpact,
} from './unreadable-file.ts'

/** What a text search finds in a document that may not parse. */
interface DocumentSummary {
  readonly file: SourceFile
  readonly range: YamlDocumentRange
  readonly kind: string | undefined
  readonly name: string | undefined
  /** The words of a document that declares Cassandra. Undefined for any other document. */
  readonly cassandraWords: ReadonlySet<string> | undefined
}

const operatorKindPattern = /^(?:K8ssandraCluster|CassandraData[cC]enter|CassandraCluster|MultiCasskop)$/
const operatorGroupPattern = /^\W{0,9}apiVersion\W{1,9}(?:k8ssandra\.io|cassandra\.datastax\.com)\//m

const summarizeDocuments = memoize((file: SourceFile): readonly DocumentSummary[] => {
  if (!/\.(?:ya?ml|json)$/i.test(file.path) || !/apiVersion/.test(file.text) || isKustomization(file)) return []
  return splitYamlDocuments(file.text).map(range => {
    const text = file.text.slice(range.start, range.end).replace(/^[ \t]*#.*/gm, '')
    const kind = (/^kind\W{1,9}(\w+)/m.exec(text) ?? /\bkind\W{1,9}(\w+)/.exec(text))?.[1]
    const name = /\bname["']?:\W{1,9}([\w.-]+)/.exec(text)?.[1]
    const isCassandra =
      kind !== 'CustomResourceDefinition' &&
      (operatorKindPattern.test(kind ?? '') || operatorGroupPattern.test(text) || mentionsCassandraServer(text))
    return { file, range, kind, name, cassandraWords: isCassandra ? new Set(listWords(text)) : undefined }
  })
})

/** The manifests of a workspace that declare Cassandra, and the kustomizations around them. */
interface ManifestIndex {
  readonly cassandraDocuments: readonly DocumentSummary[]
  readonly graph: FileGraph
  /** The kustomizations that build a Cassandra object, and all their inputs. */
  readonly builtFiles: ReadonlySet<SourceFile>
}

export function findUnreadableManifests(
  sources: DeploymentSources,
  deployments: readonly Deployment[],
): readonly UnreadableFileImpact[] {
  const files = listDeclarationCandidates(sources.byPath)
  const cassandraDocuments = files.flatMap(listCassandraDocuments)
  if (cassandraDocuments.length === 0) return []
  const graph = buildKustomizeGraph(sources)
  const builders = findReachableFiles(
    reverseFileGraph(graph),
    cassandraDocuments.map(({ file }) => file),
  )
  const index = { cassandraDocuments, graph, builtFiles: findReachableFiles(graph, builders) }
  return files.flatMap(file => {
    // A chart's template has an error on most lines, and finding them all is slow.
    if (isInTemplateFolder(file) && !findMergeConflict(file)) return []

    const yamlProblem = findProblem(file, index)
    const problem = yamlProblem && (findMergeConflict(file) ?? yamlProblem)
    // The reader skips Helm and Jinja templates.
    if (!problem || isCausedByTemplate(problem)) return []
    const withheld = listDependentFiles(graph, [file, ...listClusterPeers(file, index, deployments)])
    const configurationPaths = withheld.filter(isKustomization).flatMap(listMentionedPaths)
    return {
      tool: 'kubernetes',
      problem,
      isTemplate: isCausedByVariable(problem.span),
      withheld,
      configurationPaths,
    } as const
  })
}

const listCassandraDocuments = memoize((file: SourceFile) =>
  /cassandra|k8ssandra|casskop|keyspace/i.test(file.text)
    ? summarizeDocuments(file).filter(({ cassandraWords }) => cassandraWords)
    : [],
)

/** Manifests are often piped through `envsubst`, and a variable may stand for whole lines or be inside brackets. */
function isCausedByVariable({ file: { text }, start }: YamlProblem['span']): boolean {
  const lineStart = text.lastIndexOf('\n', start - 1) + 1
  const lines = text.slice(text.lastIndexOf('\n', lineStart - 2) + 1).split('\n', 2)
  return lines.some(line => /^[ \t]*\$[{\w]/.test(line) || (line.includes('${') && /[ :][[{]/.test(line)))
}

function buildKustomizeGraph({ byPath }: DeploymentSources): FileGraph {
  const kustomizations = [...byPath.values()].filter(isKustomization)
  const byFolder = new Map(kustomizations.map(file => [dirName(file.path), file]))
  return new Map(
    kustomizations.map(file => [
      file,
      listMentionedPaths(file).flatMap(path => byPath.get(path) ?? byFolder.get(path) ?? []),
    ]),
  )
}

function findProblem(file: SourceFile, index: ManifestIndex): YamlProblem | undefined {
  const isBuilt = index.builtFiles.has(file)
  if (isKustomization(file)) return isBuilt ? findKustomizationProblem(file) : undefined
  const documents = summarizeDocuments(file)
  const isJsonPatch = isBuilt && documents.length === 0 && /\bop["']?:\W{1,9}(?:add|replace|remove)\b/.test(file.text)
  if (isJsonPatch) return parseKubernetesYaml(file).problem
  const isPatch = ({ kind }: DocumentSummary) =>
    isBuilt && kind !== 'Deployment' && index.cassandraDocuments.some(document => document.kind === kind)
  // A stray `---` cuts off a part that has no kind.
  const isRemainder = ({ kind }: DocumentSummary) => kind === undefined && listCassandraDocuments(file).length > 0
  return documents
    .filter(
      document =>
        document.cassandraWords || isRemainder(document) || isPatch(document) || listUsers(document, index).length > 0,
    )
    .flatMap(({ range }) => parseKubernetesYaml(file, range).problem ?? [])[0]
}

const findKustomizationProblem = memoize((file: SourceFile): YamlProblem | undefined => {
  const { root, problem } = parseKubernetesYaml(file)
  if (problem) return problem
  const patches = ['patches', 'patchesJson6902'].flatMap(key => readKubernetesListField(root, key))
  return patches.flatMap(item => {
    const patch = findManifestField(item, 'patch')
    if (patch?.kind !== 'scalar') return []
    const inner = parseKubernetesYaml({ path: file.path, text: patch.text }).problem
    if (!inner) return []
    const span = findMappedSpan(sliceMappedText(toMappedScalar(patch), inner.span.start, inner.span.end))
    return { ...inner, span: span ?? patch.span }
  })[0]
})

/** Lists the Cassandra objects that refer to a ConfigMap or Service, or that a document of the same kind patches. */
function listUsers({ kind, name }: DocumentSummary, { cassandraDocuments }: ManifestIndex): readonly DocumentSummary[] {
  if (name === undefined) return []
  return cassandraDocuments.filter(user =>
    kind === 'ConfigMap' || kind === 'Service'
      ? user.cassandraWords!.has(name)
      : user.kind === kind && user.name === name,
  )
}

/**
 * Lists the other manifests of the cluster that a file belongs to, such as those of its other datacenters. Kustomize
 * names them itself.
 */
function listClusterPeers(
  file: SourceFile,
  index: ManifestIndex,
  deployments: readonly Deployment[],
): readonly SourceFile[] {
  if ([...index.graph.values()].some(inputs => inputs.includes(file))) return []

  const documents = summarizeDocuments(file)
  const isSelfContained = ({ kind }: DocumentSummary) => kind === 'K8ssandraCluster' || kind === 'CassandraCluster'
  const isNeighbor = (other: DocumentSummary) => dirName(other.file.path) === dirName(file.path)
  const users = documents
    .filter(({ kind }) => kind === 'ConfigMap' || kind === 'Service')
    .flatMap(document => listUsers(document, index))
    .filter(({ kind }) => kind !== 'ConfigMap' && kind !== 'Service')
  const siblings = index.cassandraDocuments.filter(
    other => isNeighbor(other) && !isSelfContained(other) && documents.some(({ kind }) => kind === other.kind),
  )

  const peers = new Set([
    file,
    ...[...(users.some(isNeighbor) ? users.filter(isNeighbor) : users), ...siblings].map(peer => peer.file),
  ])

  const clusterNames = new Set(listClusterNames(file))
  for (const other of index.cassandraDocuments)
    if (
      other.kind === 'CassandraDatacenter' &&
      isOtherDatacenter(other, documents) &&
      listClusterNames(other.file).some(name => clusterNames.has(name))
    )
      peers.add(other.file)

  const declarations = deployments.map(({ nodes }) => unique(nodes.map(({ span }) => resolveOrigin(span).file)))
  return [...peers, ...declarations.filter(files => files.some(declaring => peers.has(declaring))).flat()]
}

const listClusterNames = ({ text }: SourceFile) =>
  [...text.matchAll(/\bclusterName\W{1,9}(\w[\w .-]{0,99})/g)].map(match => match[1]!.trim())

/** The same datacenter in another folder is a copy for another environment. */
const isOtherDatacenter = (other: DocumentSummary, documents: readonly DocumentSummary[]) =>
  documents.every(({ name }) => name !== other.name)
