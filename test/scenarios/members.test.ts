/** No file and no entry of foretell.yaml is dropped in silence on the way to a cluster. */
import { describe, expect, test } from 'vitest'
import { designCluster, type Files, layouts, open, writeSettings } from '../support/cluster-layouts.ts'
import { runCommand } from '../unit/cli/run-command.ts'

const [one, two] = [designCluster({ sizes: [3] }), designCluster()]
const settings = writeSettings(one)
const state = (text: string, files: Files, design = one): Files => ({
  'mail.cql': design.schema,
  ...files,
  'foretell.yaml': `authentication: false\n${text}\n`,
})
const under = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]))
const without = (files: Files, part: string): Files =>
  Object.fromEntries(Object.entries(files).filter(([path]) => !path.includes(part)))
const shared = (folder: string, site: string, rack: string, yaml = settings): Files =>
  under(folder, { 'cassandra.yaml': yaml, 'cassandra-rackdc.properties': `dc=${site}\nrack=${rack}\n` })

const listConflicts = (files: Files) =>
  open(files)
    .check.findings.filter(({ rule }) => rule === 'assertions/contradicts-files')
    .map(({ file }) => file)
const passesGate = (files: Files, node: string) =>
  open(files).simulate({ lose: [node], failOnOutage: true, allUp: true }).gate?.passed
const listPlaces = (files: Files) =>
  open(files)
    .nodes()
    .clusters.flatMap(({ nodes }) => nodes)
    .map(({ datacenter, rack }) => [datacenter, rack].map(name => (typeof name === 'string' ? name : '?')).join('/'))
    .sort()
const listSizes = (files: Files) =>
  open(files)
    .nodes()
    .clusters.map(({ nodes }) => nodes.length)
const diff = (before: Files, after: Files) =>
  runCommand(['diff', '--base', 'old', 'new'], Object.entries({ ...under('old', before), ...under('new', after) }))

const status = two.sites
  .map(site => {
    const rows = two.hosts.flatMap(({ address, rack, ...host }, i) =>
      host.site === site ? `UN  ${address}  9 GiB  16  100.0%  7d0c2f1e-1111-4222-8333-00000000000${i}  ${rack}\n` : [],
    )
    const legend = 'Status=Up/Down\n|/ State=Normal/Leaving/Joining/Moving'
    return `Datacenter: ${site}\n=========\n${legend}\n--  Address  Load  Tokens  Owns (effective)  Host ID  Rack\n${rows.join('')}\n`
  })
  .join('')
const counts = 'datacenters: { turku: { nodes: 3, racks: 3 } }'
const oneRack = 'datacenters: { turku: { nodes: 3, racks: 1 } }'
const bothInOneRack = 'datacenters: { turku: { nodes: 3, racks: 1 }, gent: { nodes: 3, racks: 1 } }'
const names = 'datacenters: { turku: { racks: { row1: [turku-db1], row2: [turku-db2], row3: [turku-db3] } } }'

