/** Which nodes will not come back once they are stopped. The gate, the answers and the plans all ask here. */

import { unique } from '../collections/lists.ts'
import type { Task } from '../control-flow/task.ts'
import type { StartupFinding } from '../findings/startup-findings.ts'
import { joinSentences, msg } from '../format/message-template.ts'
import { type Cluster, hasKnownNodes } from '../model/cluster/cluster.ts'
import type { Node } from '../model/node/node.ts'
import { isOnlyObserved } from '../model/observed/cluster-membership.ts'
import { getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { parseFailure } from '../simulation/scenario/failure-targets.ts'
import type { AssessedCluster } from '../simulation/verdict/assess-failure.ts'
import { toOneBasedRange } from '../source/one-based-range.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

/** A member of a saved ring that is paired with no files, such as a pod's address, may be any of the unpaired nodes. */
const listOwnNodes = (cluster: Cluster, node: Node): readonly Node[] =>
  isOnlyObserved(node) ? (cluster.unpairedNodes ?? []) : [node.declared ?? node]

/** Lists the nodes whose files the named ones may start with. */
function listStoppedNodes(cluster: Cluster, names: readonly string[]): ReadonlySet<Node> {
  const named = new Set(names)
  return new Set(cluster.nodes.filter(({ name }) => named.has(name)).flatMap(node => listOwnNodes(cluster, node)))
}

/** Lists the startup errors of some nodes of a cluster, each with only those nodes. */
export function listRestartErrors(
  snapshot: Snapshot,
  cluster: Cluster,
  names: readonly string[],
): readonly StartupFinding[] {
  return listErrorsOf(snapshot, listStoppedNodes(cluster, names))
}

function listErrorsOf(snapshot: Snapshot, stopped: ReadonlySet<Node>): readonly StartupFinding[] {
  return snapshot.startupFindings
    .map(error => ({ ...error, nodes: error.nodes.filter(node => stopped.has(node)) }))
    .filter(({ nodes }) => nodes.length > 0)
}

/** Lists the startup errors of the nodes that some failure targets take down. The rules run only if there are any. */
export function* checkLostNodes(
  snapshot: Snapshot,
  { subject, targets }: { readonly subject: AssessedCluster; readonly targets: readonly string[] },
): Task<readonly StartupFinding[]> {
  const { cluster } = subject.scenario
  const { nodes } = parseFailure(targets, getClusterAnalysisInput(cluster)).named
  const stopped = listStoppedNodes(cluster, nodes)
  if (stopped.size === 0 || !hasKnownNodes(cluster)) return []
  yield* snapshot.check()
  return listErrorsOf(snapshot, stopped)
}

/** An error that keeps nodes from starting. They serve requests until they are stopped. */
export interface UnstartableNodes {
  readonly nodes: readonly string[]
  readonly rule: string
  readonly file: string
  /** One-based. */
  readonly line: number
  readonly says: string
}

export interface RestartWarning {
  /** Every node that will not start again, by the name that simulations give it. */
  readonly nodes: readonly string[]
  readonly errors: readonly UnstartableNodes[]
  /** One text for all the errors. */
  readonly says: string
}

/** Finds the nodes of a simulated cluster that will not start again, whether or not any is down. It runs the rules. */
export function findRestartWarning(snapshot: Snapshot, cluster: Cluster): RestartWarning | undefined {
  if (!hasKnownNodes(cluster)) return undefined
  const names = cluster.nodes.map(({ name }) => name)
  const found = listRestartErrors(snapshot, cluster, names).filter(({ isExcerpt }) => !isExcerpt)
  if (found.length === 0) return undefined

  const errors = found.map((error): UnstartableNodes => {
    const { rule, span } = error.finding
    const broken = new Set(error.nodes)
    return {
      nodes: cluster.nodes.flatMap(node => (listOwnNodes(cluster, node).some(own => broken.has(own)) ? node.name : [])),
      rule,
      file: span.file.path,
      line: toOneBasedRange(span).start.line,
      says: describeRestartErrors([error])[0]!,
    }
  })
  return { nodes: unique(errors.flatMap(({ nodes }) => nodes)), errors, says: describeRestartErrors(found)[0]! }
}

/** Returns one text for all the errors, or none if there are no errors. */
export function describeRestartErrors(all: readonly StartupFinding[]): readonly string[] {
  const errors = all.filter(({ isExcerpt }) => !isExcerpt)
  if (all[0] && errors.length === 0)
    return [
      joinSentences(
        msg`It is unknown whether [node|nodes] ${unique(all.flatMap(({ nodes }) => nodes))} will start again,`,
        `because ${all[0].finding.span.file.path} is only an excerpt. Add the whole file.`,
      ),
    ]
  return errors
    .slice(0, 1)
    .map(({ finding: { span, headline } }) =>
      joinSentences(
        msg`[Node|Nodes] ${unique(errors.flatMap(({ nodes }) => nodes))} will not start again.`,
        `${span.file.path}:${toOneBasedRange(span).start.line}: ${headline}.`,
        errors.every(({ isBaselined }) => isBaselined) && 'Your baseline hides this error.',
        errors.length > 1 && msg`The files have ${errors.length - 1} more such [error|errors].`,
      ),
    )
}
