/** A section of an operator's resource that is for other releases, or for another server. */
import { say, sentences } from '../../format/say.ts'
import { rule } from '../rule.ts'
import { faultsOf } from './deployment-faults-data.ts'

export default rule({
  id: 'deploy/section-refused',
  scope: 'node',
  effects: ['refuses'],
  certainty: 'proven',
  releases: 'all',
  title: 'section that the operator refuses for this release',
  why: sentences(
    'Options of Java stand in jvm-options up to 3.11, and in jvm-server-options from 4.0 on.',
    "The operator's webhook refuses a resource that has the other one.",
  ),
  remedy: 'Move the options to the section that this release has.',
  sources: [
    'Measured: the webhook of cass-operator, ValidateSingleDatacenter, refuses jvm-options with serverVersion 4.0.0',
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
  size: 3
  config:
    jvm-options:
#   ^^^^^^^^^^^ error[deploy/section-refused]: jvm-server-options
      max_heap_size: 8G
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
    jvm-server-options:
      max_heap_size: 8G
`,
  *check(node) {
    for (const { at, section, release, instead } of faultsOf(node, 'section-refused'))
      yield {
        at,
        message: sentences(
          say`The operator refuses ${section} for Cassandra ${release.value}.`,
          instead === undefined ? 'Delete it.' : say`Write ${instead}.`,
        ),
        see: [{ at: release.span, message: 'the release' }],
      }
  },
})
