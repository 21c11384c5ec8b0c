/** What becomes of the other findings beside an unfinished copy, or beside a location that may have been copied. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../../server/src/core/findings/finding.ts'
import { type Files, type Flaw, spoil } from '../../../scenarios/mending/first-draft.ts'
import { exampleHostConfig, exampleKeys } from '../../../support/example-mesh.ts'
import { healthyCluster } from '../../../support/fixture.ts'
import {
  addSetting,
  checkDraft,
  createKeyspace,
  inFolder,
  writeDriver,
  writeSmallDraft,
  writeTwoDrafts,
} from '../../../support/small-draft.ts'
import { wordFinding } from '../../../support/worded-finding.ts'
import { runCommand } from '../../cli/run-command.ts'

const nameHost = (path: string) => /db\d/.exec(path)?.[0] ?? path

/** Lists the errors and warnings with their hosts, and the host of their cause. */
function listProblems(files: Files): readonly string[] {
  const { findings } = checkDraft(files)
  return findings.flatMap(({ rule, severity, span, causedBy, isInferred }) => {
    const cause = findings.find(({ id }) => id === causedBy)
    const note = cause ? ` because of ${nameHost(cause.span.file.path)}` : isInferred ? ', inferred' : ''
    return /error|warning/.test(severity) ? `${rule} in ${nameHost(span.file.path)}${note}` : []
  })
}

const copyAddresses = (node: string): Flaw => [`${node}/cassandra.yaml`, /_address: .*/g, '_address: 10.20.1.11']
const copyPeers = (n: number): Flaw => [
  `db${n}/wg0`,
  /.*/s,
  exampleHostConfig(1, 3).replace(exampleKeys[0].private, exampleKeys[n - 1]!.private),
]
const mesh = Object.fromEntries([1, 2, 3].map(n => [`dc1/db${n}/wg0.conf`, exampleHostConfig(n, 3)]))
const twoReplicas: Flaw = ['schema', ': 3', ': 2']
const [copy, weak, keys] = [
  'identity/unfinished-copy in db3',
  'failure/lost-with-one-node in schema.cql',
  'security/committed-key in db1',
]

test.each<[string, Files, readonly string[]]>([
  [
    'without an address, what counts hosts waits, and a setting does not',
    writeSmallDraft([copyAddresses('db3'), twoReplicas, addSetting('db2', 'auto_snapshot: false')]),
    ['disk/auto-snapshot-off in db2', copy],
  ],
  [
    'another cluster does not wait',
    writeTwoDrafts([copyAddresses('prod/dc1/db3'), twoReplicas]),
    ['failure/lost-with-one-node in other/schema.cql', copy],
  ],
  [
    'a copy that the user has lowered hides nothing',
    writeSmallDraft([copyAddresses('db3'), twoReplicas], {
      'foretell.yaml': 'rules: { identity/unfinished-copy: warning }\n',
    }),
    [copy, weak],
  ],
  [
    'one wrong address hides nothing',
    writeSmallDraft([['db3/', '_address: 10.20.1.13', '_address: 10.20.1.11'], twoReplicas]),
    ['identity/duplicate-address in db3', weak],
  ],
  [
    'if the tunnel shows the address, what is true anyway stays',
    writeSmallDraft([copyAddresses('db3'), twoReplicas], mesh),
    [keys, copy, weak],
  ],
  [
    'what copied peers cause is folded under their host',
    writeSmallDraft([copyAddresses('db2'), copyPeers(3)], mesh),
    [keys, 'mesh/one-sided-peer in db1 because of db3', 'identity/unfinished-copy in db2', copy],
  ],
  [
    'what a shared key causes waits',
    writeSmallDraft([['db3/wg0', exampleKeys[2].private, exampleKeys[0].private], twoReplicas], mesh),
    [keys, copy, weak],
  ],
])('%s', (_, files, problems) => {
  expect(listProblems(files)).toEqual(problems)
})

