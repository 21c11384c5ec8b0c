/** The bundles that are shipped: where each starts, where it goes, and what it runs on. */

import { join } from 'node:path'
import { coreFolder, coreFrom, coreOf, coreVariable } from './shared-core.mjs'
import { tablesOnDemand } from './tables-on-demand.mjs'

const node = {
  platform: 'node',
  format: 'cjs',
  target: 'node20.19',
  define: { 'import.meta.dirname': '__dirname' },
  // The package's Node build cannot be tree-shaken, and prints the parsed text if LOG_TOKENS or LOG_STREAM is set.
  alias: { yaml: './node_modules/yaml/browser/index.js' },
}
const executable = { ...node, banner: { js: '#!/usr/bin/env node' } }
const browser = { platform: 'browser', target: 'es2023', mainFields: ['browser', 'module', 'main'] }

/** The extension uses a few tests of file names from the core. This drops the parsers that their modules import. */
const dropUnusedCore = {
  name: 'drop-unused-core',
  setup({ onResolve }) {
    onResolve({ filter: /^\..*\.ts$/ }, ({ path, resolveDir }) =>
      /server[\\/]src[\\/]core/.test(resolveDir) ? { path: join(resolveDir, path), sideEffects: false } : undefined,
    )
  },
}

/** The MCP SDK imports zod as a whole, with its messages in every language. Only the English ones are ever used. */
const dropZodLocales = {
  name: 'drop-zod-locales',
  setup({ onLoad }) {
    onLoad({ filter: /zod.v4.locales.index\.js$/ }, () => ({ contents: "export { default as en } from './en.js'" }))
  },
}

const servers = { node: 'server/src/entry/node.ts', browser: 'server/src/entry/browser.ts' }

/** Every bundle: where it starts, where it goes. */
export const bundles = {
  cli: {
    entry: 'server/src/entry/cli-entry.ts',
    outfile: 'dist/cli.cjs',
    ...executable,
    charset: 'ascii',
    plugins: [tablesOnDemand],
  },
  command: { entry: 'server/src/entry/installed-command.ts', outfile: 'dist/foretell.cjs', ...executable },
  core: {
    entry: coreFolder,
    outfile: 'dist/core.cjs',
    ...browser,
    format: 'iife',
    globalName: coreVariable,
    footer: { js: `if (typeof module === 'object') module.exports = ${coreVariable};` },
    charset: 'ascii',
    plugins: [coreOf(Object.values(servers)), tablesOnDemand],
  },
  server: { entry: 'server/src/entry/cached-server.ts', outfile: 'dist/server.cjs', ...node },
  lsp: {
    entry: servers.node,
    outfile: 'dist/lsp.cjs',
    ...node,
    charset: 'ascii',
    external: ['./core.cjs'],
    plugins: [coreFrom("require('./core.cjs')")],
  },
  mcp: { entry: 'server/src/entry/mcp.ts', outfile: 'dist/mcp.cjs', ...node, plugins: [dropZodLocales] },
  library: {
    entry: 'server/src/library/analyse.ts',
    outfile: 'dist/library.js',
    ...browser,
    format: 'esm',
  },
  client: {
    entry: 'client/src/node.ts',
    outfile: 'dist/client.cjs',
    ...node,
    external: ['vscode'],
    plugins: [dropUnusedCore],
  },
  'web-server': {
    entry: servers.browser,
    outfile: 'dist/web/server.js',
    ...browser,
    format: 'iife',
    plugins: [coreFrom(coreVariable)],
  },
  panel: { entry: 'client/panel/what-if.tsx', outfile: 'dist/panel/what-if.js', ...browser, format: 'iife' },
  'panel-style': { entry: 'client/panel/what-if.css', outfile: 'dist/panel/what-if.css', ...browser },
  plan: { entry: 'client/plan/plan.tsx', outfile: 'dist/panel/plan.js', ...browser, format: 'iife' },
  'plan-style': { entry: 'client/plan/plan.css', outfile: 'dist/panel/plan.css', ...browser },
  'web-client': {
    entry: 'client/src/browser.ts',
    outfile: 'dist/web/client.cjs',
    ...browser,
    format: 'cjs',
    external: ['vscode'],
    plugins: [dropUnusedCore],
  },
}
