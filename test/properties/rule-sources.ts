/**
 * Checks that the sources a rule cites can be verified.
 *
 * `npm run conformance -- sources` looks up Cassandra classes, members and quotations in the source code of each version.
 * Keys of cassandra.yaml are in the catalog, and measurements are in this repository. Web pages and books may accompany
 * those sources but are not enough alone.
 */
import { listSeriesWithSetting } from '../../server/src/core/catalog/settings-catalog.ts'
import found from '../conformance/sources/found.json' with { type: 'json' }

/** The versions whose source code contains each Cassandra citation. */
const versionsByCitation: Readonly<Record<string, readonly string[]>> = found

/**
 * Returns the problems with a rule's sources. The list is empty if no source is invalid and at least one is verifiable.
 */
export function checkRuleSources(sources: readonly string[]): string[] {
  const problems = sources.flatMap(source => checkSource(source) ?? [])
  return problems.length > 0 || sources.some(isVerifiable)
    ? problems
    : [`none of its sources can be looked up: ${sources}`]
}

function checkSource(source: string): string | undefined {
  if (source.startsWith('Cassandra: ') && (versionsByCitation[source]?.length ?? 0) === 0)
    return `not found in any release: ${source} (UPDATE=1 npm run conformance -- sources looks it up)`
  const keys = /^cassandra\.yaml: ([a-z_, ]+)/.exec(source)?.[1]?.split(', ') ?? []
  const unknownKeys = keys.filter(key => listSeriesWithSetting(key.trim()).length === 0)
  return unknownKeys.length === 0 ? undefined : `no release has the setting ${unknownKeys}`
}

/**
 * Matches verifiable sources: programs and their files and functions, standards with a section, and this project's
 * measurements.
 */
const verifiableSourcePattern =
  /^(?:Cassandra: |cassandra\.yaml: |cassandra-env\.sh|cassandra\.in\.sh|jvm-server\.options of Cassandra: |wireguard-tools: |wireguard-go: |golang-migrate: |cass-operator: |k8ssandra-operator: |bitnami\/containers: |Kubernetes: |Linux: |Java: |Java driver: |Spring Boot: |SnakeYAML: |OpenJDK \d+: |RFC \d+|CVE-|CASSANDRA-\d+|Measured|asked of the jars|Answers of Cassandra|Foretell: )/
function isVerifiable(source: string): boolean {
  return verifiableSourcePattern.test(source)
}
