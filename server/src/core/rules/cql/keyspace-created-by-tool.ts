import { code, joinSentences } from '../../format/message-template.ts'
import { findPreemptedCreation } from '../../model/keyspace/competing-definitions.ts'
import { defineRule } from '../rule.ts'
import { toolMeasurement } from '../shared/migration-tools.ts'

const settings = `#- flyway.conf
flyway.url=jdbc:cassandra://db1:9042?localdatacenter=dc1
flyway.defaultSchema=shop
flyway.sqlMigrationSuffixes=.cql`

export default defineRule({
  id: 'cql/keyspace-created-by-tool',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'keyspace that the migration tool creates with RF 1',
  description: joinSentences(
    'Reports a CREATE KEYSPACE in a migration if Flyway or cassandra-migration creates that keyspace first.',
    'It is not reported if another file creates the keyspace, or if saved output shows it.',
  ),
  rationale: joinSentences(
    'The tool needs the keyspace for its own table, so it creates it with SimpleStrategy and RF 1 before the first script.',
    'With IF NOT EXISTS, the statement then does nothing, and the data has one copy. Without it, the statement fails.',
    'Foretell takes the replication as unknown, because someone may have created the keyspace by hand.',
  ),
  remedy: joinSentences(
    'Create the keyspace before the tool runs, in a script outside its folder.',
    'On a cluster that the tool has migrated, check the replication with `DESCRIBE KEYSPACE`. Raising it needs a repair.',
  ),
  sources: [toolMeasurement],
  invalid: `
${settings}
#- migrations/V1__shop.cql
CREATE KEYSPACE IF NOT EXISTS shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--                            ^^^^ warning[cql/keyspace-created-by-tool]: RF 1
`,
  valid: `
${settings}
#- keyspace.cql
CREATE KEYSPACE IF NOT EXISTS shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- migrations/V1__orders.cql
CREATE TABLE orders (id uuid PRIMARY KEY);
`,
  *check(keyspace) {
    const found = findPreemptedCreation(keyspace)
    if (!found) return
    const { run, statement } = found
    yield {
      span: statement.name!.span,
      headline: `${run.tool} creates keyspace ${keyspace.name} with RF 1 first, so this statement will ${statement.conditional ? 'do nothing' : 'fail'}`,
      detail: `${run.source} names the keyspace, and no other file creates it.`,
      help: `Move the statement to a script that runs before ${run.tool}, and check existing clusters with ${code(`DESCRIBE KEYSPACE ${keyspace.name}`)}`,
    }
  },
})
