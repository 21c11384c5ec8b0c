/** What closes the check of a cluster that has never run: the list to go through, and how to start it. */

import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import type { Finding } from '../findings/finding.ts'
import { code, joinSentences, msg } from '../format/message-template.ts'
import { formatList } from '../format/text-format.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { listStartOrder } from '../model/cluster/start-order.ts'
import { authKeyspaceName, findLoginWorkload } from '../model/keyspace/logins.ts'
import type { Node } from '../model/node/node.ts'
import { getClassSetting, getStringSetting } from '../model/node/setting.ts'
import { listClusterFaults } from '../simulation/verdict/cluster-faults.ts'
import { blameFault, offerSuppression } from '../simulation/wording/fault-messages.ts'
import { knownValue } from '../source/fact.ts'
import { offsetToPosition } from '../source/line-index.ts'
import { redactMessage } from '../source/redact-secrets.ts'
import { getOriginPath, isDeploymentDefault, resolveOrigin } from '../source/rendered-file.ts'
import { getSpanText, type Span } from '../source/span.ts'
import type { CqlStatement } from '../syntax/cql/syntax-tree.ts'
import { isShownBy, listRisks } from '../workspace/first-start/start-risks.ts'
import { adviseOnRoleSetup } from '../workspace/first-start/undeployed-findings.ts'
import { findUndeployedScope } from '../workspace/first-start/undeployed-scope.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import type { UndeployedStatement } from '../workspace/workspace-options.ts'
import { type Line, listChecks } from './first-start-checklist.ts'
import { describeStartOrder, replaceSuperuser, waitForEachNode } from './first-start-phrases.ts'

export interface FirstStart {
  /** Sentences that must be true before the first node starts. */
  readonly checklist: readonly string[]
  /** Sentences on the start itself. The last one gives the order, if there is any. */
  readonly steps: readonly string[]
  /** The names of the nodes. Empty if Kubernetes starts them. */
  readonly order: readonly string[]
  /** Set if a fault that no error shows forbids the start. The only step then says so. */
  readonly isBlocked?: true
}

export const checklistHeading = 'Your files cannot show the following, so make sure of it before the first start:'

type FormatPath = (path: string) => string

/** Returns undefined while the cluster has an error, even one that the user did not ask to see. */
export function describeFirstStart(
  snapshot: Snapshot,
  statement: UndeployedStatement | undefined,
  formatPath: FormatPath,
): FirstStart | undefined {
  const scope = findUndeployedScope(snapshot, statement)
  const cluster = scope?.cluster
  if (!scope || !cluster?.nodes.length) return undefined

  const hasError = snapshot.findings.some(
    ({ severity, occurrences }) =>
      severity === 'error' && occurrences.some(({ span }) => scope.findObstacle(getOriginPath(span)) !== 'foreign'),
  )
  if (hasError) return undefined

  const toSentences = (lines: readonly Line[]) => lines.flatMap(line => (line ? redactMessage(line) : []))
  const risks = listRisks(snapshot, scope)
  const checklist = toSentences([...describeRisks(risks, formatPath), ...listChecks(cluster)])

  // A baseline may hide a fault, and a warning may stand for one.
  const fault = listClusterFaults(cluster, snapshot.faults.standing).find(
    fault => !risks.some(risk => isShownBy(fault, risk)),
  )
  if (fault) {
    const refusal = `Do not start the cluster yet, because ${blameFault(fault)}. ${offerSuppression(fault)}.`
    return { checklist, steps: toSentences([refusal]), order: [], isBlocked: true }
  }

  const order = cluster.nodes.some(isStartedByKubernetes) ? [] : listStartOrder(cluster).map(({ name }) => name)
  const steps = [
    describeAllocationKeyspace(cluster),
    describeRoleSetup(cluster, formatPath),
    ...describeMissingStatements(cluster),
    keepsDefaultPassword(cluster) && replaceSuperuser,
    ...(order.length > 1 ? [waitForEachNode, describeStartOrder(order)] : []),
  ]
  return { checklist, steps: toSentences(steps), order }
}

