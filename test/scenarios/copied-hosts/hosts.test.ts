/** Someone writes one host, copies its folder, and edits the copies. */

import { describe, expect, test } from 'vitest'
import { formatHelp, listFixes } from '../../../server/src/core/findings/finding.ts'
import { completeCluster } from '../../../server/src/core/model/cluster/complete-cluster.ts'
import { createHosts } from '../../support/copied-hosts.ts'
import { printOnFixture, runOnFixture } from '../../support/run-fixture.ts'
import {
  analyze,
  applyFirstFix,
  edit,
  type Files,
  healthy,
  hosts,
  type Layout,
  listCauses,
  listHeadlines,
  toFixture,
  withoutMesh,
  writeDraft,
} from './drafts.ts'

const far2 = hosts[4]!
const copyFar2 = (layout?: Layout) => writeDraft(({ name }) => name === 'far2', layout)
const listRules = (files: Files) => listCauses(files).map(({ rule, span }) => `${rule} ${span.file.path}`)
const words = createHosts(['alder', 'birch', 'cedar', 'elder', 'hazel', 'larch'])

describe('five copies are one cluster, and each has one error', () => {
  test.each<[string, Layout]>([
    ['in sibling folders', {}],
    ['with names that have no numbers', { hosts: words }],
    ['in a folder for each site', { place: ({ dc, rack }, file) => `${dc}/node${rack.slice(1)}/conf/${file}` }],
    ['in mirrors of their disks', { place: ({ name }, file) => `${name}.example.net/root/etc/${file}` }],
    ['with a word that tutorials use too', { place: ({ name }, file) => `lab-${name}/${file}` }],
    ['in one folder', { place: ({ name }, file) => `conf/${file.replace('.', `-${name}.`)}` }],
  ])('%s', (_, layout) => {
    for (const files of [writeDraft(() => true, layout), withoutMesh(writeDraft(() => true, layout))]) {
      expect(analyze(files).clusters.map(cluster => completeCluster(cluster).nodes.length)).toEqual([6])
      expect(listCauses(files).map(({ rule, severity }) => `${severity} ${rule}`)).toEqual(
        Array(5).fill('error identity/unfinished-copy'),
      )
    }
  })

  test('the help says so if nothing shows which host is the original', () => {
    expect(formatHelp(listCauses(writeDraft(() => true, { hosts: words }))[0]!)).toContain(
      'If birch is the original, edit alder instead',
    )
  })

  test('a host name shows whose it is', () => {
    const yaml = healthy['hosts/por1/cassandra.yaml']!.replaceAll('10.8.1.1', 'oak.example.net')
    const files = Object.fromEntries(['ash', 'elm', 'oak'].map(name => [`${name}/cassandra.yaml`, yaml]))
    expect(listHeadlines(files)).toEqual(['ash', 'elm'].map(name => `Host ${name} is still a copy of oak in 2 places`))
  })

  test('the peers show the original, whatever the alphabet says', () => {
    const reversed = createHosts(['larch', 'hazel', 'elder', 'cedar', 'birch', 'alder'])
    const headlines = listHeadlines(writeDraft(() => true, { hosts: reversed, namesPeers: true }))
    expect(headlines).toEqual(Array(5).fill(expect.stringContaining('copy of larch')))
  })
})

describe('files that share addresses on purpose stay apart', () => {
  const repeat = (folders: readonly string[], files: Files): Files =>
    Object.fromEntries(
      folders.flatMap(folder => Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text])),
    )
  const oneHost = { 'cassandra.yaml': healthy['hosts/por1/cassandra.yaml']! }

  test.each([
    [['staging', 'production'], withoutMesh(healthy)],
    [['acme', 'globex'], withoutMesh(healthy)],
    [['step1', 'step2', 'step3'], oneHost],
    [['01-install', '02-secure'], oneHost],
    [['blue', 'green'], oneHost],
  ])('%s', (folders, files) => {
    const { clusters, findings } = analyze(repeat(folders, files))
    expect(clusters).toHaveLength(folders.length)
    expect(findings.filter(({ rule }) => rule === 'identity/unfinished-copy')).toEqual([])
  })

  test('hosts behind NAT may listen on one private address', () => {
    const hide = (files: Files, { name }: typeof far2) =>
      edit(
        files,
        `hosts/${name}/cassandra.yaml`,
        /listen_address: (.*)\nrpc_address: .*/,
        'listen_address: 172.17.0.2\nrpc_address: 172.17.0.2\nbroadcast_address: $1',
      )
    expect(listRules(hosts.reduce(hide, withoutMesh(healthy)))).toEqual([])
  })
})

