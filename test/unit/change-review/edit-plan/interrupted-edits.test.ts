/** Tests that the plans of typed edits trust neither an earlier stream, nor a stage that only the files show. */
import { expect, test } from 'vitest'
import { planEdit } from '../../../../server/src/core/change-review/edit-plan/plan-edit.ts'
import { isSimulated, type Plan } from '../../../../server/src/core/plans/plan.ts'
import type { PlanClusterState } from '../../../../server/src/core/plans/procedure.ts'
import { parsePlanRequest } from '../../../../server/src/core/plans/requests/plan-request.ts'
import { isStreaming } from '../../../../server/src/core/plans/safety/step-actions.ts'
import { unwrap } from '../../../support/unwrap.ts'
import { createClusterState, requirePlan } from '../../plans/plan-fixtures.ts'
import { buildCluster } from '../../plans/safety/cluster-sketch.ts'
import { expectSafeStreams, streamingRequests } from '../../plans/safety/stream-law.ts'

function planTyped(base: PlanClusterState, edited: PlanClusterState): Plan {
  return unwrap(planEdit(base.snapshot, edited.snapshot)).plans.find(isSimulated)!
}

// A replacement and a dead node leave no edit that tells them from a healthy cluster.
const typedRequests = streamingRequests.filter(
  ([name, options]) => !['replace-node', 'remove-node'].includes(name) && !options.includes('--dead'),
)

test.each(typedRequests)('the finished edit of %s %s survives an interruption', (name, options) => {
  const base = buildCluster({ nodes: [4, 2], keyspaces: { shop: [3, 2], events: [0, 2] }, version: '4.1' })
  const plan = planTyped(base, requirePlan(name, unwrap(parsePlanRequest(options)), base).steps.at(-1)!.after)

  expect(plan.steps.some(({ actions }) => actions.some(isStreaming))).toBe(true)
  expectSafeStreams(plan)
})

test('a typed replacement survives an interruption', () => {
  const base = buildCluster({ nodes: [4], keyspaces: { shop: [3] }, version: '4.1' })
  const files = [...base.snapshot.parsed.values()].map(({ file: { path, text } }) => ({
    path,
    text: text.replaceAll('10.20.1.4', '10.20.1.9'),
  }))
  const option = { path: 'dc1/a4/jvm-server.options', text: '-Dcassandra.replace_address_first_boot=10.20.1.4\n' }
  const plan = planTyped(base, createClusterState([...files, option]))

  expect(plan.name).toBe('replace-node')
  expectSafeStreams(plan)
})

function withLines(lines: string, output?: string): PlanClusterState {
  const { snapshot } = buildCluster({ nodes: [3], keyspaces: { shop: [3], system_auth: [3] }, version: '5.0' })
  const files = [...snapshot.parsed.values()].map(({ file: { path, text } }) => ({
    path,
    text: path.endsWith('cassandra.yaml') ? `${text}${lines}\n` : text,
  }))
  const outputs = [1, 2, 3].flatMap(n => (output ? { path: `dc1/a${n}/settings.txt`, text: output } : []))
  return createClusterState([...files, ...outputs])
}

const listChecks = ({ steps }: Plan): string =>
  steps.flatMap(({ preconditions }) => preconditions.map(({ description }) => description)).join('\n')

const stores = 'keystore: /tls/a.p12, keystore_password: plum, truststore: /tls/b.p12, truststore_password: fig'
const internode = (options: string) => `server_encryption_options: { ${options}, ${stores} }`
const client = (options: string) => `client_encryption_options: { ${options}, ${stores} }`
const logins = 'authenticator: PasswordAuthenticator'

test.each([
  [
    internode('internode_encryption: none'),
    internode('internode_encryption: all'),
    /"encryption: optionally encrypted".* no longer has that line, put its keystore and truststore in place, and first restart/,
  ],
  [
    internode('internode_encryption: all, optional: true'),
    internode('internode_encryption: all, optional: false'),
    /"Connect with TLS.*"encryption = encrypted"/,
  ],
  [client('enabled: true, optional: true'), client('enabled: true'), /must accept both .* put its keystore in place/],
  [logins, `${logins}\nauthorizer: CassandraAuthorizer`, /"Enable authentication on every node".* and reject `cqlsh/],
])('after %s, the plan checks the stage that it skips', (from, to, check) => {
  const plan = planTyped(withLines(from), withLines(to))
  expect(listChecks(plan)).toMatch(check)
  expectSafeStreams(plan)
})

test.each([
  ['PasswordAuthenticator', false],
  ['AllowAllAuthenticator', true],
])('if saved output shows %s on every node, that stage is checked: %s', (running, isChecked) => {
  const output = ` name          | value\n---------------+----------------------\n authenticator | ${running}\n cluster_name | orders\n\n(2 rows)\n`
  const plan = requirePlan('login', {}, withLines(logins, `cqlsh> SELECT * FROM system_views.settings;\n\n${output}`))
  expect(listChecks(plan).includes('already have the stage')).toBe(isChecked)
})
