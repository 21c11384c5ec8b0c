/** Tests the review and the plan of a repository with staging and production, on Ansible and on Kustomize. */
import { describe, expect, test } from 'vitest'
import { shortenClusterName } from '../../../server/src/core/model/cluster/cluster-name.ts'
import { ansibleSite, templatePath, toSourceFiles } from '../../support/ansible-site.ts'
import { commitFiles, type MemoryRepository } from '../cli/memory-repository.ts'

const production = 'inventories/prod/group_vars/cassandra.yml'

const createSite = (files: Readonly<Record<string, string>> = {}) =>
  commitFiles(
    toSourceFiles({
      ...ansibleSite,
      [production]: 'cluster: shop\nseeds: 10.1.0.1,10.1.0.2\nheap: 4G\n',
      'inventories/staging/group_vars/cassandra.yml': 'cluster: shop\nseeds: 10.2.0.1,10.2.0.2\nheap: 2G\n',
      'roles/cassandra/tasks/main.yml': ['cassandra.yaml', 'jvm-server.options']
        .map(name => `- template: { src: ${name}.j2, dest: /etc/cassandra/${name} }\n`)
        .join(''),
      'roles/cassandra/templates/jvm-server.options.j2': '-Xms{{ heap }}\n-Xmx{{ heap }}\n',
      ...files,
    }),
  )

const createOverlays = () =>
  commitFiles(
    toSourceFiles({
      'base/kustomization.yaml': 'resources: [db.yaml]\n',
      'base/db.yaml': `apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: shop }
spec:
  cassandra:
    serverVersion: "4.1.5"
    resources:
      limits: { cpu: 2 }
    config:
      cassandraYaml:
        concurrent_reads: 32
    datacenters:
      - metadata: { name: east }
        size: 3
`,
      'trial/kustomization.yaml': 'namespace: trial\nresources: [../base]\n',
      'live/kustomization.yaml':
        'namespace: live\nresources: [../base]\npatches:\n  - { path: more.yaml, target: { kind: K8ssandraCluster } }\n',
      'live/more.yaml': '- { op: replace, path: /spec/cassandra/resources/limits/cpu, value: 4 }\n',
    }),
  )

const ask = async ({ foretell }: MemoryRepository, ...argv: string[]) =>
  (await foretell(...argv)).output.replace(/\s+/g, ' ')

