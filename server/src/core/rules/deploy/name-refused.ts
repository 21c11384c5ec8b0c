import { code, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import type { Node } from '../../model/node/node.ts'
import type { Violation } from '../rule.ts'
import { defineRule } from '../rule.ts'
import { findWordSpan, offerReplacement } from '../shared/line-edits.ts'
import { listDeploymentFaults } from './deployment-faults-data.ts'

const helpByAllowed = {
  label: 'Use only lowercase letters, digits and hyphens',
  'without-hyphen': 'Use a name without a hyphen',
  longer: 'Use at least two characters in the names of racks and clusters',
}

export default defineRule({
  id: 'deploy/name-refused',
  scope: 'node',
  effects: ['refuses', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'name that the Kubernetes operator or Compose rejects',
  description: joinSentences(
    'Reports a datacenter or rack name that the Kubernetes operator rejects, such as `dc-1` with CassKop.',
    'Also reports a misspelled service in the `depends_on` of a node in Compose.',
  ),
  rationale: joinSentences(
    'The Kubernetes operator builds the names of Kubernetes objects from datacenter and rack names.',
    'It rejects a name if the result is invalid.',
  ),
  remedy: joinSentences(
    'Use at least two lowercase letters or digits in the name. The CassKop operator does not allow hyphens.',
    'With K8ssandra, keep `CLUSTER-DATACENTER-RACK-sts` within 60 characters.',
  ),
  sources: [
    'Measured: CassKop rejects a datacenter or rack name that contains a hyphen',
    'Orange-OpenSource/casskop: CassandraCluster',
    'cass-operator: CassandraDatacenterSpec, Rack',
    'k8ssandra-operator: validateStatefulsetNameSize',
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
  moreInvalid: [
    `
#- compose.yaml
services:
  seed: { image: cassandra:5.0 }
  db2: { image: cassandra:5.0, depends_on: [sead] }
#                                           ^^^^ 💡 warning[deploy/name-refused]: seed
`,
    `
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: customer-orders-and-payments-production }
spec:
  cassandra:
    serverVersion: 5.0.4
    datacenters:
      - size: 3
        metadata: { name: europe-west4 }
#                         ^^^^^^^^^^^^ warning[deploy/name-refused]: 60 characters
`,
  ],
  valid: { replace: '- name: dc-1', with: '- name: dc1' },
  fixed: { replace: '[sead', with: '[seed' },
  *check(node) {
    yield* checkDependencies(node)
    for (const { span, name, allowed } of listDeploymentFaults(node, 'name-refused'))
      yield allowed === 'shorter'
        ? {
            span,
            effect: 'breaks-later',
            headline: 'K8ssandra 1.12 and later will reject a StatefulSet name of more than 60 characters',
            detail: `The name would be ${name}.`,
            help: 'Before the cluster is created, shorten the name of the cluster, the datacenter or the rack',
          }
        : {
            span,
            effect: 'refuses',
            headline: text`The Kubernetes operator will reject the name "${name}"`,
            help: helpByAllowed[allowed],
            cause: allowed === 'longer' ? allowed : undefined,
          }
  },
})

/** It is a warning, because a file that Foretell has not read may add the service. */
function* checkDependencies({ deployed }: Node): Generator<Violation> {
  const { dependencies = [], dependenciesSpan: list } = deployed?.container?.composeService ?? {}
  for (const { service, intended } of dependencies) {
    const span = intended && list && findWordSpan(list, service)
    if (span)
      yield {
        span,
        effect: 'breaks-later',
        warnsOfOutage: true,
        headline: `No service in this Compose project has the name ${service}`,
        detail: 'Compose rejects a project in which a service depends on an undefined one.',
        help: `Did you mean ${code(intended)}?`,
        fixes: () => offerReplacement(span, intended),
      }
  }
}
