/** A rule may keep its errors from being faults by saying that the verdicts have them. Each such claim is shown here. */
import { expect, test } from 'vitest'
import { allRules } from '../../../server/src/core/rules/all-rules.ts'
import { configure, healthy, open, savedOutput, withDriver, withKeyspaces } from './workspaces.ts'

const operated = (cluster: string, datacenter: string) => `
#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: shop }
spec:
  cassandra:
    serverVersion: 4.1.8
    config: { cassandraYaml: { ${cluster} } }
    datacenters:
      - metadata: { name: dc1 }
        size: 3
        config: { cassandraYaml: { ${datacenter} } }
${withKeyspaces()}`

/** Requests fail with the error, and the verdict says so. */
const failing: Record<string, string> = {
  'client/no-local-replicas': `#- cluster: 2x3${withKeyspaces("'dc2': 3")}${withDriver('orders', [9042, 9042])}`,
  'consistency/level-never-met':
    healthy + withKeyspaces("'dc1': 2") + configure('workloads: [{ keyspace: orders, read: THREE, write: THREE }]'),
  'live/nodes-down':
    healthy +
    configure('workloads: [{ keyspace: orders, read: LOCAL_QUORUM, write: LOCAL_QUORUM }]') +
    savedOutput.replace('UN  10.20.1.11', 'DN  10.20.1.11').replace('UN  10.20.1.12', 'DN  10.20.1.12'),
}

/** The node runs with another value than the written one, and the model has the one that it runs with. */
const ignored: Record<string, [written: string, running: string]> = {
  'deploy/override-ignored': [
    operated('hinted_handoff_enabled: true', 'hinted_handoff_enabled: false'),
    operated('hinted_handoff_enabled: true', ''),
  ],
  'deploy/setting-overwritten': [operated('', 'listen_address: 127.0.0.1'), operated('', '')],
}

const expectError = (rule: string, fixture: string) =>
  expect(open(fixture).check.findings).toContainEqual(expect.objectContaining({ rule, severity: 'error' }))

test('every such rule has a case', () => {
  const claiming = allRules.filter(({ affects }) => affects === 'simulated').map(({ id }) => id)
  expect(claiming.toSorted()).toEqual(Object.keys({ ...failing, ...ignored }).toSorted())
})

test.each(Object.entries(failing))('%s fails the verdict and the gate', (rule, fixture) => {
  expectError(rule, fixture)
  const { clusters, gate } = open(fixture).simulate({ lose: [], failOnOutage: true })
  expect(clusters[0]).not.toHaveProperty('faults')
  expect([clusters[0]!.result, gate!.passed]).toEqual(['fails', false])
})

test.each(Object.entries(ignored))('%s is simulated as it runs', (rule, [written, running]) => {
  expectError(rule, written)
  const simulate = (fixture: string) => {
    const { result, timeline, outcomes } = open(fixture).simulate({
      lose: ['shop-dc1-default-sts-0'],
      forSeconds: 3600,
    }).clusters[0]!
    return { result, timeline, outcomes }
  }
  expect(simulate(written)).toEqual(simulate(running))
})
