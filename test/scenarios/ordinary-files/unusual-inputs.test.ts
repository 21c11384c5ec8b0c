/** Tests ordinary input that looks like something else: instances, commands, notes, unknown peers and new releases. */
import { describe, expect, test } from 'vitest'
import { createTempFolder } from '../../unit/entry/temp-folder.ts'
import { writeCluster } from '../workspace/small-estate.ts'

const yaml = writeCluster('prod', 'shop', '10.1.0', 3)['prod/hosts/shop1/cassandra.yaml']!
const run = async (files: Record<string, string>, ...argv: string[]) =>
  (await createTempFolder(files).foretell(...argv)).output

describe('seeds on one address', () => {
  const withSeeds = (seeds: string, version = '5.0') => ({
    'cassandra.yaml': yaml
      .replace(/seeds: ".*"/, `seeds: "${seeds}"`)
      .replace('period: 10000ms', 'period_in_ms: 10000'),
    'foretell.yaml': `cassandra: "${version}"\n`,
  })

  test('are other instances if they have several ports, and a slip if there is one', async () => {
    expect(await run(withSeeds('10.1.0.1:7101,10.1.0.1:7102'), 'check')).not.toContain('seeds/port-mismatch')
    expect(await run(withSeeds('10.1.0.1:7101'), 'check')).toContain('seeds/port-mismatch')
  })

  test.each(['5.0', '3.11'])('are not made equal by --fix on %s', async version => {
    const files = withSeeds('10.1.0.1:7101,10.1.0.1:7102', version)
    expect(await run(files, 'check', '--fix', '--diff')).not.toMatch(/^\+.*seeds/m)
  })
})

describe('a playbook', () => {
  const inventory = '[vpn]\na tunnel=10.7.0.1\nb tunnel=10.7.0.1\nc tunnel=10.7.0.3\n'
  const withTask = (argv: string) => ({
    inventory,
    'site.yml': `- hosts: vpn
  tasks:
    - template: { src: wg0.conf.j2, dest: /etc/wireguard/wg0.conf }
    - command: { argv: ${argv} }
      changed_when: false
`,
    'templates/wg0.conf.j2': '[Interface]\nAddress = {{ tunnel }}/24\nListenPort = 51820\n',
  })

  test.each([
    ['[grep, -c, Peer, /etc/wireguard/wg0.conf]', false],
    ['[grep, "{{ tunnel }}", /etc/wireguard/wg0.conf]', false],
    ['[sed, -i, s/24/16/, /etc/wireguard/wg0.conf]', true],
    ['[sh, -c, "echo MTU=1300 >> /etc/wireguard/wg0.conf"]', true],
  ])('with the argv %s leaves the file unknown: %s', async (argv, isUnknown) => {
    expect((await run(withTask(argv), 'check')).includes('site.yml:4')).toBe(isUnknown)
  })

  test.each(['0.0.0.0/0', '10.7.0.0/16'])('does not make one hub of unknown peers that allow %s', async network => {
    const files = {
      inventory,
      'site.yml': `- hosts: vpn
  tasks:
    - { command: print-tunnels, register: found }
    - template: { src: tunnel.conf.j2, dest: "/etc/wireguard/{{ item.id }}.conf" }
      loop: "{{ found.stdout | from_json }}"
`,
      'templates/tunnel.conf.j2': `[Interface]
PrivateKey = {{ item.own }}

# {{ item.id }}
[Peer]
PublicKey = {{ item.key }}
Endpoint = {{ item.endpoint }}
AllowedIPs = ${network}
`,
    }
    const output = await run(files, 'resilience')
    expect(output).toContain('WireGuard mesh')
    expect(output).not.toContain('is a single point of failure')
  })
})

test.each([
  ['NEWS.txt', false],
  ['RELEASE_NOTES.txt', false],
  ['setup.txt', true],
])('an example in the prose of %s is a keyspace: %s', async (name, isKeyspace) => {
  const notes = `To try it, run this:\n\n  CREATE KEYSPACE demo WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2};\n\nThen go on.\n`
  expect((await run({ 'conf/cassandra.yaml': yaml, [name]: notes }, 'resilience')).includes('demo')).toBe(isKeyspace)
})

test.each([
  ['cassandra:6.0-alpha2', true],
  ['cassandra:5.0', false],
  ['example/cassandra:6.0-alpha2', false],
])('MAX_HEAP_SIZE alone stops the image %s: %s', async (image, isRefused) => {
  const compose = `services:\n  db:\n    image: ${image}\n    environment: [MAX_HEAP_SIZE=6G]\n`
  expect((await run({ 'compose.yaml': compose }, 'check')).includes('error jvm/startup-refused')).toBe(isRefused)
})

test.each([
  ['auth_handshake_budget: 5s', 'warning'],
  ['authenticatr: PasswordAuthenticator', 'error'],
  ['alternator_enforce_authorization: true', 'error'],
])('with a release that is newer than the catalog, `%s` is a %s', async (line, severity) => {
  const files = { 'cassandra.yaml': `${yaml}${line}\n`, 'foretell.yaml': 'cassandra: "5.0.99"\n' }
  expect(await run(files, 'check')).toContain(`${severity} settings/unknown-key`)
})
