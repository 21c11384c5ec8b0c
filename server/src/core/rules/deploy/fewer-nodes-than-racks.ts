import { msg } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/fewer-nodes-than-racks',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  title: 'datacenter with more racks than nodes',
  description: 'Reports a datacenter with fewer nodes (`size`) than racks in a Kubernetes operator resource.',
  rationale: 'The Kubernetes operator rejects the datacenter, because it needs at least one node in every rack.',
  remedy: "Raise the datacenter's `size` to the number of racks, or list fewer racks.",
  sources: [
    'Measured: SplitRacks in cass-operator returns an error for a size below the number of racks',
    'k8ssandra/cass-operator: CassandraDatacenter',
  ],
  invalid: `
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
  valid: { replace: 'size: 2', with: 'size: 3' },
  *check(node) {
    for (const { span, nodes, racks } of listDeploymentFaults(node, 'fewer-nodes-than-racks'))
      yield {
        span,
        headline: msg`The Kubernetes operator will reject a datacenter with ${racks} racks but only ${nodes} [node|nodes]`,
        detail: 'Each rack needs a node.',
        help: `Set \`size\` to ${racks}, or list fewer racks`,
      }
  },
})
