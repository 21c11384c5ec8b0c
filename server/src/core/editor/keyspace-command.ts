/** The commands behind the lenses and the hover links of a keyspace. */

import type { Keyspace } from '../model/cluster/cluster.ts'
import type { KeyspaceTolerance } from '../reports/keyspace/level-in-use.ts'
import { chooseShownUnit } from '../reports/keyspace/outage-table.ts'
import { formatFailureTarget } from '../simulation/wording/unit-names.ts'
import type { EditorCommand } from './editor-types.ts'

export function createKeyspaceCommand(action: 'simulate' | 'showKeyspace', { name, cluster }: Keyspace): EditorCommand {
  return { name: `foretell.${action}`, arguments: [{ keyspace: name, cluster: cluster?.name }] }
}

/** Opens the map on the failure that the lens and the hover speak of. */
export function createSimulation({ name, cluster }: Keyspace, answer: KeyspaceTolerance | undefined): EditorCommand {
  const unit = answer && chooseShownUnit(answer)
  const failure = answer && { lose: unit ? [formatFailureTarget(unit)] : [] }
  return { name: 'foretell.simulate', arguments: [{ keyspace: name, cluster: cluster?.name, ...failure }] }
}
