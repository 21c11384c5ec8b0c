/**
 * Lets tests import the sources as native modules. Vitest's module runner turns every use of an import into a call of
 * a getter, which makes the analysis much slower than it is in the product.
 */
import { readdirSync, statSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import * as esbuild from 'esbuild'
import type { Plugin } from 'vitest/config'

export const compiledFolderPattern = /\.cache[\\/]compiled[\\/]/

export function compileSources(root: string): Plugin {
  const [sources, output] = [join(root, 'server/src'), join(root, '.cache/compiled')]
  const toScript = (path: string): string => path.replace(/\.ts$/, '.mjs')
  const keepImports: esbuild.Plugin = {
    name: 'keep-imports',
    setup: ({ onResolve }) =>
      onResolve({ filter: /./ }, ({ path, kind }) =>
        kind === 'entry-point' || path.endsWith('.json') ? undefined : { path: toScript(path), external: true },
      ),
  }
  const getChangeTime = (path: string): number => statSync(path, { throwIfNoEntry: false })?.ctimeMs ?? 0
  const listChangedSources = (): readonly string[] => {
    const paths = readdirSync(sources, { recursive: true, encoding: 'utf8' })
    // JSON is bundled into the modules that import it, so a change of it, or of the options here, outdates them all.
    const data = paths.filter(path => path.endsWith('.json')).map(path => join(sources, path))
    const shared = Math.max(...[...data, join(root, 'tasks/compiled-sources.ts')].map(getChangeTime))
    const isOutdated = (path: string): boolean =>
      Math.max(shared, getChangeTime(join(sources, path))) >= getChangeTime(join(output, toScript(path)))
    return paths.filter(path => path.endsWith('.ts') && isOutdated(path)).map(path => join(sources, path))
  }
  const compile = (): Promise<unknown> =>
    esbuild.build({
      entryPoints: [...listChangedSources()],
      outbase: sources,
      outdir: output,
      outExtension: { '.js': '.mjs' },
      bundle: true,
      format: 'esm',
      platform: 'node',
      sourcemap: true,
      sourcesContent: false,
      plugins: [keepImports],
    })
  let compiled: Promise<unknown> | undefined
  return {
    name: 'compiled-sources',
    enforce: 'pre',
    async resolveId(id, importer) {
      if (!importer || !id.startsWith('.') || !id.endsWith('.ts')) return undefined
      const path = relative(sources, resolve(dirname(importer), id))
      if (path.startsWith('..')) return undefined
      compiled ??= compile()
      await compiled
      return join(output, toScript(path))
    },
  }
}
