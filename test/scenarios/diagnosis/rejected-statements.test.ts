/** Tests `explain` on the rejections that cqlsh prints. */
import { expect, test } from 'vitest'
import recordings from '../../conformance/cql/schemas.json' with { type: 'json' }
import { share } from '../../support/test-size.ts'
import { findAll } from '../../unit/rules/rule-results.ts'
import { explain, findFirstLocation, unwrapAnswer } from './explain.ts'

const asCqlsh = (message: string): string =>
  `InvalidRequest: Error from server: code=2200 [Invalid query] message="${message}"`
const config = { 'foretell.yaml': 'cassandra: "5.0"\n' }
const members = 'CREATE TABLE members (id uuid PRIMARY KEY, name text);\n'

/** The message is that of the newest version, so the scripts are those that 5.0 and 6.0 both reject. */
const rejected = (recordings as string[][]).filter(([results]) => results!.endsWith('rr'))

test('every recorded rejection is accepted, and leads to the script that check reports', async () => {
  const missed: string[] = []
  for (const [, script, message] of share(rejected, 6)) {
    const answer = await explain(asCqlsh(message!), { ...config, 'db/002_change.cql': `${script};\n` })
    const isReported = findAll(`#- cassandra: 5.0\n#- db/002_change.cql\n${script};\n`).some(
      ({ severity }) => severity === 'error',
    )
    if (answer.includes('No error or warning') || (isReported && !answer.includes('db/002_change.cql:')))
      missed.push(`${message} ${script}`)
  }
  expect(missed).toEqual([])
})

test.each([
  'ConfigurationException: The wind blows from the west',
  'SyntaxException: The wind blows from the west',
  'AlreadyExists: The wind blows from the west',
  'Unauthorized: Error from server: code=2100 [Unauthorized] message="The wind blows from the west"',
  `<stdin>:3:${asCqlsh('The wind blows from the west')}`,
  'init.cql:9:Incomplete statement at end of file',
])('%s is an error, also without any files', async text => {
  expect(await explain(text, {})).toContain('Cassandra rejected the statement')
})

test('among several rejected scripts, the one that the message names comes first', async () => {
  const files = {
    ...config,
    'migrations/001_init.cql': members,
    'migrations/002_age.cql': 'ALTER TABLE members ADD age int NOT NULL;\n',
    'migrations/003_nick.cql': 'ALTER TABLE members ADD nick text DEFAULT null;\n',
  }
  const answer = await explain(
    "migrations/003_nick.cql:2:SyntaxException: line 1:34 mismatched input 'DEFAULT' expecting EOF",
    files,
  )
  expect(findFirstLocation(answer)).toBe('migrations/003_nick.cql:1')
  expect(answer).not.toContain('Likely cause')
})

test.each([
  ['cassandra: "4.0"', /clients\. Compare the script/],
  ['cassandra: "4.1"', /clients\. Write `ADD IF NOT EXISTS`/],
  ['', /From Cassandra 4\.1 on: Write `ADD IF NOT EXISTS`.* Before that: Compare/],
])('the advice on an existing column fits %j', async (version, advice) => {
  const answer = await explain(asCqlsh("Column with name 'name' already exists"), {
    'foretell.yaml': `${version}\n`,
    'schema.cql': members,
  })
  expect(unwrapAnswer(answer)).toMatch(advice)
})
