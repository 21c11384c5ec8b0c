/** What seeds and numbered files show about the hosts of a cluster. */

import { describe, expect, test } from 'vitest'
import { parseFixture } from '../../../support/fixture.ts'
import { runCommand } from '../../cli/run-command.ts'
import { analyzeGrouping, createNodeFixture } from './grouping-fixtures.ts'

const seeds = '10.3.1.1,10.3.1.2,10.3.2.1,10.3.2.2'
const schema = `#- schema.cql
CREATE KEYSPACE fair WITH replication = {'class': 'NetworkTopologyStrategy', 'oslo': 3, 'bergen': 3};
`
const six = [0, 1, 2, 3, 4, 5]

function createHost(index: number, list = seeds): string {
  const [datacenter, address] = index < 3 ? ['oslo', `10.3.1.${index + 1}`] : ['bergen', `10.3.2.${index - 2}`]
  const rackdc = `#- db${index}/cassandra-rackdc.properties\ndc=${datacenter}\nrack=r${index % 3}\n`
  return createNodeFixture(`db${index}/cassandra.yaml`, address, list) + rackdc
}

const listSeedFindings = (...texts: readonly string[]): readonly string[] =>
  analyzeGrouping(...texts).findings.flatMap(({ rule, severity, headline }) =>
    rule === 'seeds/seed-is-no-node' ? `${severity} ${headline.match(/10[\d.]+/g)}` : [],
  )

const run = (command: string, ...texts: readonly string[]) =>
  runCommand(
    command.split(' '),
    parseFixture(texts.join('')).files.map(({ path, text }) => [path, text]),
  )

describe('a seed without files', () => {
  test('is no mistake in a part of a healthy cluster, unless it is the only sign of further hosts', () => {
    for (let subset = 1; subset < 64; subset += 2) {
      const present = six.filter(index => subset & (1 << index))
      const hosts = present.map(index => createHost(index))
      const missing = seeds.split(',').filter((_, index) => !present.includes([0, 1, 3, 4][index]!))
      expect(listSeedFindings(schema, ...hosts)).toEqual(missing.length === 1 ? [`warning ${missing}`] : [])
    }
  })

  test('is an info if nothing else suggests more hosts', () => {
    expect(listSeedFindings(createHost(0), createHost(1))).toEqual(['info 10.3.2.1,10.3.2.2'])
  })

  test('is a typo if the neighbor has a similar address in its place', () => {
    const mistyped = createHost(1, seeds.replace('10.3.1.1', '10.3.1.11'))
    expect(listSeedFindings(schema, createHost(0), mistyped)).toEqual(['warning 10.3.1.11'])
  })

  test('is a mistake as the only one of a whole cluster, and adds no assumed nodes', async () => {
    const files = [schema, ...six.map(index => createHost(index, `${seeds},10.3.2.77`))]
    expect(listSeedFindings(...files)).toEqual(['warning 10.3.2.77'])
    expect((await run('simulate --lose db1', ...files)).output).toContain('10.3.2.77')
    expect((await run('simulate --lose db1 --format json', ...files)).output).not.toMatch(/"assumedNodes":\s*true/)
  })

  test.each(['10.3.2.77', '10.3.2.77,10.3.2.78'])('keeps the gate from passing, which names it: %s', async added => {
    const files = [schema, ...six.map(index => createHost(index, `${seeds},${added}`))]
    const { status, output } = await run('simulate --lose db1 --all-up --fail-on-outage', ...files)
    expect(status).not.toBe(0)
    expect(output).toContain('10.3.2.77')
  })
})

describe('a host that saved output does not list', () => {
  const ring = `#- prod/ring.txt
Datacenter: oslo
--  Address   Load    Tokens  Owns (effective)  Host ID  Rack
UN  10.3.1.1  12 GiB  16      100.0%            ...      r1
UN  10.3.1.2  12 GiB  16      100.0%            ...      r2

Cluster Information:
\tName: shop
\tPartitioner: org.apache.cassandra.dht.Murmur3Partitioner
\tSchema versions:
\t\t2207c2a9-f598-3971-986b-2926e09e239d: [10.3.1.1, 10.3.1.2]
`

  test.each([
    ['new', '10.3.1.1,10.3.1.2', 'shop', 1, false],
    ['new', '10.3.1.1,10.3.1.9', 'Test Cluster', 1, true],
    ['new', '10.3.7.1', 'shop', 2, false],
    ['staging', '10.3.1.1', 'trial', 2, false],
  ])('in %s with the seeds %s and the name %s', (folder, list, name, clusters, isReported) => {
    const { sizes, rules } = analyzeGrouping(
      ring,
      createNodeFixture(`${folder}/cassandra.yaml`, '10.3.1.9', list, name),
    )
    expect(sizes).toHaveLength(clusters)
    expect(rules.includes('identity/cluster-name-differs')).toBe(isReported)
  })
})

test.each([
  ['a blank address', ['-n1', '-n2', '-n3'], '', 3],
  [
    'a Dockerfile that copies one',
    ['-n1', '-n2', '-n3'],
    '#- Dockerfile\nFROM cassandra:4.1\nCOPY cassandra-n1.yaml /etc/cassandra/cassandra.yaml\n',
    3,
  ],
  ['a first file without a number', ['', '2', '3'], '', 3],
  ['a base beside them', ['', '1', '2'], '', 2],
])('numbered files with %s', (_, suffixes, more, size) => {
  const files = suffixes.map((suffix, index) =>
    createNodeFixture(`cassandra${suffix}.yaml`, index === 0 ? '' : `10.3.1.${index}`, '10.3.1.1'),
  )
  expect(analyzeGrouping(...files, more).sizes).toEqual([size])
})
