/**
 * Extracts the numbers and versions from hover text as claims, and finds the evidence for each.
 *
 * Evidence is either the settings catalog, which is generated from Cassandra's jars, or a row of
 * test/conformance/sources/prose.tsv with a phrase and its source. The source is verified too: in Cassandra's default
 * files, in its source code, or in this repository's measurements.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listSeriesWithSetting } from '../../server/src/core/catalog/settings-catalog.ts'
import { allVersionSeries, type VersionSeries } from '../../server/src/core/catalog/versions/version-series.ts'
import { knownValue } from '../../server/src/core/source/fact.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import { getDefaultSetting } from '../../server/src/core/validation/cassandra-yaml/settings/effective-setting.ts'
import found from '../../test/conformance/sources/found.json' with { type: 'json' }

const root = process.cwd()
const proseFiles = [
  'catalog/settings-prose.ts',
  'catalog/nested-settings-prose.ts',
  'catalog/java-options-prose.ts',
  'catalog/wireguard-keys-prose.ts',
  'catalog/rackdc-keys-prose.ts',
  'editor/cassandra-yaml/setting-effects.ts',
  'editor/cql/hover.ts',
]

export interface ProseClaim {
  readonly page: string
  /** The setting that the sentence describes, if the file is a table of settings. */
  readonly name: string
  readonly sentence: string
  /** For example `0`, `4.0` or `3.x`. */
  readonly number: string
  readonly start: number
}

/** Matches a number that is not part of a name such as `IPv6`, `wg0`, `T4` or `10.20.1.11`. */
const numberPattern = /(?<![\w./`-])[−-]?\d+(?:[.,]\d+|\.x)?(?![\w/]|\.\d)/g

export function listProseClaims(): readonly ProseClaim[] {
  return proseFiles.flatMap(page => {
    const text = readFileSync(join(root, 'server/src/core', page), 'utf8').replaceAll('{zero}', '0')
    const claims: ProseClaim[] = []
    let name = ''
    for (const line of text.split('\n')) {
      name = /^ {2}'?([\w.*-]+)'?:/.exec(line)?.[1] ?? name
      // Skip sources, examples and comments, which are not prose.
      if (/^\s*(?:\*|\/\*|\/\/|source:|example:|\[\/\^)/.test(line) || /documentation[;:]/.test(line)) continue
      for (const [, singleQuoted, doubleQuoted, template] of line.matchAll(
        /(?:'((?:[^'\\]|\\.)*)'|"([^"]*)"|`((?:[^`\\]|\\.)*)`)/g,
      )) {
        const sentence =
          singleQuoted ?? doubleQuoted ?? template!.replace(/\$\{[^}]*\}/g, part => '…'.repeat(part.length))
        if (!/[a-z] [a-z]/i.test(sentence)) continue
        for (const { 0: number, index } of sentence.matchAll(numberPattern))
          claims.push({ page, name, sentence, number, start: index })
      }
    }
    return claims
  })
}

export interface ProseEvidence {
  /** The phrase in the hover text that the source supports. */
  readonly phrase: string
  readonly source: string
}

export const proseEvidence: readonly ProseEvidence[] = readFileSync(
  join(root, 'test/conformance/sources/prose.tsv'),
  'utf8',
)
  .trim()
  .split('\n')
  .map(row => row.split('\t'))
  .map(([phrase = '', source = '']) => ({ phrase, source }))

/**
 * Checks whether the catalog confirms a claim about which versions have a setting, or since when a boolean setting
 * defaults to on or off.
 */
function isConfirmedByCatalog({ name, sentence, number, start }: ProseClaim): boolean {
  const acceptingSeries = listSeriesWithSetting(name)
  const precedingText = sentence.slice(0, start)
  if (acceptingSeries.length === 0) return false
  if (/^From $/.test(precedingText)) return acceptingSeries[0] === number
  if (/\bgone in $/i.test(precedingText) && acceptingSeries.at(-1) !== allVersionSeries.at(-1))
    return allVersionSeries[allVersionSeries.indexOf(acceptingSeries.at(-1)!) + 1] === number
  if (/, in $/.test(precedingText) && number === '3.x') return acceptingSeries.every(series => series.startsWith('3.'))
  const claimedState = /\b(on|off) from $/i.exec(precedingText)?.[1]?.toLowerCase()
  if (claimedState === undefined) return false
  const defaults = allVersionSeries.map(series => String(knownValue(getDefaultSetting(series, name))) === 'true')
  const sinceIndex = allVersionSeries.indexOf(number as VersionSeries)
  return defaults.every((value, i) => (value === (claimedState === 'on')) === i >= sinceIndex)
}

/** Returns the source that supports a claim, if there is one. */
export function findEvidence(claim: ProseClaim): string | undefined {
  if (isConfirmedByCatalog(claim)) return 'the catalogue'
  return proseEvidence.find(({ phrase }) => {
    const phraseStart = claim.sentence.indexOf(phrase)
    return (
      phraseStart >= 0 && phraseStart <= claim.start && claim.start + claim.number.length <= phraseStart + phrase.length
    )
  })?.source
}

const normalizeText = (text: string): string => text.replace(/[#\s]+/g, ' ')

function parseSource(source: string): { readonly location: string; readonly citedText: string } {
  const [, location = '', citedText = ''] = /^(.+?): (.*)$/s.exec(source) ?? []
  return { location, citedText }
}

/** Checks whether a source quotes any default file (`shipped`) or a specific one (a path below `stock`). */
export function isQuotedFromDefaultFile(source: string): boolean {
  return /^shipped$|(?:^|\/)stock\//.test(parseSource(source).location)
}

/** Searches for a quotation in the files of the corpus folder `stock`. */
export function isQuotationFound(source: string, stockFiles: readonly SourceFile[]): boolean {
  const { location, citedText } = parseSource(source)
  return stockFiles
    .filter(({ path }) => location === 'shipped' || location.endsWith(`stock/${path}`))
    .some(({ text }) => normalizeText(text).includes(normalizeText(citedText)))
}

/**
 * Checks that a source contains the text that it cites. The forms are `Cassandra: Class (text)`, and `path: text` for a
 * file in this repository. Web pages and default files are outside the repository, so they only need a quotation.
 * default-files.test.ts looks up the quotations from default files when the corpus is available.
 */
export function isSourceVerified(source: string): boolean {
  const { location, citedText } = parseSource(source)
  if (location.startsWith('https://') || isQuotedFromDefaultFile(source)) return citedText !== ''
  if (location === 'Cassandra') return ((found as Readonly<Record<string, readonly string[]>>)[source]?.length ?? 0) > 0
  const path = join(root, location)
  return existsSync(path) && normalizeText(readFileSync(path, 'utf8')).includes(normalizeText(citedText))
}
