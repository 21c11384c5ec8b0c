/** Runs the rules on all clusters and keyspaces. Assumed nodes are shown only to the rules that are listed here. */

import { memoize } from '../../cache/memoize.ts'
import type { Task } from '../../control-flow/task.ts'
import type { RawFinding } from '../../findings/finding.ts'
import { mergeClusterFindings } from '../../findings/phases/schema-findings.ts'
import type { Model } from '../../model/build-model.ts'
import {
  type Cluster,
  detachFromEmptyCluster,
  hasKnownNodes,
  listClustersWithNodes,
} from '../../model/cluster/cluster.ts'
import { completeCluster } from '../../model/cluster/complete-cluster.ts'
import { isDevelopmentKeyspace } from '../../model/keyspace/map-replicas.ts'
import { parseAssertion } from '../../project-config/assertion.ts'
import { likely, onBasis } from '../../source/basis.ts'
import { getSpanKey } from '../../source/span.ts'
import { runClusterRule, runClusterRules, runKeyspaceRule, runKeyspaceRules } from './check-subjects.ts'

/** The findings of these rules follow from the replication maps and the clients alone. */
const keyspaceRules = [
  'replication/simple-strategy',
  'replication/unknown-datacenter',
  'failure/lost-with-one-node',
  'failure/lost-with-one-datacenter',
  'consistency/level-never-met',
  'consistency/local-serial-in-two-datacenters',
  'consistency/non-local-level',
  'consistency/read-may-miss-write',
]

const clusterRules = [
  'assertions/failed',
  'client/default-serial-level',
  'client/unknown-datacenter',
  'cql/too-many-tables',
]

const restsOn = onBasis(likely({ kind: 'assumed-nodes' }))

export function* checkClusters({ clusters, keyspaces, reportingClusters }: Model): Task<readonly RawFinding[]> {
  const ofKnownNodes: [Cluster, readonly RawFinding[]][] = []
  for (const cluster of listClustersWithNodes({ clusters })) {
    const findings = yield* runClusterRules(cluster)
    ofKnownNodes.push([cluster, dropRepeats([findings, runMapRules(cluster)], getPlace)])
  }
  const schemaClusters = clusters.filter(cluster => !hasKnownNodes(cluster))
  const withoutNodes = [
    keyspaces.filter(({ cluster }) => !cluster),
    ...schemaClusters.map(cluster => cluster.keyspaces),
  ]
  const ofScripts = withoutNodes.map(some => some.map(detachFromEmptyCluster).flatMap(runKeyspaceRules))
  // A script or a client can be in several clusters, and its line gets one finding.
  return dropRepeats(
    [
      mergeClusterFindings(ofKnownNodes, reportingClusters),
      dropRepeats(ofScripts, getPlace),
      ...schemaClusters.map(runMapRules),
    ],
    finding => `${getPlace(finding)} ${finding.headline}`,
  )
}

const getPlace = ({ rule, span }: RawFinding): string => `${rule} ${getSpanKey(span)}`

/** Concatenates the lists, without the findings that an earlier list has too. */
function dropRepeats(
  all: readonly (readonly RawFinding[])[],
  getKey: (finding: RawFinding) => string,
): readonly RawFinding[] {
  const lists = all.filter(({ length }) => length > 0)
  if (lists.length < 2) return lists[0] ?? []
  const seen = new Set<string>()
  return lists.flatMap(findings => {
    const added = findings.filter(finding => !seen.has(getKey(finding)))
    for (const finding of added) seen.add(getKey(finding))
    return added
  })
}

const runMapRules = memoize((declared: Cluster): readonly RawFinding[] => {
  const cluster = completeCluster(declared)
  if (cluster === declared) return []
  const keyspaces = cluster.keyspaces.filter(keyspace => !isDevelopmentKeyspace(keyspace))
  return [
    ...keyspaces.flatMap(keyspace => keyspaceRules.flatMap(id => runKeyspaceRule(keyspace, id))),
    ...clusterRules.flatMap(id => runClusterRule(cluster, id)),
  ].map(finding => (isAboutResidency(cluster, finding) ? finding : { ...finding, restsOn }))
})

/** The map alone shows where its replicas are, so that finding assumes no nodes. */
const isAboutResidency = ({ config }: Cluster, { span }: RawFinding): boolean =>
  config.assertions.some(
    source => getSpanKey(source.span) === getSpanKey(span) && parseAssertion(source).kind === 'stored only in',
  )
