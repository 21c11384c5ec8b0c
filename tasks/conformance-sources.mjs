/**
 * `npm run conformance -- sources`: looks up every class, member and quoted text that rules and the prose of hovers cite
 * from Cassandra in the sources of each release, with the commands that change settings of running nodes, and says what
 * is not there or differs from test/conformance/sources/found.json; with UPDATE=1 it writes that file anew. Needs Maven;
 * the sources come from Maven Central into .cache/.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { sourcesOf } from './cassandra-sources.mjs'
import { releases } from './catalogue/jars.mjs'
import { loadSources, root } from './load-sources.mjs'

const listPath = join(root, 'test/conformance/sources/found.json')

/** `Class.member` names and the text in brackets, of `Cassandra: Class.member, Other (text … with gaps)`. */
function citedBy(source) {
  const [, names, text = ''] = /^Cassandra: ([^(]*)(?:\((.*)\))?$/.exec(source)
  const references = names.match(/\b[A-Z]\w*[a-z]\w*(?:\.\w+)*/g) ?? []
  return { references, pieces: text.split(/\s*…\s*/).filter(Boolean) }
}

/** Strings that stand over several lines of the source are one. */
const joined = text => text.replace(/"\s*\+\s*"/g, '')

function isFound({ references, pieces }, files) {
  const homes = references.map(reference => {
    const [name, ...members] = reference.split('.')
    const declares = new RegExp(`\\b(?:class|interface|enum) ${name}\\b`)
    return files.filter(
      file =>
        (file.name === name || declares.test(file.text)) &&
        members.every(member => new RegExp(`\\b${member}\\b`).test(file.text)),
    )
  })
  if (references.length === 0 || homes.some(home => home.length === 0)) return false
  return pieces.every(piece => homes.flat().some(({ text }) => joined(text).includes(piece)))
}

/** Ways to change a setting of a running node that the catalogue names and this release does not have. */
function missingWays(line, files) {
  const commands = new Set(
    files.flatMap(({ text }) => [...text.matchAll(/@Command\(\s*name\s*=\s*"(\w+)"/g)].map(match => match[1])),
  )
  const has = way => commands.has(way.split(' ')[1])
  return Object.keys(settingNeeds).flatMap(name => {
    const command = findSettingNameInSeries(line, name) === undefined ? undefined : findLiveCommand(line, name)
    const ways = [command?.set, command?.off, command?.get].filter(Boolean).map(way => `nodetool ${way}`)
    return ways.filter(way => !has(way)).map(way => `${line}: ${name} is not changed by ${way}`)
  })
}

const { settingNeeds } = await loadSources('server/src/core/catalog/setting-needs-table.ts')
const { findLiveCommand } = await loadSources('server/src/core/catalog/setting-needs.ts')
const { findSettingNameInSeries } = await loadSources('server/src/core/catalog/settings-catalog.ts')
const wrongWays = []
const { allRules } = await loadSources('server/src/core/rules/all-rules.ts')
const { proseEvidence } = await loadSources('tasks/generators/prose-claims.ts')
const { formulaSources } = await loadSources('server/src/core/simulation/estimates/cluster-estimate.ts')
const cited = [
  ...new Set([
    ...allRules.flatMap(({ sources }) => sources),
    ...proseEvidence.map(({ source }) => source),
    ...Object.values(formulaSources),
  ]),
]
  .filter(one => one.startsWith('Cassandra: '))
  .sort()
const found = Object.fromEntries(cited.map(source => [source, []]))
for (const { line, version } of releases) {
  const files = sourcesOf(version)
  wrongWays.push(...missingWays(line, files))
  for (const source of cited) if (isFound(citedBy(source), files)) found[source].push(line)
}

const nowhere = cited.filter(source => found[source].length === 0)
for (const source of nowhere) console.log(`in no release: ${source}`)
for (const wrong of wrongWays) console.log(wrong)
const rows = cited.map(source => `  ${JSON.stringify(source)}: ${JSON.stringify(found[source]).replaceAll(',', ', ')}`)
const text = `{\n${rows.join(',\n')}\n}\n`
const same = existsSync(listPath) && readFileSync(listPath, 'utf8') === text
if (process.env.UPDATE) writeFileSync(listPath, text)
else if (!same)
  console.log('test/conformance/sources/found.json differs: UPDATE=1 npm run conformance -- sources writes it anew')
console.log(`${cited.length - nowhere.length} of ${cited.length} cited places stand in the sources of Cassandra`)
if (nowhere.length > 0 || wrongWays.length > 0 || (!same && !process.env.UPDATE)) process.exitCode = 1
