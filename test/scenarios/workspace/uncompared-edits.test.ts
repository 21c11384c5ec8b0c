/** Tests that `diff` names each edit that it did not compare, and no other. */
import { expect, test } from 'vitest'
import { commitFiles, writeCluster } from './small-estate.ts'

const cluster = writeCluster('prod', 'orders', '10.1.0', 3)
const vault = (bytes: string) => `$ANSIBLE_VAULT;1.1;AES256\n${bytes}\n`

type Repository = ReturnType<typeof commitFiles>

async function diff(repository: Repository, ...options: string[]) {
  const { status, output } = await repository.foretell('diff', '--format', 'json', ...options)
  const report = JSON.parse(output.slice(output.indexOf('{')))
  return { status, ...report, unread: report.coverage.notAnalyzed.map(({ file }: { file: string }) => file) }
}

const role = {
  'site.yml': '- hosts: cassandra\n  roles: [cassandra]\n',
  'roles/cassandra/tasks/main.yml': `- template: { src: cassandra.yaml.j2, dest: /etc/cassandra/cassandra.yaml }
- file: { path: "{{ log_folder }}", state: directory }
`,
  'roles/cassandra/defaults/main.yml': 'data_folder: /data\nfast_disks: false\nlog_folder: /log\nshare: 4\n',
  'roles/cassandra/templates/cassandra.yaml.j2': `${cluster['prod/hosts/orders1/cassandra.yaml']!.replaceAll('address: 10.1.0.1', 'address: {{ ansible_host }}')}data_file_directories: [{{ data_folder }}]
{% if fast_disks %}
trickle_fsync: true
{% endif %}
concurrent_reads: {{ ansible_processor_vcpus * share }}
`,
  'roles/web/defaults/main.yml': 'web_heap: 1g\n',
}
const writeInventory = (subnet: string) =>
  `[cassandra]\n${[1, 2, 3].map(n => `db${subnet}${n} ansible_host=10.${subnet}.0.${n}\n`).join('')}`

test('the variables of a play without hosts are named once for each file, and those of other roles are not', async () => {
  const repository = commitFiles(role)
  repository.replace(/web/, '1g', '2g')
  expect((await diff(repository)).unread).toEqual([])

  repository.replace(/cassandra\/defaults/, '/data\nfast_disks: false', '/mnt\nfast_disks: true')
  const { coverage } = await diff(repository)
  expect(coverage.notAnalyzed.filter(({ file }: { file: string }) => file.includes('defaults'))).toMatchObject([
    { reason: expect.stringContaining('`data_folder` and `fast_disks` were changed') },
  ])
})

test.each([
  ['only a rendered template uses it', 'fast_disks: false', 'fast_disks: true', []],
  ['a task uses it', '/log', '/var/log', ['roles/cassandra/defaults/main.yml']],
  ['its result depends on a fact of the host', 'share: 4', 'share: 8', ['roles/cassandra/defaults/main.yml']],
])('a variable is explained by the comparison, or not, if %s', async (_, from, to, unread) => {
  const repository = commitFiles({ ...role, 'hosts.ini': writeInventory('1') })
  repository.replace(/cassandra\/defaults/, from, to)

  expect((await diff(repository)).unread).toEqual(unread)
})

test('one edit of several inventories is one row', async () => {
  const repository = commitFiles({ ...role, 'a/hosts.ini': writeInventory('1'), 'b/hosts.ini': writeInventory('2') })
  repository.replace(/cassandra\/defaults/, 'fast_disks: false', 'fast_disks: true')

  expect((await repository.foretell('diff')).output.match(/trickle_fsync/g)).toHaveLength(1)
})

test('an encrypted file is an edit if its bytes differ, and is otherwise not mentioned', async () => {
  const path = 'group_vars/cassandra/vault.yml'
  const repository = commitFiles({ ...role, 'hosts.ini': writeInventory('1'), [path]: vault('6162') })
  const { status, output } = await repository.foretell('diff', '--require-complete')
  expect([status, output.includes('vault')]).toEqual([0, false])

  repository.write(path, vault('6364'))
  expect(await diff(repository, '--require-complete')).toMatchObject({ status: 1, unread: [path] })
})

