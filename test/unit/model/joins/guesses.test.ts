/** A guess lowers a finding, says what was assumed, and makes its fixes unsafe. */
import { describe, expect, test } from 'vitest'
import { keyspace, run } from '../../../support/joined-workspace.ts'

const settings = (extra: string) => `cluster_name: shop
num_tokens: 16
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
commitlog_sync: periodic
commitlog_sync_period: 10s
endpoint_snitch: SimpleSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.0.0.1"
${extra}
`

describe('a template', () => {
  const template = `#- roles/db/templates/cassandra-site.yaml.j2\n${settings('listen_address: "{{ ip }}"\nconcurrent_reeds: 8')}`
  const withTask = (dest: string) =>
    `${template}#- roles/db/tasks/main.yml\n- name: Configure\n  template:\n    src: cassandra-site.yaml.j2\n    dest: ${dest}\n- name: Show\n  command: cat /etc/cassandra/cassandra.yaml\n`
  const getTypo = (fixture: string) => run(fixture).findings.find(({ rule }) => rule === 'settings/unknown-key')!

  test.each(['/etc/cassandra/cassandra.yaml', '"{{ conf_dir }}/cassandra.yaml"'])(
    'is certain if a task writes it to %s',
    dest => {
      expect(getTypo(withTask(dest))).toMatchObject({ severity: 'error', fixes: [{ safe: true }] })
    },
  )

  test.each([template, withTask('/tmp/overrides.yaml')])('is a guess otherwise', fixture => {
    expect(getTypo(fixture)).toMatchObject({
      severity: 'warning',
      message: expect.stringContaining('found no task'),
      fixes: [{ safe: false }],
    })
  })
})

test.each([
  ['conf', 'error'],
  ['core/src/main/resources', 'warning'],
])('a typo in a cassandra.yaml in %s has the severity %s', (folder, severity) => {
  expect(run(`#- ${folder}/cassandra.yaml\n${settings('concurrent_reeds: 8')}`).problems).toEqual([
    `${severity} settings/unknown-key`,
  ])
})

describe('a script with # comments', () => {
  const script = `# Make a keyspace\n${keyspace('shop')}# Make a table\nCREATE TABLE shop.t (id int PRIMARY KEY);\n`
  const lesson = `#- shop.cql\n${script}SELECT * FROM shop.t;\n`

  test('has one error if it is a schema', () => {
    expect(run(`#- shop.cql\n${script}`).problems).toEqual(['error syntax/cql-unreadable'])
  })

  test.each([lesson, `#- tutorial/shop.cql\n${script}`])('has one warning if it is a lesson', fixture => {
    expect(run(fixture).problems).toEqual(['warning syntax/cql-unreadable'])
  })

  test('is no lesson if something runs it', () => {
    expect(run(`${lesson}#- setup.sh\ncqlsh -f shop.cql\n`).problems).toEqual(['error syntax/cql-unreadable'])
  })
})

describe('containers without seeds', () => {
  const services = (...images: readonly (readonly [string, string])[]) =>
    `#- compose.yaml\nservices:\n${images.map(([name, tag]) => `  ${name}:\n    image: cassandra:${tag}\n`).join('')}`

  test('are one broken cluster if they are numbered', () => {
    expect(run(services(['db1', '5.0.4'], ['db2', '5.0.4'])).problems).toContain('error seeds/islands')
  })

  test('are otherwise only assumed to be one cluster', () => {
    const { problems, analysis } = run(services(['orders', '5.0.4'], ['users', '5.0.4']))
    expect(problems.filter(problem => problem.includes('seeds/islands'))).toEqual(['warning seeds/islands'])
    expect(analysis.nodes().assumptions).toEqual([expect.stringContaining('orders and users')])
    expect(JSON.stringify(analysis.resilience())).toContain('orders and users belong')
  })

  test('are separate clusters if their versions differ', () => {
    const { problems, analysis } = run(services(['db4', '4.1.8'], ['db5', '5.0.4']))
    expect(problems).toEqual([])
    expect(analysis.nodes().clusters).toHaveLength(2)
  })
})