describe('a shared rack file', () => {
  const rackFile = 'conf/cassandra-rackdc.properties'

  test.each([
    ['another datacenter', oneRack, shared('conf', 'Turku', 'row1')],
    ['one of three counted racks', counts, shared('conf', 'turku', 'rack1')],
    ['one of three named racks', names, shared('conf', 'turku', 'row1')],
    ['no cassandra.yaml', names, { [rackFile]: 'dc=turku\nrack=row1\n' }],
  ])('with %s is reported, and closes the gate', (_, stated, files) => {
    const all = state(stated, files)
    const { clusters, inputs } = open(all).nodes()
    expect(listConflicts(all)).toEqual([rackFile])
    expect(inputs).toContainEqual(expect.objectContaining({ file: rackFile, state: 'contradicts' }))
    expect(passesGate(all, clusters[0]!.nodes[0]!.name)).toBe(false)
  })

  test.each([
    ['the shipped values', counts, shared('conf', 'dc1', 'rack1'), ['rack1', 'rack2', 'rack3']],
    ['a placeholder', counts, shared('conf', 'turku', '${RACK}'), ['rack1', 'rack2', 'rack3']],
    ['the only rack', oneRack, shared('ops', 'turku', 'attic'), ['attic', 'attic', 'attic']],
    ['one host', names, shared('turku-db2', 'turku', 'row2'), ['row1', 'row2', 'row3']],
    [
      'a folder for each rack',
      counts,
      Object.assign({}, ...['az-a', 'az-b', 'az-c'].map(rack => shared(`turku/${rack}`, 'turku', rack))),
      ['az-a', 'az-b', 'az-c'],
    ],
  ])('with %s contradicts nothing', (_, stated, files, racks) => {
    expect(listConflicts(state(stated, files))).toEqual([])
    expect(listPlaces(state(stated, files))).toEqual(racks.map(rack => `turku/${rack}`))
  })

  test.each(['Gent', 'turku'])('in the folder of gent that says %s is reported', site => {
    const yaml = writeSettings(two)
    const files = state(
      bothInOneRack,
      { ...shared('turku', 'turku', 'a', yaml), ...shared('gent', site, 'b', yaml) },
      two,
    )
    expect(listConflicts(files)).toEqual(['gent/cassandra-rackdc.properties'])
    expect(listSizes(files)).toEqual([6])
  })

  test('beside the cassandra.yaml comes before a copy with a shorter path', () => {
    const files = { ...shared('conf', 'turku', 'attic'), 'old/cassandra-rackdc.properties': 'dc=turku\nrack=cellar\n' }
    expect(listPlaces(state(oneRack, files))).toEqual(Array(3).fill('turku/attic'))
  })

  test('is compared with saved output, and with an entry under nodes', () => {
    for (const site of ['turku', 'Turku']) {
      const saved = state('', { 'status.txt': status, ...shared('conf', site, 'row1', writeSettings(two)) }, two)
      expect(listConflicts(saved)).toContain(rackFile)
      expect(passesGate(saved, '10.7.0.2')).toBe(false)
    }

    const hosts = { ...without(layouts.folders(one), 'rackdc'), [rackFile]: 'dc=turku\nrack=row1\n' }
    expect(listConflicts(state('nodes: { turku-db2: { rack: row2 } }', hosts))).toEqual([rackFile])
  })

  test.each([oneRack, 'datacenters: { turku: { racks: { row1: 3 } } }'])(
    'is still reviewed beside %s',
    async stated => {
      const [before, after] = ['row1', 'row2'].map(rack => state(stated, shared('conf', 'turku', rack)))
      expect(await diff(before!, after!)).toMatchObject({
        status: 1,
        output: expect.stringContaining('will not start'),
      })
    },
  )

  test('that is new does not change a made-up rack', async () => {
    const before = state(oneRack, { 'conf/cassandra.yaml': settings })
    const { status, output } = await diff(before, state(oneRack, shared('conf', 'turku', 'attic')))
    expect(output).not.toContain('rack1')
    expect(status).toBe(0)
  })
})

describe('a file that reaches no member', () => {
  const base = { 'conf/cassandra.yaml': settings }

  test.each([
    ['spare7/cassandra-rackdc.properties', 'dc=turku\nrack=row9\n', false],
    ['backup/cassandra-rackdc.properties', 'dc=turku\nrack=row9\n', true],
    ['spare7/cassandra-rackdc.properties', 'dc=dc1\nrack=rack1\n', true],
  ])('%s with %j is listed, and the gate passes: %s', (file, text, passes) => {
    const files = state(names, { ...base, [file]: text })
    expect(open(files).nodes().skipped).toMatchObject([{ file }])
    expect(passesGate(files, 'turku-db1')).toBe(passes)
    expect(open(files).simulate({ lose: ['turku-db1'] }).clusters[0]!.result).toBe('ok')
  })

  test.each([
    ['tuning/jvm-server.options', '-Dcassandra.ring_delay_ms=9000\n', false],
    ['tuning/cassandra-env.sh', 'MAX_HEAP_SIZE="8G"\nHEAP_NEWSIZE="800M"\n', false],
    ['backup/jvm-server.options', '-Dcassandra.ring_delay_ms=9000\n', true],
  ])('%s beside hosts takes no answer away', (file, text, passes) => {
    const files = state('', { ...layouts.folders(designCluster({ sizes: [6] })), [file]: text })
    expect(passesGate(files, 'turku-db1')).toBe(passes)
    expect(open(files).simulate({ lose: ['rack:turku/row1'] }).clusters[0]!.result).toBe('ok')
  })

  test('keeps its errors if it is for a datacenter without listed members', () => {
    const yaml = writeSettings(two)
    const files = state(counts, { 'turku/cassandra.yaml': yaml, 'gent/cassandra.yaml': `${yaml}no_such_key: 1\n` }, two)
    const { check, nodes } = open(files)
    expect(check.findings).toContainEqual(expect.objectContaining({ file: 'gent/cassandra.yaml', severity: 'error' }))
    expect(nodes().notNodes).toMatchObject([{ file: 'gent/cassandra.yaml' }])
  })
})

