/** Says what became of each entry of a foretell.yaml that describes a cluster. */

import { memoize } from '../../cache/memoize.ts'
import type { ClusterConfig, ProjectConfig } from '../../project-config/project-config.ts'
import type { Span } from '../../source/span.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { listDistinctDatacenters } from '../cluster/cluster-extent.ts'
import { takesStatedFacts } from '../cluster/single-node.ts'
import type { InputState } from '../input-state.ts'
import { listStatedConflicts } from './stated-conflicts.ts'
import { findStatedKeyspace } from './stated-keyspaces.ts'

interface Entry {
  readonly key: string
  /** Where a conflict would be reported. */
  readonly spans: readonly (Span | undefined)[]
  readonly isUsedBy: (cluster: Cluster) => boolean
  /** The reason, if there are clusters and none uses it. */
  readonly why: string
}

export function listEntryStates(config: ProjectConfig, allClusters: readonly Cluster[]): readonly InputState[] {
  const file = config.file?.path
  if (file === undefined) return []

  const clusters = allClusters.filter(cluster => cluster.config.file === config.file)
  const entries = [
    ...listScopeEntries(config, ''),
    ...listNodeEntries(config),
    ...[...config.clusters].flatMap(([name, own]) =>
      listScopeEntries(own, `clusters.${name}.`).map(entry =>
        clusters.some(cluster => cluster.config.own === own) ? entry : { ...entry, why: 'no cluster has that name' },
      ),
    ),
  ]

  return entries.map(({ key, spans, isUsedBy, why }): InputState => {
    const rivals = clusters.filter(cluster =>
      listStatedConflicts(cluster).some(({ span }) => spans.some(own => own && contains(own, span))),
    )
    if (rivals.length > 0) return { file, key, state: 'contradicts', clusters: rivals }

    const users = clusters.filter(isUsedBy)
    if (users.length > 0) return { file, key, state: 'used', clusters: users }
    return { file, key, state: 'unused', why: clusters.length === 0 ? 'no cluster was found' : why }
  })
}

const contains = (outer: Span, inner: Span): boolean =>
  outer.file.path === inner.file.path && outer.start <= inner.start && inner.end <= outer.end

const notTaken = 'each cluster has its own entry, or is only for developers'

function listScopeEntries(scope: ProjectConfig | ClusterConfig, prefix: string): readonly Entry[] {
  const { datacenters, keyspaces, authentication, workloads, assertions } = scope
  const entries: Entry[] = [
    ...[...datacenters].map(([name, { members, span, state }]) => ({
      key: `datacenters.${name}`,
      spans: [span, members?.span, members?.rackCount?.span],
      isUsedBy: (cluster: Cluster) =>
        members
          ? !!cluster.stated?.sizes.has(name) && cluster.config.datacenters.get(name)?.members === members
          : hasScope(cluster, scope) && (!!state || listDistinctDatacenters(cluster).includes(name)),
      why: members ? notTaken : 'no cluster has that datacenter',
    })),
    ...[...keyspaces].map(([name, entry]) => ({
      key: `keyspaces.${name}`,
      spans: [entry.span, entry.replication.span],
      isUsedBy: (cluster: Cluster) =>
        takesStatedFacts(cluster) &&
        cluster.keyspaces.some(keyspace => findStatedKeyspace(cluster.config, keyspace.name) === entry),
      why: notTaken,
    })),
    ...workloads.map((workload, i) => ({
      key: `workloads[${i}]`,
      spans: [],
      isUsedBy: ({ config }: Cluster) => config.workloads.includes(workload),
      why: 'each cluster has its own workload for that keyspace',
    })),
    ...assertions.map((assertion, i) => ({
      key: `assertions[${i}]`,
      spans: [],
      isUsedBy: ({ config }: Cluster) => config.assertions.includes(assertion),
      why: notTaken,
    })),
  ]

  if (authentication)
    entries.push({
      key: 'authentication',
      spans: [authentication.span],
      isUsedBy: cluster => takesStatedFacts(cluster) && cluster.config.authentication === authentication,
      why: notTaken,
    })

  return entries.map(entry => ({ ...entry, key: prefix + entry.key }))
}

const hasScope = ({ config }: Cluster, scope: ProjectConfig | ClusterConfig): boolean =>
  'file' in scope || config.own === scope

const listNodeEntries = ({ nodes }: ProjectConfig): readonly Entry[] =>
  [...nodes].map(([name, { span, datacenter, rack }]) => ({
    key: `nodes.${name}`,
    spans: [span, datacenter?.span, rack?.span],
    isUsedBy: cluster => listEntrySpans(cluster).has(span),
    why: 'no node has that name',
  }))

const listEntrySpans = memoize(
  ({ nodes }: Cluster) => new Set(nodes.flatMap(({ config, draft }) => [config.span, draft.listed?.span])),
)
