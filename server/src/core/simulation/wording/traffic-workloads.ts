/**
 * The lines of foretell.yaml that declare that traffic moves away from a lost datacenter. They name no level: a
 * workload with levels would replace the defaults of drivers, and take the keyspaces without a workload out of the
 * gate.
 */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { hasAssumedDatacenter } from '../../model/client/client-workloads.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { isAssumedToSwitch, type RequestResult } from '../verdict/assess-failure.ts'
import { listApplications } from '../verdict/moved-traffic.ts'
import type { GateInput } from '../verdict/outage-gate.ts'

export interface TrafficDeclaration {
  readonly cluster: string
  /** What to do, in sentences. The last one introduces `workloads`, if there are any. */
  readonly help: string
  /** New entries for foretell.yaml, each a YAML mapping on one line. */
  readonly workloads: readonly string[]
}

interface Route {
  readonly clients: readonly string[]
  readonly failover: readonly string[]
}

const formatName = (name: string): string => (/^[a-z][\w-]*$/i.test(name) ? name : JSON.stringify(name))
const formatNames = (names: readonly string[]): string => `[${names.map(formatName).join(', ')}]`

export function declareMovedTraffic({ subject, assessment }: GateInput): TrafficDeclaration | undefined {
  if (!assessment.trafficMovesTo) return undefined
  const { cluster } = subject.scenario
  const entries = [...groupBy(assessment.results, ({ keyspace }) => keyspace)]
    .filter(([, results]) => results.some(mustMove))
    .map(([keyspace, results]) => ({
      keyspace,
      route: findRoute(cluster, results),
      isDeclared: cluster.config.workloads.some(workload => workload.keyspace === keyspace),
    }))
  const workloads = entries.flatMap(({ keyspace, route, isDeclared }) =>
    route && !isDeclared
      ? `{ keyspace: ${formatName(keyspace)}, clients: ${formatNames(route.clients)}, failover: ${formatNames(route.failover)} }`
      : [],
  )
  const help = joinSentences(
    'If a load balancer or DNS moves the traffic, declare that in foretell.yaml.',
    ...entries.map(({ keyspace, route, isDeclared }) =>
      route
        ? isDeclared &&
          msg`Set \`failover: ${formatNames(route.failover)}\` in the workloads of keyspace ${keyspace} with \`clients\` in ${route.clients}.`
        : `Keyspace ${keyspace} needs a workload with \`clients\` and \`failover\` for each application.`,
    ),
    workloads.length > 0 && `Add these lines${cluster.isOnlyCluster ? '' : ` under \`clusters.${cluster.name}\``}:`,
  )
  return { cluster: cluster.name, help, workloads }
}

const mustMove = (result: RequestResult): boolean => result.trafficMovesTo !== undefined || isAssumedToSwitch(result)

/**
 * A workload applies to all applications of a keyspace in its `clients`, so it names only datacenters that all can
 * leave.
 */
function findRoute(cluster: Cluster, results: readonly RequestResult[]): Route | undefined {
  const real = results.some(({ trafficMovesTo }) => trafficMovesTo)
    ? results.filter(({ isDeclared }) => isDeclared)
    : results
  const byDatacenter = groupBy(real, ({ client }) => client)
  const applications = [...byDatacenter.values()].map(own =>
    unique(own.flatMap(result => listApplications(cluster, result).map(({ id }) => id)))
      .toSorted()
      .join(),
  )
  if (unique(applications).length === 1)
    return { clients: [...byDatacenter.keys()], failover: [...byDatacenter.keys()] }
  // `clients` would also move an application whose datacenter is undecided, and so hide it in the others.
  const isUndecided = ({ workload, isLocationAssumed }: RequestResult): boolean =>
    workload?.config?.levelsFrom !== undefined &&
    (isLocationAssumed || hasAssumedDatacenter(workload.config.levelsFrom))
  const moving = real.filter(mustMove)
  const failover = [...byDatacenter.keys()].filter(name =>
    moving.every(({ trafficMovesTo, outcome }) => (trafficMovesTo ?? [outcome.clientDatacenter]).includes(name)),
  )
  return failover.length === 0 || real.some(isUndecided)
    ? undefined
    : { clients: unique(moving.map(({ client }) => client)), failover }
}
