import { memoize } from '../../cache/memoize.ts'
import { migrationTools } from '../../catalog/migration-tools.ts'
import { groupBy } from '../../collections/group-by.ts'
import { code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { classifySchemaScript, isNumberedScript } from '../../model/keyspace/schema-scripts.ts'
import { findToolRun } from '../../model/keyspace/scripted-operations.ts'
import type { TableCatalog } from '../../model/keyspace/table-catalog.ts'
import {
  findToolValue,
  hasSuffix,
  isMisnamed,
  listToolValues,
  readToolName,
  type ToolRun,
} from '../../model/keyspace/tool-runs.ts'
import { baseName, dirName } from '../../source/source-file.ts'
import { compareNaturally } from '../../strings/compare-strings.ts'
import { defineRule, type Violation } from '../rule.ts'
import {
  describeToolSource,
  findLastScript,
  formatNextVersion,
  locateScript,
  toolMeasurement,
} from '../shared/migration-tools.ts'

export default defineRule({
  id: 'cql/misnamed-script',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'script that its migration tool skips or refuses',
  description: joinParagraphs(
    joinSentences(
      'Reports a script whose name its migration tool does not accept.',
      'Flyway needs `V7__name`, golang-migrate needs `7_name.up`, and cassandra-migration needs `7_name.cql`.',
    ),
    'A script that a command gives to cqlsh is not reported.',
  ),
  rationale: joinSentences(
    'Flyway and golang-migrate skip the script and report success, so the schema lacks its changes.',
    'cassandra-migration refuses to run any script.',
  ),
  remedy: 'Rename the script. If a cluster has already run a higher version, give it the next free one.',
  errorMessages: ['Invalid versioned migration name format: …', 'Error for script …. Unable to extract version.'],
  sources: [toolMeasurement],
  invalid: `
#- migrations/V1__orders.cql
CREATE TABLE orders (id uuid PRIMARY KEY);
#- migrations/V2_note.cql
ALTER TABLE orders ADD note text;
--^^^... warning[cql/misnamed-script]: V2__note.cql
`,
  valid: { replace: '#- migrations/V2_note.cql', with: '#- migrations/V2__note.cql' },
  *check({ parsed, tables }) {
    const { path } = parsed.file
    const run = findToolRun(tables?.selected, path)
    if (parsed.kind !== 'cql' || !run || !isMisnamed(run, parsed)) return
    const isInScheme = readToolName(run, path) !== undefined
    const refuses =
      hasSuffix(run, path) &&
      (migrationTools[run.tool].misnamed === 'refuses' || findToolValue(run, 'refusesNames') === 'true')
    // A script without a number, or one that undoes another, may be meant to be skipped.
    const isMeantToRun = isNumberedScript(path) && classifySchemaScript(parsed) === 'forward'
    if (!isMeantToRun && !(refuses && migrationTools[run.tool].misnamed === 'refuses')) return
    const others = (groupByFolder(tables!).get(dirName(path)) ?? []).filter(other => hasSuffix(run, other))
    yield {
      span: locateScript(parsed),
      headline: refuses
        ? `${run.tool} will refuse to migrate because of the name ${baseName(path)}`
        : `${run.tool} will skip ${baseName(path)} because of its name`,
      detail: joinSentences(describeToolSource(run), !refuses && 'It reports no error, and the statements never run.'),
      ...(isInScheme && others.length === 0
        ? { help: `Add ${code(getSuffix(path))} to \`sqlMigrationSuffixes\``, cause: dirName(path) }
        : adviseOnName(run, path, others)),
    }
  },
})

const groupByFolder = memoize(({ files }: TableCatalog) =>
  groupBy(
    files.map(({ file }) => file.path),
    dirName,
  ),
)

const getSuffix = (path: string): string => path.slice(path.lastIndexOf('.'))

function adviseOnName(run: ToolRun, path: string, others: readonly string[]): Pick<Violation, 'help' | 'newName'> {
  const [, digits = '', rest = ''] = /^(?:v?(\d{1,40}(?:\.\d{1,40}){0,9}))?[._ -]{0,9}(.*)/i.exec(baseName(path))!
  const title = rest.replace(/(?:[._-]up)?\.\w{1,9}$|^\w{1,9}$/i, '') || 'migration'
  const suffix = hasSuffix(run, path) ? getSuffix(path) : listToolValues(run, 'suffixes')[0]!
  const format = (version: string) => migrationTools[run.tool].formatName(version, title) + suffix
  const last = findLastScript(run, others)
  const own = readToolName(run, format(digits))?.version
  const isFree = own !== undefined && !others.some(other => readToolName(run, other)?.version === own)
  const newName = format(isFree ? digits : formatNextVersion(run, last))
  const isBelow = isFree && last !== undefined && compareNaturally(own, readToolName(run, last)!.version) < 0
  const otherwise = isBelow && `, or to ${format(formatNextVersion(run, last))} if a cluster has run ${baseName(last)}`
  return { help: `Rename it to ${newName}${otherwise || ''}`, newName }
}
