/**
 * `npm run generate`: writes the files that are made from the code and from the list of releases (docs/rules, the
 * schema of foretell.yaml, the catalogue's lists, the manifest), and renews everything that quotes the output.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { loadSources, root } from './load-sources.mjs'

process.chdir(root)

function write(files) {
  for (const [path, text] of files) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text)
  }
}

// The list of releases first: what comes after is made with it.
write((await loadSources('tasks/generators/generated-versions.ts')).generateVersionFiles())
const { generatedFolders, generateFiles } = await loadSources('tasks/generators/generated-files.ts')
const files = generateFiles()
for (const folder of generatedFolders) rmSync(join(root, folder), { recursive: true, force: true })
write(files)

const { renewQuotedOutput } = await loadSources('tasks/generators/quoted-output.ts')
if (!renewQuotedOutput()) process.exitCode = 1
