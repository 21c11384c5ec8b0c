/** Generates docs/sources.md, which counts the claims in rules and hovers by their kind of evidence. */
import { allRules } from '../server/src/core/rules/all-rules.ts'
import { findEvidence, listProseClaims } from './prose-claims.ts'

/** A source belongs to the first kind whose pattern matches. */
const sourceKinds: readonly (readonly [name: string, checked: string, pattern: RegExp])[] = [
  ['Classes and members of Cassandra', '`npm run conformance:sources`, in the sources of each release', /^Cassandra: /],
  [
    'The catalogue of settings',
    '`npm run conformance:settings`, asked of the jars',
    /^(?:the catalogue|cassandra\.yaml: )/,
  ],
  ['Files that Cassandra ships', 'tests, in the files of each release', /^shipped: |^jvm-server\.options of Cassandra/],
  [
    'Answers of the real programs, measurements',
    '`npm run conformance:cql`, `:jvm`, `:wireguard`, `npm run lab`',
    /^(?:test\/|Answers of|asked of|Asked of|Measured|OpenJDK|Java: )/,
  ],
  ['Foretell itself', 'tests', /^(?:Foretell: |server\/)/],
  [
    'Issues, standards, scripts and sources of other programs',
    'by reading, at the place named',
    /^(?:CASSANDRA-|CVE-|JEP |RFC |Linux|wireguard|cassandra-env|cassandra\.in|SnakeYAML|https:)/,
  ],
  ['Pages and papers', 'by reading; never the only source of a rule', /./],
]

export function generateSourcesPage(): string {
  const ruleSources = allRules.flatMap(({ sources }) => sources)
  const hoverSources = listProseClaims().flatMap(claim => findEvidence(claim) ?? [])
  const classifySource = (source: string) => sourceKinds.find(([, , pattern]) => pattern.test(source))!
  const countSources = (sources: readonly string[], kind: (typeof sourceKinds)[number]) =>
    sources.filter(source => classifySource(source) === kind).length
  const rows = sourceKinds.map(
    kind => `| ${kind[0]} | ${countSources(ruleSources, kind)} | ${countSources(hoverSources, kind)} | ${kind[1]} |`,
  )
  return [
    '<!-- Made by `npm run generate`. Do not edit. -->',
    '# What proves the words',
    'Each rule names its sources, and each number or release in the prose of a hover has one (`test/conformance/sources/prose.tsv`). At least one source of each rule can be looked up.',
    `| proof | sources of ${allRules.length} rules | numbers in hovers | checked by |\n|---|--:|--:|---|\n${rows.join('\n')}\n| all | ${ruleSources.length} | ${hoverSources.length} | |`,
    '',
  ].join('\n\n')
}
