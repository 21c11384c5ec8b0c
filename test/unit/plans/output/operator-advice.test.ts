/** Tests the advice around the commands of a plan, which must be safe to follow literally: undo, order and warnings. */
import { describe, expect, test } from 'vitest'
import { buildPlanReport } from '../../../../server/src/core/plans/output/plan-report.ts'
import { createClusterState, requirePlan } from '../plan-fixtures.ts'
import { parseFixtureFiles, planText, tryPlanText } from '../plan-text.ts'
import { buildCluster } from '../safety/cluster-sketch.ts'

const load = (text: string) => createClusterState(parseFixtureFiles(text))
const alter = (name: string, factors: string) =>
  `ALTER KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};`
const getStep = (text: string, title: string) =>
  text.split(/^(?=\d+\. )/m).find(step => step.split('\n')[0]!.includes(title))!

const getUndo = (text: string, title: string) => getStep(text, title).split('\n  Undo')[1]

const twoDatacenters = buildCluster({ nodes: [3, 3], keyspaces: { shop: [3, 3] } })
const schema = `#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`

describe('the undo of ALTER KEYSPACE', () => {
  test('keeps the copy that has the latest writes', () => {
    const text = planText(
      buildCluster({ nodes: [3, 3], keyspaces: { reports: [0, 3] } }),
      'remove-datacenter',
      '--dc dc2',
    )
    expect(getUndo(text, 'from the replication')).toContain(`${alter('reports', "'dc1': 3, 'dc2': 3")}`)
    expect(getStep(text, 'Copy keyspace')).toContain('Move the clients out of the new replicas in datacenter dc1.')
  })

  test('goes back by one replica, after the repair', () => {
    const text = planText(
      buildCluster({ nodes: [5], keyspaces: { shop: [3] } }),
      'change-factor',
      '--keyspace shop --to 5',
    )
    expect(getUndo(text, 'dc1 to 5')).toContain(
      `nodetool repair -full -pr shop\n${' '.repeat(13)}${alter('shop', "'dc1': 4")}`,
    )
  })

  test('keeps a strategy that an earlier step has set', () => {
    const text = planText(
      buildCluster({ nodes: [3], keyspaces: { shop: 3 } }),
      'add-datacenter',
      '--dc dc2 --new b1=10.20.2.1,r1',
    )
    const step = getStep(text, 'Replicate the keyspaces')
    expect(getUndo(text, 'Replicate the keyspaces')).toContain(alter('shop', "'dc1': 3"))
    expect(step).toContain(
      'Reads in keyspace `shop` at LOCAL_QUORUM from dc2 succeed, but can return no rows until the rebuild has finished.',
    )
    expect(step).not.toContain('Requests to keyspace `shop` at LOCAL_QUORUM from dc2')
  })
})

