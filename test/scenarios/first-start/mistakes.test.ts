/** Mistakes that keep a new cluster or its clients from working, and that `check` reports without any option. */

import { describe, expect, test } from 'vitest'
import { runCommand } from '../../unit/cli/run-command.ts'
import { healthy, listFindings, mend, seeds, spoil, withSettings } from '../mending/first-draft.ts'

describe('a role with a password', () => {
  const withRoles = (statements: string) =>
    spoil([['schema', /$/, statements]], withSettings('authenticator: PasswordAuthenticator\n'))
  const check = (statements: string) => listFindings(withRoles(statements), 'security/role-without-login')
  const role = "CREATE ROLE driver WITH PASSWORD = 'login';\n"

  test.each([
    role,
    `${role}GRANT SELECT ON KEYSPACE routes TO driver;\nGRANT readers TO driver;\n`,
    `create role if not exists "Planner" with superuser = false and password = 'x';\n`,
    "CREATE ROLE driver WITH PASSWORD = 'x' AND LOGIN = false;\n",
  ])('cannot log in after %s', async statements => {
    expect(await check(statements)).toMatchObject([{ severity: 'warning', help: expect.stringContaining('LOGIN') }])
  })

  test.each([
    "CREATE ROLE driver WITH PASSWORD = 'x' AND LOGIN = TRUE;\n",
    "CREATE USER driver WITH PASSWORD 'x';\n",
    'CREATE ROLE readers;\n',
    "ALTER ROLE cassandra WITH PASSWORD = 'x' AND LOGIN = false;\n",
    `${role}ALTER ROLE Driver WITH LOGIN = true;\n`,
    `${role}GRANT driver TO planner;\n`,
    `${role}DROP ROLE IF EXISTS driver;\n`,
  ])('is not reported after %s', async statements => {
    expect(await check(statements)).toEqual([])
  })

  test('gets LOGIN from the fix', async () => {
    const { files } = await mend(withRoles(role))
    expect(files['schema.cql']).toContain("CREATE ROLE driver WITH LOGIN = true AND PASSWORD = 'login';")
  })
})

describe('seeds that are WireGuard endpoints', () => {
  const endpoints = '198.51.100.11,198.51.100.12,198.51.100.21,198.51.100.22'

  test.each([
    ['on every node', spoil([['cassandra.yaml', seeds, endpoints]])],
    ['in one entry of one list', spoil([['graz3/cassandra.yaml', '10.44.1.2', '198.51.100.12']])],
  ])('are one error %s, whose fix writes the tunnel addresses', async (_name, draft) => {
    const findings = (await listFindings(draft)).filter(({ rule }) => /^(?:reach|seeds)\//.test(rule))
    expect(findings.filter(({ causedBy }) => !causedBy)).toMatchObject([
      { rule: 'reach/seed-not-covered', severity: 'error', help: expect.stringContaining('10.44.1.2') },
    ])
    expect((await mend(draft)).files).toEqual(healthy)
  })

  test('are an error on a node that a misspelled cluster name sets apart', async () => {
    const draft = spoil([
      ['graz3/cassandra.yaml', seeds, endpoints],
      ['graz3/cassandra.yaml', 'Trams', 'Tramways'],
    ])
    expect(await listFindings(draft, 'reach/seed-not-covered')).toMatchObject([{ severity: 'error' }])
  })

  test('are found by host name too', async () => {
    const named = spoil([['wg0.conf', '198.51.100.11', 'porto1.example.net']])
    const { files } = await mend(spoil([['cassandra.yaml', '"10.44.1.1,', '"porto1.example.net,']], named))
    expect(files).toEqual(named)
  })

  test('are no error if a hook may forward the port', async () => {
    const draft = spoil([
      ['graz3/cassandra.yaml', '10.44.1.2', '198.51.100.12'],
      ['porto2/wg0.conf', 'MTU', 'PostUp = iptables -t nat -A PREROUTING -p tcp -j DNAT --to 10.44.1.2\nMTU'],
    ])
    expect(await listFindings(draft, 'reach/seed-not-covered')).toMatchObject([{ severity: 'warning' }])
  })
})

test.each([
  ['\nrpc_address', '\n  rpc_address'],
  ['\ncommitlog_sync:', '\n\n commitlog_sync:'],
  ['\nnum_tokens', '\n    num_tokens'],
])('an indented line is called that: %j', async (from, to) => {
  const draft = spoil([['graz1/cassandra.yaml', from, to]])
  const { output } = await runCommand(['check', '--format', 'concise', '--select', 'syntax'], Object.entries(draft))
  expect(output).toContain('this line is not indented like the other keys')
})

test('an excerpt of code shows the contact points, and no other string', async () => {
  const code = `from cassandra.cluster import Cluster
session = Cluster(["10.44.1.1", "10.44.1.2"], port=7000, auth_provider=login("app", "hunter22")).connect("routes")
`
  const { output } = await runCommand(['check', '--select', 'client'], Object.entries({ ...healthy, 'app.py': code }), {
    columns: 200,
  })
  expect(output).toContain('10.44.1.1", "10.44.1.2"]')
  expect(output).not.toContain('hunter22')
})
