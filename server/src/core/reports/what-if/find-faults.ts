/**
 * Selects the findings that the panel marks, and says where each belongs on the map: the faults, other mistakes that
 * break tunnels or requests now, and the errors of the comparison with a base revision. Only causes count.
 */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { type Finding, type FindingOccurrence, isErrorOrWarning } from '../../findings/finding.ts'
import { ruleById } from '../../findings/rule-by-id.ts'
import { compareSeverity, foldConsequences } from '../../findings/views/consequences.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Entity } from '../../model/entity.ts'
import type { Fault } from '../../model/fault.ts'
import type { MeshInterface } from '../../model/mesh/mesh.ts'
import type { StandaloneMesh } from '../../model/mesh/standalone-meshes.ts'
import { getNodeFilePaths, type Node } from '../../model/node/node.ts'
import { canCutHostsOff } from '../../remedies/blockers.ts'
import { listRouters } from '../../simulation/mesh/routers.ts'
import { listMeshFaults } from '../../simulation/verdict/cluster-faults.ts'
import { getSpanKey, type Span } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { type BrokenTunnel, listBrokenClusterTunnels, listBrokenMeshTunnels } from '../map/broken-tunnels.ts'

export interface MarkedFault {
  /** The cause, with its consequences folded as in `check`. */
  readonly finding: Finding
  /** The nodes, gateways or hosts of a mesh whose files are wrong. */
  readonly hosts: readonly string[]
  readonly tunnels: readonly BrokenTunnel[]
  readonly keyspaces: readonly string[]
  /** Set if the finding is on the lines of several hosts that agree: the line of the one host that differs. */
  readonly suspect?: Span
}

type Marks = Omit<MarkedFault, 'finding'>

/** What goes wrong with all nodes up. */
export interface Symptoms {
  readonly failingKeyspaces: readonly string[]
  /** The nodes that may be cut off from the others. */
  readonly splitNodes: readonly string[]
  /** The rules of the findings that must be fixed before requests work. */
  readonly blockingRules: readonly string[]
}

/** The hosts and keyspaces of one map, as findings refer to them. */
interface Scope extends Symptoms {
  readonly brokenTunnels: readonly BrokenTunnel[]
  /** Lists the hosts that use a file. */
  readonly listOwners: (path: string) => readonly string[]
  readonly nameNode: (node: Node) => string | undefined
  readonly cluster?: Cluster
  readonly faults: readonly Fault[]
}

/** Whatever their severity, these are faults exactly while their keyspace fails. */
const requestRules = [
  'client/no-local-replicas',
  'consistency/level-never-met',
  'replication/factor-exceeds-nodes',
  'replication/simple-strategy',
  'replication/system-keyspace-not-per-datacenter',
  'replication/zero-factor',
]

const listCauses = memoize(({ findings }: Snapshot) =>
  foldConsequences(findings).filter(isErrorOrWarning).toSorted(compareSeverity),
)

/** `cluster` is the running one, whose nodes have the names of the map. The errors come first. */
export function markClusterFaults(
  snapshot: Snapshot,
  cluster: Cluster,
  faults: readonly Fault[],
  symptoms: Symptoms,
): readonly MarkedFault[] {
  return markFaults(snapshot, createClusterScope(cluster, faults, symptoms))
}

/** Marks the errors of a comparison that are in the files of this cluster, or about its keyspaces. */
export function markChangeFaults(cluster: Cluster, errors: readonly Finding[]): readonly MarkedFault[] {
  const scope = createClusterScope(cluster, [], noSymptoms)
  return errors.flatMap(finding => {
    const { occurrences } = finding
    const keyspaces = unique(occurrences.flatMap(other => listKeyspaces(other, scope)))
    const owners = unique(occurrences.flatMap(({ span }) => scope.listOwners(span.file.path)))
    // A comparison has copies of the nodes, so they are known by name.
    const named = occurrences.flatMap(({ entities, relatedEntities }) =>
      [...entities, ...relatedEntities].flatMap(entity => (entity.kind === 'node' ? (entity.name as string) : [])),
    )
    const hosts = owners.some(name => named.includes(name)) ? owners.filter(name => named.includes(name)) : owners
    return hosts.length + keyspaces.length > 0 ? { finding, hosts, tunnels: [], keyspaces } : []
  })
}

const noSymptoms: Symptoms = { failingKeyspaces: [], splitNodes: [], blockingRules: [] }

