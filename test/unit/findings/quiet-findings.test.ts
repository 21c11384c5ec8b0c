/** Tests which infos people do not see, and that programs still get them. */
import { describe, expect, test } from 'vitest'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { runCommand } from '../cli/run-command.ts'

const createClient = (level: string, replication = "'dc1': 3, 'dc2': 3") => `#- cluster: 3x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${replication}};
CREATE TABLE shop.users (id int PRIMARY KEY);
#- app/src/main/resources/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.1.11:9042", "10.20.1.12:9042"]
  basic.session-keyspace = shop
  basic.load-balancing-policy.local-datacenter = dc1
  basic.request.consistency = ${level}
}
`
const code = `#- app/src/main/java/Users.java
import com.datastax.oss.driver.api.core.CqlSession;
class Users {
  void find(CqlSession session) { session.execute("SELECT id FROM users WHERE id = 1"); }
}
`

async function check(fixture: string, ...options: readonly string[]): Promise<string> {
  const files = parseFixture(fixture).files.map(({ path, text }) => [path, text] as const)
  return (await runCommand(['check', ...options], files)).output
}

const listEditorRules = (fixture: string): readonly string[] =>
  buildSnapshot(parseFixture(fixture))
    .getFileFindings('app/src/main/resources/application.conf')
    .map(({ rule }) => rule)

describe.each([
  {
    rule: 'client/default-serial-level',
    when: 'the code has no transaction',
    quiet: createClient('LOCAL_QUORUM') + code,
    shown: createClient('LOCAL_QUORUM'),
  },
  {
    rule: 'consistency/non-local-level',
    when: 'its level has a warning',
    quiet: createClient('QUORUM'),
    shown: createClient('QUORUM', "'dc1': 3, 'dc2': 3, 'dc3': 3"),
  },
])('$rule', ({ rule, when, quiet, shown }) => {
  test(`is left out only if ${when}`, async () => {
    expect(listEditorRules(quiet)).not.toContain(rule)
    expect(await check(quiet)).not.toContain(rule)
    expect(listEditorRules(shown)).toContain(rule)
    expect(await check(shown)).toContain(rule)
  })

  test.each(['--format json', '--verbose', '--fail-on info', `--select ${rule}`])(
    'is listed with %s',
    async options => {
      expect(await check(quiet, ...options.split(' '))).toContain(rule)
    },
  )

  test('is shown if foretell.yaml makes it a warning', () => {
    expect(listEditorRules(`${quiet}#- foretell.yaml\nrules: { ${rule}: warning }\n`)).toContain(rule)
  })
})
