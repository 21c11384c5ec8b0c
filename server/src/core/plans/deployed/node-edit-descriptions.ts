/** Describes how to add nodes to a deployment and remove them from it. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { knownValue } from '../../source/fact.ts'
import { changeValue, type EditDescription, toLines } from '../output/edit-description.ts'
import { formatNodes } from '../output/name-lists.ts'
import { describeYamlChange } from '../output/yaml-changes.ts'
import type { PendingEdit } from './pending-edit.ts'
import { findKubernetesObject, formatSourceLocation, getDeclaredName, getNodePlatform } from './platform.ts'
import { findSettingLocation, findVariable } from './setting-locations.ts'

type Description = Omit<EditDescription, 'isManual'>
type Addition = Extract<PendingEdit, { kind: 'add' }>

const getDatacenter = (node: Node) => getNodeDatacenter(node) ?? ''
const getRack = ({ location }: Node) => knownValue(location.rack) ?? ''
const isOperatorPod = (node: Node) => ['k8ssandra', 'cass-operator'].includes(getNodePlatform(node))
const countInDatacenter = ({ nodes }: Cluster, node: Node) =>
  nodes.filter(other => getDatacenter(other) === getDatacenter(node)).length

/** `cluster` is the cluster before the step. */
export function describeAddedNodes(additions: readonly Addition[], cluster: Cluster): readonly Description[] {
  const [first] = additions
  if (!first) return []
  if (isOperatorPod(first.node)) return [describeOperatorGrowth(additions, cluster)]
  const descriptions = additions.map((addition, index) => describeAddedNode(addition, cluster, index === 0))
  const { preparation } =
    first.changes
      .map(change => findSettingLocation(first.reference, change, false))
      .find(location => location.preparation) ?? {}
  return preparation ? [...descriptions, { where: preparation, changes: [] }] : descriptions
}

function describeAddedNode({ node, reference, changes }: Addition, { nodes }: Cluster, isFirst: boolean): Description {
  const platform = getNodePlatform(node)
  const statefulSet = node.name.slice(0, node.name.lastIndexOf('-'))
  const siblings = platform === 'kubernetes' ? nodes.filter(other => getDeclaredName(other) === statefulSet) : []
  if (siblings[0]) return describeResize(siblings[0], siblings.length, 1)

  const noun = { compose: 'service', kubernetes: 'StatefulSet' }[platform as string] ?? 'host'
  const formatValue = (name: string, value: string) => `${findVariable(reference, { name }) ?? name}: ${value}`
  const [address] = node.deployed!.addresses ?? []
  const hasFixedAddress =
    reference.knownAddresses.length > 0 && address !== undefined && changes.every(({ to }) => to?.text !== address)
  const likewise = `Add ${noun} ${node.name} in the same way:`

  return {
    where: !isFirst
      ? likewise
      : joinSentences(
          `In ${formatSourceLocation(reference.span)}, add ${noun} ${node.name} as a copy of ${getDeclaredName(reference)}${noun === 'service' ? ', but with its own data volume' : ''}.`,
          'The new node must not be in its own seed list.',
          'It needs these values:',
        ),
    changes: [
      ...toLines([
        formatValue('dc', getDatacenter(node)),
        formatValue('rack', getRack(node)),
        ...(platform === 'kubernetes' ? ['spec.replicas: 1'] : []),
        ...(hasFixedAddress ? [`address: ${address}`] : []),
      ]),
      ...changes.map(change => describeYamlChange(change, [reference], findVariable(reference, change))),
    ],
  }
}

function describeOperatorGrowth(additions: readonly Addition[], cluster: Cluster): Description {
  const { node, reference } = additions[0]!
  const size = countInDatacenter(cluster, node)
  if (size > 0) return describeResize(reference, size, additions.length)
  const racks = unique(additions.map(addition => getRack(addition.node))).sort()
  const fields = [`size: ${additions.length}`, `racks: [${racks.map(name => `{name: ${name}}`).join(', ')}]`]
  const location = formatSourceLocation(reference.span)
  if (getNodePlatform(node) === 'k8ssandra')
    return {
      where: joinSentences(
        `In ${location}, add this entry at the end of ${code('spec.cassandra.datacenters')}.`,
        'Add `k8sContext` if the datacenter runs in another Kubernetes cluster:',
      ),
      changes: toLines([`- metadata: {name: ${getDatacenter(node)}}`, ...fields.map(field => `  ${field}`)]),
    }
  return {
    where: joinSentences(
      `Copy CassandraDatacenter ${getDeclaredName(reference)} (${location}), without its ${code('datacenterName')}.`,
      'In another namespace or Kubernetes cluster, the copy also needs `additionalSeeds` and the same superuser secret.',
      'Set these fields:',
    ),
    changes: toLines([
      `metadata.name: ${getDatacenter(node)}`,
      'metadata.annotations: {cassandra.datastax.com/skip-user-creation: "true"}',
      ...fields.map(field => `spec.${field}`),
    ]),
  }
}

function describeResize(node: Node, size: number, difference: number): Description {
  const [noun, field] = isOperatorPod(node) ? ['datacenter', 'size'] : ['StatefulSet', 'spec.replicas']
  return {
    where: `In ${noun} ${getDeclaredName(node)} (${formatSourceLocation(node.span)}):`,
    changes: [changeValue(field, size, size + difference)],
  }
}

export function describeRemovedNodes(removed: readonly Node[], cluster: Cluster): readonly Description[] {
  const getDeclaration = (node: Node) => `${formatSourceLocation(node.span)} ${getDeclaredName(node)}`
  const declared = groupBy(
    cluster.nodes.filter(({ deployed }) => deployed),
    getDeclaration,
  )
  const resized: Description[] = []
  const deleted: Node[] = []
  for (const [declaration, nodes] of groupBy(removed, getDeclaration)) {
    const size = declared.get(declaration)?.length ?? 0
    if (size <= nodes.length) deleted.push(nodes[0]!)
    else if (getNodePlatform(nodes[0]!) !== 'compose') resized.push(describeResize(nodes[0]!, size, -nodes.length))
    else
      resized.push({
        where: `In service ${getDeclaredName(nodes[0]!)} (${formatSourceLocation(nodes[0]!.span)}):`,
        changes: [changeValue('replicas', size, size - nodes.length)],
      })
  }
  const [first] = deleted
  if (!first) return resized
  const nouns: Partial<Record<string, string>> = { compose: 'service', ansible: 'host', k8ssandra: 'datacenter' }
  const noun = nouns[getNodePlatform(first)] ?? findKubernetesObject(first)?.kind ?? 'node'
  const names = deleted.map(node => `${getDeclaredName(node)} (${formatSourceLocation(node.span)})`)
  return [...resized, { where: `Remove ${formatNodes(names, noun)}.`, changes: [] }]
}
