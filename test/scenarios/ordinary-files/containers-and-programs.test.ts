/** Habits of Compose files and of programs that create their keyspace. */
import { expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'
import { printOnFixture } from '../../support/run-fixture.ts'

const writeCompose = (image: string, listVolumes: (name: string) => string, volumes: string) => `#- compose.yaml
services:
${['ant', 'bee', 'cat']
  .map(
    name => `  ${name}:
    image: ${image}
    environment: { CASSANDRA_SEEDS: ant }
    volumes: [${listVolumes(name)}]
`,
  )
  .join('')}volumes: { ${volumes} }
`
const ownVolumes = 'ant: {}, bee: {}, cat: {}'

test('a warning about the image leaves the advice on replication', async () => {
  const files = `${writeCompose('bitnami/cassandra:4.1', name => `${name}:/bitnami`, ownVolumes)}#- schema.cql
CREATE KEYSPACE nest WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 1};
`
  expect(getFindings('deploy/image-moved', files)).not.toEqual([])

  const answer = await printOnFixture('resilience', files)
  expect(answer).toMatch(/replication factor|RF 3/)
  expect(answer).not.toContain('First fix')
})

test.each([
  ['its own volume at the path of another product', (name: string) => `${name}:/var/lib/scylla`, ownVolumes, true],
  ['its own volume for logs', (name: string) => `${name}:/var/log/cassandra`, ownVolumes, false],
  ['a volume that all nodes share', () => 'shared:/opt/agents', 'shared: {}', false],
])('a node with %s', (_, listVolumes, volumes, isReported) => {
  const findings = getFindings('deploy/data-not-persistent', writeCompose('cassandra:4.1', listVolumes, volumes))
  expect(findings.length > 0).toBe(isReported)
})

test.each([
  [`"CREATE KEYSPACE nest WITH replication = {'class': 'NetworkTopologyStrategy', '%s': 3, '%s': 3}" % (a, b)`, 0],
  [
    `"CREATE KEYSPACE nest WITH replication = {{'class': 'NetworkTopologyStrategy', '{}': 3, '{}': 3}}".format(a, b)`,
    0,
  ],
  [`f"CREATE KEYSPACE nest WITH replication = {{'class': 'NetworkTopologyStrategy', '{a.dc}': 3, '{b.dc}': 3}}"`, 0],
  [
    `"CREATE KEYSPACE nest WITH replication = {'class': 'NetworkTopologyStrategy', 'dc-%s': 3, 'dc-%s': 3}" % (a, b)`,
    0,
  ],
  [`"CREATE KEYSPACE nest WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 3, 'east': 3}"`, 1],
])('only written names are a duplicate: %s', (statement, count) => {
  const files = `#- setup.py\nfrom cassandra.cluster import Cluster\nCluster().connect().execute(${statement})\n`
  expect(getFindings('replication/statement-refused', files)).toHaveLength(count)
})
