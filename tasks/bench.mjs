/**
 * Runs the benchmarks: `npm run bench` all those of docs/benchmarks.md, `npm run bench -- mesh` those whose names hold a
 * word. With `UPDATE=1`, each table row that they print replaces the row of the page with the same first cell.
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { cpus } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { page } from './bench/rows.mjs'
import { tableParts } from './bench/table.mjs'

const root = dirname(dirname(fileURLToPath(import.meta.url)))
const words = process.argv.slice(2)
const folder = join(root, 'test/bench')
const out = join(root, '.cache/bench')
mkdirSync(out, { recursive: true })

async function runFile(name) {
  const bundle = join(out, name.replace(/\.ts$/, '.mjs'))
  await build({
    entryPoints: [join(folder, name)],
    outfile: bundle,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node20',
    logLevel: 'error',
    banner: { js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);" },
  })
  const { status, stdout } = spawnSync(process.execPath, ['--expose-gc', bundle], {
    cwd: root,
    stdio: ['inherit', 'pipe', 'inherit'],
    encoding: 'utf8',
    timeout: 600_000,
  })
  if (status !== 0) process.exitCode = 1
  return stdout.trimEnd().split('\n')
}

const parts = { ...tableParts }
for (const name of readdirSync(folder).sort())
  if (name.endsWith('.bench.ts')) parts[name.replace('.bench.ts', '')] = () => runFile(name)

const readPage = () => readFileSync(join(root, page), 'utf8').split('\n')
const findRow = (lines, row) => lines.findIndex(line => line.startsWith(`${row.split(' | ')[0]} | `))

for (const [name, run] of Object.entries(parts)) {
  const isOnPage = findRow(readPage(), `| \`${name}\``) >= 0
  if (words.length === 0 ? !isOnPage : !words.some(word => name.includes(word))) continue
  console.log(`\n${name}`)
  const start = performance.now()
  const printed = await run()
  const { node_shared: isShared, node_use_node_snapshot: hasSnapshot } = process.config.variables
  const nodeBuild = `${isShared ? 'shared' : 'static'} build ${hasSnapshot ? 'with' : 'without'} a startup snapshot`
  const machine = `Node ${process.version} (${nodeBuild}) on ${cpus().length} × ${cpus()[0].model.trim()}`
  printed.push(`| \`${name}\` | ${Math.ceil((performance.now() - start) / 60_000)} min |`, `| Machine | ${machine} |`)
  console.log(printed.join('\n'))
  if (!process.env.UPDATE || !isOnPage) continue
  const lines = readPage()
  for (const row of printed) {
    const index = findRow(lines, row)
    if (index >= 0) lines[index] = row
    else {
      console.error(`${page} has no row for: ${row}`)
      process.exitCode = 1
    }
  }
  writeFileSync(join(root, page), lines.join('\n'))
}