describe('the edited line shows what the user means', () => {
  const yaml = 'hosts/far2/cassandra.yaml'
  const tunnel = 'hosts/far2/wg0.conf'

  test('without one, there is no fix', () => {
    const [copy, ...others] = listCauses(copyFar2())
    expect(formatHelp(copy!)).toMatch(
      /^Set listen_address to the address of far2\. A quick fix can then change rpc_address and Address/,
    )
    expect([listFixes(copy!), others]).toEqual([[], []])
  })

  test.each([
    [yaml, 'listen_address: '],
    [yaml, 'rpc_address: '],
    [tunnel, 'Address = '],
  ])('one fix after an edit of %s at "%s" leaves only the key', (path, head) => {
    const fixed = applyFirstFix(edit(copyFar2(), path, `${head}10.8.1.1`, `${head}${far2.address}`))
    expect(listHeadlines(fixed)).toContain('Host far2 still has the PrivateKey of por1')
    expect(edit(fixed, tunnel, hosts[0]!.privateKey, far2.privateKey)).toEqual(healthy)
  })

  test('a comment above a peer gives the address, and is rewritten', () => {
    const fixed = applyFirstFix(copyFar2({ namesPeers: true }))
    expect(edit(fixed, tunnel, hosts[0]!.privateKey, far2.privateKey)).toEqual(
      writeDraft(() => false, { namesPeers: true }),
    )
  })

  test('an endpoint that no file has is a placeholder, and that is a warning', () => {
    const fixed = applyFirstFix(writeDraft(() => true, { namesPeers: true }))
    expect(fixed['hosts/far1/wg0.conf']).toContain('Endpoint = <address-of-por1>:51820')
    expect(analyze(fixed).findings.find(({ rule }) => rule === 'wireguard/unfilled-values')?.severity).toBe('error')
  })

  test('the bulk fix replaces a stale line that has a comment, and leaves the peers of a copied key alone', async () => {
    const draft = edit(
      copyFar2({ namesPeers: true }),
      yaml,
      /^listen_address/m,
      '# The tunnel of this host.\nlisten_address',
    )
    const output = await printOnFixture('check --fix --not-deployed --diff', toFixture(draft))
    expect(output).toContain(`+listen_address: ${far2.address}`)
    expect(new Set(output.match(/(?<=\+\+\+ b\/hosts\/)\w+/g))).toEqual(new Set(['far2']))
  })
})

describe('beside other findings', () => {
  const copiedKey = edit(healthy, 'hosts/far2/wg0.conf', far2.privateKey, hosts[0]!.privateKey)
  const copiedAddress = edit(withoutMesh(healthy), 'hosts/por3/cassandra.yaml', /_address: .*/g, '_address: 10.8.1.1')

  test.each([
    ['a key', copiedKey],
    [
      'a peer',
      edit(
        healthy,
        'hosts/far2/wg0.conf',
        /^[\s\S]*$/,
        healthy['hosts/por1/wg0.conf']!.replace('10.8.1.1', far2.address).replace(
          hosts[0]!.privateKey,
          far2.privateKey,
        ),
      ),
    ],
  ])('the missing peer of another host keeps its finding beside %s', (_, draft) => {
    const causes = listCauses(
      edit(draft, 'hosts/por2/wg0.conf', /\[Peer\]\n.*\n.*\nAllowedIPs = 10.8.1.1\/32\n.*\n/, ''),
    )
    expect(causes.map(({ headline }) => headline)).toEqual([
      expect.stringContaining('Host far2 '),
      expect.stringMatching(/^(Host|Node) por2 .* por1/),
    ])
    expect(causes[1]!.occurrences.filter(({ span }) => span.file.path.includes('far2'))).toEqual([])
  })

  test('a mistake in a setting does not wait', () => {
    const draft = edit(copyFar2(), 'hosts/por2/cassandra.yaml', 'num_tokens', 'num_tokns')
    expect(listRules(draft)).toContain('settings/unknown-key hosts/por2/cassandra.yaml')
  })

  test('one wrong address keeps its own rule', () => {
    const draft = edit(healthy, 'hosts/far2/wg0.conf', `Address = ${far2.address}`, 'Address = 10.8.1.1')
    expect(analyze(draft).findings.map(({ rule }) => rule)).not.toContain('identity/unfinished-copy')
    expect(analyze(draft).findings.map(({ rule }) => rule)).toContain('mesh/duplicate-address')
  })

  test.each<[string, Files]>([
    [
      'a comment',
      edit(
        copiedAddress,
        'hosts/por3/cassandra.yaml',
        /^listen_address/m,
        '# foretell: ignore identity/duplicate-address a cold spare\nlisten_address',
      ),
    ],
    [
      'foretell.yaml',
      {
        ...copiedAddress,
        'foretell.yaml': 'suppress:\n  - { rule: identity/duplicate-address, entity: por3, reason: a cold spare }\n',
      },
    ],
    [
      'a baseline',
      {
        ...copiedAddress,
        'foretell.yaml': 'baseline: known.json\n',
        'known.json': '{"version": 2, "findings": ["identity/duplicate-address node:Harbor/por3 node:Harbor/por1"]}\n',
      },
    ],
  ])('%s that hid the duplicate address hides the copy', (_, files) => {
    const listOwn = (some: Files) =>
      analyze(some).findings.flatMap(({ rule }) => (/^(identity|suppressions)/.test(rule) ? rule : []))
    expect(listOwn(copiedAddress)).toEqual(['identity/unfinished-copy'])
    expect(listOwn(files)).toEqual([])
  })

  test('no gate passes beside a copy', async () => {
    const gate = (files: Files) => runOnFixture('simulate --lose por2 --all-up --fail-on-outage', toFixture(files))
    expect((await gate(healthy)).status).toBe(0)
    expect(await gate(copiedKey)).toMatchObject({ status: 1, output: expect.stringContaining('PrivateKey of por1') })
  })

  test('a new copy of a seed is no joining seed', async () => {
    const copy = Object.entries(healthy).flatMap(([path, text]) =>
      path.includes('por1') ? [[path.replace('por1', 'far4'), text]] : [],
    )
    const output = await printOnFixture(
      'diff --base base new --format concise',
      `${toFixture(healthy)}#- edit\n${toFixture(Object.fromEntries(copy))}`,
    )
    expect(
      output.match(/(?<=(?:error|warning) )[a-z]+\/[a-z-]+/g)?.filter(rule => !rule.startsWith('security/')),
    ).toEqual(['identity/unfinished-copy'])
  })
})

