/**
 * `npm run catalogue -- patches`: writes which patch release first had each setting, from the fields of the class
 * `Config` in its jar. Needs `mvn` and `javap`. It downloads the first and the newest jar of each series into .cache/,
 * and those between them only to date a setting that the table lacks.
 */
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { listedVersions } from '../generators/generated-versions.ts'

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

type FirstPatches = Readonly<Record<string, number>>

function findFirstPatches(series: string, latest: string, recorded: FirstPatches = {}): FirstPatches {
  const original = listSettings(`${series}.0`)
  const added = listSettings(latest).filter(name => !original.includes(name))

  // A setting that the table lacks is usually from the newest patch, so the search starts there.
  const findFirstPatch = (name: string): number => {
    let patch = Number(latest.split('.')[2])
    while (listSettings(`${series}.${patch - 1}`).includes(name)) patch--
    return patch
  }
  return Object.fromEntries(added.sort().map(name => [name, recorded[name] ?? findFirstPatch(name)]))
}

const recorded: Readonly<Record<string, FirstPatches>> = JSON.parse(readFileSync(output, 'utf8'))
const rows = listedVersions
  .filter(({ isPreview }) => !isPreview)
  .map(({ series, version }) => [series, findFirstPatches(series, version, recorded[series])])
writeFileSync(output, `${JSON.stringify(Object.fromEntries(rows), undefined, 2)}\n`)
