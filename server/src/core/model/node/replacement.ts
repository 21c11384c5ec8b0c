/**
 * What the replace option of a node means. It follows from the option, saved output and, in a `diff`, the base.
 * Matching, counting, the rules, plans and the gate all read it here.
 */

import { normalizeIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { getJvmFacts } from './jvm-facts.ts'
import type { Node } from './node.ts'
import { getBooleanSetting } from './setting.ts'

/** Cassandra reads the first one that is set. */
export const replaceProperties = ['cassandra.replace_address', 'cassandra.replace_address_first_boot'] as const

/** `inherited` means that another node had the same option before, so that its target is gone or alive. */
export type ReplacementObstacle = 'no-bootstrap' | 'own-seed' | 'inherited' | 'target-up' | 'target-unknown'

export interface Replacement {
  readonly property: (typeof replaceProperties)[number]
  readonly span: Span
  /** The address or name of the dead node, without a port. Undefined for a placeholder. */
  readonly target: string | undefined
  /** Without `_first_boot`, the option keeps a node that has joined from starting again. */
  readonly stopsRestart: boolean
  /** `done` if the node has joined. `unknown` if the option may as well be a leftover. */
  readonly stage: 'pending' | 'done' | 'unknown'
  /** Why Cassandra would refuse a first start with the option. */
  readonly obstacle: ReplacementObstacle | undefined
}

/** What the base of a `diff` shows. Its nodes have joined. */
export interface ReplacementBase {
  /** The node in the same place. Undefined if the edit adds the node. */
  readonly node: Node | undefined
  /** The other nodes that the edit keeps. */
  readonly others: readonly Node[]
  /** Undefined if the base may have further nodes, or lacks an address. */
  readonly addresses: ReadonlySet<string> | undefined
}

export function findReplacement(node: Node, base?: ReplacementBase): Replacement | undefined {
  const { properties } = getJvmFacts(node)
  const property = replaceProperties.find(name => properties.get(name)?.value)
  if (!property) return undefined

  const { value, span, placeholder } = properties.get(property)!
  const host = value.replace(/^\[(.*)\](?::\d{1,5})?$|^([^:]*):\d{1,5}$/, '$1$2')
  const target = placeholder ? undefined : (normalizeIpAddress(host) ?? host.toLowerCase())
  const stopsRestart = property === 'cassandra.replace_address'
  return {
    property,
    span,
    target,
    stopsRestart,
    stage: judgeStage(node, target, base),
    obstacle: findObstacle(node, target, base),
  }
}

export const hasAddress = ({ knownAddresses, broadcastHostName }: Node, address: string | undefined): boolean =>
  address !== undefined && (knownAddresses.includes(address) || broadcastHostName?.toLowerCase() === address)

function judgeStage(node: Node, target: string | undefined, base: ReplacementBase | undefined): Replacement['stage'] {
  const { observed, config, draft, knownAddresses } = node
  if (config.state === 'new' || observed?.mode === 'joining') return 'pending'
  if (observed?.isMember && !hasAddress(node, target) && observed.address !== target) return 'done'

  // A node of the base has joined, unless the edit puts an empty one in its place.
  if (base && (!base.node || findReplacement(base.node)?.target !== target))
    return !base.node || hasAddress(base.node, target) || hasMoved(base.node, node) ? 'pending' : 'done'

  // The member at the node's own address may be the dead node, or its replacement after a later crash.
  if (observed?.isMember) return observed.state === 'up' ? 'done' : 'unknown'
  const saved = draft.observedCluster
  return saved?.hasAllMembers && saved.areMembersPresent && knownAddresses.length > 0 ? 'pending' : 'unknown'
}

const hasMoved = (before: Node, after: Node): boolean =>
  knownValue(before.addresses.effectiveBroadcast) !== knownValue(after.addresses.effectiveBroadcast)

function findObstacle(
  node: Node,
  target: string | undefined,
  base: ReplacementBase | undefined,
): ReplacementObstacle | undefined {
  if (node.observed?.mode === 'joining') return undefined
  if (target !== undefined && base?.others.some(other => findReplacement(other)?.target === target)) {
    const isOwnPlace = base.node !== undefined && hasAddress(base.node, target)
    if (!isOwnPlace) return 'inherited'
  }
  return findBootstrapObstacle(node) ?? (target === undefined ? undefined : findTargetObstacle(node, target, base))
}

/** Source: StorageService.prepareForReplacement. */
function findBootstrapObstacle(node: Node): ReplacementObstacle | undefined {
  if (/^true$/i.test(getJvmFacts(node).properties.get('cassandra.allow_unsafe_replace')?.value ?? '')) return undefined
  if (knownValue(getBooleanSetting(node, 'auto_bootstrap', true)) === false) return 'no-bootstrap'

  const own = knownValue(node.addresses.effectiveBroadcast)
  return own !== undefined && knownValue(node.seeds)?.some(({ value }) => value.address === own)
    ? 'own-seed'
    : undefined
}

/** Found output usually shows the dead node as up, and may be older than that node, so it alone proves nothing. */
function findTargetObstacle(
  { draft: { observedCluster: saved } }: Node,
  target: string,
  base: ReplacementBase | undefined,
): ReplacementObstacle | undefined {
  const member = saved?.members.find(({ aliases }) => aliases.includes(target))
  if (member) return saved!.areMembersPresent && member.state === 'up' ? 'target-up' : undefined
  if (normalizeIpAddress(target) === undefined) return undefined

  const showsAddresses = saved?.members.every(({ address }) => normalizeIpAddress(address ?? '') !== undefined)
  const isAbsent = saved?.hasAllMembers && saved.areMembersPresent && showsAddresses
  return isAbsent || base?.addresses?.has(target) === false ? 'target-unknown' : undefined
}
