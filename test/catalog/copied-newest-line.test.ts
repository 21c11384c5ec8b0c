/**
 * A new release begins as the newest one is: with a line that is made as a copy of the newest, every rule's example and
 * every real tree gives what it gives with the newest. Nothing is lost, nothing comes new, and nobody has to be told of
 * the line.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build, type Plugin } from 'esbuild'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { releaseLines } from '../../server/src/core/catalog/releases/release-lines.ts'
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { parseFixture } from '../fixture.ts'
import { corpusFolders, readCorpus } from '../read-corpus.ts'
import { root } from '../source-files.ts'

const newest = releaseLines.at(-1)!
const copy = newest.replace(/\d+$/, minor => String(Number(minor) + 1))

/** The product's own code, with one more release line. */
const withCopy: Plugin = {
  name: 'one more release line',
  setup({ onLoad }) {
    onLoad({ filter: /catalog\/releases\/release-lines\.ts$/ }, ({ path }) => ({
      loader: 'ts',
      contents: readFileSync(path, 'utf8')
        .replace(`'${newest}'] as const`, `'${newest}', '${copy}'] as const`)
        .replace(/(\n {2}'[\d.]+': )('[^']*',\n\})/, `$1$2`.replace('$2', `'copied', '${copy}': $2`)),
    }))
    onLoad({ filter: /catalog\/releases\/all-catalogues\.ts$/ }, ({ path }) => ({
      loader: 'ts',
      contents: readFileSync(path, 'utf8').replace(
        new RegExp(`'${newest}': (\\w+),`),
        `'${newest}': $1, '${copy}': $1,`,
      ),
    }))
  },
}

interface Product {
  findings(files: readonly SourceFile[], release: string | undefined): readonly string[]
}

let folder: string
let product: Product

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'foretell-'))
  const outfile = join(folder, 'product.mjs')
  await build({
    stdin: {
      contents: `
        import { parseRelease } from './server/src/core/catalog/release.ts'
        import { createWorkspace } from './server/src/core/workspace/workspace.ts'
        export function findings(files, release) {
          const workspace = createWorkspace({ today: '2026-06-01', ...(release ? { statedRelease: parseRelease(release) } : {}) })
          workspace.apply({ set: files })
          return workspace.snapshot().findings.map(({ severity, rule, span, message }) =>
            [severity, rule, span.file.path, span.start, span.end, message].join(' '))
        }`,
      resolveDir: root,
      loader: 'ts',
    },
    bundle: true,
    platform: 'node',
    format: 'esm',
    outfile,
    logLevel: 'error',
    plugins: [withCopy],
  })
  product = await import(pathToFileURL(outfile).href)
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** As it would be said of the newest line. */
const asNewest = (finding: string) => finding.replaceAll(copy, newest)

function expectSame(files: readonly SourceFile[]): void {
  const stated = files.filter(({ path }) => !/(?:^|\/)foretell\.ya?ml$/.test(path))
  expect(product.findings(stated, copy).map(asNewest)).toEqual(product.findings(stated, newest).map(asNewest))
}

test('the line is there', () => {
  expect(product.findings([{ path: 'foretell.yaml', text: `cassandra: "${copy}"\n` }], undefined)).toEqual([])
})

describe(`${copy}, a copy of ${newest}, is judged as ${newest}`, () => {
  test.each(allRules.map(rule => [rule.id, rule] as const))('%s', (_id, { bad }) => expectSame(parseFixture(bad).files))
  test.each(corpusFolders('multi-node'))('multi-node/%s', name => expectSame(readCorpus(`multi-node/${name}`)))
  test.each(corpusFolders('stock'))('stock/%s', name => expectSame(readCorpus(`stock/${name}`)))
})
