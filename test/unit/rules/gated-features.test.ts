/** Tests which CQL statements require which feature to be enabled in cassandra.yaml. */
import { expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'
import { exampleCluster } from '../../support/example-cluster.ts'

const keyspace = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n"
const listRequiredSettings = (statement: string, settings = {}, version = '4.1') =>
  getFindings(
    'cql/feature-switched-off',
    `#- cassandra: ${version}\n${exampleCluster('1x3', { 'dc1/db1': settings }, `#- schema.cql\n${keyspace}${statement}\n`)}`,
  ).map(({ severity, message }) => `${severity} ${/`(\w+)/.exec(message)?.[1]}`)

test.each([
  [
    "CREATE FUNCTION shop.twice (x int) RETURNS NULL ON NULL INPUT RETURNS int LANGUAGE java AS 'return x;';",
    'user_defined_functions_enabled',
  ],
  [
    "USE shop; CREATE OR REPLACE FUNCTION twice (x int) CALLED ON NULL INPUT RETURNS int LANGUAGE java AS 'return x;';",
    'user_defined_functions_enabled',
  ],
  ["CREATE CUSTOM INDEX ON shop.t (a) USING 'org.apache.cassandra.index.sasi.SASIIndex';", 'sasi_indexes_enabled'],
  ['ALTER TABLE shop.t DROP COMPACT STORAGE;', 'drop_compact_storage_enabled'],
  ['CREATE TABLE shop.t (id int PRIMARY KEY) WITH cdc = true;', 'cdc_enabled'],
])('%s', (statement, name) => expect(listRequiredSettings(statement)).toEqual([`error ${name}`]))

test('reports nothing if a node enables the feature or the version enables it by default', () => {
  const view = 'CREATE MATERIALIZED VIEW shop.v AS SELECT * FROM shop.t WHERE a IS NOT NULL PRIMARY KEY (a, id);'
  expect(listRequiredSettings(view)).toEqual(['error materialized_views_enabled'])
  expect(listRequiredSettings(view, { materialized_views_enabled: 'true' })).toEqual([])
  expect(listRequiredSettings(view, {}, '3.11')).toEqual([])
  expect(listRequiredSettings("CREATE CUSTOM INDEX ON shop.t (a) USING 'StorageAttachedIndex';")).toEqual([])
})
