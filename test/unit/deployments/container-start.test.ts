/** What a container runs and mounts when its declaration says so only indirectly. */
import { describe, expect, test } from 'vitest'
import { parseFixture } from '../../support/fixture.ts'
import { runCommand } from '../cli/run-command.ts'
import { compose, type Fields, manifest } from './container-fixtures.ts'
import { readDeployments } from './deployment-case.ts'
import { summarizeNodes } from './summarize-nodes.ts'

const run = (command: string, fixture: string) =>
  runCommand(
    command.split(' '),
    parseFixture(fixture).files.map(({ path, text }) => [path, text] as const),
  )

describe('start scripts', () => {
  const environment = { CASSANDRA_CLUSTER_NAME: 'shop' }

  test.each<[string, Fields, readonly string[]]>([
    ['"$@"', { command: ['sh', '/init.sh'] }, ['db shop']],
    ['"${@}"', { command: '/init.sh cassandra -f' }, ['db shop']],
    ['"$@"', { entrypoint: '/init.sh', command: 'cassandra -f' }, ['db shop']],
    ['"$@"', { command: 'sh /init.sh nodetool status' }, []],
  ])('pass %s to the entrypoint with %j', (args, fields, nodes) => {
    const service = compose({ db: { environment, volumes: ['./init.sh:/init.sh'], ...fields } })
    const script = `#- init.sh\ncqlsh -f /schema.cql &\nexec docker-entrypoint.sh ${args}\n`
    expect(summarizeNodes(service + script, 'cluster_name').nodes).toEqual(nodes)
  })

  const scripts = ['other', 'scripts']
    .map(name => `#- ${name}.sh\nexport CASSANDRA_CLUSTER_NAME=${name}\nexec docker-entrypoint.sh cassandra -f\n`)
    .join('')
  const both = ['./other.sh:/opt/other/start.sh', './scripts.sh:/opt/scripts/start.sh']

  test.each<[Fields, string]>([
    [{ working_dir: '/opt/scripts', entrypoint: 'bash ./start.sh' }, 'scripts'],
    [{ working_dir: '/opt', entrypoint: 'scripts/start.sh' }, 'scripts'],
    [{ entrypoint: 'bash opt/scripts/start.sh' }, 'scripts'],
    [{ working_dir: '/', entrypoint: ['sh', '-c', 'cd /opt/other; ./start.sh'], volumes: both.slice(0, 1) }, 'other'],
  ])('are found with %j', (fields, name) => {
    const summary = summarizeNodes(compose({ db: { volumes: both, ...fields } }) + scripts, 'cluster_name')
    expect(summary).toMatchObject({ nodes: [`db ${name}`], listed: [] })
  })

  test.each<Fields>([{}, { working_dir: '/opt/scripts', volumes: both.slice(0, 1) }])('are unknown with %j', fields => {
    const service = compose({ db: { environment, volumes: both, entrypoint: 'bash ./start.sh', ...fields } })
    expect(summarizeNodes(service + scripts).reasons).toContain('`./start.sh`, which was not found')
  })

  test('are not searched by name among hundreds of mounts, but are still found by their path', () => {
    const volumes = [both[1], ...Array.from({ length: 300 }, (_, i) => `/srv/disk${i}:/mnt/disk${i}`)]
    const summarize = (entrypoint: string) =>
      summarizeNodes(compose({ db: { volumes, entrypoint } }) + scripts, 'cluster_name')
    expect(summarize('bash start.sh').reasons).toContain('`start.sh`, which was not found')
    expect(summarize('bash /opt/scripts/start.sh').nodes).toEqual(['db scripts'])
  })
})

describe('mounts from outside the workspace', () => {
  const files = [
    'db1/conf/cassandra.yaml',
    'db2/conf/cassandra.yaml',
    'files/east_cassandra.yaml',
    'etc/cassandra.yaml',
  ]
    .map((path, i) => `#- ${path}\nnum_tokens: ${i + 1}\n`)
    .join('')
  const summarize = (mount: string) => summarizeNodes(compose({ db: { volumes: [mount] } }) + files, 'num_tokens')

  test.each([
    ['/home/me/lab/db2/conf/cassandra.yaml:/etc/cassandra/cassandra.yaml', 2],
    ['${LAB}/db1/conf:/etc/cassandra', 1],
    ['~/db/east_cassandra.yaml:/etc/cassandra/cassandra.yaml', 3],
  ])('%s is assumed to be the file whose path ends alike', (mount, tokens) => {
    expect(summarize(mount)).toMatchObject({ nodes: [`db ${tokens}`], reasons: expect.stringContaining('assumes') })
  })

  test.each([
    '${LAB}/conf/cassandra.yaml',
    '/srv/cassandra.yaml',
    '/srv/db3/etc/cassandra.yaml',
    './missing/db1/conf/cassandra.yaml',
  ])('%s stays unknown', source => {
    expect(summarize(`${source}:/etc/cassandra/cassandra.yaml`).nodes).toEqual(['db ?'])
  })
})

