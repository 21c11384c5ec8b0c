/**
 * What a node knows about its deployment. A cached node outlives the `Deployment` that declared it, so it keeps only
 * plain values, which an ordinary keystroke does not change.
 */

import type { GenerationalCache } from '../../cache/generational-cache.ts'
import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import type { Deployment } from '../../deployments/deployment.ts'
import { listDeploymentPaths } from '../../deployments/deployment-paths.ts'

export type DeploymentSummary = Readonly<ReturnType<typeof summarize>>

/** Equal summaries are one object, so a node is rebuilt exactly when a value in its summary changes. */
export function getDeploymentSummary(deployment: Deployment, cache: GenerationalCache): DeploymentSummary {
  const summary = summarize(deployment)
  return cache.getOrCompute(JSON.stringify(summary), [], () => summary)
}

/** Values that their JSON identifies. A span, a file or a set is not one of them. */
type PlainValues = Record<string, string | boolean | readonly string[] | undefined>

const summarize = memoize((deployment: Deployment) => {
  const { kind, scope, nodes, nonNodes, isScaled, mayHaveOtherNodes, otherDatacenters, assumptions } = deployment
  return {
    kind,
    scope,
    isScaled,
    mayHaveOtherNodes,
    otherDatacenters,
    assumptions,
    hasSeveralNodes: nodes.length > 1,
    /** The Compose service of the first node. */
    firstServiceName: nodes[0]?.container?.composeService?.name,
    nonNodeNames: nonNodes.map(({ name }) => name),
    sharedHostNames: listSharedHostNames(deployment),
    paths: unique(listDeploymentPaths(deployment)),
    /** Of the overlays, the outermost kustomizations and all files. */
    overlayPaths: (deployment.overlays ?? []).map(({ path }) => path),
    overlayFiles: unique((deployment.overlays ?? []).flatMap(({ files }) => files)),
    operatorScripts: kind === 'k8ssandra' ? deployment.schemas.map(({ path }) => path) : [],
    /** The files in which something was not analyzed. */
    gapPaths: unique((deployment.notAnalyzed ?? []).map(({ file }) => file)),
  } satisfies PlainValues
})

/** Lists the host names that resolve to several nodes. */
function listSharedHostNames({ nodes }: Deployment): readonly string[] {
  const owners = new Map<string, string>()
  const shared = new Set<string>()
  for (const { name, hostNames = [] } of nodes)
    for (const hostName of hostNames) {
      if ((owners.get(hostName) ?? name) !== name) shared.add(hostName)
      owners.set(hostName, name)
    }
  return [...shared]
}
