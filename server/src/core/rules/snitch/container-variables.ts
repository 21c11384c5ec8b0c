/**
 * Detection of a datacenter or rack that is set by container variables, which the entry point writes to the rackdc
 * file.
 */
import { namePlan, text } from '../../format/text.ts'
import type { Node } from '../../model/node/node.ts'
import { getOriginPath, isDeploymentDefault, isRendered } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'

/** Checks whether a value in a rackdc file originates in a deployment's variables rather than in a properties file. */
export function isFromContainerVariable(span: Span): boolean {
  return isRendered(span.file) && !isDeploymentDefault(span) && !/\.properties/.test(getOriginPath(span))
}

/** Tells how to choose a snitch that reads the datacenter and rack of a container. */
export function adviseGossipingSnitch({ deployed }: Node): string {
  return deployed?.helm
    ? 'On new nodes only, set `cluster.endpointSnitch` to `GossipingPropertyFileSnitch`'
    : 'On new nodes only, add `CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch`'
}

/** The plan keeps the datacenter and rack names, without which a node that has data will not start. */
export const changeSnitchHelp = text`Switch with ${namePlan('change-snitch', { to: 'GossipingPropertyFileSnitch' })}`
