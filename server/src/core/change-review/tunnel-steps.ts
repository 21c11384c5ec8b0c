/** Says how to apply an edit of WireGuard files to running hosts. */

import { findRotationPlan, type HostChange } from '../changes/host-changes.ts'
import type { MeshChange } from '../changes/mesh-changes.ts'
import type { TunnelEdit } from '../changes/tunnel-edits.ts'
import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { code, joinSentences, msg } from '../format/message-template.ts'
import { formatPlanOffer, type PlanLink } from '../format/plan-link.ts'
import { formatList } from '../format/text-format.ts'
import { formatIpPrefix, type IpPrefix, isSamePrefix, prefixContains } from '../ip/ip-network.ts'
import type { MeshInterface } from '../model/mesh/mesh.ts'
import { isRoutedDynamically, listInterfaceRoutes, routesAllowedIps } from '../model/mesh/mesh-routes.ts'
import { formatEnableCommand, formatHosts, formatTunnelUnit } from '../plans/sync-tunnels.ts'
import { describeReload, findReloadCommand, formatRoute } from '../rules/shared/tunnel-reload.ts'
import { knownValue } from '../source/fact.ts'

/** Returns the steps for changes that are applied together. */
export function listTunnelSteps(changes: readonly MeshChange[]): readonly string[] {
  const hosts = changes.flatMap(({ hostChanges }) => hostChanges)
  const select = (kind: HostChange['kind']) => hosts.filter(host => host.kind === kind)
  const edits = changes.flatMap(change => change.edits)

  // A replacement starts with its new file, so only its peers reload.
  const [first] = hosts
  if (first?.isReplacement) {
    const ofPeers = edits.filter(({ interfaces }) => interfaces.after !== first.after)
    return [...describeDeployment(ofPeers), ...describeArrivals([first])]
  }

  const plan = hosts.length === 1 ? findAddressPlan(first!) : undefined
  if (plan)
    return [`Cassandra must be stopped while its address changes. ${formatPlanOffer({ links: [plan], delays: [] })}.`]

  return [
    ...describeDepartures(select('removed')),
    ...unique(select('moved').map(({ name }) => `Make sure that ${name} can be reached at its new endpoint.`)),
    ...describeDeployment(edits),
    ...select('rekeyed').map(describeSwitch),
    ...describeArrivals(select('added')),
  ]
}

/** The plan is for a node that listens on the address that changes. */
function findAddressPlan({ kind, before, after, values }: HostChange): PlanLink | undefined {
  const [from, to] = [before, after].map(iface => iface?.node && knownValue(iface.node.addresses.effectiveBroadcast))
  if (kind !== 'readdressed' || from !== values!.from || to !== values!.to) return undefined
  return { procedure: 'change-address', options: { node: before!.node!.name, to } }
}

function describeSwitch(host: HostChange): string {
  const plan = findRotationPlan(host)
  return joinSentences(
    `Reload all these hosts at once, because a tunnel of ${host.name} is down until both ends have its new key.`,
    plan && `${formatPlanOffer({ links: [plan], delays: [] })}.`,
  )
}

/** A node that loses its tunnels can no longer hand over its data. */
function describeDepartures(hosts: readonly HostChange[]): readonly string[] {
  const nodes = hosts.flatMap(({ before }) => before?.node ?? [])
  return nodes.length > 0 ? [msg`Wait until ${nodes} [has|have] left the ring, as \`nodetool status\` shows.`] : []
}

function describeArrivals(hosts: readonly HostChange[]): readonly string[] {
  const byCommand = groupBy(
    hosts.flatMap(({ after }) => after ?? []),
    ({ file, interfaceName }) => file.managed?.tool ?? code(formatEnableCommand(interfaceName)),
  )
  return [...byCommand].map(([command, interfaces]) =>
    joinSentences(
      `Start the tunnel on ${formatHosts(interfaces)} with ${command}.`,
      interfaces.some(({ node }) => node) && '`wg show` must list a handshake with each peer before Cassandra starts.',
    ),
  )
}

function describeDeployment(edits: readonly TunnelEdit[]): readonly string[] {
  const byInterface = [...groupBy(edits, ({ interfaces }) => interfaces.after)]
  const byMethod = groupBy(
    byInterface,
    ([iface, own]) => iface.file.managed?.tool ?? (own.some(needsRestart) && 'restart'),
  )

  const steps = [...byMethod].flatMap(([method, group]) => {
    const interfaces = group.map(([iface]) => iface)
    const deploy = `Deploy the edit to ${formatHosts(interfaces)}.`
    const own = group.flatMap(([, some]) => some)
    if (method === 'restart') return joinSentences(deploy, describeRestart(interfaces))
    if (!method) return [joinSentences(deploy, describeReload(interfaces)), ...describeRoutes(own)]

    return own.some(needsRestart)
      ? `${deploy} Have ${method} set up the interface again, on one host at a time.`
      : [`${deploy} Apply the same change with \`wg set\`.`, ...describeRoutes(own)]
  })

  const changesSecret = edits.some(({ change }) => change.option === 'PresharedKey')
  return changesSecret
    ? [...steps, 'Update both ends of a tunnel together, because they need the same preshared key.']
    : steps
}

