/** All procedures that can generate a plan, in the order in which they are listed to users. */
import type { Procedure } from './procedure.ts'
import { addDatacenterProcedure } from './procedures/add-datacenter.ts'
import { addNodeProcedure } from './procedures/add-node.ts'
import { addSiteProcedure } from './procedures/add-site.ts'
import { changeAddressProcedure } from './procedures/change-address.ts'
import { changeClientPortProcedure } from './procedures/change-client-port.ts'
import { changeRfProcedure } from './procedures/change-factor.ts'
import { changeMtuProcedure } from './procedures/change-mtu.ts'
import { changeSeedsProcedure } from './procedures/change-seeds.ts'
import { changeSnitchProcedure } from './procedures/change-snitch.ts'
import { changeStrategyProcedure } from './procedures/change-strategy.ts'
import { clientEncryptionProcedure } from './procedures/client-encryption.ts'
import { decommissionProcedure } from './procedures/decommission.ts'
import { internodeEncryptionProcedure } from './procedures/internode-encryption.ts'
import { enableAuthProcedure } from './procedures/login.ts'
import { removeDatacenterProcedure } from './procedures/remove-datacenter.ts'
import { removeNodeProcedure } from './procedures/remove-node.ts'
import { replaceNodeProcedure } from './procedures/replace-node.ts'
import { rollingRestartProcedure } from './procedures/restart-nodes.ts'
import { rollingUpgradeProcedure } from './procedures/rolling-upgrade.ts'
import { rotateKeyProcedure } from './procedures/rotate-key.ts'
import { switchClientsProcedure } from './procedures/switch-clients.ts'

export const allProcedures: readonly Procedure[] = [
  addDatacenterProcedure,
  removeDatacenterProcedure,
  switchClientsProcedure,
  addNodeProcedure,
  replaceNodeProcedure,
  decommissionProcedure,
  removeNodeProcedure,
  changeRfProcedure,
  rollingRestartProcedure,
  changeStrategyProcedure,
  rollingUpgradeProcedure,
  internodeEncryptionProcedure,
  clientEncryptionProcedure,
  enableAuthProcedure,
  changeSeedsProcedure,
  changeAddressProcedure,
  changeClientPortProcedure,
  changeSnitchProcedure,
  addSiteProcedure,
  rotateKeyProcedure,
  changeMtuProcedure,
]

export const describeProcedure = ({ summary, optionHint }: Procedure): string =>
  optionHint === undefined ? summary : `${summary}. ${optionHint}`

/** For a name that the code has chosen. */
export const getProcedure = (name: string): Procedure => allProcedures.find(other => other.name === name)!
