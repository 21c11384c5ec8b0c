/** Finds the host that foretell.yaml means by a name or an address. */

import { unique } from '../../collections/lists.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import { baseName } from '../../source/source-file.ts'
import { indexNodesByAddress, listNodeHostNames } from '../cluster/seed-targets.ts'
import type { Node } from '../node/node.ts'
import { indexByUniqueKey } from '../observed/identity-keys.ts'

/** Finds a host by its address, and then by its name. */
export type HostLookup = (host: string) => Node | undefined

export function createHostLookup(nodes: readonly Node[], config: Pick<ProjectConfig, 'nodes'>): HostLookup {
  const byAddress = indexNodesByAddress(nodes)
  const byName = indexByUniqueKey(nodes, node =>
    unique([
      node.name,
      baseName(node.name),
      ...listNodeHostNames(node),
      ...[node.broadcastHostName?.split('.')[0] ?? []].flat(),
    ]),
  )

  return host =>
    byAddress.get(normalizeIpAddress(config.nodes.get(host)?.address?.value ?? host) ?? '')?.[0] ??
    byName.get(host) ??
    (normalizeIpAddress(host) ? undefined : byName.get(host.split('.')[0]!))
}
