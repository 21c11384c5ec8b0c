/** Clusters that operators of Kubernetes make: datacenters that share their seeds are one. */

import type { SourceFile } from '../../source/source-file.ts'
import type { DeployedNode, Deployment, DeploymentFault, DeploymentSources, NoNode } from '../deployment.ts'
import { mapWithinLimit, readWithinLimit } from '../node-limit.ts'
import { declaredDatacenter } from './cass-operator.ts'
import { clusterLabel, type Datacenter } from './datacenter.ts'
import { datacenterNodes, seedNamesOf } from './datacenter-nodes.ts'
import { environmentsOf } from './environments.ts'
import { blockOf, itemsOf, textOf } from './fields.ts'
import { k8ssandraDatacenters } from './k8ssandra-operator.ts'
import type { KubernetesObject } from './objects.ts'
import { systemKeyspaces } from './system-keyspaces.ts'

interface OperatedCluster {
  readonly form: 'k8ssandra' | 'cass-operator'
  /** What may be one with it: an environment, a namespace, a name of objects. */
  readonly scope: string
  readonly datacenters: readonly Datacenter[]
  /** Datacenters that the resource only names. */
  readonly otherDatacenters: readonly string[]
  readonly object: KubernetesObject
}

export function operatorClusters(
  objects: readonly KubernetesObject[],
  { cache }: DeploymentSources,
): readonly Deployment[] {
  const operated = objects.filter(({ kind, group }) => kindsOf[kind] === group)
  const environmentOf = environmentsOf(
    operated.map(({ kind, namespace, name, file }) => ({
      identity: `${kind}/${namespace}/${name.value}`,
      path: file.path,
    })),
  )
  const others = operated.filter(object => otherServer(object) !== undefined)
  const clusters = clustersOf(
    operated.filter(object => !others.includes(object)),
    environmentOf,
  )
  const namesByScope = firstNames(clusters)
  return [
    ...readWithinLimit(clusters, cluster => deploymentOf(cluster, namesByScope.get(cluster.scope), cache)),
    ...others.map(deploymentOfOthers),
  ]
}

const kindsOf: { readonly [kind: string]: string } = {
  K8ssandraCluster: 'k8ssandra.io',
  CassandraDatacenter: 'cassandra.datastax.com',
}

function clustersOf(
  objects: readonly KubernetesObject[],
  environmentOf: (path: string) => string,
): readonly OperatedCluster[] {
  const scopeOf = (datacenter: Datacenter) =>
    [environmentOf(datacenter.file.path), datacenter.namespace ?? '', clusterLabel(datacenter)].join(':')
  const byName = new Map<string, OperatedCluster>()
  const clusters: OperatedCluster[] = []
  for (const object of objects) {
    if (object.kind === 'K8ssandraCluster') {
      const datacenters = k8ssandraDatacenters(object)
      const otherDatacenters = itemsOf(object.root, 'spec', 'externalDatacenters').flatMap(
        item => textOf(item)?.value ?? [],
      )
      const [first] = datacenters
      if (first) clusters.push({ form: 'k8ssandra', scope: scopeOf(first), datacenters, otherDatacenters, object })
      continue
    }
    const datacenter = declaredDatacenter(object)
    if (!datacenter) continue
    const scope = scopeOf(datacenter)
    const key = `${scope}:${datacenter.clusterName.value}`
    const known = byName.get(key)
    byName.set(key, {
      form: 'cass-operator',
      scope,
      datacenters: [...(known?.datacenters ?? []), datacenter],
      otherDatacenters: [],
      object: known?.object ?? object,
    })
  }
  return [...clusters, ...byName.values()]
}

/** By scope, the first cluster there: one with another name collides with it. */
function firstNames(clusters: readonly OperatedCluster[]): ReadonlyMap<string, Datacenter['clusterName']> {
  const names = new Map<string, Datacenter['clusterName']>()
  for (const { scope, datacenters } of clusters) if (!names.has(scope)) names.set(scope, datacenters[0]!.clusterName)
  return names
}

function deploymentOf(
  cluster: OperatedCluster,
  first: Datacenter['clusterName'] | undefined,
  cache: DeploymentSources['cache'],
): Deployment {
  const { form, scope, datacenters, otherDatacenters, object } = cluster
  const seedNames = seedNamesOf(datacenters)
  const nodesOf = (datacenter: Datacenter) => {
    const { file, objectName, clusterName } = datacenter
    const key = `kubernetes:${file.path}:${objectName.value}:${clusterName.value}`
    const make = () => datacenterNodes(datacenter, seedNames)
    return cache.getOrCompute(key, [objectName.span, seedNames.join()], make)
  }
  const nodes = mapWithinLimit(datacenters, nodesOf, made => made).flat()
  return {
    form,
    scope: `${scope}:${datacenters[0]!.clusterName.value}`,
    nodes: withFaults(nodes, collisions(cluster, first)),
    noNodes: [],
    schemas: form === 'k8ssandra' ? [systemKeyspaces(datacenters, otherDatacenters, object.name.span)] : [],
    uses: new Set(),
    otherDatacenters,
    mayHaveOtherNodes: datacenters.some(({ hasOtherSeeds }) => hasOtherSeeds),
  }
}

function collisions({ datacenters }: OperatedCluster, first: Datacenter['clusterName'] | undefined): DeploymentFault[] {
  const [datacenter] = datacenters
  if (!first || !datacenter || first.value === datacenter.clusterName.value) return []
  const both = clusterLabel(datacenter)
  return [{ kind: 'names-collide', at: datacenter.clusterName.span, other: first, both }]
}

function withFaults(nodes: readonly DeployedNode[], faults: readonly DeploymentFault[]): readonly DeployedNode[] {
  const [first, ...others] = nodes
  return first && faults.length > 0 ? [{ ...first, faults: [...(first.faults ?? []), ...faults] }, ...others] : nodes
}

/** DataStax's servers have other settings, and are not judged. */
function otherServer({ root }: KubernetesObject): string | undefined {
  const server = textOf(blockOf(root, 'spec'), 'serverType') ?? textOf(blockOf(root, 'spec', 'cassandra'), 'serverType')
  return server && server.value !== 'cassandra' ? server.value : undefined
}

function deploymentOfOthers(object: KubernetesObject): Deployment {
  const { name, file } = object
  const noNode: NoNode = { name: name.value, span: name.span, why: `runs ${otherServer(object)?.toUpperCase()}` }
  return { ...emptyDeployment(file), noNodes: [noNode] }
}

function emptyDeployment({ path }: SourceFile): Deployment {
  return { form: 'cass-operator', scope: path, nodes: [], noNodes: [], schemas: [], uses: new Set() }
}
