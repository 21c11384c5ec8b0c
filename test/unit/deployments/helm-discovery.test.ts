/** Which files count as Helm values or their overlays, and which are listed as not analyzed. */
import { describe, expect, test } from 'vitest'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const listNodes = (fixture: string) => buildSnapshot(parseFixture(fixture)).nodes

describe('values that no file assigns to a chart', () => {
  const inFolder = '#- cassandra/values.yaml\nreplicaCount: 2\ncluster:\n  seedCount: 2\n'
  const listGaps = (fixture: string) =>
    buildSnapshot(parseFixture(fixture)).coverage.notAnalyzed.map(({ file }) => file)

  test.each([
    '#- values.yaml\nreplicaCount: 3\ncluster: { name: orders, datacenter: east }\n',
    '#- values/cassandra.yaml\nreplicaCount: 3\njvm: { maxHeapSize: 1G }\n',
    '#- prod.yaml\ncassandra:\n  datacenters: [{ name: east, size: 3 }]\nstargate: { enabled: false }\n',
    `${inFolder}#- cassandra/envs/prod/values.yaml\nreplicaCount: 3\n`,
  ])('are read: %s', fixture => {
    expect(listNodes(fixture)).toHaveLength(3)
  })

  test.each([
    ['cassandra/values-eu.yaml', `${inFolder}#- cassandra/values-eu.yaml\nreplicaCount: 6\n`],
    ['cassandra/values.yaml', '#- cassandra/values.yaml\nreplicaCount: 3\n'],
    ['prod.yaml', '#- prod.yaml\ncassandra:\n  persistence: { enabled: false }\n'],
    ['values.yaml', '#- values.yaml\nimage: { repo: cassandra }\nconfig:\n  seed_size: 2\n'],
  ])('are listed as not analyzed: %s', (path, fixture) => {
    expect(listGaps(fixture)).toEqual([path])
  })

  test('are ignored if they belong to another program', () => {
    const others = `#- redis/values.yaml
replicaCount: 3
#- web/values.yaml
replicaCount: 2
ingress: { enabled: true }
cluster: { datacenter: east }
cassandra:
  host: db
`
    expect(listGaps(inFolder + others)).toEqual([])
    expect(listNodes(inFolder + others)).toHaveLength(2)
  })
})

test('the environment folder of a chart has overlays', () => {
  const fixture = `#- Chart.yaml
name: shop
dependencies: [{ name: cassandra, alias: db, repository: 'https://charts.bitnami.com/bitnami' }]
#- env/prod.yaml
db: { replicaCount: 4 }
`
  expect(listNodes(fixture)).toHaveLength(4)
})
