/** Finds the address that one node lacks and all others set. Each has its own, so only a twin shows what it was. */

import { formatIpAddress } from '../../../ip/ip-network.ts'
import { nodeSettingEntity, settingEntity } from '../../../model/entity.ts'
import type { Node } from '../../../model/node/node.ts'
import { getSetting } from '../../../model/node/setting.ts'
import type { DriftedLine } from '../../../rules/drift/odd-one-out.ts'
import { addSetting, insertLinesBelow } from '../../../rules/shared/line-edits.ts'
import { knownValue } from '../../../source/fact.ts'
import { toAnchorSpan } from '../../../source/span.ts'
import { findLoner } from './find-loner.ts'

type AddressKey = 'listen_address' | 'rpc_address' | 'Address'

const readers: Readonly<Record<AddressKey, (node: Node) => string | undefined>> = {
  listen_address: ({ addresses }) => knownValue(addresses.listen),
  rpc_address: ({ addresses }) => knownValue(addresses.rpc),
  Address: ({ wireguard: [file] }) => {
    const [address, other] = file?.interface.addresses ?? []
    return address && !other ? formatIpAddress(address) : undefined
  },
}

export function listDriftedAddresses(all: readonly Node[]): readonly DriftedLine[] {
  // A deployment may write the addresses when the node starts.
  const nodes = all.filter(({ yaml, deployed }) => yaml?.root && !deployed?.container)
  return [
    ...compareSetting(nodes, 'listen_address', 'listen_interface'),
    ...compareSetting(nodes, 'rpc_address', 'rpc_interface'),
    ...compareTunnels(nodes.filter(({ wireguard }) => wireguard.length === 1)),
  ]
}

/** Returns the address that all other nodes have, or the node's value of a line that equals it on each of them. */
function inferAddress(node: Node, nodes: readonly Node[], key: AddressKey): string | undefined {
  const others = nodes.filter(other => other !== node)
  const read = readers[key]
  const wildcard = (): string => '0.0.0.0'
  return [...Object.values(readers), wildcard]
    .filter(readTwin => others.every(other => read(other) !== undefined && read(other) === readTwin(other)))
    .flatMap(readTwin => readTwin(node) ?? [])[0]
}

function compareSetting(nodes: readonly Node[], key: AddressKey, alternative: string): readonly DriftedLine[] {
  const isUnset = (node: Node, name: string) => getSetting(node, name).kind === 'absent'
  const { loner: node, model } = findLoner(nodes, node => String(isUnset(node, key))) ?? {}
  if (!node || !model || !isUnset(node, key) || !isUnset(node, alternative)) return []

  const address = inferAddress(node, nodes, key)
  const isListen = key === 'listen_address'
  return [
    {
      node,
      key,
      entity: nodeSettingEntity(node, key),
      span: toAnchorSpan(node.span),
      expected: key,
      detail: `Cassandra will listen for ${isListen ? 'other nodes' : 'clients'} on the address of its host name.`,
      isMistake: isListen,
      edit: address === undefined ? undefined : addSetting(node.yaml!.root!.span, `${key}: ${address}`),
    },
  ]
}

function compareTunnels(nodes: readonly Node[]): readonly DriftedLine[] {
  const findSetting = ({ wireguard }: Node) => wireguard[0]!.interface.settings.find(({ key }) => key === 'Address')
  const { loner: node, model } = findLoner(nodes, node => String(!findSetting(node))) ?? {}
  const file = node?.wireguard[0]
  const header = file?.interface.headers[0]
  if (!node || !model || !file || !header || findSetting(node) || file.managed || file.linesMayBeElsewhere) return []

  // A hook may add the address.
  const address = inferAddress(node, nodes, 'Address')
  if (address === undefined || file.interface.hooks.some(({ fullCommand }) => fullCommand.includes(address))) return []
  const edit = insertLinesBelow(header, `Address = ${address}/${model.wireguard[0]!.interface.addresses[0]!.length}`)
  const entity = settingEntity(file, 'Address')
  return [{ node, key: 'Address', entity, span: toAnchorSpan(header), expected: 'Address', isMistake: true, edit }]
}
