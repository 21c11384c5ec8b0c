/**
 * Packs the built extension to `foretell-<version>.vsix` with vsce; everything is bundled, so no dependencies go in. A
 * path as argument names another target.
 */

import { cpSync, existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { createVSIX } from '@vscode/vsce'
import { loadSources } from './load-sources.mjs'

const root = join(dirname(fileURLToPath(import.meta.url)), '..')
const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
const packagePath = process.argv[2] ?? join(root, `foretell-${manifest.version}.vsix`)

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
const staged = join(root, '.cache/vsix')
rmSync(staged, { recursive: true, force: true })
for (const part of ['dist', 'client', 'docs', 'syntaxes', '.vscodeignore', 'CHANGELOG.md', 'LICENSE'])
  cpSync(join(root, part), join(staged, part), { recursive: true })
const { files: _, ...extension } = manifest
writeFileSync(join(staged, 'package.json'), `${JSON.stringify(extension, null, 2)}\n`)
const { getRepositoryUrl } = await loadSources('server/src/core/help/documentation-url.ts')
const repositoryUrl = getRepositoryUrl()
// The extension has its own page. Its pictures must come from the web, so they need a repository. Its first figure is text.
const page = readFileSync(join(root, 'client/README.md'), 'utf8')
writeFileSync(
  join(staged, 'README.md'),
  repositoryUrl === undefined ? page.replace(/^!\[.*\n\n/gm, '') : page.replaceAll('](../docs/', '](docs/'),
)
await createVSIX({
  cwd: staged,
  packagePath,
  dependencies: false,
  allowMissingRepository: true,
  // Marketplaces show the README and the changelog without the files beside them, so relative links need a repository.
  ...(repositoryUrl === undefined
    ? { rewriteRelativeLinks: false }
    : { baseContentUrl: `${repositoryUrl}/blob/HEAD`, baseImagesUrl: `${repositoryUrl}/raw/HEAD` }),
  skipLicense: !existsSync(join(root, 'LICENSE')),
})

/** A person waits for it on a slow line. */
const mostBytes = 2_750_000
const { size } = statSync(packagePath)
if (size > mostBytes) {
  console.error(`${packagePath} has ${size} bytes, more than ${mostBytes}: see what is new in dist/meta`)
  process.exitCode = 1
}
