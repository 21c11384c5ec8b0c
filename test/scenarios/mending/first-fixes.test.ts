/** The fixes of the common mistakes, and how fixes behave beside other mistakes. */

import { describe, expect, test } from 'vitest'
import { createHealthyFiles, plant } from '../../support/planted-faults.ts'
import { runCommand } from '../../unit/cli/run-command.ts'
import { type Files, type Flaw, healthy, listFindings, mend, replication, seeds, spoil } from './first-draft.ts'

const simpleSnitch: Flaw = ['cassandra.yaml', 'GossipingPropertyFileSnitch', 'SimpleSnitch']
const randomTokens: Flaw = ['cassandra.yaml', /allocate_tokens.*\n/, '']

describe('a common mistake has a fix, and its help names the same value', () => {
  test.each<[string, readonly Flaw[], string, string | undefined]>([
    ['mtu/above-underlay', [['wg0', '1420', '1500']], '1380', 'the path MTU is at least 1440'],
    [
      'mtu/above-underlay',
      [
        ['porto', '= 1420', '= 1500'],
        ['graz', '= 1420', '= 1380'],
      ],
      '1380',
      'at least 1440',
    ],
    [
      'mtu/left-to-chance',
      [
        ['porto1', 'MTU = 1420\n', ''],
        ['wg0', '1420', '1400'],
      ],
      '1400',
      'at least 1460',
    ],
    ['jvm/large-heap', [['options', /8G/g, '24G']], '16G', 'measurements'],
    ['jvm/large-heap', [['graz2/jvm', /8G/g, '24G']], '8G', 'measurements'],
    ['snitch/simple-in-multi-datacenter', [simpleSnitch], 'GossipingPropertyFileSnitch', 'graz2 and 4 more are empty'],
    ['tokens/random-tokens', [randomTokens], 'allocate_tokens_for_local_replication_factor to 3', 'not joined'],
  ])('%s with %j', async (rule, flaws, value, condition) => {
    const [finding] = await listFindings(spoil(flaws), rule)
    expect(finding!.help).toContain(value)
    expect(finding!.fixes[0]!.title).toContain(value)
    expect(finding!.fixes[0]!.conditions!.join()).toContain(condition)
  })
})

test('one fix adds the seeds that all datacenters lack', async () => {
  const { files, output } = await mend(spoil([['cassandra.yaml', seeds, '10.44.1.1']]))
  expect(output).toContain('applied 1 fix')
  expect(/seeds: "(.*)"/.exec(files['graz3/cassandra.yaml']!)![1]!.split(',').sort().join()).toBe(seeds)
})

test('no token allocation is advised that two racks would make fail', async () => {
  const [finding] = await listFindings(spoil([randomTokens, ['rackdc', 'rack3', 'rack2']]), 'tokens/random-tokens')
  expect(finding!.fixes).toEqual([])
})

test('SimpleSnitch keeps its place if the keyspace uses its datacenter', async () => {
  const files = spoil([simpleSnitch, ['schema', "'porto': 3, 'graz': 3", "'datacenter1': 3"]])
  const findings = await listFindings(files, 'snitch/')
  expect(findings.map(({ fixes }) => fixes)).toEqual([[]])
})

test('a consequence offers the fix of its cause', async () => {
  const files = spoil([
    simpleSnitch,
    ['cassandra.yaml', 'num_tokens', 'authenticator: PasswordAuthenticator\nnum_tokens'],
    ['schema', /$/, `ALTER KEYSPACE system_auth WITH replication = ${replication};\n`],
  ])
  const findings = await listFindings(files)
  const cause = findings.find(({ rule }) => rule === 'snitch/simple-in-multi-datacenter')!
  const consequences = findings.filter(({ causedBy }) => causedBy)
  expect(consequences.length).toBeGreaterThan(0)
  for (const { fixes } of consequences) expect(fixes).toEqual(cause.fixes)
})

test('a fix is not blamed for the mistake that it uncovers', async () => {
  const files = spoil([
    ['cassandra.yaml', '10.44.2.2"', '10.44.2.22"'],
    ['schema', "'graz': 3", "'graz': 33"],
  ])
  const [finding] = await listFindings(files, 'seeds/seed-is-no-node')
  expect(finding!.fixes[0]!.title).toContain('10.44.2.2')
  expect((await mend(files)).files).toEqual(healthy)
})

