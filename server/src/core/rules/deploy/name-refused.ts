/** Reports a name that an operator rejects because it cannot derive Kubernetes object names from it. */
import { msg } from '../../format/message-template.ts'
import { defineRule } from '../rule.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

export default defineRule({
  id: 'deploy/name-refused',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  versions: 'all',
  title: 'name that the operator refuses',
  rationale:
    'Operators make names of Kubernetes objects from those of datacenters and racks, and refuse what gives none.',
  remedy: 'Take lower-case letters and digits; casskop allows no hyphen.',
  sources: [
    'Measured: casskop refuses a datacenter or rack whose name holds a hyphen',
    'Orange-OpenSource/casskop: CassandraCluster',
  ],
  invalid: `
#- cluster.yaml
apiVersion: db.orange.com/v2
kind: CassandraCluster
metadata: { name: shop }
spec:
  serverVersion: 3.11.9
  nodesPerRacks: 1
  topology:
    dc:
      - name: dc-1
#             ^^^^ error[deploy/name-refused]: hyphen
        rack: [{ name: r1 }]
`,
  valid: `
#- cluster.yaml
apiVersion: db.orange.com/v2
kind: CassandraCluster
metadata: { name: shop }
spec:
  serverVersion: 3.11.9
  nodesPerRacks: 1
  topology:
    dc:
      - name: dc1
        rack: [{ name: r1 }]
`,
  *check(node) {
    for (const { span, name, allowed } of listDeploymentFaults(node, 'name-refused'))
      yield {
        span,
        message:
          allowed === 'label'
            ? msg`The operator refuses the name ${name}: take lower-case letters, digits and hyphens.`
            : msg`The operator refuses the name ${name}: take one without a hyphen.`,
      }
  },
})
