/** Tests that every plan that applies to a deployment is printed, with edits and commands that fit the deployment. */
import { describe, expect, test } from 'vitest'
import { allProcedures } from '../../../../server/src/core/plans/all-procedures.ts'
import { share } from '../../../support/test-size.ts'
import { createClusterState, readSampleFiles } from '../plan-fixtures.ts'
import { parseFixtureFiles, planText, tryPlanText } from '../plan-text.ts'
import { deployedSamples } from './deployed-cases.ts'

describe.each(deployedSamples)('samples/$sample', ({ sample, options, declined }) => {
  const state = createClusterState(readSampleFiles(sample))

  test.each(share(allProcedures).map(({ name }) => name))('%s', name => {
    const result = tryPlanText(state, name, options[name])
    if (declined[name] !== undefined) {
      expect(result).toEqual({ ok: false, error: expect.stringContaining(declined[name]) })
      return
    }
    const text = result.ok ? result.value : result.error
    expect(text).toContain('\n1. ')
    expect(text, 'the path of a rendered file').not.toMatch(/\.ya?ml\//)
    expect(text).not.toMatch(/undefined|data at risk|, the configuration has an error/)
    if (sample.startsWith('k8ssandra'))
      expect(text).not.toMatch(/^ +nodetool (?:decommission|drain|cleanup|reloadseeds)|systemctl|auto_bootstrap/m)
  })
})

describe('Compose', () => {
  const compose = createClusterState(readSampleFiles('compose-two-datacenters'))

  test('recreates one service at a time, and says where a setting without a variable goes', () => {
    const text = planText(compose, 'client-encryption')
    expect(text).toContain('mount a cassandra.yaml at /etc/cassandra/cassandra.yaml')
    expect(text).toContain('→ /etc/cassandra-tls/client.keystore')
    expect(text).toContain('client_encryption_options.enabled: false (default) → true')
    expect(text).toContain(
      'docker compose exec ams1 nodetool drain && docker compose up -d --no-deps --force-recreate ams1\n',
    )
  })

  test('removes a service only after its node has left the ring', () => {
    const text = planText(compose, 'decommission', '--node fra3')
    expect(text).toMatch(/nodetool decommission\n.*docker compose rm --stop --force fra3\n.*Remove service fra3/s)
  })

  test('keeps the compatibility mode when the new image has another default', () => {
    const text = planText(compose, 'upgrade', '--to 6.0')
    expect(text).toContain('image: cassandra:5.0 → cassandra:6.0')
    expect(text).toMatch(/storage_compatibility_mode: .* → CASSANDRA_4/)
  })
})

test('points to the template for a seed list that it assembles from the inventory', () => {
  const ansible = createClusterState(readSampleFiles('ansible-mesh'))
  expect(planText(ansible, 'change-seeds', '--to 10.80.0.13,10.80.0.23')).toContain(
    'In templates/cassandra.yaml.j2:17,',
  )
})

const schema = `#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};`

describe('nodes with SimpleSnitch', () => {
  const yaml = `cluster_name: shop
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: batch
endpoint_snitch: SimpleSnitch
broadcast_rpc_address: 10.0.0.1
seed_provider: [{ class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{ seeds: 10.0.0.1 }] }]`
  const compose = createClusterState(
    parseFixtureFiles(`#- compose.yaml
services:
  c1: &node
    image: cassandra:4.1
    environment: { CASSANDRA_SEEDS: c1 }
  c2: *node
`),
  )

  test('get their location from variables in Compose', () => {
    expect(planText(compose, 'change-snitch')).toMatch(/CASSANDRA_DC: datacenter1.*CASSANDRA_ENDPOINT_SNITCH: /s)
    expect(planText(compose, 'add-node', '--new c3=,rack1')).not.toContain('has an error')
  })

  test('get a new file with Ansible, which is named without a path', () => {
    const ansible = createClusterState(
      parseFixtureFiles(`#- hosts.yml
cassandra:
  hosts:
    n1: { ip: 10.0.0.1 }
    n2: { ip: 10.0.0.2 }
#- site.yml
- hosts: cassandra
  tasks:
    - template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }
#- templates/cassandra.yaml.j2
${yaml}
listen_address: {{ ip }}
`),
    )
    const text = planText(ansible, 'change-snitch')
    expect(text).toMatch(/Add this to cassandra-rackdc.properties of every existing host:\s+\+ dc=datacenter1/)
    expect(text).not.toMatch(/hosts\.yml\/|has an error/)
  })
})

describe('a StatefulSet', () => {
  const load = (container: string) =>
    createClusterState(
      parseFixtureFiles(`#- db.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db, namespace: prod }
spec:
  serviceName: db
  replicas: 4
  volumeClaimTemplates: [{ metadata: { name: data } }]
  template:
    spec:
      containers:
        - name: cassandra
          image: cassandra:4.1.8
          env:
            - { name: CASSANDRA_SEEDS, value: "db-0.db,db-1.db" }
            - { name: CASSANDRA_ENDPOINT_SNITCH, value: GossipingPropertyFileSnitch }
            - { name: CASSANDRA_DC, value: dc1 }
            - { name: CASSANDRA_RACK, value: r1 }
          ${container}
${schema}`),
    )
  const mount = 'volumeMounts: [{ name: data, mountPath: /var/lib/cassandra }]'
  const state = load(mount)

  test('rolls out only if Kubernetes can tell when a pod is ready', () => {
    const probed = load(`${mount}\n          readinessProbe: { tcpSocket: { port: 9042 } }`)
    expect(planText(probed, 'rolling-restart')).toContain('kubectl -n prod rollout restart statefulset/db\n')
    expect(planText(state, 'client-encryption')).toMatch(/OnDelete.*kubectl -n prod delete pod db-0\n/s)
    expect(planText(state, 'client-encryption')).toContain('Restore the update strategy')
  })

  test('warns that a restart loses data that is in no volume', () => {
    expect(planText(load(''), 'rolling-restart')).toMatch(/^✗ A precondition .* persistent volume/ms)
    expect(planText(state, 'rolling-restart')).toMatch(/^✓ Requests keep working/m)
  })

  test('adds and removes only the last pod', () => {
    expect(planText(state, 'add-node', '--new next=,r1')).toMatch(/node db-4.*spec.replicas: 4 → 5/s)
    expect(planText(state, 'decommission', '--node db-3')).toMatch(/nodetool decommission\n.*spec.replicas: 4 → 3/s)
    expect(tryPlanText(state, 'decommission', '--node db-2')).toMatchObject({
      error: expect.stringContaining('highest'),
    })
  })
})

describe('K8ssandra', () => {
  const state = createClusterState(readSampleFiles('k8ssandra-two-datacenters'))

  test('adds nodes with one edit of the size, and leaves the cleanup to the operator', () => {
    const text = planText(state, 'add-node', '--dc west --new a --new b --new c')
    expect(text.match(/size: .*/g)).toEqual(['size: 3 → 6'])
    expect(text).toContain('creates a cleanup task. Wait for it to finish')
  })

  test('replaces a node with a task that is valid JSON', () => {
    const text = planText(state, 'replace-node', '--node ledger-west-r2-sts-0')
    expect(JSON.parse(/echo '(.*)' \| kubectl -n payments create -f -/.exec(text)![1]!).spec).toEqual({
      cluster: { name: 'ledger' },
      datacenters: ['west'],
      template: { jobs: [{ name: 'replacenode', command: 'replacenode', args: { pod_name: 'ledger-west-r2-sts-0' } }] },
    })
  })

  test('leaves the system keyspaces to the operator', () => {
    const text = planText(state, 'remove-datacenter', '--dc west')
    expect(text).toContain('ALTER KEYSPACE accounts')
    expect(text).not.toContain('ALTER KEYSPACE system')
  })

  test('upgrades one datacenter at a time, in a format that the old version reads', () => {
    const text = planText(state, 'upgrade', '--to 5.0.4')
    expect(text.match(/serverVersion: 4.1.8 → 5.0.4/g)).toHaveLength(2)
    expect(text).toContain('sstable.selected_format: bti (default) → big')
  })

  test.each([
    ['decommission', '--node ledger-east-r1-sts-0', 'Use --node ledger-east-r3-sts-1'],
    ['decommission', '--node ledger-west-r3-sts-0', 'keeps at least one per rack'],
    ['remove-datacenter', '--dc west --dead', 'only while its nodes are up'],
    ['add-datacenter', '--dc north --new a', 'needs a node in each rack'],
    ['change-factor', '--keyspace system_auth --dc east --to 5', 'would undo this change'],
  ])('declines %s %s', (name, options, reason) => {
    expect(tryPlanText(state, name, options)).toMatchObject({ error: expect.stringContaining(reason) })
  })
})

describe('cass-operator', () => {
  const datacenter = (name: string) => `#- ${name}.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: ${name}, namespace: db }
spec: { clusterName: shop, serverType: cassandra, serverVersion: 4.1.8, size: 3 }
`
  const state = createClusterState(parseFixtureFiles(datacenter('dc1') + datacenter('dc2') + schema))

  test('has the operator decommission a datacenter before it is deleted', () => {
    expect(planText(state, 'remove-datacenter', '--dc dc2')).toContain(
      'decommission-on-delete=true && kubectl -n db delete cassandradatacenter dc2\n',
    )
  })

  test('keeps the canary of an upgrade', () => {
    expect(planText(state, 'upgrade', '--to 4.1.10')).toMatch(/canaryUpgrade: true.*Remove `canaryUpgrade`/s)
  })

  const planWith = (fields: string, ...request: [string, string?]) =>
    planText(
      createClusterState(parseFixtureFiles(datacenter('dc1').replace('size: 3', `size: 6, ${fields}`) + schema)),
      ...request,
    )
  const failedPrecondition = 'must restart one pod at a time'

  test.each(['2', '"20%"'])('does not claim a safe restart with maxUnavailable: %s', value => {
    expect(planWith(`maxUnavailable: ${value}`, 'rolling-restart')).toContain(failedPrecondition)
    const upgrade = planWith(`maxUnavailable: ${value}`, 'upgrade', '--to 4.1.10')
    expect(upgrade).toContain(failedPrecondition)
    expect(upgrade).toContain('restarts the pods one rack at a time')
  })

  test.each([
    'maxUnavailable: 1',
    'maxUnavailable: "10%"',
    'maxUnavailable: 2, racks: [{ name: a }, { name: b }, { name: c }]',
  ])('accepts a restart with %s', fields => {
    expect(planWith(fields, 'rolling-restart')).not.toContain(failedPrecondition)
  })

  test('declines a step that changes only one node', () => {
    expect(tryPlanText(state, 'login')).toMatchObject({ error: expect.stringContaining('a whole datacenter at once') })
  })
})

test('declines to restart the nodes of an operator whose behavior is not modeled', () => {
  const state = createClusterState(
    parseFixtureFiles(`#- cluster.yaml
apiVersion: db.orange.com/v2
kind: CassandraCluster
metadata: { name: shop }
spec: { cassandraImage: "cassandra:4.1.8", nodesPerRacks: 3 }
${schema}`),
  )
  expect(tryPlanText(state, 'rolling-restart')).toMatchObject({ error: expect.stringContaining('CassKop') })
  expect(planText(state, 'change-factor', '--keyspace shop --to 2')).toContain('ALTER KEYSPACE shop')
})
