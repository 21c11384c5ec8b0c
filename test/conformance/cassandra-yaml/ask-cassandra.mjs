/**
 * `npm run conformance -- settings`: runs every recorded case through Cassandra's jars again and compares the results.
 * `-- --files` runs only the complete files, and `-- --errors` only the cases of startup-errors.jsonl. UPDATE=1 records
 * the new results, but never writes to the corpus.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { compile, folderBeforeJars, jarsOf, releases, run } from '../../../tasks/catalogue/jars.mjs'
import { loadSources } from '../../../tasks/load-sources.mjs'
import { namesCloudClass } from './cloud-classes.mjs'

const here = import.meta.dirname
const read = name => readFileSync(join(here, name), 'utf8')
const update = process.env.UPDATE === '1'
/** Values and, by line, the letters of every property for them. */
const grids = [
  { values: JSON.parse(read('values.json')), verdicts: line => `verdicts-${line}.json` },
  { values: JSON.parse(read('shapes.json')), verdicts: line => `shape-verdicts-${line}.json` },
]
const strategies = JSON.parse(read('retry-strategies.json'))
const onlyFiles = process.argv.includes('--files')
const onlyErrors = process.argv.includes('--errors')
const parseRows = text =>
  text
    .trim()
    .split('\n')
    .map(row => JSON.parse(row))
const files = ['combinations.jsonl', 'whole-files.jsonl'].map(name => ({ name, rows: parseRows(read(name)) }))
const corpus = process.env.FORETELL_CORPUS && resolve(process.env.FORETELL_CORPUS, 'cassandra-yaml-verdicts.jsonl')
const corpusRows = corpus && existsSync(corpus) ? parseRows(readFileSync(corpus, 'utf8')) : []
if (corpusRows.length === 0)
  console.log('FORETELL_CORPUS has no cassandra-yaml-verdicts.jsonl, so the files of public repositories are skipped.')

/**
 * Refused by a fresh process (its converter needs what is not there yet); a process that has started once answers
 * otherwise, and this one has.
 */
const onlyFresh = new Set(['table_count_warn_threshold'])

function withoutKey(base, key) {
  const kept = []
  let inside = false
  for (const line of base.split('\n')) {
    if (line.startsWith(`${key}:`)) inside = true
    else if (!inside || !/^\s/.test(line)) {
      inside = false
      kept.push(line)
    }
  }
  return kept.join('\n')
}

/** A verdict for each question, in order: `A`, `L` or `S` for a value; `A` or `R` for a whole file. */
async function ask(questions, line, version) {
  const input = questions.map((question, id) => `${id}\t${Buffer.from(question.yaml).toString('base64')}\n`).join('')
  const answers = await run('Verdicts', [jarsOf(version), folderBeforeJars(), join(here, `base-${line}.yaml`)], input)
  const verdicts = []
  for (const answer of answers.trim().split('\n')) {
    const [id, verdict, message = ''] = answer.split('\t')
    questions[Number(id)].error = Buffer.from(message, 'base64').toString()
    verdicts[Number(id)] = questions[Number(id)].row && verdict !== 'A' ? 'R' : verdict
  }
  return verdicts
}

/** Every property of a grid with every value that was asked. */
function gridQuestions({ values }, verdicts, base) {
  const questions = []
  for (const [key, letters] of Object.entries(verdicts).filter(([key]) => !onlyFresh.has(key)))
    values.forEach((value, i) => {
      if (letters === 'unknown' ? i > 0 : letters[i] === '-') return
      questions.push({
        name: `${key}: ${JSON.stringify(value)}`,
        setting: { key, value },
        yaml: `${withoutKey(base, key)}\n${key}: ${value}\n`,
        committed: letters === 'unknown' ? 'L' : letters[i],
        note: given => {
          if (letters !== 'unknown') verdicts[key] = verdicts[key].slice(0, i) + given + verdicts[key].slice(i + 1)
        },
      })
    })
  return questions
}

function fileQuestions(rows, line) {
  return rows
    .filter(row => row.verdicts[line] !== undefined && !namesCloudClass(row.yaml))
    .map(row => ({
      name: row.name ?? row.file,
      yaml: row.yaml,
      committed: row.verdicts[line],
      row: true,
      note: given => {
        row.verdicts[line] = given
      },
    }))
}

