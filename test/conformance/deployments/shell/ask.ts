/**
 * Conformance runner for CQL in shell scripts.
 *
 * Runs each script in bash with a stub cqlsh that only logs its input, and reports where the recorded results differ.
 * With UPDATE=1, it records them again.
 */
import { spawnSync } from 'node:child_process'
import { chmodSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { cqlshScripts } from './scripts.ts'

const [folder = ''] = process.argv.slice(2)
const outputPath = join(folder, 'output')
const cqlshStub = `#!${process.execPath}
const words = process.argv.slice(2)
const at = words.findIndex(word => word === '-e' || word.startsWith('--execute='))
const { appendFileSync, readFileSync } = require('node:fs')
const text = at < 0 ? readFileSync(0, 'utf8') : words[at] === '-e' ? words[at + 1] : words[at].slice(10)
appendFileSync(${JSON.stringify(outputPath)}, text + '\\0')
`
mkdirSync(join(folder, 'bin'), { recursive: true })
writeFileSync(join(folder, 'bin/package.json'), '{"type": "commonjs"}')
writeFileSync(join(folder, 'bin/cqlsh'), cqlshStub)
chmodSync(join(folder, 'bin/cqlsh'), 0o755)

function runScript(script: string): readonly string[] {
  rmSync(outputPath, { force: true })
  const env = { PATH: `${join(folder, 'bin')}:/usr/bin:/bin` }
  spawnSync('bash', ['-c', script], { env, input: '', timeout: 20_000 })
  return existsSync(outputPath) ? readFileSync(outputPath, 'utf8').split('\0').slice(0, -1) : []
}

const path = join(process.cwd(), 'test/conformance/deployments/shell/answers.json')
const results = Object.fromEntries(Object.entries(cqlshScripts).map(([name, script]) => [name, runScript(script)]))
if (process.env.UPDATE) writeFileSync(path, `${JSON.stringify(results, undefined, 1)}\n`)
const recorded: typeof results = JSON.parse(readFileSync(path, 'utf8'))
const mismatches = Object.keys(results).filter(name => JSON.stringify(results[name]) !== JSON.stringify(recorded[name]))
console.log(`  ${mismatches.length} of ${Object.keys(results).length} answers differ ${mismatches.join(', ')}`)
process.exit(mismatches.length === 0 ? 0 : 1)
