/** Tests that secrets are redacted from every source line and message that is shown. */
import { expect, test } from 'vitest'
import { redactLine, redactLineInContext, redactMessage } from '../../../server/src/core/source/redact-secrets.ts'

const key = 'yAnz5TF+lXXJte14tji3zlMNq+hd2rYUIgJBgB3fBmk='

test.each([
  [`PrivateKey = ${key}`, key],
  [`PresharedKey=${key} # old`, key],
  [`privatekey = ${key}`, key],
  [`#PrivateKey = ${key}`, key],
  [`PostUp = wg set %i private-key <(echo ${key})`, key],
  ['    keystore_password: hunter2', 'hunter2'],
  ['    keystore_password: "hunter 2"', 'hunter'],
  ['  truststore_password: hunter2 # change', 'hunter2'],
  ['server_encryption_options: { keystore_password: hunter2, enabled: true }', 'hunter2'],
  ["CREATE ROLE a WITH PASSWORD = 'hunter2' AND LOGIN = true;", 'hunter2'],
  ["create user a with password 'hunter2'", 'hunter2'],
  ['JVM_OPTS="$JVM_OPTS -Djavax.net.ssl.keyStorePassword=hunter2"', 'hunter2'],
  ['-Dcom.sun.management.jmxremote.password=hunter2', 'hunter2'],
  ['nodetool -u me -pw hunter2 status # password', 'hunter2'],
  ['api_key: hunter2', 'hunter2'],
  ['  keystore_pasword: hunter2', 'hunter2'],
  ['  keystore_passwrd: hunter2', 'hunter2'],
  ['truststore_paswrod: hunter2', 'hunter2'],
  ['PrivatKey = hunter2', 'hunter2'],
  ['DB_PASS=hunter2', 'hunter2'],
  ['export PASS=hunter2', 'hunter2'],
  ['GITHUB_TOKEN=hunter2', 'hunter2'],
  ['token: hunter2', 'hunter2'],
  ['Authorization: Bearer hunter2hunter2', 'hunter2'],
  ['curl -H "X-Auth: Bearer hunter2hunter2"', 'hunter2'],
  ['curl -u admin:hunter2 http://10.0.0.1/', 'hunter2'],
  ['curl --user "admin:hunter2" http://10.0.0.1/', 'hunter2'],
  ['proxy: http://admin:hunter2@proxy.example:3128', 'hunter2'],
  ['git clone https://hunter2hunter2@git.example/x', 'hunter2'],
  ['mysql -u root -phunter2 -e x', 'hunter2'],
  ['sshpass -p hunter2 ssh db1', 'hunter2'],
  ['sshpass -phunter2 ssh db1', 'hunter2'],
  ['cqlsh -u cassandra -p hunter2 db1', 'hunter2'],
  ['nodetool -u me -pw hunter2 status', 'hunter2'],
  ['nodetool --password hunter2 status', 'hunter2'],
  ['keytool -list -storepass hunter2 -keystore x', 'hunter2'],
  ['keytool -list -keypass "hunter 2"', 'hunter'],
  ['storepass: hunter2', 'hunter2'],
  ['KEYPASS=hunter2', 'hunter2'],
  ['truststore_pw: hunter2', 'hunter2'],
  ["LOGIN bob 'hunter2'", 'hunter2'],
  ['LOGIN bob hunter2', 'hunter2'],
  ['monitorRole hunter2', 'hunter2'],
  ['-javaagent:/opt/agent.jar=host=x,password=hunter2', 'hunter2'],
  ['aws_secret_access_key = hunter2', 'hunter2'],
  ['note: ghp_hunter2hunter2hunter2', 'hunter2'],
  ['keystore_password: 12345678', '12345678'],
  [`x${'y'.repeat(30000)} PrivateKey = ${key}`, key],
])('%.60s', (line, secret) => {
  const redacted = redactLine(line)
  expect(redacted).not.toContain(secret)
  expect(redacted).toHaveLength(line.length)
})