/** `wg syncconf` ignores what wg-quick does itself. Older versions also keep two settings whose line is gone. */
function needsRestart(edit: TunnelEdit): boolean {
  const { option, takesEffect, side } = edit.change
  if (takesEffect === 'restart' || option === 'Address') return true
  if (side === 'before' && (option === 'PersistentKeepalive' || option === 'PresharedKey')) return true

  // A default route needs the policy rules that wg-quick adds.
  const changesDefault = [...listOwnRoutes(edit, 'before'), ...listOwnRoutes(edit, 'after')].some(
    ({ length }) => length === 0,
  )
  return changesDefault && routesAllowedIps(edit.interfaces.after)
}

function describeRestart(interfaces: readonly MeshInterface[]): string {
  const commands = unique(
    interfaces.map(({ interfaceName }) => code(`systemctl restart ${formatTunnelUnit(interfaceName)}`)),
  )
  const turns = interfaces.length > 1 ? ' on one host at a time' : ''
  return `A reload is not enough, so run ${formatList(commands)}${turns}, which interrupts its tunnels.`
}

/** Lists the ranges of an edited section that need a route in one revision, and have none in the other. */
function listOwnRoutes({ change, interfaces, peer }: TunnelEdit, side: 'before' | 'after'): readonly IpPrefix[] {
  const other = interfaces[side === 'after' ? 'before' : 'after']
  const isUnrouted = (prefix: IpPrefix) => !listInterfaceRoutes(other).some(route => prefixContains(route, prefix))

  // systemd-networkd and netplan list their routes apart from the peers.
  if (!peer) return (interfaces[side].file.managed?.routes ?? []).map(({ value }) => value).filter(isUnrouted)
  if ((change.option !== 'peer' && change.option !== 'AllowedIPs') || isRoutedDynamically(interfaces[side])) return []
  // Where the ranges bring no routes, they take none away either.
  if (side === 'before' && knownValue(other.file.interface.table) === 'off') return []
  return (peer[side]?.prefixes ?? [])
    .map(({ prefix }) => prefix)
    .filter(prefix => isUnrouted(prefix) && !allows(other, prefix))
}

/** A range that an interface allows in both revisions keeps its route, in whichever table that is. */
const allows = ({ peers }: MeshInterface, range: IpPrefix): boolean =>
  peers.some(({ prefixes }) => prefixes.some(({ prefix }) => isSamePrefix(prefix, range)))

function describeRoutes(edits: readonly TunnelEdit[]): readonly string[] {
  // An interface that cannot be reloaded is restarted, which sets its routes.
  const live = edits.filter(({ interfaces: { after } }) => after.file.managed || findReloadCommand(after))
  const describe = (side: 'before' | 'after', some: readonly TunnelEdit[]): string => {
    const actions = [...groupBy(some, ({ interfaces }) => interfaces.after)].flatMap(([iface, own]) => {
      const ranges = unique(own.flatMap(edit => listOwnRoutes(edit, side).map(formatIpPrefix)))
      return ranges.length > 0 ? { iface, action: formatRouteAction(iface, ranges, side) } : []
    })
    const parts = [...groupBy(actions, ({ action }) => action)].map(
      ([action, group]) => `${action} on ${formatHosts(group.map(({ iface }) => iface))}`,
    )
    return parts.join(', and ')
  }

  // The route to a peer that is gone leads nowhere, which harms nothing. A range may be meant to take another way.
  const [added, removed] = [
    describe('after', live),
    describe(
      'before',
      live.filter(({ change }) => change.option !== 'peer'),
    ),
  ]
  return [
    ...(added ? [`A reload adds no routes, so also ${added}.`] : []),
    ...(removed ? [`A reload removes no routes, so also ${removed}.`] : []),
  ]
}

function formatRouteAction(iface: MeshInterface, ranges: readonly string[], side: 'before' | 'after'): string {
  const routes = ranges.flatMap(range => formatRoute(iface, range) ?? [])
  if (routes.length === 0)
    return `${side === 'after' ? 'add' : 'delete'} the routing for ${formatList(ranges, ranges.length)}`

  const commands = routes.map(route => code(`ip route ${side === 'after' ? 'replace' : 'del'} ${route}`))
  return `run ${formatList(commands, commands.length)}`
}
