/** A cluster name that someone chose outranks the shipped one, unless the cluster runs with that. */

import { expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'
import { saveStatus, writeHost } from '../../support/plain-hosts.ts'

const shipped = "'Test Cluster'"
const writeNames = (...names: readonly string[]): string =>
  names
    .map((name, index) =>
      writeHost(`db${index + 1}`, index + 1, { place: `porto ${'abcd'[index]}` }).replace('Harbor', name),
    )
    .join('')

const still = (node: string, chosen: string) =>
  `Node ${node} still has cluster_name "Test Cluster", but node ${chosen} has "Harbor"`
const differs = (node: string, own: string, usual: string) =>
  `Node ${node} has cluster_name "${own}", but the other nodes have "${usual}"`

test.each<[string, string, readonly string[], boolean]>([
  [
    'most nodes have the shipped name',
    writeNames(shipped, shipped, 'Harbor'),
    [still('db1', 'db3'), still('db2', 'db3')],
    true,
  ],
  [
    'the only seed has the chosen name',
    writeNames('Harbor', shipped, shipped),
    [still('db2', 'db1'), still('db3', 'db1')],
    false,
  ],
  [
    'three to one outweigh the only seed',
    writeNames('Harbor', shipped, shipped, shipped),
    ['db2', 'db3', 'db4'].map(node => still(node, 'db1')),
    true,
  ],
  [
    'half of the nodes have the shipped name',
    writeNames(shipped, 'Harbor'),
    [differs('db1', 'Test Cluster', 'Harbor')],
    false,
  ],
  [
    'the ring has the shipped name',
    writeNames(shipped, shipped, 'Harbor') + saveStatus('UN', 'UN'),
    [differs('db3', 'Harbor', 'Test Cluster')],
    false,
  ],
  [
    'the ring has some nodes with the shipped name',
    writeNames(shipped, shipped, shipped, 'Harbor') + saveStatus('UN', 'UN'),
    [differs('db4', 'Harbor', 'Test Cluster')],
    false,
  ],
  [
    'both names were chosen',
    writeNames('Harbor', 'Pier', 'Pier'),
    [differs('db2', 'Pier', 'Harbor'), differs('db3', 'Pier', 'Harbor')],
    false,
  ],
])('%s', (_, text, headlines, mayBeRunning) => {
  const findings = getFindings('identity/cluster-name-differs', text)
  expect(findings.map(({ headline }) => headline)).toEqual(headlines)
  expect(findings[0]!.help.includes('If the cluster already runs as Test Cluster')).toBe(mayBeRunning)
})
