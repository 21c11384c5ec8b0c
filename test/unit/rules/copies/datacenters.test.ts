/** When a datacenter is reported as copied, when a help only asks about it, and when it is left alone. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../../server/src/core/findings/finding.ts'
import { listFixedLines } from '../../../support/plain-hosts.ts'
import { askDc, askRack, findCopies, type Layout, testRows, writeCluster } from './locations.ts'

describe('a datacenter', () => {
  const oneTooMany = (layout?: Layout) => writeCluster('r1 r2 r3 r3 / r1 r2', layout)
  const moved = (node: string, evidence: string) => `Node ${node} has dc=porto, but its ${evidence} points to faro`
  const twoSubnets = '8.1.1 8.1.2 8.1.3 8.2.1 8.2.2 8.2.3'

  testRows([
    ['follows an abbreviation', oneTooMany({ names: 'por1 por2 por3 far3 far1 far2' }), moved('far3', 'path')],
    [
      'follows the longest name in a path',
      oneTooMany({ names: 'west/a west/b west/c west-2/f west-2/d west-2/e', datacenters: ['west', 'west-2'] }),
      'Node f has dc=west, but its path points to west-2',
    ],
    [
      'ignores a folder that all hosts are in',
      oneTooMany({ names: 'porto/por1 porto/por2 porto/por3 porto/far3 porto/far1 porto/far2' }),
      moved('far3', 'path'),
    ],
    ['ignores two letters', oneTooMany({ names: 'por1 por2 por3 fa3 far1 far2' }), askDc],
    ['ignores a path with two names', oneTooMany({ names: 'por1 por2 por3 far-por3 far1 far2' }), askDc],
    ['ignores a convention that its own hosts lack', oneTooMany({ names: 'a1 b2 c3 far3 far1 far2' }), askDc],
    [
      'makes repeated racks doubtful too',
      writeCluster('r1 r1 r2 r1 / r1 r2', { names: 'por1 por2 por3 far3 far1 far2' }),
      moved('far3', 'path'),
      askRack('far3 or por2'),
    ],
    ['follows the folders', oneTooMany({ names: 'up/a up/b up/c down/f down/d down/e' }), moved('f', 'folder')],
    ['follows the names', oneTooMany({ names: 'oak1 oak2 oak3 elm3 elm1 elm2' }), moved('elm3', 'name')],
    ['follows the subnets', oneTooMany({ addresses: '8.1.1 8.1.2 8.1.3 8.2.3 8.2.1 8.2.2' }), moved('db4', 'address')],
    ['follows wider blocks', oneTooMany({ addresses: '8.1.1 8.2.1 8.3.1 9.3.1 9.1.1 9.2.1' }), moved('db4', 'address')],
    ['ignores blocks that both mix', oneTooMany({ addresses: '8.1.1 8.1.2 8.1.3 8.2.3 8.1.4 8.2.2' }), askDc],
    ['ignores more blocks than datacenters', oneTooMany({ addresses: '8.1.1 8.1.2 8.3.3 8.2.3 8.2.1 8.2.2' }), askDc],
    ['is not asked about if the blocks confirm it', oneTooMany({ addresses: '8.1.1 8.1.2 8.1.3 8.1.4 8.2.1 8.2.2' })],
    ['is not asked about if the names confirm it', oneTooMany({ names: 'por1 por2 por3 por4 a1 b2' })],
    ['keeps a host that it needs', writeCluster('r1 r2 r3 / r1 r2', { addresses: '8.1.1 8.1.2 8.2.3 8.2.1 8.2.2' })],
    ['is not asked for more hosts than it can spare', writeCluster('r1 r2 r3 r1 / r1')],
    ['is asked for two hosts', writeCluster('r1 r2 r3 r2 r3 / r1'), askDc],
    [
      'loses a whole site with the same racks',
      writeCluster('r1 r2 r3 r1 r2 r3', { addresses: twoSubnets }),
      ...['db4', 'db5', 'db6'].map(node => moved(node, 'address')),
    ],
    [
      'loses a site that shares only some racks',
      writeCluster('r1 r2 r3 r1 r4 r5', { addresses: twoSubnets }),
      ...['db4', 'db5', 'db6'].map(node => moved(node, 'address')),
    ],
    ['may have a subnet for each rack', writeCluster('r1 r1 r1 r2 r2 r2', { addresses: twoSubnets }), askDc],
    [
      'may have one host in another subnet',
      writeCluster('r1 r2 r3 r1', { addresses: '8.1.1 8.1.2 8.1.3 8.2.1', factors: [3, 1] }),
      askDc,
    ],
    [
      'loses no site if two datacenters lack one',
      writeCluster('r1 r2 r1 r2', { addresses: '8.1.1 8.1.2 8.2.1 8.2.2', factors: [2, 2, 2] }),
    ],
  ])

  test('and a rack get one fix, which is for a node without data', () => {
    const [copy, ...others] = findCopies(
      writeCluster('r1 r2 r3 r1 / r1 r3', { names: 'por1 por2 por3 far2 far1 far3' }),
    )
    expect(others).toEqual([])
    expect(copy).toMatchObject({
      help: expect.stringMatching(
        /^Set dc to faro and rack to r2\. Make that change only if far2 last ran with faro and r2/,
      ),
      related: [{ message: 'rack was probably copied too' }],
      changesStored: [
        { property: 'datacenter', value: 'faro' },
        { property: 'rack', value: 'r2' },
      ],
    })
    expect(listFixedLines(listFixes(copy!)[0])).toEqual(['far2: dc=faro', 'far2: rack=r2'])
  })
})
