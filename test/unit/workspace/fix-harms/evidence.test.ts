/** Tests which nodes are blamed where nodes disagree, and that only evidence leads to the advice to empty one. */

import { expect, test } from 'vitest'
import { formatHelp } from '../../../../server/src/core/findings/finding.ts'
import { getFindings } from '../../../support/check.ts'
import { runCommand } from '../../cli/run-command.ts'
import {
  findAdvice,
  formatHosts,
  formatSchema,
  type Host,
  listEmptiedNodes,
  listFindings,
  saveRing,
  toFiles,
} from './harm-fixtures.ts'

const stock = 'Test Cluster'
const withValues = (key: string, seeds: readonly number[], ...values: string[]): string =>
  `#- cassandra: 5.0\n${formatHosts(values.map((value): Host => ({ seeds, settings: { [key]: value } })))}`
const withNames = (seeds: readonly number[], ...names: string[]) => withValues('cluster_name', seeds, ...names)
const withSeeds = (...lists: number[][]) => formatHosts(lists.map(seeds => ({ seeds })))

test.each([
  [
    'the saved name beats three to one',
    withNames([4], 'shop', 'shop', 'shop', 'prod') + saveRing([4], 'prod'),
    'db1 db2 db3',
  ],
  ['three to one beats the only seed', withNames([1], 'shop', 'prod', 'prod', 'prod'), 'db1'],
  ['members without files count', withNames([4], stock, stock, stock, 'prod') + saveRing([4, 5, 6]), 'db1 db2 db3'],
  ['a member beats the only seed', withNames([1], 'shop', 'prod') + saveRing([2, 3]), 'db1'],
  ['the only seed beats two to one', withNames([3], stock, stock, 'prod'), 'db1 db2'],
  ['two to one beats edited tokens', withValues('num_tokens', [1, 2], '4', '16', '16'), 'db1'],
  ['an edited name beats the shipped one', withNames([1, 2], stock, 'prod'), 'db1'],
  ['the seed decides the tokens', withValues('num_tokens', [3], '16', '16', '4'), 'db1 db2'],
  [
    'the seed decides the partitioner',
    withValues('partitioner', [2], 'RandomPartitioner', 'Murmur3Partitioner'),
    'db1',
  ],
  [
    'the schema decides the datacenter',
    formatHosts([{ seeds: [1], datacenter: 'DC1' }, { seeds: [1] }]) + formatSchema(1),
    'db1',
  ],
  ['the saved ring decides between islands', withSeeds([1], [2]) + saveRing([2]), 'db1'],
  ['the larger saved ring is kept', withSeeds([1], [2, 3], [2, 3]) + saveRing([1]) + saveRing([2, 3]), 'db1'],
])('%s', (_, fixture, wrong) => {
  const findings = listFindings(fixture)
  const blaming = findings.filter(({ rule }) => /differs$|islands|nearly-equal|odd-one-out/.test(rule))
  const folders = blaming.flatMap(({ occurrences }) => occurrences).map(({ span }) => span.file.path.split('/')[1])
  expect(folders.join(' ')).toBe(wrong)
  expect(listEmptiedNodes(findings).join(' ')).toBe(wrong)
})

test.each([
  ['two names', withNames([1, 2], 'shop', 'prod')],
  ['an edited name against two shipped ones', withNames([1, 2], 'prod', stock, stock)],
  ['an edited name of the only seed against three shipped ones', withNames([1], 'prod', stock, stock, stock)],
  ['two pairs', withNames([1, 3], 'shop', 'shop', 'prod', 'prod')],
  ['two token counts', withValues('num_tokens', [1, 2], '4', '8')],
  ['two spellings of a rack', formatHosts(['rack1', 'Rack1', 'rack2'].map(rack => ({ seeds: [1, 2], rack })))],
  ['two islands', withSeeds([1, 2], [1, 2], [3, 4], [3, 4])],
  ['two saved rings', withSeeds([1, 2], [1, 2], [3, 4], [3, 4]) + saveRing([1, 2]) + saveRing([3, 4])],
  ['output from the smaller island', withSeeds([1], [2, 3], [2, 3]) + saveRing([1])],
  ['a running seed against three new nodes', withNames([4], stock, stock, stock, 'prod') + saveRing([4])],
])('nobody is emptied for %s', (_, fixture) => {
  const findings = listFindings(fixture)
  expect(listEmptiedNodes(findings)).toEqual([])
  expect(findings.map(finding => formatHelp(finding)).join()).toContain('keep the data of all nodes')
})

test('a value that Cassandra rejects does not win', () => {
  const findings = listFindings(
    withValues('partitioner', [1], 'Murmur3Partitoner', 'Murmur3Partitoner', 'Murmur3Partitioner'),
  )
  expect(listEmptiedNodes(findings)).toEqual([])
  expect(findings.filter(({ severity, span }) => severity === 'error' && span.file.path.includes('db3'))).toEqual([])
})

test('a member of the ring is not emptied for a name in its file', () => {
  const fixture = withNames([1, 2], 'prod', 'prod', 'prdo') + saveRing([1, 2, 3])
  expect(findAdvice('identity/cluster-name-differs', fixture).help).toMatch(/keep its data .* shows it in the ring$/)
})

test('explain empties no node on a tie', async () => {
  const files = toFiles(withNames([1, 2], 'shop', 'prod'))
  const { output } = await runCommand(['explain', 'ClusterName mismatch from /10.20.1.12:7000 prod!=shop'], files)
  expect(output).toContain('identity/cluster-name-differs')
  expect(output).not.toMatch(/empty\s+its/)
})

test.each([
  ['cluster name', withNames([1, 2], 'prod', 'prod', stock)],
  ['ring', withSeeds([1, 2], [1, 2], [3])],
])('the verdict and the gate count on a node with another %s only if saved output lists it', async (_, hosts) => {
  const runGate = async (saved: string) =>
    (
      await runCommand(
        ['simulate', '--lose', 'db1', '--all-up', '--fail-on-outage'],
        toFiles(hosts + formatSchema(3) + saved),
      )
    ).output
  expect(await runGate('')).toMatch(/Outage check failed.*db3 may be outside the ring.*UNKNOWN/s)
  expect(
    await runGate(
      saveRing([1, 2, 3])
        .replace(/^Note: .*/m, '')
        .replace('Owns', 'Owns (effective)')
        .replaceAll('?', '100.0%'),
    ),
  ).toContain('Outage check passed')
})

test('the help of merged findings has a condition if only a later node needs one', () => {
  const hosts = formatHosts(['r1', 'r1', 'r1', 'R1', 'R1'].map(rack => ({ seeds: [1, 2], rack })))
  const findings = getFindings('topology/names-nearly-equal', hosts + saveRing([1, 2, 3, 4]))
  expect(findings.map(({ help }) => help).join()).toContain('only if db5 last ran with r1')
})
