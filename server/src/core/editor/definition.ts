/** Where a name at the cursor is defined, where else it stands, and what a rename would change. */

import type { Span } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { samePlacesAt } from './cql/table-places.ts'
import type { Definition } from './editor-types.ts'
import { mentionAt, mentionsOf } from './names/mentions.ts'
import { filesWith } from './rename/files-of-clusters.ts'
import { literalAddresses } from './rename/literal-addresses.ts'
import { isSamePlace, placesOfThing } from './rename/named-thing.ts'
import { wireguardDefinitionAt, wireguardReferencesAt } from './wireguard/definition.ts'

export function definitionAt(snapshot: Snapshot, path: string, offset: number): Definition | undefined {
  const tunnel = wireguardDefinitionAt(snapshot, path, offset)
  if (tunnel) return tunnel
  const tables = samePlacesAt(snapshot, path, offset)
  if (tables) return definitionAmong(tables.here.span, tables.all)
  const here = mentionAt(snapshot, path, offset)
  if (!here) return undefined
  return definitionAmong(
    here.span,
    mentionsOf(snapshot).filter(mention => mention.thing === here.thing),
  )
}

/** Where something is said to be; where nothing says so, every place. */
function definitionAmong(from: Span, same: readonly { readonly span: Span; readonly defines: boolean }[]): Definition {
  const defining = same.filter(({ defines }) => defines)
  return { from, targets: (defining.length > 0 ? defining : same).map(({ span }) => span) }
}

/** Every place of the thing at the cursor, this one included. Addresses are looked for in the text of `files`. */
export function referencesAt(
  snapshot: Snapshot,
  path: string,
  offset: number,
  files: readonly ParsedFile[] = filesWith(snapshot, path),
): readonly Span[] {
  const tunnels = wireguardReferencesAt(snapshot, path, offset)
  if (tunnels.length > 0) return tunnels
  const tables = samePlacesAt(snapshot, path, offset)
  if (tables) return tables.all.map(({ span }) => span)
  const here = mentionAt(snapshot, path, offset)
  if (!here) return []
  const places = placesOfThing(snapshot, here.thing, here.name)
  if (here.thing.kind !== 'address') return places
  const literals = files.flatMap(file => literalAddresses(file, here.name.includes(':') ? 6 : 4))
  const further = literals.flatMap(({ address, span }) =>
    address === here.name && !places.some(place => isSamePlace(place, span)) ? span : [],
  )
  return [...places, ...further]
}
