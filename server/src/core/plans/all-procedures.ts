/** All procedures that can generate a plan, in the order in which they are listed to users. */
import type { Procedure } from './procedure.ts'
import { addDatacenter } from './procedures/add-datacenter.ts'
import { addNode } from './procedures/add-node.ts'
import { addSite } from './procedures/add-site.ts'
import { changeAddress } from './procedures/change-address.ts'
import { changeClientPort } from './procedures/change-client-port.ts'
import { changeFactor } from './procedures/change-factor.ts'
import { changeMtu } from './procedures/change-mtu.ts'
import { changeSeeds } from './procedures/change-seeds.ts'
import { changeSnitch } from './procedures/change-snitch.ts'
import { clientEncryptionProcedure } from './procedures/client-encryption.ts'
import { decommission } from './procedures/decommission.ts'
import { internodeEncryptionProcedure } from './procedures/internode-encryption.ts'
import { loginProcedure } from './procedures/login.ts'
import { removeDatacenter } from './procedures/remove-datacenter.ts'
import { replaceNode } from './procedures/replace-node.ts'
import { rollingUpgrade } from './procedures/rolling-upgrade.ts'
import { rotateKey } from './procedures/rotate-key.ts'
import { switchClients } from './procedures/switch-clients.ts'

export const allProcedures: readonly Procedure[] = [
  addDatacenter,
  removeDatacenter,
  switchClients,
  addNode,
  replaceNode,
  decommission,
  changeFactor,
  rollingUpgrade,
  internodeEncryptionProcedure,
  clientEncryptionProcedure,
  loginProcedure,
  changeSeeds,
  changeAddress,
  changeClientPort,
  changeSnitch,
  addSite,
  rotateKey,
  changeMtu,
]
