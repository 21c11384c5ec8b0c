import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { joinTexts, text } from '../../format/text.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getJvmFacts, type JvmFlag } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting, getSetting } from '../../model/node/setting.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule, type ViolationText } from '../rule.ts'
import { nameNode } from '../shared/node-messages.ts'

function describeOpenJmx(
  node: Node,
  port: string | undefined,
  alternative?: string | false,
): Omit<ViolationText, 'help'> {
  const portText = port === undefined ? 'the JMX port' : `port ${port}`
  return {
    headline: `Remote JMX requires no password, so anyone who can reach ${portText} controls Cassandra`,
    detail: joinTexts(text`They can stop ${nameNode(node)} and delete its data.`, alternative),
  }
}

/**
 * The cassandra-env.sh of an image opens the port unless LOCAL_JMX is empty or `yes`. It also turns authentication on,
 * which overrides the container's JVM_OPTS, but not its JVM_EXTRA_OPTS or arguments.
 */
function findPortOfImageScript({ deployed, environmentScript }: Node, authFlag: JvmFlag | undefined) {
  if (deployed?.startup?.jvm.hasOwnScript !== false || !authFlag || authFlag.stage === 'container') return undefined
  const local = environmentScript?.assignments.findLast(({ name }) => name === 'LOCAL_JMX')
  if (!local || local.placeholder || ['', 'yes'].includes(local.value)) return undefined
  return { name: 'cassandra.jmx.remote.port', value: '', span: local.valueSpan }
}

export default defineRule({
  id: 'security/open-jmx',
  scope: 'node',
  effects: ['exposes'],
  certainty: 'advice',
  title: 'remote JMX without authentication',
  description: joinSentences(
    'Reports a node that allows remote JMX connections without authentication.',
    'The rule checks the JVM options, and jmx_server_options in cassandra.yaml.',
  ),
  rationale: 'Anyone who can reach the JMX port can stop the node, delete its data and make it load code.',
  remedy: joinParagraphs(
    joinSentences(
      'If you do not need remote JMX, set `LOCAL_JMX=yes` in cassandra-env.sh.',
      'Also remove any JVM option that you added for a remote JMX port.',
    ),
    'If you need remote JMX, configure a password file and TLS, and enable authentication:',
    bulletList(
      'With JVM options: set `-Dcom.sun.management.jmxremote.authenticate=true`.',
      'With jmx_server_options in cassandra.yaml: set `authenticate: true`.',
    ),
  ),
  sources: ['cassandra-env.sh: LOCAL_JMX', 'Apache Cassandra documentation: Security, JMX access', 'CVE-2015-0225'],
  invalid: `
#- cluster: 1x1
#- dc1/db1/cassandra-env.sh
LOCAL_JMX=no
JMX_PORT="7199"
JVM_OPTS="$JVM_OPTS -Dcassandra.jmx.remote.port=$JMX_PORT"
JVM_OPTS="$JVM_OPTS -Dcom.sun.management.jmxremote.authenticate=false"
#                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[security/open-jmx]: 7199
`,
  valid: `
#- cluster: 1x1
#- dc1/db1/cassandra-env.sh
LOCAL_JMX=yes
JVM_OPTS="$JVM_OPTS -Dcassandra.jmx.local.port=7199"
JVM_OPTS="$JVM_OPTS -Dcom.sun.management.jmxremote.authenticate=false"
`,
  *check(node) {
    const { properties } = getJvmFacts(node)
    const authFlag = properties.get('com.sun.management.jmxremote.authenticate')
    const remotePort =
      properties.get('cassandra.jmx.remote.port') ??
      properties.get('com.sun.management.jmxremote.port') ??
      findPortOfImageScript(node, authFlag)
    // LOCAL_JMX controls only the flags that cassandra-env.sh sets.
    const isSetByEnvScript = remotePort?.name === 'cassandra.jmx.remote.port'
    const place = node.deployed?.startup?.jvm.hasOwnScript === false ? "the container's variables" : 'cassandra-env.sh'

    if (remotePort && authFlag && /^false$/i.test(authFlag.value))
      yield {
        span: authFlag.span,
        ...describeOpenJmx(
          node,
          /^\d+$/.test(remotePort.value) ? remotePort.value : undefined,
          isSetByEnvScript && `If you do not need remote JMX, you can turn it off with \`LOCAL_JMX=yes\` in ${place}.`,
        ),
        help: 'Set `authenticate=true` in this JVM option, and configure a password file',
        related: [{ span: remotePort.span, message: 'remote JMX is enabled here' }],
        entities: [node],
      }

    const authSetting = getBooleanSetting(node, 'jmx_server_options.authenticate', true)
    if (
      knownValue(getBooleanSetting(node, 'jmx_server_options.remote', false)) !== true ||
      knownValue(authSetting) !== false
    )
      return

    const port = knownValue(getSetting(node, 'jmx_server_options.jmx_port'))
    yield {
      span: findFactSpan(authSetting) ?? node.span,
      ...describeOpenJmx(node, port === undefined ? undefined : String(port)),
      help: 'Set `authenticate: true` in jmx_server_options',
      entities: [nodeSettingEntity(node, 'jmx_server_options')],
      relatedEntities: [node],
    }
  },
})
