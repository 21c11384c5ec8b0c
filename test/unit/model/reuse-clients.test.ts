/** Tests that an edit of one application leaves the cluster of another as it was, and changes its own. */

import { expect, test } from 'vitest'
import { knownValue } from '../../../server/src/core/source/fact.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { parseFixture } from '../../support/fixture.ts'

const createConfig = (folder: string, level: string) => ({
  path: `${folder}/application.conf`,
  text: `datastax-java-driver.basic {
  contact-points = ["10.20.1.11:9042"]
  load-balancing-policy.local-datacenter = dc1
  request.consistency = ${level}
}
`,
})

test('only the client of an edited file is new, and an unrelated edit keeps the cluster', () => {
  const workspace = createWorkspace()
  const configs = [createConfig('cart', 'QUORUM'), createConfig('shop', 'QUORUM')]
  const createScript = (text: string) => ({ path: 'deploy.sh', text: `# Restarts Cassandra\n${text}\n` })
  workspace.apply({ set: [...parseFixture('#- cluster: 1x3\n').files, ...configs, createScript('nodetool drain')] })
  const first = workspace.snapshot()
  workspace.apply({ set: [createScript('nodetool flush')] })
  expect(workspace.snapshot().clusters[0]).toBe(first.clusters[0])
  workspace.apply({ set: [createConfig('shop', 'ONE')] })
  const { clients, clusters } = workspace.snapshot()
  expect(clients.map((client, index) => client === first.clients[index])).toEqual([true, false])
  expect(clients[1]!.profiles[0].consistency).toMatchObject({ value: 'ONE' })
  expect(clusters[0]).not.toBe(first.clusters[0])
})

test('a client follows the files that its application imports, also one that is added later', () => {
  const workspace = createWorkspace()
  const folder = 'cart/src/main/resources'
  const main = {
    path: `${folder}/application.properties`,
    text: 'spring.config.import=optional:classpath:db/levels.properties\nspring.cassandra.contact-points=10.20.1.11\n',
  }
  const readLevel = (level?: string) => {
    const text = `spring.cassandra.request.consistency=${level}\n`
    if (level) workspace.apply({ set: [{ path: `${folder}/db/levels.properties`, text }] })
    return knownValue(workspace.snapshot().clients[0]!.profiles[0].consistency)
  }
  workspace.apply({ set: [...parseFixture('#- cluster: 1x3\n').files, main] })
  expect(readLevel()).not.toBe('QUORUM')
  expect([readLevel('QUORUM'), readLevel('ALL')]).toEqual(['QUORUM', 'ALL'])
})
