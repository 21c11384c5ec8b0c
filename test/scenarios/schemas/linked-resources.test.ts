/** Tests a move between operators, in which a new resource joins the datacenter of an old one. */
import { expect, test } from 'vitest'
import { analyse } from '../../../server/src/library/analyse.ts'

const datacenter = `apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: north, namespace: before }
spec: { clusterName: ledger, serverType: cassandra, serverVersion: 4.1.10, size: 3 }
`
const joining = `apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: ledger, namespace: after }
spec:
  externalDatacenters: [north]
  cassandra:
    serverVersion: 4.1.10
    additionalSeeds: [10.3.0.1]
    datacenters:
      - { metadata: { name: south }, size: 3 }
`
const schema = {
  path: 'schema.cql',
  text: "CREATE KEYSPACE books WITH replication = {'class': 'NetworkTopologyStrategy', 'north': 3};\n",
}

test.each([
  ['old/north.yaml', 'new/south.yaml', 1],
  ['prod/legacy/north.yaml', 'prod/south.yaml', 1],
  ['staging/legacy/north.yaml', 'prod/south.yaml', 2],
  ['examples/north.yaml', 'deploy/south.yaml', 2],
])('%s and %s form %i clusters', (first, second, count) => {
  const files = [
    { path: first, text: datacenter },
    { path: second, text: joining },
  ]

  expect(analyse(files).nodes().clusters).toHaveLength(count)
})

test("the operator's own statements for the system keyspaces are no edit of the user", () => {
  const base = [{ path: 'north.yaml', text: datacenter }, schema]
  const { summary, steps } = analyse([...base, { path: 'south.yaml', text: joining }]).plan({ base })

  expect(JSON.stringify(summary)).not.toContain('No step deploys')
  expect(JSON.stringify(steps)).toContain('rebuild')
})
