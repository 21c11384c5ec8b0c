import { hasReplicationBehavior } from '../../catalog/cql-replication.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { ifDeployed, type Wording } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { listUnmatchedDatacenters } from '../../model/cluster/map-datacenters.ts'
import { getPreparation } from '../../model/cluster/prepared-cluster.ts'
import { isDatacenterInUse } from '../../model/cluster/rank-values.ts'
import { keyspaceDatacenterEntities } from '../../model/entity.ts'
import { countNodesByDatacenter } from '../../model/keyspace/keyspace-validation.ts'
import type { Span } from '../../source/span.ts'
import { findIntendedName, findNearMiss, splitName } from '../../strings/closest-name.ts'
import { defineRule, type Fix, type Violation } from '../rule.ts'
import { supersededByLocationName } from '../shared/supersessions.ts'
import { checkUnseenDatacenters } from './unseen-datacenters.ts'

export default defineRule({
  id: 'replication/unknown-datacenter',
  scope: 'keyspace',
  effects: ['refuses', 'never-works', 'informs'],
  certainty: 'proven',
  fixGround: 'repair',
  title: 'replication to an unknown datacenter',
  description: joinSentences(
    'Reports a replication map that names a datacenter without nodes.',
    "An example is `'DC2': 3` when the datacenter is named `dc2`.",
    'Where the files lack nodes, it reports a near miss of a name in another replication map.',
    "If the seeds are host names that match only the hosts' folders, a datacenter without hosts gets an info.",
  ),
  rationale: joinParagraphs(
    'Datacenter names must match exactly, including case. The effect of an unknown name depends on the version:',
    bulletList(
      'Cassandra 4.0 and later reject the statement.',
      joinSentences(
        'Cassandra 3.x accepts the statement, but stores no replicas for that name.',
        'Requests that need those replicas fail.',
      ),
    ),
  ),
  remedy: joinSentences(
    'Spell the datacenter name exactly as in the configuration of its nodes.',
    'If the datacenter is new, add it to the cluster before you run the statement.',
  ),
  errorMessages: [
    'Unrecognized strategy option {…} passed to NetworkTopologyStrategy for keyspace …',
    'UnavailableException',
    'Cannot achieve consistency level …',
  ],
  sources: ['Cassandra: AbstractReplicationStrategy.validateExpectedOptions, NetworkTopologyStrategy'],
  supersededBy: [...supersededByLocationName, { rule: 'replication/statement-refused', sharing: 'keyspace' }],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'DC2': 3};
--                                                 ^^^^^ 💡 error[replication/unknown-datacenter]: DC2
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- cassandra: 3.11
#- dc1/db1/cassandra.yaml (patch, without commitlog_sync_period)
commitlog_sync_period_in_ms: 10000
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1,
'dc2': 1};
--^^^ error[replication/unknown-datacenter]: store no replicas
`,
    `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "db1,db2"
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3,
'west': 3};
--^^^^ info[replication/unknown-datacenter]: No host in your files
`,
  ],
  valid: { replace: "3, 'DC2':", with: "3, 'dc2':" },
  *check(keyspace) {
    yield* checkSpelling(keyspace)
    yield* checkUnseenDatacenters(keyspace)
    const nodeCounts = countNodesByDatacenter(keyspace.cluster)
    const { replication, version } = keyspace
    if (!nodeCounts || nodeCounts.size === 0 || replication.kind !== 'network-topology') return

    // A keyspace from saved output already exists.
    const isRejected =
      !keyspace.isObserved &&
      version.candidates.every(series => hasReplicationBehavior('refuses-unknown-datacenter', series))

    // Suggesting a datacenter that is already in the map would duplicate its key.
    const listedNames = new Set(replication.factors.map(({ datacenter }) => datacenter.value))
    const unlistedNames = [...nodeCounts.keys()].filter(name => !listedNames.has(name))
    const [consequence, furtherEffect] = describeEffect(keyspace, isRejected)
    const unknown = replication.factors.filter(
      ({ datacenter, rf }) => !nodeCounts.has(datacenter.value) && rf.kind === 'known' && rf.value.total > 0,
    )
    const onlyChoice = unknown.length === 1 && unlistedNames.length === 1 ? unlistedNames[0] : undefined

    for (const { datacenter } of unknown) {
      const name = datacenter.value
      const candidate = onlyChoice ?? findIntendedName(name, unlistedNames)
      const caution = candidate && isSlip(name, candidate) ? undefined : 'guess'
      // Whoever spells a datacenter correctly elsewhere means another site with a map that has only another name.
      const isOwnSite =
        caution && candidate && listedNames.size === 1 && isDatacenterInUse(keyspace.cluster!, candidate)
      const suggestion = isOwnSite ? undefined : candidate
      yield {
        span: datacenter.span,
        effect: isRejected ? 'refuses' : 'never-works',
        headline: `No node is in datacenter "${name}", ${consequence}`,
        detail: joinSentences(`Known datacenters: ${formatList([...nodeCounts.keys()], 6)}.`, furtherEffect),
        help: adviseOnName(suggestion, caution !== undefined, isRejected),
        entities: [keyspace, ...keyspaceDatacenterEntities(keyspace, name)],
        fixes: () => (suggestion ? [{ ...createNameFix(datacenter.span, suggestion), caution }] : []),
      }
    }
  },
})

/** Checks for a name from a tutorial, such as `datacenter1`. Beside `dc1`, the name `dc2` is none. */
function isPlaceholder(name: string, intended: string): boolean {
  const [stem, intendedStem] = [name, intended].map(text =>
    splitName(text)
      .filter(word => !Number(word))
      .join(''),
  )
  return (stem === 'dc' || stem === 'datacenter') && stem !== intendedStem
}

/**
 * Checks for a placeholder, a misspelling or a shorter form. Any other name, such as `us-east-2` beside `us-east-1`,
 * may be that of a site whose files are yet to come.
 */
function isSlip(name: string, intended: string): boolean {
  const [written, meant] = [name, intended].map(text => splitName(text).join('')) as [string, string]
  if (isPlaceholder(name, intended) || findNearMiss(name, [intended])) return true
  return written.length >= 3 && meant.includes(written)
}

const createNameFix = (span: Span, name: string): Fix => ({
  title: `Change the datacenter name to '${name}'`,
  safe: false,
  edits: [{ span, newText: `'${name.replaceAll("'", "''")}'` }],
})

