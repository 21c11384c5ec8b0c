/** Which procedure an edit may be a part of, and what that one would be asked for. */

import { isBefore } from '../catalog/release.ts'
import type { ChangedCluster } from '../changes/comparison.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { clientEncryption, internodeEncryption } from '../model/node/encryption.ts'
import type { Node } from '../model/node/node.ts'
import { booleanSetting, classSetting, numberSetting, textSetting } from '../model/node/setting.ts'
import { type Fact, knownValue } from '../source/fact.ts'
import { copiesOf } from './keyspace-maps.ts'
import type { NewHost, PlanRequest } from './procedure.ts'

export interface RecognisedAim {
  /** As procedures are named. */
  readonly name: string
  readonly request: PlanRequest
}

export function aimsOf(change: ChangedCluster): readonly RecognisedAim[] {
  return [...datacenters(change), ...nodes(change), ...copies(change), ...settings(change)]
}

const aim = (name: string, request: Partial<PlanRequest>): RecognisedAim => ({
  name,
  request: { hosts: [], ...request },
})

const namesOf = ({ datacenters }: Cluster) => datacenters.map(({ name }) => name as string)

function datacenters({ before, after, added, removed }: ChangedCluster): readonly RecognisedAim[] {
  const [old, now] = [new Set(namesOf(before)), new Set(namesOf(after))]
  const dropped = (name: string) =>
    before.keyspaces.some(keyspace => (copiesOf(keyspace)?.get(name) ?? 0) > 0 && !keyspace.isSystem) &&
    !after.keyspaces.some(keyspace => (copiesOf(keyspace)?.get(name) ?? 0) > 0 && !keyspace.isSystem)
  return [
    ...[...now]
      .filter(name => !old.has(name))
      .map(datacenter => aim('add-datacenter', { datacenter, hosts: hostsIn(datacenter, added) })),
    // Later steps of the same procedure: the nodes are there, and something begins to count on them.
    ...[...now]
      .filter(name => old.has(name) && isJoining(before, name))
      .map(datacenter => aim('add-datacenter', { datacenter })),
    ...[...old]
      .filter(name => (now.has(name) ? dropped(name) : removed.some(node => datacenterOf(node) === name)))
      .map(datacenter => aim('remove-datacenter', { datacenter })),
  ]
}

const isJoining = ({ datacenters }: Cluster, name: string) =>
  datacenters.find(each => each.name === name)?.declared?.state !== undefined

const datacenterOf = ({ location }: Node) => knownValue(location.datacenter) as string | undefined

function hostsIn(datacenter: string, all: readonly Node[]): readonly NewHost[] {
  return all.flatMap(node => {
    const address = knownValue(node.addresses.effectiveBroadcast)
    const rack = knownValue(node.location.rack)
    if (datacenterOf(node) !== datacenter || address === undefined) return []
    return [{ name: node.name, address, ...(rack === undefined ? {} : { rack }) }]
  })
}

function nodes({ before, after, added, removed, nodes: kept }: ChangedCluster): readonly RecognisedAim[] {
  const [old, now] = [new Set(namesOf(before)), new Set(namesOf(after))]
  const grown = [...now].filter(
    name => old.has(name) && !isJoining(before, name) && added.some(node => datacenterOf(node) === name),
  )
  const left = removed.filter(node => now.has(datacenterOf(node) ?? ''))
  return [
    ...grown.map(datacenter => aim('add-node', { datacenter, hosts: hostsIn(datacenter, added) })),
    ...left.slice(0, mostOfKind).map(({ name }) => aim('decommission', { node: name })),
    ...kept
      .flatMap(pair => {
        const [from, to] = [pair.before, pair.after].map(node => knownValue(node.addresses.effectiveBroadcast))
        return from !== undefined && to !== undefined && from !== to
          ? [aim('change-address', { node: pair.before.name, to })]
          : []
      })
      .slice(0, mostOfKind),
  ]
}

/** Further ones are alike. */
const mostOfKind = 3

function copies({ keyspaces }: ChangedCluster): readonly RecognisedAim[] {
  return keyspaces.pairs
    .filter(({ after }) => !after.isSystem)
    .flatMap(({ before, after }) => {
      const [old, now] = [copiesOf(before), copiesOf(after)]
      return [...(now ?? [])].flatMap(([datacenter, count]) => {
        const was = old?.get(datacenter) ?? 0
        return was > 0 && count > 0 && was !== count
          ? [aim('change-factor', { keyspace: after.name, datacenter, to: String(count) })]
          : []
      })
    })
    .slice(0, mostOfKind)
}

/** The value that nodes have now and had not before; undefined where none changed. */
function changedValue<T>(
  { nodes }: ChangedCluster,
  factOf: (node: Node) => Fact<T>,
): { readonly from: T; readonly to: T } | undefined {
  for (const pair of nodes) {
    const [from, to] = [knownValue(factOf(pair.before)), knownValue(factOf(pair.after))]
    if (from !== undefined && to !== undefined && from !== to) return { from, to }
  }
  return undefined
}

function settings(change: ChangedCluster): readonly RecognisedAim[] {
  const { nodes } = change
  const internode = changedValue(change, internodeEncryption)
  const clients = changedValue(change, clientEncryption)
  const authenticator = changedValue(change, node => classSetting(node, 'authenticator'))
  const authorizer = changedValue(change, node => classSetting(node, 'authorizer'))
  const port = changedValue(change, node => numberSetting(node, 'native_transport_port'))
  const snitch = changedValue(change, node => node.snitch)
  const newer = nodes.find(
    ({ before, after }) => after.release.stated && isBefore(before.release.line, after.release.line),
  )
  const seeds = changedSeeds(nodes)
  const mode = changedValue(change, node => textSetting(node, 'storage_compatibility_mode'))
  const optional = changedValue(change, node => booleanSetting(node, 'server_encryption_options.optional', false))
  const [first] = nodes
  const dialled = first && knownValue(internodeEncryption(first.after))
  const release = newer?.after.release.line ?? (mode && first?.after.release.line)
  const opens = authenticator?.from === 'AllowAllAuthenticator' || authorizer?.from === 'AllowAllAuthorizer'
  return [
    ...(internode ? [aim('internode-encryption', { to: internode.to })] : []),
    ...(optional && !internode && dialled ? [aim('internode-encryption', { to: dialled })] : []),
    ...(clients
      ? [aim('client-encryption', { to: clients.to === 'off' || clients.from === 'on' ? 'off' : 'on' })]
      : []),
    ...(opens ? [aim('login', {})] : []),
    ...(port ? [aim('change-client-port', { to: String(port.to) })] : []),
    ...(snitch ? [aim('change-snitch', { to: snitch.to })] : []),
    ...(release ? [aim('upgrade', { to: release })] : []),
    ...(seeds ? [aim('change-seeds', { to: seeds })] : []),
  ]
}

/** The new list, where it shares no seed with the old one. */
function changedSeeds(nodes: ChangedCluster['nodes']): string | undefined {
  for (const { before, after } of nodes) {
    const [old, now] = [before, after].map(({ seeds }) => knownValue(seeds)?.map(({ value }) => value.text))
    if (old && now && now.length > 0 && !old.some(seed => now.includes(seed))) return now.join(',')
  }
  return undefined
}
