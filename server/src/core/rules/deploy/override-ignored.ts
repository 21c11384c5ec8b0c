/** A value for one datacenter that k8ssandra-operator takes for nothing said. */
import { say, sentences } from '../../format/say.ts'
import { rule } from '../rule.ts'
import { faultsOf } from './deployment-faults-data.ts'

export default rule({
  id: 'deploy/override-ignored',
  scope: 'node',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'value of a datacenter that the operator ignores',
  why: sentences(
    'k8ssandra-operator merges the settings of the cluster and of each datacenter.',
    'It takes false, 0 and an empty text of a datacenter for nothing said, and keeps the value of the cluster.',
  ),
  remedy: 'Delete the setting for the whole cluster, and set it in each datacenter.',
  sources: [
    'Measured: k8ssandra-operator keeps `true` of the cluster where a datacenter says `false`',
    'k8ssandra/k8ssandra-operator: pkg/cassandra/datacenter.go, Coalesce',
  ],
  bad: `
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: shop }
spec:
  cassandra:
    serverVersion: 4.1.8
    config:
      cassandraYaml:
        hinted_handoff_enabled: true
    datacenters:
      - metadata: { name: dc1 }
        size: 3
        config:
          cassandraYaml:
            hinted_handoff_enabled: false
#                                   ^^^^^ error[deploy/override-ignored]: stays true
`,
  good: `
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: shop }
spec:
  cassandra:
    serverVersion: 4.1.8
    datacenters:
      - metadata: { name: dc1 }
        size: 3
        config:
          cassandraYaml:
            hinted_handoff_enabled: false
`,
  *check(node) {
    for (const { at, setting, stays } of faultsOf(node, 'override-ignored'))
      yield {
        at,
        message: sentences(
          say`${setting} stays ${stays.value}, as for the whole cluster:`,
          'the operator takes this value for nothing said.',
          'Delete the setting there, and set it in each datacenter.',
        ),
        see: [{ at: stays.span, message: 'for the whole cluster' }],
        cause: setting,
      }
  },
})