test.each(['conf/SITE/cassandra.yaml', 'cassandra-SITE.yaml', 'SITE/etc/cassandra/cassandra.yaml'])(
  '%s holds the settings of a datacenter that another source names',
  path => {
    const files = Object.fromEntries(two.sites.map(site => [path.replace('SITE', site), writeSettings(two)]))
    for (const all of [{ ...files, 'status.txt': status }, state(bothInOneRack, files, two)]) {
      const { nodes } = open(all).nodes().clusters[0]!
      expect(nodes).toHaveLength(6)
      for (const node of nodes) expect(node.files).toEqual([path.replace('SITE', String(node.datacenter))])
    }

    const { nodes } = open({ ...files, 'mail.cql': two.schema }).nodes().clusters[0]!
    expect(nodes.map(node => node.shared)).toEqual([true, true])
  },
)

test('saved members get the file of their datacenter, although other hosts have their own', () => {
  const hosts = under('conf', without(without(layouts.folders(two), 'gent'), 'db3'))
  const files = { ...hosts, 'conf/gent/cassandra.yaml': `${writeSettings(two)}no_such_key: 1\n`, 'status.txt': status }
  expect(listSizes(files)).toEqual([6])
  expect(passesGate(state('', files, two), '10.7.1.2')).toBe(false)
})

test.each(['files/mail.cql', 'templates/mail.cql.j2', 'files/cql/001_mail.cql'])(
  '%s in an Ansible role is read',
  path => {
    const { nodes } = open({
      'play.yml': '- hosts: all\n  roles: [store]\n',
      'inventory.ini': `[store]\n${one.hosts.map(({ name, address }) => `${name} ansible_host=${address}\n`).join('')}`,
      ...under('roles/store', {
        'tasks/main.yml': '- template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }\n',
        'templates/cassandra.yaml.j2': writeSettings(one, 'listen_address: {{ ansible_host }}'),
        [path]: one.schema,
      }),
    })
    expect(nodes().clusters).toMatchObject([{ nodes: { length: 3 }, keyspaces: [{ name: 'mail' }] }])
  },
)

describe('a host of unknown datacenter', () => {
  const hosts = without(layouts.folders(two), 'gent-db3/cassandra-rackdc')

  test('is in the only one that has room', () => {
    const files = state('datacenters: { turku: { nodes: 3 }, gent: { nodes: 3 } }', hosts, two)
    expect(listPlaces(files).filter(place => place.startsWith('gent'))).toHaveLength(3)
  })

  test('does not cancel a list that has no room for it', () => {
    const files = state(names, without(hosts, 'turku'), two)
    expect(listPlaces(files)).toEqual(['?/?', 'gent/row1', 'gent/row2', 'turku/row1', 'turku/row2', 'turku/row3'])
  })

  test('is not placed where two have room', () => {
    expect(listPlaces(state(bothInOneRack, { 'db9/cassandra.yaml': hosts['gent-db3/cassandra.yaml']! }, two))).toEqual([
      '?/?',
    ])
  })
})

