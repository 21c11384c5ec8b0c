/**
 * Recognizes an entity by the name that an earlier release gave it. Clusters and nodes are named after their files, so
 * their names change when more hosts are found: `keyspace:shop` becomes `keyspace:prod/shop`, and the node `conf`
 * becomes `db1`.
 *
 * The entity's own name, such as `shop`, must be the same. Each part before it must be made of what the files of that
 * cluster or node show, and must not be the present name of another one.
 */

import { memoize } from '../../cache/memoize.ts'
import type { Model } from '../../model/build-model.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { defaultClusterName, findCustomClusterName, toStoredClusterName } from '../../model/cluster/cluster-name.ts'
import type { Entity, HostEntity } from '../../model/entity.ts'
import { getNodeFilePaths, type Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'

interface RenamingContext {
  readonly model: Pick<Model, 'clusters' | 'nodes'> & Partial<Pick<Model, 'meshes' | 'keyspaces'>>
  readonly getName: (entity: Entity) => string | undefined
  readonly findCluster: (entity: Entity) => Cluster | undefined
  readonly listFileNodes: (path: string) => readonly Node[]
}

/** How many segments at the end of a name are the entity's own. The kinds that are missing have no other names. */
const ownSegmentCounts: { readonly [kind: string]: number } = {
  cluster: 0,
  node: 0,
  tunnel: 0,
  datacenter: 1,
  keyspace: 1,
  address: 1,
  setting: 1,
  peer: 1,
  prefix: 1,
  rack: 2,
  table: 2,
}

/** The names of clusters whose files gave none. */
const placeholderNames = [defaultClusterName, 'stated', 'sketch']

/** A WireGuard host becomes a node once its cassandra.yaml is found. */
function parseName(name: string): { readonly kind: string; readonly segments: readonly string[] } {
  const colon = name.indexOf(':')
  const kind = name.slice(0, Math.max(0, colon))
  return { kind: kind === 'host' ? 'node' : kind, segments: name.slice(colon + 1).split('/') }
}

const unescapeSegment = (segment: string): string =>
  segment.replace(/%(?:25|2F|7C)/g, code => String.fromCharCode(Number.parseInt(code.slice(1), 16)))

/** `shop (prod/eu)` is made of `shop`, `prod` and `eu`. */
const splitParts = (name: string): readonly string[] => name.split(/[/(),]/).flatMap(part => part.trim() || [])

/** A host may be named after a folder, or after a file such as `db1.example.org.yaml` or `cassandra-db1.yaml`. */
function listPathParts(path: string): readonly string[] {
  const parts = splitParts(path)
  const stem = parts.at(-1)?.replace(/\.\w{1,12}$/, '') ?? ''
  return [...parts, stem, stem.split('.', 1)[0]!, stem.replace(/^cassandra[-_.]|[-_.]cassandra$/, '')]
}

const listHostParts = memoize((host: HostEntity): ReadonlySet<string> => {
  const node = host.kind === 'node' ? host : host.node
  const paths = [
    ...(node ? [...getNodeFilePaths(node), getOriginPath(node.span)] : []),
    ...(host.kind === 'host' ? host.interfaces.map(({ file }) => file.file.path) : []),
  ]
  return new Set([...splitParts(host.name), ...paths.flatMap(listPathParts), ...(node?.knownAddresses ?? [])])
})

const listClusterParts = memoize((cluster: Cluster): ReadonlySet<string> => {
  const nodes = [...cluster.nodes, ...cluster.templates]
  return new Set([
    ...splitParts(toStoredClusterName(cluster.name)),
    ...cluster.datacenters.map(({ name }) => name),
    ...nodes.flatMap(node => [...splitParts(findCustomClusterName(node) ?? ''), ...listHostParts(node)]),
  ])
})

/** The names that clusters, hosts and keyspaces have now. */
const getPresentNames = memoize(({ model, getName }: RenamingContext) => ({
  clusters: model.clusters.map(({ name }) => toStoredClusterName(name)),
  hosts: new Set([...model.nodes, ...(model.meshes ?? []).flatMap(({ hosts }) => hosts)].map(({ name }) => name)),
  // A suppression may give only the last segment, and a folder is often named after one of these.
  others: new Set([
    ...(model.keyspaces ?? []).flatMap(keyspace => [getName(keyspace), keyspace.name]),
    ...model.clusters.flatMap(({ name, datacenters }) => [name, ...datacenters.map(datacenter => datacenter.name)]),
  ]),
}))

/** The name may also be only its last segment, as in a suppression. */
export function isFormerName(context: RenamingContext, name: string, entity: Entity): boolean {
  const current = parseName(context.getName(entity) ?? '')
  const former = parseName(name)
  const count = ownSegmentCounts[current.kind]
  if (count === undefined || getPresentNames(context).others.has(name)) return false
  if (former.kind === '' ? count > 0 : former.kind !== current.kind) return false

  // A name is a scope followed by the entity's own segments. In `setting:prod/db1/num_tokens`, the scope is `prod/db1`.
  // Only the scope may have changed.
  const scopeLength = former.segments.length - count
  const own = current.segments.slice(current.segments.length - count)
  const isSame = (segment: string, index: number): boolean => segment === '*' || segment === own[index]
  if (scopeLength < 0 || scopeLength > 2 || !former.segments.slice(scopeLength).every(isSame)) return false

  const scope = former.segments.slice(0, scopeLength).map(unescapeSegment)
  const cluster = context.findCluster(entity)
  const isInCluster = (): boolean => scope.length < 2 || wasCluster(context, scope[0]!, cluster)
  switch (entity.kind) {
    case 'node':
    case 'host':
      return wasHost(context, scope.at(-1)!, [entity]) && isInCluster()
    case 'tunnel':
      return wasTunnel(context, former.segments.at(-1)!, entity.hosts) && isInCluster()
    case 'setting':
      return wasOwner(context, scope, entity.owner, cluster)
    case 'peer':
    case 'prefix':
      return wasOwner(context, scope, entity.file, cluster)
    default:
      return scope.length < 2 && scope.every(part => wasCluster(context, part, cluster))
  }
}

/** A cluster's name is its `cluster_name`, and a folder or node in parentheses if others have that too. */
function wasCluster(
  context: RenamingContext,
  name: string,
  cluster: Cluster | undefined,
  owners: readonly Node[] = [],
): boolean {
  const { clusters } = getPresentNames(context)
  const ownName = cluster && toStoredClusterName(cluster.name)
  if (name === '*' || name === ownName) return true
  if (clusters.includes(name)) return false

  // `Test Cluster` stands for a name that was not known, unless a cluster is still called that.
  const [base = '', ...qualifiers] = splitParts(name)
  const nodes = [...owners, ...(cluster?.nodes ?? [])]
  const hasBase = (other: string | undefined): boolean => splitParts(other ?? '')[0] === base
  const isPlaceholder = placeholderNames.includes(base) && !clusters.some(hasBase)
  if (!isPlaceholder && !hasBase(ownName) && !nodes.some(node => hasBase(knownValue(node.clusterName)))) return false

  return qualifiers.every(
    part => (cluster && listClusterParts(cluster).has(part)) || owners.some(node => listHostParts(node).has(part)),
  )
}

function wasHost(
  context: RenamingContext,
  name: string,
  hosts: readonly HostEntity[],
  fileParts: readonly string[] = [],
): boolean {
  if (name === '*' || hosts.some(host => host.name === name)) return true
  if (name === '' || getPresentNames(context).hosts.has(name)) return false

  const parts = splitParts(name)
  return (
    parts.every(part => fileParts.includes(part)) ||
    hosts.some(host => parts.every(part => listHostParts(host).has(part)))
  )
}

function wasOwner(
  context: RenamingContext,
  [first = '', second]: readonly string[],
  owner: Node | ParsedFile,
  cluster: Cluster | undefined,
): boolean {
  // A file that belonged to no node, or to several, was named by its path.
  const paths = owner.kind === 'node' ? [...getNodeFilePaths(owner)] : [owner.file.path]
  if (second === undefined && (paths.includes(first) || /\.(?:ya?ml|conf|properties)\b/.test(first)))
    return paths.includes(first)

  const hosts = owner.kind === 'node' ? [owner] : context.listFileNodes(owner.file.path)
  const fileParts = paths.flatMap(listPathParts)
  return wasHost(context, second ?? first, hosts, fileParts) && (!second || wasCluster(context, first, cluster, hosts))
}

function wasTunnel(context: RenamingContext, name: string, [a, b]: readonly [HostEntity, HostEntity]): boolean {
  const [first = '', second] = name.split('|').map(unescapeSegment)
  if (second === undefined) return first === '*'

  const wereEnds = (one: HostEntity, other: HostEntity): boolean =>
    wasHost(context, first, [one]) && wasHost(context, second, [other])
  return wereEnds(a, b) || wereEnds(b, a)
}
