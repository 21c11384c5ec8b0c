/** Lists the changes of a mesh: one for each host that changes, and one for each other edit of any number of files. */

import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import type { RevisionChange } from './change.ts'
import type { MeshMatch } from './changed-interfaces.ts'
import { type HostChange, listHostChanges } from './host-changes.ts'
import { getCause, mergeChanges } from './merge-changes.ts'
import { listTunnelEdits, type TunnelEdit } from './tunnel-edits.ts'

export interface MeshChange extends RevisionChange {
  /** What happens to its host. Empty if it is about no single host. */
  readonly hostChanges: readonly HostChange[]
  readonly edits: readonly TunnelEdit[]
}

export const isMeshChange = <Change extends RevisionChange>(change: Change): change is Change & MeshChange =>
  change.kind === 'wireguard'

export function listMeshChanges(match: MeshMatch): readonly MeshChange[] {
  const byHost = groupBy(listHostChanges(match), host => host.after ?? host.before ?? host.name)
  const ofHosts = [...byHost.values()].map(hostChanges => {
    const edits = unique(hostChanges.flatMap(host => host.edits))
    const changes = [...edits.map(({ change }) => change), ...hostChanges.flatMap(listFileChanges)]
    return { ...mergeChanges(changes), hostChanges, edits }
  })

  const explained = new Set(ofHosts.flatMap(({ edits }) => edits))
  const others = listTunnelEdits(match).filter(edit => !explained.has(edit))
  return [
    ...ofHosts,
    ...[...groupBy(others, ({ change }) => getCause(change)).values()].map(edits => ({
      ...mergeChanges(edits.map(({ change }) => change)),
      hostChanges: [],
      edits,
    })),
  ]
}

/** The file of a host that comes or goes. It is the only change if the edit has missed all peers. */
function listFileChanges({ kind, name, before, after }: HostChange): readonly RevisionChange[] {
  const iface = after ?? before
  if (!iface || (kind !== 'added' && kind !== 'removed')) return []

  const side = after ? 'after' : 'before'
  const values = { before: undefined, after: undefined, [side]: 'set' }
  const key = `${iface.interfaceName} peer ${name}`
  return [
    {
      kind: 'wireguard',
      key,
      option: 'peer',
      ...values,
      nodes: [],
      need: { kind: 'command', tunnel: 'with-peer' },
      span: iface.span,
      side,
    },
  ]
}
