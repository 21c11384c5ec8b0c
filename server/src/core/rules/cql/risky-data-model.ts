import { isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { storageAttachedIndexSince } from '../../catalog/cql-schema-errors.ts'
import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { type Entity, nodeSettingEntity } from '../../model/entity.ts'
import { getStringSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import type { SchemaIndex, SchemaTable } from '../../validation/cql/schema/schema-state.ts'
import { defineRule } from '../rule.ts'
import { createSchemaChecks, type SchemaAdvice, type SchemaContext } from './schema-advice.ts'

export default defineRule({
  id: 'cql/risky-data-model',
  scope: 'keyspace',
  effects: ['costs'],
  certainty: 'advice',
  appliesTo: 'production',
  title: 'data model that does not scale',
  description: joinParagraphs(
    'Reports these parts of a schema:',
    bulletList(
      'Materialized views',
      'SASI indexes and legacy secondary indexes',
      'Lists that are not frozen',
      'Partition keys with only boolean columns',
    ),
    'Each kind of problem gets one finding, which lists the affected tables or indexes.',
  ),
  rationale: joinParagraphs(
    'Each design has its own risk:',
    bulletList(
      'Materialized views and SASI indexes are experimental, and not recommended for production.',
      'A query on a secondary index may contact every node, unless it includes the partition key.',
      'A retried append to a list may add duplicates. Overwriting a list writes a tombstone.',
      'A boolean partition key puts all rows into two partitions, even if you add nodes.',
    ),
  ),
  remedy: joinParagraphs(
    'Change the design:',
    bulletList(
      'Materialized view, SASI index or legacy secondary index: replace it with one table per query.',
      joinSentences(
        'List that is not frozen: move its data to a frozen list.',
        'If order and duplicates do not matter, you can use a set.',
      ),
      'Boolean partition key: create a new table whose partition key has many possible values.',
    ),
    'If you have tested the design with your data, suppress the finding.',
  ),
  errorMessages: [
    'Materialized views are experimental and are not recommended for production use.',
    'SASI indexes are experimental and are not recommended for production use.',
  ],
  sources: [
    'Cassandra: View.USAGE_WARNING, SASIIndex.USAGE_WARNING',
    'Cassandra: Lists.Appender, Lists.Setter',
    'DataStax Montecristo: MaterializedViews, SecondaryIndexes, CollectionTypes',
    'AxonOps cassandra-analyzer: datamodel.py',
  ],
  supersededBy: [{ rule: 'cql/feature-switched-off', sharing: 'setting' }],
  invalid: `
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.jobs (
    done boolean,
--  ^^^^ info[cql/risky-data-model]: at most 2 partitions
    id timeuuid,
    owner text,
    PRIMARY KEY (done, id)
);
CREATE INDEX jobs_by_owner ON shop.jobs (owner);
--           ^^^^^^^^^^^^^ info[cql/risky-data-model]: every node
`,
  valid: `
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.jobs_by_owner (owner text, id timeuuid, done boolean, PRIMARY KEY (owner, id));
`,
  ...createSchemaChecks(function* ({ tables, indexes }, context) {
    for (const table of tables.values()) yield* table.isView ? [adviseOnView(table, context)] : adviseOnColumns(table)
    for (const index of indexes.values()) yield* adviseOnIndex(index, context)
  }),
})

/** Links a finding to the setting that enables its feature, so that it is hidden while the feature is disabled. */
function listSettingEntities({ cluster }: SchemaContext, setting: string): readonly Entity[] {
  return cluster?.nodes.slice(0, 1).map(node => nodeSettingEntity(node, setting)) ?? []
}

function adviseOnView({ creation }: SchemaTable, context: SchemaContext): SchemaAdvice {
  return {
    creation,
    cause: 'materialized view',
    span: creation.name.span,
    headline: `Materialized view ${creation.name.value} can drift from its base table, and Cassandra will not detect it`,
    detail: 'Views are experimental, and they slow down writes.',
    help: 'Consider writing to a second table from the application instead',
    relatedEntities: listSettingEntities(context, 'materialized_views_enabled'),
  }
}

function* adviseOnColumns({ creation, columns, partitionKey }: SchemaTable): Iterable<SchemaAdvice> {
  const table = creation.name.value
  if (partitionKey.length > 0 && partitionKey.every(name => columns.get(name)?.type.name === 'boolean'))
    yield {
      creation,
      cause: 'boolean partition key',
      span: columns.get(partitionKey[0]!)!.span,
      headline: `Table ${table} will have at most ${2 ** partitionKey.length} partitions because its partition key is boolean`,
      detail: 'Adding nodes will not spread its data or load.',
      help: 'Use a partition key with many possible values',
    }
  const lists = [...columns.values()].filter(
    ({ type }) => type.kind === 'collection' && type.name === 'list' && !type.isFrozen,
  )
  if (lists.length > 0)
    yield {
      creation,
      cause: 'list',
      span: lists[0]!.span,
      headline: msg`[Column|Columns] ${lists.map(({ name }) => name)} of table ${table} [is a list that is|are lists that are] not frozen`,
      detail: 'A retried append will add its elements twice, and every overwrite will leave a tombstone.',
      help: 'For a new column, prefer a set, or a frozen list if you always write the whole list',
    }
}

function* adviseOnIndex(index: SchemaIndex, context: SchemaContext): Iterable<SchemaAdvice> {
  const { creation, implementation } = index
  const { value, span } = creation.name
  const help = isVersionCertainlySince(context.version, storageAttachedIndexSince)
    ? "Consider a separate table for this query, or a storage-attached index (`USING 'sai'`)"
    : 'Consider a separate table for this query'
  if (implementation === 'sasiindex')
    yield {
      creation,
      cause: 'SASI index',
      span,
      headline: `Index ${value} uses SASI, which is experimental and not recommended for production`,
      help,
      relatedEntities: listSettingEntities(context, 'sasi_indexes_enabled'),
    }
  else if (implementation === 'legacy_local_table' || (implementation === undefined && !defaultsToSai(context)))
    yield {
      creation,
      cause: 'secondary index',
      span,
      headline: `A query on secondary index ${value} may contact every node unless it includes the partition key`,
      detail: 'Such queries get slower as the cluster grows.',
      help,
    }
}

function defaultsToSai({ cluster }: SchemaContext): boolean {
  return (cluster?.nodes ?? []).some(node =>
    /sai|StorageAttached/i.test(knownValue(getStringSetting(node, 'default_secondary_index')) ?? ''),
  )
}
