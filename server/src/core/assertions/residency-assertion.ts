/** Evaluates an assertion that a keyspace has replicas only in some datacenters. */

import { sumBy, unique } from '../collections/lists.ts'
import { code, joinSentences, msg } from '../format/message-template.ts'
import { formatCleanup, formatRebuild, formatRepair } from '../format/nodetool-phrases.ts'
import { formatList } from '../format/text-format.ts'
import { type Cluster, type Keyspace, unnamedDatacenter } from '../model/cluster/cluster.ts'
import { isClusterComplete } from '../model/cluster/knowledge.ts'
import { listPossibleKeyspaces } from '../model/keyspace/competing-definitions.ts'
import { getReplicationFactors } from '../model/keyspace/replication-factors.ts'
import { adviseOnSimpleResidency, coversKeyspace, isAllowedBy } from '../model/keyspace/residency.ts'
import { getRunningCluster } from '../model/observed/running-cluster.ts'
import type { ResidencyAssertion } from '../project-config/assertion.ts'
import { listClusterGaps, type WorkspaceContext } from '../simulation/verdict/cluster-gaps.ts'
import { describeDoubts } from '../simulation/wording/doubt-messages.ts'
import { knownValue } from '../source/fact.ts'
import { type Aspect, listGapsAffecting } from '../source/not-analyzed.ts'
import { containsPlaceholder } from '../source/placeholder.ts'
import { getOriginPath } from '../source/rendered-file.ts'
import { type AssertionResult, createUndecidedResult, findWorstResult } from './assertion-result.ts'

const scope = 'This covers replicas, not backups, hints or clients elsewhere.'

/** Both the files and saved output count: the first say what will be, and the second what is. */
const listKeyspaces = (cluster: Cluster, assertion: ResidencyAssertion): readonly Keyspace[] =>
  unique([cluster, getRunningCluster(cluster)])
    .flatMap(({ keyspaces }) => keyspaces.flatMap(listPossibleKeyspaces))
    .filter(keyspace => keyspace.replication.kind !== 'local' && coversKeyspace(assertion, keyspace))

export function evaluateResidencyAssertion(cluster: Cluster, assertion: ResidencyAssertion): AssertionResult {
  const keyspaces = listKeyspaces(cluster, assertion)
  if (keyspaces.length === 0)
    return assertion.keyspace || cluster.keyspaces.some(({ isSystem }) => !isSystem)
      ? { kind: 'elsewhere' }
      : createUndecidedResult('these files define no keyspace')
  const result = findWorstResult(keyspaces.map(keyspace => evaluateKeyspace(keyspace, assertion)))
  return result.kind === 'holds' ? { ...result, scope } : result
}

/** Input that was not analyzed may change the map or, unless the map names its datacenters, add one. */
export function findResidencyDoubt(
  cluster: Cluster,
  assertion: ResidencyAssertion,
  workspace: WorkspaceContext,
): AssertionResult | undefined {
  const needsNodes = !listKeyspaces(cluster, assertion).every(namesItsDatacenters)
  const aspects: readonly Aspect[] = needsNodes ? ['replication', 'membership', 'locations'] : ['replication']
  const entries = listGapsAffecting({ complete: false, notAnalyzed: listClusterGaps(cluster, workspace) }, aspects)
  const [doubt] = entries.length > 0 ? describeDoubts([{ reason: 'not-analyzed', entries }]) : []
  return doubt && createUndecidedResult(doubt.cause)
}

const namesItsDatacenters = ({ replication }: Keyspace): boolean =>
  replication.kind === 'network-topology' &&
  replication.otherDatacenters.kind === 'absent' &&
  replication.factors.length > 0

/** Lists the datacenters that certainly get replicas. K8ssandra adds those that its annotation asks for. */
function listKnownFactors(keyspace: Keyspace): readonly (readonly [string, number])[] {
  const { replication, cluster, name } = keyspace
  const written = replication.kind === 'network-topology' ? replication.factors : []
  const factors = new Map([
    ...cluster!.datacenters.flatMap(datacenter => {
      const rf = datacenter.nodes[0]?.deployed?.operator?.requestedReplication?.value.get(name)
      return rf ? [[datacenter.name as string, rf] as const] : []
    }),
    ...written.map(({ datacenter, rf }) => [datacenter.value, knownValue(rf)?.total ?? 0] as const),
    ...[...(getReplicationFactors(keyspace) ?? [])].map(([datacenter, { total }]) => [datacenter, total] as const),
  ])
  return [...factors].filter(([, rf]) => rf > 0)
}

