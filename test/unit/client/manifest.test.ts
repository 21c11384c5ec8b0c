/**
 * Tests the extension manifest: the files that it refers to exist and are packaged, and its commands are registered.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'

const root = join(import.meta.dirname, '../../..')
const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
const { contributes } = manifest
const clientSource = readdirSync(join(root, 'client/src'))
  .map(name => readFileSync(join(root, 'client/src', name), 'utf8'))
  .join('\n')

describe('extension manifest', () => {
  test('refers only to files that exist', () => {
    const files = [
      manifest.icon,
      ...contributes.walkthroughs.flatMap(
        (walkthrough: { steps: { media: { image?: string; markdown?: string } }[] }) =>
          walkthrough.steps.map(({ media }) => media.image ?? media.markdown),
      ),
      ...contributes.grammars.map((grammar: { path: string }) => grammar.path),
      ...contributes.languages.flatMap((language: { configuration?: string }) => language.configuration ?? []),
    ]
    expect(files.filter(file => !existsSync(join(root, file)))).toEqual([])
  })

  test('contributes exactly the commands that the client registers', () => {
    const registered = [...clientSource.matchAll(/command\('(foretell\.\w+)'/g)].map(match => match[1]).sort()
    expect(contributes.commands.map(({ command }: { command: string }) => command).sort()).toEqual(registered)
  })

  test('uses only existing commands in menus', () => {
    const commands = new Set(contributes.commands.map(({ command }: { command: string }) => command))
    const menuItems = Object.values<{ command: string }[]>(contributes.menus).flat()
    expect(menuItems.filter(({ command }) => !commands.has(command))).toEqual([])
  })

  test('links only to existing commands in the walkthrough and the empty view', () => {
    const commands = new Set(contributes.commands.map(({ command }: { command: string }) => command))
    const links = JSON.stringify([contributes.walkthroughs, contributes.viewsWelcome]).matchAll(
      /command:(foretell\.\w+)/g,
    )
    expect([...links].map(match => match[1]).filter(command => !commands.has(command))).toEqual([])
  })

  test('leaves out of the palette what another entry, a hover or the panel leads to', () => {
    const hidden = contributes.menus.commandPalette.flatMap(({ command, when }: { command: string; when: string }) =>
      when === 'false' ? [command] : [],
    )
    const names = 'showKeyspace planRollingRestart replaceNode decommissionNode openLesson'
    expect(hidden).toEqual(expect.arrayContaining(names.split(' ').map(name => `foretell.${name}`)))
  })

  test.each([
    ['add node', 'planChange'],
    ['rotate key', 'planChange'],
    ['replication', 'planChange'],
    ['node down', 'simulate'],
    ['first start', 'markUndeployed'],
  ])('the palette finds "%s"', (words, name) => {
    const isIt = ({ command }: { command: string }) => command === `foretell.${name}`
    expect(contributes.commands.find(isIt).title).toContain(words)
    expect(contributes.menus.commandPalette.find(isIt).when).not.toBe('false')
  })

  test('gives no schema to the YAML extension, which would report each mistake in foretell.yaml again', () => {
    expect(contributes.yamlValidation).toBeUndefined()
  })

  test('shows no view or walkthrough unconditionally', () => {
    const items = [...Object.values<{ when?: string }[]>(contributes.views).flat(), ...contributes.walkthroughs]
    expect(items.filter(({ when }) => !when?.startsWith('foretell.'))).toEqual([])
  })

  test('describes every setting', () => {
    for (const [name, setting] of Object.entries<{ description?: string; markdownDescription?: string }>(
      contributes.configuration.properties,
    )) {
      expect(name).toMatch(/^foretell\.[a-z][A-Za-z.]+$/)
      expect((setting.description ?? setting.markdownDescription ?? '').length, name).toBeGreaterThan(30)
    }
  })

  test('supports untrusted and virtual workspaces', () => {
    expect(manifest.capabilities.untrustedWorkspaces.supported).toBe(true)
    expect(manifest.capabilities.virtualWorkspaces).toBe(true)
  })

  test('packages the runtime files, and no sources, tests or dependencies', () => {
    const packagedFiles = readFileSync(join(root, '.vscodeignore'), 'utf8')
      .split('\n')
      .filter(line => line.startsWith('!'))
      .map(line => line.slice(1))
    for (const file of [
      manifest.main,
      manifest.browser,
      './dist/core.cjs',
      './dist/server.cjs',
      './dist/lsp.cjs',
      './dist/web/server.js',
      './dist/panel/what-if.js',
      './dist/panel/plan.js',
      './dist/samples.json',
      manifest.icon,
    ])
      expect(packagedFiles).toContain(file.replace(/^\.\//, ''))
    const sourcePattern = /node_modules|\.tsx?$|server\/|client\/(?!walkthrough\/\*\.md$)|test\//
    expect(packagedFiles.filter(file => sourcePattern.test(file))).toEqual([])
  })

  test('packages the walkthrough pages', () => {
    const pages = readdirSync(join(root, 'client/walkthrough')).map(name => `client/walkthrough/${name}`)
    const steps: { media: { markdown?: string } }[] = contributes.walkthroughs[0].steps
    expect(steps.flatMap(({ media }) => media.markdown ?? []).sort()).toEqual(pages.sort())
    expect(readFileSync(join(root, '.vscodeignore'), 'utf8').split('\n')).toEqual(
      expect.arrayContaining(['!client/walkthrough/*.md']),
    )
  })
})
