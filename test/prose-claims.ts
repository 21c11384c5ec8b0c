/**
 * Numbers and releases in the prose of hovers are claims. Each is proven by the catalogue, which is asked of the jars,
 * or by a row of test/conformance/sources/prose.tsv: the words, and what says so. That is looked up, too: in the files
 * that Cassandra ships, in its sources, or in what was measured here.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type ReleaseLine, releaseLines } from '../server/src/core/catalog/releases/release-lines.ts'
import { linesAccepting } from '../server/src/core/catalog/settings-catalogue.ts'
import { knownValue } from '../server/src/core/source/fact.ts'
import { defaultSetting } from '../server/src/core/validation/cassandra-yaml/setting/as-started.ts'
import found from './conformance/sources/found.json' with { type: 'json' }

const root = process.cwd()
const pages = [
  'catalog/settings-prose.ts',
  'catalog/nested-settings-prose.ts',
  'catalog/java-options-prose.ts',
  'catalog/wireguard-keys-prose.ts',
  'catalog/rackdc-keys-prose.ts',
  'editor/cassandra-yaml/consequences.ts',
  'editor/cql/hover.ts',
]

export interface Claim {
  readonly page: string
  /** The setting that the sentence is about, where the page is a table of them. */
  readonly name: string
  readonly sentence: string
  /** `0`, `4.0`, `3.x`. */
  readonly number: string
  readonly start: number
}

/** A number, and no part of a name such as `IPv6`, `wg0`, `T4` or `10.20.1.11`. */
const numberPattern = /(?<![\w./`-])[−-]?\d+(?:[.,]\d+|\.x)?(?![\w/]|\.\d)/g

export function claimsOfProse(): readonly Claim[] {
  return pages.flatMap(page => {
    const text = readFileSync(join(root, 'server/src/core', page), 'utf8')
    const claims: Claim[] = []
    let name = ''
    for (const line of text.split('\n')) {
      name = /^ {2}'?([\w.*-]+)'?:/.exec(line)?.[1] ?? name
      // Prose alone: sources, examples and comments are none.
      if (/^\s*(?:\*|\/\*|\/\/|source:|example:|\[\/\^)/.test(line) || /documentation[;:]/.test(line)) continue
      for (const [, quoted, double, template] of line.matchAll(
        /(?:'((?:[^'\\]|\\.)*)'|"([^"]*)"|`((?:[^`\\]|\\.)*)`)/g,
      )) {
        const sentence = quoted ?? double ?? template!.replace(/\$\{[^}]*\}/g, part => '…'.repeat(part.length))
        if (!/[a-z] [a-z]/i.test(sentence)) continue
        for (const { 0: number, index } of sentence.matchAll(numberPattern))
          claims.push({ page, name, sentence, number, start: index })
      }
    }
    return claims
  })
}

export interface Proof {
  /** The words of the prose that it proves. */
  readonly words: string
  readonly source: string
}

export const proofsOfProse: readonly Proof[] = readFileSync(join(root, 'test/conformance/sources/prose.tsv'), 'utf8')
  .trim()
  .split('\n')
  .map(row => row.split('\t'))
  .map(([words = '', source = '']) => ({ words, source }))

/** The catalogue says it itself: which releases have the setting, and since when a switch is on or off. */
function isOfCatalogue({ name, sentence, number, start }: Claim): boolean {
  const lines = linesAccepting(name)
  const before = sentence.slice(0, start)
  if (lines.length === 0) return false
  if (/^From $/.test(before)) return lines[0] === number
  if (/\bgone in $/i.test(before) && lines.at(-1) !== releaseLines.at(-1))
    return releaseLines[releaseLines.indexOf(lines.at(-1)!) + 1] === number
  if (/, in $/.test(before) && number === '3.x') return lines.every(line => line.startsWith('3.'))
  const isOn = /\b(on|off) from $/i.exec(before)?.[1]?.toLowerCase()
  if (isOn === undefined) return false
  const values = releaseLines.map(line => String(knownValue(defaultSetting(line, name))) === 'true')
  const since = releaseLines.indexOf(number as ReleaseLine)
  return values.every((value, i) => (value === (isOn === 'on')) === i >= since)
}

export function proofOf(claim: Claim): string | undefined {
  if (isOfCatalogue(claim)) return 'the catalogue'
  return proofsOfProse.find(({ words }) => {
    const at = claim.sentence.indexOf(words)
    return at >= 0 && at <= claim.start && claim.start + claim.number.length <= at + words.length
  })?.source
}

const plain = (text: string): string => text.replace(/[#\s]+/g, ' ')

const shipped = (() => {
  const folder = join(root, 'test/corpus/stock')
  const files = readdirSync(folder, { recursive: true }).filter(path =>
    /\.(?:yaml|options|sh|properties)$/.test(`${path}`),
  )
  return plain(files.map(path => readFileSync(join(folder, `${path}`), 'utf8')).join('\n'))
})()

/** `shipped: words` of a shipped file, `Cassandra: Class (words)`, or `path: words` of a file here. */
export function stands(source: string): boolean {
  const [, place, words = ''] = /^(.+?): (.*)$/s.exec(source) ?? []
  if (place?.startsWith('https://')) return words !== ''
  if (place === 'shipped') return shipped.includes(plain(words))
  if (place === 'Cassandra') return ((found as Readonly<Record<string, readonly string[]>>)[source]?.length ?? 0) > 0
  const path = join(root, place ?? '')
  return existsSync(path) && plain(readFileSync(path, 'utf8')).includes(plain(words))
}
