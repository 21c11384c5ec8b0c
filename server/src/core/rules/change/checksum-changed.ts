import { migrationTools } from '../../catalog/migration-tools.ts'
import { listToolScripts } from '../../changes/schema/tool-scripts.ts'
import { joinSentences } from '../../format/message-template.ts'
import { fileEntity } from '../../model/entity.ts'
import { hasDefaults, readToolName } from '../../model/keyspace/tool-runs.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import {
  describeChecksumUpdate,
  describeToolSource,
  locateRestOfLine,
  locateScript,
  toolMeasurement,
} from '../shared/migration-tools.ts'

export default defineRule({
  id: 'change/checksum-changed',
  scope: 'change',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'edit of an applied Flyway script',
  description: joinSentences(
    'Reports any change to the text or the title of a versioned Flyway script of the base revision, even in a comment.',
    'Line ends and a byte order mark do not count.',
  ),
  rationale: joinSentences(
    'Flyway compares each applied script with its record, and runs nothing if one differs.',
    'An application that migrates at startup then does not start.',
  ),
  remedy: 'Restore the script. To keep the edit, run `flyway repair` on each cluster before its next migration.',
  errorMessages: [
    'Migration checksum mismatch for migration version …',
    'Migration description mismatch for migration version …',
  ],
  sources: [toolMeasurement],
  supersededBy: [{ rule: 'change/schema-edit-ignored', sharing: 'file' }],
  invalid: `
#- migrations/V1__orders.cql
CREATE TABLE orders (id uuid PRIMARY KEY, total int);
#- edit
#- migrations/V1__orders.cql
CREATE TABLE orders (id uuid PRIMARY KEY, total int); -- in cents
--^^^... warning[change/checksum-changed]: flyway repair
`,
  valid: {
    replace: '#- migrations/V1__orders.cql\nCREATE TABLE orders (id uuid PRIMARY KEY, total int); -- in cents',
    with: '#- migrations/V2__note.cql\nALTER TABLE orders ADD note text; -- for the courier',
  },
  check: () => [],
  *checkRevisions(comparison) {
    for (const { run, before, after } of listToolScripts(comparison)) {
      if (!migrationTools[run.tool].repairCommand || !hasDefaults(run, 'validates')) continue
      const getTitle = ({ path }: SourceFile) => readToolName(run, path)!.title.replaceAll('_', ' ')
      for (const [version, script] of after) {
        const old = before.get(version)?.file
        // With the old script still there, the new one is a duplicate version.
        if (!old || (old.path !== script.file.path && comparison.after.parsed.has(old.path))) continue
        const edit = findFirstEdit(old, script.file)
        if (!edit && getTitle(old) === getTitle(script.file)) continue
        yield {
          span: edit ?? locateScript(script),
          headline: `${run.tool} will refuse to migrate because the ${edit ? 'checksum' : 'title'} of this applied script has changed`,
          detail: joinSentences(describeToolSource(run), edit && 'Comments and spaces count too.'),
          help: `Restore ${baseName(old.path)}, or ${describeChecksumUpdate(run.tool)}`,
          entities: [fileEntity(script.file)],
        }
      }
    }
  },
})

/** Returns the line of the first difference. The checksum covers the lines without their ends. */
function findFirstEdit(before: SourceFile, after: SourceFile): Span | undefined {
  if (before.text === after.text) return undefined
  const old = before.text.replace(/^\ufeff|[\r\n]/g, '')
  let [offset, lastStart] = [0, 0]
  for (const { 0: line, index } of after.text.matchAll(/[^\r\n\ufeff][^\r\n]*/g)) {
    if (!old.startsWith(line, offset)) return locateRestOfLine(after, index)
    offset += line.length
    lastStart = index
  }
  return offset === old.length ? undefined : locateRestOfLine(after, lastStart)
}
