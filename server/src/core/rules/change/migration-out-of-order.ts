import { migrationTools } from '../../catalog/migration-tools.ts'
import { listToolScripts } from '../../changes/schema/tool-scripts.ts'
import { joinSentences } from '../../format/message-template.ts'
import { fileEntity } from '../../model/entity.ts'
import { hasDefaults, readToolName } from '../../model/keyspace/tool-runs.ts'
import { baseName } from '../../source/source-file.ts'
import { compareNaturally } from '../../strings/compare-strings.ts'
import { defineRule } from '../rule.ts'
import {
  describeToolSource,
  findLastScript,
  formatNextVersion,
  locateScript,
  toolMeasurement,
} from '../shared/migration-tools.ts'

export default defineRule({
  id: 'change/migration-out-of-order',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'new migration below a version that has already run',
  description: joinSentences(
    'Reports a new script whose version is lower than the highest one of the base revision.',
    "It is not reported if Flyway's `outOfOrder` is on.",
  ),
  rationale: joinSentences(
    'golang-migrate and cassandra-migration run only what is above the highest applied version, and report no error.',
    'Flyway fails its validation.',
    'A new test database runs the script, so tests pass. It usually happens when a slower branch is merged.',
  ),
  remedy: 'Give the script a version above all others.',
  errorMessages: ['Detected resolved migration not applied to database: …'],
  sources: [toolMeasurement, 'https://github.com/golang-migrate/migrate/issues/179'],
  invalid: `
#- migrations/20260302_orders.up.cql
CREATE TABLE orders (id uuid PRIMARY KEY);
#- migrations/20260320_total.up.cql
ALTER TABLE orders ADD total int;
#- edit
#- migrations/20260311_note.up.cql
ALTER TABLE orders ADD note text;
--^^^... warning[change/migration-out-of-order]: 20260321_note.up.cql
`,
  valid: `
#- migrations/20260302_orders.up.cql
CREATE TABLE orders (id uuid PRIMARY KEY);
#- edit
#- migrations/20260311_note.up.cql
ALTER TABLE orders ADD note text;
`,
  check: () => [],
  *checkRevisions(comparison) {
    for (const { run, before, after } of listToolScripts(comparison)) {
      const last = findLastScript(
        run,
        [...before.values()].map(({ file }) => file.path),
      )
      if (last === undefined || !hasDefaults(run, 'outOfOrder')) continue
      const highest = readToolName(run, last)!.version
      const { lowerVersion, formatName } = migrationTools[run.tool]
      const refuses = lowerVersion === 'refuses' && hasDefaults(run, 'validates', 'ignoresMissing')
      let previous = findLastScript(run, [last, ...[...after.values()].map(({ file }) => file.path)])
      for (const [version, script] of after) {
        if (before.has(version) || compareNaturally(version, highest) > 0) continue
        const { path } = script.file
        previous =
          formatName(formatNextVersion(run, previous), readToolName(run, path)!.title) +
          path.slice(path.lastIndexOf('.'))
        yield {
          span: locateScript(script),
          headline: `${run.tool} will ${refuses ? 'refuse to migrate' : 'never run this script'} because version ${version} is below ${highest}, which has run`,
          detail: joinSentences(describeToolSource(run), `The base revision has ${baseName(last)}.`),
          help: `Rename it to ${previous}`,
          newName: previous,
          entities: [fileEntity(script.file)],
        }
      }
    }
  },
})
