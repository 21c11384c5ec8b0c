/** A setting that the operator sets by itself, whatever is written for it. */
import { say, sentences } from '../../format/say.ts'
import { rule } from '../rule.ts'
import { faultsOf } from './deployment-faults-data.ts'

export default rule({
  id: 'deploy/setting-overwritten',
  scope: 'node',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'setting that the operator sets by itself',
  why: 'Addresses, seeds, the snitch and the name of the cluster come from the operator, whatever the resource says.',
  remedy: 'Delete the setting; where the resource has a field for it, use that.',
  sources: [
    'Measured: the configuration builder of k8ssandra-client writes listen_address, seed_provider and endpoint_snitch',
    'k8ssandra/k8ssandra-client: pkg/config/builder.go',
  ],
  bad: `
#- dc1.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: dc1 }
spec:
  clusterName: shop
  serverType: cassandra
  serverVersion: 4.1.8
  size: 3
  config:
    cassandra-yaml:
      listen_address: 10.0.0.1
#     ^^^^^^^^^^^^^^ error[deploy/setting-overwritten]: listen_address
`,
  good: `
#- dc1.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: dc1 }
spec:
  clusterName: shop
  serverType: cassandra
  serverVersion: 4.1.8
  size: 3
  config:
    cassandra-yaml:
      num_tokens: 16
`,
  *check(node) {
    for (const { at, setting } of faultsOf(node, 'setting-overwritten'))
      yield {
        at,
        message: sentences(
          say`The operator sets ${setting} by itself: what is written here has no effect.`,
          'Delete it.',
        ),
        cause: setting,
      }
  },
})
