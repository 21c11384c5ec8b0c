/** Finds the user's edits that a step asks for in words, because Foretell cannot write them itself. */

import { replaceProperties } from '../../model/node/replacement.ts'
import type { PlannedStep } from '../../plans/plan.ts'
import { listRestartedNodes } from '../../plans/step-actions.ts'
import { type Difference, wholeUnit } from './differences.ts'

export function listManualEdits(
  { purpose, actions }: PlannedStep,
  edits: readonly Difference[],
): readonly Difference[] {
  const setsUpTunnels = purpose === 'typed-edit' && listRestartedNodes(actions).length === 0
  const replaced = actions.flatMap(({ data }) => (data?.kind === 'replace' ? data.nodes : []))
  return edits.filter(edit => (setsUpTunnels && addsTunnel(edit)) || replaced.some(node => fitsNewMachine(edit, node)))
}

const addsTunnel = ({ unit, topic, change }: Difference): boolean =>
  unit.kind === 'tunnel' && change.side === 'after' && (topic === wholeUnit || change.option === 'peer')

/** The machine in the place of a dead node has the replace option, and may have another key and endpoint. */
function fitsNewMachine({ change: { key, option = '', nodes }, tunnelEdit }: Difference, node: string): boolean {
  if (!tunnelEdit) return replaceProperties.some(name => key === `-D${name}`) && nodes.length === 1
  const { peer, interfaces } = tunnelEdit
  const host = peer ? peer.before?.remote : interfaces.before
  return host?.node?.name === node && ['PublicKey', 'PrivateKey', 'Endpoint'].includes(option)
}