function strategyQuestions(base) {
  return ['accepted', 'refused'].flatMap(answer =>
    strategies[answer].map(text => ({
      name: `retry_syncpoint: ${JSON.stringify(text)}`,
      yaml: `${base}\naccord:\n  retry_syncpoint: ${JSON.stringify(text)}\n`,
      committed: answer === 'accepted' ? 'A' : 'L',
      note: given => {
        strategies[answer] = strategies[answer].filter(other => other !== text)
        strategies[given === 'A' ? 'accepted' : 'refused'].push(text)
      },
    })),
  )
}

/** Takes 40 refusals of each stage, evenly spread. Those that make Cassandra look up a host name are left out. */
function sampleRefusals(questions) {
  const settings = questions.filter(({ setting }) => setting && !/address|interface|seed/.test(setting.key))
  return ['L', 'S'].flatMap(stage => {
    const refused = settings.filter(({ committed }) => committed === stage)
    return refused.filter((_, index) => index % Math.ceil(refused.length / 40) === 0)
  })
}

/** Replaces what differs between runs: the path of the file, and the hashes of objects. */
const formatError = error =>
  error
    .replace(/file:\S*verdict\d+\.yaml/g, 'file:/etc/cassandra/cassandra.yaml')
    .replace(/@[0-9a-f]{5,8}\b/g, '@1f2e3d4c')

const onLines = items => items.map(item => JSON.stringify(item)).join(',\n')

const { listNewClusterFiles } = await loadSources('test/conformance/cassandra-yaml/new-cluster-files.ts')

compile('Verdicts')
let different = 0
const errors = []
for (const { line, version } of releases) {
  const base = read(`base-${line}.yaml`)
  const verdicts = grids.map(grid => JSON.parse(read(grid.verdicts(line))))
  const all = [
    ...(onlyFiles ? [] : grids.flatMap((grid, i) => gridQuestions(grid, verdicts[i], base))),
    ...files.flatMap(({ rows }) => fileQuestions(rows, line)),
    ...fileQuestions(corpusRows, line),
    ...listNewClusterFiles(line).map(file => ({ ...file, committed: 'A', note: () => undefined })),
    ...(line === '6.0' && !onlyFiles ? strategyQuestions(base) : []),
  ]
  const refusals = sampleRefusals(all)
  const questions = onlyErrors ? refusals : all
  const given = await ask(questions, line, version)
  // One process answers thousands of questions: where it differs, a fresh one has the last word.
  const doubted = questions.filter((question, id) => given[id] !== question.committed)
  const again = doubted.length === 0 ? [] : await ask(doubted, line, version)
  const others = doubted.filter((question, id) => again[id] !== question.committed)
  for (const [id, question] of doubted.entries()) {
    if (!others.includes(question)) continue
    console.log(`${line} ${question.name}: committed ${question.committed}, Cassandra ${again[id]}`)
    question.note(again[id])
  }
  console.log(`${line} (${version}): ${questions.length} asked, ${others.length} different`)
  different += others.length
  errors.push(...refusals.map(({ setting, error }) => ({ series: line, ...setting, error: formatError(error) })))
  if (update)
    for (const [i, grid] of grids.entries()) {
      const rows = Object.entries(verdicts[i]).map(
        ([key, letters]) => `${JSON.stringify(key)}: ${JSON.stringify(letters)}`,
      )
      writeFileSync(join(here, grid.verdicts(line)), `{\n${rows.join(',\n')}\n}\n`)
    }
}
if (update) {
  const recorded = [
    ...(onlyErrors ? [] : files),
    ...(onlyFiles ? [] : [{ name: 'startup-errors.jsonl', rows: errors }]),
  ]
  for (const { name, rows } of recorded)
    writeFileSync(join(here, name), rows.map(row => `${JSON.stringify(row)}\n`).join(''))
  const { accepted, refused } = strategies
  writeFileSync(
    join(here, 'retry-strategies.json'),
    `{\n"accepted": [\n${onLines(accepted)}\n],\n"refused": [\n${onLines(refused)}\n]\n}\n`,
  )
} else if (different > 0) process.exitCode = 1