describe('in a deployment', () => {
  const writeInventory = (lines: readonly string[]): Files => ({
    'hosts.ini': `[cassandra]\n${lines.join('\n')}\n`,
    'templates/cassandra.yaml.j2': healthy['hosts/por1/cassandra.yaml']!.replaceAll(
      /_address: .*/g,
      '_address: {{ tunnel }}',
    ),
    'templates/cassandra-rackdc.properties.j2': 'dc={{ dc }}\nrack={{ rack }}\n',
    'templates/wg0.conf.j2': `[Interface]
Address = {{ tunnel }}/16
ListenPort = 51820
MTU = 1380
PrivateKey = {{ vault_key }}
{% for peer in groups['cassandra'] if peer != inventory_hostname %}
[Peer]
PublicKey = {{ hostvars[peer].public_key }}
AllowedIPs = {{ hostvars[peer].tunnel }}/32
Endpoint = {{ hostvars[peer].ansible_host }}:51820
PersistentKeepalive = 25
{% endfor %}
`,
    'schema.cql': healthy['schema.cql']!,
  })
  const inventory = writeInventory(
    hosts.map(
      ({ name, endpoint, address, dc, rack }) =>
        `${name} ansible_host=${endpoint.split(':')[0]} tunnel=${address} dc=${dc} rack=${rack}`,
    ),
  )

  test('one copied address gives one finding, on the line of the copy', () => {
    const [only, ...others] = listCauses(edit(inventory, 'hosts.ini', 'tunnel=10.8.2.2', 'tunnel=10.8.1.1'))
    expect([only!.headline, others]).toEqual(['Node far2 has the same address as node por1 (10.8.1.1)', []])
    expect(only!.span.start).toBe(inventory['hosts.ini']!.indexOf('10.8.2.2'))
  })

  test('a copied datacenter is corrected in the inventory', () => {
    expect(applyFirstFix(edit(inventory, 'hosts.ini', '10.8.2.3 dc=faro', '10.8.2.3 dc=porto'))).toEqual(inventory)
  })

  test('a Compose service that announces the name of another is its copy', () => {
    const service = (name: string) => `  ${name}:
    image: cassandra:5.0
    environment: { CASSANDRA_SEEDS: oak, CASSANDRA_BROADCAST_ADDRESS: oak, MAX_HEAP_SIZE: 1G, HEAP_NEWSIZE: 200M }
`
    const files = { 'compose.yaml': `services:\n${['elm', 'oak'].map(service).join('')}` }
    expect(listHeadlines(files)).toEqual(['Host elm still has the address of oak'])
  })

  test('each copy of a Compose service gets one error', () => {
    const service = (name: string) => `  ${name}:
    image: cassandra:5.0
    networks: { ring: { ipv4_address: 10.30.0.11 } }
    environment: { CASSANDRA_SEEDS: 10.30.0.11, MAX_HEAP_SIZE: 1G, HEAP_NEWSIZE: 200M }
`
    expect(listHeadlines({ 'compose.yaml': `services:\n${['oak', 'elm', 'ash'].map(service).join('')}` })).toEqual([
      'Host elm still has the address of oak',
      'Host ash still has the address of oak',
    ])
  })
})
