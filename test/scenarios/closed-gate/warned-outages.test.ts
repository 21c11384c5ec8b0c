/** Warnings about a node that will not come back, or a client that cannot connect, close the gate. */
import { describe, expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'
import { healthy, listOpenGates, patch, savedOutput, snapshotOf, withDriver } from './workspaces.ts'

const running = healthy + savedOutput
const withTls = (node: string, more: string) =>
  patch(
    node,
    `server_encryption_options: { internode_encryption: all, keystore: a.p12, keystore_password: x, truststore: b.p12${more} }`,
  )
const withOption = (option: string) => `\n#- dc1/db2/jvm-server.options\n-Dcassandra.${option}\n`

test.each([
  [
    'a lost truststore password',
    `${withTls('*', ', truststore_password: x')}${withTls('db2', '')}\n#- cassandra: 5.0`,
    ['db1', 'db3'],
  ],
  ['an option that keeps a node out of the ring', withOption('join_ring=false'), ['db1', 'db3']],
  ['an option that only skips a check', withOption('ignore_rack=true'), ['db1', 'db2', 'db3']],
  ["the shipped example as the clients' address", patch('db2', 'broadcast_rpc_address: 1.2.3.4'), ['db1', 'db3']],
])('%s', (_, files, open) => {
  expect(listOpenGates(running + files)).toEqual(open)
})

describe('with a separate port for TLS', () => {
  const writeFiles = (port: number, usesTls: boolean, isOptional = false) =>
    running +
    patch(
      '*',
      `native_transport_port_ssl: 9142\nclient_encryption_options: { enabled: true, optional: ${isOptional}, keystore: a.p12, keystore_password: x }`,
    ) +
    withDriver('orders', [port, port]) +
    (usesTls ? 'datastax-java-driver.advanced.ssl-engine-factory.class = DefaultSslEngineFactory\n' : '')

  test.each([
    ['TLS on the plain port', writeFiles(9042, true), 'error', 'Use port 9142'],
    ['TLS on neither port', writeFiles(7000, true), 'error', 'Use port 9142'],
    ['no TLS on the TLS port', writeFiles(9142, false), 'warning', 'Enable TLS in the client'],
  ])('%s closes the gate', (_, files, severity, help) => {
    expect(getFindings('client/wrong-port', files)).toMatchObject([{ severity, help: expect.stringContaining(help) }])
    expect(listOpenGates(files)).toEqual([])
  })

  test.each([
    ['TLS on the TLS port', writeFiles(9142, true)],
    ['no TLS on the plain port', writeFiles(9042, false)],
    ['no TLS on a port where it is optional', writeFiles(9142, false, true)],
  ])('%s is fine', (_, files) => {
    expect(getFindings('client/wrong-port', files)).toEqual([])
    expect(listOpenGates(files)).toHaveLength(3)
  })
})

test('data in an emptyDir is a fault, because a pod is restarted by deleting it', () => {
  const { faults } = snapshotOf(`#- db.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  replicas: 3
  template:
    spec:
      containers:
        - name: cassandra
          image: cassandra:4.1
          env: [{ name: CASSANDRA_SEEDS, value: db-0.db }]
          volumeMounts: [{ name: data, mountPath: /var/lib/cassandra }]
      volumes: [{ name: data, emptyDir: {} }]
`)
  expect(faults.standing.map(({ rule }) => rule)).toContain('deploy/data-not-persistent')
})
