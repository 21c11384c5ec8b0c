/** Decides which clusters an unread file could change, if it is not among the files of any. */

import type { Deployment, DeploymentKind } from '../../deployments/deployment.ts'
import { detectEnvironment } from '../../source/environments.ts'
import { knownValue } from '../../source/fact.ts'
import { isAboutClients, type NotAnalyzed } from '../../source/not-analyzed.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { detectUnreadForm, type Platform } from '../../syntax/unread-forms.ts'
import { type Cluster, listClustersWithNodes } from '../cluster/cluster.ts'
import { countCommonFolders, getNodeCassandraYamlPath } from '../cluster/gather-clusters.ts'
import { getKnowledge } from '../cluster/knowledge.ts'
import { getNameStem, selectNamed } from './cluster-names.ts'

export interface UnreadContext {
  readonly clusters: readonly Cluster[]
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

/** Only a file that sets up nodes has a scope. A client or a script may reach any cluster. */
export function couldChange(entry: NotAnalyzed, cluster: Cluster, context: UnreadContext): boolean {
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