describe('a plan for dead nodes', () => {
  test('claims no failure tolerance while the node is down', () => {
    const text = planText(twoDatacenters, 'replace-node', '--node a1')
    expect(text).toContain('Do not stop or restart another node until step 2 has replaced node a1.')
    expect(text).not.toContain('tolerates the same failures')
    expect(getStep(text, 'from the seed lists')).not.toMatch(/tolerate|succeed in each/)
    expect(text).toContain('✓ After this plan, all nodes are up.')
    expect(getStep(text, 'Start an empty node')).toMatch(/After .*tolerate 1 node/)
    expect(text).toContain('Every node except a1 is up (UN).')
  })

  test('has no failure tolerance in its JSON while the node is down', () => {
    const [seeds, replacement] = buildPlanReport(requirePlan('replace-node', { node: 'a1' }, twoDatacenters)).steps
    expect(seeds!.after).toMatchObject({ says: [], rows: [] })
    expect(replacement!.after.says.join()).toContain('tolerate 1 node')
    expect(replacement!.after.rows).not.toEqual([])
  })

  describe('recovery from "Unable to contact any seeds"', () => {
    const getStartStep = (version: string, options: string) =>
      getStep(
        planText(buildCluster({ nodes: [3], keyspaces: { shop: [3] }, version }), 'replace-node', options),
        'Start an empty node',
      )

    test.each([
      ['3.11', 'Restart those nodes one at a time. Requests can fail'],
      ['4.0', 'Run `nodetool reloadseeds` on those nodes.'],
      ['4.1', 'Run `nodetool reloadseeds` on those nodes.'],
      ['5.0', 'Run `nodetool reloadseeds` on those nodes.'],
    ])('changes the seeds of only the other nodes in %s', (version, reload) => {
      const step = getStartStep(version, '--node a2')
      expect(step).toContain('If the new node fails with "Unable to contact any seeds" although the seeds are up')
      expect(step).toContain(
        `On every other node (never on the new node), add 10.20.1.2 to the seeds in cassandra.yaml. (2) ${reload}`,
      )
    })

    test.each([
      ['6.0', '--node a2'],
      ['5.0', '--node a2 --to 10.20.1.9'],
    ])('is omitted in %s with %s', (version, options) => {
      expect(getStartStep(version, options)).not.toContain('Unable to contact any seeds')
    })
  })

  test('says when dead nodes block a join', () => {
    const plan = (version: string) =>
      planText(
        buildCluster({ nodes: [3, 3], keyspaces: { shop: [3, 3] }, version }),
        'remove-datacenter',
        '--dc dc2 --dead',
      )
    expect(plan('5.0')).toMatch(/takes over a token range from a dead node.*old schema version/)
    expect(plan('6.0')).not.toContain('old schema version')
  })

  test('does not suggest a plan that needs every node', () => {
    const text = planText(twoDatacenters, 'remove-node', '--node a3')
    expect(text).toContain('replace-node --node a3')
    expect(text).not.toContain('change-factor')
  })

  test('does not name a removed datacenter in system_auth', () => {
    const state = buildCluster({ nodes: [3, 3], keyspaces: { system_auth: [3, 3] } })
    expect(planText(state, 'remove-datacenter', '--dc dc2 --dead')).toContain('skip the statement for `system_auth`')
  })

  test('routes the new address of a replacement into the tunnels', () => {
    const formatPeer = (n: number) => `[Peer]\nPublicKey = ${String(n).repeat(42)}A=\nAllowedIPs = 10.20.1.${n}/32\n`
    const formatFile = (n: number) =>
      `[Interface]\nPrivateKey = \${KEY}\nAddress = 10.20.1.${n}/32\n${[1, 2, 3]
        .filter(other => other !== n)
        .map(formatPeer)
        .join('')}`
    const files = Object.fromEntries([1, 2, 3].map(n => [`dc1/a${n}/wg0.conf`, formatFile(n)]))
    const text = planText(
      buildCluster({ nodes: [3], keyspaces: { shop: [3] }, files }),
      'replace-node',
      '--node a3 --to 10.20.1.9',
    )
    expect(text).toMatch(/On hosts a1 and a2:\s+ip route replace 10\.20\.1\.9 dev wg0[\s\S]*Start Cassandra on node a3/)
  })
})

describe('switch-clients', () => {
  const plan = (gcGraceSeconds: number, keyspaces = {}) => {
    const table = `CREATE TABLE shop.carts (id int PRIMARY KEY) WITH gc_grace_seconds = ${gcGraceSeconds};`
    const files = { 'schema/002_carts.cql': table }
    const state = buildCluster({ nodes: [3, 3], keyspaces: { shop: [3, 3], ...keyspaces }, files })
    return planText(state, 'switch-clients', '--dc dc1 --to dc2')
  }

  test.each([
    [864000, 'was down for more than 3 hours, run `nodetool repair -full`'],
    [3600, 'was down for more than 1 hour, run `nodetool repair -full`'],
    [0, 'was down at all, run `nodetool repair -full`'],
  ])('asks for a repair once hints stop or expire (gc_grace_seconds: %i)', (seconds, advice) => {
    expect(getStep(plan(seconds), 'Move the clients back')).toContain(advice)
  })

  test('warns about old data before the nodes are started', () => {
    const text = plan(3600)
    expect(getStep(text, 'Do the maintenance')).toContain(
      'After more than 1 hour, tombstones may be gone. Do not restart',
    )
    expect(text).not.toContain('A longer outage needs a repair')
    expect(getStep(text, 'Move the clients back')).toMatch(/keep its nodes stopped.*is up \(UN\)/s)
  })

  test('does not wipe the only replicas of a keyspace', () => {
    const text = plan(864000, { reports: [3, 0] })
    expect(text).toContain('Do not replace or remove')
    expect(text).not.toMatch(/wipe|empty nodes/i)
  })
})

