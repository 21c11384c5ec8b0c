/**
 * Parses the keys of cassandra-topology.properties into hosts. Java has its own rules for address literals, and passes
 * everything else to a resolver.
 */
import { normalizeIpAddress } from '../../ip/ip-network.ts'

export type TopologyFileHost =
  /** A port is supported since 4.0. Earlier versions treat the whole key as a host name. */
  | { readonly kind: 'address'; readonly address: string; readonly hasPort: boolean }
  /** A name that a resolver may know, or that a template may fill in. */
  | { readonly kind: 'name' }
  /** A key that no resolver can know, so Cassandra rejects the file. */
  | { readonly kind: 'nobody' }

/** Characters that no host name contains and that no placeholder starts with. */
const invalidHostCharPattern = /[\s*"'()[\]=,;!?]/
const dottedNumbersPattern = /^\d+(?:\.\d+)*$/

export function parseTopologyKey(key: string): TopologyFileHost {
  const text = key.replaceAll('/', '')
  // Brackets must contain a colon, and only a port may follow them.
  if (text.startsWith('[') && !/^\[[^\]:]*:[^\]]*\](?::\d+)?$/.test(text)) return { kind: 'nobody' }
  const port = /^[^:]*(:\d+)$|\](:\d+)$/.exec(text)
  const host = port ? text.slice(0, -(port[1] ?? port[2]!).length) : text
  const address = host === host.trim() ? normalizeIpAddress(host) : undefined
  if (address !== undefined) return { kind: 'address', address, hasPort: port !== null }
  // `default` is a keyword only in lowercase. In any other case, it is a name that no real host has.
  const isUnresolvable = invalidHostCharPattern.test(host) || host.toLowerCase() === 'default' || hasOctetOverflow(host)
  return { kind: isUnresolvable ? 'nobody' : 'name' }
}

/** Checks for four numbers of which one is too large. Java accepts fewer numbers as an address. */
function hasOctetOverflow(host: string): boolean {
  const numbers = dottedNumbersPattern.test(host) ? host.split('.') : []
  return numbers.length === 4 && numbers.some(number => Number(number) > 255)
}