describe('in two datacenters', () => {
  const oneSubnet: Flaw = ['', /10\.20\.2\.1/g, '10.20.1.2']
  const write = (flaws: readonly Flaw[], more: Files = {}): Files =>
    spoil(flaws, {
      ...Object.fromEntries([...healthyCluster(2, 3)].map(([path, text]) => [path.replace(/^dc\d\//, ''), text])),
      'schema.cql': createKeyspace('shop', "'dc1': 3, 'dc2': 3"),
      ...more,
    })

  test('a rack with evidence is reported because of what it causes', () => {
    expect(listProblems(write([['db5/', '=r2', '=r1']]))).toEqual([
      'security/internode-plaintext in db1',
      'identity/unfinished-copy in db5, inferred',
      'topology/racks-fewer-than-factor in schema.cql because of db5',
    ])
  })

  test('what the location of a copy causes is folded under the copies', () => {
    const keepAddress = (node: string): Flaw => [`${node}/`, /listen_address: .*/, 'listen_address: 10.20.1.11']
    const files = write([keepAddress('db5'), keepAddress('db6'), ['db6/', '=dc2', '=dc1']])
    expect(listProblems(files).filter(problem => !problem.startsWith('topology/'))).toEqual([
      'security/internode-plaintext in db1',
      'identity/unfinished-copy in db5',
      'identity/unfinished-copy in db6',
      'replication/factor-exceeds-nodes in schema.cql because of db5',
    ])
  })

  test('of two racks without evidence, each datacenter names its own', () => {
    const { findings } = checkDraft(write([oneSubnet, ['db2/', '=r2', '=r1'], ['db5/', '=r2', '=r1']]))
    const helps = findings
      .map(wordFinding)
      .flatMap(({ rule, help }) => (rule === 'seeds/seeds-share-a-rack' ? help.split(',')[0] : []))
    expect(helps).toEqual(['If db2 is really in another rack', 'If db5 is really in another rack'])
  })

  const fewSeeds: Flaw = ['cassandra.yaml', ',10.20.1.12', '']
  const lastRack: Flaw = ['db6/', '=r3', '=r1']
  const client = { 'app/application.conf': writeDriver('shop', 'dc2') }
  const readings = {
    rack: 'If db6 is really in another rack, correct its rack= line before it first starts',
    client: 'If the client runs in dc1, make that its local datacenter',
    dc: 'If a node with dc=dc1 belongs in dc2, correct that line before the node first starts',
  }

  test.each<[string, Files, Record<string, string>]>([
    [
      'a rack also concerns the choice of seeds',
      write([lastRack, fewSeeds]),
      {
        'seeds/too-few': readings.rack,
        'topology/asymmetric-datacenters': readings.rack,
        'topology/racks-fewer-than-factor': readings.rack,
      },
    ],
    ['a client does not', write([fewSeeds], client), { 'client/fragile-contact-points': readings.client }],
    [
      'a client and a rack each have their own',
      write([lastRack], client),
      {
        'client/fragile-contact-points': readings.client,
        'failure/lost-with-one-rack': readings.client,
        'topology/asymmetric-datacenters': readings.rack,
      },
    ],
    [
      'a datacenter concerns all counts',
      write([oneSubnet, ['db4/', '=dc2', '=dc1']]),
      Object.fromEntries(
        [
          'topology/uneven-racks',
          'topology/asymmetric-datacenters',
          'replication/factor-exceeds-nodes',
          'topology/racks-fewer-than-factor',
        ].map(rule => [rule, readings.dc]),
      ),
    ],
  ])('without evidence, helps begin with the other reading: %s', (_, files, expected) => {
    const doubted = checkDraft(files)
      .findings.map(wordFinding)
      .filter(({ help }) => /\. Otherwise, [a-z]/.test(help) && help.startsWith('If '))
    expect(
      Object.fromEntries(doubted.map(wordFinding).map(({ rule, help }) => [rule, help.split('. Otherwise, ')[0]])),
    ).toEqual(expected)
    expect(
      doubted.flatMap(finding => listFixes(finding)).filter(({ safe, caution }) => safe || caution !== 'guess'),
    ).toEqual([])
  })
})

test('in a diff, a copied address does not hide that a running node changes its rack', async () => {
  const edited = writeSmallDraft([copyAddresses('db3'), ['db3/', '=r3', '=r9']])
  const files = Object.entries({ ...inFolder('base', writeSmallDraft()), ...inFolder('new', edited) })
  const { output } = await runCommand(['diff', '--base', 'base', 'new', '--format', 'concise'], files)
  expect(output.match(/(?<=error )[a-z]+\/[a-z-]+/g)).toEqual(['change/immutable-setting', 'identity/unfinished-copy'])
})