function createClusterScope(cluster: Cluster, faults: readonly Fault[], symptoms: Symptoms): Scope {
  const getHosts = () => indexClusterHosts(cluster)
  return {
    ...symptoms,
    cluster,
    faults,
    brokenTunnels: listBrokenClusterTunnels(cluster),
    listOwners: path => getHosts().listOwners(path),
    nameNode: node => getHosts().names.get(node),
  }
}

export function markMeshFaults(snapshot: Snapshot, mesh: StandaloneMesh): readonly MarkedFault[] {
  return markFaults(snapshot, {
    ...noSymptoms,
    faults: listMeshFaults(mesh, snapshot.faults.standing),
    brokenTunnels: listBrokenMeshTunnels(mesh, snapshot.meshes),
    listOwners: indexOwners(mesh.hosts.map(({ name, interfaces }) => [name, interfaces.map(getPath)])),
    nameNode: () => undefined,
  })
}

const getPath = ({ file }: MeshInterface): string => file.file.path

const indexClusterHosts = memoize((cluster: Cluster) => {
  const names = new Map(cluster.nodes.map(node => [node.declared ?? node, node.name] as const))
  const gateways = cluster.mesh?.hosts.filter(({ name, node }) => !node && listRouters(cluster).has(name)) ?? []
  const listOwners = indexOwners([
    ...[...names].map(([node, name]) => [name, [...getNodeFilePaths(node)]] as const),
    ...gateways.map(({ name, interfaces }) => [name, interfaces.map(getPath)] as const),
  ])
  return { names, listOwners }
})

function indexOwners(hosts: readonly (readonly [name: string, paths: readonly string[]])[]): Scope['listOwners'] {
  const byPath = groupBy(
    hosts.flatMap(([name, paths]) => paths.map(path => ({ name, path }))),
    ({ path }) => path,
  )
  return path => (byPath.get(path) ?? []).map(({ name }) => name)
}

function markFaults(snapshot: Snapshot, scope: Scope): readonly MarkedFault[] {
  const byPlace = groupBy(scope.faults, ({ rule, span }) => `${rule} ${getSpanKey(span)}`)
  const listOwn = ({ rule, occurrences }: Finding) =>
    occurrences.flatMap(({ span }) => byPlace.get(`${rule} ${getSpanKey(span)}`) ?? [])
  const isMarked = (finding: Finding): boolean => listOwn(finding).length > 0 || breaksSomething(finding, scope)

  return listCauses(snapshot)
    .filter(cause => isMarked(cause) || cause.consequences?.some(isMarked))
    .map(finding => {
      // A client is not on the map, and the nodes that it cannot reach are not at fault.
      const marks = finding.clients ? { hosts: [], tunnels: [], keyspaces: [] } : locateFinding(finding, scope)

      // A line of a template or a manifest is reported for one node, but every node that gets it will not start.
      const isOfSetting = finding.entities.every(({ kind }) => kind !== 'node')
      const sharing = isOfSetting ? listOwn(finding).filter(({ isStartupError }) => isStartupError) : []
      const stopped = sharing.flatMap(({ reach }) =>
        reach.kind === 'nodes' ? reach.nodes.flatMap(node => scope.nameNode(node) ?? []) : [],
      )
      return { finding, ...marks, hosts: unique([...marks.hosts, ...stopped]) }
    })
}

/** Checks for a finding that is no fault, because the simulation has its effect, and explains what goes wrong. */
function breaksSomething(finding: Finding, scope: Scope): boolean {
  const { rule, occurrences, changesStored } = finding
  const { brokenTunnels, splitNodes, failingKeyspaces } = scope
  if (requestRules.includes(rule))
    return occurrences.some(other => listKeyspaces(other, scope).some(name => failingKeyspaces.includes(name)))

  // Small packets pass, so the simulation shows nothing, but replication stalls.
  if (rule === 'mtu/above-underlay') return occurrences.some(other => listHosts(other, scope).length > 0)

  // An operator or an entrypoint gives the node another value than the one that is written.
  const isOverridden = ruleById.get(rule)?.scope === 'node' && finding.effect === 'never-works'
  if (isOverridden) return locateFinding(finding, scope).hosts.length > 0

  // A node in a misspelled datacenter is missing from the real one, and every remedy waits for it.
  if (changesStored?.some(({ property }) => property === 'datacenter'))
    return locateFinding(finding, scope).hosts.length > 0

  const isBlocking = scope.blockingRules.includes(rule)
  if (finding.clients || !canCutHostsOff(rule) || (!isBlocking && brokenTunnels.length + splitNodes.length === 0))
    return false

  // A warning about one tunnel that works says nothing about the other tunnels of its host.
  const { hosts, tunnels } = locateFinding(finding, scope)
  if (occurrences.every(({ entities }) => entities.some(({ kind }) => kind === 'tunnel')))
    return tunnels.length > 0 || occurrences.some(other => listBrokenTunnels(other, scope).length > 0)
  return hosts.some(
    host => isBlocking || splitNodes.includes(host) || brokenTunnels.some(({ ends }) => ends[0] === host),
  )
}

