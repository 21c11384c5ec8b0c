/**
 * Whether what a rule cites can be looked up. `npm run conformance:sources` looks up classes, members and quoted texts
 * of Cassandra in the sources of each release; keys of cassandra.yaml are in the catalogue; measurements stand in this
 * repository. Pages and books count beside those, never alone.
 */
import { listSeriesWithSetting } from '../server/src/core/catalog/settings-catalogue.ts'
import found from './conformance/sources/found.json' with { type: 'json' }

/** The releases in whose sources each cited place of Cassandra was found. */
const versionsByCitation: Readonly<Record<string, readonly string[]>> = found

/** What of a rule's sources is wrong, and whether anything of them proves itself; none when all is well. */
export function checkRuleSources(sources: readonly string[]): string[] {
  const problems = sources.flatMap(source => checkSource(source) ?? [])
  return problems.length > 0 || sources.some(isVerifiable)
    ? problems
    : [`none of its sources can be looked up: ${sources}`]
}

function checkSource(source: string): string | undefined {
  if (source.startsWith('Cassandra: ') && (versionsByCitation[source]?.length ?? 0) === 0)
    return `not found in any release: ${source} (UPDATE=1 npm run conformance:sources looks it up)`
  const keys = /^cassandra\.yaml: ([a-z_, ]+)/.exec(source)?.[1]?.split(', ') ?? []
  const unknownKeys = keys.filter(key => listSeriesWithSetting(key.trim()).length === 0)
  return unknownKeys.length === 0 ? undefined : `no release has the setting ${unknownKeys}`
}

/** Programs, their files and functions, standards with a section, and what was measured here. */
const verifiableSourcePattern =
  /^(?:Cassandra: |cassandra\.yaml: |cassandra-env\.sh|cassandra\.in\.sh|jvm-server\.options of Cassandra: |wireguard-tools: |wireguard-go: |Linux: |Java: |SnakeYAML: |OpenJDK \d+: |RFC \d+|CVE-|CASSANDRA-\d+|Measured|asked of the jars|Answers of Cassandra|Foretell: )/
function isVerifiable(source: string): boolean {
  return verifiableSourcePattern.test(source)
}
