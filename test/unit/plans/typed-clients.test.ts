/** Tests the plans of an edit that turns on logins or TLS in the nodes and in their client. */
import { expect, test } from 'vitest'
import { planReplacement } from '../changes/review-fixture.ts'
import { threeHosts } from '../changes/workspaces.ts'

const files = `${threeHosts}#- app/application.conf
datastax-java-driver {
  basic.contact-points = ["10.0.0.1:9042", "10.0.0.2:9042"]
  basic.load-balancing-policy.local-datacenter = datacenter1
  basic.request.consistency = LOCAL_QUORUM
  # options
}
`

const formatLogin = (user: string) =>
  `advanced.auth-provider { class = PlainTextAuthProvider, username = ${user}, password = tangerine }`

const planLogin = (user: string) =>
  planReplacement(
    files,
    ['cluster_name', 'authenticator: PasswordAuthenticator\ncluster_name'],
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
