/**
 * Packs the built extension to `foretell-<version>.vsix` with vsce; everything is bundled, so no dependencies go in. A
 * path as argument names another target. `--repository URL` gives the address that package.json lacks, without which the
 * extension's page has no pictures.
 */

import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, posix } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { createVSIX } from '@vscode/vsce'
import { loadSources } from './load-sources.mjs'

const root = join(dirname(fileURLToPath(import.meta.url)), '..')
const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
const { values, positionals } = parseArgs({ options: { repository: { type: 'string' } }, allowPositionals: true })
const packagePath = positionals[0] ?? join(root, `foretell-${manifest.version}.vsix`)

const { getRepositoryUrl } = await loadSources('server/src/core/help/documentation-url.ts')
const repositoryUrl = getRepositoryUrl(values.repository)
if (values.repository !== undefined && !repositoryUrl?.startsWith('https://')) {
  console.error('--repository needs the address of a repository on the web, which starts with https://')
  process.exit(1)
}

for (const file of [
  manifest.main,
  manifest.browser,
  'dist/core.cjs',
  'dist/server.cjs',
  'dist/lsp.cjs',
  'dist/web/server.js',
]) {
  if (!existsSync(join(root, file))) {
    console.error(`${file} is missing: npm run build`)
    process.exit(1)
  }
}
// `files` of the manifest says what the npm package holds; vsce would take it for the extension's, which .vscodeignore
// has.
const staged = mkdtempSync(join(tmpdir(), 'foretell-vsix-'))
process.on('exit', () => rmSync(staged, { recursive: true, force: true }))
for (const part of ['dist', 'client', 'docs', 'syntaxes', '.vscodeignore', 'LICENSE'])
  cpSync(join(root, part), join(staged, part), { recursive: true })
const { files: _, ...extension } = manifest
writeFileSync(join(staged, 'package.json'), `${JSON.stringify(extension, null, 2)}\n`)

// The extension has its own page.
stagePage('client/README.md', 'README.md')
stagePage('CHANGELOG.md')

await createVSIX({
  cwd: staged,
  packagePath,
  dependencies: false,
  allowMissingRepository: true,
  rewriteRelativeLinks: false,
  skipLicense: !existsSync(join(root, 'LICENSE')),
})

/** A person waits for it on a slow line. */
const mostBytes = 2_750_000
const { size } = statSync(packagePath)
if (size > mostBytes) {
  console.error(`${packagePath} has ${size} bytes, more than ${mostBytes}: see what is new in dist/meta`)
  process.exitCode = 1
}

/**
 * Marketplaces and VS Code show a page without the files beside it, so its relative links must lead to the repository.
 * Without one, a link becomes its text, and a picture is removed.
 */
function stagePage(source, target = source) {
  const relativeLink = /(!?)\[([^[\]]*)\]\((?!#|\w+:)([^)]+)\)/g
  const toOnline = (_, picture, text, path) =>
    `${picture}[${text}](${repositoryUrl}/${picture ? 'raw' : 'blob'}/HEAD/${posix.join(posix.dirname(source), path)})`

  const page = readFileSync(join(root, source), 'utf8')
  writeFileSync(
    join(staged, target),
    repositoryUrl === undefined
      ? page.replace(/^!\[.*\n\n/gm, '').replace(relativeLink, '$2')
      : page.replace(relativeLink, toOnline),
  )
}
