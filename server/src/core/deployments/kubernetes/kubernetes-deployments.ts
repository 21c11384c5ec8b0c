/** Kubernetes manifests and operators' resources. Of a large tree only files that speak of Cassandra are read. */

import { memo } from '../../cache/memo.ts'
import type { RenderedFile } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Deployment, DeploymentSources } from '../deployment.ts'
import { readWithinLimit } from '../node-limit.ts'
import { casskopDeployment } from './casskop.ts'
import { instaclustrDeployment } from './instaclustr.ts'
import { customized } from './kustomize/kustomizations.ts'
import { manifestClusters } from './manifest-clusters.ts'
import { schemasOf } from './manifest-schemas.ts'
import { type Manifest, manifestsOf, objectsOfKinds } from './objects.ts'
import { operatorClusters } from './operator-clusters.ts'

const kindsOfOperators = new Set([
  'K8ssandraCluster',
  'CassandraDatacenter',
  'CassandraCluster',
  'MultiCasskop',
  'CassandraDataCenter',
])

interface Speaking {
  /** Documents that may declare nodes. */
  readonly manifests: readonly Manifest[]
  readonly schemas: readonly RenderedFile[]
}

/** Asked once of each file: most of them are other programs'. */
export const speakingOf = memo((file: SourceFile): Speaking | undefined => {
  if (!/cassandra|cqlsh|\.cql\b/i.test(file.text)) return undefined
  const all = manifestsOf(file)
  const manifests = all.filter(({ part }) => /cassandra/i.test(file.text.slice(part.start, part.end)))
  return all.length === 0 ? undefined : { manifests, schemas: schemasOf(all) }
})

export function kubernetesDeployments(sources: DeploymentSources): readonly Deployment[] {
  const speaking: Speaking[] = []
  for (const file of sources.byPath.values()) {
    const found = speakingOf(file)
    if (found) speaking.push(found)
  }
  const manifests = speaking.flatMap(one => one.manifests)
  const objects = customized(objectsOfKinds(manifests, kindsOfOperators), sources)
  const instaclustr = objects.filter(({ kind }) => kind === 'CassandraDataCenter')
  const casskop = objects.filter(({ group }) => group.endsWith('db.orange.com'))
  return [
    ...operatorClusters(objects, sources),
    ...readWithinLimit(instaclustr, instaclustrDeployment),
    ...readWithinLimit(casskop, casskopDeployment),
    ...manifestClusters(manifests, sources),
    ...speaking.flatMap(({ schemas }) => (schemas.length > 0 ? [deploymentOfSchemas(schemas)] : [])),
  ]
}

/** CQL without nodes of its own: it belongs to whatever cluster stands nearest, like a file of CQL. */
function deploymentOfSchemas(schemas: readonly RenderedFile[]): Deployment {
  const scope = `schemas:${schemas[0]?.declaration.file.path}`
  return { form: 'kubernetes', scope, nodes: [], noNodes: [], schemas, uses: new Set() }
}
