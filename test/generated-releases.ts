/**
 * Generates the files that depend on the list of Cassandra versions in tasks/catalogue/releases.tsv: the catalog's
 * types and data, package.json and the README.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { repositoryRoot } from './source-files.ts'

interface ListedVersion {
  readonly series: string
  readonly version: string
  /** Whether the version is unreleased. A preview is only used when it is explicitly requested. */
  readonly isPreview: boolean
}

const listedVersions: readonly ListedVersion[] = readFileSync(
  join(repositoryRoot, 'tasks/catalogue/releases.tsv'),
  'utf8',
)
  .trim()
  .split('\n')
  .map(row => row.split('\t'))
  .map(([series, version, note]) => ({ series: series!, version: version!, isPreview: note === 'preview' }))

const folder = 'server/src/core/catalog/releases'
const generatedNotice = ' * Made by `npm run generate` from tasks/catalogue/releases.tsv. Do not edit.'

/** Returns the path and text of each file that depends on the version list. */
export function generateVersionFiles(): readonly (readonly [string, string])[] {
  return [
    [`${folder}/release-lines.ts`, generateSeriesModule()],
    [`${folder}/all-catalogues.ts`, generateCatalogsModule()],
    ['package.json', generateManifest()],
    ['README.md', insertVersionList('README.md')],
  ]
}

function generateSeriesModule(): string {
  const newestStable = listedVersions.filter(({ isPreview }) => !isPreview).at(-1)!
  return `/**
 * The release lines of Cassandra that are judged, the oldest first.
${generatedNotice}
 */

export const releaseLines = [${listedVersions.map(({ series }) => `'${series}'`).join(', ')}] as const
export type ReleaseLine = (typeof releaseLines)[number]

/** The newest stable line: shown when nothing says more. */
export const newestStableLine: ReleaseLine = '${newestStable.series}'

/** The newest of all: what a grammar that only grows knows most of. */
export const newestLine: ReleaseLine = '${listedVersions.at(-1)!.series}'

/** Not released yet: never taken without a word. */
export const previewLines: readonly ReleaseLine[] = [${listedVersions.flatMap(({ series, isPreview }) => (isPreview ? `'${series}'` : [])).join(', ')}]

/** The newest patch level that was asked, of each line. */
export const newestVersions: { readonly [L in ReleaseLine]: string } = {
${listedVersions.map(({ series, version }) => `  '${series}': '${version}',`).join('\n')}
}
`
}

function generateCatalogsModule(): string {
  const toImportName = (series: string) => `line${series.replace('.', '')}`
  return `/**
 * The settings of every release line, as its jars have them.
${generatedNotice}
 */
${listedVersions.map(({ series }) => `import ${toImportName(series)} from './${series}.json'`).join('\n')}
import type { ReleaseLine } from './release-lines.ts'

export const catalogueData: { readonly [L in ReleaseLine]: unknown } = {
${listedVersions.map(({ series }) => `  '${series}': ${toImportName(series)},`).join('\n')}
}
`
}

const seriesAsMarkdown = listedVersions.map(({ series }) => `\`${series}\``).join(', ')

/** Updates the version setting in package.json. The version picker also offers the setting's examples. */
function generateManifest(): string {
  const text = readFileSync(join(repositoryRoot, 'package.json'), 'utf8')
  const json = JSON.parse(text)
  const setting = json.contributes.configuration.properties['foretell.cassandraRelease']
  setting.examples = listedVersions.map(({ series }) => series)
  setting.markdownDescription = setting.markdownDescription.replace(
    /judged as: .*?, or one with/,
    `judged as: ${seriesAsMarkdown}, or one with`,
  )
  return `${JSON.stringify(json, undefined, 2)}\n`
}

/** Returns a page with the text between `<!-- releases -->` and `<!-- /releases -->` replaced by the version list. */
function insertVersionList(path: string): string {
  const versionList = listedVersions.map(({ series }) => series).join(', ')
  return readFileSync(join(repositoryRoot, path), 'utf8').replaceAll(
    /(<!-- releases -->).*?(<!-- \/releases -->)/g,
    `$1${versionList}$2`,
  )
}