test('a mistyped port is the cause, although rules report the lines that disagree with it', async () => {
  const { files } = await mend(spoil([['graz2/wg0', 'ListenPort = 51820', 'ListenPort = 51280']]))
  expect(files).toEqual(healthy)
})

test('a shortage of nodes has no fix, and still folds its consequences', async () => {
  const files = Object.fromEntries(Object.entries(healthy).filter(([path]) => !/^graz[23]|wg0/.test(path)))
  const findings = await listFindings(spoil([['cassandra.yaml', ',10.44.2.2', '']], files))
  expect(findings.find(({ rule }) => rule === 'replication/factor-exceeds-nodes')!.fixes).toEqual([])
  const consequences = findings.filter(({ causedBy }) => causedBy?.startsWith('replication/factor-exceeds-nodes'))
  expect(consequences.length).toBeGreaterThan(0)
  expect(consequences.flatMap(({ fixes }) => fixes)).toEqual([])
})

describe('stale reads', () => {
  const createFiles = (level: string, map = "'porto': 3"): Files => ({
    ...Object.fromEntries(Object.entries(healthy).filter(([path]) => /^porto.\/cassandra/.test(path))),
    'schema.cql': `CREATE KEYSPACE routes WITH replication = {'class': 'NetworkTopologyStrategy', ${map}};\n`,
    'app/application.conf': `datastax-java-driver.basic {
  contact-points = ["10.44.1.1:9042", "10.44.1.2:9042"]
  session-keyspace = routes
  load-balancing-policy.local-datacenter = porto
  ${level}
}
`,
  })
  const listFixes = async (files: Files) =>
    (
      await listFindings(spoil([['cassandra.yaml', seeds, '10.44.1.1,10.44.1.2']], files), 'consistency/read-may-miss')
    ).map(({ fixes }) => fixes)

  test('get a fix at a level that is written out', async () => {
    expect(await listFixes(createFiles('request.consistency = LOCAL_ONE'))).toMatchObject([
      [
        {
          title: 'Read and write at LOCAL_QUORUM (only if reads must see the latest write)',
          caution: 'guess',
          edits: [{ newText: 'LOCAL_QUORUM' }],
        },
      ],
    ])
  })

  test('get none if a quorum could spare no node', async () => {
    expect(await listFixes(createFiles('request.consistency = LOCAL_ONE', "'porto': 2"))).toEqual([[]])
  })
})

describe('a fix in a template', () => {
  const role = {
    'site.yml': '- hosts: gateways\n  roles: [vpn]\n',
    hosts: '[gateways]\ngate ansible_host=192.0.2.7\n',
    'roles/vpn/tasks/main.yml': '- template:\n    src: wg0.conf.j2\n    dest: /etc/wireguard/wg0.conf\n',
    'roles/vpn/defaults/main.yml': 'kiosk_range: 10.9.0.8/24\nkiosk_label: "kiosk {{ kiosk_range }}"\n',
    'roles/vpn/templates/wg0.conf.j2':
      '[Interface]\nAddress = 10.9.0.1\nListenPort = 51820\nPrivateKey = {{ vault_key }}\n\n' +
      '[Peer]\nPublicKey = {{ vault_kiosk }}\nAllowedIPs = {{ kiosk_range }}\n',
  }
  const fix = async (task: string) => {
    const { files } = await runCommand(['check', '--fix'], Object.entries(spoil([['tasks', /$/, task]], role)))
    return files.get('roles/vpn/defaults/main.yml')
  }

  test('edits a variable that only the template uses', async () => {
    expect(await fix('# {{ kiosk_range }}\n')).toContain('kiosk_range: 10.9.0.0/24')
  })

  test.each([
    '- command: ssh kiosk ip address add {{ kiosk_range }} dev wg0\n',
    '- command: logger {{ kiosk_label }}\n',
    '- command: reboot\n  when: kiosk_range == wanted\n',
  ])('leaves a variable that a task uses too: %s', async task => {
    expect(await fix(task)).toContain('kiosk_range: 10.9.0.8/24')
  })
})

test('in a mesh without nodes, a mistyped Address is corrected, and the peers stay as they are', async () => {
  const withKeys = createHealthyFiles({ sites: ['faro', 'porto'], size: 3, hasKeys: true })
  const mesh = new Map([...withKeys].filter(([path]) => path.endsWith('wg0.conf')))
  const { files } = await mend(Object.fromEntries(plant(mesh, 'mistyped tunnel address', 'far2')))
  expect(files).toEqual(Object.fromEntries(mesh))
})
