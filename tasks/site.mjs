/**
 * `npm run site`: the documentation as a static site in dist-site/, with the playground. Commands on its pages are run
 * and shown as they answer, rules and keys come from the tool itself, and a dead link or a misspelt word ends the build.
 */
import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { loadSources, root } from './load-sources.mjs'
import { lessons, samples } from './samples.mjs'

const { repositoryUrl } = await loadSources('server/src/core/help/documentation-url.ts')

const site = join(root, 'site')
const staged = join(site, '.staged')
const read = path => readFileSync(join(root, path), 'utf8')
const write = (path, text) => {
  mkdirSync(dirname(join(staged, path)), { recursive: true })
  writeFileSync(join(staged, path), text)
}
function run(program, words, options = {}) {
  const result = spawnSync(program, words, { cwd: root, encoding: 'utf8', ...options })
  if (result.error) throw result.error
  return result
}
const foretell = (folder, ...words) => {
  const env = { ...process.env, COLUMNS: '84', NO_COLOR: '1' }
  const { status, stdout, stderr } = run(process.execPath, [join(root, 'dist/cli.cjs'), ...words], {
    cwd: join(root, folder),
    env,
  })
  if (status === 2) throw new Error(`foretell ${words.join(' ')} in ${folder}: ${stderr}`)
  return stdout.trimEnd()
}

/** ```console FOLDER: each line `$ foretell …` gets what it answers there. */
const withAnswers = page =>
  page.replace(/^```console (\S+)\n([\s\S]*?)^```$/gm, (_, folder, commands) => {
    const lines = commands.trimEnd().split('\n')
    const shown = lines.map(line => `${line}\n${foretell(folder, ...line.split(' ').slice(2))}`)
    return `\`\`\`txt\n${shown.join('\n\n')}\n\`\`\``
  })

/** Links of pages that lie in docs/ and at the top of the repository → pages of the site. */
const pageOfFile = { 'README.md': '/start', 'docs/rules.md': '/rules/' }
const withLinks = (text, from) =>
  text.replace(
    /^```[\s\S]*?^```|^ {4}.*|<code>.*?<\/code>|`[^`\n]*`|\]\((?!https?:|#|\/)([^)#\s]+)(#[^)]*)?\)/gm,
    (whole, path, anchor = '') => {
      // What looks like a link inside of code is none.
      if (path === undefined) return whole
      const target = join(dirname(from), path)
      if (/\.(?:png|svg|webp)$/.test(path)) return `](/images/${path.split('/').at(-1)})`
      if (pageOfFile[target]) return `](${pageOfFile[target]}${target === 'docs/rules.md' ? '' : anchor})`
      if (existsSync(join(staged, target))) return `](/${target.replace(/\.md$/, '')}${anchor})`
      if (!existsSync(join(root, target))) throw new Error(`${from} links to ${path}, which is not there`)
      return `](${repositoryUrl}/blob/main/${target}${anchor})`
    },
  )

function stagePages() {
  const documents = readdirSync(join(root, 'docs')).filter(name => name.endsWith('.md') && name !== 'rules.md')
  const files = [
    ...documents.map(name => `docs/${name}`),
    'samples/course/README.md',
    ...lessons().map(({ name }) => `samples/course/${name}/README.md`),
    'ARCHITECTURE.md',
    'CONTRIBUTING.md',
    'CHANGELOG.md',
    'SECURITY.md',
  ]
  for (const path of files) write(path, '')
  for (const path of files) write(path, withLinks(read(path), path))
  for (const name of readdirSync(join(site, 'pages'))) {
    const page = readFileSync(join(site, 'pages', name), 'utf8')
    const made = { 'keys of foretell.yaml': keysTable, 'answers of the real programs': answersTable }
    write(
      name,
      withAnswers(page).replace(/^<!-- (.*) -->$/gm, (_, what) => made[what]()),
    )
  }
}

/** One page each, and a list by what they warn of. */
function stageRules() {
  const { rules } = JSON.parse(foretell('.', 'rules', '--format', 'json'))
  const sections = read('docs/rules.md').split(/^## (?=[\w-]+\/[\w-]+$)/m)
  const pageOf = id => sections.find(section => section.startsWith(`${id}\n`)).slice(id.length)
  for (const { id } of rules) write(`rules/${id}.md`, `# ${id}\n${withLinks(pageOf(id), 'docs/rules.md')}`)
  const effects = {
    refuses: 'Refused by the real program',
    'never-works': 'Accepted, and never works',
    'loses-data': 'Loses data',
    'breaks-promise': 'Breaks a promise',
    'breaks-later': 'Breaks when something ordinary happens',
    exposes: 'Exposes the cluster',
    costs: 'Costs time or money',
    informs: 'Worth knowing',
    tidies: 'Tidiness',
  }
  const lists = Object.entries(effects).map(([effect, heading]) => {
    const having = rules.filter(rule => rule.effects[0] === effect)
    return [`## ${heading}`, '', ...having.map(({ id, title }) => `* [${id}](/rules/${id}): ${title}`), ''].join('\n')
  })
  write(
    'rules/index.md',
    `# Rules\n\n${rules.length} rules, by the worst that each of them warns of.\n\n${lists.join('\n')}`,
  )
}

