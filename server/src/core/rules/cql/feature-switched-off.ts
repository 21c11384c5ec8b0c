import { groupBy } from '../../collections/group-by.ts'
import { bulletList, code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { pluralize } from '../../format/text-format.ts'
import type { Cluster, KeyspaceContents } from '../../model/cluster/cluster.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getNodeSettingName } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import type { GatedFeature, GatedFeatureUse } from '../../validation/cql/gated-features.ts'
import { defineRule, type Violation } from '../rule.ts'

interface FeatureText {
  /** The name of the feature in messages. */
  readonly label: string
  /** An alternative to the feature or a caveat about enabling it, which follows "Set … on every node,". */
  readonly advice: string
}

const featureTexts: { readonly [F in GatedFeature]: FeatureText } = {
  materialized_views_enabled: {
    label: 'materialized views',
    advice: 'or use a second table, because views are experimental',
  },
  user_defined_functions_enabled: {
    label: 'user-defined functions',
    advice: 'or compute the value in the application',
  },
  sasi_indexes_enabled: {
    label: 'SASI indexes',
    advice: 'or use another index type, because SASI is experimental',
  },
  drop_compact_storage_enabled: {
    label: 'DROP COMPACT STORAGE statements',
    advice: 'and disable it again after the schema change',
  },
  cdc_enabled: { label: 'change data capture (CDC)', advice: 'or remove the cdc option from the table' },
}

export default defineRule({
  id: 'cql/feature-switched-off',
  scope: 'keyspace',
  effects: ['refuses', 'never-works'],
  certainty: 'proven',
  affects: 'nothing',
  title: 'schema that uses a disabled feature',
  description: joinParagraphs(
    'Reports a schema that uses one of these features, although it is disabled on every node:',
    bulletList(
      'Materialized views',
      'User-defined functions',
      'SASI indexes',
      'DROP COMPACT STORAGE',
      'Change data capture (CDC)',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Cassandra rejects a statement that uses a disabled feature.',
      'From Cassandra 4.0, materialized views, user-defined functions,',
      'SASI indexes and DROP COMPACT STORAGE are disabled by default.',
    ),
    joinSentences(
      'Change data capture (CDC) fails silently instead.',
      'With `cdc_enabled: false`, Cassandra accepts a table with `cdc = true` but writes no CDC log.',
    ),
  ),
  remedy: joinSentences(
    'Enable the feature in cassandra.yaml on every node, and do a rolling restart.',
    'The finding names the setting.',
    'Alternatively, remove the feature from the schema.',
  ),
  errorMessages: [
    'Materialized views are disabled. Enable in cassandra.yaml to use.',
    'User-defined functions are disabled in cassandra.yaml',
    'SASI indexes are disabled. Enable in cassandra.yaml to use.',
    'DROP COMPACT STORAGE is disabled. Enable in cassandra.yaml to use.',
  ],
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
--           ^^^^ error[cql/feature-switched-off]: change data capture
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
  check: keyspace => reportUses(keyspace.features, keyspace.cluster),
  checkCluster: cluster => listUnplacedContents(cluster).flatMap(({ features }) => reportUses(features, cluster)),
  /** The finding of a keyspace is not new if a new script only adds to it. */
  checkRevisions: ({ before: { parsed }, clusters }) =>
    clusters.flatMap(({ before, after }) =>
      listContents(after).flatMap(({ features }) => {
        const old = new Set(
          listContents(before).flatMap(contents => contents.features.map(({ span }) => span.file.path)),
        )
        const known = new Set(features.flatMap(({ feature, span }) => (old.has(span.file.path) ? feature : [])))
        const added = features.filter(({ feature, span }) => known.has(feature) && !parsed.has(getOriginPath(span)))
        return reportUses(added, after)
      }),
    ),
})

const listContents = (cluster: Cluster): readonly KeyspaceContents[] => [
  ...cluster.keyspaces,
  ...listUnplacedContents(cluster),
]

/** The settings hold for every keyspace. One that this cluster lacks may be in another cluster, though. */
const listUnplacedContents = ({ unplacedContents = [], isOnlyCluster }: Cluster): readonly KeyspaceContents[] =>
  unplacedContents.filter(
    ({ operations }) => isOnlyCluster || operations.every(({ keyspace }) => keyspace === undefined),
  )

function reportUses(uses: readonly GatedFeatureUse[], cluster: Cluster | undefined): readonly Violation[] {
  const nodes = cluster?.nodes ?? []
  return [...groupBy(uses, ({ feature }) => feature)].flatMap(([feature, group]) =>
    nodes.length > 0 && nodes.every(node => isDisabled(node, feature))
      ? createViolation(nodes[0]!, feature, group)
      : [],
  )
}

function isDisabled(node: Node, feature: GatedFeature): boolean {
  return node.yaml?.root !== undefined && knownValue(getBooleanSetting(node, feature)) === false
}

function createViolation(node: Node, feature: GatedFeature, [first, ...rest]: readonly GatedFeatureUse[]): Violation {
  const { label, advice } = featureTexts[feature]
  const name = getNodeSettingName(node, feature)
  const isAccepted = feature === 'cdc_enabled'
  const problem = isAccepted
    ? `No node will write a ${label} log for this table because ${name} is false`
    : `Cassandra will reject this statement because ${label} are disabled on every node`
  return {
    span: first!.span,
    effect: isAccepted ? 'never-works' : 'refuses',
    headline: problem,
    detail: rest.length > 0 ? `The same applies to ${pluralize(rest.length, 'more statement')}.` : undefined,
    help: `Set ${code(`${name}: true`)} on every node, ${advice}`,
    related: rest.slice(-20).map(({ span }) => ({ span, message: 'another statement that needs this feature' })),
    entities: [nodeSettingEntity(node, feature)],
  }
}
