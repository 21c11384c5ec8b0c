/** Recognizes a schema that was written for ScyllaDB or DataStax Enterprise, whose rules differ from Cassandra's. */
import { nonCassandraTableClasses, nonCassandraTableOptions } from '../../catalog/cql-table-options.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { findCqlMapValue } from './replication-map.ts'

/** Checks whether any table has an option that only ScyllaDB or DataStax Enterprise accepts. */
export function isForAnotherProduct({ statements }: ParsedCql): boolean {
  return statements.some(statement => {
    if (!('properties' in statement) || !/-(?:table|view)$/.test(statement.kind)) return false
    return statement.properties.some(({ name, value }) => {
      if (nonCassandraTableOptions.has(name.value)) return true
      if (value?.kind !== 'map' || !/^comp(?:action|ression)$/.test(name.value)) return false
      const className = findCqlMapValue(value, 'class') ?? findCqlMapValue(value, 'sstable_compression')
      return className !== undefined && nonCassandraTableClasses.has(className.text.split('.').at(-1)!)
    })
  })
}
