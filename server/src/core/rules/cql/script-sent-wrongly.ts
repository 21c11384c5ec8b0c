import type { SendFault } from '../../catalog/migration-tools.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { findToolRun } from '../../model/keyspace/scripted-operations.ts'
import { listSendFaults, readToolName } from '../../model/keyspace/tool-runs.ts'
import { defineRule } from '../rule.ts'
import { describeToolSource, toolMeasurement } from '../shared/migration-tools.ts'

const descriptions: { readonly [F in SendFault]: readonly [reason: string, help: string] } = {
  'second-statement': [
    'it sends several statements as one',
    'Give each statement a script of its own, or add `x-multi-statement=true` to the URL',
  ],
  'comment-semicolon': ['it splits at the semicolon in this comment', 'Remove the semicolon from the comment'],
  'string-semicolon': ['it splits at the semicolon in this string', 'Write the value without a semicolon'],
  'dollar-semicolon': ['it splits at the semicolon in this string', 'Write the value without a semicolon'],
  'batch-semicolon': ['it splits this batch at its semicolons', 'Remove the semicolons before APPLY BATCH'],
  'last-comment': ['it sends the last comment as a statement', 'Move the comment above the statement'],
  'comment-at-end': ['the last statement ends in a comment', 'Move the comment above the statement'],
  'only-comments': ['it has only comments', 'Add a statement, or delete the script'],
  'empty-script': ['it is empty', 'Add a statement, or delete the script'],
  use: ['its driver rejects USE', 'Remove the statement, and name the keyspace in the URL'],
  'cqlsh-command': ['only cqlsh knows this command', 'Remove the command'],
}

export default defineRule({
  id: 'cql/script-sent-wrongly',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'script that fails under its migration tool',
  description: joinParagraphs(
    'Reports a script that cqlsh can run, but its migration tool cannot. The files must show the tool and its options.',
    bulletList(
      'Without `x-multi-statement=true`, golang-migrate sends a whole script as one statement.',
      'With that option, it splits at every semicolon, and sends a comment after the last one by itself.',
      'Over JDBC, Flyway splits at a semicolon in a comment.',
      'A tool that splits scripts also splits a batch, and a string between `$$`.',
    ),
  ),
  rationale: joinSentences(
    'Cassandra rejects what it gets, and the statements before it stay applied.',
    'golang-migrate then marks the version as dirty, and runs nothing until someone has repaired the schema by hand.',
  ),
  remedy: 'Change the script as the finding describes. A batch needs no semicolons between its statements.',
  errorMessages: ['Dirty database version …. Fix and force version.', "use statements aren't supported"],
  sources: [toolMeasurement, 'golang-migrate: database/cassandra/cassandra.go (Run)'],
  invalid: `
#- Makefile
migrate:
	migrate -path migrations -database cassandra://db1/shop up
#- migrations/1_tables.up.cql
CREATE TABLE orders (id uuid PRIMARY KEY);
CREATE TABLE carts (id uuid PRIMARY KEY);
--^^^... warning[cql/script-sent-wrongly]: x-multi-statement
`,
  valid: { replace: 'cassandra://db1/shop', with: '"cassandra://db1/shop?x-multi-statement=true"' },
  *check({ parsed, tables }) {
    const run = findToolRun(tables?.selected, parsed.file.path)
    const name = run?.source && readToolName(run, parsed.file.path)
    if (parsed.kind !== 'cql' || !name) return
    if (parsed.file.readError !== undefined || parsed.encryption) return
    const count = parsed.statements.length + parsed.dataExtents.length / 3
    // `migrate create` writes an empty rollback, and many are never filled in.
    if (name.isRollback && count === 0) return
    const faults = listSendFaults(run, parsed)
    for (const [fault, span] of faults) {
      // Without its USE or its command of cqlsh, this script has only one statement.
      if (fault === 'second-statement' && faults.length > 1 && count === 2) continue
      const [reason, help] = descriptions[fault]
      yield {
        span,
        headline: `${run.tool} will fail on this script because ${reason}`,
        detail: describeToolSource(run),
        help,
        ...(fault === 'second-statement' && { cause: run.source }),
      }
    }
  },
})