function stageCommands() {
  const overview = foretell('.', '--help')
  const commands = [...overview.matchAll(/^ {2}foretell ([a-z]+)/gm)].map(([, command]) => command)
  const pages = commands.map(
    command => `## foretell ${command}\n\n\`\`\`text\n${foretell('.', command, '--help')}\n\`\`\``,
  )
  write('commands.md', `# Command line\n\n\`\`\`text\n${overview}\n\`\`\`\n\n${pages.join('\n\n')}\n`)
}

function keysTable() {
  const { properties } = JSON.parse(read('docs/foretell.schema.json'))
  const rows = Object.entries(properties).map(
    ([key, { description = '' }]) => `| \`${key}\` | ${description.replaceAll('|', '\\|')} |`,
  )
  return ['| key | says |', '|---|---|', ...rows].join('\n')
}

function answersTable() {
  const json = path => JSON.parse(read(`test/conformance/${path}`))
  const { all } = JSON.parse(foretell('.', 'rules', '--format', 'json')).rules.reduce(
    ({ all }, { sources }) => ({ all: all + sources.length }),
    { all: 0 },
  )
  const lines = readdirSync(join(root, 'test/conformance/cassandra-yaml')).flatMap(
    name => /^verdicts-(.*)\.json$/.exec(name)?.[1] ?? [],
  )
  // One letter for each value that was asked.
  const settings = lines.map(line => Object.values(json(`cassandra-yaml/verdicts-${line}.json`)).join('').length)
  const rows = [
    ['Cassandra, settings with values', `${lines.join(', ')}`, settings.reduce((sum, count) => sum + count, 0)],
    ['Cassandra, CQL statements', lines.join(', '), json('cql/syntax.json').length],
    ['Cassandra, options of tables', lines.join(', '), json('cql/table-options.json').length],
    ['wg and wg-quick, files', '', read('test/conformance/wireguard/inputs.jsonl').trim().split('\n').length],
    ['sources that rules name', '', all],
  ]
  const number = count => count.toLocaleString('en')
  return [
    '| asked | releases | answers |',
    '|---|---|---:|',
    ...rows.map(([what, of, count]) => `| ${what} | ${of} | ${number(count)} |`),
  ].join('\n')
}

/** The samples, for the playground. */
function stageSamples() {
  const ofCourse = lessons().map(({ name, files }) => ({ name: `course/${name}`, files }))
  write('public/samples.json', JSON.stringify([...samples(), ...ofCourse]))
  cpSync(join(root, 'dist/library.js'), join(staged, 'public/foretell.js'))
  cpSync(join(site, 'playground/worker.js'), join(staged, 'public/worker.js'))
}

rmSync(staged, { recursive: true, force: true })
mkdirSync(staged, { recursive: true })
cpSync(join(root, 'docs/images'), join(staged, 'public/images'), { recursive: true })
stageRules()
stageCommands()
stagePages()
stageSamples()
if (!['vitepress', 'cspell'].every(name => existsSync(join(site, 'node_modules', name)))) {
  const installed = run('npm', ['ci', '--no-audit', '--no-fund'], { cwd: site, stdio: 'inherit' })
  if (installed.status !== 0) process.exit(1)
}
const spelling = ['node_modules/cspell/bin.mjs', '--no-progress', '--dot', '.staged/**/*.md']
if (run(process.execPath, spelling, { cwd: site, stdio: 'inherit' }).status !== 0) {
  console.error('Mend these words, or enter them in site/words.txt.')
  process.exit(1)
}
const built = run(process.execPath, ['node_modules/vitepress/bin/vitepress.js', 'build'], {
  cwd: site,
  stdio: 'inherit',
})
process.exitCode = built.status ?? 1
