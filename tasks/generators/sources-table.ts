/** Generates the table of docs/verification.md that counts the claims in rules and hovers by their kind of evidence. */
import { allRules } from '../../server/src/core/rules/all-rules.ts'
import { findEvidence, listProseClaims } from './prose-claims.ts'

/** A source belongs to the first kind whose pattern matches. */
const sourceKinds: readonly (readonly [name: string, checked: string, pattern: RegExp])[] = [
  [
    'Classes and members of Cassandra',
    '`npm run conformance -- sources`, in the source of each version',
    /^Cassandra: /,
  ],
  [
    'The settings catalog',
    '`npm run conformance -- settings`, against the jars',
    /^(?:the catalogue|cassandra\.yaml: )/,
  ],
  ['Default files of Cassandra', '`npm test`', /^shipped: |^jvm-server\.options of Cassandra/],
  [
    'Recorded responses and measurements',
    '`npm run conformance` with `cql`, `jvm` or `wireguard`, and `npm run lab`',
    /^(?:test\/|Answers of|asked of|Asked of|Measured|OpenJDK|Java: )/,
  ],
  ["Foretell's own behavior", '`npm test`', /^(?:Foretell: |server\/)/],
  [
    'Issues, standards, scripts and source code of other programs',
    'Not checked automatically',
    /^(?:CASSANDRA-|CVE-|JEP |RFC |Linux|wireguard|cassandra-env|cassandra\.in|SnakeYAML|https:)/,
  ],
  ['Documentation and papers', 'Not checked automatically, and never the only source of a rule', /./],
]

export function generateSourcesTable(): string {
  const ruleSources = allRules.flatMap(({ sources }) => sources)
  const hoverSources = listProseClaims().flatMap(claim => findEvidence(claim) ?? [])
  const classifySource = (source: string) => sourceKinds.find(([, , pattern]) => pattern.test(source))!
  const countSources = (sources: readonly string[], kind: (typeof sourceKinds)[number]) =>
    sources.filter(source => classifySource(source) === kind).length
  const rows = sourceKinds.map(
    kind => `| ${kind[0]} | ${countSources(ruleSources, kind)} | ${countSources(hoverSources, kind)} | ${kind[1]} |`,
  )
  const table = [
    `| Kind of source | Citations in ${allRules.length} rules | Citations in hovers | Checked by |`,
    '|---|--:|--:|---|',
    ...rows,
    `| Total | ${ruleSources.length} | ${hoverSources.length} | |`,
  ]
  return table.join('\n')
}
