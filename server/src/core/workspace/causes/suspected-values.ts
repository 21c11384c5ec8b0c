/** Values that the other files make doubtful, although no host has a line to compare them with. */

import { unique } from '../../collections/lists.ts'
import { formatIpPrefix, prefixContains, toIpPrefix } from '../../ip/ip-network.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import type { Mesh, MeshInterface } from '../../model/mesh/mesh.ts'
import type { SuspectedCause } from '../../rules/drift/odd-one-out.ts'
import { recommendedRf } from '../../rules/shared/factor-plan.ts'
import { findReplicationMapEntry } from '../../rules/shared/replication-maps.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import { computeEditDistance } from '../../strings/closest-name.ts'

const suggest = (span: Span, host: string, key: string, expected: string): SuspectedCause => ({
  span,
  edit: { span, newText: expected },
  host,
  key,
  found: getSpanText(span),
  expected,
  evidence: 'the other files show',
  witness: span,
  isWeak: true,
})

/** A range of AllowedIPs has no known address, but would have one without a stray, missing or swapped digit. */
export function listMistypedRanges(
  { lanAddresses, interfaces }: Mesh,
  { host, peers }: MeshInterface,
): readonly SuspectedCause[] {
  if (interfaces.length > 3) return []
  const known = [...lanAddresses, ...interfaces.flatMap(({ addresses }) => addresses.map(({ address }) => address))]
  const sort = (text: string) => [...text].sort().join('')
  return peers
    .flatMap(({ prefixes }) => prefixes)
    .filter(({ prefix }) => !known.some(address => prefixContains(prefix, address)))
    .flatMap(({ prefix, entry }) => {
      const found = formatIpPrefix(prefix)
      // 10.0.1.0/24 beside 10.0.2.0/24 may well be another network.
      const isSlip = (range: string) =>
        computeEditDistance(range, found, 2) === 1 && (range.length !== found.length || sort(range) === sort(found))
      const ranges = known.flatMap(address =>
        address.family === prefix.family ? formatIpPrefix(toIpPrefix(address, prefix.length)) : [],
      )
      return unique(ranges)
        .filter(isSlip)
        .map(range => suggest(entry.span, host.name, 'this range', range))
    })
}

/** A datacenter has a higher RF than the others, which agree. A weak RF is a mistake of its own, and is not copied. */
export function compareFactors(keyspace: Keyspace): readonly SuspectedCause[] {
  const factors = [...(getReplicationFactors(keyspace) ?? [])].sort(([, a], [, b]) => b.total - a.total)
  const [[name, { total }] = ['', { total: 0 }], ...others] = factors
  const [usual, ...more] = unique(others.map(([, factor]) => factor.total))
  const span = findReplicationMapEntry(keyspace, name)?.value?.span
  const nodes = keyspace.cluster?.datacenters.find(datacenter => datacenter.name === name)?.nodes ?? []
  if (!span || !usual || usual < recommendedRf || more.length > 0 || total <= Math.max(usual, nodes.length)) return []
  return [suggest(span, name, 'the replication factor', getSpanText(span).replace(String(total), String(usual)))]
}
