/** Tests how `foretell diff` reviews the volumes, images and variables of Compose services and StatefulSets. */
import { describe, expect, test } from 'vitest'
import { reviewFixture, reviewReplacement } from './review-fixture.ts'

const compose = `#- compose.yaml
name: shop
x-environment: &environment
  CASSANDRA_CLUSTER_NAME: orders
  CASSANDRA_SEEDS: db1
services:
  db1:
    image: cassandra:4.1.8
    environment: *environment
    volumes:
      - one:/var/lib/cassandra
  db2:
    image: cassandra:4.1.8
    environment: *environment
    volumes:
      - ./two:/var/lib/cassandra
volumes:
  one: {}
`
const lost = ['error storage-replaced']

describe('Compose', () => {
  test.each([
    ['      - one:/var/lib/cassandra\n', '      - logs:/var/log/cassandra\n', '- one:/var/lib/cassandra'],
    ['- one:/var', '- /var', '- /var/lib/cassandra'],
    [
      '- one:/var/lib/cassandra',
      '- { type: tmpfs, target: /var/lib/cassandra }',
      '- { type: tmpfs, target: /var/lib/cassandra }',
    ],
    ['one:/var/lib/cassandra', 'one:/var/lib/cassandra/data', '- one:/var/lib/cassandra/data'],
    ['one:/var/lib/cassandra', 'one:/data', '- one:/data'],
    ['./two:', '/srv/two:', '- /srv/two:/var/lib/cassandra'],
    ['name: shop', 'name: store', 'name: store'],
    ['one: {}', 'one: { external: true }', 'one: { external: true }'],
    [
      'one: {}',
      'one: { driver_opts: { type: tmpfs, device: tmpfs } }',
      'one: { driver_opts: { type: tmpfs, device: tmpfs } }',
    ],
  ])('loses data from %j to %j', (from, to, line) => {
    expect(reviewReplacement(compose, [from, to])).toMatchObject({ findings: lost, lines: [line] })
  })

  test.each([
    [['one:/var/lib/cassandra', 'one:/var/lib/cassandra/:rw']],
    [['./two:', './two/:']],
    [
      [
        '- ./two:/var/lib/cassandra',
        '- ./two/data:/var/lib/cassandra/data\n      - ./two/commitlog:/var/lib/cassandra/commitlog',
      ],
    ],
    [
      ['- one:', '- first:'],
      ['one: {}', 'first: { name: shop_one }'],
    ],
  ] as const)('keeps the data with %j', (...replacements) => {
    expect(reviewReplacement(compose, ...replacements).findings).toEqual([])
  })

  test('reports an image that keeps its data in another folder', () => {
    const review = reviewReplacement(compose, ['image: cassandra', 'image: bitnami/cassandra'])
    expect(review.findings).toContain(lost[0])
  })

  test.each([
    ['cassandra:4.1.9', [], 'version version'],
    ['cassandra:5.0.4', [], 'version version'],
    ['cassandra:4.1.8-jammy', [], 'image image'],
    ['cassandra@sha256:0123', [], 'image image'],
    ['cassandra', ['warning floating-image-tag'], 'image image'],
    ['docker.io/library/cassandra:jammy', ['warning floating-image-tag'], 'image image'],
    ['cassandra:4.0.13', ['warning release-lowered'], 'version version'],
  ])('lists the image %s as one change', (image, findings, change) => {
    const review = reviewReplacement(compose, ['cassandra:4.1.8', image])
    expect(review).toMatchObject({ findings, changes: [change], changedLines: [`image: ${image}`] })
  })

  test('gives an upgrade its steps, and reports the number of tokens that the new image changes', () => {
    const review = reviewReplacement(compose.replaceAll('4.1.8', '3.11.17'), ['3.11.17', '4.1.8'])
    expect(review).toMatchObject({ findings: ['error immutable-setting'], lines: ['image: cassandra:4.1.8'] })
    expect(review.text).toContain('nodetool snapshot')
  })

  test('names every node that a shared variable affects', () => {
    const review = reviewReplacement(compose, ['NAME: orders', 'NAME: sales'])
    expect(review.changedLines).toEqual(['CASSANDRA_CLUSTER_NAME: sales'])
    expect(review.text).toContain('Nodes db1 and db2 will not start')
    expect(review.text).toContain('The same applies to node db2.')
  })
})

