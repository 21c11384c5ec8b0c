/** Workspace symbols: search by name for clusters, datacenters, racks, nodes, and what schemas define. */
import { redactMessage } from '../source/redact-secrets.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { type IndexedName, listDefinedNames } from './cql/names/name-index.ts'
import type { WorkspaceSymbol } from './editor-types.ts'

/** Returns the symbols whose name contains the letters of the query in order. An empty query matches all symbols. */
export function getWorkspaceSymbols(snapshot: Snapshot, query: string): readonly WorkspaceSymbol[] {
  const symbols: WorkspaceSymbol[] = []
  for (const cluster of snapshot.clusters) {
    const first = cluster.nodes[0]
    if (first) symbols.push({ name: cluster.name, kind: 'cluster', container: '', span: first.span })
    for (const { name, racks, span } of cluster.datacenters) {
      symbols.push({ name, kind: 'datacenter', container: cluster.name, span })
      for (const rack of racks) {
        const rackFact = rack.nodes[0]?.location.rack
        symbols.push({
          name: rack.name,
          kind: 'rack',
          container: name,
          span: rackFact?.kind === 'known' && rackFact.span ? rackFact.span : span,
        })
      }
    }
    for (const { name, span } of cluster.nodes) symbols.push({ name, kind: 'node', container: cluster.name, span })
  }
  for (const { name, nameSpan, cluster } of snapshot.keyspaces)
    symbols.push({ name, kind: 'keyspace', container: cluster?.name ?? '', span: nameSpan })

  // `shop.orders` finds the table `orders` of that keyspace.
  const matches = ({ name, container }: WorkspaceSymbol) =>
    matchesSubsequence(query.includes('.') ? `${container}.${name}` : name, query)
  return [
    ...symbols.filter(({ name }) => matchesSubsequence(name, query)),
    ...listDefinedNames(snapshot).flatMap(toSchemaSymbol).filter(matches).map(redactSymbol),
  ]
}

function toSchemaSymbol({ kind, name, keyspace, owner, span }: IndexedName): readonly WorkspaceSymbol[] {
  const container = [keyspace, owner].filter(Boolean).join('.')
  if (kind === 'column' || kind === 'field') return [{ name, kind: 'column', container, span }]
  return kind === 'table' || kind === 'type' || kind === 'index' ? [{ name, kind, container, span }] : []
}

/** A secret key can be pasted where a name belongs. */
const redactSymbol = (symbol: WorkspaceSymbol): WorkspaceSymbol => ({
  ...symbol,
  name: redactMessage(symbol.name),
  container: redactMessage(symbol.container),
})

/** Checks whether the letters are a case-insensitive subsequence of a name, which is how editors match symbols. */
export function matchesSubsequence(name: string, letters: string): boolean {
  const lowerName = name.toLowerCase()
  let index = 0
  for (const letter of letters.toLowerCase()) {
    index = lowerName.indexOf(letter, index)
    if (index < 0) return false
    index += letter.length
  }
  return true
}
