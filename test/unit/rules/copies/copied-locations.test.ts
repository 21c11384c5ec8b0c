/** A host that still has an address of its original gets its rack from the same finding. */

import { expect, test } from 'vitest'
import { listFixes } from '../../../../server/src/core/findings/finding.ts'
import { getFindings } from '../../../support/check.ts'
import { listenOn, listFixedLines } from '../../../support/plain-hosts.ts'
import { writeCluster } from './locations.ts'

const withRpc = (text: string, own: string, first = '10.8.0.1') => text.replace(listenOn(own), listenOn(own, first))
const withBoth = (text: string, own: string, first = '10.8.0.1') => text.replace(listenOn(own), listenOn(first))

const gap = writeCluster('r1 r2 r3 / r1 r1 r3')
const zones = (racks: string) =>
  writeCluster(`r1 r2 r3 / ${racks}`, { addresses: '8.1.1 8.2.1 8.3.1 9.1.1 9.2.1 9.3.1' })
const inZone = (text: string) => withRpc(text, '10.9.3.1', '10.8.1.1')
const alone = (factor: number) => withRpc(writeCluster('r1 r2 r1', { factors: [factor] }), '10.8.0.3')

const withRack = (host: string, address: string, rack: string) =>
  [
    `Set rpc_address to ${address}, and set rack to ${rack}`,
    `${host}: rpc_address: ${address}`,
    `${host}: rack=${rack}`,
  ] as const
const withoutRack = ['Set rpc_address to 10.9.3.1', 'db6: rpc_address: 10.9.3.1'] as const

test.each<readonly [string, string, string, ...string[]]>([
  ['a gap shows the rack', withRpc(gap, '10.8.0.5'), ...withRack('db5', '10.8.0.5', 'r2')],
  [
    'a subnet shows it, if the rack is that of the first host',
    inZone(zones('r7 r7 r1')),
    ...withRack('db6', '10.9.3.1', 'r3'),
  ],
  ['a rack that no other host has was chosen', inZone(zones('r1 r2 r9')), ...withoutRack],
  [
    'the number of a subnet shows it beside a host without an address',
    inZone(withBoth(zones('r1 r1 r1'), '10.9.2.1', '10.8.1.1')),
    ...withRack('db6', '10.9.3.1', 'r3'),
  ],
  [
    'the subnet of the edited line counts',
    withRpc(zones('r1 r2 r1'), '10.9.2.1', '10.8.1.1').replace(listenOn('10.9.3.1'), listenOn('10.8.1.1', '10.9.3.1')),
    'Set listen_address to 10.9.3.1, and set rack to r3',
    'db6: listen_address: 10.9.3.1',
    'db6: rack=r3',
  ],
  [
    'there is no fix before the host has an address',
    withBoth(gap, '10.8.0.5'),
    'Set listen_address to the address of db5. A quick fix can then change rpc_address to match. Also set rack to r2',
  ],
  [
    'a repeated rack is asked about',
    alone(3),
    'Set rpc_address to 10.8.0.3. Check its datacenter and rack too',
    'db3: rpc_address: 10.8.0.3',
  ],
  ['unless the RF needs no further rack', alone(2), 'Set rpc_address to 10.8.0.3', 'db3: rpc_address: 10.8.0.3'],
])('%s', (_, text, action, ...lines) => {
  const { help, fixes } = getFindings('identity/unfinished-copy', text).at(-1)!
  expect([help.split('. Make that change only if ')[0], listFixedLines(listFixes({ fixes })[0])]).toEqual([
    action,
    lines,
  ])
  expect(help.includes('its data directory is empty')).toBe(lines.length > 1)
})
