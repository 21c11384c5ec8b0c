/**
 * Checks that an assertion does not pass only because of a client setting that production may replace, such as the
 * default in `${DC:east}`. The requests are evaluated again with every other value of the setting.
 */

import { isLocalLevel, listAllowedLevels } from '../analysis/requests/consistency-level.ts'
import { groupBy } from '../collections/group-by.ts'
import { joinSentences } from '../format/message-template.ts'
import { type AssumedClientSetting, listWorkloadAssumptions } from '../model/client/assumed-settings.ts'
import type { Workload } from '../model/client/workload.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import type { LocalityAssertion, SurvivalAssertion } from '../project-config/assertion.ts'
import { changeRequest } from '../simulation/requests/select-requests.ts'
import type { KeyspaceRequest } from '../simulation/requests/workload-requests.ts'
import { type AssertionResult, createUndecidedResult, passedAssertionResult } from './assertion-result.ts'

type RequestAssertion = SurvivalAssertion | LocalityAssertion

/** Returns the final result of an assertion that passes with the assumed values. */
export function evaluateAssumedSettings(
  cluster: Cluster,
  asserted: readonly KeyspaceRequest[],
  assertion: RequestAssertion,
  passes: (request: KeyspaceRequest) => boolean,
): AssertionResult {
  for (const [workload, group] of groupBy(asserted, request => request.workload)) {
    const assumptions = new Map(listWorkloadAssumptions(workload).map(assumed => [assumed.noun, assumed]))
    let requests: readonly KeyspaceRequest[] = group
    for (const { noun, text } of assumptions.values()) {
      const variants = requests.flatMap(request => listVariants(request, noun, { cluster, workload, assertion }))
      if (!variants.every(passes)) {
        const advice = `Set ${workloadKeys[noun]} for this keyspace under \`workloads\` in foretell.yaml`
        return createUndecidedResult(joinSentences('its result depends on an assumed value.', text, advice))
      }
      requests = [...requests, ...variants]
    }
  }
  return passedAssertionResult
}

const workloadKeys: { readonly [N in AssumedClientSetting['noun']]: string } = {
  keyspace: '`keyspace`',
  'local datacenter': '`clients`',
  'consistency level': '`read` and `write`',
  'serial consistency level': '`read`, `write` and `serial`',
  'max-nodes-per-remote-dc': '`failover`',
  'allow-for-local-consistency-levels': '`failover`',
}

/** Lists the requests that the client would send with other values of a setting, unless the assertion names one. */
function listVariants(
  request: KeyspaceRequest,
  noun: AssumedClientSetting['noun'],
  { cluster, workload, assertion }: { cluster: Cluster; workload: Workload; assertion: RequestAssertion },
): readonly KeyspaceRequest[] {
  const { operation, client, failover } = request
  const driver = workload.config?.failoverFrom?.profile

  switch (noun) {
    case 'keyspace':
      return []
    case 'local datacenter': {
      if (assertion.clientDatacenters.length > 0) return []

      // Each other datacenter becomes the local one in turn. For a client in east that fails over to west, a driver
      // whose local datacenter is west would fail over to east.
      const driverTargets = failover.length > 0 ? [client, ...failover] : []
      const targets = driver ? driverTargets : workload.failover
      return cluster.datacenters
        .filter(({ name }) => name !== client)
        .map(({ name }) => ({
          ...request,
          client: name,
          failover: targets.filter(target => target !== name),
        }))
    }
    case 'consistency level':
    case 'serial consistency level':
      if (assertion.level || !workload.config?.levelsFrom) return []
      // The serial level matters only to lightweight transactions, and the ordinary level only to other requests.
      if ((operation === 'lwt') !== (noun === 'serial consistency level')) return []
      return listAllowedLevels(operation).map(level => changeRequest(request, { ...request, level }))
    case 'max-nodes-per-remote-dc':
      // With another value of this option or the next, the driver might not fail over at all.
      return driver ? [{ ...request, failover: [] }] : []
    case 'allow-for-local-consistency-levels':
      return driver && isLocalLevel(request.level) ? [{ ...request, failover: [] }] : []
  }
}
