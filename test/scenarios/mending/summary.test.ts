/** The summary of `foretell check --fix --not-deployed`. */

import { expect, test } from 'vitest'
import { type Flaw, mend, replication, spoil } from './first-draft.ts'

const summarize = async (...flaws: Flaw[]) => (await mend(spoil(flaws), '--diff')).errorOutput

test('it gives the old and the new value of each edit, and counts what remains', async () => {
  expect(
    await summarize(
      ['graz2/cassandra-rackdc', 'graz', 'Graz'],
      ['porto2/cassandra.yaml', 'Trams', 'Tram'],
      ['schema', replication, replication.replace("'graz': 3", "'graz': 2")],
      ['schema', /$/, 'CREATE TABLE routes.stops (id int PRIMARY KEY, code text NOT NULL);\n'],
    ),
  ).toMatchInlineSnapshot(`
    "Foretell would apply 2 fixes for mistakes:
      porto2/cassandra.yaml:1: Set cluster_name to Trams (was Tram).
      graz2/cassandra-rackdc.properties:1: Replace with graz (was Graz).
    Foretell would apply 1 fix for the usual design of a cluster on several machines:
      schema.cql:1: Change 2 to 3 ('graz': 2 becomes 'graz': 3).
    Foretell leaves 1 fix for you to decide:
      schema.cql:2: Rewrite the statement as CQL (removes NOT NULL). It takes away something that you wrote.
    1 error would remain.
    schema.cql:2:58: error syntax/cql-unreadable Cassandra 5.0 will reject this statement because a column cannot be marked NULL or NOT NULL
    "
  `)
})

test('it gives a map as it is written in the end', async () => {
  const simple = "'class': 'SimpleStrategy', 'replication_factor': 1"
  expect(await summarize(['schema', replication, `{${simple}}`])).toContain(
    `(${simple} becomes 'class': 'NetworkTopologyStrategy', 'graz': 3, 'porto': 3)`,
  )
})

test('it lists each edit of a fix for several places', async () => {
  const output = await summarize(['porto1/jvm', /8G/g, '8GB'], ['graz1/jvm', /8G/g, '6GB'])
  expect(output).not.toContain('similar fix')
  for (const value of ['8GB', '6GB']) expect(output).toContain(value)
})

test.each<[string, Flaw]>([
  ['a password', ['cassandra.yaml', /$/, 'keystore_password: swordfish9\n']],
  ['a key in the wrong line', ['porto1/wg0', 'ListenPort', `PrivatKey = swordfish9${'A'.repeat(33)}=\nListenPort`]],
])('it does not quote %s', async (_name, flaw) => {
  const output = await summarize(flaw)
  expect(output).toMatch(/ 1 fix /)
  expect(output).not.toContain('swordfish9')
})