const isStartedByKubernetes = ({ deployed }: Node): boolean => (deployed?.pod ?? deployed?.operator) !== undefined

const describeRisks = (risks: readonly Finding[], formatPath: FormatPath): readonly string[] =>
  [...groupBy(risks, ({ rule }) => rule).values()].map(([first, ...others]) => {
    const more = others.length > 0 ? `, with ${others.length} more like it,` : ''
    return `The finding at ${formatPlace(first!.span, formatPath)}${more} can stop the start, so fix it unless you know that it does not apply: ${first!.headline}.`
  })

function formatPlace(span: Span, formatPath: FormatPath): string {
  const { file, start } = resolveOrigin(span)
  return `${formatPath(file.path)}:${offsetToPosition(file, start).line + 1}`
}

/** Operators and Bitnami's image create a superuser with a password of their own. */
function keepsDefaultPassword(cluster: Cluster): boolean {
  const changesIt = ({ span }: CqlStatement): boolean =>
    /^(?:alter|drop)\s+(?:role|user)\s+(?:if\s+exists\s+)?['"]?cassandra\b/i.test(getSpanText(span))
  return (
    findLoginWorkload(cluster) !== undefined &&
    !cluster.nodes.some(
      node => isStartedByKubernetes(node) || /bitnami/.test(node.deployed?.container?.image?.value ?? ''),
    ) &&
    !cluster.schemas.some(({ statements }) => statements.some(changesIt))
  )
}

function describeAllocationKeyspace({ nodes }: Cluster): Line {
  const waiting = nodes.filter(node => knownValue(getStringSetting(node, 'allocate_tokens_for_keyspace')))
  const keyspace = waiting[0] && knownValue(getStringSetting(waiting[0], 'allocate_tokens_for_keyspace'))
  return (
    keyspace &&
    msg`Create keyspace ${code(keyspace)} before you start ${waiting}, which [allocates its|allocate their] tokens for it.`
  )
}

function describeRoleSetup(cluster: Cluster, formatPath: FormatPath): Line {
  const statement = findLoginWorkload(cluster)?.keyspace?.statement
  if (!statement || isDeploymentDefault(statement) || cluster.nodes.length < 2) return undefined

  const place = formatPlace(statement, formatPath)
  return joinSentences(
    `${adviseOnRoleSetup(`the ALTER KEYSPACE ${authKeyspaceName} at ${place}`)}.`,
    'Logins can fail until that repair has finished.',
  )
}

/** A new cluster has nothing that somebody once created by hand. */
function describeMissingStatements(cluster: Cluster): readonly Line[] {
  const { clients, keyspaces, nodes, schemas } = cluster
  const statements = schemas.flatMap(script => script.statements)
  const uncreated = unique(clients.flatMap(({ keyspace }) => knownValue(keyspace) ?? [])).filter(
    used => !keyspaces.some(({ name }) => name.toLowerCase() === used.toLowerCase()),
  )

  const needsRole = findLoginWorkload(cluster) && !statements.some(({ kind }) => kind === 'create-role')
  const needsGrant =
    nodes.some(node => knownValue(getClassSetting(node, 'authorizer')) === 'CassandraAuthorizer') &&
    !statements.some(({ span }) => getSpanText(span).slice(0, 5).toLowerCase() === 'grant')
  const actions = [
    uncreated.length > 0 && msg`CREATE KEYSPACE for ${uncreated}`,
    needsRole && 'CREATE ROLE (with LOGIN and a password)',
    needsGrant && 'GRANT (for the permissions of each role)',
  ].flatMap(action => action || [])
  return [
    actions.length > 0 &&
      `Your scripts lack what the clients need, so also run ${formatList(actions, actions.length)}.`,
  ]
}
