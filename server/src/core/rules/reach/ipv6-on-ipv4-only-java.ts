import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { parseIpAddress } from '../../ip/ip-network.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import { defineRule } from '../rule.ts'
import { deleteLines } from '../shared/line-edits.ts'
import { supersededByLoopback } from '../shared/supersessions.ts'

export default defineRule({
  id: 'reach/ipv6-on-ipv4-only-java',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'advice',
  warnsOfOutage: true,
  title: 'IPv6 address on a JVM with preferIPv4Stack',
  description: joinSentences(
    'Reports an IPv6 listen_address or broadcast_address on a node whose JVM runs with',
    '`-Djava.net.preferIPv4Stack=true`.',
  ),
  rationale: joinSentences(
    'The node cannot listen on an IPv6 address or connect to one.',
    'The flag `-Djava.net.preferIPv4Stack=true` limits Java to IPv4.',
    'Every Cassandra version sets this flag in its default JVM options.',
  ),
  remedy: 'Remove `-Djava.net.preferIPv4Stack=true` from the JVM options, or use IPv4 addresses.',
  sources: [
    'Java: Networking Properties, java.net.preferIPv4Stack',
    'jvm-server.options of Cassandra: -Djava.net.preferIPv4Stack=true',
  ],
  supersededBy: [supersededByLoopback],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
listen_address: fd00:20::11
#               ^^^^^^^^^^^ 💡 warning[reach/ipv6-on-ipv4-only-java]: preferIPv4Stack
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "fd00:20::11"
#- dc1/db1/jvm-server.options
-Djava.net.preferIPv4Stack=true
-XX:+UseThreadPriorities
`,
  valid: { replace: '-Djava.net.preferIPv4Stack=true\n', with: '' },
  *check(node) {
    const flag = getJvmFacts(node).properties.get('java.net.preferIPv4Stack')
    if (flag?.value !== 'true' || flag.placeholder) return
    for (const [setting, fact] of [
      ['listen_address', node.addresses.listen],
      ['broadcast_address', node.addresses.broadcast],
    ] as const) {
      if (fact.kind !== 'known' || parseIpAddress(fact.value)?.family !== 6) continue
      yield {
        span: fact.span ?? node.span,
        headline: text`Node ${node} cannot use the IPv6 address ${fact.value}, because Java is limited to IPv4`,
        help: text`Remove \`-Djava.net.preferIPv4Stack=true\` from ${flag.file}`,
        related: [{ span: flag.span, message: 'the flag that limits Java to IPv4' }],
        entities: [nodeSettingEntity(node, setting)],
        relatedEntities: [node],
        fixes: () =>
          flag.fromScript
            ? []
            : [{ title: 'Remove the preferIPv4Stack flag', safe: false, edits: [deleteLines(flag.span)] }],
      }
    }
  },
})
