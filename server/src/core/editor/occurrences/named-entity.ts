/** The kinds of entity that a name in a file can refer to. */

import type { Cluster, Datacenter, Keyspace, Rack } from '../../model/cluster/cluster.ts'
import type { AddressEntity, MissingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'

/** The same entity is always the same object. The kind `missing` represents a name that matches no entity. */
export type NamedEntity = Cluster | Datacenter | Rack | Keyspace | AddressEntity | Node | MissingEntity

/** A missing entity has the kind that its name was expected to have. */
export const getEntityKind = (entity: NamedEntity) => (entity.kind === 'missing' ? entity.expectedKind : entity.kind)