test('a plan mentions remote datacenters only if there are any', () => {
  const oneDatacenter = buildCluster({ nodes: [3], keyspaces: { shop: [3] } })
  expect(planText(oneDatacenter, 'rolling-restart')).toContain('tolerate 1 node down.')
  expect(planText(twoDatacenters, 'rolling-restart')).toContain('1 node or all remote datacenters down.')
})

test('change-snitch keeps what a cloud snitch needs', () => {
  const state = load(`#- db1/cassandra.yaml
cluster_name: orders
endpoint_snitch: Ec2Snitch
#- foretell.yaml
nodes:
  db1: {datacenter: eu-west, rack: 1a}
`)
  expect(planText(state, 'change-snitch')).toContain('Keep lines such as `dc_suffix`')
})

test('a plan that pauses repairs ends by resuming them', () => {
  const text = planText(twoDatacenters, 'change-factor', '--keyspace shop --dc dc1 --to 2')
  expect(getStep(text, 'Clean up')).toContain('Resume the repairs.')
})

test.each([
  ['internode-encryption', '--to none'],
  ['client-encryption', '--to off'],
])('%s %s restarts nothing if there is nothing to change', (name, options) => {
  expect(tryPlanText(twoDatacenters, name, options)).toEqual({ ok: false, error: expect.stringContaining('already') })
})

test('clients that can move for each step do not fail a change of their port', () => {
  const workloads = ['{keyspace: shop, clients: [dc1, dc2]}']
  const state = buildCluster({ nodes: [3, 3], keyspaces: { shop: [3, 3] }, workloads })
  expect(planText(state, 'change-client-port', '--to 9142')).not.toContain('Not met')
})

test('login says how to keep the clients away from the first node', () => {
  expect(planText(twoDatacenters, 'login')).toContain(
    'reject new connections from other hosts to the client port of node a1',
  )
})

describe('containers', () => {
  const statefulSet = load(`#- cassandra.yml
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  replicas: 4
  template:
    spec:
      containers:
        - name: cassandra
          image: cassandra:4.1.5
          env:
            - {name: CASSANDRA_SEEDS, value: db-0.db}
            - {name: CASSANDRA_DC, value: dc1}
            - {name: CASSANDRA_ENDPOINT_SNITCH, value: GossipingPropertyFileSnitch}
${schema}`)

  test('a StatefulSet is kept from restarting its pods before it is edited', () => {
    const text = planText(statefulSet, 'replace-node', '--node db-0')
    expect(getStep(text, 'from the seed lists')).toMatch(/OnDelete[\s\S]*\n\s+Edit /)
    expect(text).toContain('exec -it db-1 -- nodetool status')
    expect(text).toContain('Deleting a claim usually destroys its disk')
  })

  test('a live pod is not suggested in place of a dead one', () => {
    expect(tryPlanText(statefulSet, 'remove-node', '--node db-1')).toEqual({
      ok: false,
      error: expect.stringContaining('would recreate db-1. To replace node db-1, use'),
    })
  })

  test('a decommissioned pod is removed, not stopped', () => {
    expect(planText(statefulSet, 'decommission', '--node db-3')).not.toContain('Stop Cassandra')
  })

  test('an edit that Compose has not applied comes with a warning', () => {
    const services = [1, 2, 3].map(
      n => `  db${n}:\n    image: cassandra:4.1\n    environment: {CASSANDRA_SEEDS: db1}\n`,
    )
    const text = planText(load(`#- compose.yaml\nservices:\n${services.join('')}`), 'replace-node', '--node db1')
    expect(text).toContain('never run `docker compose up` without a service name')
  })

  const k8ssandra = load(`#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: {name: shop}
spec:
  cassandra:
    serverVersion: 4.1.5
    datacenters:
      - {metadata: {name: dc1}, size: 3}
      - {metadata: {name: dc2}, size: 3}
`)

  test('K8ssandra runs a task in one datacenter after another', () => {
    const text = planText(k8ssandra, 'upgrade', '--to 5.0.4')
    expect(text).toContain('task in datacenter dc2, only after the previous task is complete')
    expect(text).toContain('-c cassandra -- nodetool status')
  })
})