test('a file that the base has only encrypted is neither new nor empty', async () => {
  const path = 'prod/hosts/orders3/cassandra.yaml'
  const repository = commitFiles({ ...cluster, [path]: '\0GITCRYPT\0first' })
  repository.write(path, '\0GITCRYPT\0second')
  repository.commit()
  repository.write(path, cluster[path]!)

  expect(await diff(repository)).toMatchObject({ changes: [], unread: [], notCompared: [{ cause: 'encrypted' }] })
  expect(await diff(repository, '--base', 'HEAD~1')).toMatchObject({ changes: [], unread: [path] })
})

test('a file that Git ignores is named, and "No changes" speaks of the others', async () => {
  const { output, status } = await commitFiles({ ...cluster, '.gitignore': '*.properties\n' }).foretell('diff')

  expect(status).toBe(0)
  expect(output).toContain('No changes in the files that could be compared.')
  expect(output).toMatch(
    /whether .*orders1\/cassandra-rackdc\.properties.* were edited, because they are ignored by Git/,
  )
})

test.each([
  ['migrations/tidy.py', 'DROP TABLE shop.carts', true],
  ['migrations/tidy.py', 'TRUNCATE shop.carts', true],
  ['migrations/tidy.py', 'ALTER TABLE shop.carts DROP note', true],
  ['tests/test_tidy.py', 'DROP TABLE shop.carts', false],
])('%s with a new "%s" is named: %s', async (path, statement, isNamed) => {
  const write = (text: string) => `from cassandra.cluster import Session\n\ndef up(session):\n    ${text}\n`
  const repository = commitFiles({ ...cluster, [path]: write('pass') })
  repository.write(path, write(`session.execute("${statement}")`))
  expect((await repository.foretell('diff')).output.includes(path)).toBe(isNamed)

  // It is no longer new when the file changes again.
  repository.commit()
  repository.write(path, `# Tidy up\n${repository.read(path)}`)
  expect((await repository.foretell('diff')).output).toContain('No changes')
})

test('a moved submodule that is not checked out is listed, and changes no status', async () => {
  const repository = commitFiles({ ...cluster, '.gitmodules': '[submodule "ops"]\n\tpath = ops\n\turl = ../ops\n' })
  const point = (digit: string) =>
    repository.git('update-index', '--add', '--cacheinfo', `160000,${digit.repeat(40)},ops`)
  point('1')
  repository.git('-c', 'user.name=Test', '-c', 'user.email=test@example.com', 'commit', '--quiet', '--message=Add')
  expect(await diff(repository)).toMatchObject({ status: 0, unread: [] })

  point('2')
  expect(await diff(repository)).toMatchObject({ status: 0, unread: ['ops'] })
})

test('a new table with an old flaw is the only one that is shown', async () => {
  const write = (name: string) => `CREATE TABLE shop.${name} (id uuid PRIMARY KEY) WITH compacton = {};\n`
  const repository = commitFiles({ ...cluster, 'prod/cql/01-old.cql': write('old') })
  repository.write('prod/cql/02-new.cql', write('new'))
  const { output } = await repository.foretell('diff')

  expect(output).toContain('02-new.cql')
  expect(output).not.toContain('01-old.cql')
})

test('a rollback script has no row, and the clients of a renamed folder are not new', async () => {
  const driver = 'datastax-java-driver {\n  basic.contact-points = ["10.1.0.1:9042"]\n}\n'
  const paths = ['app1', 'app2'].map(host => `${host}/etc/shop/application.conf`)
  const repository = commitFiles({
    ...role,
    'hosts.ini': writeInventory('1'),
    'cql/1_init.up.cql':
      "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};\n",
    ...Object.fromEntries(paths.map(path => [`hosts/${path}`, driver])),
  })
  repository.remove('hosts')
  for (const path of paths) repository.write(`sites/east/${path}`, driver)
  repository.write('cql/2_items.up.cql', 'CREATE TABLE shop.items (id int PRIMARY KEY);\n')
  repository.write('cql/2_items.down.cql', 'DROP TABLE shop.items;\n')

  const { output } = await repository.foretell('diff')
  expect(output).toContain('2_items.up.cql')
  expect(output).not.toMatch(/down\.cql|[Cc]lient|Review/)
})
