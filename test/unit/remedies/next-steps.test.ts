/** The next step of `simulate` fits the failure that was asked about, and its conditions fit the files. */
import { expect, test } from 'vitest'
import { runCommand } from '../cli/run-command.ts'
import { type ClusterSpec, threeRacks, writeCluster } from './cluster-spec.ts'

type Files = Iterable<readonly [string, string]>

const print = async (command: string, files: Files): Promise<string> =>
  (await runCommand(command.split(' '), files)).output.replace(/\s+/g, ' ')

const create = (name: string, factors: string, strategy = 'NetworkTopologyStrategy'): string =>
  `CREATE KEYSPACE ${name} WITH replication = {'class': '${strategy}', ${factors}};\n`
const use = (level: string, ...clients: string[]) => ({ read: level, write: level, clients })
const twoSites = { north: threeRacks, south: threeRacks }
const withSchema = (schema: string, nodes: ClusterSpec['nodes'] = twoSites): Files =>
  writeCluster({ nodes, replication: {} }).set('schema.cql', schema)
const stated = (datacenters: string, schema: string, more = ''): Files => [
  ['foretell.yaml', `authentication: false\ndatacenters: { ${datacenters} }\n${more}`],
  ['db/schema.cql', schema],
]

test.each([
  [
    'host files',
    withSchema(
      create('archive', "'replication_factor': 3", 'SimpleStrategy') + create('tickets', "'north': 2, 'south': 3"),
    ),
  ],
  [
    'stated nodes',
    stated(
      'north: { nodes: 4, racks: 4 }, south: { nodes: 1, racks: 1 }',
      create('archive', "'north': 3, 'south': 3") + create('tickets', "'north': 2"),
    ),
  ],
])('the step is for the keyspace of the headline, with %s', async (_, files) => {
  const output = await print('simulate --lose north-1', files)
  expect(output).toMatch(/^FAIL With node north-1 down, LOCAL_QUORUM on keyspace tickets/)
  expect(output).toContain('To prevent this, raise the replication factor of tickets to 3 in north.')
})

test('keyspaces with the same steps share them', async () => {
  const files = withSchema(create('tickets', "'north': 2, 'south': 3") + create('seats', "'north': 1, 'south': 3"))
  const output = await print('resilience', files)
  expect(output).toMatch(/plan change-factor --keyspace (seats,tickets|tickets,seats) --dc north --to 3/)
  expect(output.match(/by 1 at a time/g)).toHaveLength(1)
})

test.each([
  ['a weak factor', { nodes: twoSites, replication: { north: 2, south: 3 } }],
  ['too few nodes', { nodes: { north: ['r1'], south: threeRacks }, replication: { north: 3, south: 3 } }],
  ['two racks', { nodes: { north: ['r1', 'r2', 'r1', 'r2'], south: threeRacks }, replication: { north: 3, south: 3 } }],
])('a lost datacenter with %s gets only the failover', async (_, spec) => {
  const output = await print(
    'simulate --lose dc:north',
    writeCluster({ ...spec, workload: use('LOCAL_QUORUM', 'north') }),
  )
  expect(output).toContain('To prevent this, make the application fail over to south.')
  expect(output).not.toContain('--dc north')
})

test('a level that an isolated datacenter cannot meet says so', async () => {
  const racks = ['r1', 'r2', 'r1', 'r2']
  const spec = { nodes: { north: racks, south: racks, west: racks }, replication: { north: 3, south: 3, west: 3 } }
  const files = writeCluster({ ...spec, workload: use('LOCAL_QUORUM', 'west') })
  for (const command of ['simulate --lose rack:west/r1', 'resilience', 'check'])
    expect(await print(command, files)).toMatch(/use QUORUM for shop\. .* fail in west while that is cut off/i)
})

const status = (...states: string[]): string =>
  `Datacenter: north
=================
Status=Up/Down
|/ State=Normal/Leaving/Joining/Moving
--  Address    Load     Tokens  Owns  Host ID                               Rack
${states.map((state, i) => `${state}  10.7.0.${i + 1}  1.5 GiB  16      ?     00000000-0000-4000-8000-00000000000${i}  r${i}`).join('\n')}

Note: Non-system keyspaces don't have the same replication settings, effective ownership information is meaningless
`

