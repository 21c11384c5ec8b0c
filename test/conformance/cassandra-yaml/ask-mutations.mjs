/**
 * `npm run conformance -- mutations --count 400 --seed 7`: edits whole files at random, runs them through the jars of
 * each version, and reports where Foretell disagrees. The originals include the corpus if FORETELL_CORPUS is set.
 */
import { existsSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { build } from 'esbuild'
import { compile, folderBeforeJars, jarsOf, releases, run } from '../../../tasks/catalogue/jars.mjs'
import { namesCloudClass } from './cloud-classes.mjs'

const here = import.meta.dirname
const root = join(here, '../../..')
const { values } = parseArgs({ options: { count: { type: 'string' }, seed: { type: 'string' } } })
const count = Number(values.count ?? 200)
const seed = Number(values.seed ?? 1)

/** What the machine decides, and no file: a kind, and the messages that tell of it. */
const hosts = {
  'a host name or address': /Unknown ?Host|unknown host|Unknown \w+_address|lists no seeds|java\.net/i,
  'a network interface': /network interface|Configured (?:listen|rpc|broadcast)|Unable to bind/i,
  'a class that is not here': /ClassNotFoundException: com\.|Unable to find .* class '(?!org\.apache\.cassandra)/i,
  'a keystore': /keystore/i,
  'a file or folder':
    /"path" is null|Unable to find filesystem|NoSuchFile|FileNotFound|not writable|Failed to (?:create|load)|Unable to (?:check|create) (?:disk|directory)|No such file|does not exist/i,
}
const hostKindOf = message => Object.keys(hosts).find(kind => hosts[kind].test(message))

mkdirSync(join(root, '.cache/mutations'), { recursive: true })
const outfile = join(root, '.cache/mutations/mutated-files.mjs')
await build({
  entryPoints: [join(here, 'mutated-files.ts')],
  outfile,
  bundle: true,
  platform: 'node',
  format: 'esm',
  define: { 'import.meta.dirname': JSON.stringify(here) },
  logLevel: 'error',
  banner: { js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);" },
})
const { generateMutatedFiles, isRecognized, isRejected } = await import(pathToFileURL(outfile))

if (!existsSync(join(process.env.FORETELL_CORPUS ?? '', 'cassandra-yaml-verdicts.jsonl')))
  console.log('FORETELL_CORPUS has no cassandra-yaml-verdicts.jsonl, so no real files are mutated.')
compile('Verdicts')
console.log(`seed ${seed}, ${count} files for each release`)
let different = 0
for (const { line, version } of releases) {
  const files = generateMutatedFiles(line, count, seed).filter(({ text }) => !namesCloudClass(text))
  const input = files.map(({ text }, id) => `${id}\t${Buffer.from(text).toString('base64')}\n`).join('')
  const output = await run('Verdicts', [jarsOf(version), folderBeforeJars(), join(here, `base-${line}.yaml`)], input)
  const answers = output
    .trim()
    .split('\n')
    .map(answer => answer.split('\t'))
  let agreed = 0
  const undecided = {}
  for (const [id, verdict, encoded] of answers) {
    const { edits, text } = files[Number(id)]
    const message = Buffer.from(encoded ?? '', 'base64').toString('utf8')
    const mine = isRejected(text, line)
    const left = isRecognized(text) ? hostKindOf(message) : 'nothing of Cassandra is left in the file'
    const kind = verdict === 'A' ? undefined : left
    if (mine === (verdict !== 'A')) agreed++
    else if (kind !== undefined) undecided[kind] = (undecided[kind] ?? 0) + 1
    else {
      different++
      console.log(`${line} ${verdict === 'A' ? 'FALSE REFUSAL' : 'missed'}: ${edits.join(' | ').slice(0, 300)}`)
      if (verdict !== 'A') console.log(`    ${message.replace(/\s+/g, ' ').slice(0, 220)}`)
    }
  }
  console.log(`${line} (${version}): ${answers.length} asked, ${agreed} agree`)
  for (const [kind, times] of Object.entries(undecided))
    console.log(`    ${times} that the file does not decide: ${kind}`)
}
console.log(`${different} differ`)
if (different > 0) process.exitCode = 1
