/**
 * The language servers for Node and for the browser share one bundle of the core: packed twice it was most of the
 * extension. `dist/core.cjs` holds the files of the core that the servers import, by path; as a script it leaves them
 * in the variable `foretellCore`, as a module it exports them.
 */
import { relative, resolve } from 'node:path'
import { build } from 'esbuild'
import { root } from './load-sources.mjs'

export const coreFolder = 'server/src/core'
export const coreVariable = 'foretellCore'

const inCore = ({ resolveDir, path }) =>
  relative(resolve(root, coreFolder), resolve(resolveDir, path)).replaceAll('\\', '/')

/** For a server: what it imports of the core is looked up in the value of `expression`. */
export const coreFrom = expression => ({
  name: 'core-from',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^(?:\.\.\/)+core\/.*\.ts$/ }, asked => ({ namespace: 'core', path: inCore(asked) }))
    onLoad({ namespace: 'core', filter: /./ }, ({ path }) => ({
      contents: `module.exports = ${expression}[${JSON.stringify(path)}]`,
    }))
  },
})

/** For the core: its entry is what these servers import of it. */
export const coreOf = entryPoints => ({
  name: 'core-of',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /src[\\/]core$/ }, () => ({ namespace: 'imported', path: 'core' }))
    onLoad({ namespace: 'imported', filter: /./ }, async () => {
      const { metafile } = await build({
        absWorkingDir: root,
        entryPoints,
        bundle: true,
        packages: 'external',
        outdir: 'dist',
        write: false,
        metafile: true,
        logLevel: 'silent',
        plugins: [coreFrom(coreVariable)],
      })
      const inputs = Object.keys(metafile.inputs).sort()
      const paths = inputs.flatMap(input => /^core:(.*)/.exec(input)?.[1] ?? [])
      return {
        contents: paths.map(path => `export * as "${path}" from './${path}'`).join('\n'),
        resolveDir: resolve(root, coreFolder),
        watchFiles: inputs.filter(input => !input.startsWith('core:')).map(input => resolve(root, input)),
      }
    })
  },
})
