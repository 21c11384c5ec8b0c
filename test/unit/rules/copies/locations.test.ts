/** When a datacenter or a rack is reported as copied, when a help only asks about it, and when it is left alone. */

import { describe, expect, test } from 'vitest'
import { expandOccurrences } from '../../../../server/src/core/findings/finding.ts'
import { buildTracedSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'
import { listenOn, listFixedLines, writeHost, writeKeyspace } from '../../../support/plain-hosts.ts'

interface Layout {
  readonly names?: string
  /** Three numbers stand for an address in 10.0.0.0/8. */
  readonly addresses?: string
  readonly datacenters?: readonly string[]
  /** The RF in each datacenter. */
  readonly factors?: readonly number[]
}

/** `racks` has a word for each host, and a slash between datacenters. By default, host n is db<n> at 10.8.0.<n>. */
function writeCluster(racks: string, layout: Layout = {}): string {
  const { names, datacenters = ['porto', 'faro', 'braga'], factors = [3, 3] } = layout
  const places = racks
    .split(' / ')
    .flatMap((site, index) => site.split(' ').map(rack => `${datacenters[index]} ${rack}`))
  const addresses = (layout.addresses?.split(' ') ?? places.map((_, index) => `8.0.${index + 1}`)).map(address =>
    /^\d/.test(address) ? `10.${address}` : address,
  )

  const hosts = places.map((place, index) =>
    writeHost(names?.split(' ')[index] ?? `db${index + 1}`, listenOn(addresses[index]!), {
      place,
      seeds: addresses[0]!,
    }),
  )
  return hosts.join('') + writeKeyspace(factors.map((factor, index) => `'${datacenters[index]}': ${factor}`).join())
}

const listFindings = (text: string) => buildTracedSnapshot(parseFixture(text)).findings.flatMap(expandOccurrences)
const findCopies = (text: string) => listFindings(text).filter(({ rule }) => rule === 'identity/unfinished-copy')

/** Lists the headlines about copies, and then the questions that other helps begin with. */
function listSuspicions(text: string): readonly string[] {
  const findings = listFindings(text)
  const headlines = findings.flatMap(({ rule, headline }) => (rule === 'identity/unfinished-copy' ? headline : []))
  return [...headlines, ...new Set(findings.flatMap(({ otherReading }) => otherReading?.split(', correct')[0] ?? []))]
}

type Row = readonly [name: string, text: string, ...suspicions: string[]]
const testRows = (rows: readonly Row[]) =>
  test.each(rows)('%s', (_, text, ...suspicions) => expect(listSuspicions(text)).toEqual(suspicions))

const askDc = 'If a node with dc=porto belongs in faro'
const askRack = (nodes: string) => `If ${nodes} is really in another rack`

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
    expect(listFixedLines(copy!.fixes()[0])).toEqual(['far2: dc=faro', 'far2: rack=r2'])
  })
})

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
    ['ignores subnets if it has only one', zones('r1 r2 r1', '9.3.1 9.3.2 9.3.3'), askRack('db6')],
    [
      'ignores subnets that the model does not follow',
      writeCluster('r1 r2 r3 / r1 r2 r1', { addresses: '8.1.1 8.1.2 8.2.1 9.1.1 9.1.2 9.2.1' }),
      askRack('db6'),
    ],
    ['is asked about if a number is skipped', alone('r10 r10 r12'), askRack('db2')],
    ['is asked about once if a letter is skipped', alone('a a a c'), askRack('db2')],
    ['is left alone if none is skipped', alone('r1 r1 r2')],
    ['is left alone if two are skipped', alone('r1 r1 r4')],
    ['is left alone if even racks skip one', alone('r1 r1 r3 r3')],
  ])
})

describe('a host that is a copy in other lines too', () => {
  const spoil = (text: string, host: number, lines: RegExp) =>
    text.replace(listenOn(`10.8.0.${host}`), own => own.replace(lines, '$1: 10.8.0.1'))
  const [rpc, both] = [/(rpc_address).*/, /(\w+_address).*/g]
  const gap = writeCluster('r1 r2 r3 / r1 r1 r3')

  test.each<[string, string, string, readonly string[]]>([
    [
      'gets its rack from the same fix',
      spoil(gap, 5, rpc),
      'Set rpc_address to 10.8.0.5, and set rack to r2. Make that change only if db5 last ran with r2, or its data directory is empty. If db5 has stored r1, keep that',
      ['db5: rpc_address: 10.8.0.5', 'db5: rack=r2'],
    ],
    [
      'gets no fix before it has an address',
      spoil(gap, 5, both),
      'Set listen_address to the address of db5. A quick fix can then change rpc_address to match. Also set rack to r2',
      [],
    ],
    [
      'is asked about a rack without evidence',
      spoil(writeCluster('r1 r2 r1', { factors: [3] }), 3, rpc),
      'Set rpc_address to 10.8.0.3. Check its datacenter and rack too',
      ['db3: rpc_address: 10.8.0.3'],
    ],
  ])('%s', (_, text, help, lines) => {
    expect(findCopies(text).map(copy => [copy.help, listFixedLines(copy.fixes()[0])])).toEqual([[help, lines]])
  })
})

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

  test('is replaced within its quotes', () => {
    expect(listFixedLines(findCopies(stale)[0]!.fixes()[0])).toEqual([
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

  test('is not reported if half of the nodes rely on it', () => {
    expect(findCopies(writeTopology('10.8.2.10=faro:r1', '10.8.2.20=faro:r1'))).toEqual([])
  })
})
