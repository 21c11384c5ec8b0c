/** What the base of a `diff` shows about the members, so that foretell.yaml cannot hide an edit of their files. */

import { groupBy } from '../../collections/group-by.ts'
import { knownValue } from '../../source/fact.ts'
import { getSpanKey, getSpanText } from '../../source/span.ts'
import type { Cluster, Datacenter } from '../cluster/cluster.ts'
import { isStatedNode } from '../cluster/cluster.ts'
import { findOwnAddress } from '../node/host-drafts.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import type { ListedMember } from '../node/node-draft.ts'
import { isOnlyListed } from '../node/node-draft.ts'
import { isCommon } from '../node/path-labels.ts'

export interface BaseMembers {
  /** The stated members that would take the place of a removed host, by `getMemberKey`. */
  readonly vacated: ReadonlySet<string>
  /** The paths of edited rack files that stated members started with, and that now differ from foretell.yaml. */
  readonly rackFiles: ReadonlySet<string>
  /** The paths of the scripts that replicated system_auth before the edit added a datacenter. */
  readonly earlierScripts: ReadonlySet<string>
}

export const getMemberKey = ({ name, span }: ListedMember): string => `${name} ${getSpanKey(span)}`

/** Returns undefined if the base shows nothing that the edited files do not. */
export function findBaseMembers(before: readonly Cluster[], after: readonly Cluster[]): BaseMembers | undefined {
  const stated = after.filter(cluster => cluster.stated)
  const earlierScripts = new Set(after.flatMap(cluster => listEarlierScripts(before, cluster)))
  if (stated.length + earlierScripts.size === 0) return undefined

  const vacated = new Set(stated.flatMap(cluster => listStandIns(before, cluster)).map(getMemberKey))

  const oldTexts = new Map(
    before.flatMap(({ nodes }) =>
      nodes.flatMap(({ rackdc }) => (rackdc ? [[rackdc.file.path, rackdc.file.text]] : [])),
    ),
  )
  const rivals = stated.flatMap(({ nodes }) => nodes.flatMap(({ draft }) => draft.rivalRackdc?.file ?? []))
  const edited = rivals.filter(({ path, text }) => (oldTexts.get(path) ?? text) !== text)
  const rackFiles = new Set(edited.map(({ path }) => path))

  return vacated.size + rackFiles.size + earlierScripts.size > 0 ? { vacated, rackFiles, earlierScripts } : undefined
}

/** Cassandra rejects a replication of system_auth that omits a datacenter, but only one that exists at the time. */
function listEarlierScripts(before: readonly Cluster[], cluster: Cluster): readonly string[] {
  const origin = before.find(({ name }) => name === cluster.name)
  const [old, current] = [origin, cluster].map(some => some?.keyspaces.find(({ name }) => name === 'system_auth'))
  if (!origin || !old || !current || getSpanText(old.statement) !== getSpanText(current.statement)) return []

  const isAdded = ({ name }: Datacenter): boolean => origin.datacenters.every(other => other.name !== name)
  return cluster.datacenters.some(isAdded) ? [current.statement.file.path] : []
}

const isOnlyStated = (node: Node): boolean => isStatedNode(node) && isOnlyListed(node.draft)
const listHosts = (nodes: readonly Node[]): readonly Node[] =>
  nodes.filter(
    ({ draft, files }) =>
      files.length > 0 && !isOnlyListed(draft) && (!draft.hasNoHostName || isSampleOfDatacenter(draft)),
  )

/** A file with an address stands for one host, even in a folder that is named after its datacenter. */
const isSampleOfDatacenter = ({ name, yaml }: Node['draft']): boolean =>
  !isCommon(name) && !!yaml && !!findOwnAddress(yaml)

function listStandIns(before: readonly Cluster[], cluster: Cluster): readonly ListedMember[] {
  // If no host is left, the files were replaced by a description, and not a host by a count.
  const names = new Set(listHosts(cluster.nodes).map(({ name }) => name))
  const candidates = before.filter(({ nodes }) => listHosts(nodes).some(({ name }) => names.has(name)))
  const origin = candidates.find(({ name }) => name === cluster.name) ?? candidates[0]
  if (!origin) return []

  const current = groupBy(cluster.nodes, getNodeDatacenter)
  return [...groupBy(origin.nodes, getNodeDatacenter)].flatMap(([datacenter, nodes]) =>
    chooseStandIns(nodes, current.get(datacenter) ?? []),
  )
}

/** An edit that also lowers the count leaves no place to fill. */
function chooseStandIns(before: readonly Node[], after: readonly Node[]): readonly ListedMember[] {
  const [oldHosts, hosts] = [listHosts(before), listHosts(after)]
  const free = after.filter(isOnlyStated)
  const count = Math.min(oldHosts.length - hosts.length, free.length - before.filter(isOnlyStated).length)

  const removed = oldHosts.filter(old => !hosts.some(host => isSameHost(old, host)))
  const chosen = removed.slice(0, Math.max(0, count)).flatMap(host => {
    const isInRack = ({ location }: Node): boolean => knownValue(location.rack) === knownValue(host.location.rack)
    const standIn = free.find(node => isSameHost(host, node)) ?? free.findLast(isInRack) ?? free.at(-1)!
    return free.splice(free.indexOf(standIn), 1)
  })
  return chosen.map(({ draft }) => draft.listed!)
}

const isSameHost = (a: Node, b: Node): boolean =>
  a.name === b.name || a.knownAddresses.some(address => b.knownAddresses.includes(address))
