/** When a rack is reported as copied, when a help only asks about it, and when it is left alone. */

import { describe } from 'vitest'
import { saveStatus } from '../../../support/plain-hosts.ts'
import { askRack, testRows, writeCluster } from './locations.ts'

describe('a rack', () => {
  const byOrder = (node: string, rack = 'r1', expected = 'r2') =>
    `Node ${node} has rack=${rack}, but the racks of porto point to ${expected}`
  const bySubnet = (rack: string) => `Node db6 has rack=${rack}, but its subnet points to r3`
  const zones = (racks: string, addresses = '9.1.1 9.2.1 9.3.1') =>
    writeCluster(`r1 r2 r3 / ${racks}`, { addresses: `8.1.1 8.2.1 8.3.1 ${addresses}` })
  const alone = (racks: string) => writeCluster(racks, { factors: [3] })
  const words = 'oak elm ash yew fir box'

  testRows([
    ['fills a gap', writeCluster('r1 r2 r3 / r1 r1 r3'), byOrder('db5')],
    ['keeps its stem', writeCluster('zone-A zone-B zone-C / hall-A hall-A hall-C'), byOrder('db5', 'hall-A', 'hall-B')],
    ['repeats the one before it', writeCluster('a b c d / a b b d'), byOrder('db7', 'b', 'c')],
    ['repeats the first one', writeCluster('a b c d / a b a d'), byOrder('db7', 'a', 'c')],
    ['fills only a gap', writeCluster('a b c d / a a c a a'), byOrder('db6', 'a', 'b'), askRack('db8')],
    ['is asked about in the second round', writeCluster('a b c a b c / a b c a a c'), askRack('db11')],
    [
      'follows the addresses if only some hosts have numbers',
      writeCluster('r1 r2 r3 / r1 r1 r3', { names: 'oak elm ash yew fir box1' }),
      byOrder('fir'),
    ],
    [
      'is asked about if nothing orders the hosts',
      writeCluster('r1 r2 r3 / r1 r1 r3', {
        names: 'oak elm ash yew fir box1',
        addresses: '8.0.1 8.0.2 8.0.3 8.0.4 8.0.5 box.example.net',
      }),
      askRack('fir'),
    ],
    ['is left alone beside an unknown one', writeCluster('r1 r2 r3 / r1 r1 r3 $RACK')],
    ['fills a gap in a larger datacenter', writeCluster('r1 r2 r3 / r1 r1 r3 r1'), byOrder('db5')],
    [
      'follows the model of the same size',
      writeCluster('a a b b c c / a a a a c c'),
      byOrder('db10', 'a', 'b'),
      byOrder('db9', 'a', 'b'),
    ],
    [
      'follows the numbers of the hosts',
      writeCluster('r1 r2 r3 / r1 r1 r3', { addresses: '8.0.1 8.0.2 8.0.3 8.0.6 8.0.5 8.0.4' }),
      byOrder('db5'),
    ],
    [
      'follows the addresses of hosts without numbers',
      writeCluster('r1 r2 r3 / r1 r1 r3', { names: words }),
      byOrder('fir'),
    ],
    ['is asked about in the last place', writeCluster('r1 r2 r3 / r1 r2 r1'), askRack('db6')],
    ['is asked about if it repeats a later one', writeCluster('r1 r2 r3 / r1 r3 r3'), askRack('db6')],
    ['is asked about if the first one is missing', writeCluster('r1 r2 r3 / r2 r2 r3'), askRack('db5')],
    ['is asked about if the model has no cycle', writeCluster('a a b b c c / a a c'), askRack('db8')],
    [
      'is asked about if it names another datacenter',
      writeCluster('porto-a porto-b porto-c / porto-a porto-a porto-c'),
      askRack('db5'),
    ],
    ['is asked about among different stems', writeCluster('r1 r2 r3 / r1 r1 hall3'), askRack('db5')],
    ['is left alone in a larger datacenter without a gap', writeCluster('r1 r2 r3 / r1 r2 r1 r1')],
    ['is left alone if each datacenter has two', writeCluster('r1 r2 r1 / r1 r2 r1')],
    ['is left alone beside datacenters with one', writeCluster('r1 r1 r1 / r1 r2 r1')],
    ['is left alone in even racks', writeCluster('r1 r2 r3 r4 / r2 r2 r3 r3')],
    ['follows its subnet', zones('r1 r2 r1'), bySubnet('r1')],
    ['follows subnets with other numbers', zones('r1 r2 r2', '9.7.1 9.8.1 9.10.1'), bySubnet('r2')],
    ['follows the order of the subnets', zones('r1 r1 r2', '9.3.1 9.1.1 9.2.1'), bySubnet('r1').replace('db6', 'db4')],
    ['ignores subnets if it has only one', zones('r1 r2 r1', '9.3.1 9.3.2 9.3.3'), askRack('db6')],
    [
      'ignores subnets that the model does not follow',
      writeCluster('r1 r2 r3 / r1 r2 r1', { addresses: '8.1.1 8.1.2 8.2.1 9.1.1 9.1.2 9.2.1' }),
      askRack('db6'),
    ],
    ['is asked about if a number is skipped', alone('r18 r18 r20'), askRack('db2')],
    ['is asked about once if a letter is skipped', alone('a a a c'), askRack('db2')],
    [
      'is left alone if saved output confirms it',
      alone('a a c') + saveStatus('UN', 'UN', 'UN').replace('  b\n', '  a\n'),
    ],
    ['is left alone if none is skipped', alone('r1 r1 r2')],
    ['is left alone if two are skipped', alone('r1 r1 r4')],
    ['is left alone if even racks skip one', alone('r1 r1 r3 r3')],
  ])
})
