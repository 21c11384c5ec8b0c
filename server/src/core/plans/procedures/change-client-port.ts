/** Another port for clients. Drivers learn ports in different ways: one datacenter at a time goes without clients. */

import { isCertainlySince } from '../../catalog/release.ts'
import { err, ok } from '../../control-flow/result.ts'
import { sentences } from '../../format/say.ts'
import type { Node } from '../../model/node/node.ts'
import { numberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { draftsOf, whyNotWrittenForAll, writeSetting } from '../file-drafts.ts'
import type { Condition, ProcedureKind, Situation, Step } from '../procedure.ts'
import { restartOf } from '../rolling-restart.ts'

const portOf = (node: Node) => knownValue(numberSetting(node, 'native_transport_port'))

export const changeClientPort: ProcedureKind = {
  name: 'change-client-port',
  summary: 'change native_transport_port',
  usage: '--to 9142',
  plan({ to = '' }, now) {
    const { nodes, datacenters } = now.cluster
    const port = Number(to)
    if (!/^\d{1,5}$/.test(to) || port < 1 || port > 65535) return err(`--to takes a port, not "${to}"`)
    const problem = whyNotWrittenForAll(now)
    if (problem !== undefined) return err(problem)
    if (nodes.every(node => portOf(node) === port)) return err(`every node has the port ${to} already`)
    return ok({
      title: `Let clients connect to port ${to}`,
      why: sentences(
        'A node has one port for clients. A driver that learned the old one does not find the node any more,',
        'so that the clients of a datacenter go elsewhere while it changes.',
      ),
      steps: datacenters.map(({ name }) => move(name, port)),
    })
  },
}

const nodesOf = ({ cluster }: Situation, datacenter: string) =>
  cluster.datacenters.find(({ name }) => name === datacenter)?.nodes ?? []

/** foretell.yaml may say that clients are there. */
function withoutClients({ cluster }: Situation, datacenter: string): Condition {
  const isThere = cluster.declared.workloads.some(({ clients }) => clients.includes(datacenter))
  const says = `the clients of ${datacenter} are in another datacenter: foretell plan switch-clients`
  return isThere ? { says, holds: false } : { says }
}

const move = (datacenter: string, port: number): Step => ({
  do: `Change the port in ${datacenter}`,
  promise: 'as before',
  isPart: true,
  holds: now => [
    withoutClients(now, datacenter),
    {
      says: nodesOf(now, datacenter).every(({ release }) => isCertainlySince(release, '4.0'))
        ? 'your drivers read the port of each node in system.peers_v2, or have one for all: their documentation tells'
        : 'your drivers have one port for all nodes: it changes when they change it',
    },
    { says: `firewalls let clients through to port ${port}` },
  ],
  edit(now) {
    const drafts = draftsOf(now)
    writeSetting(drafts, nodesOf(now, datacenter), ['native_transport_port'], String(port))
    return drafts.texts
  },
  actions: now => [
    ...restartOf(now, nodesOf(now, datacenter)),
    { kind: 'do', says: `Send the clients of ${datacenter} back, with port ${port}.` },
  ],
  outOfOrder: 'Clients that stay lose one node after another, until they are told the new port.',
})
