/**
 * Conformance runner for Ansible: `npm run conformance -- deployments ansible`.
 *
 * Renders random templates and runs random playbooks with ansible-core, and compares every file with Foretell's. The
 * default options are `--count 500 --playbooks 24 --seed 1`.
 * With UPDATE=1, the results for the first templates are recorded.
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { comparePlaybook, type PlaybookComparison, sumComparisons } from './compare-playbook.ts'
import { compareSite, type RecordedSite } from './compare-site.ts'
import type { RecordedText } from './compare-text.ts'
import { expressions, expressionVariables, type RecordedExpressions } from './expressions.ts'
import { generateSite } from './random-site.ts'

const [folder = '', python = 'python3', ...args] = process.argv.slice(2)
const readOption = (name: string, defaultValue: number) =>
  args.includes(`--${name}`) ? Number(args[args.indexOf(`--${name}`) + 1]) : defaultValue
const firstSeed = readOption('seed', 1)
const seeds = Array.from({ length: readOption('count', 500) }, (_, i) => firstSeed + i)
const maxRecordedSeed = 40

type RenderResult = Readonly<Record<string, Readonly<Record<string, RecordedText>>>>

/** Two simulated machines with different facts and secrets. */
const machines = [0, 1]

function writeFiles(root: string, files: Iterable<readonly [string, string]>): void {
  for (const [path, text] of files) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text)
  }
}

function askAnsible<T>(questions: readonly string[]): readonly T[] {
  const child = spawnSync(python, [join(process.cwd(), 'test/conformance/deployments/ansible/ask-ansible.py')], {
    input: `${questions.join('\n')}\n`,
    encoding: 'utf8',
    maxBuffer: 1 << 28,
  })
  if (child.status !== 0) throw new Error(child.stderr.slice(-2000))
  return child.stdout
    .trim()
    .split('\n')
    .map(line => JSON.parse(line))
}

function recordExpressions(): RecordedExpressions {
  const root = join(folder, 'expressions')
  const templates = expressions.map((expression, i) => [`${i}.j2`, `{{ (${expression}) | string }}`] as const)
  writeFiles(root, [['hosts', 'db1\n'], ['group_vars/all.yml', expressionVariables], ...templates])
  const question = { folder: root, inventory: 'hosts', templates: templates.map(([path]) => path) }
  const { db1 } = askAnsible<RenderResult>([JSON.stringify(question)])[0]!
  const results = Object.fromEntries(expressions.map((expression, i) => [expression, db1![`${i}.j2`] ?? null]))
  return { ...askAnsible<RecordedExpressions>(['"plugins"'])[0]!, results }
}

function prepareRequest(seed: number, machine: number): string {
  const site = generateSite(seed)
  const siteFolder = join(folder, `${seed}-${machine}`)
  writeFiles(siteFolder, site.files(`secret-${machine}`))
  const facts = Object.fromEntries(
    site.hosts.map((host, i) => [host, { ansible_default_ipv4: { address: `203.0.113.${10 * machine + i}` } }]),
  )
  const { inventory, templates } = site
  return JSON.stringify({ folder: siteFolder, inventory, roles: ['cassandra'], templates, facts })
}

rmSync(folder, { recursive: true, force: true })
const requests = seeds.flatMap(seed => machines.map(machine => prepareRequest(seed, machine)))
const results = askAnsible<RenderResult>(requests)

const expressionsPath = 'test/conformance/deployments/ansible-expressions.json'
const expressionsText = `${JSON.stringify(recordExpressions())}\n`
if (process.env.UPDATE) writeFileSync(expressionsPath, expressionsText)
if (readFileSync(expressionsPath, 'utf8') !== expressionsText) throw new Error(`${expressionsPath} is out of date.`)

/** Merges the results of both machines and removes duplicate texts. */
function mergeResults(machineResults: readonly RenderResult[]): RecordedSite {
  const [firstResult] = machineResults
  return Object.fromEntries(
    Object.entries(firstResult!).map(([host, texts]) => [
      host,
      Object.fromEntries(
        Object.keys(texts).map(template => [
          template,
          [...new Set(machineResults.map(result => result[host]![template]!))],
        ]),
      ),
    ]),
  )
}

const recordings = new Map(
  seeds.map((seed, i) => [seed, mergeResults(machines.map(machine => results[i * machines.length + machine]!))]),
)
const comparisons = seeds.map(seed => compareSite(seed, recordings.get(seed)!))
const sum = (field: 'texts' | 'failed' | 'open') =>
  comparisons.reduce((total, comparison) => total + comparison[field], 0)
const mismatches = comparisons.flatMap(comparison => comparison.wrong)
for (const mismatch of mismatches.slice(0, Number(process.env.SHOW ?? 5))) console.log(`${mismatch}\n`)
console.log(
  `${sum('texts') - mismatches.length} of ${sum('texts')} texts agree; Ansible fails on ${sum('failed')}, ${sum('open')} hold something unknown`,
)
if (process.env.UPDATE) {
  const recorded = Object.fromEntries([...recordings].filter(([seed]) => seed <= maxRecordedSeed))
  mkdirSync('test/conformance/deployments', { recursive: true })
  writeFileSync('test/conformance/deployments/ansible.json', `${JSON.stringify(recorded)}\n`)
}

const playbookSeeds = Array.from({ length: readOption('playbooks', 24) }, (_, i) => firstSeed + i).values()
const playbookComparisons: PlaybookComparison[] = []
const runWorker = async () => {
  for (const seed of playbookSeeds)
    playbookComparisons.push(await comparePlaybook(seed, join(folder, `playbook-${seed}`), python))
}
await Promise.all([runWorker(), runWorker()])
const { values, unknown, wrong } = sumComparisons(playbookComparisons)
for (const problem of wrong.slice(0, Number(process.env.SHOW ?? 5))) console.log(problem)
const unknownShare = unknown / Math.max(1, values)
console.log(
  `${playbookComparisons.length} playbooks write ${values} values: ${wrong.length} wrong, ${unknown} unknown (${(100 * unknownShare).toFixed(1)} %)`,
)
const maxUnknownShare = 0.1
process.exitCode = mismatches.length + wrong.length > 0 || unknownShare >= maxUnknownShare ? 1 : 0
