/**
 * `npm run corpus -- diff [REF] [-- --corpus FOLDER]`: shows which findings a change adds or removes.
 *
 * Builds the command line of REF (default: HEAD) and of the working tree into .cache/, checks the same files with both,
 * and prints the difference by rule with one example each. The files come from test/support/fixtures, from the corpus that
 * FORETELL_CORPUS names, and from each `--corpus` folder. Each subfolder of such a folder is checked as one workspace,
 * and each file directly in it is checked alone. Writes only to .cache/.
 */
import { execFileSync, spawn } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, rmSync, statSync, symlinkSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join, relative, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import * as esbuild from 'esbuild'
import { bundles } from './bundles.mjs'
import { root } from './load-sources.mjs'

const { values, positionals } = parseArgs({
  options: { corpus: { type: 'string', multiple: true, default: [] } },
  allowPositionals: true,
})
const ref = positionals[0] ?? 'HEAD'
const cache = join(root, '.cache/corpus-diff')
const git = (...words) => execFileSync('git', words, { cwd: root, encoding: 'utf8', maxBuffer: 1 << 28 })

/** The command line of the sources in a folder, as one file. */
async function buildCli(sources, outfile) {
  const { entry, ...options } = bundles.cli
  await esbuild.build({
    ...options,
    absWorkingDir: sources,
    entryPoints: [entry],
    bundle: true,
    outfile,
    charset: 'utf8',
    logLevel: 'error',
  })
  return outfile
}

/** The command line of a commit; its sources are unpacked and built once. */
async function cliOf(commit) {
  const folder = join(cache, commit)
  const outfile = join(folder, 'cli.cjs')
  if (existsSync(outfile)) return outfile
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
  const archive = execFileSync('git', ['archive', commit, 'server'], { cwd: root, maxBuffer: 1 << 30 })
  execFileSync('tar', ['-x', '-C', folder], { input: archive })
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'))
  return buildCli(folder, outfile)
}

/** What is judged at once: the folder to stand in, and the words behind `foretell check`. */
function treesOf(corpus) {
  const entries = readdirSync(corpus, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))
  const loose = entries.filter(entry => entry.isFile() && entry.name !== 'README.md').map(({ name }) => name)
  return [
    ...entries.filter(entry => entry.isDirectory()).map(({ name }) => ({ folder: join(corpus, name), words: ['.'] })),
    ...(loose.length > 0 ? [{ folder: corpus, words: ['--isolated', ...loose] }] : []),
  ]
}

/** The findings of a tree; an empty list and a complaint when the command line fails. */
function judge(cli, { folder, words }) {
  const args = [cli, 'check', '--format', 'json', '--fail-on', 'never', '--allow-empty', ...words]
  return new Promise(done => {
    const child = spawn(process.execPath, args, { cwd: folder, stdio: ['ignore', 'pipe', 'pipe'] })
    const [output, complaint] = [[], []]
    child.stdout.on('data', chunk => output.push(chunk))
    child.stderr.on('data', chunk => complaint.push(chunk))
    child.on('close', status => {
      const failed = status !== 0 || output.length === 0
      done({
        findings: failed ? [] : JSON.parse(Buffer.concat(output).toString('utf8')).findings,
        complaint: failed ? Buffer.concat(complaint).toString('utf8').trim() || `status ${status}` : undefined,
      })
    })
  })
}

const placeOf = ({ file, range: { start } }) => `${file}:${start.line}:${start.column}`
const keyOf = finding => JSON.stringify([finding.rule, finding.severity, placeOf(finding), finding.message])

/** Findings of one list that the other does not have; what stands twice counts twice. */
function without(findings, others) {
  const left = new Map()
  for (const key of others.map(keyOf)) left.set(key, (left.get(key) ?? 0) + 1)
  return findings.filter(finding => {
    const number = left.get(keyOf(finding)) ?? 0
    left.set(keyOf(finding), number - 1)
    return number <= 0
  })
}

/** Runs a job on every item, as many at once as there are cores. */
async function onEach(items, job) {
  let next = 0
  const worker = async () => {
    while (next < items.length) await job(items[next++])
  }
  await Promise.all(Array.from({ length: availableParallelism() }, worker))
}

const commit = git('rev-parse', '--verify', `${ref}^{commit}`).trim()
mkdirSync(cache, { recursive: true })
const before = await cliOf(commit)
const after = await buildCli(root, join(cache, 'working-tree.cjs'))

const subfoldersOf = folder =>
  readdirSync(folder)
    .map(name => join(folder, name))
    .filter(path => statSync(path).isDirectory())
const corpus = process.env.FORETELL_CORPUS
if (!corpus) console.log('FORETELL_CORPUS is not set, so the corpus of real files is skipped.')
const corpora = [
  ...subfoldersOf(join(root, 'test/support/fixtures')),
  ...(corpus ? subfoldersOf(resolve(corpus)) : []),
  ...values.corpus.map(folder => resolve(folder)),
]
const trees = corpora.flatMap(treesOf)
/** By rule: what was added and what was taken away, each with the tree that it is in. */
const changes = new Map()
let findings = 0
let failed = false
await onEach(trees, async tree => {
  const [old, now] = [await judge(before, tree), await judge(after, tree)]
  const name = relative(process.cwd(), tree.folder) || '.'
  for (const [which, { complaint }] of [
    [ref, old],
    ['the working tree', now],
  ])
    if (complaint !== undefined) {
      failed = true
      console.error(`${name}: ${which} fails: ${complaint}`)
    }
  findings += now.findings.length
  const note = (finding, sign) => {
    const change = changes.get(finding.rule) ?? { added: [], taken: [] }
    changes.set(finding.rule, change)
    change[sign].push({ finding, where: `${name}/${placeOf(finding)}` })
  }
  for (const finding of without(now.findings, old.findings)) note(finding, 'added')
  for (const finding of without(old.findings, now.findings)) note(finding, 'taken')
})

const byPlace = (a, b) => (a.where < b.where ? -1 : 1)
for (const [rule, { added, taken }] of [...changes].sort(([a], [b]) => (a < b ? -1 : 1))) {
  console.log(`${rule}: ${added.length} added, ${taken.length} taken away`)
  for (const [sign, list] of [
    ['+', added],
    ['-', taken],
  ]) {
    const [example] = list.sort(byPlace)
    if (!example) continue
    const { finding, where } = example
    console.log(`  ${sign} ${where} ${finding.severity}: ${finding.message}`)
  }
}
const sum = sign => [...changes.values()].reduce((total, change) => total + change[sign].length, 0)
console.log(
  `${trees.length} trees, ${findings} findings; against ${commit.slice(0, 9)}: ${sum('added')} added, ${sum('taken')} taken away`,
)
process.exitCode = failed ? 1 : 0
