/** `foretell check --fix --not-deployed`, from a first draft to a healthy cluster. */

import { describe, expect, test } from 'vitest'
import { type RunOptions, runCommand } from '../../unit/cli/run-command.ts'
import { type Files, type Flaw, healthy, listFindings, mend, replication, seeds, spoil } from './first-draft.ts'

const flaws = {
  shippedSeed: ['cassandra.yaml', seeds, '127.0.0.1:7000'],
  wildcardAddress: ['cassandra.yaml', /listen_address: .*/, 'listen_address: 0.0.0.0'],
  loopbackAddress: ['cassandra.yaml', /listen_address: .*/, 'listen_address: localhost'],
  wideRanges: ['wg0.conf', /\/32/g, '/24'],
  copiedFile: ['graz3/cassandra.yaml', /10\.44\.2\.3/g, '10.44.2.2'],
  simpleSnitch: ['cassandra.yaml', 'GossipingPropertyFileSnitch', 'SimpleSnitch'],
  rolesInOneSite: [
    'schema',
    /$/,
    `ALTER KEYSPACE system_auth WITH replication = ${replication.replace(", 'graz': 3", '')};\n`,
  ],
  largeMtu: ['wg0.conf', '1420', '1500'],
  otherName: ['porto3/cassandra.yaml', 'Trams', 'Test Cluster'],
} as const satisfies Record<string, Flaw>

const listMajor = async (files: Files) =>
  (await listFindings(files)).filter(({ severity }) => severity === 'error' || severity === 'warning')

test.each(Object.entries(flaws))('%s is mended by one fix', async (_name, flaw) => {
  const { files, output, status } = await mend(spoil([flaw]))
  expect(output.match(/applied \d+ fix\w*/g)).toEqual(['applied 1 fix'])
  expect(await listMajor(files)).toEqual([])
  expect(status).toBe(0)
})

describe('a draft with five mistakes', () => {
  const draft = spoil([flaws.simpleSnitch, flaws.largeMtu, flaws.wideRanges, flaws.copiedFile, flaws.otherName])

  test('becomes the healthy cluster, with repairs and tuning listed apart', async () => {
    const { files, output } = await mend(draft)
    expect(files).toEqual(spoil([['wg0.conf', '1420', '1380']]))
    expect(output).toMatch(
      /applied 4 fixes for mistakes:(?:\n {2}.*)+\nForetell applied 1 fix for the usual design.*\n.*MTU.*\nWireGuard gets 2 of these/,
    )
    expect(await mend(files)).toMatchObject({ files, output: expect.stringContaining('found no fix') })
  })

  test('gets only a patch with --diff, and shows its progress', async () => {
    const steps = new Set<string | undefined>()
    const { files, output, errorOutput } = await runCommand(
      ['check', '--fix', '--not-deployed', '--diff'],
      Object.entries(draft),
      { showProgress: (_phase, step) => steps.add(step) },
    )
    expect(Object.fromEntries(files)).toEqual(draft)
    expect(output).toContain('+MTU = 1380')
    expect(errorOutput).toContain('would apply 4 fixes')
    expect(steps).toContain('4 fixes so far')
  })

  test('is left alone by --fix, which says how to go on', async () => {
    const { files, output } = await runCommand(['check', '--fix'], Object.entries(spoil([flaws.simpleSnitch])))
    expect(Object.fromEntries(files)).toEqual(spoil([flaws.simpleSnitch]))
    expect(output).toContain('`foretell check --verbose`')
    expect(output.replaceAll('\n', ' ')).toContain(
      'If this cluster is not deployed yet, `foretell check --fix --not-deployed` can fix 1 finding.',
    )
  })
})

