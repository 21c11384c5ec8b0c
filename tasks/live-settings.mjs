/**
 * `npm run conformance -- live-settings`: derives from the sources of each release which settings a running node can be
 * given, and says whether catalog/live-settings-table.ts still tells so; with UPDATE=1 it writes that file anew.
 *
 * A setting is live where a method of an MBean comes, call by call, to assign its field of Config. A command of
 * nodetool is named where NodeProbe calls that method. What this cannot see stands in setting-activation-table.ts.
 */
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { sourcesOf } from './cassandra-sources.mjs'
import { releases } from './catalogue/jars.mjs'
import { loadSources, root } from './load-sources.mjs'

const tablePath = 'server/src/core/catalog/live-settings-table.ts'
const { getLatestSettingName, findSettingNameInSeries } = await loadSources(
  'server/src/core/catalog/settings-catalog.ts',
)

const captures = (text, pattern) => [...text.matchAll(pattern)].map(([, found]) => found)

/** Without comments, and without texts that are more than a word: braces and dots in them are no code. */
const codeOf = text =>
  text.replace(/\/\*[\s\S]*?\*\/|\/\/.*|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\])'/g, found =>
    /^"\w+"$/.test(found) ? found : ' ',
  )

/** Bodies by the method's name; those of overloads are one. */
function methodsOf(code) {
  const bodies = new Map()
  for (const found of code.matchAll(/[\w>\]] +(\w+)\s*\([^(){};]*\)\s*(?:throws [\w\s,.]+)?\{/g)) {
    if (['if', 'for', 'while', 'switch', 'catch'].includes(found[1])) continue
    const start = found.index + found[0].length
    let end = start
    for (let depth = 1; depth > 0 && end < code.length; end++) depth += { '{': 1, '}': -1 }[code[end]] ?? 0
    bodies.set(found[1], (bodies.get(found[1]) ?? '') + code.slice(start, end))
  }
  return bodies
}

