/** Tests the contents and size of each bundle. Run `npm run build` first. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'

const root = join(import.meta.dirname, '../..')

/** Limits for one bundle. The size limit is a little above the actual size. Review the growth before raising it. */
interface BundleLimits {
  readonly file: string
  /** Input files that the bundle must not contain. */
  readonly forbiddenInputs: RegExp
  /** External modules that the bundle may import from its runtime. */
  readonly allowedExternals: RegExp
  readonly maxKilobytes: number
}

const nodeBuiltinPattern = /^(?:node:)?[a-z_/]+8?$/
/** The extension contains the tests of file names, but no parser of YAML, no catalog and no analysis. */
const analysisInputPattern =
  /node_modules\/(?:yaml|zod)\/|server\/src\/core\/(?!(?:cache|collections|format|source|strings|syntax)\/|catalog\/versions\/version-series\.ts|model\/cluster\/cluster-name\.ts)/

const bundles: Readonly<Record<string, BundleLimits>> = {
  cli: {
    file: 'dist/cli.cjs',
    forbiddenInputs: /node_modules\/vscode|(?:^|\/)client\/src\//,
    allowedExternals: nodeBuiltinPattern,
    maxKilobytes: 4440,
  },
  core: {
    file: 'dist/core.cjs',
    forbiddenInputs: /node_modules\/vscode|server\/src\/(?!core\/)|(?:^|\/)client\/src\//,
    allowedExternals: /^$/,
    maxKilobytes: 4540,
  },
  server: {
    file: 'dist/server.cjs',
    forbiddenInputs: /(?:^|\/)client\/src\/|server\/src\/(?:cli|core)\//,
    allowedExternals: new RegExp(`${nodeBuiltinPattern.source}|^\\./core\\.cjs$`),
    maxKilobytes: 345,
  },
  mcp: {
    file: 'dist/mcp.cjs',
    forbiddenInputs: /server\/src\/(?:cli|lsp)\/|server\/src\/core\/(?!catalog\/versions\/version-series\.ts)/,
    allowedExternals: nodeBuiltinPattern,
    maxKilobytes: 470,
  },
  library: {
    file: 'dist/library.js',
    forbiddenInputs: /node_modules\/(?:vscode|@modelcontextprotocol)|disk-files|(?:^|\/)client\/src\//,
    allowedExternals: /^$/,
    maxKilobytes: 3860,
  },
  client: {
    file: 'dist/client.cjs',
    forbiddenInputs: analysisInputPattern,
    allowedExternals: nodeBuiltinPattern,
    maxKilobytes: 570,
  },
  'web-server': {
    file: 'dist/web/server.js',
    forbiddenInputs: /server\/src\/(?:cli|core)\/|disk-files|(?:^|\/)client\/src\//,
    allowedExternals: /^$/,
    maxKilobytes: 320,
  },
  'web-client': {
    file: 'dist/web/client.cjs',
    forbiddenInputs: analysisInputPattern,
    allowedExternals: /^vscode$/,
    maxKilobytes: 535,
  },
}

interface Metafile {
  readonly inputs: Readonly<Record<string, unknown>>
  readonly outputs: Readonly<
    Record<
      string,
      Pick<Metafile, 'inputs'> & { readonly imports: readonly { readonly path: string; readonly external?: boolean }[] }
    >
  >
}

describe.each(Object.entries(bundles))('%s', (name, limits) => {
  const metaPath = join(root, `dist/meta/${name}.json`)
  const meta: Metafile = existsSync(metaPath) ? JSON.parse(readFileSync(metaPath, 'utf8')) : { inputs: {}, outputs: {} }

  test('has been built (npm run build)', () => {
    expect(existsSync(metaPath) && existsSync(join(root, limits.file))).toBe(true)
  })

  test('contains no forbidden inputs', () => {
    const bundled = Object.values(meta.outputs).flatMap(({ inputs }) => Object.keys(inputs))
    expect(bundled.filter(input => limits.forbiddenInputs.test(input))).toEqual([])
  })

  test('imports only modules that its runtime provides', () => {
    const externals = Object.values(meta.outputs).flatMap(output =>
      output.imports.filter(({ external }) => external).map(({ path }) => path),
    )
    expect(externals.filter(path => !limits.allowedExternals.test(path))).toEqual([])
  })

  test(`stays under ${limits.maxKilobytes} kB`, () => {
    expect(statSync(join(root, limits.file)).size / 1024).toBeLessThan(limits.maxKilobytes)
  })
})
