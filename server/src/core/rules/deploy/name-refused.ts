/** A name that an operator cannot make objects of Kubernetes from. */
import { say } from '../../format/say.ts'
import { rule } from '../rule.ts'
import { faultsOf } from './deployment-faults-data.ts'

export default rule({
  id: 'deploy/name-refused',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'name that the operator refuses',
  why: 'Operators make names of Kubernetes objects from those of datacenters and racks, and refuse what gives none.',
  remedy: 'Take lower-case letters and digits; casskop allows no hyphen.',
  sources: [
    'Measured: casskop refuses a datacenter or rack whose name holds a hyphen',
    'Orange-OpenSource/casskop: CassandraCluster',
  ],
  bad: `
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
  good: `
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
    for (const { at, name, allowed } of faultsOf(node, 'name-refused'))
      yield {
        at,
        message:
          allowed === 'label'
            ? say`The operator refuses the name ${name}: take lower-case letters, digits and hyphens.`
            : say`The operator refuses the name ${name}: take one without a hyphen.`,
      }
  },
})
