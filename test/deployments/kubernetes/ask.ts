/**
 * Conformance runner for Kubernetes operators: `npm run conformance:deployments -- kubernetes`.
 *
 * Runs k8ssandra-operator, cass-operator and the config builder on random resources. They are only available as source
 * code: build ask-operators/main.go inside the source tree of k8ssandra-operator, and set FORETELL_OPERATORS to the
 * executable. The default options are `--count 500 --seed 1`. With UPDATE=1, the results for the first seeds are
 * recorded.
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { getDefaultYamlFiles } from '../../../server/src/core/catalog/default-config-files.ts'
import { allVersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { compareResource, type RecordedResource, stripDefaults } from './compare-resource.ts'
import { generateResource } from './random-resource.ts'

const [folder = '', , ...args] = process.argv.slice(2)
const readOption = (name: string, defaultValue: number) =>
  args.includes(`--${name}`) ? Number(args[args.indexOf(`--${name}`) + 1]) : defaultValue
const firstSeed = readOption('seed', 1)
const seeds = Array.from({ length: readOption('count', 500) }, (_, i) => firstSeed + i)
const maxRecordedSeed = 60

for (const series of allVersionSeries) {
  const { usual, latest } = getDefaultYamlFiles(series)
  mkdirSync(join(folder, series), { recursive: true })
  writeFileSync(join(folder, series, 'cassandra.yaml'), usual)
  writeFileSync(join(folder, series, 'cassandra-env.sh'), '')
  if (latest) writeFileSync(join(folder, series, 'cassandra_latest.yaml'), latest)
}
const program = process.env.FORETELL_OPERATORS
if (!program) {
  console.log('FORETELL_OPERATORS names no program: nothing is asked')
  process.exit()
}
const requests = seeds.map(seed => JSON.stringify(generateResource(seed).resource))
const child = spawnSync(program, [folder], {
  input: `${requests.join('\n')}\n`,
  encoding: 'utf8',
  maxBuffer: 1 << 30,
})
if (child.status !== 0) throw new Error(child.stderr.slice(-2000))
const results = child.stdout
  .trim()
  .split('\n')
  .map(line => JSON.parse(line) as RecordedResource)
const mismatches = seeds.flatMap((seed, i) => compareResource(seed, results[i]!))
for (const mismatch of mismatches.slice(0, Number(process.env.SHOW ?? 10))) console.log(mismatch)
const rejected = results.filter(result => 'refused' in result)
console.log(`${seeds.length} resources, ${rejected.length} refused, ${mismatches.length} differences`)
if (process.env.UPDATE) {
  const recorded = Object.fromEntries(
    seeds.filter(seed => seed <= maxRecordedSeed).map((seed, i) => [seed, stripDefaults(seed, results[i]!)]),
  )
  writeFileSync('test/conformance/deployments/kubernetes.json', `${JSON.stringify(recorded)}\n`)
}
process.exitCode = mismatches.length > 0 ? 1 : 0
