/** Decides which clusters an entry of the coverage could change. */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import type { Deployment, DeploymentKind } from '../../deployments/deployment.ts'
import { isGuessed } from '../../source/basis.ts'
import { detectEnvironment } from '../../source/environments.ts'
import { knownValue } from '../../source/fact.ts'
import { isAboutClients, type NotAnalyzed } from '../../source/not-analyzed.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { detectUnreadForm, type Platform } from '../../syntax/unread-forms.ts'
import type { Client } from '../client/client.ts'
import { type Cluster, hasKnownNodes, listClustersWithNodes } from '../cluster/cluster.ts'
import { countCommonFolders, getNodeCassandraYamlPath } from '../cluster/gather-clusters.ts'
import { getKnowledge } from '../cluster/knowledge.ts'
import { getCqlSchemaPath } from '../keyspace/schema-precedence.ts'
import { getNodeFilePaths } from '../node/node.ts'
import { getNameStem, selectNamed } from './cluster-names.ts'

export interface UnreadContext {
  readonly clusters: readonly Cluster[]
  readonly clients?: readonly Client[]
  readonly deployments?: readonly Deployment[]
  findFile?(path: string): ParsedFile | undefined
}

/** The other kinds, such as Ansible, can serve any platform. */
const platformsByKind: { readonly [K in DeploymentKind]?: Platform } = {
  compose: 'hosts',
  kubernetes: 'kubernetes',
  k8ssandra: 'kubernetes',
  'cass-operator': 'kubernetes',
  casskop: 'kubernetes',
  instaclustr: 'kubernetes',
}

/** An entry in a file of other clusters does not count. One in a file of none counts for all that it could change. */
export function createGapFilter(cluster: Cluster, context: UnreadContext): (entry: NotAnalyzed) => boolean {
  const isIn = (clusters: readonly Cluster[], file: string) => clusters.some(other => listClusterPaths(other).has(file))
  if (!hasKnownNodes(cluster)) {
    const withoutNodes = context.clusters.filter(other => !hasKnownNodes(other))
    return ({ file }) => isIn([cluster], file) || !isIn(withoutNodes, file)
  }

  const clusters = listClustersWithNodes(context)
  const others = clusters.filter(({ name }) => name !== cluster.name)
  const original = clusters.find(({ name }) => name === cluster.name) ?? cluster
  const tied = new Set(others.flatMap(other => other.clients.filter(client => !isGuessed(client))))
  const clientPaths = new Set(context.clients?.flatMap(client => (tied.has(client) ? [] : listClientPaths(client))))
  return entry =>
    isIn([original], entry.file) ||
    clientPaths.has(entry.file) ||
    (!isIn(others, entry.file) && couldChange(entry, original, context))
}

const listClientPaths = ({ span, codeFile, options, skipped }: Client): readonly string[] => [
  ...(codeFile ? [codeFile.path] : []),
  ...[span, ...options.values(), ...skipped.map(entry => entry.span)].map(at => getOriginPath(at)),
]

/** Lists the files that only count for the clusters that have them. */
export const listClusterPaths = memoize(({ nodes, schemas, clients, mesh }: Cluster): ReadonlySet<string> => {
  const deployments = unique(nodes.flatMap(({ deployment }) => deployment ?? []))
  return new Set([
    ...nodes.flatMap(node => [...getNodeFilePaths(node)]),
    ...deployments.flatMap(({ paths, gapPaths, overlayFiles }) => [...paths, ...gapPaths, ...overlayFiles]),
    ...schemas.map(getCqlSchemaPath),
    ...clients.flatMap(listClientPaths),
    ...(mesh?.interfaces ?? []).map(({ file }) => file.file.path),
  ])
})

/** Only a file that sets up nodes has a scope. A client or a script may reach any cluster. */
function couldChange(entry: NotAnalyzed, cluster: Cluster, context: UnreadContext): boolean {
  if (isAboutClients(entry)) return true
  const { file } = entry
  const readers = (context.deployments ?? []).filter(({ notAnalyzed }) => notAnalyzed?.some(gap => gap.file === file))
  const parsed = readers.length === 0 ? context.findFile?.(file) : undefined
  const form = parsed && detectUnreadForm(parsed.file)
  if (readers.length === 0 && !form) return true
  const platforms = form ? [form.platform] : readers.map(({ kind }) => platformsByKind[kind])
  return (
    platforms.some(platform => couldReach(platform, cluster)) &&
    !namesOnlyOthers(file, cluster, listClustersWithNodes(context))
  )
}

/** A deployment declares all of its nodes, unless it names seeds or datacenters outside of it. */
function couldReach(platform: Platform | undefined, cluster: Cluster): boolean {
  const { nodes } = cluster
  return (
    platform === undefined ||
    getKnowledge(cluster).extent === 'open' ||
    nodes.some(({ deployment }) => {
      if (!deployment) return true
      const mayHaveOthers = deployment.mayHaveOtherNodes || (deployment.otherDatacenters ?? []).length > 0
      return mayHaveOthers || (platformsByKind[deployment.kind] ?? platform) === platform
    })
  )
}

/** Checks whether a path names another cluster or another environment, and not this one. */
function namesOnlyOthers(path: string, cluster: Cluster, clusters: readonly Cluster[]): boolean {
  const describe = ({ name, environment, nodes: [node] }: Cluster) => ({
    id: name,
    name: knownValue(node!.clusterName) ?? '',
    environment,
  })
  // A folder around this cluster's own files names no other, and a pipeline in `ci` deploys any environment.
  const shared = countCommonFolders(path, getNodeCassandraYamlPath(cluster.nodes[0]!))
  const rest = path.split('/').slice(shared).join('/')
  const all = clusters.map(describe)
  const [environment, own] = [detectEnvironment(rest, 'ci'), cluster.environment]
  const exists = environment === 'development' || all.some(other => other.environment === environment)
  if (environment && own && environment !== own && exists) return true
  const named = selectNamed(
    rest,
    all.filter(({ name }) => getNameStem(name) !== ''),
  )
  return named.length > 0 && !named.some(({ id }) => id === cluster.name)
}