/** Fields of Config that a method assigns, itself or through so many further calls; nested ones dotted. */
function assignedBy(classes, className, method, calls = 2) {
  const body = classes.get(className)?.methods.get(method) ?? ''
  const holdsConfig = className === 'DatabaseDescriptor' || className === 'GuardrailsOptions'
  const own = holdsConfig ? captures(body, /\b(?:conf|config)\.([\w.]+)\s*=(?!=)/g) : []
  if (calls === 0) return own
  const called = [...body.matchAll(/(?<![\w.])(?:(\w+)\.(?:instance(?:\(\))?\.)?)?(\w+)\(/g)]
  const classOf = name => ({ this: className, DEFAULT_CONFIG: 'GuardrailsOptions' })[name] ?? name
  // Some getters write a default back.
  const setters = called.filter(([, , name]) => !/^(?:get|is)[A-Z]/.test(name))
  return [...own, ...setters.flatMap(([, on = 'this', name]) => assignedBy(classes, classOf(on), name, calls - 1))]
}

/** Each field that a method of an MBean assigns, with how many fields the method assigns in all. */
function* waysByJmx(classes) {
  for (const [className, { code }] of classes) {
    const head = new RegExp(`\\bclass ${className}\\b[^{]*\\bimplements([^{]*)`).exec(code)?.[1] ?? ''
    for (const bean of captures(head, /\b(\w+MBean)\b/g)) yield* waysOfBean(classes, className, bean)
  }
}

function* waysOfBean(classes, className, bean) {
  for (const declaration of classes.get(bean)?.code.split(';') ?? []) {
    const method = /\b((?:set|enable|disable|update)\w+)\s*\(/.exec(declaration)?.[1]
    const fields = new Set(method ? assignedBy(classes, className, method) : [])
    const cost = fields.size + (declaration.includes('@Deprecated') ? 100 : 0)
    for (const field of fields) yield { field, bean, method, cost }
  }
}

/** Commands by the method of an MBean that they call; where NodeProbe chooses by a word, with that word. */
function commandsByMethod(classes) {
  const commands = new Map()
  for (const { code, path } of classes.values()) {
    const name = path.includes('/tools/nodetool/') && /@Command\(\s*name\s*=\s*"(\w+)"/.exec(code)?.[1]
    for (const probed of name ? captures(code, /\bprobe\.(\w+)\(/g) : [])
      for (const branch of (classes.get('NodeProbe').methods.get(probed) ?? '').split(/\bcase /)) {
        const command = [name, ...captures(branch, /^"(\w+)":/g)].join(' ')
        for (const method of captures(branch, /\.(\w+)\(/g))
          commands.set(method, [...(commands.get(method) ?? []), command])
      }
  }
  return commands
}

/** A switch has two ways, on first; of other ways the first will do. */
function eitherOf(names) {
  const [on, off] = ['enable', 'disable'].map(word => names.find(name => name.startsWith(word)))
  if (on && off) return `${on} or ${off}`
  // What can only be switched off, or only on, takes a restart in the other direction.
  return names.find(name => name !== on && name !== off)
}

/** How each live setting of a release is changed, by its newest name. */
function liveSettings({ line, version }) {
  const classes = new Map(
    sourcesOf(version)
      .filter(({ text, path }) => /MBean|DatabaseDescriptor/.test(text) || path.includes('/tools/'))
      .sort((a, b) => (a.path < b.path ? -1 : 1))
      .map(({ name, path, text }) => {
        const code = codeOf(text)
        return [path.includes('/tools/nodetool/') ? path : name, { path, code, methods: methodsOf(code) }]
      }),
  )
  const commands = commandsByMethod(classes)
  const ways = [...waysByJmx(classes)].sort((a, b) => a.cost - b.cost)
  const live = new Map()
  for (const field of new Set(ways.map(way => way.field))) {
    const own = ways.filter(way => way.field === field)
    const [top, ...nested] = field.split('.')
    const command = eitherOf(own.flatMap(({ method }) => commands.get(method) ?? []))
    const method = eitherOf(own.filter(({ bean }) => bean === own[0].bean).map(way => way.method))
    if (findSettingNameInSeries(line, top) !== undefined && (command || method))
      live.set(
        [getLatestSettingName(top), ...nested].join('.'),
        command ? `nodetool ${command}` : `${own[0].bean}.${method}`,
      )
  }
  return live
}

const byRelease = releases.map(release => ({ line: release.line, live: liveSettings(release) }))
const rows = [...new Set(byRelease.flatMap(({ live }) => [...live.keys()]))].sort().map(name => {
  const ways = byRelease.map(({ line, live }) => [line, live.get(name) ?? 'restart'])
  return [name, Object.fromEntries(ways.filter(([, way], at) => way !== (ways[at - 1]?.[1] ?? 'restart')))]
})
const input = `/**
 * Settings that can be changed on a running node, and the command for each. Generated from the source of each version
 * by \`UPDATE=1 npm run conformance -- live-settings\`. Do not edit: corrections go into setting-activation-table.ts.
 */
import type { SettingActivationTable } from './setting-activation-table.ts'

export const liveSettings: SettingActivationTable = ${JSON.stringify(Object.fromEntries(rows))}
`
const format = [join(root, 'node_modules/@biomejs/biome/bin/biome'), 'format', `--stdin-file-path=${tablePath}`]
const text = execFileSync(process.execPath, format, { cwd: root, input, encoding: 'utf8' })
console.log(`live settings: ${byRelease.map(({ line, live }) => `${live.size} in ${line}`).join(', ')}`)
if (process.env.UPDATE) writeFileSync(join(root, tablePath), text)
else if (readFileSync(join(root, tablePath), 'utf8') !== text) {
  console.log(`${tablePath} differs: UPDATE=1 npm run conformance -- live-settings writes it anew`)
  process.exitCode = 1
}
