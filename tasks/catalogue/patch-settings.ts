/**
 * `npm run catalogue -- patches`: lists the fields of the class `Config` in the jar of every patch release, and writes
 * which release first had each setting. Needs `mvn` and `javap`, and downloads about 500 MB into .cache/.
 */
import { execFileSync } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import {
  allVersionSeries,
  latestVersionBySeries,
  previewSeries,
  type VersionSeries,
} from '../../server/src/core/catalog/versions/version-series.ts'

const cache = '.cache/catalogue/patches'
const output = 'server/src/core/catalog/versions/first-patches.json'

/** Lists the keys that a release accepts: its public fields, and the former names in their `@Replaces` annotations. */
function listSettings(version: string): readonly string[] {
  const jar = `${cache}/cassandra-all-${version}.jar`
  const artifact = `-Dartifact=org.apache.cassandra:cassandra-all:${version}`
  if (!existsSync(jar))
    execFileSync('mvn', ['-q', '-B', 'dependency:copy', artifact, `-DoutputDirectory=${cache}`], { stdio: 'inherit' })
  const text = execFileSync('javap', ['-v', '-cp', jar, 'org.apache.cassandra.config.Config'], { encoding: 'utf8' })
  const names = text.matchAll(/^ {2}public (?!static)[^(\n]* (\w+);$|^ +oldName="(\w+)"$/gm)
  return Array.from(names, ([, field, formerName]) => field ?? formerName!)
}

function findFirstPatches(series: VersionSeries): Record<string, number> {
  const latestPatch = Number(latestVersionBySeries[series].split('.')[2])
  const releases = Array.from({ length: latestPatch + 1 }, (_, patch) => listSettings(`${series}.${patch}`))
  const added = releases.at(-1)!.filter(name => !releases[0]!.includes(name))
  return Object.fromEntries(added.sort().map(name => [name, releases.findIndex(names => names.includes(name))]))
}

const released = allVersionSeries.filter(series => !previewSeries.includes(series))
const table = Object.fromEntries(released.map(series => [series, findFirstPatches(series)]))
writeFileSync(output, `${JSON.stringify(table, undefined, 2)}\n`)
