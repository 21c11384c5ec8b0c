/**
 * Procedure: changes the client port. Drivers discover ports in different ways, so the port changes in one datacenter
 * at a time, while that datacenter has no clients.
 */

import { isCertainlySince } from '../../catalog/cassandra-version.ts'
import { err, ok } from '../../control-flow/result.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Node } from '../../model/node/node.ts'
import { getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { createFileDrafts, validateClusterEditable, writeSetting } from '../file-drafts.ts'
import type { ClusterState, Precondition, Procedure, Step } from '../procedure.ts'
import { buildRestartActions } from '../rolling-restart.ts'

const getClientPort = (node: Node) => knownValue(getNumberSetting(node, 'native_transport_port'))

export const changeClientPort: Procedure = {
  name: 'change-client-port',
  summary: 'change native_transport_port',
  usage: '--to 9142',
  plan({ to = '' }, state) {
    const { nodes, datacenters } = state.cluster
    const port = Number(to)
    if (!/^\d{1,5}$/.test(to) || port < 1 || port > 65535) return err(`--to takes a port, not "${to}"`)
    const problem = validateClusterEditable(state)
    if (problem !== undefined) return err(problem)
    if (nodes.every(node => getClientPort(node) === port)) return err(`every node has the port ${to} already`)
    return ok({
      title: `Let clients connect to port ${to}`,
      rationale: joinSentences(
        'A node has one port for clients. A driver that learned the old one does not find the node any more,',
        'so that the clients of a datacenter go elsewhere while it changes.',
      ),
      steps: datacenters.map(({ name }) => createPortStep(name, port)),
    })
  },
}

const getDatacenterNodes = ({ cluster }: ClusterState, datacenter: string) =>
  cluster.datacenters.find(({ name }) => name === datacenter)?.nodes ?? []

/**
 * Builds the precondition that the datacenter has no clients. It is not met if foretell.yaml declares clients there.
 */
function checkNoClients({ cluster }: ClusterState, datacenter: string): Precondition {
  const hasClients = cluster.config.workloads.some(({ clients }) => clients.includes(datacenter))
  const description = `the clients of ${datacenter} are in another datacenter: foretell plan switch-clients`
  return hasClients ? { description, isMet: false } : { description }
}

const createPortStep = (datacenter: string, port: number): Step => ({
  title: `Change the port in ${datacenter}`,
  guarantee: 'as before',
  isCombinable: true,
  preconditions: state => [
    checkNoClients(state, datacenter),
    {
      description: getDatacenterNodes(state, datacenter).every(({ version }) => isCertainlySince(version, '4.0'))
        ? 'your drivers read the port of each node in system.peers_v2, or have one for all: their documentation tells'
        : 'your drivers have one port for all nodes: it changes when they change it',
    },
    { description: `firewalls let clients through to port ${port}` },
  ],
  edit(state) {
    const drafts = createFileDrafts(state)
    writeSetting(drafts, getDatacenterNodes(state, datacenter), ['native_transport_port'], String(port))
    return drafts.contents
  },
  actions: state => [
    ...buildRestartActions(state, getDatacenterNodes(state, datacenter)),
    { kind: 'do', instruction: `Send the clients of ${datacenter} back, with port ${port}.` },
  ],
  outOfOrder: 'Clients that stay lose one node after another, until they are told the new port.',
})
