/** Reports a schema that uses a feature that is disabled on every node. */

import { addToGroup } from '../../collections/group-by.ts'
import { joinSentences } from '../../format/message-template.ts'
import { pluralize } from '../../format/text-format.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getNodeSettingName } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import type { GatedFeature, GatedFeatureUse } from '../../validation/cql/gated-features.ts'
import { defineRule, type Violation } from '../rule.ts'

interface FeatureText {
  /** The name of the feature in messages. */
  readonly label: string
  /** An alternative to the feature, or a caveat about enabling it. */
  readonly advice: string
}

const featureTexts: { readonly [F in GatedFeature]: FeatureText } = {
  materialized_views_enabled: {
    label: 'materialized views',
    advice: 'or keep a second table, since views are experimental',
  },
  user_defined_functions_enabled: { label: 'functions', advice: 'or work the value out in the application' },
  sasi_indexes_enabled: { label: 'SASI indexes', advice: 'or use another index, since SASI is experimental' },
  drop_compact_storage_enabled: { label: 'DROP COMPACT STORAGE', advice: 'for as long as the change takes' },
  cdc_enabled: { label: 'change data capture', advice: 'or leave the option out' },
}

export default defineRule({
  id: 'cql/feature-switched-off',
  scope: 'keyspace',
  effects: ['refuses', 'never-works'],
  certainty: 'proven',
  versions: 'all',
  title: 'schema that uses a feature which its nodes have switched off',
  rationale:
    'Views, functions, SASI indexes and DROP COMPACT STORAGE are refused while their switch in cassandra.yaml is off, which is the default from 4.0 on. A table with cdc = true is taken, but nothing writes its change log.',
  remedy: 'Set the switch that the message names on every node and restart them one by one, or do without the feature.',
  sources: [
    'Cassandra: CreateViewStatement.apply, UDFunction.assertUdfsEnabled, CreateIndexStatement.apply, AlterTableStatement',
    "Cassandra: SchemaKeyspace (Only add CDC-enabled flag to schema if it's enabled on the node)",
  ],
  invalid: `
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
  valid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.orders (id uuid PRIMARY KEY, customer uuid);
`,
  *check(keyspace) {
    const nodes = keyspace.cluster?.nodes ?? []
    const byFeature = new Map<GatedFeature, GatedFeatureUse[]>()
    for (const use of keyspace.features) addToGroup(byFeature, use.feature, use)
    for (const [feature, uses] of byFeature)
      if (nodes.length > 0 && nodes.every(node => isDisabled(node, feature)))
        yield createViolation(nodes[0]!, feature, uses)
  },
})

function isDisabled(node: Node, feature: GatedFeature): boolean {
  return node.yaml?.root !== undefined && knownValue(getBooleanSetting(node, feature)) === false
}

function createViolation(node: Node, feature: GatedFeature, [first, ...rest]: readonly GatedFeatureUse[]): Violation {
  const { label, advice } = featureTexts[feature]
  const name = getNodeSettingName(node, feature)
  const isAccepted = feature === 'cdc_enabled'
  const problem = isAccepted
    ? `No node writes a change log of this table: \`${name}\` is false.`
    : `Cassandra refuses this statement: ${label} need \`${name}: true\`, and it is false on every node.`
  return {
    span: first!.span,
    effect: isAccepted ? 'never-works' : 'refuses',
    message: joinSentences(
      problem,
      `Set it on every node, ${advice}.`,
      rest.length > 0 && `The same holds for ${pluralize(rest.length, 'more statement')}.`,
    ),
    related: rest.slice(0, 20).map(({ span }) => ({ span, message: 'needs it, too' })),
    entities: [nodeSettingEntity(node, feature)],
  }
}
