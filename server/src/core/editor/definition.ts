/** Go to definition and find references for the name at the cursor. */

import { findAddressLiterals } from '../refactorings/address-literals.ts'
import { listFilesInSameClusters } from '../refactorings/cluster-files.ts'
import type { Span } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { findNameAtOffset } from './cql/names/name-index.ts'
import { findDeclarations, findNameReferences, isSchemaObject } from './cql/names/resolve-names.ts'
import type { Definition } from './editor-types.ts'
import { getEntityKind } from './occurrences/named-entity.ts'
import { findOccurrenceAtOffset, getNameOccurrences } from './occurrences/occurrences.ts'
import { findEntityOccurrences, isSameSpan } from './rename/entity.ts'
import { findWireGuardDefinition, findWireGuardReferences } from './wireguard/definition.ts'

export function findDefinition(snapshot: Snapshot, path: string, offset: number): Definition | undefined {
  const tunnel = findWireGuardDefinition(snapshot, path, offset)
  if (tunnel) return tunnel

  const name = findNameAtOffset(snapshot, path, offset)
  if (name && isSchemaObject(name)) {
    const targets = findDeclarations(snapshot, name)
    return targets.length > 0 ? { originSpan: name.span, targets } : undefined
  }

  const current = findOccurrenceAtOffset(snapshot, path, offset)
  if (!current) return undefined
  return createDefinition(
    current.span,
    getEntityKind(current.entity) === 'keyspace'
      ? findEntityOccurrences(snapshot, current)
      : getNameOccurrences(snapshot).filter(occurrence => occurrence.entity === current.entity),
  )
}

/** Targets the defining occurrences, or every occurrence if none is a definition. */
function createDefinition(
  originSpan: Span,
  occurrences: readonly { readonly span: Span; readonly isDefinition: boolean }[],
): Definition {
  const definitions = occurrences.filter(({ isDefinition }) => isDefinition)
  return { originSpan, targets: (definitions.length > 0 ? definitions : occurrences).map(({ span }) => span) }
}

/**
 * Finds every reference to the entity at the cursor, including the one at the cursor. `files` limits the search in
 * queries, and for addresses in any text.
 */
export function findReferences(
  snapshot: Snapshot,
  path: string,
  offset: number,
  files?: readonly ParsedFile[],
): readonly Span[] {
  const tunnels = findWireGuardReferences(snapshot, path, offset)
  if (tunnels.length > 0) return tunnels

  const name = findNameAtOffset(snapshot, path, offset)
  if (name && isSchemaObject(name)) return findNameReferences(snapshot, name, files)

  const current = findOccurrenceAtOffset(snapshot, path, offset)
  if (!current) return []
  const references = findEntityOccurrences(snapshot, current, files).map(({ span }) => span)
  if (current.entity.kind !== 'address') return references
  const literals = (files ?? listFilesInSameClusters(snapshot, path)).flatMap(file =>
    findAddressLiterals(file, current.name.includes(':') ? 6 : 4),
  )
  const extraReferences = literals.flatMap(({ address, span }) =>
    address === current.name && !references.some(reference => isSameSpan(reference, span)) ? span : [],
  )
  return [...references, ...extraReferences]
}