const statefulSet = `#- nodes.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ring
  namespace: store
spec:
  serviceName: db
  replicas: 3
  template:
    spec:
      containers:
        - name: cassandra
          image: cassandra:4.1.8
          env: [{ name: CASSANDRA_SEEDS, value: ring-0.db }]
          volumeMounts:
            - name: data
              mountPath: /var/lib/cassandra
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        storageClassName: fast
        resources: { requests: { storage: 1Ti } }
`

describe('a StatefulSet', () => {
  const templates = statefulSet.slice(statefulSet.indexOf('  volumeClaimTemplates'))

  test.each([
    [templates, '      volumes: [{ name: data, emptyDir: {} }]\n', lost, 'volumes: [{ name: data, emptyDir: {} }]'],
    ['ring', 'nodes', lost, 'name: nodes'],
    ['/var/lib/cassandra', '/var/lib/cassandra\n              subPath: db', lost, 'subPath: db'],
    ['1Ti', '2Ti', ['error statefulset-rejected'], 'resources: { requests: { storage: 2Ti } }'],
    ['fast', 'slow', ['error statefulset-rejected'], 'storageClassName: slow'],
    ['replicas: 3', 'replicas: 2', ['warning nodes-removed'], 'replicas: 2'],
    ['replicas: 3', 'replicas: 4', ['info node-joining'], 'replicas: 4'],
  ])('from %j to %j', (from, to, findings, line) => {
    expect(reviewReplacement(statefulSet, [from, to])).toMatchObject({ findings, lines: [line] })
  })

  test('leaves its claims behind in the old namespace', () => {
    expect(reviewReplacement(statefulSet, ['namespace: store', 'namespace: shop']).findings).toEqual(lost)
  })

  test('may write the same size in another unit', () => {
    expect(reviewReplacement(statefulSet, ['1Ti', '1024Gi']).changes).toEqual([])
  })
})

describe('cassandra.yaml', () => {
  const patch = (before: string, after: string, version = '4.1') =>
    reviewFixture(`#- cluster: 2x2\n#- cassandra: ${version}
#- dc1/*/cassandra.yaml (patch)\n${before}\n#- dc2/*/cassandra.yaml (patch)\n${before}\n#- edit
#- dc1/*/cassandra.yaml ${after}\n#- dc2/*/cassandra.yaml ${after}\n`)
  const tls = (options: string) =>
    `server_encryption_options: { keystore: /etc/node.jks, keystore_password: example, ${options} }`

  test('reports a deleted authenticator at its old line', () => {
    const review = patch('authenticator: PasswordAuthenticator', '(patch, without authenticator)')
    expect(review).toMatchObject({
      findings: ['warning authentication-disabled'],
      lines: ['authenticator: PasswordAuthenticator'],
    })
  })

  test.each([
    ['internode_encryption: none', 'internode_encryption: all, optional: true', []],
    ['internode_encryption: none', 'internode_encryption: dc', ['warning encryption-at-once']],
    ['internode_encryption: none', 'internode_encryption: dc, optional: true', []],
    ['internode_encryption: none', 'internode_encryption: all', ['warning encryption-at-once']],
    ['internode_encryption: dc', 'internode_encryption: all', ['warning encryption-at-once']],
  ])('internode TLS from %s to %s', (from, to, findings) => {
    expect(patch(tls(from), `(patch)\n${tls(to)}`).findings).toEqual(findings)
  })

  test('does not credit the steps of enabling TLS to an edit without `optional: true`', () => {
    const { report } = patch('num_tokens: 16', `(patch)\n${tls('internode_encryption: all')}`, '5.0')
    expect(report.procedures).toMatchObject([{ name: 'internode-encryption', isOutOfOrder: true }])
  })

  test('only warns about unknown seeds if the node has saved peers', () => {
    const seeds =
      'seed_provider: [{ class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{ seeds: 10.9.9.9 }] }]'
    const review = reviewFixture(`#- cluster: 1x3\n#- edit\n#- dc1/*/cassandra.yaml (patch)\n${seeds}\n`)
    expect(review.findings).toEqual(['warning seeds-replaced'])
  })
})
