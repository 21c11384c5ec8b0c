/** What the panel says about tried values: what differs from the files, what can be saved, and the plan for an RF. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import type { PlanLink } from '../../format/plan-link.ts'
import { pluralize } from '../../format/text-format.ts'
import { isForDevelopment } from '../../model/assembly/assumed-production.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { isSketch, listUserKeyspaceNames, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { completeCluster } from '../../model/cluster/complete-cluster.ts'
import { listPossibleKeyspaces } from '../../model/keyspace/competing-definitions.ts'
import { countMapReplicas, listMapDatacenters } from '../../model/keyspace/map-replicas.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { parseReplicationOption } from '../../project-config/replication-text.ts'
import { linkReplicationPlan } from '../../remedies/replication-plan.ts'
import { formatReplication } from '../../simulation/scenario/replication-option.ts'
import { assumedKeyspaceName, type Scenario } from '../../simulation/scenario/scenario.ts'
import { listTrialMarks } from './trial-marks.ts'
import type { TriedKeyspace, TriedValues } from './tried-values.ts'
import type { TrialControl, TriedRemedy, WhatIfQuestion } from './what-if-question.ts'

export interface TrialAnswer {
  readonly changes: readonly string[]
  /** Each value that differs from the files, whether the user or a remedy has set it. */
  readonly marks: readonly TrialControl[]
  /** What *This is my cluster* would write, which is never what a remedy proposes. Empty if nothing can be saved. */
  readonly saves: readonly ('nodes' | 'replication')[]
  /** No file names the keyspace whose replication would be saved. */
  readonly needsKeyspaceName: boolean
  /** The datacenters that would be saved, and that no file names. The user must do that first. */
  readonly unnamedDatacenters: readonly string[]
  /** The keyspace whose level was tried last. */
  readonly workload?: string | undefined
}

/** Lists the tried replications that no script shows. `simulated` is the cluster of the trial's scenario. */
export function listStatableKeyspaces(
  original: Cluster,
  simulated: Cluster,
  { replication, values, trial }: WhatIfQuestion,
): readonly TriedKeyspace[] {
  const find = (name: string): Keyspace | undefined => original.keyspaces.find(other => other.name === name)
  const isShown = (keyspace: Keyspace | undefined): boolean =>
    !!keyspace && !keyspace.stated && !!countMapReplicas(keyspace) && !isForDevelopment(original)
  const names = replication === undefined ? [] : listUserKeyspaceNames(simulated)
  return [
    ...names.filter(name => !isShown(find(name))).map(name => ({ name, replication })),
    ...(values?.keyspaces ?? []).filter(
      tried => tried.replication !== undefined && find(tried.name)?.stated && !isTakenOver(tried.name, trial),
    ),
  ]
}

/** A replication that replaces a remedy's as a whole, as after a change of strategy, still has the remedy's numbers. */
function isTakenOver(name: string, trial: TriedRemedy | undefined): boolean {
  if (!trial) return false
  const isWhole = ({ value, keyspace, datacenter }: TrialControl) => value === 'rf' && keyspace === name && !datacenter
  return (trial.changed ?? []).some(isWhole) || isTakenOver(name, trial.on?.trial)
}

/** `remedies` has the titles of the tried remedies. */
export function describeTrial(
  original: Cluster,
  scenario: Scenario,
  question: WhatIfQuestion,
  remedies: readonly string[],
): TrialAnswer | undefined {
  const simulated = scenario.cluster
  const { replication, values: { sites: datacenters, keyspaces } = { sites: [], keyspaces: [] } } = question

  const describeRf = (name: string | undefined): string | undefined => {
    const keyspace = simulated.keyspaces.find(other => other.name === name)
    const ring = keyspace && getRingReplication(keyspace)
    return ring && formatReplication(ring)
  }
  const describe = ({ name, replication: own, read, write }: TriedKeyspace): string =>
    [own && describeRf(name), ...(read === write ? [read] : [read && `${read} reads`, write && `${write} writes`])]
      .filter(Boolean)
      .join(', ')

  // Each change is a phrase, such as "east with 6 nodes in 3 racks" or "shop at QUORUM reads, ONE writes".
  const changes = [
    ...datacenters.map(
      ({ name, nodes, racks }) =>
        `${name} with ${pluralize(nodes, 'node')}${racks ? ` in ${pluralize(racks, 'rack')}` : ''}`,
    ),
    ...(replication === undefined ? [] : [describeRf(listUserKeyspaceNames(simulated)[0]) ?? replication]),
    ...[...groupBy(keyspaces, describe)].map(([text, group]) =>
      group[0]!.name === assumedKeyspaceName ? text : msg`${group.map(({ name }) => name)} at ${text}`,
    ),
    ...remedies,
  ]
  if (changes.length === 0) return undefined

  const marks = listTrialMarks(original, scenario)
  if (isSketch(original)) return { changes, marks, saves: [], needsKeyspaceName: false, unnamedDatacenters: [] }

  const statable = listStatableKeyspaces(original, simulated, question)
  return {
    changes,
    marks,
    saves: [
      ...(datacenters.length > 0 ? (['nodes'] as const) : []),
      ...(statable.length > 0 ? (['replication'] as const) : []),
    ],
    needsKeyspaceName: statable.some(({ name }) => name === assumedKeyspaceName),
    unnamedDatacenters: listUnnamedDatacenters(original, { sites: datacenters, keyspaces: statable }),
    workload: keyspaces.findLast(({ read, write }) => read ?? write)?.name,
  }
}

function listUnnamedDatacenters(original: Cluster, { sites, keyspaces }: TriedValues): readonly string[] {
  const cluster = getRunningCluster(original)
  const named = [
    ...cluster.datacenters.map(({ name }): string => name),
    ...cluster.keyspaces.flatMap(listPossibleKeyspaces).flatMap(listMapDatacenters),
  ].filter(name => name !== unnamedDatacenter)

  const replicated = keyspaces.flatMap(({ replication = '' }) => {
    const parsed = parseReplicationOption(replication)
    return parsed.ok && parsed.value.kind === 'networkTopology' ? [...parsed.value.rfByDatacenter.keys()] : []
  })
  return unique([...replicated, ...sites.map(({ name }) => name)]).filter(name => !named.includes(name))
}

/** Finds the plan for the replication that was tried last. The plan checks its own conditions. */
export function findTrialPlan(original: Cluster, simulated: Cluster, { values }: WhatIfQuestion): PlanLink | undefined {
  const tried = values?.keyspaces.filter(({ replication }) => replication !== undefined) ?? []
  const names = tried.filter(({ replication }) => replication === tried.at(-1)!.replication).map(({ name }) => name)
  const [before, after] = [completeCluster(getRunningCluster(original)), simulated].map(({ keyspaces }) =>
    keyspaces.find(({ name }) => name === names.at(-1)),
  )
  const link = before && after && linkReplicationPlan(names.join(), before, after)
  return link && (original.isOnlyCluster ? link : { ...link, cluster: original.name })
}
