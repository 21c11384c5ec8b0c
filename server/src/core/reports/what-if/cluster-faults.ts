/** What the faults in the files mean for a cluster: whether requests fail, and which nodes will not start again. */

import { unique } from '../../collections/lists.ts'
import type { Finding } from '../../findings/finding.ts'
import { toSourceSpan } from '../../findings/phases/map-to-source.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import type { BlockingFinding } from '../../remedies/blockers.ts'
import { findFailureBlockers } from '../../remedies/failure-remedies.ts'
import { addDownNodes } from '../../simulation/assessment/down-node-impact.ts'
import { createNodeFailure } from '../../simulation/scenario/cluster-projection.ts'
import {
  type AssessedCluster,
  type Assessment,
  assessFailure,
  countsForVerdict,
  type RequestResult,
} from '../../simulation/verdict/assess-failure.ts'
import { listUnstartableHosts } from '../../simulation/verdict/cluster-faults.ts'
import { isSplitDoubt } from '../../simulation/verdict/network-doubts.ts'
import { shareLine } from '../../source/line-index.ts'
import { getSpanKey } from '../../source/span.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { type MarkedFault, markChangeFaults, markClusterFaults } from './find-faults.ts'

export interface FaultStanding {
  /** The one that the verdict is about comes first, and then the errors. */
  readonly faults: readonly MarkedFault[]
  /** Set if a fault makes requests fail with all nodes up, or leaves in doubt whether they work. */
  readonly effect?: 'fails' | 'doubt'
  readonly unstartable?: UnstartableNodes
}

/** The nodes that will not start again. A baseline hides their error, and so their mark, but does not start them. */
export interface UnstartableNodes {
  readonly nodes: readonly string[]
  /** The keyspaces and the datacenters whose requests work now, and fail once all these nodes have stopped. */
  readonly keyspaces: readonly string[]
  readonly datacenters: readonly string[]
}

/** `original` is the cluster in the files. `subject` may be a trial, and `current` is its verdict with nothing lost. */
export function assessFaults(
  snapshot: Snapshot,
  original: Cluster,
  { subject, current }: { readonly subject: AssessedCluster; readonly current: Assessment },
  changeErrors: readonly Finding[],
): FaultStanding {
  const cluster = getRunningCluster(original)
  const hasDownNodes = !!subject.scenario.savedState?.down.length
  const failing = listFailing(current).filter(({ chronic }) => !hasDownNodes || chronic)
  const failingKeyspaces = unique(failing.map(({ keyspace, unmet }) => (unmet ? authKeyspaceName : keyspace)))
  const splits = current.doubts.filter(isSplitDoubt)
  const splitNodes = splits.flatMap(doubt => ('nodes' in doubt ? doubt.nodes : []))

  // The search for remedies knows which finding must be fixed first.
  const blockers = failing.length > 0 ? findFailureBlockers(subject, current) : []
  const blockingRules = blockers.flatMap(({ finding }) => finding?.rule ?? [])
  const ofFiles = markClusterFaults(snapshot, cluster, subject.listFaults(), {
    failingKeyspaces,
    splitNodes,
    blockingRules,
  })

  // As in Problems, a line that has a mistake of its own gets no second entry for its edit.
  const changes = markChangeFaults(cluster, changeErrors)
  const isOnMarkedLine = ({ finding }: MarkedFault): boolean =>
    ofFiles.some(other => other.finding.occurrences.some(({ span }) => shareLine(span, finding.span)))
  const all = [...ofFiles, ...changes.filter(change => !isOnMarkedLine(change))]
  const refused = changes.flatMap(({ finding, hosts }) => (finding.effect === 'refuses' ? hosts : []))

  const isBlocker = ({ finding }: MarkedFault): boolean =>
    blockers.some(blocker => blocker.finding && includesFinding(finding, blocker.finding))
  const blocking = all.filter(isBlocker)
  const breaking = all.filter(({ keyspaces }) => keyspaces.some(name => failingKeyspaces.includes(name)))
  const splitting = all.filter(
    ({ hosts, tunnels, finding }) =>
      splits.length > 0 &&
      (tunnels.length > 0 || isOfNetwork(finding) || hosts.some(host => splitNodes.includes(host))),
  )

  const unstartable = findUnstartableNodes(subject, current, refused)
  const stopping = all.filter(({ hosts }) => hosts.some(host => unstartable?.nodes.includes(host)))
  const isDoubted = current.result === 'unknown' && splitting.length > 0
  const effect = blocking.length + breaking.length > 0 ? 'fails' : isDoubted && 'doubt'
  return {
    faults: unique([...[...blocking, ...breaking, ...splitting, ...stopping].slice(0, 1), ...all]),
    ...(effect && { effect }),
    ...(unstartable && { unstartable }),
  }
}

const listFailing = ({ results }: Assessment): readonly RequestResult[] =>
  results.filter(request => request.result === 'fails' && countsForVerdict(request))

const isOfNetwork = ({ rule }: Finding): boolean => ['mesh/', 'reach/', 'wireguard/'].some(id => rule.startsWith(id))

/** The search runs its rules anew, so its finding is another object than that of `check`. */
function includesFinding(cause: Finding, { rule, span }: BlockingFinding): boolean {
  const key = getSpanKey(toSourceSpan(span))
  return [cause, ...(cause.consequences ?? [])].some(
    other => other.rule === rule && (other.root || other.occurrences.some(place => getSpanKey(place.span) === key)),
  )
}

function findUnstartableNodes(
  subject: AssessedCluster,
  current: Assessment,
  refused: readonly string[],
): UnstartableNodes | undefined {
  const nodes = unique([...listUnstartableHosts(subject.listFaults()), ...refused])
  if (nodes.length === 0) return undefined
  if (current.result === 'fails') return { nodes, keyspaces: [], datacenters: [] }

  const { scenario } = subject
  const stopped = scenario.cluster.nodes.filter(({ name }) => nodes.includes(name))
  const failure = addDownNodes(scenario, createNodeFailure(scenario.cluster, stopped))
  const failing = listFailing(assessFailure(subject, failure))
  return {
    nodes,
    keyspaces: unique(failing.flatMap(({ keyspace, source }) => (source === 'login' ? [] : keyspace))),
    datacenters: unique(failing.map(({ client }) => client)),
  }
}
