/**
 * Pairs the nodes that files declare by address with the members that `nodetool -r` shows only by name. The files and
 * the output must already be known to describe the same cluster.
 */
import { knownValue } from '../../source/fact.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import { findUnpairedDatacenters, lacksAddress } from './cluster-membership.ts'
import { findAddressKeyInName, indexByUniqueKey, toHostKey } from './identity-keys.ts'
import type { MergedOutputs } from './merge-outputs.ts'
import type { ObservedNode } from './observed.ts'

interface Trait {
  ofDeclared(node: Node): readonly string[]
  ofMember(member: ObservedNode): readonly string[]
}

const getDeclaredPlace = ({ location }: Node) => `${knownValue(location.datacenter)}\n${knownValue(location.rack)}`
const getObservedPlace = ({ datacenter, rack }: ObservedNode) => `${datacenter?.value}\n${rack?.value}`

/** What can identify a node on both sides, the strongest first. */
const traits: readonly Trait[] = [
  {
    ofDeclared: ({ tokens }) => (knownValue(tokens) ?? []).map(String),
    ofMember: ({ tokens }) => (tokens?.value ?? []).map(String),
  },
  {
    ofDeclared: ({ knownAddresses }) => knownAddresses.map(toHostKey),
    ofMember: ({ aliases }) => aliases.flatMap(alias => findAddressKeyInName(toHostKey(alias)) ?? []),
  },
  // `db1` is `east-db1.example.net` if both are in the same rack.
  {
    ofDeclared: node => [`${getDeclaredPlace(node)}\n${node.name.slice(node.name.lastIndexOf('/') + 1).toLowerCase()}`],
    ofMember: member =>
      member.aliases
        .flatMap(alias => alias.split('.', 1)[0]!.split('-'))
        .map(word => `${getObservedPlace(member)}\n${word}`),
  },
  { ofDeclared: node => [getDeclaredPlace(node)], ofMember: member => [getObservedPlace(member)] },
]

/** Returns `matches` with the further pairs that are unambiguous. */
export function pairResolvedNames(
  declared: readonly Node[],
  { nodes, unmatchedAddresses }: MergedOutputs,
  matches: ReadonlyMap<Node, ObservedNode>,
): ReadonlyMap<Node, ObservedNode> {
  const matched = new Set(matches.values())
  const members = new Set([...nodes.keys()].filter(node => node.isMember && !matched.has(node)))
  if (members.size === 0 || ![...members].every(lacksAddress)) return matches
  const unmatched = declared.filter(node => !matches.has(node))
  const datacenters = findUnpairedDatacenters(unmatched, [...members])
  const candidates = new Set(unmatched.filter(node => datacenters.has(getNodeDatacenter(node))))
  const mayBeMember = ({ knownAddresses }: Node) =>
    knownAddresses.some(address => unmatchedAddresses.size === 0 || unmatchedAddresses.has(address))
  const pairs = new Map(matches)
  for (const { ofDeclared, ofMember } of traits) {
    const memberByKey = indexByUniqueKey(members, ofMember)
    for (const [key, node] of indexByUniqueKey(candidates, ofDeclared)) {
      const member = memberByKey.get(key)
      if (!member || !members.has(member) || !candidates.has(node) || !mayBeMember(node)) continue
      pairs.set(node, member)
      members.delete(member)
      candidates.delete(node)
    }
  }
  return pairs
}
