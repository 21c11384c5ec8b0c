/** Runs those rules on the sketch of a schema whose findings follow from the replication map and the clients alone. */

import { groupBy } from '../collections/group-by.ts'
import type { RawFinding } from '../findings/finding.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { parseAssertion } from '../model/project-config/assertion.ts'
import { isDevelopmentKeyspace } from '../model/sketch/sketch-keyspaces.ts'
import { likely, onBasis } from '../source/basis.ts'
import { getSpanKey } from '../source/span.ts'
import { runClusterRule, runKeyspaceRule } from './check-subjects.ts'

/** Rules that need no cluster are missing here, because they have run on the keyspace itself. */
const keyspaceRules = [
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

/** A client can be in several sketches, and its line gets one finding. */
export function listSketchFindings(sketches: readonly Cluster[]): readonly RawFinding[] {
  const byPlace = groupBy(
    sketches.flatMap(runSketchRules),
    ({ rule, span, headline }) => `${rule} ${getSpanKey(span)} ${headline}`,
  )
  return [...byPlace.values()].map(([first]) => first!)
}

function runSketchRules(sketch: Cluster): readonly RawFinding[] {
  const keyspaces = sketch.keyspaces.filter(keyspace => !isDevelopmentKeyspace(keyspace))
  return [
    ...keyspaces.flatMap(keyspace => keyspaceRules.flatMap(id => runKeyspaceRule(keyspace, id))),
    ...clusterRules.flatMap(id => runClusterRule(sketch, id)),
  ].map(finding => (isAboutResidency(sketch, finding) ? finding : { ...finding, restsOn }))
}

/** The map alone shows where its replicas are, so that finding assumes no nodes. */
const isAboutResidency = ({ config }: Cluster, { span }: RawFinding): boolean =>
  config.assertions.some(
    source => getSpanKey(source.span) === getSpanKey(span) && parseAssertion(source).kind === 'stored only in',
  )
