/** The path `-`: the output of `helm template`, `kubectl kustomize` and `docker compose config`, and plain files. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { runCommandLine } from '../../../../server/src/cli/main.ts'
import { createNodeJsCliHost } from '../../../../server/src/entry/node-host.ts'
import { runCommand } from '../run-command.ts'

/** Like the StatefulSet of the Bitnami chart, it starts the entrypoint from a script. */
const manifests = `---
# Source: cassandra/templates/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db, namespace: shop }
spec:
  serviceName: db-headless
  replicas: 3
  template:
    spec:
      containers:
        - name: cassandra
          image: docker.io/bitnami/cassandra:5.0.5-debian-12-r7
          command:
            - bash
            - -ec
            - |
              if [[ $POD_NAME =~ -0$ ]]; then export CASSANDRA_PASSWORD_SEEDER=yes; fi
              /opt/bitnami/scripts/cassandra/entrypoint.sh /opt/bitnami/scripts/cassandra/run.sh
          env:
            - { name: CASSANDRA_CLUSTER_NAME, value: orders }
            - { name: CASSANDRA_SEEDS, value: db-0.db-headless.shop.svc.cluster.local }
            - { name: CASSANDRA_DATACENTER, value: east }
            - { name: CASSANDRA_ENDPOINT_SNITCH, value: GossipingPropertyFileSnitch }
          volumeMounts:
            - { name: data, mountPath: /bitnami/cassandra }
            - { name: scratch, mountPath: /opt/bitnami/cassandra/conf, subPath: conf }
      volumes:
        - { name: scratch, emptyDir: {} }
  volumeClaimTemplates:
    - metadata: { name: data }
`
const keyspace = (datacenter: string) =>
  `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', '${datacenter}': 3};\n`

const pipe = (standardInput: string, command: string, files: Record<string, string> = {}) =>
  runCommand(command.split(' '), Object.entries(files), { standardInput })

describe('rendered manifests', () => {
  test.each([
    ['nodes -', /db-0 \(seed\) +east +rack1 +unknown +<stdin>:5/],
    ['simulate - schema.cql --lose node:db-1', /Keyspace shop/],
    ['resilience schema.cql -', /LOCAL_QUORUM/],
    ['plan rolling-restart - schema.cql', /db-2/],
    ['init -', /east: <RF>/],
  ])('%s', async (command, expected) => {
    const { output, errorOutput, status } = await pipe(manifests, command, { 'schema.cql': keyspace('east') })
    expect({ errorOutput, status }).toEqual({ errorOutput: '', status: 0 })
    expect(output).toMatch(expected)
    expect(output).not.toContain('Not analyzed')
  })

  test('are checked together with the other paths', async () => {
    const { output, status } = await pipe(manifests, 'check - schema.cql --format concise', {
      'schema.cql': keyspace('west'),
    })
    expect(output).toMatch(/^schema\.cql:1:.*west/m)
    expect(output).toMatch(/^<stdin>:\d+:/m)
    expect(status).toBe(1)
  })

  test('are not mixed with their sources in the working directory', async () => {
    const { output } = await pipe(manifests, 'check -', { 'db.yaml': manifests.replace('replicas: 3', 'replicas: 5') })
    expect(output).toContain('Checked 3 nodes in 1 file:')
  })

  test('follow the foretell.yaml of the working directory', async () => {
    const run = (files: Record<string, string>) => pipe(manifests, 'check - --format concise', files)
    expect((await run({})).output).toContain('tokens/many-tokens')
    expect((await run({ 'foretell.yaml': 'rules:\n  tokens/many-tokens: off\n' })).output).not.toContain('many-tokens')
  })
})

test.each([
  ['cassandra.yaml', 'cluster_name: orders\nnum_tokens: many\n', /^<stdin>:2:/m],
  ['CQL', "CREATE KEYSPACE shop WITH replication = {'class': 'NoStrategy'};\n", /^<stdin>:1:/m],
  ['WireGuard', '[Interface]\nListenPort = 99999\n', /^<stdin>:2:/m],
])('%s is recognized by its content', async (_, text, expected) => {
  const { output, status } = await pipe(text, 'check - --format concise')
  expect(output).toMatch(expected)
  expect(status).toBe(1)
})

test.each([
  ['', 'check - --allow-empty', 'Standard input is empty'],
  ['\n', 'nodes -', 'Standard input is empty'],
  ['Error: chart not found\n', 'check - .', 'The format of standard input was not recognized'],
  ['apiVersion: v1\nkind: Namespace\nmetadata: { name: shop }\n', 'check -', 'was found in standard input'],
  [manifests, 'check - --fix', 'Option --fix needs files on disk'],
  [manifests, 'diff -', 'The diff command needs files on disk'],
  [manifests, 'diff --base main -', 'Option --base needs files on disk'],
  [manifests, 'init - --write', 'Option --write needs files on disk'],
  [manifests, 'check - --stdin --stdin-filename db.yaml', 'Use only one of them'],
])('rejects case %#', async (text, command, message) => {
  const { errorOutput, status } = await pipe(text, command)
  expect(errorOutput).toContain(message)
  expect(status).toBe(2)
})

test('reads the files that `docker compose config` mounts by absolute path', async () => {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'foretell-pipe-')))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  mkdirSync(join(folder, 'db'))
  writeFileSync(join(folder, 'db/location.txt'), 'dc=harbor\nrack=pier\n')
  const text = `name: shop
services:
  db1:
    image: cassandra:4.1
    environment:
      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
    volumes:
      - type: bind
        source: ${folder}/db/location.txt
        target: /etc/cassandra/cassandra-rackdc.properties
`
  let output = ''
  const write = (part: string) => {
    output += part
  }
  const host = createNodeJsCliHost(folder, {
    write,
    writeStderr: write,
    terminal: { colors: false, columns: 100 },
    readStdin: async () => ({ text }),
    startLanguageServer: async () => undefined,
    startMcpServer: async () => undefined,
  })
  expect(await runCommandLine(['nodes', '-', '--require-complete'], host)).toBe(0)
  expect(output).toMatch(/db1.* harbor +pier/)
})
