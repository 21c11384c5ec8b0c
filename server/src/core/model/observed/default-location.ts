/** Recognizes the locations that nodetool shows for a down node about which it has no gossip. */
import type { NodeRecord } from '../../syntax/saved-output/saved-output.ts'
import type { NodeView } from './observed.ts'

export const lacksGossip = ({ state, loadBytes }: NodeRecord): boolean =>
  state?.value === 'down' && loadBytes === undefined

/** `DC1` and `r1` are the default in the cassandra-topology.properties that comes with Cassandra. */
export function showsDefaultLocation({ record, output }: NodeView): boolean {
  const name = record.datacenter?.value
  const isDefault = name === 'UNKNOWN_DC' || (name === 'DC1' && record.rack?.value === 'r1')
  return isDefault && output.nodes.every(other => other.datacenter?.value !== name || lacksGossip(other))
}
