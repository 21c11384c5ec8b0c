/** A schema that uses what its nodes have switched off. */

import { addTo } from '../../collections/groups.ts'
import { sentences } from '../../format/say.ts'
import { count } from '../../format/words.ts'
import type { Node } from '../../model/node/node.ts'
import { booleanSetting, writtenName } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import type { FeatureUse, SwitchedFeature } from '../../validation/cql/switched-feature.ts'
import { type Report, rule } from '../rule.ts'

interface FeatureWords {
  /** `… are switched off`. */
  readonly what: string
  /** What else does it, or what to know before it is switched on. */
  readonly instead: string
}

const words: { readonly [F in SwitchedFeature]: FeatureWords } = {
  materialized_views_enabled: {
    what: 'materialized views',
    instead: 'or keep a second table, since views are experimental',
  },
  user_defined_functions_enabled: { what: 'functions', instead: 'or work the value out in the application' },
  sasi_indexes_enabled: { what: 'SASI indexes', instead: 'or use another index, since SASI is experimental' },
  drop_compact_storage_enabled: { what: 'DROP COMPACT STORAGE', instead: 'for as long as the change takes' },
  cdc_enabled: { what: 'change data capture', instead: 'or leave the option out' },
}

export default rule({
  id: 'cql/feature-switched-off',
  scope: 'keyspace',
  effects: ['refuses', 'never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'schema that uses a feature which its nodes have switched off',
  why: 'Views, functions, SASI indexes and DROP COMPACT STORAGE are refused while their switch in cassandra.yaml is off, which is the default from 4.0 on. A table with cdc = true is taken, but nothing writes its change log.',
  remedy: 'Set the switch that the message names on every node and restart them one by one, or do without the feature.',
  sources: [
    'Cassandra: CreateViewStatement.apply, UDFunction.assertUdfsEnabled, CreateIndexStatement.apply, AlterTableStatement',
    "Cassandra: SchemaKeyspace (Only add CDC-enabled flag to schema if it's enabled on the node)",
  ],
  bad: `
#- cluster: 1x3
#- cassandra: 4.1
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.orders (id uuid PRIMARY KEY, customer uuid)
  WITH cdc = true;
--           ^^^^ error[cql/feature-switched-off]: change log
CREATE MATERIALIZED VIEW shop.by_customer AS SELECT * FROM shop.orders
--                            ^^^^^^^^^^^ error[cql/feature-switched-off]: materialized_views_enabled
  WHERE customer IS NOT NULL AND id IS NOT NULL PRIMARY KEY (customer, id);
`,
  good: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.orders (id uuid PRIMARY KEY, customer uuid);
`,
  *check(keyspace) {
    const nodes = keyspace.cluster?.nodes ?? []
    const byFeature = new Map<SwitchedFeature, FeatureUse[]>()
    for (const use of keyspace.features) addTo(byFeature, use.feature, use)
    for (const [feature, uses] of byFeature)
      if (nodes.length > 0 && nodes.every(node => isOff(node, feature))) yield report(nodes[0]!, feature, uses)
  },
})

function isOff(node: Node, feature: SwitchedFeature): boolean {
  return node.yaml?.root !== undefined && knownValue(booleanSetting(node, feature)) === false
}

function report(node: Node, feature: SwitchedFeature, [first, ...rest]: readonly FeatureUse[]): Report {
  const { what, instead } = words[feature]
  const name = writtenName(node, feature)
  const isTaken = feature === 'cdc_enabled'
  const verdict = isTaken
    ? `No node writes a change log of this table: \`${name}\` is false.`
    : `Cassandra refuses this statement: ${what} need \`${name}: true\`, and it is false on every node.`
  return {
    at: first!.at,
    effect: isTaken ? 'never-works' : 'refuses',
    message: sentences(
      verdict,
      `Set it on every node, ${instead}.`,
      rest.length > 0 && `The same holds for ${count(rest.length, 'more statement')}.`,
    ),
    see: rest.slice(0, 20).map(({ at }) => ({ at, message: 'needs it, too' })),
    about: [settingOf(node, feature)],
  }
}
