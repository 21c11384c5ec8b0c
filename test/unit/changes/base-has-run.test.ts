/** Tests that a review takes the statements of the base as run, and those of the edit as not. */
import { describe, expect, test } from 'vitest'
import { reviewFixture } from './review-fixture.ts'

const define = (verb: string, name: string, map: string): string =>
  `${verb} KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${map}};\n`
const cluster = `#- cluster: 1x3\n#- db/001_shop.cql\n${define('CREATE', 'shop', "'dc1': 3")}`

describe('a keyspace with too few replicas', () => {
  const thin = `#- db/002_cache.cql\n${define('CREATE', 'cache', "'dc1': 1")}`

  test('gets only the edit if the edit creates it', () => {
    const { text } = reviewFixture(`${cluster}#- edit\n${thin}`)
    expect(text).toContain('Raise the replication factor of cache to 3')
    expect(text).not.toMatch(/repair|foretell plan|only if/)
  })

  test.each([
    ['the edit alters it', '', `#- db/002_thin.cql\n${define('ALTER', 'shop', "'dc1': 1")}`],
    ['the base has its tables', '#- tables.cql\nCREATE TABLE cache.pages (id int PRIMARY KEY);\n', thin],
  ])('gets a repair if %s', (_, base, edit) => {
    expect(reviewFixture(`${cluster}${base}#- edit\n${edit}`).text).toContain('nodetool repair')
  })
})

describe('a guardrail that forbids a replication', () => {
  const guardrail =
    '#- dc1/*/cassandra.yaml (patch)\nmaximum_replication_factor_fail_threshold: 2\ndefault_keyspace_rf: 1\n'
  const listRefusals = (edit: string) =>
    reviewFixture(`#- cassandra: 5.0\n${cluster}#- edit\n${guardrail}${edit}`)
      .report.added.filter(({ rule }) => rule === 'replication/statement-refused')
      .map(({ severity, effect, span }) => `${severity} ${effect} ${span.file.path}`)

  test('rejects a new statement, but not one that has run', () => {
    expect(listRefusals(`#- db/002_cache.cql\n${define('CREATE', 'cache', "'dc1': 3")}`)).toEqual([
      'warning breaks-later db/001_shop.cql',
      'error refuses db/002_cache.cql',
    ])
  })
})

test('the first replicas of system_auth in a datacenter get a rebuild of their own', () => {
  const replicate = (map: string) => define('ALTER', 'shop', map) + define('ALTER', 'system_auth', map)
  const { text } = reviewFixture(`#- cluster: 2x3
#- */*/cassandra.yaml (patch)
authenticator: PasswordAuthenticator
#- db/001_shop.cql
${define('CREATE', 'shop', "'dc1': 3")}${define('ALTER', 'system_auth', "'dc1': 3")}#- edit
#- db/002_dc2.cql
${replicate("'dc1': 3, 'dc2': 3")}`)
  expect(text.match(/`nodetool rebuild[^`]*`/g)).toEqual([
    '`nodetool rebuild -ks shop -- dc1`',
    '`nodetool rebuild -ks system_auth -- dc1`',
  ])
})

describe('a datacenter that system_auth omits', () => {
  const logins = '#- */*/cassandra.yaml (patch)\nauthenticator: PasswordAuthenticator\n'
  const roles = (rf: number) => `#- db/002_roles.cql\n${define('ALTER', 'system_auth', `'dc1': ${rf}`)}`
  const review = (edit: string) =>
    reviewFixture(`#- cassandra: 5.0\n${cluster}${logins}${roles(3)}#- edit\n#- cluster: 2x3\n${logins}${edit}`)

  test('does not make Cassandra reject the statement that has run', () => {
    const { text, report } = review('')
    expect(text).not.toMatch(/reject/)
    expect(report.added.filter(({ severity }) => severity === 'error')).toEqual([])
    expect(text).toContain('Keyspace system_auth has no replicas in datacenter dc2')
  })

  test('makes it reject an edited statement', () => {
    expect(review(roles(2)).text).toContain('will reject this statement')
  })
})

test('an edit of a script that has run keeps the error of a later script that it breaks', () => {
  const scripts = (type: string) => `#- db/002_users.cql
CREATE TABLE shop.users (id int PRIMARY KEY, tags ${type});
#- db/003_index.cql
CREATE INDEX ON shop.users (KEYS(tags));
`
  const { added } = reviewFixture(`${cluster}${scripts('map<text, int>')}#- edit\n${scripts('set<text>')}`).report
  expect(added.filter(({ span }) => span.file.path === 'db/003_index.cql')).toMatchObject([{ severity: 'error' }])
})

test('what an ignored edit would do holds only if the user applies it', () => {
  const schema = (rf: number) => `#- schema.cql\n${define('CREATE', 'IF NOT EXISTS shop', `'dc1': ${rf}`)}`
  const { added } = reviewFixture(`#- cluster: 1x4\n${schema(3)}#- edit\n${schema(4)}`).report
  const find = (rule: string) => added.find(finding => finding.rule === rule)!
  const ignored = find('change/schema-edit-ignored')
  expect(ignored.causedBy).toBeUndefined()
  expect(find('change/replicas-moved')).toMatchObject({ causedBy: ignored.id, onlyIfApplied: true })
})
