/** Go to definition and find references for the name at the cursor. */

import { findAddressLiterals } from '../refactorings/address-literals.ts'
import { listFilesInSameClusters } from '../refactorings/cluster-files.ts'
import type { Span } from '../source/span.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { findQueryReferences, findSchemaName, listDeclarations } from './cql/query-names.ts'
import { findTableOccurrences } from './cql/table-occurrences.ts'
import type { Definition } from './editor-types.ts'
import { findOccurrenceAtOffset, getNameOccurrences } from './occurrences/occurrences.ts'
import { findEntityReferences, isSameSpan } from './rename/entity.ts'
import { findWireGuardDefinition, findWireGuardReferences } from './wireguard/definition.ts'

export function findDefinition(snapshot: Snapshot, path: string, offset: number): Definition | undefined {
  const tunnel = findWireGuardDefinition(snapshot, path, offset)
  if (tunnel) return tunnel
  const tables = findTableOccurrences(snapshot, path, offset)
  if (tables) return createDefinition(tables.current.span, tables.all)
  const name = findSchemaName(snapshot, path, offset)
  if (name) return { originSpan: name.span, targets: listDeclarations(name) }
  const current = findOccurrenceAtOffset(snapshot, path, offset)
  if (!current) return undefined
  return createDefinition(
    current.span,
    getNameOccurrences(snapshot).filter(occurrence => occurrence.entity === current.entity),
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
  const inCql = findTableOrColumnReferences(snapshot, path, offset, files ?? [...snapshot.parsed.values()])
  if (inCql) return inCql
  const current = findOccurrenceAtOffset(snapshot, path, offset)
  if (!current) return []
  const references = findEntityReferences(snapshot, current.entity, current.name)
  if (current.entity.kind !== 'address') return references
  const literals = (files ?? listFilesInSameClusters(snapshot, path)).flatMap(file =>
    findAddressLiterals(file, current.name.includes(':') ? 6 : 4),
  )
  const extraReferences = literals.flatMap(({ address, span }) =>
    address === current.name && !references.some(reference => isSameSpan(reference, span)) ? span : [],
  )
  return [...references, ...extraReferences]
}

function findTableOrColumnReferences(
  snapshot: Snapshot,
  path: string,
  offset: number,
  files: readonly ParsedFile[],
): readonly Span[] | undefined {
  const listInSchemas = (schema: string, position: number) =>
    findTableOccurrences(snapshot, schema, position)?.all.map(({ span }) => span)
  const name = findSchemaName(snapshot, path, offset)
  if (!name) return listInSchemas(path, offset)
  // The first character of a declaration may be a quote.
  const inSchemas = listDeclarations(name).flatMap(span => listInSchemas(span.file.path, span.start + 1) ?? span)
  return [
    ...new Set([...inSchemas, ...(listInSchemas(path, offset) ?? [])]),
    ...findQueryReferences(snapshot, name, files),
  ]
}