function* checkSpelling(keyspace: Keyspace): Generator<Violation> {
  const { cluster, replication } = keyspace
  if (!cluster || !getPreparation(cluster).hasAssumedNodes || replication.kind !== 'network-topology') return
  for (const { kind, name, other } of listUnmatchedDatacenters(cluster)) {
    const span = replication.factors.find(({ datacenter }) => datacenter.value === name)?.datacenter.span
    if (kind !== 'map-typo' || !span) continue
    yield {
      span,
      effect: 'never-works',
      headline: `Keyspace ${keyspace.name} replicates to "${name}", but another keyspace spells it "${other}"`,
      detail: 'Cassandra 4.0 and later reject a datacenter that has no nodes, and 3.x stores no replicas for it.',
      help: `If you meant "${other}", correct the name`,
      entities: [keyspace, ...keyspaceDatacenterEntities(keyspace, name)],
      fixes: () => [createNameFix(span, other)],
    }
  }
}

function describeEffect(
  { name, isObserved }: Keyspace,
  isRejected: boolean,
): readonly [clause: string, sentence?: string] {
  if (isObserved) return [`so keyspace ${name} has no replicas there`, 'Requests that need them fail.']
  if (isRejected) return ['so Cassandra will reject this statement']
  return ['so Cassandra 3.x will store no replicas for it', 'Cassandra 4.0 and later will reject this statement.']
}

/** A keyspace that Cassandra has accepted may have data, which the replicas of the corrected datacenter lack. */
function adviseOnName(suggestion: string | undefined, mayBeSite: boolean, isRejected: boolean): Wording {
  const correction = mayBeSite
    ? `Add the datacenter first, or correct the name if you meant "${suggestion}"`
    : `If you meant "${suggestion}", correct the name`
  const advice = suggestion ? correction : 'Correct or remove the name, or add the datacenter first'
  return isRejected ? advice : ifDeployed(`${advice}. If the keyspace has data, then run ${formatRepair()}`, advice)
}
