/** Decides how to apply an edit of WireGuard files to running hosts, in a sentence for `diff` and as commands. */

import { findRotationPlan, type HostChange } from '../../changes/host-changes.ts'
import type { MeshChange } from '../../changes/mesh-changes.ts'
import type { TunnelEdit } from '../../changes/tunnel-edits.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { formatPlanOffer, type PlanLink } from '../../format/plan-link.ts'
import { capitalize, formatList } from '../../format/text-format.ts'
import { formatIpPrefix, type IpPrefix, isSamePrefix, prefixContains } from '../../ip/ip-network.ts'
import type { MeshInterface, MeshPeer } from '../../model/mesh/mesh.ts'
import { isRoutedDynamically, listInterfaceRoutes, routesAllowedIps } from '../../model/mesh/mesh-routes.ts'
import { describeReload, findPrivateKeyFile, findReloadCommand, formatRoute } from '../../rules/shared/tunnel-reload.ts'
import { knownValue } from '../../source/fact.ts'
import type { PlanStepAction } from '../procedure.ts'
import { buildEnableAction, buildKeyAction, everyExistingHost } from './new-tunnels.ts'
import {
  buildTunnelSyncActions,
  describeDropIns,
  formatEnableCommand,
  formatHosts,
  formatTunnelUnit,
} from './sync-tunnels.ts'
import { formatMtuCommand, getMtu, listMtuActions } from './tunnel-mtu.ts'

export interface TunnelStep {
  /** Undefined for a detail that only a plan has. */
  readonly text?: string
  readonly actions: readonly PlanStepAction[]
}

const say = (text: string): TunnelStep => ({ text, actions: [{ kind: 'do', instruction: text }] })

