import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { isStated } from '../../model/client/client.ts'
import { canFailOver, listFailoverDatacenters, listLocalDatacenters } from '../../model/client/client-routing.ts'
import { driverOptions } from '../../model/client-config/driver-settings.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import {
  type ClientViolation,
  checkProfiles,
  hasReplicasIn,
  locateSetting,
  type ProfileSubject,
} from '../shared/client-checks.ts'
import { adviseOnFurtherDatacenter } from '../shared/replica-advice.ts'
import { formatDatacenters } from '../shared/workload-findings.ts'

export default defineRule({
  id: 'client/failover-without-effect',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'datacenter failover that will not work',
  description: joinSentences(
    'Reports a client whose failover to another datacenter will not work.',
    'For example, a driver option is missing, or the other datacenter has no replicas.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      "Without a working failover, requests fail when the client's local datacenter is down.",
      'The driver fails over only if `max-nodes-per-remote-dc` is above 0.',
      'At LOCAL_ONE and LOCAL_QUORUM, it also needs `allow-for-local-consistency-levels`.',
    ),
    joinSentences(
      'The driver ignores both failover options in an execution profile,',
      'unless that profile also changes a setting under `basic.load-balancing-policy`.',
    ),
  ),
  remedy: joinParagraphs(
    "Edit the driver's configuration, depending on whether stale reads after a failover are acceptable:",
    bulletList(
      'Acceptable: set `max-nodes-per-remote-dc` above 0, and enable `allow-for-local-consistency-levels`.',
      'Not acceptable: remove both options.',
    ),
    'You can also fail over outside the driver. Send your traffic to application instances in the other datacenter.',
  ),
  sources: [
    'Java driver: BasicLoadBalancingPolicy.maybeAddDcFailover',
    'Java driver: Reflection.buildFromConfigProfiles',
  ],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- app/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.1.11:9042", "10.20.1.12:9042"]
  basic.session-keyspace = shop
  basic.load-balancing-policy.local-datacenter = dc1
  basic.request.consistency = LOCAL_QUORUM
  advanced.load-balancing-policy.dc-failover {
    max-nodes-per-remote-dc = 2
#                             ^ warning[client/failover-without-effect]: LOCAL_QUORUM
  }
}
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- app/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.1.11:9042", "10.20.1.12:9042"]
  basic.session-keyspace = shop
  basic.load-balancing-policy.local-datacenter = dc1
  basic.request.consistency = LOCAL_QUORUM
  advanced.load-balancing-policy.dc-failover {
    allow-for-local-consistency-levels = true
#                                        ^^^^ warning[client/failover-without-effect]: max-nodes-per-remote-dc
  }
}
`,
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- app/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.1.11:9042", "10.20.1.12:9042"]
  basic.session-keyspace = shop
  basic.load-balancing-policy.local-datacenter = dc1
  advanced.load-balancing-policy.dc-failover {
    max-nodes-per-remote-dc = 2
#                             ^ info[client/failover-without-effect]: LOCAL_ONE
  }
}
`,
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- app/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.1.11:9042", "10.20.1.12:9042"]
  basic.session-keyspace = shop
  basic.load-balancing-policy.local-datacenter = dc1
  basic.request.consistency = LOCAL_QUORUM
  advanced.load-balancing-policy.dc-failover {
    max-nodes-per-remote-dc = 2
#                             ^ warning[client/failover-without-effect]: no replicas
    allow-for-local-consistency-levels = true
  }
}
`,
  ],
  valid: {
    replace: 'max-nodes-per-remote-dc = 2',
    with: 'max-nodes-per-remote-dc = 2\n    allow-for-local-consistency-levels = true',
  },
  check: cluster => checkProfiles(cluster, checkFailover),
})

function* checkFailover(subject: ProfileSubject): Generator<ClientViolation> {
  const { cluster, client, profile, name } = subject
  const {
    policy,
    maxNodesPerRemoteDc: maxNodes,
    allowsLocalLevels,
    preferredRemoteDcs,
    consistency,
  } = profile.loadBalancing
  const [local, second] = listLocalDatacenters(cluster, client, profile)
  // The messages name the options of driver 4.
  const isOtherDriver = client.driver?.choosesLiveNodes ?? client.driver?.failsOverAtLocalLevels
  if (policy === 'custom' || isOtherDriver || local === undefined || second !== undefined) return
  if (maxNodes.kind !== 'known' || allowsLocalLevels.kind !== 'known' || consistency.kind !== 'known') return

  const outage = `Requests will fail while datacenter ${local} is down.`
  const basis = [maxNodes, allowsLocalLevels, consistency]
  const misplaced = [...client.options].find(
    ([option]) => /\bmax-?nodes-?per-?remote-?dc$/.test(option) && !option.endsWith(driverOptions.maxRemoteNodes),
  )

  // At most one cause is reported, in this order: the option is at a path that the driver does not read, it allows no
  // remote nodes although other failover options are set, the targets are unusable, or the client's level is local.
  if (misplaced && !maxNodes.span)
    yield {
      span: misplaced[1],
      effect: 'breaks-later',
      basis: [maxNodes],
      headline: text`${name} will never fail over, because the driver does not read max-nodes-per-remote-dc here`,
      detail: outage,
      help: "Move the failover options to `advanced.load-balancing-policy.dc-failover` in the driver's configuration file",
    }
  else if (maxNodes.value <= 0) {
    const span =
      (allowsLocalLevels.value && allowsLocalLevels.span) || preferredRemoteDcs.find(({ value }) => value)?.span
    if (span)
      yield {
        span,
        effect: 'breaks-later',
        basis: [maxNodes, allowsLocalLevels],
        headline: text`${name} will never fail over, because max-nodes-per-remote-dc is ${maxNodes.value}`,
        detail: outage,
        help: 'Set `max-nodes-per-remote-dc` to 2 or more',
      }
  } else if (canFailOver(profile)) yield* checkTargets(subject, local)
  else if (maxNodes.span && !client.profiles.some(other => canFailOver(other)))
    yield {
      span: maxNodes.span,
      effect: consistency.span ? 'breaks-later' : 'informs',
      basis,
      headline: text`${name} has failover enabled, but will not fail over at ${consistency.value}${consistency.span ? '' : ' (the default)'}`,
      detail: outage,
      help: 'If stale reads after a failover are acceptable, set `allow-for-local-consistency-levels = true`',
    }
}

/** Checks that the datacenters that the driver may choose exist and have replicas. */
function* checkTargets(
  { cluster, client, profile, target, name }: ProfileSubject,
  local: string,
): Generator<ClientViolation> {
  const { maxNodesPerRemoteDc, preferredRemoteDcs } = profile.loadBalancing
  const remote = listFailoverDatacenters(cluster, client, profile)
  if (!isClusterComplete(cluster)) return

  const span = locateSetting(client, maxNodesPerRemoteDc)
  if (remote.length === 0) {
    yield {
      span,
      effect: 'informs',
      headline: text`${name} cannot fail over, because ${local} is the only datacenter`,
      help: 'Remove the failover options, unless you plan to add a datacenter',
    }
    return
  }

  // An unknown name in `preferred-remote-dcs` is only an info, because the driver goes on to the next one.
  for (const { value, span: nameSpan = span } of preferredRemoteDcs)
    if (value !== '' && value !== local && !remote.includes(value))
      yield {
        span: nameSpan,
        effect: 'informs',
        headline: text`${name} prefers datacenter ${value} for failover, but that datacenter has no nodes`,
        detail: 'The driver will skip it.',
        help: 'Correct or remove the name in `preferred-remote-dcs`',
      }

  const level = knownValue(profile.consistency)
  if (!target || level === undefined) return
  // The driver goes to the first preferred datacenter that exists. Without one, it may pick any remote datacenter.
  const preferred = preferredRemoteDcs.find(({ value }) => remote.includes(value))?.value
  const isEmpty = (datacenter: string) => !hasReplicasIn(target.replication, datacenter)
  const empty = (preferred === undefined ? remote : [preferred]).filter(isEmpty)
  const usable = remote.find(datacenter => !isEmpty(datacenter))
  // At other levels, any coordinator can reach the replicas.
  if (empty.length === 0 || (usable !== undefined && !isLocalLevel(level))) return

  yield {
    span,
    effect: usable === undefined || isStated(profile.consistency) ? 'breaks-later' : 'informs',
    basis: [maxNodesPerRemoteDc, client.keyspace],
    headline: text`${name} may fail over to ${formatDatacenters(empty)}, where keyspace ${target.keyspace.name} has no replicas`,
    detail: `Its requests ${usable === undefined ? 'will' : 'may'} fail while datacenter ${local} is down.`,
    help:
      usable === undefined
        ? adviseOnFurtherDatacenter(target.keyspace)
        : `Put ${usable} first in \`preferred-remote-dcs\``,
  }
}
