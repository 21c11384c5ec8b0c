/** Tests the conditions of fixes that change what a node stores or which ring it joins, and what withdraws them. */

import { describe, expect, test } from 'vitest'
import { formatHelp, listFixes } from '../../../../server/src/core/findings/finding.ts'
import { getFindings } from '../../../support/check.ts'
import { formatDescribeCluster, type RunningNode } from '../../../support/saved-outputs.ts'
import { runCommand } from '../../cli/run-command.ts'
import {
  findAdvice,
  formatSchema,
  formatSeeds,
  listFindings,
  runningNodes,
  saveStatus,
  toFiles,
} from './harm-fixtures.ts'

const cluster = `#- cluster: 1x4\n${formatSchema(3)}`
const locate = (node: string, datacenter: string) =>
  `#- dc1/${node}/cassandra-rackdc.properties\ndc=${datacenter}\nrack=r${node.at(-1)}\n`
const rename = (name: string) => `#- dc1/db4/cassandra.yaml (patch)\ncluster_name: ${name}\n`
const [first, second, third, fourth] = runningNodes as [RunningNode, RunningNode, RunningNode, RunningNode]
const withoutFourth = saveStatus('status.txt', [first, second, third])

describe('a misspelled datacenter', () => {
  const rule = 'topology/names-nearly-equal'
  const typo = cluster + locate('db4', 'DC1')

  test('has a condition that an operator can check, and a way out only for a node that stored it', () => {
    const { help, titles, isSafe } = findAdvice(rule, typo)
    expect(titles).toEqual(['Replace with dc1 (only if db4 last ran with dc1, or its data directory is empty)'])
    expect(help).toMatch(
      /empty\. If db4 has stored DC1, \(1\) remove it from the ring if it has joined .* empty its data/,
    )
    expect(isSafe).toBe(false)
  })

  test('needs only the fix if saved output shows the node with the right name', () => {
    const findings = listFindings(typo + saveStatus('status.txt', runningNodes))
    const titles = findings.flatMap(finding => listFixes(finding).map(({ title }) => title))
    expect(titles).toContain('Set datacenter to dc1')
    expect([...titles, ...findings.map(finding => formatHelp(finding))].join()).not.toMatch(/last ran|empty its/)
  })

  test('has no fix if saved output shows the node with the wrong name', () => {
    const saved = saveStatus('status.txt', runningNodes.with(3, { ...fourth, datacenter: 'DC1' }))
    const { help, titles } = findAdvice(rule, typo + saved)
    expect(titles).toEqual([])
    expect(help).toMatch(/^Saved output shows that db4 has stored DC1, so .*remove it from the ring/)
  })

  test('does not let a seed rejoin as its own seed', () => {
    expect(findAdvice(rule, cluster + locate('db1', 'DC1')).help).toContain('take it out of its own seed list')
  })

  test('never empties the only copy', () => {
    const schema =
      "#- logs.cql\nCREATE KEYSPACE logs WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};\n"
    const { help } = findAdvice(rule, typo + schema)
    expect(help).toContain('part of keyspace logs may have no other copy')
    expect(help).not.toContain('empty its')
  })

  test('in a shared variable names every node that gets it', () => {
    const formatService = (name: string, datacenter: string) =>
      `  ${name}:\n    image: cassandra:5.0\n    environment:\n      CASSANDRA_SEEDS: a,b\n      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch\n      CASSANDRA_DC: ${datacenter}\n`
    const services = Object.entries({ a: 'oslo', b: 'oslo', c: 'oslo', d: '&site Oslo', e: '*site' })
    const compose = `#- compose.yaml\nservices:\n${services.map(entry => formatService(...entry)).join('')}`
    expect(findAdvice(rule, compose).titles).toEqual([
      'Replace with oslo (only if d and e last ran with oslo, or their data directories are empty)',
    ])
  })
})

describe('a wrong cluster name', () => {
  const rule = 'identity/cluster-name-differs'

  test('may have been stored by a start that failed', () => {
    const { help, titles } = findAdvice(rule, cluster + rename('prdo') + withoutFourth)
    expect(titles).toEqual([
      'Set cluster_name to prod (only if db4 last ran with prod, or its data directory is empty)',
    ])
    expect(help).toMatch(/If db4 has stored prdo, \(1\) go on only if .* back up .* empty its data/)
  })

  test('has no fix if saved output shows the node in a ring of its own', () => {
    const own = `#- db4.txt\n${formatDescribeCluster([fourth], {}, 'prdo')}${saveStatus('', [fourth]).slice(4)}`
    const findings = listFindings(cluster + rename('prdo') + withoutFourth + own)
    expect(findings.flatMap(finding => listFixes(finding)).filter(({ title }) => title.includes('to prod'))).toEqual([])
  })
})

