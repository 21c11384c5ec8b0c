/** Recognizes the resources of other databases, and of Cassandra operators that Foretell does not read. */
import { allAspects } from '../../source/not-analyzed.ts'
import type { Deployment } from '../deployment.ts'
import { listNotAnalyzed, skipOtherDatabase } from '../skipped-input.ts'
import type { KubernetesObject } from './objects.ts'
import { readManifestString } from './resource-fields.ts'

/** Matches the kinds of resources that declare the nodes of Cassandra or of a related database. */
export const databaseKindPattern =
  /^(?:(?:Cassandra|K8ssandra|Elassandra|Scylla|ScyllaDB)(?:Cluster|Data[Cc]enter)?|MultiCasskop|Cluster)$/

const productsByServerType: ReadonlyMap<string, string> = new Map([
  ['dse', 'DataStax Enterprise (DSE)'],
  ['hcd', 'DataStax HCD'],
])

function findOtherProduct({ kind, group, root }: KubernetesObject): string | undefined {
  if (group.includes('scylla')) return 'ScyllaDB'
  if (kind.startsWith('Elassandra')) return 'Elassandra'
  const type =
    readManifestString(root, 'spec', 'serverType') ?? readManifestString(root, 'spec', 'cassandra', 'serverType')
  return type && type.value !== 'cassandra'
    ? (productsByServerType.get(type.value) ?? 'another server type')
    : undefined
}

function hasReader({ kind, group }: KubernetesObject): boolean {
  const id = `${group}/${kind}`
  if (id === 'k8ssandra.io/K8ssandraCluster' || id === 'cassandra.datastax.com/CassandraDatacenter') return true
  return group.endsWith('db.orange.com') || kind === 'CassandraDataCenter'
}

export const isSupportedResource = (object: KubernetesObject): boolean =>
  hasReader(object) && findOtherProduct(object) === undefined

export function readUnsupportedResource(object: KubernetesObject): readonly Deployment[] {
  const { kind, group, name, file } = object
  const product = findOtherProduct(object)
  if (!product && kind === 'Cluster' && !group.includes('cassandra')) return []
  const reason = `It declares Cassandra with a ${kind} resource of ${group || 'an operator'}, which Foretell does not read.`
  const skipped = product ? skipOtherDatabase(name.span, product) : { span: name.span, reason }
  const nonNodes = product
    ? [
        {
          name: name.value,
          span: name.span,
          reason: `runs ${product}`,
          hostNames: [name.value, `${name.value}-client`],
        },
      ]
    : []
  const notAnalyzed = listNotAnalyzed([skipped], allAspects)
  return [{ kind: 'kubernetes', scope: file.path, nodes: [], nonNodes, schemas: [], usedPaths: new Set(), notAnalyzed }]
}
