/**
 * Every place of a CQL file that names a keyspace or a datacenter, without quotes around the name: for definition,
 * references and rename.
 */

import { memo } from '../../cache/memo.ts'
import { type Located, type Span, spanOf } from '../../source/span.ts'
import type { CqlMap, CqlName, CqlProperty, CqlStatement, ParsedCql } from '../../syntax/cql/file.ts'
import { bareSpan } from './places.ts'

export interface CqlMention {
  readonly kind: 'keyspace' | 'datacenter'
  readonly name: string
  /** The name alone. */
  readonly span: Span
  /** CREATE KEYSPACE; a datacenter is defined elsewhere. */
  readonly defines: boolean
}

/** In the order of the file. */
export const cqlMentionsOf = memo((parsed: ParsedCql): readonly CqlMention[] => {
  const found: CqlMention[] = []
  for (const statement of parsed.statements) addMentionsIn(statement, found)
  return found
})

function addMentionsIn(statement: CqlStatement, found: CqlMention[]): void {
  switch (statement.kind) {
    case 'create-keyspace':
    case 'alter-keyspace':
      addKeyspace(statement.name, statement.kind === 'create-keyspace', found)
      // One by one: a hostile map has more datacenters than a call takes arguments.
      for (const map of replicationMaps(statement.properties))
        for (const mention of datacentersIn(map)) found.push(mention)
      break
    case 'drop-keyspace':
    case 'use':
      addKeyspace(statement.name, false, found)
      break
    case 'create-role':
    case 'alter-role':
      if (statement.datacenters !== undefined && statement.datacenters !== 'all')
        for (const datacenter of statement.datacenters) found.push(datacenterInQuotes(datacenter))
      break
    default:
      if ('keyspace' in statement) addKeyspace(statement.keyspace, false, found)
  }
}

function addKeyspace(name: CqlName | undefined, defines: boolean, found: CqlMention[]): void {
  if (name && !name.placeholder) found.push({ kind: 'keyspace', name: name.text, span: bareSpan(name), defines })
}

function datacenterInQuotes({ value, span: { file, start, end } }: Located<string>): CqlMention {
  return { kind: 'datacenter', name: value, span: spanOf(file, start + 1, end - 1), defines: false }
}

function replicationMaps(properties: readonly CqlProperty[]): readonly CqlMap[] {
  return properties.flatMap(({ name, value }) => (name.value === 'replication' && value?.kind === 'map' ? value : []))
}

function datacentersIn({ entries }: CqlMap): readonly CqlMention[] {
  const strategy = entries.findLast(({ key }) => key.text === 'class')?.value?.text ?? ''
  if (!strategy.endsWith('NetworkTopologyStrategy')) return []
  return entries.flatMap(({ key }) =>
    key.text === 'class' || key.text === 'replication_factor' || key.placeholder || !key.isString
      ? []
      : { kind: 'datacenter', name: key.text, span: bareSpan(key), defines: false },
  )
}