test('the patch has the whole section of a missing peer', async () => {
  const { output } = await mend(spoil([['porto1/wg0', /\n\[Peer\][^[]*$/, '']]), '--diff')
  expect(output).toMatch(/\+\[Peer\]\n\+PublicKey = \S{44}\n/)
})

test.each<[string, Files]>([
  [
    'It can delete data',
    spoil([['schema', /$/, 'CREATE TABLE routes.stops (id int PRIMARY KEY);\nDROP TABEL routes.stops;\n']]),
  ],
  ['The files do not show whether you want this change', spoil([['cassandra.yaml', /^/, 'auto_snapshot: false\n']])],
  ['It takes away something that you wrote', spoil([['.options', '-Xms8G', '-Xms4G\n-Xmn800M']])],
  ['It can lock someone out', spoil([['cassandra.yaml', /^/, 'authorizer: CassandraAuthorizer\n']])],
  [
    'It weakens a guarantee',
    spoil([['foretell', /$/, 'workloads:\n  - { keyspace: routes, read: QUORUM, write: QUORUM, clients: [graz] }\n']]),
  ],
  [
    'It edits the code of an application',
    {
      ...healthy,
      'app/setup.py': `from cassandra.cluster import Cluster\nsession = Cluster(["10.44.1.1"]).connect()\nsession.execute("CREATE KEYSPACE fares WITH replication = ${replication.replace('graz', 'gratz')}")\n`,
    },
  ],
])('a fix is left with the reason: %s', async (reason, draft) => {
  const { files, output } = await mend(draft)
  expect(files).toEqual(draft)
  expect(output).toContain(reason)
})

describe('beside another cluster', () => {
  const moveTo = (folder: string, files: Files) =>
    Object.fromEntries(
      Object.entries(files).flatMap(([path, text]) => (/cassandra/.test(path) ? [[`${folder}/${path}`, text]] : [])),
    )
  const hasty: Flaw = ['cassandra.yaml', 'threshold: 12', 'threshold: 5']
  const buses = moveTo(
    'buses',
    spoil([hasty, ['cassandra.yaml', 'Trams', 'Buses'], ['cassandra.yaml', /10\.44/g, '10.55']]),
  )
  const both = { ...moveTo('trams', spoil([hasty])), ...buses }

  test('it needs --cluster', async () => {
    expect(await mend(both)).toMatchObject({
      status: 2,
      files: both,
      errorOutput: expect.stringContaining('--cluster'),
    })
  })

  test('it edits only the named one', async () => {
    expect((await mend(both, '--cluster', 'Trams')).files).toEqual({ ...moveTo('trams', healthy), ...buses })
  })

  test('it edits no template that both use', async () => {
    const listHosts = (name: string, net: string) =>
      `[cassandra]\n${[1, 2, 3].map(n => `${name}${n} ansible_host=${net}.${n}\n`).join('')}\n[cassandra:vars]\nname_of_ring=${name}\nseed_list=${net}.1,${net}.2\n`
    const project = {
      'site.yml': '- hosts: cassandra\n  roles: [cassandra]\n',
      'inventories/live/hosts': listHosts('live', '10.1.0'),
      'inventories/next/hosts': listHosts('next', '10.2.0'),
      'roles/cassandra/tasks/main.yml':
        '- template:\n    src: cassandra.yaml.j2\n    dest: /etc/cassandra/cassandra.yaml\n',
      'roles/cassandra/templates/cassandra.yaml.j2': `${healthy['porto1/cassandra.yaml']!.replace(
        'Trams',
        '{{ name_of_ring }}',
      )
        .replace(seeds, '{{ seed_list }}')
        .replaceAll('10.44.1.1', '{{ ansible_host }}')}hinted_handoff_enabled: false\n`,
    }
    const { files, output } = await mend(project, '--cluster', 'next')
    expect(files).toEqual(project)
    expect(output).toContain('It edits a file that another cluster')
  })
})

describe('a sign that the cluster has run', () => {
  const rows = [1, 2, 3].map(
    n => `UN  10.44.1.${n}  1.2 GiB  16  100.0%  0000000${n}-0000-4000-8000-000000000000  rack${n}\n`,
  )
  const status = `Datacenter: porto\n=================\nStatus=Up/Down\n|/ State=Normal/Leaving/Joining/Moving\n--  Address  Load  Tokens  Owns (effective)  Host ID  Rack\n${rows.join('')}`
  const table = 'CREATE TABLE routes.stops (id int PRIMARY KEY)\nWITH ID = 0a1b2c3d-0000-4000-8000-000000000000;\n'
  const replacement = '-Dcassandra.replace_address_first_boot=10.44.2.9\n'
  const draft = spoil([flaws.largeMtu])

  test.each<[string, Files]>([
    ['status.txt:1', { ...draft, 'status.txt': status }],
    ['graz3/jvm-server.options:4', spoil([['graz3/jvm', /$/, replacement]], draft)],
    ['schema.cql:3', spoil([['schema', /$/, table]], draft)],
  ])('in %s ends the offer, and stops the command', async (place, files) => {
    expect((await runCommand(['check'], Object.entries(files))).output).not.toContain('--not-deployed')
    expect(await mend(files)).toMatchObject({ status: 2, files, errorOutput: expect.stringContaining(place) })
  })

  test('is not a replacement that is commented out', async () => {
    expect((await mend(spoil([['graz3/jvm', /$/, `#${replacement}`]], draft))).output).toContain('applied 1 fix')
  })
})

test('--cluster accepts each cluster without nodes that the refusal lists', async () => {
  const writeSetup = (rf: number) =>
    `from cassandra.cluster import Cluster\nCluster().connect().execute("CREATE KEYSPACE fares WITH replication = {'class': 'SimpleStrategy', 'replication_factor': ${rf}}")\n`
  const files = { 'north/init.py': writeSetup(1), 'south/init.py': writeSetup(2) }
  const names = [...(await mend(files)).errorOutput.matchAll(/"(.+?)"/g)].map(match => match[1]!)
  expect(names).toHaveLength(2)
  for (const name of names) expect(await mend(files, '--cluster', name)).toMatchObject({ errorOutput: '' })
})

describe('a file that cannot be written', () => {
  const simple: Flaw = ['schema', replication, "{'class': 'SimpleStrategy', 'replication_factor': 1}"]
  const oneSite = Object.fromEntries(Object.entries(healthy).filter(([path]) => !/graz|wg0/.test(path)))
  const typo: Flaw = ['porto2/jvm', '-Xms8G', '-Xms8GB']
  const meant = spoil([['cassandra.yaml', seeds, '10.44.1.1,10.44.1.2'], flaws.simpleSnitch, simple], oneSite)
  const draft = spoil([typo], meant)
  const run = (options: RunOptions) => runCommand(['check', '--fix', '--not-deployed'], Object.entries(draft), options)

  test('holds back the steps that rest on its own, and no others', async () => {
    const { files, output, status } = await run({ readOnlyPath: 'porto3/cassandra.yaml' })
    expect(Object.fromEntries(files)).toEqual(meant)
    expect(output).toContain('It depends on a fix that cannot be written')
    expect(status).toBe(2)
  })

  test('undoes the other files if only writing shows it', async () => {
    const { files, output, status } = await run({ failingPath: 'porto3/cassandra.yaml' })
    expect(Object.fromEntries(files)).toEqual(draft)
    expect(output).toContain('Nothing was changed')
    expect(status).toBe(2)
  })
})
