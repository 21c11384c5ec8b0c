/** A word in place of a secret is a placeholder, unless the files show that nothing replaces it. */

import { expect, test } from 'vitest'
import { isWithheldSecret } from '../../../server/src/core/source/withheld-secret.ts'
import { createSnapshot } from '../../model-check/query-foretell.ts'
import { exampleInterface, exampleMesh, setKeyHook } from '../../support/example-mesh.ts'
import { parseFixture } from '../../support/fixture.ts'
import { runCommand } from '../cli/run-command.ts'

const listFindings = (text: string): readonly string[] =>
  createSnapshot(parseFixture(text).files).findings.flatMap(({ rule, severity }) =>
    /^wireguard|password/.test(rule) ? `${severity} ${rule}` : [],
  )

test.each([
  ...['REDACTED', '[removed]', '(hidden)', '********', 'KEYSTORE_PASSWORD', 'your-password-here', 'FROM_VAULT'].map(
    text => [text, true, true] as const,
  ),
  ...['NODE2_PUBLIC_KEY', 'serverPrivateKey', 'my_password', 'hidden-dragon', 'secret'].map(
    text => [text, true, false] as const,
  ),
  ...['', 'changeme', 'CHANGE_ME', 'deploy', 'kJvsj6pTHg3MuqEW78', '/etc/wireguard/private.key'].map(
    text => [text, false, false] as const,
  ),
])('"%s" as a key and as a password', (text, key, password) => {
  expect([isWithheldSecret(text, 'key'), isWithheldSecret(text, 'password')]).toEqual([key, password])
})

const cluster = exampleMesh(3, {}, true)
const withhold = (pattern: RegExp, word: string): string => cluster.replace(pattern, `$1 = ${word}`)

test.each([
  ['all private keys', withhold(/(PrivateKey).*/g, 'REDACTED'), false],
  ['all keys', withhold(/(\w+Key) .*/g, 'NODE_KEY'), false],
  ['one private key', withhold(/(PrivateKey).*/, 'REDACTED'), true],
  [
    'one public key',
    withhold(/(PublicKey).*/, 'DB2_PUBLIC_KEY').replace(/PrivateKey.*/g, `PostUp = ${setKeyHook}`),
    true,
  ],
  ['only the public keys', withhold(/(PublicKey).*/g, 'PEER_PUBLIC_KEY'), true],
  ['one empty key', withhold(/(PrivateKey).*/, ''), true],
  ['damaged keys', withhold(/(PrivateKey).*/g, 'kJvsj6pTHg3MuqEW78'), true],
])('check and simulate agree on %s', async (_, text, isMistake) => {
  expect(listFindings(text)[0]).toBe(isMistake ? 'error wireguard/unfilled-values' : undefined)
  const schema = "#- k.cql\nCREATE KEYSPACE k WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};\n"
  const files = parseFixture(text + schema).files.map(file => [file.path, file.text] as const)
  expect((await runCommand(['simulate', '--keyspace', 'k', '--level', 'ALL'], files)).output).toMatch(
    isMistake ? /^FAIL/m : /^OK/m,
  )
})

const compose = (image: string, mount: string): string =>
  `#- compose.yaml\nservices:\n  box:\n    image: ${image}\n    volumes: ['${mount}']\n`

test.each([
  ['./vpn/wg0.conf:/etc/wireguard/wg0.conf:ro', '', true],
  ['./vpn:/config/wg_confs', '', true],
  ['./vpn:/templates', '', false],
  ['./other:/config', '', false],
  ['./vpn:/config', '    entrypoint: /start.sh\n', false],
  ['./vpn:/config', '#- setup.sh\nsed -i "s|REDACTED|$KEY|" vpn/wg0.conf cassandra.yaml\n', false],
])('a key under the mount %s %s', (mount, rest, isMistake) => {
  const text = `#- vpn/wg0.conf\n${exampleInterface(1, { PrivateKey: 'REDACTED' })}${compose('linuxserver/wireguard', mount)}${rest}`
  expect(listFindings(text)).toEqual(isMistake ? ['warning wireguard/unfilled-values'] : [])
})

test('systemd-networkd can have a withheld key', () => {
  expect(listFindings('#- wg0.netdev\n[NetDev]\nName=wg0\nKind=wireguard\n[WireGuard]\nPrivateKey=REDACTED\n')).toEqual(
    [],
  )
})

const withPasswords = (...passwords: string[]): string =>
  `#- cluster: 1x${passwords.length}\n${passwords.map((password, i) => `#- dc1/db${i + 1}/cassandra.yaml (patch)\nserver_encryption_options:\n  keystore_password: ${password}\n`).join('')}`

test.each([
  [withPasswords('REDACTED', 'REDACTED'), 0],
  [withPasswords('changeme', 'changeme'), 1],
  [withPasswords('REDACTED', 'tr0ub4dor'), 2],
  [withPasswords('REDACTED') + compose('cassandra:4.1', './dc1/db1/cassandra.yaml:/etc/cassandra/cassandra.yaml'), 1],
  ["#- roles.cql\nCREATE ROLE app WITH PASSWORD = 'REDACTED';\n", 0],
])('passwords, case %#', (text, count) => {
  expect(listFindings(text)).toHaveLength(count)
})
