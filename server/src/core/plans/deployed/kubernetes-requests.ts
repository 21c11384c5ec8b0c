/**
 * Checks a request against what Kubernetes and the operators allow. They name the pods, and add or remove only the pod
 * with the highest number.
 *
 * Sources: `SplitRacks`, `DecommissionNodes` and the CassandraDatacenter webhook of cass-operator.
 */

import { err, ok, type Result } from '../../control-flow/result.ts'
import { isDnsLabel, toDnsLabel, toDnsSubdomain } from '../../deployments/kubernetes/object-names.ts'
import { readKubernetesListField, readManifestString } from '../../deployments/kubernetes/resource-fields.ts'
import { mentionPlan } from '../../format/commands.ts'
import { joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { capitalize } from '../../format/text-format.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import type { PlanError } from '../plan-error.ts'
import type { NewHost, PlanRequest, Procedure } from '../procedure.ts'
import { findKubernetesObject, findOperatorName, getDeclaredName, getPlatform } from './platform.ts'

export function adaptRequestToOperator(
  { name, members, operatorLimit }: Procedure,
  request: PlanRequest,
  cluster: Cluster,
): Result<PlanRequest, PlanError> {
  const platform = getPlatform(cluster)
  if (platform !== 'k8ssandra' && platform !== 'cass-operator') return ok(request)
  const operator = findOperatorName(cluster)!
  if (operatorLimit) return err(text`${platform === 'k8ssandra' ? capitalize(operator) : operator} ${operatorLimit}`)
  const datacenter = findRequestedDatacenter(request, cluster)
  if (name === 'decommission') return checkDecommission(request, cluster)
  if (name === 'add-node' && datacenter) {
    const getPod = createPodNamer(datacenter.nodes[0]!, getDeclaredName(datacenter.nodes[0]!), listRacks(datacenter))
    return ok({ ...request, hosts: request.hosts.map((_, index) => getPod(datacenter.nodes.length + index)) })
  }
  if (name === 'add-datacenter' && request.datacenter !== undefined && !datacenter)
    return adaptNewDatacenter(request, request.datacenter, cluster)
  return ok({ ...request, hosts: members === 'replaces' ? [] : request.hosts })
}

const findRequestedDatacenter = ({ datacenter }: PlanRequest, { datacenters }: Cluster) =>
  datacenters.find(({ name }) => name === datacenter || (datacenter === undefined && datacenters.length === 1))

/** Lists the racks in the order of the resource. */
function listRacks({ nodes }: Datacenter): readonly string[] {
  const { racks } = nodes[0]!.deployed!.operator!
  return racks.length > 0 ? racks.map(({ value }) => value) : ['default']
}

/** Returns a function that gives the pod that the operator creates at an index. It fills the racks in turn. */
function createPodNamer(reference: Node, datacenter: string, racks: readonly string[]): (index: number) => NewHost {
  const prefix = `${toDnsLabel(knownValue(reference.clusterName) ?? '')}-${toDnsLabel(datacenter)}`
  return index => {
    const rack = racks[index % racks.length]!
    return { name: `${prefix}-${toDnsSubdomain(rack)}-sts-${Math.floor(index / racks.length)}`, address: '', rack }
  }
}

function checkDecommission(request: PlanRequest, { datacenters }: Cluster): Result<PlanRequest, PlanError> {
  const datacenter = datacenters.find(({ nodes }) => nodes.some(({ name }) => name === request.node))
  if (!datacenter) return ok(request)
  const { name, nodes } = datacenter
  const racks = listRacks(datacenter)
  if (nodes.length <= racks.length)
    return err(
      joinSentences(
        `Every rack of datacenter ${name} has only one node, and the Kubernetes operator keeps at least one per rack.`,
        'The operator also rejects the removal of a rack. To use fewer racks, move to a new datacenter.',
      ),
    )
  const last = createPodNamer(nodes[0]!, getDeclaredName(nodes[0]!), racks)(nodes.length - 1).name
  if (nodes.some(node => node.name === request.node && node.deployed!.name === last)) return ok(request)
  return err({
    kind: 'other-node',
    reason: `The Kubernetes operator chooses the node to remove from datacenter ${name}.`,
    node: last,
    alternative: text`To move node ${request.node} to a new disk instead, use ${mentionPlan('replace-node')}.`,
  })
}

function adaptNewDatacenter(request: PlanRequest, name: string, { nodes }: Cluster): Result<PlanRequest> {
  if (!isDnsLabel(name))
    return err(`The Kubernetes operator will reject the name ${name}. Use only lowercase letters, digits and hyphens.`)
  // In K8ssandra, every datacenter also gets the racks that are defined for the whole cluster.
  const inherited = readKubernetesListField(findKubernetesObject(nodes[0]!)?.root, 'spec', 'cassandra', 'racks')
  const named = new Set([
    ...inherited.flatMap(rack => readManifestString(rack, 'name')?.value ?? []),
    ...request.hosts.flatMap(({ rack }) => rack ?? []),
  ])
  const racks = named.size > 0 ? [...named] : ['default']
  if (request.hosts.length > 0 && request.hosts.length < racks.length)
    return err(
      `The Kubernetes operator needs a node in each rack (${racks.join(', ')}). Add ${racks.length} nodes or more.`,
    )
  const getPod = createPodNamer(nodes[0]!, name, racks)
  return ok({ ...request, hosts: request.hosts.map((_, index) => getPod(index)) })
}

const getOrdinal = ({ name }: Node) => Number(name.slice(name.lastIndexOf('-') + 1))

export function adaptRequestToStatefulSet(
  procedure: string,
  request: PlanRequest,
  cluster: Cluster,
): Result<PlanRequest, PlanError> {
  const listSiblings = (node: Node) =>
    findKubernetesObject(node)?.kind === 'StatefulSet'
      ? cluster.nodes.filter(other => findKubernetesObject(other) === findKubernetesObject(node))
      : []

  const node = cluster.nodes.find(({ name }) => name === request.node)
  const last = node && listSiblings(node).find(other => getOrdinal(other) > getOrdinal(node))
  if (node && last && (procedure === 'decommission' || procedure === 'remove-node'))
    return err(
      joinTexts(
        `StatefulSet ${getDeclaredName(node)} can remove only its pod with the highest number, and would recreate ${node.name}.`,
        procedure === 'decommission' && 'To get fewer nodes, decommission the pod with the highest number.',
        text`To replace node ${node.name}, use ${mentionPlan('replace-node')}.`,
      ),
    )

  const datacenter = findRequestedDatacenter(request, cluster)
  if (procedure !== 'add-node' || !datacenter) return ok(request)

  // Each new pod gets the next number in the StatefulSet of its rack, which may also serve other racks.
  // Racks are not filled in here: the procedure refuses a host without one.
  const lastOrdinals = new Map<Node, number>()
  const hosts = request.hosts.map((host): NewHost => {
    const reference = datacenter.nodes.find(({ location }) => knownValue(location.rack) === host.rack)
    const siblings = reference ? listSiblings(reference) : []
    const [first] = siblings
    if (!first) return host

    const ordinal = (lastOrdinals.get(first) ?? Math.max(...siblings.map(getOrdinal))) + 1
    lastOrdinals.set(first, ordinal)
    return { ...host, name: `${getDeclaredName(first)}-${ordinal}` }
  })
  return ok({ ...request, hosts })
}