describe('a value that something may replace', () => {
  const compose = (heap: string) =>
    `#- compose.yaml\nservices:\n  db:\n    image: cassandra:5.0.4\n    environment:\n      CASSANDRA_NUM_TOKENS: ${heap}\n`
  const second = (key: string) =>
    `#- big.yml\nservices:\n  other:\n    environment:\n      ${key}: 16\n#- up.sh\ndocker compose -f compose.yaml -f big.yml up\n`
  const node = `#- conf/cassandra.yaml\n${settings('listen_address: 10.0.0.1\nnum_tokens: many')}`
  const edit = (key: string) =>
    `#- bin/start.sh\nCONF="$(dirname "$0")/../conf"\nsed -i "s/^${key}:.*/${key}: $1/" "$CONF/cassandra.yaml"\n`
  const getSeverity = (fixture: string) =>
    run(fixture).findings.find(({ rule }) => rule === 'settings/wrong-type')?.severity

  test.each([
    ['a second file with its key', compose('many') + second('CASSANDRA_NUM_TOKENS'), 'warning'],
    ['a second file without its key', compose('many') + second('PORT'), 'error'],
    [
      'a script that sets its variable',
      `${compose('${TOKENS:-many}')}#- up.sh\nexport TOKENS=16\ndocker compose up\n`,
      'warning',
    ],
    ['a script that edits the setting', node + edit('num_tokens'), 'warning'],
    ['a script that edits another setting', node + edit('rpc_address'), 'error'],
  ])('with %s', (_, fixture, severity) => {
    expect(getSeverity(fixture)).toBe(severity)
  })
})

test.each(['Dockerfile', 'cassandra-Dockerfile', 'Dockerfile_db', 'CassandraDockerfile', 'db.containerfile'])(
  'the image of %s replaces the listen address',
  name => {
    const files = `#- image/${name}\nFROM cassandra:5.0\nCOPY cassandra.yaml /etc/cassandra/\n#- image/cassandra.yaml\n`
    expect(run(files + settings('listen_address: 0.0.0.0')).problems).toEqual([])
  },
)

test('a PowerShell script applies an init script that the image ignores', () => {
  const files = `#- compose.yaml\nservices:\n  db:\n    image: cassandra:5.0.4\n    volumes: [./s.cql:/docker-entrypoint-initdb.d/s.cql]\n#- s.cql\n${keyspace('shop', "'datacenter1': 1")}`
  expect(run(files).problems).toEqual(['warning deploy/init-scripts-ignored'])
  expect(run(`${files}#- start.ps1\nGet-Content s.cql | docker exec -i db cqlsh\n`).problems).toEqual([])
})

describe('an Ansible project', () => {
  const hosts = (prefix: string, subnet: string) =>
    `[db]\n${[1, 2, 3].map(n => `${prefix}${n} ansible_host=${subnet}.${n}\n`).join('')}`
  const play = `#- site.yml\n- hosts: db\n  tasks:\n    - template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }\n#- templates/cassandra.yaml.j2\n${settings('listen_address: "{{ ansible_host }}"').replace('10.0.0.1', '{{ hostvars[groups.db[0]].ansible_host }}')}`

  test('has a cluster for each environment in its inventory folder', () => {
    const count = (first: string, second: string) =>
      run(
        `${play}#- ansible.cfg\n[defaults]\ninventory = inventory\n#- inventory/${first}\n${hosts('a', '10.0.0')}#- inventory/${second}\n${hosts('b', '10.0.1')}`,
      ).analysis.nodes().clusters.length
    expect(count('hosts_prd', 'hosts_tst')).toBe(2)
    expect(count('prod_east', 'prod_west')).toBe(1)
  })

  test('is a lab if a loop in a Vagrantfile creates its hosts', () => {
    const vagrantfile =
      '#- Vagrantfile\n(1..3).each do |i|\n  config.vm.define "db#{i}" do |m|\n    m.vm.network "private_network", ip: "10.0.0.#{i}"\n  end\nend\n'
    const check = (subnet: string) => run(`${play}#- hosts\n${hosts('db', subnet)}${vagrantfile}`).problems
    expect(check('10.0.0')).not.toContain('warning seeds/too-few')
    expect(check('10.8.0')).toContain('warning seeds/too-few')
  })
})