test.each([
  [3, true],
  [2, false],
])('at RF %i, the return of a node that is down is the step: %s', async (rf, isEnough) => {
  const files: Files = [
    ['status.txt', status('UN', 'DN', 'UN')],
    ['schema.cql', create('tickets', `'north': ${rf}`)],
  ]
  const output = await print('simulate --lose 10.7.0.3 --no-auth', files)
  expect(
    /first start 10\.7\.0\.2 and repair it\. To repair it, run `nodetool repair -full` on it\. If it has been down for more than 10 days/.test(
      output,
    ),
    output,
  ).toBe(isEnough)
})

test('a remedy with two plans names both, and each runs', async () => {
  const files = withSchema(create('tickets', "'north': 1"), { north: ['r1', 'r2'] })
  const commands = [...(await print('check', files)).matchAll(/`foretell (plan (?:add-node|change-factor)[^`]+)`/g)]
  expect(commands.map(([, command]) => command!.split(' ')[1])).toEqual(['add-node', 'change-factor'])

  const first = await print(commands[0]![1]!.replace('NAME=ADDRESS', 'north-3=10.0.0.3'), files)
  expect(first).toContain(commands[1]![1])
})

test('clients at QUORUM are never told to read at a weaker level', async () => {
  const spec = { nodes: twoSites, replication: { north: 1, south: 1 }, workload: use('QUORUM', 'north', 'south') }
  for (const command of ['check', 'resilience']) {
    const output = await print(command, writeCluster(spec))
    expect(output).toContain('by 1 at a time')
    expect(output).not.toMatch(/(read at|reads (from \w+ )?to) LOCAL_/)
  }
})

test.each([
  ['host files', withSchema(create('tickets', "'north': 3"), { north: ['r1', 'r2'] })],
  ['a count', stated('north: { nodes: 2, racks: 2 }', create('tickets', "'north': 3"))],
  [
    'SimpleStrategy',
    withSchema(create('tickets', "'replication_factor': 3", 'SimpleStrategy'), { north: ['r1', 'r2'] }),
  ],
])('RF 3 on two nodes gets a node and no lower RF, with %s', async (_, files) => {
  const { output } = await runCommand(
    ['check', '--format', 'json', '--select', 'replication/factor-exceeds-nodes'],
    files,
  )
  expect(JSON.parse(output).findings).toMatchObject([
    { help: expect.stringMatching(/^Add a node to north in a new rack\..* list it in foretell\.yaml/), fixes: [] },
  ])
})

test.each([
  [
    [
      [
        'a.cql',
        create('tickets', "'north': 3, 'south': 3") + create('seats', "'replication_factor': 1", 'SimpleStrategy'),
      ],
    ],
    'warning',
  ],
  [
    [
      ['migrations/V1__tickets.cql', create('tickets', "'north': 3, 'south': 2")],
      ['migrations/V2__seats.cql', create('seats', "'replication_factor': '1'", 'SimpleStrategy')],
    ],
    'warning',
  ],
  [[['a.cql', create('tickets', "'north': 3") + create('seats', "'replication_factor': 1", 'SimpleStrategy')]], 'info'],
] as const)(
  'without node files, one copy is a warning only beside several datacenters: %#',
  async (files, severity) => {
    const { output } = await runCommand(['check', '--format', 'json', '--select', 'replication/single-copy'], files)
    const [finding] = JSON.parse(output).findings
    expect(finding.severity).toBe(severity)
    if (severity === 'warning') expect(finding.help).toContain('plan change-strategy --keyspace seats --to 3')
  },
)

test.each(['resilience', 'simulate --lose north-1'])(
  '%s says once why it assumes a keyspace, and how to replace it',
  async command => {
    const output = await print(command, withSchema(''))
    expect(output).toMatch(
      /do not show [^.]*the replication, so Foretell assumed that[^.]* the keyspace has RF north: 3/,
    )
    expect(output.match(/DESCRIBE SCHEMA/g)).toHaveLength(1)
  },
)
