/** A variable of another image, which this one does not read. */
import { say, sentences } from '../../format/say.ts'
import { rule } from '../rule.ts'
import { faultsOf } from './deployment-faults-data.ts'

export default rule({
  id: 'deploy/variable-without-effect',
  scope: 'node',
  effects: ['never-works'],
  certainty: 'proven',
  releases: 'all',
  title: 'variable that the image does not read',
  why: sentences(
    "The official image and Bitnami's call the same things by different names:",
    'CASSANDRA_DC and CASSANDRA_DATACENTER, for one. A name that the image does not know changes nothing.',
  ),
  remedy: 'Write the name that this image reads, or take the image that the names are for.',
  sources: [
    'Measured: docker-entrypoint.sh with CASSANDRA_DATACENTER=ams leaves dc=dc1',
    'docker-library/cassandra: docker-entrypoint.sh',
    'bitnami/containers: bitnami/cassandra, libcassandra.sh',
  ],
  bad: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      CASSANDRA_DATACENTER: ams
#     ^^^^^^^^^^^^^^^^^^^^ error[deploy/variable-without-effect]: CASSANDRA_DC
      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
`,
  good: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment:
      CASSANDRA_DC: ams
      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
`,
  *check(node) {
    for (const { at, variable, instead } of faultsOf(node, 'variable-without-effect'))
      yield {
        at,
        message: sentences(
          say`This image does not read ${variable}, so it changes nothing.`,
          instead === undefined ? 'Delete it.' : say`Write ${instead}.`,
        ),
        cause: variable,
      }
  },
})
