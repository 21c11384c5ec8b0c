/** Hosts that join the mesh: their own end first, then a block for each in the file of every other host. */
import { err, ok } from '../../control-flow/result.ts'
import type { Node } from '../../model/node/node.ts'
import { draftsOf } from '../file-drafts.ts'
import { type NewNode, whyNotCopied } from '../new-host-files.ts'
import { fullMeshOf, tunnelCommands, writeTunnels } from '../new-tunnels.ts'
import type { ProcedureKind, Situation, Step } from '../procedure.ts'

export const addSite: ProcedureKind = {
  name: 'add-site',
  summary: 'add hosts to the mesh that run no Cassandra yet',
  usage: '--dc milan --new gw1=10.20.9.1,,203.0.113.9',
  plan({ datacenter, hosts }, now) {
    if (datacenter === undefined || hosts.length === 0)
      return err('add-site needs --dc NAME and its hosts: --new NAME=ADDRESS,,ENDPOINT for each')
    const like = fullMeshOf(now.cluster.mesh)?.[0]?.node
    if (!like) return err('not every host here has a tunnel to every other: which ones a new host needs, no file tells')
    const problem = whyNotCopied(now, like)
    if (problem !== undefined) return err(problem)
    const coming = hosts.map(host => ({ ...host, datacenter, rack: '', bootstraps: true }))
    return ok({
      title: `Add ${datacenter} to the mesh`,
      why: 'A tunnel comes up when both ends know each other; those that are there go on meanwhile.',
      steps: [openTunnels(now, datacenter, { hosts: coming, like })],
    })
  },
}

interface Coming {
  readonly hosts: readonly NewNode[]
  readonly like: Node
}

/** The step by which new hosts reach all others; where the mesh has gateways, the operator writes the files. */
export function openTunnels({ cluster }: Situation, to: string, { hosts, like }: Coming): Step {
  const step = {
    do: `Open tunnels to ${to}`,
    promise: 'as before',
    // Tunnels and nodes may come in one edit: who reaches whom, other rules tell.
    isPart: true,
    outOfOrder: 'A node that reaches some of the others only is up for these and down for the rest.',
  } as const
  if (!fullMeshOf(cluster.mesh))
    return {
      ...step,
      actions: () => [
        {
          kind: 'do',
          says: 'Not every host has a tunnel to every other here: write the new ones as your gateways need them.',
        },
      ],
    }
  return {
    ...step,
    edit(now) {
      const drafts = draftsOf(now)
      writeTunnels(drafts, now, like, hosts)
      return drafts.texts
    },
    actions: now => (hosts.length === 0 ? [] : tunnelCommands(now, like, hosts)),
  }
}
