/** Settings that decide for the whole cluster, set differently on some nodes. */

import { say, sentences } from '../../format/say.ts'
import type { ValueGroup } from '../../model/node/agreement.ts'
import { comparedSettings, disagreements, majorityEdit, sayValue } from '../../model/node/compare-settings.ts'
import type { Node } from '../../model/node/node.ts'
import { topologyGroups } from '../../model/node/topology-agreement.ts'
import { fileThing, settingOf } from '../../model/thing.ts'
import { rule } from '../rule.ts'
import { unlessWrongThere } from '../yields.ts'

const shared = new Set([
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

const compared = comparedSettings(
  name => shared.has(name) || name.endsWith('_disallowed') || name.endsWith('_fail_threshold'),
  ['client_encryption_options.enabled'],
)

export default rule({
  id: 'drift/differs-in-cluster',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'advice',
  releases: 'all',
  title: 'cluster-wide setting that differs between nodes',
  why: 'Logins, guardrails, Paxos and schema features are decided by the node that a client talks to. Where nodes differ, one request works on one node and is refused by the next. A change log (cdc_enabled) that one node does not keep has gaps.',
  remedy: 'Give all nodes the same value; roll a change out to every node.',
  sources: [
    'Cassandra: DatabaseDescriptor, Guardrails, AuthConfig',
    'Montecristo (Apache Cassandra health checks): configuration drift',
  ],
  yieldsTo: unlessWrongThere,
  bad: `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#- dc1/db2/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#- dc1/db3/cassandra.yaml (patch)
authenticator: AllowAllAuthenticator
#              ^^^^^^^^^^^^^^^^^^^^^ 💡 warning[drift/differs-in-cluster]: db1 and db2
`,
  good: `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#- dc1/db2/cassandra.yaml (patch)
authenticator: org.apache.cassandra.auth.PasswordAuthenticator
#- dc1/db3/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
`,
  *check(cluster) {
    for (const { name, groups } of disagreements(cluster.nodes, compared)) {
      const [most, ...others] = groups
      const usual = most!.nodes.find(({ span }) => span) ?? most!.nodes[0]!
      for (const other of others) {
        const odd = other.nodes.find(({ span }) => span) ?? other.nodes[0]!
        yield {
          at: odd.span ?? odd.node.span,
          message: sentences(
            say`${name} is ${sayValue(odd, name)} on ${nodesOf(other)},`,
            say`but ${sayValue(usual, name)} on ${nodesOf(most!)}.`,
            'What a client may do depends on the node it talks to. Use one value.',
          ),
          see: usual.span ? [{ at: usual.span, message: `${name} on ${usual.node.name}` }] : [],
          about: [settingOf(odd.node, name)],
          concerns: other.nodes.slice(0, 20).flatMap(({ node }) => [node, settingOf(node, name)]),
          fixes: () => {
            const edits = other.nodes.flatMap(one => majorityEdit(one, most!) ?? [])
            return edits.length === 0 ? [] : [{ title: `Use the value of ${usual.node.name}`, safe: false, edits }]
          },
        }
      }
    }
    const [most, ...others] = topologyGroups(cluster.nodes)
    for (const other of others) {
      const [odd] = other.nodes
      const file = odd!.node.topology!
      yield {
        at: file.entries[0]?.span ?? odd!.node.span,
        message: sentences(
          say`${nodesOf(other)} [has|have] another cassandra-topology.properties than ${nodesOf(most!)}:`,
          'they look for replicas on different nodes. Use the same file on every node.',
        ),
        about: [fileThing(file.file)],
        concerns: other.nodes.slice(0, 20).map(({ node }) => node),
      }
    }
  },
})

const nodesOf = ({ nodes }: ValueGroup<string>): readonly Node[] => nodes.map(({ node }) => node)
