/** Tests that a password stays hidden when the `:` or `=` before it is missing, whatever the file then means. */
import { describe, expect, test } from 'vitest'
import { runCommand } from '../../unit/cli/run-command.ts'
import { startLspSession } from '../../unit/lsp/lsp-session.ts'

const secret = 'Quince47'
const node = `cluster_name: vault
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: GossipingPropertyFileSnitch
commitlog_sync: periodic
commitlog_sync_period: 10s
seed_provider: [{ class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{ seeds: 127.0.0.1 }] }]
`
const yaml = (options: string) => ['cassandra.yaml', `${node}server_encryption_options:${options}\n`] as const

describe.each<readonly [string, string]>([
  yaml(`\n  optional: true\n  truststore_password ${secret}\n  protocol: TLS`),
  yaml(`\n  optional: true\n  truststore_password\t"two ${secret}"`),
  yaml(`\n  optional: true\n  truststore_password;${secret}\n  protocol: TLS`),
  yaml(`\n  optional: true\n  truststore_password${secret}\n  protocol: TLS`),
  yaml(`\n  optional: true\n  ldap_passwd ${secret}\n  protocol: TLS`),
  yaml(`\n  optional: true\n  truststore_password\n    ${secret}\n  protocol: TLS`),
  yaml(`\n  optional: true\n  # truststore_password ${secret}\n  protocl: TLS`),
  // These are valid YAML, in which the line is a value or a key.
  yaml(`\n  truststore_password ${secret}`),
  yaml(`\n  truststore_password:${secret}`),
  yaml(`\n  optional: true\n    truststore_password ${secret}`),
  yaml(`\n  truststore_password ${secret}: x`),
  yaml(` { optional: true, truststore_password ${secret} }`),
  yaml(` { truststore_password:${secret} }`),
  ['cassandra-rackdc.properties', `dc=dc1\npassword ${secret}\nrack=r2 # row\n`],
  ['jvm-server.options', `-Djavax.net.ssl.trustStorePassword ${secret}\n`],
  ['jvm-server.options', `-Dagent.password=two ${secret}\n`],
  ['jvm-server.options', `-Dagent.password ${secret}\n-Xss256\n`],
  ['wg0.conf', `[Interface]\nPrivateKey ${secret}\n`],
])('%s, case %#', (path, text) => {
  const files = { 'cassandra.yaml': node, [path]: text }

  test.each([
    ['--verbose', '.'],
    ['--format', 'json'],
    ['--format', 'sarif'],
    ['--fix', '--diff'],
  ])('check %s %s', async (...options) => {
    const { output, errorOutput } = await runCommand(['check', '--cassandra', '5.0', ...options], Object.entries(files))
    if (options[0] !== '--fix') expect(output).toContain(path)
    expect(output + errorOutput).not.toContain(secret)
  })

  test('the editor', async () => {
    const editor = await startLspSession(files)
    await editor.open(path)
    const textDocument = { uri: editor.uri(path) }
    const responses = [
      [...editor.published.values()],
      await editor.request('textDocument/documentSymbol', { textDocument }),
    ]
    for (const [line, { length }] of text.split('\n').entries())
      for (const character of [Math.min(4, length), Math.max(0, length - 3)])
        responses.push(await editor.request('textDocument/hover', { textDocument, position: { line, character } }))
    await editor.end()
    expect(JSON.stringify(responses)).not.toContain(secret)
  })
})

test('explain does not repeat the line that Cassandra quotes', async () => {
  const error = `Invalid yaml: file:/etc/cassandra/cassandra.yaml
Error: while scanning a simple key
 in 'reader', line 9, column 3:
      truststore_password ${secret}
      ^
could not find expected ':'`
  const { output } = await runCommand(['explain', error], [yaml(`\n  optional: true\n  truststore_password ${secret}`)])
  expect(output).toContain('cassandra.yaml')
  expect(output).not.toContain(secret)
})

test('a column of a table is no password', async () => {
  const schema = 'CREATE TABLE shop.users (\n  id uuid PRIMARY KEY,\n  user_password text unique,\n);\n'
  expect((await runCommand(['check'], [['schema.cql', schema]])).output).toContain('user_password text')
})
