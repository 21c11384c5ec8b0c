import { unique } from '../../collections/lists.ts'
import { nameCommand } from '../../format/commands.ts'
import { code, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { bulletTexts, joinTextParagraphs, joinTexts, text } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import type { Node } from '../../model/node/node.ts'
import { findReplacement, hasAddress } from '../../model/node/replacement.ts'
import { compareMemberCounts, listObservedNodes } from '../../model/observed/cluster-membership.ts'
import { findQuestionMark, findUnansweredView, isUnreachableJoiner } from '../../model/observed/state-doubts.ts'
import type { Verdict } from '../../simulation/assessment/assess-request.ts'
import { type DownNodeImpact, evaluateDownNodes } from '../../simulation/assessment/down-node-impact.ts'
import type { DownNodeAdvice } from '../../simulation/recovery/down-node-advice.ts'
import { adviseOnSavedState, generalDownNodeAdvice } from '../../simulation/recovery/down-node-advice.ts'
import { listExpectedRequests, listLoginRequests } from '../../simulation/requests/expected-requests.ts'
import type { ExpectedRequest } from '../../simulation/requests/workload-requests.ts'
import { formatReplication } from '../../simulation/scenario/replication-option.ts'
import { describeReplacing } from '../../simulation/scenario/saved-state.ts'
import { assumedKeyspaceName, buildScenario, type Scenario } from '../../simulation/scenario/scenario.ts'
import { countsForVerdict } from '../../simulation/verdict/assess-failure.ts'
import { requestOperationNouns } from '../../simulation/wording/operation-nouns.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'live/nodes-down',
  scope: 'cluster',
  effects: ['breaks-later', 'never-works', 'informs'],
  certainty: 'proven',
  affects: 'simulated',
  title: 'nodes that are down in saved nodetool output',
  description: joinParagraphs(
    joinSentences(
      'Reports the nodes that are down in saved nodetool output, or whose state it shows as `?`.',
      'Also shows which requests fail because of them, and which nodes are unsafe to restart.',
    ),
    'The rule uses the consistency levels of your clients. If it finds none for a keyspace, it assumes LOCAL_QUORUM.',
  ),
  rationale: joinSentences(
    'When one node is down, restarting another node can make requests fail.',
    'With RF 3, quorum requests fail if two replicas of the same data are down.',
  ),
  remedy: joinTextParagraphs(
    'Bring the down node back before you restart another node:',
    bulletTexts(...generalDownNodeAdvice),
    text`To see which requests fail, run ${nameCommand('simulate')}. If the node is already up again, save new nodetool output.`,
  ),
  sources: ['Measured: reads on clusters of 3.11 to 6.0 with one and two nodes killed'],
  invalid: `
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- status.txt
Datacenter: dc1
===============
--  Address    Load      Tokens  Owns (effective)  Host ID                               Rack
UN  10.1.0.11  1.21 GiB  16      100.0%            0a1b2c3d-0000-4000-8000-000000000001  r1
DN  10.1.0.12  1.19 GiB  16      100.0%            0a1b2c3d-0000-4000-8000-000000000002  r2
#^ warning[live/nodes-down]: Do not restart 10.1.0.11 or 10.1.0.13
UN  10.1.0.13  1.22 GiB  16      100.0%            0a1b2c3d-0000-4000-8000-000000000003  r3
`,
  moreInvalid: [
    `
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- status.txt
Datacenter: dc1
===============
--  Address    Load      Tokens  Owns (effective)  Host ID                               Rack
UN  10.1.0.11  1.21 GiB  16      100.0%            0a1b2c3d-0000-4000-8000-000000000001  r1
DN  10.1.0.12  1.19 GiB  16      100.0%            0a1b2c3d-0000-4000-8000-000000000002  r2
#^ error[live/nodes-down]: are failing
DN  10.1.0.13  1.22 GiB  16      100.0%            0a1b2c3d-0000-4000-8000-000000000003  r3
`,
    `
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_ONE, write: LOCAL_ONE }
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- status.txt
Datacenter: dc1
===============
--  Address    Load      Tokens  Owns (effective)  Host ID                               Rack
UN  10.1.0.11  1.21 GiB  16      100.0%            0a1b2c3d-0000-4000-8000-000000000001  r1
DN  10.1.0.12  1.19 GiB  16      100.0%            0a1b2c3d-0000-4000-8000-000000000002  r2
#^ info[live/nodes-down]: is down
UN  10.1.0.13  1.22 GiB  16      100.0%            0a1b2c3d-0000-4000-8000-000000000003  r3
`,
  ],
  valid: `
#- status.txt
Datacenter: dc1
===============
--  Address    Load      Tokens  Owns (effective)  Host ID                               Rack
UN  10.1.0.11  1.21 GiB  16      100.0%            0a1b2c3d-0000-4000-8000-000000000001  r1
UN  10.1.0.12  1.19 GiB  16      100.0%            0a1b2c3d-0000-4000-8000-000000000002  r2
UN  10.1.0.13  1.22 GiB  16      100.0%            0a1b2c3d-0000-4000-8000-000000000003  r3
`,
  *check(cluster) {
    if (!cluster.observed) return
    yield* checkUnknownStates(cluster)

    const scenario = buildScenario(cluster, { strict: 'other' })
    const { down } = scenario.savedState!
    const [first] = down
    if (!first) return

    // Requests are simulated only if the nodes and the replication are known, or if the `Owns` column shows the
    // replication.
    const isKnown = isFullyKnown(scenario)
    const derived = findCertainDerivation(scenario)
    const requests = isKnown || derived ? listRequests(scenario) : []
    const impacts = evaluateDownNodes(scenario, requests)

    const selectImpacts = (result: Verdict): readonly DownNodeImpact[] =>
      impacts.filter(
        ({ request, assessment }) => assessment.result === result && countsForVerdict({ ...request, ...assessment }),
      )
    const [failing, uncertain] = [selectImpacts('fails'), selectImpacts('unknown')]
    // These requests still work, but could fail if one of their critical nodes were restarted.
    const atRisk = selectImpacts('ok').filter(({ criticalNodes }) => isKnown && criticalNodes.length > 0)
    const critical = unique(atRisk.flatMap(({ criticalNodes }) => criticalNodes.map(({ name }) => name)))

    // The finding is an error only if a request that a client is known to send fails, and in a cluster of several
    // datacenters, the client's location is known too.
    const isFailureCertain =
      isKnown &&
      failing.some(
        ({ request }) => request.isDeclared && (!request.isLocationAssumed || cluster.datacenters.length === 1),
      )
    // A request that may fail with all nodes up has no impact, and is no evidence either way.
    const isHarmless =
      isKnown && impacts.length === requests.length && failing.length + uncertain.length + atRisk.length === 0

    const advice = adviseOnSavedState(scenario, { omitsNames: true })
    // `live/up-but-unreachable` says the rest.
    if (failing.length === 0 && down.every(isUnanswered)) return

    const state = first.observed!.views.find(({ record }) => record.state?.value === 'down')?.record.state
    yield {
      span: (state ?? first.observed!).span,
      effect: isFailureCertain
        ? 'never-works'
        : (isHarmless && advice?.copies !== 'only-here' && 'informs') || 'breaks-later',
      headline: describeDownNodes(down, failing),
      detail: joinTexts(
        failing.length > 0 && `Right now, ${describeRequests(failing)} are failing for some or all data.`,
        uncertain.length > 0 &&
          `Depending on the ${uncertain.every(({ assessment }) => assessment.unmet?.dependency.kind === 'views') ? 'rows' : 'tokens'}, ${describeRequests(uncertain)} may fail now.`,
        critical.length > 0 &&
          `Do not restart ${formatList(critical, 6, 'or')}, because ${describeRequests(atRisk)} could then fail.`,
        derived && `The \`Owns\` column shows ${formatReplication(derived.replication)}.`,
        !isKnown && 'Restarting another node may make data unavailable.',
        advice && text`${advice.fallback}.`,
      ),
      help: describeNextStep(cluster, down, advice),
      entities: [first.declared!],
      relatedEntities: down.map(node => node.declared!),
    }
  },
})

