/** A mark on a datacenter means the same as a mark on each of its nodes. */
import { describe, expect, test } from 'vitest'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

const seedProvider = (seeds: string) =>
  `seed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "${seeds}"\n`
const oldSeeds = `#- */*/cassandra.yaml (patch)\n${seedProvider('10.20.1.11,10.20.1.12')}`
const schema =
  "#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n"

const listFindings = (files: string, marks: string) =>
  buildSnapshot(parseFixture(`#- cluster: 2x3\n${files}${schema}#- foretell.yaml\n${marks}\n`)).findings.map(
    ({ severity, id }) => `${severity} ${id}`,
  )
const markNodes = (names: string, state: string) =>
  `nodes: { ${names.split(' ').map(name => `${name}: { state: ${state} }`)} }`

describe.each(['new', 'joining'])('state: %s', state => {
  test.each([
    ['only old seeds', oldSeeds],
    ['a seed list of its own', `${oldSeeds}#- dc2/*/cassandra.yaml (patch)\n${seedProvider('10.20.1.11')}`],
    ['no bootstrap', `${oldSeeds}#- dc2/*/cassandra.yaml (patch)\nauto_bootstrap: false\n`],
    ['two racks', `${oldSeeds}#- dc2/db6/cassandra-rackdc.properties\ndc=dc2\nrack=r1\n`],
  ])('gives the same findings on a datacenter with %s as on its nodes', (_, files) => {
    const ofDatacenter = listFindings(files, `datacenters: { dc2: { state: ${state} } }`)
    expect(listFindings(files, markNodes('db4 db5 db6', state))).toEqual(ofDatacenter)
    expect(ofDatacenter.join()).not.toMatch(/datacenter-without-seed|datacenter-left-out|lists-differ/)
  })

  test('on the whole cluster leaves each datacenter in need of a seed', () => {
    const ofDatacenters = listFindings(oldSeeds, `datacenters: { dc1: { state: ${state} }, dc2: { state: ${state} } }`)
    expect(listFindings(oldSeeds, markNodes('db1 db2 db3 db4 db5 db6', state))).toEqual(ofDatacenters)
    expect(ofDatacenters.join()).toContain('seeds/datacenter-without-seed')
  })
})