function evaluateKeyspace(keyspace: Keyspace, assertion: ResidencyAssertion): AssertionResult {
  const { name, replication } = keyspace
  const cluster = keyspace.cluster!
  const isSimple = replication.kind === 'simple'
  // With SimpleStrategy, every node is the first replica of some range.
  const placement = isSimple ? cluster.datacenters.map(({ name }) => [name, 1] as const) : listKnownFactors(keyspace)
  const outside = placement.filter(([datacenter]) => isRealName(datacenter) && !isAllowedBy(assertion, datacenter))
  if (outside.length > 0) return createFailure(keyspace, assertion, outside)
  const rival = keyspace.unknownRival && getOriginPath(keyspace.unknownRival)
  if (rival) return createUndecidedResult(`the replication of keyspace ${code(name)} in ${rival} is unknown`)
  const hasPlaceholder = namesItsDatacenters(keyspace) && !placement.every(([other]) => isRealName(other))
  if (!isSimple && (hasPlaceholder || !getReplicationFactors(keyspace)?.size))
    return createUndecidedResult(`the replication of keyspace ${code(name)} is unknown`)
  if (namesItsDatacenters(keyspace) || isClusterComplete(cluster)) return { kind: 'holds' }
  return createUndecidedResult(
    `keyspace ${code(name)} gets replicas in every datacenter, and the files do not show all of them`,
    'Name the datacenters in a NetworkTopologyStrategy map, or add the output of `nodetool status`',
  )
}

/** A completed cluster also has datacenters for a placeholder and for a map that names none. */
const isRealName = (datacenter: string): boolean => datacenter !== unnamedDatacenter && !containsPlaceholder(datacenter)

function createFailure(
  keyspace: Keyspace,
  assertion: ResidencyAssertion,
  factors: readonly (readonly [string, number])[],
): AssertionResult {
  const { name, replication, cluster, isObserved } = keyspace
  const outside = factors.map(([datacenter]) => datacenter)
  const isSimple = replication.kind === 'simple'
  const count = sumBy(factors, ([, rf]) => rf)
  const problem = isSimple
    ? msg`SimpleStrategy also puts replicas in ${outside}`
    : `${count} ${count === 1 ? 'replica is' : 'replicas are'} in ${formatList(outside)}`
  const isExpanded = !isSimple && !namesItsDatacenters(keyspace)

  return {
    kind: 'failed',
    size: 0,
    reason: `${problem}${assertion.keyspace ? '' : ` for keyspace ${code(name)}`}`,
    outage: `because ${problem}`,
    effect: joinSentences(
      msg`${isObserved ? 'saved output shows that ' : ''}keyspace ${code(name)}${cluster!.isOnlyCluster ? '' : ` of cluster ${cluster!.name}`} has data in ${outside}.`,
      isExpanded && '`replication_factor` applies to every datacenter.',
      scope.slice(0, -1),
    ),
    help: isSimple
      ? adviseOnSimpleResidency({ keyspace: name, outside, allowed: assertion.datacenters.map(({ value }) => value) })
      : adviseOnRemoval(keyspace, outside),
    keyspace: name,
    hasNoRemedy: true,
    datacenters: outside,
  }
}

/** The replicas that go may have the only copy of a write, or of all data. */
function adviseOnRemoval(keyspace: Keyspace, outside: readonly string[]): string {
  const hasOthers = listKnownFactors(keyspace).length > outside.length
  const scope = { keyspace: keyspace.name }
  return joinSentences(
    namesItsDatacenters(keyspace) && hasOthers
      ? msg`Remove ${outside} from the replication map.`
      : 'Name only the allowed datacenters in the replication map.',
    !hasOthers &&
      `If it is deployed, first add replicas in those, and run ${formatRebuild('each node there', [scope])}.`,
    `${hasOthers ? 'If it is deployed, first' : 'Then'} move the clients, and run ${formatRepair(scope)}.`,
    `After the change, run ${formatCleanup({ ...scope, on: msg`every node of ${outside}` })}`,
  )
}
