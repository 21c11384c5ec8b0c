/**
 * `npm run test:quick`: what can be asked in 20 seconds on two cores: types, format, every rule, and the suites below.
 * They were chosen by measurement: much of the code for little time. At the end it says what was left out; `npm test`
 * asks everything.
 */
import { spawn } from 'node:child_process'
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './load-sources.mjs'

/** Folders and files of test/: 15 seconds of one core together, most of it for loading the sources once. */
const suites = [
  'codebase/architecture.test.ts',
  'generators/generated.test.ts',
  'sweeps/samples.test.ts',
  'catalog',
  'cli/check.test.ts',
  'cli/pages.test.ts',
  'extension',
  'entry',
  'editor/cassandra-yaml',
  'editor/wireguard',
  'findings',
  'lsp/cluster-tree.test.ts',
  'lsp/conversions.test.ts',
  'model',
  'rules/node-rules.test.ts',
  'syntax/cql',
  'syntax/properties',
  'source',
  'strings',
  'validation/cassandra-yaml',
]

const missing = suites.filter(suite => !existsSync(join(root, 'test', suite)))
if (missing.length > 0) {
  console.error(`tasks/test-quick.mjs names what is not there: ${missing.join(', ')}`)
  process.exit(2)
}

const bin = name => join(root, 'node_modules', name)
/** One list for each core. All suites share one process, so that the sources are loaded once. */
const lanes = [
  [
    { name: 'types', words: [bin('typescript/bin/tsc'), '--build'] },
    { name: 'format', words: [bin('@biomejs/biome/bin/biome'), 'check', '.'] },
    { name: 'rules', words: [join(root, 'tasks/test-rule.mjs'), '--all'] },
  ],
  [
    {
      name: 'suites',
      words: [bin('vitest/vitest.mjs'), 'run', '--no-file-parallelism', ...suites.map(suite => `test/${suite}`)],
    },
  ],
]

const start = performance.now()
const secondsSince = from => `${((performance.now() - from) / 1000).toFixed(1).padStart(5)} s`
let failed = false

/** Says how it went; what a step printed only when it failed. */
function run({ name, words }) {
  const from = performance.now()
  return new Promise(done => {
    const child = spawn(process.execPath, words, { cwd: root, env: { ...process.env, FORCE_COLOR: '0' } })
    const printed = []
    for (const stream of [child.stdout, child.stderr]) stream.on('data', chunk => printed.push(chunk))
    child.on('close', status => {
      if (status !== 0) {
        failed = true
        console.log(Buffer.concat(printed).toString('utf8').trimEnd())
      }
      console.log(`${secondsSince(from)}  ${status === 0 ? '✓' : '✗'} ${name}`)
      done()
    })
  })
}

await Promise.all(
  lanes.map(async steps => {
    for (const step of steps) await run(step)
  }),
)

const files = readdirSync(join(root, 'test'), { recursive: true })
  .map(path => path.replaceAll('\\', '/'))
  .filter(path => path.endsWith('.test.ts') && !path.startsWith('e2e/'))
// The rules were asked all that rules.test.ts asks of each.
const isAsked = path =>
  path === 'sweeps/rules.test.ts' || suites.some(suite => path === suite || path.startsWith(`${suite}/`))
const leftOut = new Map()
for (const path of files.filter(path => !isAsked(path))) {
  const folder = path.includes('/') ? path.slice(0, path.indexOf('/')) : path
  leftOut.set(folder, (leftOut.get(folder) ?? 0) + 1)
}
const count = [...leftOut.values()].reduce((sum, number) => sum + number, 0)
const where = [...leftOut].sort().map(([name, number]) => (name.endsWith('.test.ts') ? name : `${name} ${number}`))
console.log(`${secondsSince(start)}  ${failed ? 'something failed' : 'all of that holds'}`)
console.log(`Left out: ${count} of ${files.length} test files (${where.join(', ')}); npm test asks them, too.`)
process.exitCode = failed ? 1 : 0
