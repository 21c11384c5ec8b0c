/**
 * `npm run site`: builds the documentation as a static site in dist-site/. Only the home page and the playground are
 * the site's own. The other pages are the repository's Markdown files. A dead link or a typo fails the build.
 */
import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, posix } from 'node:path'
import { buildSync } from 'esbuild'
import { loadSources, packageDefines, root } from './load-sources.mjs'
import { lessons, samples } from './samples.mjs'

const { getOnlineUrl } = await loadSources('server/src/core/help/documentation-url.ts')

const site = join(root, 'site')
const staged = join(site, '.staged')
const schemaPath = 'docs/foretell.schema.json'

const read = path => readFileSync(join(root, path), 'utf8')

function stage(path, text) {
  mkdirSync(dirname(join(staged, path)), { recursive: true })
  writeFileSync(join(staged, path), text)
}

/** Runs a program in the site's folder, and ends the build if it fails. */
function run(program, args, hint = '') {
  const { status, error } = spawnSync(program, args, { cwd: site, stdio: 'inherit' })
  if (error) throw error
  if (status === 0) return
  if (hint) console.error(hint)
  process.exit(1)
}

const pages = new Set([
  ...Object.values(JSON.parse(read('site/navigation.json'))).flatMap(Object.values),
  ...readdirSync(join(root, 'docs/rules')).map(name => `docs/rules/${name}`),
  ...lessons().map(({ name }) => `samples/course/${name}/README.md`),
])

/** Matches code, which is left alone, or else a relative link. */
const linkPattern = /^ *```[\s\S]*?^ *```|`[^`\n]*`|\[([^\]\n]*)\]\((?!https?:|#)([^)#\s]+)(#[^)]*)?\)/gm

/**
 * Pages keep their paths, so links between them need no change. A link to any other file points to the online
 * repository, or becomes plain text if there is none.
 */
function rewriteLinks(page) {
  return read(page).replace(linkPattern, (match, text, path, anchor = '') => {
    if (path === undefined) return match
    const target = posix.join(posix.dirname(page), path)
    if (!existsSync(join(root, target))) throw new Error(`${page} links to ${path}, which does not exist`)
    if (pages.has(target) || target.startsWith('docs/images/') || target === schemaPath) return match
    if (/^docs\/.*\.md$/.test(target)) throw new Error(`Add ${target} to site/navigation.json`)
    const url = getOnlineUrl(target)
    return url === undefined ? text : `[${text}](${url}${anchor})`
  })
}

function stagePlayground() {
  const rows = read('samples/README.md').matchAll(/^\| \[([\w-]+)\]\(\1\) \| (.+) \|\r?$/gm)
  const shows = new Map([...rows].map(([, name, text]) => [name, text.replace(/, as used in .*|`/g, '')]))
  const described = samples().map(sample => ({ ...sample, title: `${sample.name}: ${shows.get(sample.name)}` }))
  const lessonSamples = lessons().map(({ name, files, title }) => ({ name: `course/${name}`, files, title }))
  stage('public/samples.json', JSON.stringify([...described, ...lessonSamples]))
  for (const name of ['what-if.js', 'what-if.css']) cpSync(join(root, 'dist/panel', name), join(staged, 'public', name))
  cpSync(join(site, 'playground/what-if.html'), join(staged, 'public/what-if.html'))
  buildSync({
    entryPoints: [join(root, 'server/src/library/playground.ts')],
    outfile: join(staged, 'public/worker.js'),
    bundle: true,
    minify: true,
    format: 'esm',
    target: 'es2023',
    define: packageDefines,
  })
}

if (!existsSync(join(root, 'dist/panel/what-if.js'))) run(process.execPath, [join(root, 'tasks/build.mjs')])
rmSync(staged, { recursive: true, force: true })
cpSync(join(site, 'pages'), staged, { recursive: true })
cpSync(join(root, 'docs/images'), join(staged, 'docs/images'), { recursive: true })
for (const name of ['icon.png', 'simulate.webp']) cpSync(join(root, 'docs/images', name), join(staged, 'public', name))
stage(`public/${schemaPath}`, read(schemaPath))
for (const page of pages) stage(page, rewriteLinks(page))
stagePlayground()

if (!['vitepress', 'cspell', 'codemirror'].every(name => existsSync(join(site, 'node_modules', name))))
  run('npm', ['ci', '--no-audit', '--no-fund'])
run(
  process.execPath,
  ['node_modules/cspell/bin.mjs', '--no-progress', '--dot', '.staged/**/*.md'],
  'Correct these words, or add them to site/words.txt.',
)
run(process.execPath, ['node_modules/vitepress/bin/vitepress.js', 'build'])
console.log('The site is in dist-site/. To view it, run `npx vitepress preview` in site/.')
