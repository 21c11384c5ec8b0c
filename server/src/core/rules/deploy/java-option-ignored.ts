import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/java-option-ignored',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'Java 11 option that is ignored because the pods run a newer Java',
  description: joinParagraphs(
    'Reports Java 11 options in a Kubernetes operator resource that have no effect with Cassandra 5.0 or later:',
    bulletList(
      'K8ssandraCluster: `gc`, `gc_g1_*` and `additionalJvm11ServerOptions`.',
      'CassandraDatacenter: the options under `jvm11-server-options`.',
    ),
  ),
  rationale: joinSentences(
    'The Kubernetes operator writes your Java 11 settings, such as `gc`, to jvm11-server.options.',
    'The current Cassandra 5.0 images run Java 17 and do not read this file.',
    'The pods silently use the defaults instead, including the G1 garbage collector.',
  ),
  remedy: joinParagraphs(
    'Pass the options as JVM flags:',
    bulletList(
      joinSentences(
        'K8ssandraCluster: use `additionalOptions` under `jvmOptions`.',
        'If you choose a garbage collector other than G1, also turn off G1 with `-XX:-UseG1GC`.',
      ),
      'CassandraDatacenter: use `additional-jvm-opts` under `jvm17-server-options`.',
    ),
  ),
  sources: [
    'k8ssandra-operator: apis/k8ssandra/v1alpha1/cassandraconfig_types.go, JvmOptions',
    'cassandra.in.sh: JVM_DEP_OPTS_FILE',
    'https://github.com/k8ssandra/k8ssandra-operator/issues/1766',
  ],
  invalid: `
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: shop }
spec:
  cassandra:
    serverVersion: 5.0.4
    config:
      jvmOptions:
        gc: ZGC
#       ^^ warning[deploy/java-option-ignored]: G1
    datacenters:
      - metadata: { name: dc1 }
        size: 3
`,
  valid: { replace: 'gc: ZGC', with: 'additionalOptions: ["-XX:-UseG1GC", "-XX:+UseZGC"]' },
  *check(node) {
    for (const { span, option } of listDeploymentFaults(node, 'java-option-ignored'))
      yield {
        span,
        headline: `The ${option} ${option === 'jvm11-server-options' ? 'section' : 'setting'} has no effect, because it works only with Java 11`,
        detail: msg`These pods run Java 17 or later${option === 'gc' && ', so they will use the default garbage collector, G1'}.`,
        help: describeAlternative(option),
        cause: option,
      }
  },
})

function describeAlternative(option: string): string {
  if (option === 'gc') return 'To use a collector other than G1, add its flag and `-XX:-UseG1GC` to `additionalOptions`'
  return option === 'jvm11-server-options'
    ? 'Pass the JVM flags in `additional-jvm-opts` under `jvm17-server-options`'
    : 'Pass the JVM flags in `additionalOptions`'
}
