/** What may be inside each bundle, and how big it may grow. `npm run build` makes them. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'

const root = join(import.meta.dirname, '..')

/** Sizes are the real ones and a tenth: what grows more is looked at, and the number changed by hand. */
interface Wall {
  readonly file: string
  /** Inputs that must not be in it. */
  readonly never: RegExp
  /** Modules that it may ask of its host. */
  readonly host: RegExp
  readonly kilobytes: number
}

const nodeModules = /^(?:node:)?[a-z_/]+8?$/
const bundles: Readonly<Record<string, Wall>> = {
  cli: {
    file: 'dist/cli.cjs',
    never: /node_modules\/vscode|(?:^|\/)client\/src\//,
    host: nodeModules,
    kilobytes: 2220,
  },
  core: {
    file: 'dist/core.cjs',
    never: /node_modules\/vscode|server\/src\/(?!core\/)|(?:^|\/)client\/src\//,
    host: /^$/,
    kilobytes: 2280,
  },
  server: {
    file: 'dist/server.cjs',
    never: /(?:^|\/)client\/src\/|server\/src\/(?:cli|core)\//,
    host: new RegExp(`${nodeModules.source}|^\\./core\\.cjs$`),
    kilobytes: 345,
  },
  mcp: {
    file: 'dist/mcp.cjs',
    never: /server\/src\/(?:cli|lsp)\/|server\/src\/core\/(?!catalog\/releases\/release-lines\.ts)/,
    host: nodeModules,
    kilobytes: 700,
  },
  library: {
    file: 'dist/library.js',
    never: /node_modules\/(?:vscode|@modelcontextprotocol)|disk-files|(?:^|\/)client\/src\//,
    host: /^$/,
    kilobytes: 1920,
  },
  client: {
    file: 'dist/client.cjs',
    never: /server\/src\/core\/(?!format\/words\.ts|catalog\/releases\/release-lines\.ts)/,
    host: nodeModules,
    kilobytes: 483,
  },
  'web-server': {
    file: 'dist/web/server.js',
    never: /server\/src\/(?:cli|core)\/|disk-files|(?:^|\/)client\/src\//,
    host: /^$/,
    kilobytes: 320,
  },
  'web-client': {
    file: 'dist/web/client.cjs',
    never: /server\/src\/core\/(?!format\/words\.ts|catalog\/releases\/release-lines\.ts)/,
    host: /^vscode$/,
    kilobytes: 446,
  },
}

interface Metafile {
  readonly inputs: Readonly<Record<string, unknown>>
  readonly outputs: Readonly<
    Record<string, { readonly imports: readonly { readonly path: string; readonly external?: boolean }[] }>
  >
}

describe.each(Object.entries(bundles))('%s', (name, wall) => {
  const metaPath = join(root, `dist/meta/${name}.json`)
  const meta: Metafile = existsSync(metaPath) ? JSON.parse(readFileSync(metaPath, 'utf8')) : { inputs: {}, outputs: {} }

  test('is built: npm run build', () => {
    expect(existsSync(metaPath) && existsSync(join(root, wall.file))).toBe(true)
  })

  test('holds only what belongs there', () => {
    expect(Object.keys(meta.inputs).filter(input => wall.never.test(input))).toEqual([])
  })

  test('asks nothing of its host but what that has', () => {
    const asked = Object.values(meta.outputs).flatMap(output =>
      output.imports.filter(({ external }) => external).map(({ path }) => path),
    )
    expect(asked.filter(path => !wall.host.test(path))).toEqual([])
  })

  test(`stays under ${wall.kilobytes} kB`, () => {
    expect(statSync(join(root, wall.file)).size / 1024).toBeLessThan(wall.kilobytes)
  })
})
