/**
 * Whom the keys of cassandra-topology.properties name: Java reads addresses its own way, and asks a resolver for the
 * rest.
 */
import { normalizeIpAddress } from '../../ip/ip-network.ts'

export type TopologyHost =
  /** `port` is read since 4.0; earlier releases take the whole for a name. */
  | { readonly kind: 'address'; readonly address: string; readonly hasPort: boolean }
  /** What a resolver may know, or a template fill in. */
  | { readonly kind: 'name' }
  /** No resolver knows it: the file is refused. */
  | { readonly kind: 'nobody' }

/** No name of a host has such a letter, and no placeholder begins with it. */
const invalidHostCharPattern = /[\s*"'()[\]=,;!?]/
const dottedNumbersPattern = /^\d+(?:\.\d+)*$/

export function parseTopologyKey(key: string): TopologyHost {
  const text = key.replaceAll('/', '')
  // In brackets only what has colons is taken, and nothing but a port behind it.
  if (text.startsWith('[') && !/^\[[^\]:]*:[^\]]*\](?::\d+)?$/.test(text)) return { kind: 'nobody' }
  const port = /^[^:]*(:\d+)$|\](:\d+)$/.exec(text)
  const host = port ? text.slice(0, -(port[1] ?? port[2]!).length) : text
  const address = host === host.trim() ? normalizeIpAddress(host) : undefined
  if (address !== undefined) return { kind: 'address', address, hasPort: port !== null }
  // `default` counts in small letters only; in others it is a name that nobody gives a host.
  const isUnresolvable = invalidHostCharPattern.test(host) || host.toLowerCase() === 'default' || hasOctetOverflow(host)
  return { kind: isUnresolvable ? 'nobody' : 'name' }
}

/** Four numbers of which one is too big; fewer are an address to Java. */
function hasOctetOverflow(host: string): boolean {
  const numbers = dottedNumbersPattern.test(host) ? host.split('.') : []
  return numbers.length === 4 && numbers.some(number => Number(number) > 255)
}
