/** Gives the deploy/* rules access to the faults that a deployment reader found in a node's declaration. */
import type { DeploymentFault } from '../../deployments/deployment.ts'
import type { Node } from '../../model/node/node.ts'

type FaultByKind<K extends DeploymentFault['kind']> = Extract<DeploymentFault, { readonly kind: K }>

export function listDeploymentFaults<K extends DeploymentFault['kind']>(
  node: Node,
  kind: K,
): readonly FaultByKind<K>[] {
  return (node.deployed?.faults ?? []).filter((fault): fault is FaultByKind<K> => fault.kind === kind)
}
