/** The datacenters that a CQL file names, in replication maps and roles. */

import { memoize } from '../../cache/memoize.ts'
import { createSpan, type Located, located } from '../../source/span.ts'
import type { CqlMap, CqlStatement, ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { getUnquotedCqlSpan } from './cursor-context.ts'

/** Returns the names in source order. Their spans exclude the quotes. */
export const listDatacenterNames = memoize((parsed: ParsedCql): readonly Located<string>[] =>
  parsed.statements.flatMap(listInStatement),
)

function listInStatement(statement: CqlStatement): readonly Located<string>[] {
  switch (statement.kind) {
    case 'create-keyspace':
    case 'alter-keyspace':
      return statement.properties.flatMap(({ name, value }) =>
        name.value === 'replication' && value?.kind === 'map' ? listInReplication(value) : [],
      )
    case 'create-role':
    case 'alter-role': {
      const { datacenters = [] } = statement
      return (datacenters === 'all' ? [] : datacenters).map(({ value, span: { file, start, end } }) =>
        located(value, createSpan(file, start + 1, end - 1)),
      )
    }
    default:
      return []
  }
}

function listInReplication({ entries }: CqlMap): readonly Located<string>[] {
  const strategy = entries.findLast(({ key }) => key.text === 'class')?.value?.text ?? ''
  if (!strategy.endsWith('NetworkTopologyStrategy')) return []
  return entries.flatMap(({ key }) =>
    key.text === 'class' || key.text === 'replication_factor' || key.placeholder || !key.isString
      ? []
      : located(key.text, getUnquotedCqlSpan(key)),
  )
}
