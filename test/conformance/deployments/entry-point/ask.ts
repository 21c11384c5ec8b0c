/**
 * Conformance runner for the official image's entry point.
 *
 * Runs the real docker-entrypoint.sh on every random environment and reports where the recorded results differ. With
 * UPDATE=1, it records them again. The script is not part of this project: `-- entry-point PATH` points to a copy from
 * github.com/docker-library/cassandra. Without the script, Foretell's output is compared with the recorded results.
 */
import { spawnSync } from 'node:child_process'
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { diffRecordedResults } from './compare.ts'
import { type EntryPointInput, entryPointInputs } from './environments.ts'
import { type EntryPointResult, packResults, recordedResultsPath, unpackResults } from './recorded-results.ts'

const [folder = '', , script] = process.argv.slice(2)
if (script === undefined) {
  const mismatches = diffRecordedResults()
  for (const mismatch of mismatches.slice(0, 5)) console.log(`  ${mismatch}`)
  console.log(
    `  ${entryPointInputs.length - mismatches.length} of ${entryPointInputs.length} environments come out as kept`,
  )
  process.exit(mismatches.length === 0 ? 0 : 1)
}

const stubPrograms: Readonly<Record<string, string>> = {
  ip: "printf '    inet 127.0.0.1/8 scope host lo\\n    inet 203.0.113.99/16 brd 0.0.0.0 scope global eth0\\n'",
  id: 'echo 1000',
  cassandra: 'true',
}
mkdirSync(join(folder, 'bin'), { recursive: true })
for (const [name, text] of Object.entries(stubPrograms)) {
  writeFileSync(join(folder, 'bin', name), `#!/bin/sh\n${text}\n`)
  chmodSync(join(folder, 'bin', name), 0o755)
}

function runEntryPoint({ yaml, rackdc, environment }: EntryPointInput): EntryPointResult {
  writeFileSync(join(folder, 'cassandra.yaml'), yaml)
  writeFileSync(join(folder, 'cassandra-rackdc.properties'), rackdc)
  const env = { PATH: `${join(folder, 'bin')}:/usr/bin:/bin`, CASSANDRA_CONF: folder, ...environment }
  const { status } = spawnSync('bash', [script!, 'cassandra', '-f'], { env })
  const readOutput = (name: string) => readFileSync(join(folder, name), 'utf8')
  return { starts: status === 0, yaml: readOutput('cassandra.yaml'), rackdc: readOutput('cassandra-rackdc.properties') }
}

const results = entryPointInputs.map(runEntryPoint)
if (process.env.UPDATE) writeFileSync(recordedResultsPath, packResults(results))
const recorded = unpackResults(readFileSync(recordedResultsPath, 'utf8'))
const mismatches = results.filter((result, index) => JSON.stringify(result) !== JSON.stringify(recorded[index]))
console.log(`  ${results.length - mismatches.length} of ${results.length} answers are as they were`)
process.exit(mismatches.length === 0 ? 0 : 1)
