/** Clusters of plain manifests: all pods of an environment that run Cassandra, and the CQL that stands beside them. */

import { memo } from '../../cache/memo.ts'
import type { SourceFile } from '../../source/source-file.ts'
import { textAt } from '../../source/span.ts'
import type { DeployedNode, Deployment, DeploymentSources } from '../deployment.ts'
import { mapWithinLimit } from '../node-limit.ts'
import { configMapsFor } from './config-maps.ts'
import { environmentsOf } from './environments.ts'
import { blockOf } from './fields.ts'
import { generatedMaps } from './kustomize/generated-maps.ts'
import { customized } from './kustomize/kustomizations.ts'
import { isList, type KubernetesObject, type Manifest, manifestsOf, objectsOfKinds } from './objects.ts'
import { hostNamesIn, isInside } from './pod-host-names.ts'
import { tiedBySeeds } from './tied-environments.ts'
import { kindsOfWorkloads, type Workload, type WorkloadNode, workloadOf } from './workloads.ts'

const kindOfServices: ReadonlySet<string> = new Set(['Service'])

/** Documents beside those of pods: objects that pods are made with or reached by, whatever they speak of. */
const manifestsBeside = memo((file: SourceFile): readonly Manifest[] =>
  manifestsOf(file).filter(({ kind }) => kind === 'ConfigMap' || kind === 'Service' || isList(kind)),
)

/** The same list as long as none of its files is edited. */
function allBeside({ byPath, cache }: DeploymentSources): readonly Manifest[] {
  const lists: (readonly Manifest[])[] = []
  for (const file of byPath.values()) {
    const beside = manifestsBeside(file)
    if (beside.length > 0) lists.push(beside)
  }
  return cache.getOrCompute('manifests beside pods', lists, () => lists.flat())
}

/** `ofCassandra`: documents that speak of it. */
export function manifestClusters(ofCassandra: readonly Manifest[], sources: DeploymentSources): readonly Deployment[] {
  const objects = customized(objectsOfKinds(ofCassandra, kindsOfWorkloads), sources)
  if (objects.length === 0) return []
  const manifests = allBeside(sources)
  const generated = generatedMaps(sources)
  const workloads = mapWithinLimit(
    objects,
    object => ({ object, workload: recalledWorkload(object, { manifests, generated }, sources) }),
    ({ workload }) => workload.nodes.map(({ node }) => node),
  )
  const nodes = workloads.flatMap(({ workload }) => workload.nodes)
  const findServices = () => servicesFor(nodes, manifests)
  const services = sources.cache.getOrCompute('services for Cassandra', [...objects, manifests], findServices)
  const namesOf = hostNamesIn(nodes, services)
  const reachOf = (one: WorkloadNode): Reach => ({
    hostNames: namesOf(one),
    ...(isInside(one, services) ? { clientsFrom: 'network' } : {}),
  })
  const named = new Map(nodes.map(one => [one, withReach(one, reachOf(one), sources)]))
  const environmentOf = environmentsOf(
    workloads.map(({ object: { kind, name, file }, workload }) => ({
      // A Deployment and a StatefulSet that run Cassandra under one name are alternatives.
      identity: `${workload.nodes.length > 0 ? 'Cassandra' : kind}/${textAt(name.span)}`,
      path: file.path,
    })),
  )
  const deployments = [...new Set(objects.map(({ file }) => environmentOf(file.path)))].map(
    (environment): Deployment => {
      const here = workloads.filter(({ object }) => environmentOf(object.file.path) === environment)
      const all = here.map(({ workload }) => workload)
      return {
        form: 'kubernetes',
        scope: `kubernetes:${environment}`,
        nodes: all.flatMap(workload => workload.nodes.map(one => named.get(one)!)),
        noNodes: all.flatMap(workload => workload.noNodes),
        schemas: [],
        uses: new Set(all.flatMap(workload => workload.uses)),
        mayHaveOtherNodes: all.some(workload => workload.mayHaveMore),
      }
    },
  )
  return tiedBySeeds(deployments.filter(({ nodes, noNodes }) => nodes.length + noNodes.length > 0))
}

type Reach = Pick<DeployedNode, 'hostNames' | 'clientsFrom'>

function withReach({ node, object }: WorkloadNode, reach: Reach, { cache }: DeploymentSources): DeployedNode {
  const key = `pod:${object.file.path}:${object.namespace ?? ''}:${node.name}`
  return cache.getOrCompute(key, [node, reach.hostNames?.join(), reach.clientsFrom], () => ({ ...node, ...reach }))
}

/** A service finds pods by their labels; one without a word of them is not read. */
function servicesFor(nodes: readonly WorkloadNode[], manifests: readonly Manifest[]): readonly KubernetesObject[] {
  const templates = new Set(nodes.map(({ template }) => template))
  const labels = [...templates].flatMap(template => blockOf(template, 'metadata', 'labels')?.entries ?? [])
  const words = new Set(labels.flatMap(({ value }) => (value?.kind === 'scalar' ? value.text : [])))
  const speaking = manifests.filter(({ file, part }) => {
    const document = file.text.slice(part.start, part.end)
    return [...words].some(word => document.includes(word))
  })
  return objectsOfKinds(speaking, kindOfServices)
}

function recalledWorkload(
  object: KubernetesObject,
  {
    manifests,
    generated,
  }: { readonly manifests: readonly Manifest[]; readonly generated: readonly KubernetesObject[] },
  { cache }: DeploymentSources,
): Workload {
  const key = `workload:${object.file.path}:${object.kind}/${object.name.value}`
  const findMaps = () => configMapsFor(object, manifests, generated)
  const configMaps = cache.getOrCompute(`maps of ${key}`, [object, manifests, ...generated], findMaps)
  return cache.getOrCompute(key, [object, ...configMaps.values()], () => workloadOf(object, configMaps))
}