test.each([
  ['authenticator: PasswordAuthenticator'],
  ['keystore: conf/.keystore'],
  ['listen_address: 10.20.0.11'],
  ["CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}"],
  ['require_client_auth: true'],
  ['initial_token: -9223372036854775808'],
  ['num_tokens: 16'],
  ['credentials_validity: 2000ms'],
  ['monitorRole readonly'],
  ['docker run -u 999:999 cassandra'],
  ['data: /var/lib/cassandra/storage/production/europe/first'],
  ['SELECT token(id) FROM shop.orders WHERE id = 3;'],
  ['seeds: "10.0.0.1,10.0.0.2" # ask ops@example.org'],
])('does not redact %s', line => {
  expect(redactLine(line)).toBe(line)
})

test.each([
  [`${key} is no address`, key],
  ['-Djavax.net.ssl.keyStorePassword=hunter2 is given twice', 'hunter2'],
  ['"https://admin:hunter2@vault.example/x" is no number', 'hunter2'],
  ['sshpass -p hunter2 is run as root', 'hunter2'],
])('redacts the secret in the message %s', (sentence, secret) => {
  expect(redactMessage(sentence)).not.toContain(secret)
  expect(redactMessage(sentence)).toHaveLength(sentence.length)
})

test.each([
  ['keystore_password: write the password of the keystore, or leave out the line'],
  ["The password 'cassandra' of the default role is known to everybody"],
  ['environments/production/europe/cassandra/storage/first is read twice'],
  ['Give -pw a file and --password none'],
  ['dc=dc1 and rack=r1 are missing'],
])('does not redact the message %s', sentence => {
  expect(redactMessage(sentence)).toBe(sentence)
})

/** Repeats the prefix of each pattern without the text that would complete it, to provoke backtracking. */
test('no line makes a redaction pattern slow', () => {
  const prefixes = [
    'p',
    'pa',
    'pas',
    'pw',
    'token ',
    '://',
    '://a:',
    'mysql ',
    ' -u a',
    ' -p ',
    'LOGIN a ',
    'secret"',
    '-pw ',
  ]
  for (const prefix of prefixes) {
    const line = prefix.repeat(2000 / prefix.length)
    expect(redactLine(line)).toHaveLength(line.length)
    const longText = prefix.repeat(100_000)
    expect(redactMessage(longText)).toHaveLength(longText.length)
  }
})

test('shows only the first characters of a public key', () => {
  expect(redactLine('PublicKey = HIgo9xNzJMWLKASShiTqIybxZ0U3wGLiUeJ1PKf8ykw=')).toBe(
    `PublicKey = HIgo${'•'.repeat(40)}`,
  )
})

test('redacts a long line in linear time', () => {
  const redacted = redactLine(`password${'x'.repeat(1_000_000)}`)
  expect(redacted).toHaveLength(1_000_008)
  expect(redactLine(`a = 1, password = hunter2${'x'.repeat(5000)}`)).not.toContain('hunter2')
})

test('redacts the value of an explicit YAML key on the next line', () => {
  const lines = ['? truststore_password', ': hunter2', '? note', ': words']
  const redacted = lines.map((_, line) => redactLineInContext(index => lines[index]!, line))
  expect(redacted).toEqual([lines[0], ': •••••••', lines[2], lines[3]])
})

test('redacts a value on the lines below its key', () => {
  const lines = [
    'client_encryption_options:',
    '    keystore_password:',
    '        hunter2',
    '',
    '        hunter3',
    '    enabled: true',
    '    note:',
    '        words',
  ]
  const redacted = lines.map((_, line) => redactLineInContext(index => lines[index]!, line))
  expect(redacted).toEqual([
    lines[0],
    lines[1],
    '        •••••••',
    '',
    '        •••••••',
    '    enabled: true',
    '    note:',
    '        words',
  ])
})
