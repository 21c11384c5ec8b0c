import { memoize } from '../../cache/memoize.ts'
import { joinParagraphs, joinSentences, msg, numberedList } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { joinTexts, namePlan, text } from '../../format/text.ts'
import { hasSeveralNodes } from '../../model/cluster/cluster-extent.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getClientExposure } from '../../model/node/exposure.ts'
import type { Node } from '../../model/node/node.ts'
import { getClassSetting, getNumberSetting } from '../../model/node/setting.ts'
import { findFactSpan, listSpansByFile } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { supersededByMisspelledKey } from '../shared/supersessions.ts'

export default defineRule({
  id: 'security/open-login',
  scope: 'cluster',
  effects: ['exposes', 'informs'],
  certainty: 'advice',
  title: 'cluster without authentication',
  description: joinSentences(
    'Reports nodes that accept clients from other hosts without a password (AllowAllAuthenticator).',
    'Single-node clusters are skipped.',
  ),
  rationale: joinSentences(
    'Anyone who can reach the client port can read, change and drop all data.',
    'The default authenticator, AllowAllAuthenticator, asks for no password.',
  ),
  remedy: joinParagraphs(
    'Enable authentication in this order, or clients will be locked out:',
    numberedList(
      `Replicate keyspace \`system_auth\` to every datacenter, and run ${formatRepair({ keyspace: 'system_auth' })}.`,
      'On one node that no client uses, set `authenticator: PasswordAuthenticator`.',
      'On that node, create the roles and change the password of the `cassandra` role.',
      'Give all clients their credentials.',
      'Set the authenticator on the other nodes, one at a time.',
      'On one node that no client uses, set `authorizer: CassandraAuthorizer`.',
      'On that node, grant the permissions.',
      'Set the authorizer on the other nodes, one at a time.',
    ),
  ),
  sources: ['cassandra.yaml: authenticator', 'Apache Cassandra documentation: Security, internal authentication'],
  supersededBy: [supersededByMisspelledKey, { rule: 'change/authentication-disabled', sharing: 'node' }],
  invalid: `
#- cluster: 1x2
#- dc1/db1/cassandra.yaml (patch)
rpc_address: 0.0.0.0
#            ^^^^^^^ warning[security/open-login]: 9042
broadcast_rpc_address: 10.20.1.11
`,
  moreInvalid: [
    `
#- cluster: 1x2
#- dc1/db1/cassandra.yaml (patch)
rpc_address: 10.20.1.11
#            ^^^^^^^^^^ info[security/open-login]: Authentication is disabled
`,
  ],
  valid: `
#- cluster: 1x2
#- dc1/*/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
authorizer: CassandraAuthorizer
`,
  *check(cluster) {
    if (!hasSeveralNodes(cluster)) return

    const nodesWithoutAuth = cluster.nodes.filter(isAuthDisabled)
    // Nodes that are open to every network take priority. Those on an internal network are reported only if there are
    // none.
    const exposed = nodesWithoutAuth.filter(node => getClientExposure(node) === 'open')
    const nodes = exposed.length > 0 ? exposed : nodesWithoutAuth.filter(node => getClientExposure(node) === 'inside')
    const [first, ...rest] = listSpansByFile(
      nodes,
      node => findFactSpan(getClassSetting(node, 'authenticator')) ?? findFactSpan(node.addresses.rpc),
    )
    if (!first) return

    const [node] = first.nodes
    const port = knownValue(getNumberSetting(node!, 'native_transport_port')) ?? 9042
    const address = knownValue(node!.addresses.rpc)
    yield {
      span: first.span,
      // Advice that rests on assumed nodes is an info.
      effect: exposed.length > 0 && cluster.nodes.length > 1 ? 'exposes' : 'informs',
      headline: text`Authentication is disabled on [node|nodes] ${nodes}`,
      detail: joinTexts(
        `Anyone who can reach client port ${port}`,
        address !== undefined && text`(bound to ${address})`,
        'can read and change all data.',
      ),
      help: text`Follow ${namePlan('login')} to enable PasswordAuthenticator without locking out clients`,
      related: rest.map(group => ({
        span: group.span,
        message: msg`authentication is also disabled on [node|nodes] ${group.nodes}`,
      })),
      entities: [cluster],
      relatedEntities: nodes
        .slice(0, 100)
        .flatMap(affected => [affected, nodeSettingEntity(affected, 'authenticator')]),
    }
  },
})

const isAuthDisabled: (node: Node) => boolean = memoize(
  node => knownValue(getClassSetting(node, 'authenticator')) === 'AllowAllAuthenticator',
)
