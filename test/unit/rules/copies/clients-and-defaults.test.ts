/** Datacenters that were left as they were copied, outside cassandra-rackdc.properties. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../../server/src/core/findings/finding.ts'
import { listFixedLines } from '../../../support/plain-hosts.ts'
import { findCopies, testRows, writeCluster } from './locations.ts'

describe('the local datacenter of a client', () => {
  const withClient = (
    folder: string,
    local: string,
    hosts: readonly number[],
  ) => `${writeCluster('r1 / r1 r2', { factors: [1, 2] })}#- ${folder}/application.conf
datastax-java-driver.basic {
  contact-points = [${hosts.map(host => `"10.8.0.${host}:9042"`)}]
  load-balancing-policy.local-datacenter = "${local}"
}
`
  const stale = withClient('faro-app', 'porto', [2, 3])

  testRows([
    [
      'follows its path',
      stale,
      'This client has local-datacenter=porto, but its path and its contact points point to faro',
    ],
    [
      'is asked about without one',
      withClient('app', 'porto', [2, 3]),
      'If the client runs in faro, make that its local datacenter',
    ],
    ['is left alone beside a local contact point', withClient('faro-app', 'porto', [2, 1])],
    ['is left alone if no node has it', withClient('faro-app', 'lisbon', [2, 3])],
  ])

  test('is left alone if the line does not spell the name', () => {
    const escaped = stale.replace('= "porto"', '= "p\\u006frto"')
    expect(findCopies(escaped)).toEqual([])
  })

  test('is replaced within its quotes', () => {
    expect(listFixedLines(listFixes(findCopies(stale)[0]!)[0])).toEqual([
      'faro-app: load-balancing-policy.local-datacenter = "faro"',
    ])
  })
})

describe('the default of PropertyFileSnitch', () => {
  const writeTopology = (...faro: readonly string[]) => {
    const entries = ['10.8.1.1=porto:r1', '10.8.1.2=porto:r1', ...faro, 'default=porto:r1\n'].join('\n')
    return writeCluster('r1 r1 / r1 r1', { addresses: '8.1.1 8.1.2 8.2.1 8.2.2', factors: [2, 2] })
      .replaceAll('Gossiping', '')
      .replace(/rackdc(.*)\n.*\n.*\n/g, `topology$1\n${entries}`)
  }
  const listed = '10.8.2.1=faro:r1'

  test.each([
    ['a spare entry', [listed, '10.8.2.20=faro:r1'], 'The file lists 10.8.2.20, which no node has'],
    ['a neighbor', [listed], 'The file puts 10.8.2.1 in another datacenter'],
    [
      'a neighbor among entries for hosts without files',
      [listed, '10.8.1.7=porto:r1', '10.8.1.8=porto:r1'],
      'The file puts 10.8.2.1 in another datacenter',
    ],
  ])('is reported beside %s', (_, entries, note) => {
    const [first] = findCopies(writeTopology(...entries))
    expect(first).toMatchObject({
      headline: 'Node db4 gets the default location, because 10.8.2.2 is not listed',
      help: expect.stringMatching(new RegExp(`\`10.8.2.2=faro:r1\`.*${note}`)),
    })
  })

  test('is not reported if it is the datacenter of the neighbors', () => {
    expect(findCopies(writeTopology(listed, '10.8.2.2=faro:r1').replaceAll('10.8.1.2=porto:r1\n', ''))).toEqual([])
  })

  test('is not reported if half of the nodes rely on it', () => {
    expect(findCopies(writeTopology('10.8.2.10=faro:r1', '10.8.2.20=faro:r1'))).toEqual([])
  })
})
