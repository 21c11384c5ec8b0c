/**
 * Tests that a new version series initially behaves like the newest one.
 *
 * Foretell is bundled with an extra series that is a copy of the newest. Every rule example and every configuration
 * repository must give the same findings for both: no finding disappears, none is added, and no other code needs to
 * know about the new series.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build, type Plugin } from 'esbuild'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { allVersionSeries } from '../../../server/src/core/catalog/versions/version-series.ts'
import { allRules } from '../../../server/src/core/rules/all-rules.ts'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import { describeFixturesAndCorpus } from '../../support/corpus-suites.ts'
import { parseFixture } from '../../support/fixture.ts'
import { repositoryRoot } from '../../support/source-files.ts'
import { share } from '../../support/test-size.ts'

const newestSeries = allVersionSeries.at(-1)!
const copiedSeries = newestSeries.replace(/\d+$/, minor => String(Number(minor) + 1))

/** An esbuild plugin that adds one more version series to Foretell's source. */
const addSeriesPlugin: Plugin = {
  name: 'add-version-series',
  setup({ onLoad }) {
    onLoad({ filter: /catalog\/versions\/version-series\.ts$/ }, ({ path }) => ({
      loader: 'ts',
      contents: readFileSync(path, 'utf8')
        .replace(`'${newestSeries}'] as const`, `'${newestSeries}', '${copiedSeries}'] as const`)
        .replace(/(\n {2}'[\d.]+': )('[^']*',\n\})/, `$1$2`.replace('$2', `'copied', '${copiedSeries}': $2`)),
    }))
    onLoad({ filter: /catalog\/versions\/all-catalogs\.ts$/ }, ({ path }) => ({
      loader: 'ts',
      contents: readFileSync(path, 'utf8').replace(
        new RegExp(`'${newestSeries}': (\\w+),`),
        `'${newestSeries}': $1, '${copiedSeries}': $1,`,
      ),
    }))
  },
}

interface PatchedBuild {
  findings(files: readonly SourceFile[], version: string | undefined): readonly string[]
}

let folder: string
let patchedBuild: PatchedBuild

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'foretell-'))
  const outfile = join(folder, 'product.mjs')
  await build({
    stdin: {
      contents: `
        import { parseCassandraVersion } from './server/src/core/catalog/cassandra-version.ts'
        import { createWorkspace } from './server/src/core/workspace/workspace.ts'
        export function findings(files, version) {
          const workspace = createWorkspace({ today: '2026-06-01', ...(version ? { versionOverride: parseCassandraVersion(version) } : {}) })
          workspace.apply({ set: files })
          return workspace.snapshot().findings.map(({ severity, rule, span, message }) =>
            [severity, rule, span.file.path, span.start, span.end, message].join(' '))
        }`,
      resolveDir: repositoryRoot,
      loader: 'ts',
    },
    bundle: true,
    platform: 'node',
    format: 'esm',
    outfile,
    logLevel: 'error',
    plugins: [addSeriesPlugin],
  })
  patchedBuild = await import(pathToFileURL(outfile).href)
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** Rewrites a finding to name the newest series instead of the copy. */
const normalizeSeries = (finding: string) => finding.replaceAll(copiedSeries, newestSeries)

function expectSameFindings(files: readonly SourceFile[]): void {
  const inputs = files.filter(({ path }) => !/(?:^|\/)foretell\.ya?ml$/.test(path))
  expect(patchedBuild.findings(inputs, copiedSeries).map(normalizeSeries)).toEqual(
    patchedBuild.findings(inputs, newestSeries).map(normalizeSeries),
  )
}

test('accepts the copied series in foretell.yaml', () => {
  expect(patchedBuild.findings([{ path: 'foretell.yaml', text: `cassandra: "${copiedSeries}"\n` }], undefined)).toEqual(
    [],
  )
})

describe(`${copiedSeries}, a copy of ${newestSeries}, gives the same findings as ${newestSeries}`, () => {
  test.each(share(allRules).map(rule => [rule.id, rule] as const))('%s', (_id, { invalid }) =>
    expectSameFindings(parseFixture(invalid).files),
  )
  describeFixturesAndCorpus('whole workspaces', collection => {
    test.each(share([...collection.readRepositories(), ...collection.readDefaultFolders()]))('$name', ({ files }) =>
      expectSameFindings(files),
    )
  })
})
