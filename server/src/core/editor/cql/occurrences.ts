/**
 * Occurrences of keyspace and datacenter names in a CQL file, for go to definition, find references and rename. The
 * spans exclude quotes.
 */

import { memoize } from '../../cache/memoize.ts'
import { createSpan, type Located, type Span } from '../../source/span.ts'
import type { CqlMap, CqlName, CqlProperty, CqlStatement, ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { getUnquotedCqlSpan } from './cursor-context.ts'

export interface CqlOccurrence {
  readonly kind: 'keyspace' | 'datacenter'
  readonly name: string
  /** The span of the name, without quotes. */
  readonly span: Span
  /** True for CREATE KEYSPACE. Datacenters are defined in other files. */
  readonly isDefinition: boolean
}

/** Returns the occurrences in source order. */
export const getCqlOccurrences = memoize((parsed: ParsedCql): readonly CqlOccurrence[] => {
  const occurrences: CqlOccurrence[] = []
  for (const statement of parsed.statements) collectOccurrences(statement, occurrences)
  return occurrences
})

function collectOccurrences(statement: CqlStatement, occurrences: CqlOccurrence[]): void {
  switch (statement.kind) {
    case 'create-keyspace':
    case 'alter-keyspace':
      addKeyspace(statement.name, statement.kind === 'create-keyspace', occurrences)
      // Push one at a time: a malicious map can have more datacenters than a call accepts as arguments.
      for (const map of listReplicationMaps(statement.properties))
        for (const occurrence of listDatacenterOccurrences(map)) occurrences.push(occurrence)
      break
    case 'drop-keyspace':
    case 'use':
      addKeyspace(statement.name, false, occurrences)
      break
    case 'create-role':
    case 'alter-role':
      if (statement.datacenters !== undefined && statement.datacenters !== 'all')
        for (const datacenter of statement.datacenters) occurrences.push(toDatacenterOccurrence(datacenter))
      break
    default:
      if ('keyspace' in statement) addKeyspace(statement.keyspace, false, occurrences)
  }
}

function addKeyspace(name: CqlName | undefined, isDefinition: boolean, occurrences: CqlOccurrence[]): void {
  if (name && !name.placeholder)
    occurrences.push({ kind: 'keyspace', name: name.text, span: getUnquotedCqlSpan(name), isDefinition })
}

function toDatacenterOccurrence({ value, span: { file, start, end } }: Located<string>): CqlOccurrence {
  return { kind: 'datacenter', name: value, span: createSpan(file, start + 1, end - 1), isDefinition: false }
}

function listReplicationMaps(properties: readonly CqlProperty[]): readonly CqlMap[] {
  return properties.flatMap(({ name, value }) => (name.value === 'replication' && value?.kind === 'map' ? value : []))
}

function listDatacenterOccurrences({ entries }: CqlMap): readonly CqlOccurrence[] {
  const strategy = entries.findLast(({ key }) => key.text === 'class')?.value?.text ?? ''
  if (!strategy.endsWith('NetworkTopologyStrategy')) return []
  return entries.flatMap(({ key }) =>
    key.text === 'class' || key.text === 'replication_factor' || key.placeholder || !key.isString
      ? []
      : { kind: 'datacenter', name: key.text, span: getUnquotedCqlSpan(key), isDefinition: false },
  )
}
