/** An operator's datacenter that is smaller than its racks. */
import { say, sentences } from '../../format/say.ts'
import { rule } from '../rule.ts'
import { faultsOf } from './deployment-faults-data.ts'

export default rule({
  id: 'deploy/fewer-nodes-than-racks',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'datacenter with more racks than nodes',
  why: 'The operator puts a node into every rack, and refuses a datacenter that has too few nodes for that.',
  remedy: 'Raise size to the number of racks, or list fewer racks.',
  sources: [
    'Measured: cass-operator, SplitRacks, answers a size below the number of racks with an error',
    'k8ssandra/cass-operator: CassandraDatacenter',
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
  size: 2
#       ^ error[deploy/fewer-nodes-than-racks]: 3 racks
  racks: [{ name: r1 }, { name: r2 }, { name: r3 }]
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
  racks: [{ name: r1 }, { name: r2 }, { name: r3 }]
`,
  *check(node) {
    for (const { at, nodes, racks } of faultsOf(node, 'fewer-nodes-than-racks'))
      yield {
        at,
        message: sentences(
          say`The operator refuses ${nodes} nodes for ${racks} racks: each rack gets one.`,
          say`Write ${racks}, or list fewer racks.`,
        ),
      }
  },
})
