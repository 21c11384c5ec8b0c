/** Tests the contents of each bundle. Run `npm run build` first. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'

const root = join(import.meta.dirname, '../..')

/** What one bundle may contain. */
interface BundleLimits {
  readonly file: string
  /** Input files that the bundle must not contain. */
  readonly forbiddenInputs: RegExp
  /** External modules that the bundle may import from its runtime. */
  readonly allowedExternals: RegExp
}

const nodeBuiltinPattern = /^(?:node:)?[a-z_/]+8?$/
/** The extension contains the tests of file names, but no parser of YAML, no catalog and no analysis. */
const analysisInputPattern =
  /node_modules\/(?:yaml|zod)\/|server\/src\/core\/(?!(?:cache|collections|format|source|strings|syntax)\/|catalog\/versions\/version-series\.ts|reports\/(?:map\/map-nodes|what-if\/(?:carry-failure|place-question))\.ts)/

const bundles: Readonly<Record<string, BundleLimits>> = {
  cli: {
    file: 'dist/cli.cjs',
    forbiddenInputs: /node_modules\/vscode|(?:^|\/)client\/src\//,
    allowedExternals: nodeBuiltinPattern,
  },
  command: {
    file: 'dist/foretell.cjs',
    forbiddenInputs: /node_modules|server\/src\/(?!entry\/|cli\/arguments\/command-names\.ts)/,
    allowedExternals: nodeBuiltinPattern,
  },
  core: {
    file: 'dist/core.cjs',
    forbiddenInputs: /node_modules\/vscode|server\/src\/(?!core\/)|(?:^|\/)client\/src\//,
    allowedExternals: /^$/,
  },
  server: {
    file: 'dist/server.cjs',
    forbiddenInputs: /node_modules|server\/src\/(?!entry\/)/,
    allowedExternals: nodeBuiltinPattern,
  },
  lsp: {
    file: 'dist/lsp.cjs',
    forbiddenInputs: /(?:^|\/)client\/src\/|server\/src\/(?:cli|core)\//,
    allowedExternals: new RegExp(`${nodeBuiltinPattern.source}|^\\./core\\.cjs$`),
  },
  mcp: {
    file: 'dist/mcp.cjs',
    forbiddenInputs: /server\/src\/(?:cli|lsp)\/|server\/src\/core\/(?!catalog\/versions\/version-series\.ts)/,
    allowedExternals: nodeBuiltinPattern,
  },
  library: {
    file: 'dist/library.js',
    forbiddenInputs: /node_modules\/(?:vscode|@modelcontextprotocol)|disk-files|(?:^|\/)client\/src\//,
    allowedExternals: /^$/,
  },
  client: {
    file: 'dist/client.cjs',
    forbiddenInputs: analysisInputPattern,
    allowedExternals: nodeBuiltinPattern,
  },
  'web-server': {
    file: 'dist/web/server.js',
    forbiddenInputs: /server\/src\/(?:cli|core)\/|disk-files|(?:^|\/)client\/src\//,
    allowedExternals: /^$/,
  },
  'web-client': {
    file: 'dist/web/client.cjs',
    forbiddenInputs: analysisInputPattern,
    allowedExternals: /^vscode$/,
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
})