describe('a review', () => {
  test('has the values of each cluster under its heading, and what they share once', async () => {
    const repository = createSite()
    repository.replace(/prod\/group_vars/, '4G', '6G')
    repository.replace(/yaml\.j2/, /$/, 'file_cache_size: 1024MiB\n')

    const text = await ask(repository, 'diff')
    expect(text).toMatch(
      /Clusters shop \(prod\) and shop \(staging\) ─+ [\w ]+ file_cache_size: not set → 1024MiB on every node/,
    )
    expect(text).toMatch(/Cluster shop \(prod\) ─+ [\w :]+-Xms and -Xmx from 4 GiB to 6 GiB\. \S+cassandra\.yml:3/)
    expect(text.match(/file_cache_size/g)).toHaveLength(1)
    expect(await ask(repository, 'diff', '--format', 'markdown')).toMatch(/#### Cluster shop \\?\(prod\\?\) \*\*/)
  })

  test('puts an error in a shared line under all its clusters', async () => {
    const repository = createOverlays()
    repository.replace(/db\.yaml/, 'concurrent_reads', 'concurent_reads')

    const text = await ask(repository, 'diff')
    expect(text).toContain('Clusters shop (live) and shop (trial)')
    expect(text).not.toContain('next restart')
  })

  test('names a JSON patch of the nodes as not analyzed', async () => {
    const repository = createOverlays()
    repository.replace(/more/, 'value: 4', 'value: 8')

    expect(await ask(repository, 'diff')).toContain(
      'live/more.yaml:1: `resources > limits > cpu` was changed from 4 to 8.',
    )
    expect((await repository.foretell('plan', '--require-complete')).status).toBe(1)
  })

  test.each([
    ['a decrypted vault', 'inventories/prod/group_vars/all/vault.yml', ''],
    [
      'a variable that feeds a password',
      'group_vars/all.yml',
      'client_encryption_options:\n  keystore_password: {{ pin }}\n',
    ],
  ])('shows no value from %s', async (_, path, lines) => {
    const repository = createSite({
      [path]: 'pin: 7311\n',
      [templatePath]: `${ansibleSite[templatePath]}compaction_throughput_mb_per_sec: {{ pin }}\n${lines}`,
    })
    repository.write(path, 'pin: 7422\n')

    expect(await ask(repository, 'diff')).toContain('The values are not shown.')
    for (const command of ['diff', 'plan'])
      expect(await ask(repository, command, '--format', 'json')).not.toMatch(/7311|7422/)
  })
})

describe('a plan', () => {
  test('stands once for clusters with equal commands, and in JSON for each', async () => {
    const repository = createSite()
    repository.replace(/yaml\.j2/, /$/, 'file_cache_size: 1024MiB\n')

    const text = await ask(repository, 'plan')
    expect(text).toContain('Clusters shop (prod) and shop (staging): apply your edit')
    expect(text).toMatch(/In shop \(prod\): Nodes prod\/db1.* In shop \(staging\): Nodes staging\/db1/)
    expect(text.match(/nodetool drain/g)).toHaveLength(1)
    expect(JSON.parse((await repository.foretell('plan', '--format', 'json')).output).steps).toHaveLength(2)
  })

  test('takes the short and the whole name, and has the namespace of the overlay', async () => {
    const repository = createOverlays()
    repository.replace(/db\.yaml/, '32', '48')

    for (const name of ['shop (live)', 'shop (live/kustomization.yaml/live)']) {
      const text = await ask(repository, 'plan', '--cluster', name)
      expect(text).toContain('kubectl -n live ')
      expect(text).not.toContain('trial')
    }
  })

  test.each(['group_vars/all.yml', 'group_vars/all/vault.yml'])(
    'names a stage of TLS, and its variable in %s',
    async path => {
      const repository = createSite()
      const lines = ['enabled: true', 'optional: {{ lax }}', 'keystore: /srv/node.p12', 'keystore_password: tangerine']
      repository.replace(/yaml\.j2/, /$/, `client_encryption_options:\n${lines.map(line => `  ${line}\n`).join('')}`)
      repository.write(path, 'lax: "false"\n')

      expect(await ask(repository, 'plan', '--cluster', 'shop (prod)')).toContain(
        `but with \`optional: true\` in \`client_encryption_options\` (variable \`lax\` in ${path}:1).`,
      )
    },
  )

  test('has no steps only for the cluster that an error stops', async () => {
    const repository = createSite()
    repository.replace(/prod\/group_vars/, 'heap: 4G', 'heap: 4G\nreads: many')
    repository.replace(/staging\/group_vars/, '2G', '3G')

    const { status, output } = await repository.foretell('plan')
    expect(status).toBe(1)
    expect(output).toContain('There are no steps for cluster shop (prod)')
    expect(output).toContain('Cluster shop (staging): apply your edit')
    expect(output).not.toContain('Cluster shop (prod)')
  })
})

test.each([
  [
    ['a (k8s/eu/prod/x.yaml/p)', 'a (k8s/us/staging/x.yaml/s)', 'a (compose.yaml)'],
    ['a (prod)', 'a (staging)', 'a (compose.yaml)'],
  ],
  [
    ['a (x/eu/prod)', 'a (x/eu/qa)', 'a (x/us/prod)'],
    ['a (eu/prod)', 'a (eu/qa)', 'a (us/prod)'],
  ],
  [
    ['a (x/y)', 'a (y/x)'],
    ['a (x/y)', 'a (y/x)'],
  ],
  [
    ['a (x)', 'a (x/y/x)'],
    ['a (x)', 'a (y)'],
  ],
  [
    ['a (x/y)', 'b (x/z)'],
    ['a (x/y)', 'b (x/z)'],
  ],
])('short names stay unique: %j', (names, short) => {
  expect(names.map(name => shortenClusterName(name, names))).toEqual(short)
})