/** Returns the steps for changes that are applied together. With `areNodes`, new hosts get Cassandra's files later. */
export function listTunnelSteps(changes: readonly MeshChange[], areNodes = false): readonly TunnelStep[] {
  const hosts = changes.flatMap(({ hostChanges }) => hostChanges)
  const select = (kind: HostChange['kind']) => hosts.filter(host => host.kind === kind)
  const edits = changes.flatMap(change => change.edits)

  // A replacement starts with its new file, so only its peers reload.
  const [first] = hosts
  if (first?.isReplacement) {
    const ofPeers = edits.filter(({ interfaces }) => interfaces.after !== first.after)
    return [...listDeploymentSteps(ofPeers), ...listArrivalSteps([first])]
  }

  const plan = hosts.length === 1 ? findAddressPlan(first!) : undefined
  if (plan)
    return [
      say(`Cassandra must be stopped while its address changes. ${formatPlanOffer({ links: [plan], delays: [] })}.`),
    ]

  return [
    ...describeDepartures(select('removed')).map(say),
    ...unique(select('moved').map(({ name }) => `Make sure that ${name} can be reached at its new endpoint.`)).map(say),
    ...listKeySteps(select('added')),
    ...listDeploymentSteps(edits, { hasNewHosts: select('added').length > 0 }),
    ...select('rekeyed').map(describeSwitch).map(say),
    ...listArrivalSteps(select('added'), areNodes),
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

/** A key in a file of its own is generated on the host. So is one that a placeholder stands for. */
function listKeySteps(hosts: readonly HostChange[]): readonly TunnelStep[] {
  const keyless = hosts.flatMap(({ after, edits }) => {
    const isTyped = edits.every(({ peer }) => peer?.after?.section.publicKey.kind !== 'unknown')
    return after && !after.file.managed && (!isTyped || findPrivateKeyFile(after)) ? { iface: after, isTyped } : []
  })
  return [...groupBy(keyless, ({ iface, isTyped }) => `${isTyped} ${findPrivateKeyFile(iface)}`).values()].map(
    group => ({
      actions: [
        buildKeyAction(
          group[0]!.iface,
          group.map(({ iface }) => iface.host),
          group[0]!.isTyped,
        ),
      ],
    }),
  )
}

function listArrivalSteps(hosts: readonly HostChange[], areNodes = false): readonly TunnelStep[] {
  const byCommand = groupBy(
    hosts.flatMap(({ after }) => after ?? []),
    ({ file, interfaceName }) => file.managed?.tool ?? code(formatEnableCommand(interfaceName)),
  )
  return [...byCommand].map(([command, interfaces]) => {
    const [iface, isNode] = [interfaces[0]!, areNodes || interfaces.some(({ node }) => node)]
    const text = joinSentences(
      `Start the tunnel on ${formatHosts(interfaces)} with ${command}.`,
      isNode && '`wg show` must list a handshake with each peer before Cassandra starts.',
    )
    if (iface.file.managed) return say(text)

    const instruction = `On a new host, the file needs mode 0600. ${describeDropIns(iface, isNode)}`
    return {
      text,
      actions: [
        { kind: 'do', instruction },
        buildEnableAction(
          iface,
          interfaces.map(({ host }) => host),
        ),
      ],
    }
  })
}

/** Returns the MTU that an edit sets, if `ip link` can apply it. */
export const findNewMtu = ({ change, interfaces }: TunnelEdit): number | undefined =>
  change.option === 'MTU' ? getMtu(interfaces.after) : undefined

function listDeploymentSteps(edits: readonly TunnelEdit[], { hasNewHosts = false } = {}): readonly TunnelStep[] {
  const restarted = new Set(edits.filter(needsTunnelRestart).map(({ interfaces }) => interfaces.after))
  const byMethod = groupBy(edits, edit => {
    const iface = edit.interfaces.after
    if (restarted.has(iface)) return iface.file.managed ? `restart ${iface.file.managed.tool}` : 'restart'
    return findNewMtu(edit) ?? iface.file.managed?.tool
  })

  const steps = [...byMethod].flatMap(([method, own]): readonly TunnelStep[] => {
    const interfaces = unique(own.map(edit => edit.interfaces.after))
    const deploy = `Deploy the edit to ${formatHosts(interfaces)}.`
    const tool = interfaces[0]!.file.managed?.tool
    const total = interfaces[0]!.peers.length + 1

    if (typeof method === 'number') {
      const commands = unique(interfaces.map(iface => code(formatMtuCommand(iface, method))))
      const actions = listMtuActions(
        own.map(edit => edit.interfaces.before),
        method,
        total,
      )
      return [{ text: `${deploy} Then run ${formatList(commands)}.`, actions }]
    }
    if (restarted.has(interfaces[0]!))
      return [
        tool
          ? say(`${deploy} Have ${tool} set up the interface again, on one host at a time.`)
          : createRestartStep(deploy, interfaces),
      ]

    const text = joinSentences(deploy, tool ? 'Apply the same change with `wg set`.' : describeReload(interfaces))
    const isEveryHost = hasNewHosts && reachOnlyEachOther(unique(own.map(edit => edit.interfaces.before)))
    const on = isEveryHost ? everyExistingHost : formatHosts(interfaces)
    return [{ text, actions: buildTunnelSyncActions(interfaces, on) }, ...listRouteSteps(own)]
  })

  const changesSecret = edits.some(({ change }) => change.option === 'PresharedKey')
  return changesSecret
    ? [...steps, say('Update both ends of a tunnel together, because they need the same preshared key.')]
    : steps
}

const reachOnlyEachOther = (interfaces: readonly MeshInterface[]): boolean =>
  interfaces.length > 1 &&
  interfaces.every(({ peers }) => peers.every(({ remote }) => remote && interfaces.includes(remote)))

/** Checks whether an edit only lets more traffic through, so that it can come before the nodes that need it. */
export function addsRoutes({ change: { option }, peer }: TunnelEdit): boolean {
  if (!peer) return false
  const { before, after } = peer
  const keeps = ({ prefix }: MeshPeer['prefixes'][number]) =>
    after?.prefixes.some(other => prefixContains(other.prefix, prefix))
  return before ? option === 'AllowedIPs' && before.prefixes.every(keeps) : true
}

/** `wg syncconf` ignores what wg-quick does itself. Older versions also keep two settings whose line is gone. */
export function needsTunnelRestart(edit: TunnelEdit): boolean {
  const { option, need, side } = edit.change
  if ((need.kind === 'command' && need.tunnel === 'restart') || option === 'Address') return true
  if (option === 'MTU') return findNewMtu(edit) === undefined
  if (side === 'before' && (option === 'PersistentKeepalive' || option === 'PresharedKey')) return true

  // A default route needs the policy rules that wg-quick adds.
  const changesDefault = [...listOwnRoutes(edit, 'before'), ...listOwnRoutes(edit, 'after')].some(
    ({ length }) => length === 0,
  )
  return changesDefault && routesAllowedIps(edit.interfaces.after)
}

function createRestartStep(deploy: string, interfaces: readonly MeshInterface[]): TunnelStep {
  const byCommand = groupBy(interfaces, ({ interfaceName }) => `systemctl restart ${formatTunnelUnit(interfaceName)}`)
  const turns = interfaces.length > 1 ? ' on one host at a time' : ''
  const commands = formatList([...byCommand.keys()].map(code))
  return {
    text: `${deploy} A reload is not enough, so run ${commands}${turns}, which interrupts its tunnels.`,
    actions: [...byCommand].map(([command, group]) => ({
      kind: 'run',
      on: `${formatHosts(group)}${group.length > 1 ? ', one at a time' : ''}`,
      command,
      verify: 'This interrupts the tunnels of the host. Continue only when it reaches each peer again.',
      undo: 'Restore the previous WireGuard files, and restart the interfaces in the same way.',
    })),
  }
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

function listRouteSteps(edits: readonly TunnelEdit[]): readonly TunnelStep[] {
  // An interface that cannot be reloaded is restarted, which sets its routes.
  const live = edits.filter(({ interfaces: { after } }) => after.file.managed || findReloadCommand(after))
  // The route to a peer that is gone leads nowhere, which harms nothing. A range may be meant to take another way.
  const kept = live.filter(({ change }) => change.option !== 'peer')
  return [createRouteStep(live, 'after'), createRouteStep(kept, 'before')].filter(({ actions }) => actions.length > 0)
}

function createRouteStep(edits: readonly TunnelEdit[], side: 'before' | 'after'): TunnelStep {
  const [verb, reverse] = side === 'after' ? ['replace', 'del'] : ['del', 'replace']
  const needs = [...groupBy(edits, ({ interfaces }) => interfaces.after)].flatMap(([iface, own]) => {
    const ranges = unique(own.flatMap(edit => listOwnRoutes(edit, side).map(formatIpPrefix)))
    return ranges.length > 0 ? { iface, ranges, routes: ranges.flatMap(range => formatRoute(iface, range) ?? []) } : []
  })

  const parts = [...groupBy(needs, ({ ranges, routes }) => `${ranges} ${routes}`).values()].map(group => {
    const { ranges, routes } = group[0]!
    const on = formatHosts(group.map(({ iface }) => iface))
    if (routes.length === 0) {
      const text = `${side === 'after' ? 'add' : 'delete'} the routing for ${formatList(ranges, ranges.length)} on ${on}`
      return { text, actions: say(`${capitalize(text)}.`).actions }
    }

    const actions = routes.map(
      (route): PlanStepAction => ({
        kind: 'run',
        on,
        command: `ip route ${verb} ${route}`,
        undo: `On ${on}, run ${code(`ip route ${reverse} ${route}`)}.`,
      }),
    )
    return {
      text: `run ${formatList(
        routes.map(route => code(`ip route ${verb} ${route}`)),
        routes.length,
      )} on ${on}`,
      actions,
    }
  })
  return {
    text: `A reload ${side === 'after' ? 'adds' : 'removes'} no routes, so also ${parts.map(({ text }) => text).join(', and ')}.`,
    actions: parts.flatMap(({ actions }) => actions),
  }
}
