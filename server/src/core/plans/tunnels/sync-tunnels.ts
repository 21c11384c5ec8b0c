/** Actions that reload the files of running WireGuard interfaces without interrupting the tunnels that remain. */

import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { type Err, err } from '../../control-flow/result.ts'
import { quoteShellWord } from '../../format/escape.ts'
import { code, joinSentences } from '../../format/message-template.ts'
import { parseIpAddress, prefixContains } from '../../ip/ip-network.ts'
import type { Mesh, MeshInterface } from '../../model/mesh/mesh.ts'
import type { Node } from '../../model/node/node.ts'
import { findReloadCommand, formatRoute } from '../../rules/shared/tunnel-reload.ts'
import { formatNodes } from '../output/name-lists.ts'
import type { PlanStepAction } from '../procedure.ts'

/**
 * Builds the actions that reload the interfaces. `on` describes the hosts. If they need different commands, each group
 * of hosts is named instead.
 */
export function buildTunnelSyncActions(interfaces: readonly MeshInterface[], on: string): readonly PlanStepAction[] {
  const groups = new Map<string | undefined, MeshInterface[]>()
  for (const iface of interfaces) addToGroup(groups, iface.file.managed?.tool ?? findReloadCommand(iface), iface)
  return [...groups].map(([command, group]): PlanStepAction => {
    const target = groups.size === 1 ? on : formatHosts(group)
    const show = code(`wg show ${quoteShellWord(group[0]!.interfaceName)} allowed-ips`)
    const checks = {
      purpose: 'reload-tunnels',
      verify: `${show} lists the same keys and addresses as the edited file.`,
      undo: 'Restore the previous WireGuard files, and reload them in the same way.',
    } as const
    const tool = group[0]!.file.managed?.tool
    if (tool) {
      const instruction = joinSentences(
        `Update the peers in the ${tool} files on ${target},`,
        `and apply the same change with ${code('wg set')}.`,
      )
      return { kind: 'do', instruction, ...checks }
    }
    if (command !== undefined) return { kind: 'run', on: target, command, ...checks }
    const instruction = joinSentences(
      `Restart the interface with ${code('wg-quick down')} and ${code('wg-quick up')} on ${target}, one at a time.`,
      'A reload is not possible, because Foretell cannot find the location of the private key in your files.',
    )
    return { kind: 'do', instruction, ...checks }
  })
}

export const findNetworkTool = (mesh: Mesh | undefined): string | undefined =>
  mesh?.interfaces.find(({ file }) => file.managed)?.file.managed?.tool

/** For procedures whose edits and commands are those of wg-quick. */
export function requireWgQuick(mesh: Mesh | undefined): Err | undefined {
  const tool = findNetworkTool(mesh)
  return tool
    ? err(`This procedure supports only wg-quick, but some hosts configure WireGuard with ${tool}.`)
    : undefined
}

/** Formats the hosts of some interfaces, such as `hosts db1 and db2`. */
export function formatHosts(interfaces: readonly MeshInterface[]): string {
  const names = unique(interfaces.map(({ host }) => host.name))
  return formatNodes(names, 'host')
}

/** `wg syncconf` adds no routes. A peer needs one unless the network of its own address contains the new address. */
export function listRouteActions(peers: readonly MeshInterface[], to: string): readonly PlanStepAction[] {
  const address = parseIpAddress(to)!
  const unrouted = peers.filter(({ addresses }) => !addresses.some(({ network }) => prefixContains(network, address)))
  const groups = groupBy(unrouted, iface => formatRoute(iface, to) ?? iface.interfaceName)
  return [...groups.values()].map((group): PlanStepAction => {
    const [route, device] = [formatRoute(group[0]!, to), quoteShellWord(group[0]!.interfaceName)]
    const verify = `${code(`ip route get ${to}`)} must show ${code(`dev ${device}`)}.`
    if (!route) return { kind: 'do', instruction: `Add a route to ${to} on ${formatHosts(group)}.`, verify }
    const undo = `On ${formatHosts(group)}, run ${code(`ip route del ${route}`)}.`
    return { kind: 'run', on: formatHosts(group), command: `ip route replace ${route}`, verify, undo }
  })
}

export const formatTunnelUnit = (interfaceName: string): string => quoteShellWord(`wg-quick@${interfaceName}`)

/** Formats the command that starts an interface of wg-quick, now and at every boot. */
export const formatEnableCommand = (interfaceName: string): string =>
  `systemctl enable --now ${formatTunnelUnit(interfaceName)}`

export const formatHandshakeCommand = (interfaceName: string): string =>
  `wg show ${quoteShellWord(interfaceName)} latest-handshakes`

/** An interface also comes up with a key that no peer knows. Only a handshake shows that its tunnels work. */
export const describeHandshakeCheck = (interfaceName: string): string =>
  joinSentences(
    'Ping each peer from the new host.',
    `Then ${code(formatHandshakeCommand(interfaceName))} must show a value other than 0 for every live peer.`,
  )

/** For a new node whose tunnels the files do not show, such as one behind a gateway. */
export const reachCheck = 'From each new host, `ping` must reach every live node, also in the other datacenters.'

/** Lists the check that the host in place of a dead node reaches the others, if any of them is behind a tunnel. */
export function listTunnelChecks(mesh: Mesh | undefined, { name }: Node): readonly PlanStepAction[] {
  if (!mesh) return []
  const instruction = 'Check the network of the new host, because Cassandra stops if it reaches no seed.'
  const iface = mesh.interfaces.find(({ node }) => node?.name === name)
  if (!iface) return [{ kind: 'do', instruction, verify: reachCheck }]

  const show = code(`wg show ${quoteShellWord(iface.interfaceName)} public-key`)
  const retry = `If not, check that ${show} prints the key that the peers list. A backup may have an older key.`
  return [{ kind: 'do', instruction, verify: describeHandshakeCheck(iface.interfaceName), retry }]
}

/** No drop-in is among the files that Foretell reads, so the operator copies those that an existing host has. */
export function describeDropIns({ interfaceName }: MeshInterface, isNode: boolean): string {
  const show = code(`systemctl cat ${formatTunnelUnit(interfaceName)}${isNode ? ' cassandra' : ''}`)
  return joinSentences(
    `Give each new host the systemd drop-ins that ${show} shows on an existing one.`,
    isNode && 'At boot, Cassandra must start after its tunnel.',
  )
}
