/**
 * All bundles: `node tasks/build.mjs` makes every one, `node tasks/build.mjs cli core` those named. What is in each
 * is written to dist/meta for the bundle test. With `--watch` they are made again after every change, quickly and with
 * source maps: `[watch] build started` and `[watch] build finished` are what .vscode/tasks.json waits for.
 */

import { chmodSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import * as esbuild from 'esbuild'
import { bundles } from './bundles.mjs'
import { packageDefines, root } from './load-sources.mjs'
import { writeNotices } from './notices.mjs'
import { lessons, starterSamples } from './samples.mjs'

/** What every bundle is made with. */
function settingsOf(name) {
  const { entry, ...options } = bundles[name]
  return {
    absWorkingDir: root,
    entryPoints: [entry],
    bundle: true,
    legalComments: 'none',
    charset: 'utf8',
    metafile: true,
    ...options,
    define: { ...packageDefines, ...options.define },
  }
}

/**
 * esbuild escapes nothing in regular expressions and tagged templates. With one such character, V8 keeps two bytes for
 * each character of the bundle.
 */
function escapeRemainingCharacters(path) {
  const toEscape = character => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
  writeFileSync(path, readFileSync(path, 'utf8').replace(/[\u0080-\uffff]/g, toEscape))
}

/** As it is shipped; how many bytes it has. */
async function build(name) {
  const settings = settingsOf(name)
  const result = await esbuild.build({
    ...settings,
    minify: true,
    keepNames: false,
    sourcemap: process.argv.includes('--sourcemap'),
    logLevel: 'warning',
  })
  if (settings.charset === 'ascii') escapeRemainingCharacters(join(root, settings.outfile))
  if (name === 'cli' || name === 'command') chmodSync(join(root, settings.outfile), 0o755)
  mkdirSync(join(root, 'dist/meta'), { recursive: true })
  writeFileSync(join(root, `dist/meta/${name}.json`), JSON.stringify(result.metafile))
  return result.metafile.outputs[settings.outfile].bytes
}

/** Makes bundles again after every change, until the process ends. Many bundles that begin together are one build. */
async function watch(names) {
  let running = 0
  const tellBuilds = {
    name: 'tell-builds',
    setup({ onStart, onEnd }) {
      onStart(() => {
        if (running++ === 0) console.log('[watch] build started')
      })
      onEnd(({ errors, warnings }) => {
        for (const [severity, messages] of Object.entries({ error: errors, warning: warnings }))
          for (const { text, location } of messages)
            console.log(
              `${location ? `${location.file}:${location.line}:${location.column + 1}: ` : ''}${severity}: ${text}`,
            )
        if (--running === 0) console.log('[watch] build finished')
      })
    },
  }
  for (const name of names) {
    const context = await esbuild.context({
      ...settingsOf(name),
      sourcemap: true,
      logLevel: 'silent',
      plugins: [...(bundles[name].plugins ?? []), tellBuilds],
    })
    await context.watch()
  }
}

const named = process.argv.slice(2).filter(word => !word.startsWith('-'))
const wanted = named.length > 0 ? named : Object.keys(bundles)
const problemOf = name => {
  if (!bundles[name]) return `no bundle is called ${name}: ${Object.keys(bundles).join(', ')}`
  return existsSync(join(root, bundles[name].entry)) ? undefined : `${name}: ${bundles[name].entry} is missing`
}
let failed = false
for (const problem of wanted.flatMap(name => problemOf(name) ?? [])) {
  console.error(problem)
  failed = true
}
const buildable = wanted.filter(name => problemOf(name) === undefined)
if (named.length === 0) {
  rmSync(join(root, 'dist'), { recursive: true, force: true })
  mkdirSync(join(root, 'dist'))
  // One file: in the browser an extension cannot list its own folders.
  writeFileSync(join(root, 'dist/course.json'), JSON.stringify(lessons()))
  writeFileSync(join(root, 'dist/samples.json'), JSON.stringify(starterSamples()))
}
if (process.argv.includes('--watch')) await watch(buildable)
else
  for (const name of buildable)
    try {
      const bytes = await build(name)
      console.log(`${bundles[name].outfile.padEnd(20)} ${(bytes / 1024).toFixed(0).padStart(6)} kB`)
    } catch {
      failed = true
    }
// They speak of all bundles together.
if (named.length === 0 && !failed && !process.argv.includes('--watch')) writeNotices()
if (failed) process.exitCode = 1
