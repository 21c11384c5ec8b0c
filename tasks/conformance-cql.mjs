/**
 * `npm run conformance -- cql`: asks the jars of each release about the statements of test/conformance/cql: the parser about
 * syntax.json, the validators of tables' options about table-options.json. Says where the committed verdicts differ; with
 * UPDATE=1 it writes them anew.
 *
 *     npm run conformance -- cql --seed 7 --count 5000
 *
 * asks about as many slips and options drawn at random, and says where Foretell answers otherwise. Needs a JDK 17 and Maven; the
 * jars come from Maven Central into .cache/. With `-- --nodes [VERSION…]` it runs schemas.json on a real node of each version instead,
 * and with `-- --queries` or `-- --histories` it runs generated queries or migrations there.
 */
import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { jarsOf, releases } from './catalogue/jars.mjs'
import { loadSources, root } from './load-sources.mjs'
import { randomSlips } from './random-cql-syntax.mjs'
import { randomTableStatements } from './random-table-options.mjs'

const folder = join(root, 'test/conformance/cql')
const classes = join(root, '.cache/conformance-cql')
const suites = [
  { program: 'AskParser', file: 'syntax.json' },
  { program: 'AskParser', file: 'other-syntax.json' },
  { program: 'AskTableOptions', file: 'table-options.json' },
]

/** Switches without which options are refused: a file does not tell whether its node has them. */
const switches = [
  '-Dcassandra.allow_unsafe_aggressive_sstable_expiration=true',
  '-Dcassandra.autorepair.enable=true',
  '-Dcassandra.test.accord.allow_test_modes=true',
]
/** Refused for what the node's own cassandra.yaml or class path would change. */
const knownToTheNodeOnly =
  /Memtable configuration ".*" not found|com\.example\.\w+|find abstract-type class '(?!org\.apache\.cassandra\.)/

/** A letter for each statement: `a` accepted, `r` refused, `n` refused for what only a node knows; and the messages. */
function ask(program, version, statements) {
  const words = [
    `@${join(root, 'tasks/catalogue/java-flags.txt')}`,
    ...switches,
    ...['-cp', `${classes}:${jarsOf(version)}/*`, program],
  ]
  const input = `${statements.map(statement => Buffer.from(statement, 'utf8').toString('base64')).join('\n')}\n`
  const output = execFileSync('java', words, { input, encoding: 'utf8', maxBuffer: 1 << 28, stdio: 'pipe' })
  const answers = output.trimEnd().split('\n')
  if (answers.length !== statements.length)
    throw new Error(`${version} answered ${answers.length} of ${statements.length} questions`)
  return answers.map(answer => {
    const message = Buffer.from(answer.split('\t')[1] ?? '', 'base64').toString('utf8')
    return { message, letter: knownToTheNodeOnly.test(message) ? 'n' : answer[0] }
  })
}

/** JSON of a text, with what is not ASCII (blanks of other scripts among it) to be seen. */
const visible = text =>
  JSON.stringify(text).replace(/[\u007f-\uffff]/g, sign => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`)

/** Committed verdicts against the jars. */
function askCommitted({ program, file }) {
  const path = join(folder, file)
  const rows = JSON.parse(readFileSync(path, 'utf8'))
  const statements = rows.map(([, statement]) => statement)
  const verdicts = rows.map(() => '')
  for (const { version } of releases)
    for (const [i, { letter }] of ask(program, version, statements).entries()) verdicts[i] += letter
  const changed = rows.flatMap(([old], i) => (old === verdicts[i] ? [] : [i]))
  for (const i of changed) console.log(`${rows[i][0]} -> ${verdicts[i]} ${JSON.stringify(statements[i])}`)
  console.log(`${file}: ${changed.length} of ${rows.length} committed verdicts differ from the jars`)
  const text = statements.map((statement, i) => `["${verdicts[i]}", ${visible(statement)}]`).join(',\n')
  if (process.env.UPDATE) writeFileSync(path, `[\n${text}\n]\n`)
  else if (changed.length > 0) process.exitCode = 1
}

/** The parameters of a Java class in quotes are not judged. */
const notJudged = /Invalid definition for comparator/

/** Foretell's answers against the jars, on statements that nobody has seen. What it does not judge is left out. */
async function askRandom(seed, count) {
  const { acceptsSyntax, acceptsTableOptions } = await loadSources('test/conformance/cql/predictions.ts')
  const committed = JSON.parse(readFileSync(join(folder, 'syntax.json'), 'utf8')).map(([, statement]) => statement)
  const drawn = [
    { program: 'AskParser', takes: acceptsSyntax, statements: randomSlips(committed, seed, count) },
    { program: 'AskTableOptions', takes: acceptsTableOptions, statements: randomTableStatements(seed, count) },
  ]
  for (const { program, takes, statements } of drawn)
    for (const { line, version } of releases) {
      const answers = ask(program, version, statements)
      const different = answers.flatMap(({ letter, message }, i) => {
        const taken = takes(statements[i], line)
        const isSame = letter === 'n' || notJudged.test(message) || taken === undefined || taken === (letter === 'a')
        return isSame
          ? []
          : [`${letter === 'r' ? `refuses (${message.slice(0, 150)})` : 'takes'} ${visible(statements[i])}`]
      })
      for (const answer of different.slice(0, 20)) console.log(`${line} ${answer}`)
      console.log(`${program}, ${line}: Foretell differs on ${different.length} of ${count} statements of seed ${seed}`)
      if (different.length > 0) process.exitCode = 1
    }
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string' },
    count: { type: 'string' },
    nodes: { type: 'boolean' },
    queries: { type: 'boolean' },
    histories: { type: 'boolean' },
  },
})
const count = Number(values.count ?? (values.histories ? 1800 : 5000))
const options = { seed: Number(values.seed ?? 1), count, update: Boolean(process.env.UPDATE) }
if (values.queries) {
  const { askQueries } = await loadSources('test/conformance/cql/ask-queries.ts')
  process.exit((await askQueries(releases, options)) ? 0 : 1)
}
if (values.histories) {
  const { askHistories } = await loadSources('test/conformance/cql/ask-histories.ts')
  process.exit((await askHistories(releases, options)) ? 0 : 1)
}
if (values.nodes) {
  const { askNodes } = await loadSources('test/conformance/cql/ask-nodes.ts')
  const update = Boolean(process.env.UPDATE)
  const versions = releases.map(({ version }) => version)
  process.exit((await askNodes(versions, positionals, update)) || update ? 0 : 1)
}
mkdirSync(classes, { recursive: true })
execFileSync('javac', ['-d', classes, ...suites.map(({ program }) => join(folder, `${program}.java`))])
writeFileSync(join(classes, 'logback.xml'), '<configuration><root level="OFF"/></configuration>')
if (values.seed === undefined) for (const suite of suites) askCommitted(suite)
else await askRandom(Number(values.seed), count)
