/**
 * `npm run catalogue -- settings`: reads the releases' jars and writes server/src/core/catalog/versions/*.json. With `--check` it
 * only says what is stale. default-files.json and shipped-comments.json come from Cassandra's default configuration files,
 * so they are only written when FORETELL_CORPUS is set.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { loadSources, root } from '../load-sources.mjs'
import { compile, fingerprint, jarsOf, releases, run } from './jars.mjs'

const folder = join(import.meta.dirname, '../../server/src/core/catalog/versions')
const checkOnly = process.argv.includes('--check')
let stale = 0

function update(path, text, name, version) {
  const before = existsSync(path) ? readFileSync(path, 'utf8') : undefined
  if (before === text) console.log(`${name}: as committed (${version})`)
  else {
    stale++
    if (!checkOnly) writeFileSync(path, text)
    console.log(`${name}: ${checkOnly ? 'stale' : 'written'} (${version})`)
  }
}

compile('Catalogue')
for (const { line, version } of releases) {
  const text = await run('Catalogue', [jarsOf(version), line, version, fingerprint('Catalogue')], '', [
    '-Dcassandra.storagedir=/nonexistent',
  ])
  update(join(folder, `${line}.json`), text, line, version)
}
const { corpus } = await loadSources('test/support/read-corpus.ts')
if (corpus) {
  const { defaultConfigsPath, generateDefaultConfigsJson, shippedCommentsPath, generateShippedCommentsJson } =
    await loadSources('tasks/generators/generated-default-configs.ts')
  update(join(root, defaultConfigsPath), generateDefaultConfigsJson(corpus), 'default files', 'corpus')
  update(join(root, shippedCommentsPath), generateShippedCommentsJson(corpus), 'shipped comments', 'corpus')
} else console.log('default files: skipped, because FORETELL_CORPUS is not set')
if (checkOnly && stale > 0) process.exitCode = 1
