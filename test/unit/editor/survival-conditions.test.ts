/** Tests that the lens and the sidebar keep the conditions of what they claim. */

import { expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { createKeyspaceLenses } from '../../../server/src/core/editor/keyspace-lenses.ts'
import { buildClusterTree } from '../../../server/src/lsp/commands/cluster-tree-handler.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

function open(shape: string, factors: string, files: string) {
  const schema = `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};`
  return buildSnapshot(parseFixture(`#- cluster: ${shape}\n#- schema.cql\n${schema}\n${files}`))
}

test('a failover of the driver needs an application that survives', () => {
  const createClient = (datacenter: string) => `#- ${datacenter}-app/src/main/resources/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.1.11:9042", "10.20.2.11:9042"]
  basic.session-keyspace = shop
  basic.request.consistency = TWO
  basic.load-balancing-policy.local-datacenter = ${datacenter}
  advanced.load-balancing-policy.dc-failover.max-nodes-per-remote-dc = 3
}
`
  const snapshot = open('2x3', "'dc1': 3, 'dc2': 3", createClient('dc1') + createClient('dc2'))
  const { children } = runToCompletion(buildClusterTree(snapshot, () => undefined)).clusters[0]!

  expect(createKeyspaceLenses(snapshot, 'schema.cql', undefined)[0]!.title).toContain(
    'or a lost datacenter, if the app survives',
  )
  expect(children[0]!.name).toBe('Tolerates any single failure, if the app survives')
  expect(children.find(({ kind }) => kind === 'keyspace')!.detail).toBe('tolerates 1 failure, if the app survives')
})

test('the lens of an edit keeps the failover that its number needs', () => {
  const workload = `#- foretell.yaml
workloads: [{ keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1], failover: [dc2], failoverWhen: unavailable }]
`
  const [before, after] = ['', workload].map((files, index) => open('2x3', `'dc1': 2, 'dc2': ${2 + index}`, files))
  expect(createKeyspaceLenses(after!, 'schema.cql', before)[0]!.title).toMatch(/→ \d \(with a failover\)$/)
})
