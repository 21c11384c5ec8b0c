/**
 * Reads Kubernetes manifests and operator resources as deployments. In a large tree, only files that mention Cassandra
 * are parsed.
 */

import { memoize } from '../../cache/memoize.ts'
import type { RenderedFile } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Deployment, DeploymentSources } from '../deployment.ts'
import { readDeploymentsWithinNodeLimit } from '../node-limit.ts'
import { readCasskopDeployment } from './casskop.ts'
import { readInstaclustrDeployment } from './instaclustr.ts'
import { applyKustomizations } from './kustomize/kustomizations.ts'
import { readManifestDeployments } from './manifest-clusters.ts'
import { extractCqlFromManifests } from './manifest-schemas.ts'
import { findKubernetesObjectsByKind, type KubernetesManifest, listManifests } from './objects.ts'
import { readOperatorDeployments } from './operator-clusters.ts'

const operatorKinds = new Set([
  'K8ssandraCluster',
  'CassandraDatacenter',
  'CassandraCluster',
  'MultiCasskop',
  'CassandraDataCenter',
])

interface ManifestScan {
  /** Documents that may declare nodes. */
  readonly manifests: readonly KubernetesManifest[]
  readonly schemas: readonly RenderedFile[]
}

/** Scans a file for Cassandra manifests and CQL. Each file is scanned once, and most belong to other applications. */
export const scanManifestFile = memoize((file: SourceFile): ManifestScan | undefined => {
  if (!/cassandra|cqlsh|\.cql\b/i.test(file.text)) return undefined
  const documents = listManifests(file)
  const manifests = documents.filter(({ part }) => /cassandra/i.test(file.text.slice(part.start, part.end)))
  return documents.length === 0 ? undefined : { manifests, schemas: extractCqlFromManifests(documents) }
})

export function readKubernetesDeployments(sources: DeploymentSources): readonly Deployment[] {
  const scans: ManifestScan[] = []
  for (const file of sources.byPath.values()) {
    const scan = scanManifestFile(file)
    if (scan) scans.push(scan)
  }
  const manifests = scans.flatMap(scan => scan.manifests)
  const objects = applyKustomizations(findKubernetesObjectsByKind(manifests, operatorKinds), sources)
  const instaclustr = objects.filter(({ kind }) => kind === 'CassandraDataCenter')
  const casskop = objects.filter(({ group }) => group.endsWith('db.orange.com'))
  return [
    ...readOperatorDeployments(objects, sources),
    ...readDeploymentsWithinNodeLimit(instaclustr, readInstaclustrDeployment),
    ...readDeploymentsWithinNodeLimit(casskop, readCasskopDeployment),
    ...readManifestDeployments(manifests, sources),
    ...scans.flatMap(({ schemas }) => (schemas.length > 0 ? [createSchemaDeployment(schemas)] : [])),
  ]
}

/** Creates a deployment for CQL without nodes. Like a CQL file, it belongs to the closest cluster. */
function createSchemaDeployment(schemas: readonly RenderedFile[]): Deployment {
  const scope = `schemas:${schemas[0]?.declaration.file.path}`
  return { kind: 'kubernetes', scope, nodes: [], nonNodes: [], schemas, usedPaths: new Set() }
}
