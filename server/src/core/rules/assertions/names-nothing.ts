import {
  type AssertedEntity,
  checkEntityExists,
  listAssertableNames,
  listAssertedEntities,
} from '../../assertions/assertion-result.ts'
import { unique } from '../../collections/lists.ts'
import { nameCommand } from '../../format/commands.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import { hasKnownNodes } from '../../model/cluster/cluster.ts'
import { listSimulatedClusters } from '../../model/cluster/complete-cluster.ts'
import { missingEntity } from '../../model/entity.ts'
import { getCqlSchemaPath } from '../../model/keyspace/schema-precedence.ts'
import type { ProjectSubject } from '../../model/project-subject.ts'
import { parseAssertion } from '../../project-config/assertion.ts'
import { hasScopedEntries, isStatedSchema } from '../../project-config/cluster-config.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import { getSpanText } from '../../source/span.ts'
import { findClosestName, findIntendedName } from '../../strings/closest-name.ts'
import { removeDigits } from '../../strings/trim.ts'
import type { Violation } from '../rule.ts'
import { defineRule, type Fix } from '../rule.ts'

export default defineRule({
  id: 'assertions/names-nothing',
  scope: 'foretell',
  effects: ['breaks-promise', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'unknown name in foretell.yaml',
  description: joinParagraphs(
    joinSentences(
      'Reports a name in foretell.yaml that matches no keyspace, datacenter, rack, node,',
      'tunnel or gateway in your files.',
    ),
    joinSentences(
      'An unknown name in an assertion is an error.',
      'In a workload, datacenter setting, network link or repair window, it is a warning.',
    ),
  ),
  rationale: joinSentences(
    'Foretell cannot check an entry in foretell.yaml that has a misspelled name.',
    'You might then think that the check passed.',
  ),
  remedy: joinSentences(
    'In foretell.yaml, spell the name exactly as in your configuration and schema files.',
    'Names are case-sensitive.',
  ),
  sources: ['Foretell: names in foretell.yaml must match the names in the files'],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
assertions:
  - shop LOCAL_QUORUM from dc-1 survives any 1 rack
#                          ^^^^ 💡 error[assertions/names-nothing]: dc1
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
assertions:
workloads:
  - { keyspace: shop, read: ONE, write: ONE, clients: [dc-1] }
#                                                      ^^^^ 💡 warning[assertions/names-nothing]: If you mean "dc1"
`,
  ],
  valid: { replace: 'from dc-1', with: 'from dc1' },
  *check({ config, clusters, workspace }) {
    if (clusters.length === 0) return
    yield* checkClusterEntries({ config, clusters })

    const reported = new Set<string>()
    const references = [
      ...listAssertionReferences(config).map(entity => ({ entity, isInAssertion: true })),
      ...listOtherReferences(config).map(entity => ({ entity, isInAssertion: false })),
    ]
    for (const { entity, isInAssertion } of references) {
      const { unit, name, span } = entity
      // A schema whose nodes are not in the files also counts: its keyspaces and datacenters are not misspelled.
      const isInSchema =
        unit !== 'node' &&
        listSimulatedClusters(workspace).some(
          other => !hasKnownNodes(other) && checkEntityExists(other, unit, name) === 'yes',
        )
      // A name is reported only if every cluster certainly lacks it.
      const isNonexistent = !isInSchema && clusters.every(cluster => checkEntityExists(cluster, unit, name) === 'no')
      if (!isNonexistent || reported.has(`${span.start} ${name}`)) continue
      reported.add(`${span.start} ${name}`)

      const names = unique(clusters.flatMap(cluster => listAssertableNames(cluster, unit)))
      const suggestion = (unit === 'datacenter' ? findIntendedName : findClosestName)(
        name,
        names.filter(candidate => !differsOnlyInNumbers(name, candidate)),
      )
      yield {
        span,
        headline: `There is no ${unit} "${name}", so ${isInAssertion ? 'the assertion fails' : 'this entry cannot be checked'}`,
        detail:
          suggestion === undefined && names.length > 0 && names.length <= 12
            ? `Known names: ${formatList(names, 12)}.`
            : undefined,
        help:
          suggestion === undefined
            ? text`Use a name that ${nameCommand('nodes')} lists`
            : `If you mean "${suggestion}", correct the name`,
        effect: isInAssertion ? 'breaks-promise' : 'breaks-later',
        entities: [missingEntity(clusters[0]!, unit === 'datacenter or node' ? 'datacenter' : unit, name)],
        relatedEntities: clusters,
        fixes: () => (suggestion === undefined ? [] : createRenameFixes(entity, suggestion)),
      }
    }
  },
})

/** Reports the entry of a cluster that does not exist, and a pattern under `schemas` that matches no script. */
function* checkClusterEntries({ config, clusters }: ProjectSubject): Generator<Violation> {
  const names = clusters.map(({ name }) => name)
  for (const [name, own] of config.clusters) {
    if (!hasScopedEntries(own) || clusters.some(cluster => cluster.config.own === own)) continue
    const suggestion = findClosestName(name, names)
    yield {
      span: own.span,
      headline: `There is no cluster "${name}", so its entries are not checked`,
      help:
        suggestion === undefined
          ? text`Use a name that ${nameCommand('nodes')} lists`
          : `If you mean "${suggestion}", correct the name`,
      effect: own.assertions.length > 0 ? 'breaks-promise' : 'breaks-later',
      fixes: () => (suggestion === undefined ? [] : createRenameFixes({ name, span: own.span }, suggestion)),
    }
  }
  const paths = clusters.flatMap(({ schemas }) => schemas.map(getCqlSchemaPath))
  for (const pattern of config.own?.schemas ?? [])
    if (!paths.some(path => isStatedSchema(config, { schemas: [pattern] }, path)))
      yield {
        span: pattern.span,
        headline: `No CQL script matches "${pattern.value}"`,
        help: 'Write the path from the folder of foretell.yaml',
        effect: 'breaks-later',
        entities: [clusters[0]!],
      }
}

function createRenameFixes({ name, span }: Pick<AssertedEntity, 'name' | 'span'>, suggestion: string): readonly Fix[] {
  const text = getSpanText(span)
  if (text !== name && text !== `"${name}"`) return []
  const newText = text === name ? suggestion : `"${suggestion}"`
  return [{ title: `Replace ${name} with ${suggestion}`, safe: false, edits: [{ span, newText }] }]
}

/** Checks whether two names differ only in their numbers. `dc3` is another name, not a misspelling of `dc1`. */
function differsOnlyInNumbers(name: string, other: string): boolean {
  const getNumbers = (text: string) => text.replace(/\D+/g, ' ').trim()
  return removeDigits(name) === removeDigits(other) && getNumbers(name) !== getNumbers(other)
}

function listAssertionReferences({ assertions, datacenters }: ProjectConfig): readonly AssertedEntity[] {
  return assertions.flatMap(source => {
    const assertion = parseAssertion(source)
    if (assertion.kind === 'unreadable') return []
    // A datacenter must be allowed to store a keyspace before it is added.
    const isPlanned = (name: string) => assertion.kind === 'stored only in' && datacenters.get(name)?.state
    return listAssertedEntities(assertion).filter(({ name }) => !isPlanned(name))
  })
}

/**
 * Lists the names in workloads, links, repair windows and datacenter settings. Datacenters that are configured as new
 * or joining are skipped, because they need not exist yet.
 */
function listOtherReferences(config: ProjectConfig): readonly AssertedEntity[] {
  const entities: AssertedEntity[] = []
  const pendingDatacenters = new Set([...config.datacenters].flatMap(([name, { state }]) => (state ? [name] : [])))
  const addDatacenter = (name: string, span: AssertedEntity['span'] | undefined) => {
    if (span && !pendingDatacenters.has(name)) entities.push({ unit: 'datacenter', name, span })
  }
  for (const [name, { span, members }] of config.datacenters) if (!members) addDatacenter(name, span)
  for (const workload of config.workloads) {
    entities.push({ unit: 'keyspace', name: workload.keyspace, span: workload.spans.get('keyspace') ?? workload.span })
    for (const key of ['clients', 'failover'] as const)
      for (const [index, name] of workload[key].entries())
        addDatacenter(name, workload.spans.get(`${key}[${index}]`) ?? workload.spans.get(key) ?? workload.span)
  }
  for (const { between, nameSpans } of config.links)
    for (const [index, name] of between.entries()) addDatacenter(name, nameSpans[index])
  for (const [name, { span }] of config.repairWindows) addDatacenter(name, span)
  return entities
}
