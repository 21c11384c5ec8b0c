/** Reads the clusters that Kubernetes operators create. Datacenters that share their seeds form one cluster. */

import type { SourceFile } from '../../source/source-file.ts'
import type {
  DeployedNode,
  Deployment,
  DeploymentFault,
  DeploymentSources,
  NonCassandraService,
} from '../deployment.ts'
import { mapOrThrowAtNodeLimit, readDeploymentsWithinNodeLimit } from '../node-limit.ts'
import { readCassOperatorDatacenter } from './cass-operator.ts'
import { buildOperatorDatacenterNodes, listSeedServiceNames } from './datacenter-nodes.ts'
import { detectKubernetesEnvironments } from './environments.ts'
import { readK8ssandraDatacenters } from './k8ssandra-operator.ts'
import type { KubernetesObject } from './objects.ts'
import { getOperatorClusterLabel, type OperatorDatacenter } from './operator-datacenter.ts'
import { findManifestMapping, readKubernetesListField, readManifestString } from './resource-fields.ts'
import { renderSystemKeyspaces } from './system-keyspaces.ts'

interface OperatorCluster {
  readonly kind: 'k8ssandra' | 'cass-operator'
  /** The environment, namespace and object name. Only datacenters with the same scope can form one cluster. */
  readonly scope: string
  readonly datacenters: readonly OperatorDatacenter[]
  /** Datacenters that the resource names but does not declare. */
  readonly otherDatacenters: readonly string[]
  readonly object: KubernetesObject
}

export function readOperatorDeployments(
  objects: readonly KubernetesObject[],
  { cache }: DeploymentSources,
): readonly Deployment[] {
  const resources = objects.filter(({ kind, group }) => apiGroupsByKind[kind] === group)
  const getEnvironment = detectKubernetesEnvironments(
    resources.map(({ kind, namespace, name, file }) => ({
      identity: `${kind}/${namespace}/${name.value}`,
      path: file.path,
    })),
  )
  const otherServers = resources.filter(object => findOtherServerType(object) !== undefined)
  const clusters = groupIntoClusters(
    resources.filter(object => !otherServers.includes(object)),
    getEnvironment,
  )
  const namesByScope = findFirstNames(clusters)
  return [
    ...readDeploymentsWithinNodeLimit(clusters, cluster =>
      createDeployment(cluster, namesByScope.get(cluster.scope), cache),
    ),
    ...otherServers.map(createNonNodeDeployment),
  ]
}

const apiGroupsByKind: { readonly [kind: string]: string } = {
  K8ssandraCluster: 'k8ssandra.io',
  CassandraDatacenter: 'cassandra.datastax.com',
}

function groupIntoClusters(
  objects: readonly KubernetesObject[],
  getEnvironment: (path: string) => string,
): readonly OperatorCluster[] {
  const getScope = (datacenter: OperatorDatacenter) =>
    [getEnvironment(datacenter.file.path), datacenter.namespace ?? '', getOperatorClusterLabel(datacenter)].join(':')
  const byName = new Map<string, OperatorCluster>()
  const clusters: OperatorCluster[] = []
  for (const object of objects) {
    if (object.kind === 'K8ssandraCluster') {
      const datacenters = readK8ssandraDatacenters(object)
      const otherDatacenters = readKubernetesListField(object.root, 'spec', 'externalDatacenters').flatMap(
        item => readManifestString(item)?.value ?? [],
      )
      const [first] = datacenters
      if (first) clusters.push({ kind: 'k8ssandra', scope: getScope(first), datacenters, otherDatacenters, object })
      continue
    }
    const datacenter = readCassOperatorDatacenter(object)
    if (!datacenter) continue
    const scope = getScope(datacenter)
    const key = `${scope}:${datacenter.clusterName.value}`
    const existing = byName.get(key)
    byName.set(key, {
      kind: 'cass-operator',
      scope,
      datacenters: [...(existing?.datacenters ?? []), datacenter],
      otherDatacenters: [],
      object: existing?.object ?? object,
    })
  }
  return [...clusters, ...byName.values()]
}

/** Returns the first cluster name in each scope. A cluster with a different name in that scope collides with it. */
function findFirstNames(clusters: readonly OperatorCluster[]): ReadonlyMap<string, OperatorDatacenter['clusterName']> {
  const names = new Map<string, OperatorDatacenter['clusterName']>()
  for (const { scope, datacenters } of clusters) if (!names.has(scope)) names.set(scope, datacenters[0]!.clusterName)
  return names
}

function createDeployment(
  cluster: OperatorCluster,
  firstName: OperatorDatacenter['clusterName'] | undefined,
  cache: DeploymentSources['cache'],
): Deployment {
  const { kind, scope, datacenters, otherDatacenters, object } = cluster
  const seedNames = listSeedServiceNames(datacenters)
  const getNodes = (datacenter: OperatorDatacenter) => {
    const { file, objectName, clusterName } = datacenter
    const key = `kubernetes:${file.path}:${objectName.value}:${clusterName.value}`
    const build = () => buildOperatorDatacenterNodes(datacenter, seedNames)
    return cache.getOrCompute(key, [objectName.span, seedNames.join()], build)
  }
  const nodes = mapOrThrowAtNodeLimit(datacenters, getNodes, built => built).flat()
  return {
    kind,
    scope: `${scope}:${datacenters[0]!.clusterName.value}`,
    nodes: addFaults(nodes, findNameCollisions(cluster, firstName)),
    nonNodes: [],
    schemas: kind === 'k8ssandra' ? [renderSystemKeyspaces(datacenters, otherDatacenters, object.name.span)] : [],
    usedPaths: new Set(),
    otherDatacenters,
    mayHaveOtherNodes: datacenters.some(({ hasAdditionalSeeds }) => hasAdditionalSeeds),
  }
}

function findNameCollisions(
  { datacenters }: OperatorCluster,
  firstName: OperatorDatacenter['clusterName'] | undefined,
): DeploymentFault[] {
  const [datacenter] = datacenters
  if (!firstName || !datacenter || firstName.value === datacenter.clusterName.value) return []
  const sharedName = getOperatorClusterLabel(datacenter)
  return [{ kind: 'names-collide', span: datacenter.clusterName.span, otherName: firstName, sharedName }]
}

function addFaults(nodes: readonly DeployedNode[], faults: readonly DeploymentFault[]): readonly DeployedNode[] {
  const [first, ...rest] = nodes
  return first && faults.length > 0 ? [{ ...first, faults: [...(first.faults ?? []), ...faults] }, ...rest] : nodes
}

/** Returns the server type unless it is Cassandra. DataStax servers have different settings and are not checked. */
function findOtherServerType({ root }: KubernetesObject): string | undefined {
  const server =
    readManifestString(findManifestMapping(root, 'spec'), 'serverType') ??
    readManifestString(findManifestMapping(root, 'spec', 'cassandra'), 'serverType')
  return server && server.value !== 'cassandra' ? server.value : undefined
}

function createNonNodeDeployment(object: KubernetesObject): Deployment {
  const { name, file } = object
  const nonNode: NonCassandraService = {
    name: name.value,
    span: name.span,
    reason: `runs ${findOtherServerType(object)?.toUpperCase()}`,
  }
  return { ...createEmptyDeployment(file), nonNodes: [nonNode] }
}

function createEmptyDeployment({ path }: SourceFile): Deployment {
  return { kind: 'cass-operator', scope: path, nodes: [], nonNodes: [], schemas: [], usedPaths: new Set() }
}