function* checkUnknownStates(cluster: Cluster): Iterable<Violation> {
  const nodes = listObservedNodes(cluster).filter(({ observed }) => findQuestionMark(observed))
  const [first] = nodes
  if (!first) return

  yield {
    span: findQuestionMark(first.observed)!,
    effect: 'breaks-later',
    headline: text`[Node|Nodes] ${nodes} may be down, because saved nodetool output shows [its|their] state as \`?\``,
    detail: 'A node that has restarted can show a dead node in this way.',
    help: 'Run `nodetool status` on another node, and restart no node until the state is known',
    entities: [first],
    relatedEntities: nodes,
    cause: 'unknown state',
  }
}

function describeDownNodes(down: readonly Node[], failing: readonly DownNodeImpact[]) {
  const [first] = down as [Node]
  if (down.length === 1 && first.observed!.isReplacement && !isUnreachableJoiner(first.observed!))
    return text`Node ${first} ${describeReplacing(first)}, and serves no reads yet`
  const noun = failing.some(({ assessment }) => !assessment.outcome.changingNodes) ? 'requests' : 'writes'
  return text`[Node|Nodes] ${down} [is|are] ${down.every(isUnanswered) ? 'unreachable' : 'down'} according to saved nodetool output${failing.length > 0 && `, and ${noun} fail`}`
}

