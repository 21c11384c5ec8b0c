/** Reports JVM options that an operator writes for Java 11, although the pods run a later Java version. */
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/java-option-ignored',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  versions: 'all',
  title: 'Java 11 option for pods that run a later Java',
  description: joinSentences(
    'Reports Java 11 options that have no effect with Cassandra 5.0 or later.',
    'In a K8ssandraCluster, these are `gc`, `gc_g1_*` and `additionalJvm11ServerOptions`.',
    'In a CassandraDatacenter, these are the options under `jvm11-server-options`.',
  ),
  rationale: joinSentences(
    'The operators write these options to jvm11-server.options.',
    'The current images of Cassandra 5.0 run Java 17, which reads jvm17-server.options instead.',
    'The pods start without a warning and keep the default options, including the G1 garbage collector.',
  ),
  remedy: joinSentences(
    'In a K8ssandraCluster, pass the JVM flags in `additionalOptions`.',
    'To select another garbage collector there, also pass `-XX:-UseG1GC`.',
    'In a CassandraDatacenter, pass the JVM flags in `additional-jvm-opts` under `jvm17-server-options`.',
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
  valid: `
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: shop }
spec:
  cassandra:
    serverVersion: 5.0.4
    config:
      jvmOptions:
        additionalOptions: ["-XX:-UseG1GC", "-XX:+UseZGC"]
    datacenters:
      - metadata: { name: dc1 }
        size: 3
`,
  *check(node) {
    for (const { span, option } of listDeploymentFaults(node, 'java-option-ignored'))
      yield {
        span,
        message: joinSentences(
          option === 'gc'
            ? '`gc` has no effect, so the pods will use the G1 garbage collector.'
            : msg`${code(option)} has no effect.`,
          'The operator writes this option to jvm11-server.options.',
          'The image of this Cassandra version runs a later Java, which does not read that file.',
          describeAlternative(option),
        ),
        cause: option,
      }
  },
})

function describeAlternative(option: string): string {
  if (option === 'gc') return 'In `additionalOptions`, pass `-XX:-UseG1GC` and the flag of the collector that you want.'
  return option === 'jvm11-server-options'
    ? 'Pass the JVM flags in `additional-jvm-opts` under `jvm17-server-options`.'
    : 'Pass the JVM flags in `additionalOptions`.'
}
