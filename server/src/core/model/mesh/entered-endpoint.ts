/** Checks the host of an endpoint that a user enters, in a wizard, in a field or in a rename. */

import { err, ok, type Result } from '../../control-flow/result.ts'
import { formatIpAddress, normalizeIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { keyRefusal, looksLikeKey } from '../../strings/key-like.ts'
import { parseWireGuardEndpoint } from '../../syntax/wireguard/value-parsers.ts'
import type { MeshInterface } from './mesh.ts'

/** Returns the host as an Endpoint line has it. `wg` also takes `10.1` for an address, which is rather half of one. */
export function parseEndpointHost(text: string): Result<string> {
  if (looksLikeKey(text)) return err(keyRefusal)
  const isBare = text.includes(':') && !text.startsWith('[')
  const host = isBare ? `[${text}]` : text

  const parsed = parseWireGuardEndpoint(`${host}:1`)
  const form = parsed.ok && parsed.value.form
  const isPlain = form === (host.startsWith('[') ? 'ipv6' : 'ipv4') || form === 'name'
  return isPlain ? ok(host) : err('Enter an IP address or a host name, without a port.')
}

const normalizeHost = (host: string): string => {
  const bare = host.replace('[', '').replace(']', '')
  return normalizeIpAddress(bare) ?? bare.toLowerCase()
}

export const isSameEndpointHost = (a: string, b: string): boolean => normalizeHost(a) === normalizeHost(b)

/**
 * Says why an endpoint cannot be that of `owner`, whose peers would connect to one of `ports`. Hosts behind one router
 * differ in their ports. The rules cannot tell while the section of the owner has a placeholder.
 */
export function findEndpointOwner(
  interfaces: readonly MeshInterface[],
  value: string,
  owner: string,
  ports: readonly number[],
): string | undefined {
  const inside = interfaces.find(({ addresses }) =>
    addresses.some(({ address }) => isSameEndpointHost(formatIpAddress(address), value)),
  )
  if (inside) return `This is the tunnel address of ${inside.host.name}. Enter an address outside the tunnel.`

  for (const { section, remote } of interfaces.flatMap(({ peers }) => peers)) {
    const endpoint = knownValue(section.endpoint)
    if (!endpoint || !ports.includes(endpoint.port) || !isSameEndpointHost(endpoint.host, value)) continue
    const name = remote?.host.name ?? section.name ?? 'another peer'
    if (name !== owner) return `This is the endpoint of ${name}.`
  }
  return undefined
}
