/** The changes that a procedure puts in order among its steps. If it is refused, they get no steps either. */

import { replicatedSystemKeyspaces } from '../../catalog/cql-replication.ts'
import type { RevisionChange } from '../../changes/change.ts'
import { isMeshChange } from '../../changes/mesh-changes.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { addsRoutes } from '../tunnels/tunnel-steps.ts'

/** `node` is one of the nodes of the change, and undefined if it has none. */
export type Claim = (change: RevisionChange, node: Node | undefined) => boolean

type Named = readonly { readonly name: string }[]

const anyOf =
  (...claims: readonly Claim[]): Claim =>
  (change, node) =>
    claims.some(claim => claim(change, node))

/** A name includes the settings of its section. */
export const ofSettings =
  (...names: readonly string[]): Claim =>
  ({ kind, key }) =>
    kind === 'setting' && names.includes(key.split('.')[0]!)

export const ofClients =
  (...options: readonly string[]): Claim =>
  ({ kind, option = '' }) =>
    kind === 'client' && options.includes(option)

export const ofKeyspaces =
  (keyspaces: readonly Keyspace[]): Claim =>
  ({ kind, key }) =>
    (kind === 'replication' || kind === 'keyspace-added') && keyspaces.some(({ name }) => name === key)

/** The first statement for a system keyspace changes its replication. */
export const ofSystemKeyspaces: Claim = ({ kind, key }) =>
  kind === 'keyspace-added' && replicatedSystemKeyspaces.includes(key)

/** The new version may not start without the Java modules that the edit opens. */
export const ofVersion: Claim = ({ kind, key, side }) =>
  kind === 'version' || (kind === 'java-option' && side === 'after' && key.startsWith('--add-'))

/** An operator's resource for a datacenter that comes or goes. */
export const ofResource =
  (datacenter: string): Claim =>
  ({ kind, need }, node) =>
    kind === 'resource' &&
    need.kind !== 'restart' &&
    need.kind !== 'command' &&
    !!node &&
    getNodeDatacenter(node) === datacenter

export const ofHosts =
  (hosts: Named): Claim =>
  change =>
    isMeshChange(change)
      ? change.hostChanges.some(({ before, after }) =>
          hosts.some(({ name }) => [before, after].some(iface => (iface?.node ?? iface?.host)?.name === name)),
        )
      : change.kind.startsWith('node-') && hosts.some(({ name }) => name === change.key)

/** Seed lists and contact points name nodes by their addresses. */
const ofMembers: Claim = anyOf(ofSettings('seed_provider'), ofClients('contact-points'))

/** A new node may need a route through a gateway. */
export const ofJoining = (hosts: Named): Claim =>
  anyOf(
    ofHosts(hosts),
    ofMembers,
    change => isMeshChange(change) && change.edits.length > 0 && change.edits.every(addsRoutes),
  )

export const ofLeaving = (nodes: Named): Claim => anyOf(ofHosts(nodes), ofMembers)

export function ofAddress(own: Node): Claim {
  const isAddress = ofSettings('listen_address', 'broadcast_address', 'rpc_address', 'broadcast_rpc_address')
  const startsListening = ({ key, after }: RevisionChange) => key === 'listen_on_broadcast_address' && after === 'true'
  return anyOf(
    ofHosts([own]),
    ofMembers,
    (change, node) => node === own && (isAddress(change, node) || startsListening(change)),
  )
}

/** A new machine starts with all its files. */
export const ofMachine =
  (own: Node): Claim =>
  (change, node) =>
    node === own && !isMeshChange(change)

export const ofKey =
  (host: string): Claim =>
  change =>
    isMeshChange(change) &&
    change.edits.some(
      ({ change: { option }, peer, interfaces }) =>
        (option === 'PublicKey' || option === 'PrivateKey') &&
        (peer ? peer.before?.remote : interfaces.before)?.host.name === host,
    )
