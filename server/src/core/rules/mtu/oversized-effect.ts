/** What an MTU that is too large does to the users of a mesh. */

import type { Mesh } from '../../model/mesh/mesh.ts'
import { oversizedMtuEffect } from '../../simulation/wording/network-messages.ts'

export const describeOversizedEffect = ({ nodes }: Mesh): string =>
  nodes.length > 0
    ? oversizedMtuEffect
    : 'If the network drops the large packets, transfers hang while ping still works.'
