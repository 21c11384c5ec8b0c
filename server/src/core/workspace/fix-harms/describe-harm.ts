/** The words for what a fix can harm. No rule has its own. */

import type { SavedStateProperty } from '../../catalog/saved-state.ts'
import { assessWrittenChange } from '../../changes/safe-replication.ts'
import { listSafetyConditions } from '../../changes/safety-conditions.ts'
import { unique } from '../../collections/lists.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import type { RawFinding } from '../../findings/finding.ts'
import { msg } from '../../format/message-template.ts'
import type { PlanLink } from '../../format/plan-link.ts'
import { offerPlans, text, type Wording } from '../../format/text.ts'
import { capitalize, formatList } from '../../format/text-format.ts'
import { judgeCorrection } from '../../model/cluster/rank-values.ts'
import { isOwnSeed } from '../../model/cluster/seed-map.ts'
import { findMigrationName } from '../../model/keyspace/migration-name.ts'
import { describeResidency } from '../../model/keyspace/residency.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import type { StoredProperty } from '../../model/node/stored-values.ts'
import type { FixHarm } from '../../rules/fix-harm.ts'
import { describeChecksumUpdate } from '../../rules/shared/migration-tools.ts'
import {
  adviseOnFreshStart,
  adviseOnMissingData,
  type FreshStart,
  undecidedAdvice,
} from '../../simulation/recovery/fresh-start-advice.ts'

export interface HarmWording {
  /** What the edit does, to follow "this". */
  readonly effect?: string
  /** To follow "only if". */
  readonly condition?: string
  /** What to do if the condition does not hold. For a certain harm, it replaces the help. */
  readonly otherwise?: (finding: RawFinding) => Wording | undefined
  /** `otherwise` has the condition too, because the help may advise something other than the edit. */
  readonly standsAlone?: true
}

type HarmOf<K extends FixHarm['kind']> = Extract<FixHarm, { readonly kind: K }>

/** The harms must have one kind, and differ only in their nodes or in the values that they change. */
export function describeHarms(harms: readonly [FixHarm, ...FixHarm[]]): HarmWording {
  const [harm] = harms
  const nodes = unique(harms.flatMap(other => ('nodes' in other ? other.nodes : [])))
  switch (harm.kind) {
    case 'changes-stored-value':
      return describeStoredValues(harms as readonly HarmOf<'changes-stored-value'>[], nodes)
    case 'joins-rings':
      return describeJoin(harms as readonly HarmOf<'joins-rings'>[], nodes)
    case 'makes-seed':
      return {
        condition: msg`${nodes} [has|have] joined the ring, or the cluster is new`,
        otherwise: () =>
          harm.isCertain ? msg`Let ${nodes} join the ring first, because a new seed joins without its data` : undefined,
      }
    case 'skips-bootstrap':
      return { condition: 'all non-system keyspaces use NetworkTopologyStrategy' }
    case 'bootstraps-late':
      return {
        effect: 'streams no data to a node that has joined',
        otherwise: () =>
          msg`If ${nodes.length > 3 ? 'a node' : nodes.map(({ name }) => name).join(' or ')} has already joined without its data, ${adviseOnMissingData(harm.cluster!, nodes)}`,
        standsAlone: true,
      }
    case 'may-change-identity':
      return { condition: 'the node last ran with the resulting settings, or its data directory is empty' }
    case 'moves-replicas':
      return {
        effect: 'moves replicas',
        condition: 'not deployed yet',
        otherwise: () => adviseOnMove(harm),
        standsAlone: true,
      }
    case 'breaks-residency':
      return { otherwise: () => msg`Leave ${harm.outside} out of the replication, because ${describeResidency(harm)}` }
    case 'edits-migration':
      return {
        condition: 'the script has not been applied',
        otherwise: finding => adviseOnAppliedScript(harm, finding),
      }
    case 'deletes-data':
      return { effect: `lets the script delete ${formatList(harm.objects)}` }
    case 'loses-secret':
      return { effect: 'deletes the only copy of a secret, so save that first' }
    case 'copies-error':
      return { otherwise: () => 'Correct the error on the other nodes first, and do not copy their value' }
  }
}

function adviseOnMove(harm: HarmOf<'moves-replicas'>): Wording {
  const advice = [
    'A new replication moves replicas, so edit this statement only if it is not deployed yet',
    'On a running cluster, the change takes more steps',
    ...listSafetyConditions([assessWrittenChange(harm.change)]),
  ].join('. ')
  if (!harm.hasPlan) return advice

  const { cluster } = harm.change
  const link = { ...linkMovePlan(harm), ...(cluster && !cluster.isOnlyCluster && { cluster: cluster.name }) }
  return text`${advice}. ${offerPlans({ links: [link], delays: [] })}`
}

function linkMovePlan({ change: { keyspace }, changesStrategy, datacenter, rf }: HarmOf<'moves-replicas'>): PlanLink {
  if (changesStrategy) return { procedure: 'change-strategy', options: { keyspace } }

  // An RF without a datacenter is that of SimpleStrategy, which `change-factor` refuses.
  const procedure = datacenter === undefined && rf !== undefined ? 'change-strategy' : 'change-factor'
  return { procedure, options: { keyspace, ...omitUndefined({ dc: datacenter, to: rf?.toString() }) } }
}