describe('a node that is its own only seed', () => {
  const rule = 'seeds/islands'
  const island = cluster + formatSeeds('db4', '10.20.1.14')

  test('gets the seeds of the others, and does not stay a seed', () => {
    const { help, titles } = findAdvice(rule, island)
    expect(titles).toEqual([
      'Use 10.20.1.11 and 10.20.1.12 as seeds on db4 (only if db4 last ran in the ring of db1, or its data directory is empty)',
    ])
    expect(help).toMatch(/If db4 has formed a ring of its own, \(1\) go on only if .* back up .* empty its data/)
  })

  test.each([
    ['both rings', withoutFourth + saveStatus('db4-status.txt', [fourth])],
    ['its own ring', saveStatus('status.txt', [fourth])],
  ])('has no fix if saved output shows %s', (_, saved) => {
    const { help, titles } = findAdvice(rule, island + saved)
    expect(titles).toEqual([])
    expect(help).toMatch(/^Saved output shows that db4 has formed a ring of its own, so /)
  })

  test('needs only the fix if saved output shows it in the ring', () => {
    expect(findAdvice(rule, island + saveStatus('status.txt', runningNodes))).toMatchObject({
      help: 'Use the seed list of node db1 on all nodes',
      titles: ['Use 10.20.1.11 and 10.20.1.12 as seeds on db4'],
    })
  })
})

test.each([
  ['topology/names-nearly-equal', locate('db4', 'DC1'), 'Replace the name with dc1'],
  ['seeds/islands', formatSeeds('db4', '10.20.1.14'), 'Use the seed list of node db1 on all nodes'],
])('in a diff, the base shows that the node is right, and %s needs only its fix', (rule, edit, help) => {
  expect(getFindings(rule, `${cluster}#- edit\n${edit}`).map(finding => finding.help)).toEqual([help])
})

describe('a new seed', () => {
  const single = cluster + formatSeeds('*', '10.20.1.11')

  test('must have joined', () => {
    expect(findAdvice('seeds/too-few', single).titles).toEqual([
      'Add 10.20.1.12 to every seed list (only if db2 has joined the ring, or the cluster is new)',
    ])
  })

  test.each([
    ['outside the ring', [first, third, fourth]],
    ['still joining', runningNodes.with(1, { ...second, state: 'UJ' })],
  ])('is not a node that saved output shows %s', (_, nodes) => {
    expect(findAdvice('seeds/too-few', single + saveStatus('status.txt', nodes)).titles).toEqual([
      'Add 10.20.1.13 to every seed list',
    ])
  })

  test('is not copied into the list of a node that has not joined', () => {
    const listed = cluster + formatSeeds('*', '10.20.1.11,10.20.1.14') + formatSeeds('db4', '10.20.1.11')
    const { help, titles } = findAdvice('seeds/lists-differ', listed + withoutFourth)
    expect(titles).toEqual([])
    expect(help).toMatch(/^Let db4 join the ring first/)
  })
})

describe('explain, for a start that was refused', () => {
  const explain = async (message: string, fixture: string) =>
    (await runCommand(['explain', message], toFiles(fixture))).output.replace(/\s+/g, ' ')
  const formatError = (stored: string, configured: string) =>
    `Saved cluster name ${stored} != configured name ${configured}`

  test('says how to start over if the other nodes show that the stored value is the typo', async () => {
    const output = await explain(formatError('prdo', 'prod'), cluster)
    expect(output).toMatch(/The node has stored prdo, so .*empty its data/)
    expect(output).not.toContain('Set the saved name again')
  })

  test('removes a node that joined a misspelled datacenter from the ring', async () => {
    const message = "Cannot start node if snitch's data center (dc1) differs from previous data center (DC1)."
    const saved = saveStatus('status.txt', runningNodes.with(3, { ...fourth, datacenter: 'DC1', state: 'DN' }))
    expect(await explain(message, cluster + saved)).toMatch(/has stored DC1, so .*nodetool removenode.*empty its data/)
  })

  test.each([
    ['the file has the typo', formatError('prod', 'prdo'), cluster + rename('prdo')],
    ['all files were given another name', formatError('shop', 'prod'), cluster],
    ['there is no other node', formatError('prdo', 'prod'), '#- cluster: 1x1'],
  ])('leads with the stored value if %s', async (_, message, fixture) => {
    const output = await explain(message, fixture)
    expect(output).toContain('Set the saved name again')
    expect(output).not.toContain('empty')
  })
})
