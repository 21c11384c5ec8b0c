/**
 * `npm run conformance -- live-settings`: derives from the sources of each release which settings a running node can be
 * given, and says whether catalog/live-settings-table.ts still tells so; with UPDATE=1 it writes that file anew.
 *
 * A setting is live where a method of an MBean comes, call by call, to assign its field of Config.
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

/** Each field that a method of an MBean assigns. */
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
    yield* fields
  }
}

/** The live settings of a release, by their newest names. */
function liveSettings({ line, version }) {
  const classes = new Map(
    sourcesOf(version)
      .filter(({ text, path }) => /MBean|DatabaseDescriptor/.test(text) && !path.includes('/tools/nodetool/'))
      .sort((a, b) => (a.path < b.path ? -1 : 1))
      .map(({ name, path, text }) => {
        const code = codeOf(text)
        return [name, { path, code, methods: methodsOf(code) }]
      }),
  )
  const live = new Set()
  for (const field of waysByJmx(classes)) {
    const [top, ...nested] = field.split('.')
    if (findSettingNameInSeries(line, top) !== undefined) live.add([getLatestSettingName(top), ...nested].join('.'))
  }
  return live
}

const byRelease = releases.map(release => ({ line: release.line, live: liveSettings(release) }))
const rows = [...new Set(byRelease.flatMap(({ live }) => [...live]))].sort().map(name => {
  const ways = byRelease.map(({ line, live }) => [line, live.has(name)])
  return [name, Object.fromEntries(ways.filter(([, way], at) => way !== (ways[at - 1]?.[1] ?? false)))]
})
const input = `/**
 * Settings that JMX can change on a running node, so that its value may differ from its file. Generated from the source
 * of each version by \`UPDATE=1 npm run conformance -- live-settings\`. Do not edit.
 */
import type { VersionSeries } from './versions/version-series.ts'

export const liveSettings: Readonly<Record<string, { readonly [S in VersionSeries]?: boolean }>> = ${JSON.stringify(Object.fromEntries(rows))}
`
const format = [join(root, 'node_modules/@biomejs/biome/bin/biome'), 'format', `--stdin-file-path=${tablePath}`]
const text = execFileSync(process.execPath, format, { cwd: root, input, encoding: 'utf8' })
console.log(`live settings: ${byRelease.map(({ line, live }) => `${live.size} in ${line}`).join(', ')}`)
if (process.env.UPDATE) writeFileSync(join(root, tablePath), text)
else if (readFileSync(join(root, tablePath), 'utf8') !== text) {
  console.log(`${tablePath} differs: UPDATE=1 npm run conformance -- live-settings writes it anew`)
  process.exitCode = 1
}
