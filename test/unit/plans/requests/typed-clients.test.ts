/** Tests the plans of an edit that turns on logins or TLS in the nodes and in their client. */
import { expect, test } from 'vitest'
import { planReplacement } from '../../changes/review-fixture.ts'
import { threeHosts } from '../../changes/workspaces.ts'

const files = `${threeHosts}#- app/application.conf
datastax-java-driver {
  basic.contact-points = ["10.0.0.1:9042", "10.0.0.2:9042"]
  basic.load-balancing-policy.local-datacenter = datacenter1
  basic.request.consistency = LOCAL_QUORUM
  basic.session-keyspace = shop
  # options
}
`

const formatLogin = (user: string) =>
  `advanced.auth-provider { class = PlainTextAuthProvider, username = ${user}, password = tangerine }`

const planLogin = (user: string) =>
  planReplacement(
    files,
    ['cluster_name', 'authenticator: PasswordAuthenticator\nauthorizer: CassandraAuthorizer\ncluster_name'],
    ['# options', formatLogin(user)],
  )

test.each([
  ['checkout', 'checkout'],
  ['scanUser', '"scanUser"'],
  ['cassandra', 'app'],
])('a client that logs in as %s gets the role %s', (user, role) => {
  const text = planLogin(user)
    .steps.flatMap(({ actions }) => actions.map(action => action.do))
    .join('\n')

  expect(text).toContain(`CREATE ROLE ${role} WITH LOGIN`)
  expect(text).toContain(` TO ${role}\``)
  expect(text.includes('must use its new role instead')).toBe(user === 'cassandra')
  expect(text).not.toContain('tangerine')
})

const planTls = (options = '') =>
  planReplacement(
    files,
    [
      'cluster_name',
      'client_encryption_options: { enabled: true, keystore: /k.p12, keystore_password: plum }\ncluster_name',
    ],
    [
      '# options',
      `advanced.ssl-engine-factory { class = DefaultSslEngineFactory, truststore-path = /t.p12, truststore-password = fig${options} }`,
    ],
  )

test('new credentials and a new truststore are part of the step that deploys the client', () => {
  for (const { summary, coverage } of [planLogin('checkout'), planTls()])
    expect([summary[0]!.kind, coverage.notAnalyzed]).toEqual(['good', []])
})

test('other options of TLS, and a changed password, are still not analyzed', () => {
  const plans = [
    planTls(', cipher-suites = [TLS_RSA_WITH_AES_128_CBC_SHA]'),
    planReplacement(files.replace('# options', formatLogin('checkout')), ['tangerine', 'mango']),
  ]
  expect(plans.map(({ coverage }) => coverage.notAnalyzed.map(({ reason }) => reason))).toEqual([
    [expect.stringMatching(/^`advanced.ssl-engine-factory.cipher-suites/)],
    [expect.stringMatching(/^`advanced.auth-provider.password` of/)],
  ])
})
