/** JMX from outside, without a password, is a remote shell. */

import { sentences } from '../../format/say.ts'
import { placeOf } from '../../model/node/agreement.ts'
import { jvmFacts } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { booleanSetting, setting } from '../../model/node/setting.ts'
import { settingOf } from '../../model/thing.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { sayNode } from '../words.ts'

function sayOpen(node: Node, port: string | undefined): string {
  const where = port === undefined ? 'the JMX port' : `port ${port}`
  return `Whoever reaches ${where} controls ${sayNode(node)}: remote JMX asks for no password.`
}

export default rule({
  id: 'security/open-jmx',
  scope: 'node',
  effects: ['exposes'],
  certainty: 'advice',
  releases: 'all',
  title: 'remote JMX without a password',
  why: 'Over JMX a node can be stopped, emptied and made to load code. With remote access and without authentication everybody who reaches the port can do so.',
  remedy: 'Leave LOCAL_JMX=yes, or keep authenticate=true with a password file and TLS.',
  sources: ['cassandra-env.sh: LOCAL_JMX', 'Apache Cassandra documentation: Security, JMX access', 'CVE-2015-0225'],
  bad: `
#- cluster: 1x1
#- dc1/db1/cassandra-env.sh
LOCAL_JMX=no
JMX_PORT="7199"
JVM_OPTS="$JVM_OPTS -Dcassandra.jmx.remote.port=$JMX_PORT"
JVM_OPTS="$JVM_OPTS -Dcom.sun.management.jmxremote.authenticate=false"
#                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[security/open-jmx]: 7199
`,
  good: `
#- cluster: 1x1
#- dc1/db1/cassandra-env.sh
LOCAL_JMX=yes
JVM_OPTS="$JVM_OPTS -Dcassandra.jmx.local.port=7199"
JVM_OPTS="$JVM_OPTS -Dcom.sun.management.jmxremote.authenticate=false"
`,
  *check(node) {
    const { properties } = jvmFacts(node)
    const remote = properties.get('cassandra.jmx.remote.port') ?? properties.get('com.sun.management.jmxremote.port')
    const login = properties.get('com.sun.management.jmxremote.authenticate')
    // LOCAL_JMX decides about flags of cassandra-env.sh only.
    const isOfScript = remote?.name === 'cassandra.jmx.remote.port'
    if (remote && login && /^false$/i.test(login.value))
      yield {
        at: login.span,
        message: sentences(
          sayOpen(node, /^\d+$/.test(remote.value) ? remote.value : undefined),
          isOfScript ? 'Write authenticate=true, or LOCAL_JMX=yes.' : 'Write authenticate=true.',
        ),
        see: [{ at: remote.span, message: 'JMX is remote' }],
        about: [node],
      }
    const asked = booleanSetting(node, 'jmx_server_options.authenticate', true)
    if (knownValue(booleanSetting(node, 'jmx_server_options.remote', false)) !== true || knownValue(asked) !== false)
      return
    const port = knownValue(setting(node, 'jmx_server_options.jmx_port'))
    yield {
      at: placeOf(asked) ?? node.span,
      message: sentences(sayOpen(node, port === undefined ? undefined : String(port)), 'Write authenticate: true.'),
      about: [settingOf(node, 'jmx_server_options')],
      concerns: [node],
    }
  },
})