test.each([
  ['FROM cassandra:4.1\nCMD ["nodetool", "status"]', []],
  ['FROM cassandra:4.1\nCMD ["cassandra", "-f"]', ['db shop']],
  ['FROM cassandra:4.1 AS tool\nCMD ["nodetool", "status"]\nFROM tool', ['db shop']],
])('ENTRYPOINT keeps only the command of its own stage: %j', (start, nodes) => {
  const service = compose({ db: { build: '.', environment: { CASSANDRA_CLUSTER_NAME: 'shop' } } })
  const dockerfile = `#- Dockerfile\n${start}\nENTRYPOINT ["docker-entrypoint.sh"]\n`
  expect(summarizeNodes(service + dockerfile, 'cluster_name').nodes).toEqual(nodes)
})

describe('an image that a script builds', () => {
  const project = `${compose({ db: { image: 'cassandra-ssh:latest' } })}#- docker/node/Dockerfile
ARG BASE=4.1
FROM cassandra:$BASE
`
  const readVersion = (script: string) =>
    readDeployments(parseFixture(project + script).files).flatMap(({ nodes }) => nodes)[0]!.version?.value

  test.each([
    ['#- build.sh\ndocker build --no-cache -t cassandra-ssh ./docker/node', '4.1'],
    ['#- bin/build.sh\nNAME=cassandra-ssh\ndocker buildx build --tag=$NAME:latest -f docker/node/Dockerfile .', '4.1'],
    ['#- docker/node/build.sh\ndocker build --build-arg BASE=5.0 -t cassandra-ssh .', '5.0'],
    ['#- Makefile\nall:\n\tcd app && make\n\tcd docker/node && docker build . -t cassandra-ssh', '4.1'],
    ['#- build.sh\ndocker build -t cassandra-ssh:2 docker/node', undefined],
    ['#- build.sh\n# docker build -t cassandra-ssh docker/node', undefined],
  ])('%j gives version %s', (script, version) => {
    expect(readVersion(`${script}\n`)).toBe(version)
  })
})

describe('the Bitnami chart', () => {
  const values = '#- values.yaml\nreplicaCount: 1\ncluster: { seedCount: 1, datacenter: east }\n'

  test.each([
    'image: { registry: registry.example.org/bitnami, repository: cassandra, tag: 5.0.5 }',
    'image: { repository: mirror/library/cassandra, tag: 5.0.5 }',
    'global: { imageRegistry: registry.example.org }\nimage: { repository: db/cassandra, tag: 5.0.5 }',
  ])('starts a Bitnami image with %j', image => {
    const summary = summarizeNodes(`${values}${image}\n`, 'dc', 'authenticator')
    expect(summary).toMatchObject({ nodes: ['cassandra-0 east PasswordAuthenticator'], listed: [] })
  })

  test('is recognized by its start command in a rendered manifest', () => {
    const command = ['/opt/bitnami/scripts/cassandra/entrypoint.sh', '/opt/bitnami/scripts/cassandra/run.sh']
    const fixture = manifest({ container: { image: 'registry.example.org/db:5.0.5', command }, spec: { replicas: 1 } })
    expect(summarizeNodes(fixture, 'authenticator').nodes).toEqual(['db-0 PasswordAuthenticator'])
  })

  test('lists an init ConfigMap only if it is missing', () => {
    const fixture = `${values}initDBConfigMap: schema\n`
    const configMap =
      '#- schema.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: schema }\ndata: { a.cql: "" }\n'
    expect(summarizeNodes(fixture).listed).toEqual(['values.yaml:3'])
    expect(summarizeNodes(fixture + configMap).listed).toEqual([])
  })

  test.each([
    ['helm upgrade --install db bitnami/cassandra -f values.yaml \\\n  --set cluster.datacenter=west', true],
    ['helm install db oci://registry-1.docker.io/bitnamicharts/cassandra --version=10.6.9 -f values.yaml', true],
    ['helm install db bitnami/cassandra', true],
    ['helm install db bitnami/cassandra -f values.yaml --set dbUser.password=$PASSWORD', false],
    ['helm install cassandra-ui acme/ui -n cassandra --set replicas=2', false],
  ])('%j is listed: %s', async (command, isListed) => {
    const { output } = await run('check .', `${values}#- install.sh\n${command}\n`)
    expect(output.includes('install.sh:1')).toBe(isListed)
  })
})
