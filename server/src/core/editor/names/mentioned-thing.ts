/** The kinds of entity that a name in a file can refer to. */

import type { Cluster, Datacenter, Keyspace, Rack } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import type { AddressEntity, MissingEntity } from '../../model/thing.ts'

/** The same object for the same thing; `missing` is a name that nothing has. */
export type NamedEntity = Cluster | Datacenter | Rack | Keyspace | AddressEntity | Node | MissingEntity