function locateFinding({ rule, occurrences, root }: Finding, scope: Scope): Marks {
  const isOfReplication = rule.startsWith('replication/') || requestRules.includes(rule)
  if (isOfReplication)
    return { hosts: [], tunnels: [], keyspaces: unique(occurrences.flatMap(other => listKeyspaces(other, scope))) }

  const odd = findOddHost(occurrences, scope)
  if (odd) return { hosts: [odd.host], tunnels: [], keyspaces: [], suspect: odd.span }

  // One line that breaks several tunnels, such as a ListenPort, is a fault of its host.
  const marks = occurrences.map(occurrence => {
    const tunnels = listBrokenTunnels(occurrence, scope)
    const isOfTunnel = tunnels.length === 1 && !root?.wording
    return isOfTunnel ? { hosts: [], tunnels } : { hosts: listHosts(occurrence, scope), tunnels: [] }
  })
  return {
    hosts: unique(marks.flatMap(({ hosts }) => hosts)),
    tunnels: unique(marks.flatMap(({ tunnels }) => tunnels)),
    keyspaces: [],
  }
}

/** Five seed lists that name a node with another storage port are five occurrences, and that node is at fault. */
function findOddHost(occurrences: Finding['occurrences'], scope: Scope): { host: string; span: Span } | undefined {
  if (occurrences.length < 2) return undefined
  const isAbout = (host: string, { entities, relatedEntities, span }: FindingOccurrence): boolean =>
    !scope.listOwners(span.file.path).includes(host) &&
    [...entities, ...relatedEntities].some(entity => nameHosts(entity, scope).includes(host))

  const [first, ...others] = occurrences[0].related.flatMap(({ span }) =>
    scope.listOwners(span.file.path).map(host => ({ host, span })),
  )
  const isAlone = first && others.every(({ host }) => host === first.host)
  return isAlone && occurrences.every(occurrence => isAbout(first.host, occurrence)) ? first : undefined
}

function listKeyspaces({ entities, relatedEntities, goal }: FindingOccurrence, { cluster }: Scope): readonly string[] {
  const named = [...entities, ...relatedEntities].filter(entity => entity.kind === 'keyspace')
  return [...named, ...(goal ? [goal.keyspace] : [])].flatMap(keyspace =>
    cluster && keyspace.cluster?.name === cluster.name ? keyspace.name : [],
  )
}

function listBrokenTunnels({ entities }: FindingOccurrence, scope: Scope): readonly BrokenTunnel[] {
  return entities.flatMap(entity => {
    if (entity.kind !== 'tunnel') return []
    const names = nameHosts(entity, scope)
    return scope.brokenTunnels.filter(({ ends }) => ends.every(end => names.includes(end)))
  })
}

/** Of two nodes with one address, the one whose file has the finding is marked. A shared file leaves it to the rule. */
function listHosts({ entities, span }: FindingOccurrence, scope: Scope): readonly string[] {
  const owners = scope.listOwners(span.file.path)
  const named = entities.flatMap(entity => nameHosts(entity, scope))
  if (owners.length === 1 || named.length === 0) return owners

  const both = named.filter(name => owners.includes(name))
  return both.length > 0 ? both : named
}

function nameHosts(entity: Entity, scope: Scope): readonly string[] {
  switch (entity.kind) {
    case 'node':
      return [scope.nameNode(entity) ?? []].flat()
    case 'host':
      return entity.interfaces.map(getPath).flatMap(scope.listOwners)
    case 'tunnel':
      return entity.hosts.flatMap(host => nameHosts(host, scope))
    case 'location':
      return nameHosts(entity.owner, scope)
    case 'setting':
      return entity.owner.kind === 'node' ? nameHosts(entity.owner, scope) : scope.listOwners(entity.owner.file.path)
    case 'peer':
    case 'prefix':
      return scope.listOwners(entity.file.file.path)
    case 'file':
      return scope.listOwners(entity.file.path)
    default:
      return []
  }
}
