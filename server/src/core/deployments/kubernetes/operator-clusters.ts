/** Reads the clusters that Kubernetes operators create. Datacenters that share their seeds form one cluster. */

import { allAspects } from '../../source/not-analyzed.ts'
import type { DeployedNode, Deployment, DeploymentFault, DeploymentSources } from '../deployment.ts'
import { throwIfTooManyNodes } from '../node-limit.ts'
import { createSkippedDeployments, hasHiddenNodes, listNotAnalyzed, skipUnknownDefaults } from '../skipped-input.ts'
import { readCassOperatorDatacenter } from './cass-operator.ts'
import { hasKnownBuilder } from './datacenter-files.ts'
import { buildOperatorDatacenterNodes, listSeedServiceNames } from './datacenter-nodes.ts'
import { detectKubernetesEnvironments } from './environments.ts'
import { readK8ssandraDatacenters } from './k8ssandra-operator.ts'
import type { KubernetesObject } from './objects.ts'
import { getOperatorClusterLabel, type OperatorDatacenter } from './operator-datacenter.ts'
import { readKubernetesListField, readManifestString } from './resource-fields.ts'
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
  const clusters = groupIntoClusters(resources, getEnvironment)
  throwIfTooManyNodes(clusters.flatMap(({ datacenters }) => datacenters.map(({ size }) => size)))
  const namesByScope = findFirstNames(clusters)
  const reason = 'The resource has no datacenters. If it is a patch, no kustomization applies it.'
  const incomplete = resources.filter(
    ({ kind, root }) =>
      kind === 'K8ssandraCluster' && readKubernetesListField(root, 'spec', 'cassandra', 'datacenters').length === 0,
  )
  return [
    ...clusters.map(cluster => createDeployment(cluster, namesByScope.get(cluster.scope), cache)),
    ...incomplete.flatMap(({ name, skipped = [] }) =>
      createSkippedDeployments('k8ssandra', skipped.length > 0 ? skipped : [{ span: name.span, reason }]),
    ),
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
    const key = `kubernetes:${file.path}:${datacenter.namespace ?? ''}:${objectName.value}:${clusterName.value}`
    const build = () => buildOperatorDatacenterNodes(datacenter, seedNames)
    return cache.getOrCompute(key, [datacenter.resource?.object, seedNames.join()], build)
  }

  const skipped = datacenters.flatMap(datacenter => datacenter.skipped)
  const withoutVersion = datacenters
    .filter(datacenter => !hasKnownBuilder(datacenter))
    .map(({ objectName }) => skipUnknownDefaults(objectName.span, 'a datacenter without `serverVersion`'))
  const nodes = hasHiddenNodes(skipped) ? [] : datacenters.flatMap(getNodes)

  return {
    kind,
    scope: `${scope}:${datacenters[0]!.clusterName.value}`,
    nodes: addFaults(nodes, findNameCollisions(cluster, firstName)),
    nonNodes: [],
    schemas:
      kind === 'k8ssandra' && nodes.length > 0 ? [renderSystemKeyspaces(datacenters, otherDatacenters, object)] : [],
    usedPaths: new Set(),
    notAnalyzed: listNotAnalyzed([...skipped, ...(nodes.length > 0 ? withoutVersion : [])], allAspects),
    nodeGroups: datacenters.flatMap(({ objectName, size }) => [
      { kind: 'CassandraDatacenter', name: objectName.value, count: size },
      ...(kind === 'k8ssandra' ? [{ kind: 'K8ssandraCluster', name: object.name.value, count: size }] : []),
    ]),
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