const isFullyKnown = ({ savedState, assumedKeyspaces, cluster }: Scenario): boolean =>
  !savedState!.isPartial && assumedKeyspaces.size === 0 && cluster.nodesWithoutDatacenter.length === 0

/** The `Owns` column can prove a failure, although it does not show every keyspace. */
const findCertainDerivation = ({ derived, savedState }: Scenario): Scenario['derived'] =>
  savedState!.isPartial || derived?.mayBeSystem || derived?.isLowerBound ? undefined : derived

const isUnanswered = ({ observed }: Node): boolean => findUnansweredView(observed) !== undefined

function describeNextStep(cluster: Cluster, down: readonly Node[], advice: DownNodeAdvice | undefined): string {
  if (down.every(({ observed }) => isUnreachableJoiner(observed!)))
    return 'Restart no other node; start the joining node again, or abort its join'
  if (down[0]!.observed!.isReplacement) return 'Restart no other node until the replacement has finished'
  const heir = down.length === 1 && findHeir(cluster, down[0]!)
  if (heir) return `Keep it stopped, and restart no other node until ${heir.name} has replaced it`
  const leftovers = compareMemberCounts(cluster).flatMap(count => count.leftovers)
  if (down.every(({ declared }) => leftovers.includes(declared!)))
    return 'Restart no other node while the leftover members are in the ring'
  return advice
    ? `${advice.start}. Restart no other node in the meantime`
    : 'Restart no other node until every node answers again'
}

function listRequests({ cluster, logins }: Scenario): readonly ExpectedRequest[] {
  const { requests, leftOut } = listExpectedRequests(cluster)
  return [...requests, ...leftOut, ...(logins && !logins.isAssumed ? listLoginRequests(cluster, logins) : [])]
}

/** Returns text such as "logins and LOCAL_QUORUM requests to keyspace `shop`". */
function describeRequests(impacts: readonly DownNodeImpact[]): string {
  const sent = impacts.map(({ request }) => request).filter(({ keyspace }) => keyspace !== authKeyspaceName)
  const operations = unique(sent.map(({ operation }) => operation))
  // Pending replicas and views affect only writes, and TRUNCATE has no level.
  const noun = operations.includes('read')
    ? 'requests'
    : formatList(operations.map(name => requestOperationNouns[name]))
  const levels = unique(sent.flatMap(({ operation, level }) => (operation === 'truncate' ? [] : level)))
  const keyspaces = unique(sent.map(({ keyspace }) => code(keyspace)))
  const isNamed = sent.every(({ keyspace }) => keyspace !== assumedKeyspaceName)
  const requests = msg`${levels.length > 0 && msg`${levels} `}${noun}${isNamed && msg` to [keyspace|keyspaces] ${keyspaces}`}`
  return [...(sent.length < impacts.length ? ['logins'] : []), ...(sent.length > 0 ? [requests] : [])].join(' and ')
}

/** At its own address, the option may be left from an earlier replacement, so the node may only need a start. */
const findHeir = ({ nodes }: Cluster, dead: Node): Node | undefined =>
  nodes.find(node => !node.observed?.isMember && hasAddress(dead, findReplacement(node)?.target))
