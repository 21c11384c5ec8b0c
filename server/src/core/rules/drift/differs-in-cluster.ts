import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { fileEntity, nodeSettingEntity } from '../../model/entity.ts'
import {
  createMajorityEdit,
  defineComparedSettings,
  findSettingMismatches,
  formatNodeSettingValue,
} from '../../model/node/compare-settings.ts'
import type { Node } from '../../model/node/node.ts'
import { getSetting } from '../../model/node/setting.ts'
import { groupByTopologyFile } from '../../model/node/topology-agreement.ts'
import type { NodeValueGroup } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { toAnchorSpan } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { supersededByDriftRootCause } from '../shared/supersessions.ts'

const clusterWideSettings = new Set([
  'authenticator',
  'authorizer',
  'role_manager',
  'network_authorizer',
  'paxos_variant',
  'transient_replication_enabled',
  'default_keyspace_rf',
  'user_defined_functions_enabled',
  'scripted_user_defined_functions_enabled',
  'materialized_views_enabled',
  'hinted_handoff_enabled',
  'cdc_enabled',
])

const protections = new Set(['authenticator', 'authorizer', 'network_authorizer', 'client_encryption_options.enabled'])
const isGuardrail = (name: string) => name.endsWith('_disallowed') || name.endsWith('_fail_threshold')

const settingsToCompare = defineComparedSettings(
  name => clusterWideSettings.has(name) || isGuardrail(name),
  ['client_encryption_options.enabled'],
)

export default defineRule({
  id: 'drift/differs-in-cluster',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'advice',
  fixGround: 'repair',
  title: 'cluster-wide setting that differs between nodes',
  description: joinSentences(
    'Reports a cluster-wide setting in cassandra.yaml that differs between nodes,',
    'such as the authenticator or a guardrail.',
    'Also reports nodes that have different cassandra-topology.properties files.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'One node may accept a request that another node rejects.',
      'Each node applies its own settings for authentication, guardrails, Paxos and schema features.',
    ),
    'If only some nodes have cdc_enabled, the change data capture log has gaps.',
  ),
  remedy: joinSentences(
    'Use the same value on all nodes, and roll out every change to the whole cluster.',
    'Do not turn off authentication, authorization or TLS just to match the other nodes.',
  ),
  sources: [
    'Cassandra: DatabaseDescriptor, Guardrails, AuthConfig',
    'Montecristo (Apache Cassandra health checks): configuration drift',
  ],
  supersededBy: supersededByDriftRootCause,
  invalid: `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#- dc1/db2/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#- dc1/db3/cassandra.yaml (patch)
authenticator: AllowAllAuthenticator
#              ^^^^^^^^^^^^^^^^^^^^^ warning[drift/differs-in-cluster]: db1 and db2
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- cassandra: 5.0
#- dc1/*/cassandra.yaml (patch)
tables_fail_threshold: 150
#- dc1/db3/cassandra.yaml (patch)
tables_fail_threshold: 300
#                      ^^^ 💡 warning[drift/differs-in-cluster]: db1 and db2
`,
  ],
  valid: `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#- dc1/db2/cassandra.yaml (patch)
authenticator: org.apache.cassandra.auth.PasswordAuthenticator
#- dc1/db3/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
`,
  fixed: { replace: 'tables_fail_threshold: 300', with: 'tables_fail_threshold: 150' },
  *check(cluster) {
    for (const { name, groups } of findSettingMismatches(cluster.nodes, settingsToCompare)) {
      const [majority, ...minorities] = groups
      const example = majority!.nodes.find(({ span }) => span) ?? majority!.nodes[0]!

      for (const minority of minorities) {
        const outlier = minority.nodes.find(({ span }) => span) ?? minority.nodes[0]!
        yield {
          span: outlier.span ?? outlier.node.span,
          headline: joinTexts(
            text`${name} is ${formatNodeSettingValue(outlier, name)} on [node|nodes] ${listNodes(minority)},`,
            text`but ${formatNodeSettingValue(example, name)} on [node|nodes] ${listNodes(majority!)}`,
          ),
          detail: 'Requests will behave differently depending on the node that handles them.',
          help: protections.has(name)
            ? 'Use the same value on all nodes, but do not turn off authentication, authorization or TLS to match'
            : 'Use the same value on all nodes',
          related: example.span ? [{ span: example.span, message: `${name} on node ${example.node.name}` }] : [],
          entities: [nodeSettingEntity(outlier.node, name)],
          sharedBy: minority.nodes.map(({ node, span }) => ({ node, span: span ?? node.span })),
          relatedEntities: minority.nodes.slice(0, 20).flatMap(({ node }) => [node, nodeSettingEntity(node, name)]),
          fixes: () => {
            if (!minority.nodes.every(({ node }) => canCopyValue(name, example.node, node))) return []
            const edits = minority.nodes.flatMap(member => createMajorityEdit(member, majority!) ?? [])
            return edits.length === 0
              ? []
              : [{ title: `Copy ${name} from node ${example.node.name}`, safe: false, edits, isRestoring: true }]
          },
        }
      }
    }

    const [majority, ...minorities] = groupByTopologyFile(cluster.nodes)
    for (const minority of minorities) {
      const [outlier] = minority.nodes
      const file = outlier!.node.topology!
      yield {
        span: file.entries[0] ? toAnchorSpan(file.entries[0].span) : outlier!.node.span,
        headline: joinTexts(
          text`cassandra-topology.properties on [node|nodes] ${listNodes(minority)}`,
          text`differs from the file on [node|nodes] ${listNodes(majority!)}`,
        ),
        detail: 'These nodes will disagree about where the replicas are.',
        help: 'Use the same file on every node, with the datacenters and racks that the nodes have now',
        entities: [fileEntity(file.file)],
        relatedEntities: minority.nodes.slice(0, 20).map(({ node }) => node),
      }
    }
  },
})

/**
 * Only a guardrail can be copied. The majority's value of another setting may turn off authentication, hints or CDC,
 * lock out clients, or depend on a setting that the node lacks.
 */
function canCopyValue(name: string, source: Node, target: Node): boolean {
  if (!name.endsWith('_fail_threshold')) return isGuardrail(name)
  // A node will not start if its warning threshold is above its failure threshold.
  const warnName = name.replace('_fail_', '_warn_')
  return knownValue(getSetting(source, warnName)) === knownValue(getSetting(target, warnName))
}

const listNodes = ({ nodes }: NodeValueGroup<string>): readonly Node[] => nodes.map(({ node }) => node)