describe('the nodes at the top level', () => {
  const six = 'datacenters: { turku: { nodes: 6, racks: 3 } }'
  const hosts = layouts.folders(one)
  const renamed = Object.fromEntries(
    Object.entries(hosts).map(([path, text]) => [path, text.replace('post', 'post-uat')]),
  )

  test.each([
    ['a stated staging', state(`${six}\nclusters: { staging: { ${counts} } }`, {}), [3, 6]],
    ['a stated qa elsewhere', state(`${six}\nclusters: { qa: { ${counts.replace('turku', 'gent')} } }`, {}), [3, 6]],
    ['a cluster that counts again', state(`${six}\nclusters: { reports: { ${counts} } }`, {}), [3, 6]],
    ['a staging folder', state(six, under('staging', hosts)), [3, 6]],
    ['a name for tests', state(six, renamed), [3, 6]],
    ['a foretell.yaml in staging', under('staging', state(six, hosts)), [6]],
    ['a folder that is no environment', state(six, under('usr/local', hosts)), [6]],
    ['their addresses', state(names.replaceAll('turku-db', '10.7.0.'), under('staging', hosts)), [3]],
  ])('beside %s', (_, files, sizes) => {
    expect(listSizes(files)).toEqual(sizes)
  })

  test('are listed if an entry replaces them', () => {
    const { skipped } = open(state(`${six}\nclusters: { post: { ${counts} } }`, hosts)).nodes()
    expect(skipped).toMatchObject([{ file: 'foretell.yaml', name: 'datacenters.turku' }])
  })

  test('are not what init asks for in staging', async () => {
    const files = { 'mail.cql': one.schema, ...under('staging', without(without(hosts, 'db2'), 'db3')) }
    const result = await runCommand(['init'], Object.entries({ ...files, 'mail.cql': two.schema }))
    expect(result.output + [...result.files.values()].join()).toMatch(/clusters:\n#\s+post:/)
  })
})

describe('diff', () => {
  const promise = 'assertions: [mail survives any 1 node]'

  test.each([counts, names])('lets no entry of %s replace a removed host', async stated => {
    const before = state(`${stated}\n${promise}`, layouts.folders(one))
    const { status, output } = await diff(before, without(before, 'turku-db1/'))
    expect(output).toContain('assertions/failed')
    expect(status).toBe(1)
  })

  test('accepts a removed host with a lower count', async () => {
    const hosts = without(layouts.folders(designCluster({ sizes: [4] })), 'turku-db1/')
    const count = (nodes: number) => `datacenters: { turku: { nodes: ${nodes} } }\n${promise}`
    expect(await diff(state(count(4), hosts), state(count(3), without(hosts, 'turku-db4/')))).toMatchObject({
      status: 0,
    })
  })
})

test('a copy of one host’s /etc/cassandra is one of the listed names', () => {
  const copy = shared('etc/cassandra', 'turku', 'row1', writeSettings(one, 'listen_address: 10.7.0.1'))
  const list = 'datacenters: { turku: { racks: { row1: [a, d], row2: [b, e], row3: [c, f] } } }'
  expect(listConflicts(state(list, copy))).toEqual([])
  expect(listSizes(state(list, copy))).toEqual([6])
  expect(open(state(list, copy)).simulate({ lose: ['rack:turku/row1'] }).clusters[0]!.result).toBe('ok')

  // Its files may be those of d, until an address says so.
  expect(passesGate(state(list, copy), 'd')).toBe(false)
  expect(passesGate(state(`${list}\nnodes: { d: { address: 10.7.0.1 } }`, copy), 'd')).toBe(true)
})

test.each(['listen_address: 10.7.0.1', 'listen_interface: eth0'])('SimpleSnitch with %s has one rack', line => {
  const files = {
    'db1/cassandra.yaml': writeSettings(one, line, 'SimpleSnitch'),
    'mail.cql': one.schema.replace('turku', 'datacenter1'),
  }
  expect(listConflicts(state(counts.replace('turku', 'datacenter1'), files))).toEqual(['foretell.yaml'])
  expect(listConflicts(state(oneRack.replace('turku', 'datacenter1'), files))).toEqual([])
})

describe('one host without a schema', () => {
  const loseHost = (seeds: string) => {
    const yaml = `${settings.replace(/seeds: .*/, `seeds: "${seeds}"`)}listen_address: 10.7.0.1\n`
    return open({ 'cassandra.yaml': yaml }).simulate({ lose: ['node:10.7.0.1'], failOnOutage: true })
  }

  test('survives with the assumed RF 3 if its seeds show further nodes, but the gate stays closed', () => {
    expect(loseHost('10.7.0.1,10.7.0.2,10.7.1.1')).toMatchObject({
      clusters: [{ result: 'ok' }],
      gate: { passed: false },
    })
  })

  test('fails if it is the whole cluster', () => {
    expect(loseHost('10.7.0.1')).toMatchObject({ clusters: [{ result: 'fails' }] })
  })
})
