/**
 * `npm run conformance -- nodetool`: reads from the sources of each release which commands and options its nodetool has,
 * and says whether test/conformance/nodetool/commands.json still tells so; with UPDATE=1 it writes that file anew. Plans
 * may print no other command.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { sourcesOf } from './cassandra-sources.mjs'
import { folderBeforeJars, jarsOf, releases } from './catalogue/jars.mjs'
import { loadSources, root } from './load-sources.mjs'

const listPath = join(root, 'test/conformance/nodetool/commands.json')

/** Each class with @Command: its name there, its options, and the classes that it holds as subcommands. */
function commandClasses(files) {
  return files.flatMap(({ text }) => {
    const starts = [...text.matchAll(/@Command\s*\(/g)].map(({ index }) => index)
    return starts.map((start, at) => {
      const part = text.slice(start, starts[at + 1])
      const head = part.slice(0, part.search(/\bclass\s+\w/))
      return {
        className: /\bclass\s+(\w+)/.exec(part)?.[1],
        name: /\bname\s*=\s*"([^"]+)"/.exec(head)?.[1],
        options: [...part.matchAll(/\bnames?\s*=\s*(\{[^}]*\}|"[^"]*")/g)].flatMap(([, names]) =>
          [...names.matchAll(/"(-[^"]+)"/g)].map(([, name]) => name),
        ),
        holds: [...(/subcommands\s*=\s*\{([^}]*)\}/.exec(head)?.[1] ?? '').matchAll(/(\w+)\.class/g)].map(([, c]) => c),
      }
    })
  })
}

/** Commands by name; those of a group behind its name: `bootstrap resume`. */
function commandsOf(files) {
  const tools = files.filter(({ path }) => path.startsWith('org/apache/cassandra/tools/'))
  const classes = commandClasses(tools).filter(({ className, name }) => className && name)
  const groups = new Map(classes.flatMap(({ name, holds }) => holds.map(held => [held, name])))
  const nodeTool = tools.find(({ name }) => name === 'NodeTool').text
  for (const [, group, commands] of nodeTool.matchAll(/withGroup\("(\w+)"\)([^;]*)/g))
    for (const [, held] of commands.matchAll(/(\w+)\.class/g)) groups.set(held, group)
  const isInGroup = className => groups.has(className) && groups.get(className) !== 'nodetool'
  const named = classes.map(({ className, name, options }) => [
    isInGroup(className) ? `${groups.get(className)} ${name}` : name,
    options,
  ])
  return Object.fromEntries(named.sort(([a], [b]) => (a < b ? -1 : 1)))
}

const lines = releases.map(({ line, version }) => {
  const rows = Object.entries(commandsOf(sourcesOf(version))).map(
    ([name, options]) => `    ${JSON.stringify(name)}: ${JSON.stringify(options).replaceAll(',', ', ')}`,
  )
  return `  ${JSON.stringify(line)}: {\n${rows.join(',\n')}\n  }`
})
const text = `{\n${lines.join(',\n')}\n}\n`
const same = existsSync(listPath) && readFileSync(listPath, 'utf8') === text
if (process.env.UPDATE) {
  mkdirSync(dirname(listPath), { recursive: true })
  writeFileSync(listPath, text)
} else if (!same) {
  console.log(
    'test/conformance/nodetool/commands.json differs: UPDATE=1 npm run conformance -- nodetool writes it anew',
  )
  process.exitCode = 1
}

const { askAboutRepairs } = await loadSources('test/conformance/nodetool/ask-repair.ts')
askAboutRepairs(jarsOf(releases.find(({ line }) => line === '5.0').version), folderBeforeJars())
