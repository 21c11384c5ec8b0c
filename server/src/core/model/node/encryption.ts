/**
 * Reads a node's internode and client encryption settings. The results are memoized by node, because cluster rules
 * query every node after each edit.
 */

import { memoize } from '../../cache/memoize.ts'
import { isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { type Fact, known, knownValue } from '../../source/fact.ts'
import type { Node } from './node.ts'
import { getBooleanSetting, getNumberSetting, getStringSetting } from './setting.ts'

export type InternodeEncryption = 'none' | 'dc' | 'rack' | 'all'

/**
 * Returns the encryption mode for outgoing internode traffic. The default is `none`, and an unrecognized value is
 * unknown.
 */
export const getInternodeEncryption: (node: Node) => Fact<InternodeEncryption> = memoize(node => {
  const fact = getStringSetting(node, 'server_encryption_options.internode_encryption', 'none')
  if (fact.kind !== 'known') return fact
  const mode = fact.value.toLowerCase()
  if (mode === 'none' || mode === 'dc' || mode === 'rack' || mode === 'all') return known(mode, fact.span)
  return { kind: 'unknown', reason: 'internode_encryption is not `none`, `dc`, `rack` or `all`' }
})

/** The nearest kind of connection that each mode encrypts, counted from 0 for a connection within a rack. */
export const firstEncryptedLink = { all: 0, rack: 1, dc: 2, none: 3 } as const

export type ClientEncryption = 'off' | 'optional' | 'on'

/** Returns whether TLS is off, optional or required for clients. */
export const getClientEncryption: (node: Node) => Fact<ClientEncryption> = memoize(node => {
  const enabled = getBooleanSetting(node, 'client_encryption_options.enabled', false)
  if (enabled.kind !== 'known') return enabled
  const optional = getBooleanSetting(node, 'client_encryption_options.optional', false)
  if (!enabled.value) {
    // Since 4.0, `optional: true` alone lets clients choose.
    if (optional.kind === 'known' && optional.value && isVersionCertainlySince(node.version, '4.0'))
      return known('optional', optional.span)
    return enabled.span ? known('off', enabled.span) : known('off')
  }
  // With a separate TLS port, the other port stays unencrypted regardless of `optional`.
  const tlsPort = getSeparateTlsPort(node)
  if (tlsPort.kind === 'unknown') return tlsPort
  if (tlsPort.kind === 'known') return known('optional', tlsPort.span)
  if (optional.kind !== 'known') return optional
  return known(optional.value ? 'optional' : 'on', enabled.span)
})

/** Returns native_transport_port_ssl, which is absent if it only repeats the regular port. */
export function getSeparateTlsPort(node: Node): Fact<number> {
  const port = getNumberSetting(node, 'native_transport_port_ssl')
  const isRepeated = port.kind === 'known' && port.value === knownValue(getNumberSetting(node, 'native_transport_port'))
  return isRepeated ? { kind: 'absent' } : port
}

/**
 * Checks whether a node with `optional: true` reconnects without TLS when a peer rejects TLS. Source:
 * OutboundConnection, SslFallbackConnectionType. Observed with 5.0.9, but not with 4.1.10.
 */
export const supportsTlsFallback = ({ version }: Node): boolean => isVersionCertainlySince(version, '5.0')