/** A later migration cannot help a new cluster past a statement that it rejects. */
function adviseOnAppliedScript({ path }: HarmOf<'edits-migration'>, { effect, rule }: RawFinding): string {
  if (rule.startsWith('suppressions/')) return 'If it has, leave it as it is'
  return effect === 'refuses'
    ? `If it has, only new clusters need the edit. After you make it, ${describeChecksumUpdate(findMigrationName(path)?.tool)}`
    : 'If it has, leave it as it is, and make the change in a new migration'
}

/** Where a node is that has stored a wrong value. It can keep any other value in the table, or get it back. */
const placesByProperty: Record<SavedStateProperty, FreshStart['place']> = {
  cluster_name: 'apart',
  partitioner: 'apart',
  num_tokens: 'member',
  datacenter: 'member',
  rack: 'member',
}

/** A name explains itself. */
const formatValue = (property: StoredProperty, value: string): string =>
  ['cluster_name', 'partitioner', 'datacenter', 'rack'].includes(property) ? value : `${property} ${value}`

function describeStoredValues(harms: readonly HarmOf<'changes-stored-value'>[], nodes: readonly Node[]): HarmWording {
  const listValues = (field: 'value' | 'stored') =>
    unique(harms.flatMap(harm => (harm[field] === undefined ? [] : formatValue(harm.property, harm[field]))))
  const [values, stored] = [listValues('value'), listValues('stored')]
  const subject = nodes.map(node => (node.counted ? node.name : 'each node'))
  const { isCertain } = harms[0]!
  const otherwise = ({ effect }: RawFinding): string | undefined => {
    // A node has not stored a value that it refuses to start with.
    if (stored.length === 0 || (effect === 'refuses' && !isCertain)) return undefined
    const alike = harms.filter(({ property, stored }) => property === harms[0]!.property && stored === harms[0]!.stored)
    // The evidence against one value says nothing about nodes with another.
    const isUniform = unique(alike.flatMap(harm => harm.nodes)).length === nodes.length
    const steps = isUniform ? adviseOnStoredValue(harms[0]!, nodes) : 'keep that'
    const has = msg`${subject} [has|have] stored ${formatList(stored)}`
    return isCertain ? `Saved output shows that ${has}, so ${steps}` : `If ${has}, ${steps}`
  }
  // A new snitch gives each node a place of its own, and a list of them all would say nothing about any one.
  const isMixed = harms.some(harm => harm.value !== harms.find(({ property }) => property === harm.property)!.value)
  if (values.length === 0 || isMixed)
    return {
      condition: msg`the data [directory|directories] of ${subject} [is|are] empty`,
      otherwise: finding => (isCertain || isMixed ? otherwise(finding) : undefined),
    }
  const isEmpty = subject.length > 1 ? 'their data directories are empty' : 'its data directory is empty'
  return { condition: `${formatList(subject)} last ran with ${formatList(values)}, or ${isEmpty}`, otherwise }
}

export const hasPlace = (property: StoredProperty): property is SavedStateProperty => property in placesByProperty

function adviseOnStoredValue(
  { cluster, property, stored, value }: HarmOf<'changes-stored-value'>,
  nodes: readonly Node[],
): string {
  if (!cluster || !hasPlace(property)) return 'keep that'
  const judgment = judgeCorrection(cluster, { node: nodes[0]!, property, stored, value })
  // Starting over with a value that no other node has would move the node out of its cluster or its datacenter.
  if (judgment.kind !== 'proven') return judgment.kind === 'undecided' ? undecidedAdvice : 'keep that'
  const alike = property === 'datacenter' ? cluster.nodes.filter(node => getNodeDatacenter(node) === stored) : []
  return adviseOnFreshStart(cluster, nodes, {
    place: placesByProperty[property],
    witness: judgment.witness,
    affected: [...nodes, ...alike],
    isSeed: nodes.some(node => isOwnSeed(cluster, node)),
  })
}

function describeJoin(harms: readonly HarmOf<'joins-rings'>[], nodes: readonly Node[]): HarmWording {
  const { cluster, member, isCertain } = harms[0]!
  const advise = (): string =>
    harms.every(({ isDecided }) => isDecided)
      ? adviseOnFreshStart(cluster!, nodes, {
          place: 'apart',
          witness: member,
          isSeed: harms.some(({ staysSeed }) => staysSeed),
        })
      : undecidedAdvice
  const isEmpty = nodes.length > 1 ? 'their data directories are empty' : 'its data directory is empty'
  const has = msg`${nodes} [has|have] formed [a ring of its own|a ring of their own]`
  return {
    condition: msg`${nodes} last ran in the ring of ${member}, or ${isEmpty}`,
    otherwise: () => `${capitalize(isCertain ? `saved output shows that ${has}, so` : `if ${has},`)} ${advise()}`,
  }
}
