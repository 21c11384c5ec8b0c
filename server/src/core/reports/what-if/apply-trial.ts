/**
 * Builds the cluster of a trial: the files, then the values that the user has set, then each tried remedy. A remedy
 * leaves alone the controls that the user has changed after trying it.
 */

import { LruCache } from '../../cache/lru-cache.ts'
import { memoize } from '../../cache/memoize.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { ok, type Result } from '../../control-flow/result.ts'
import type { Task } from '../../control-flow/task.ts'
import { capitalize } from '../../format/text-format.ts'
import { getWorkloads, type Workload } from '../../model/client/workload.ts'
import { hasDatacenter } from '../../model/cluster/added-nodes.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import { parseReplicationOption } from '../../project-config/replication-text.ts'
import type { Remedy } from '../../remedies/describe-remedy.ts'
import type { Factors, RemedyChange } from '../../remedies/remedy-change.ts'
import { applyChange, findDeclaration, findFactors } from '../../remedies/remedy-change.ts'
import { describeAction } from '../../remedies/remedy-steps.ts'
import { buildScenario } from '../../simulation/scenario/scenario.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { listRfChanges, listSizeChanges, type NumberChange, type Offer } from './offered-remedies.ts'
import { findOffer } from './remedy-answers.ts'
import { isSameControl } from './trial-controls.ts'
import type { TriedCluster, TriedDatacenter, TriedValues } from './tried-values.ts'
import { getTriedCluster, replaceCluster, tryValues } from './tried-values.ts'
import type { OfferedRemedy } from './what-if-answer.ts'
import type { ChangedControl, TrialControl, TriedRemedy, WhatIfQuestion } from './what-if-question.ts'

type Trial = Pick<WhatIfQuestion, 'cluster' | 'replication' | 'values' | 'trial'>

export interface AppliedTrial extends TriedCluster {
  /** The tried remedies, oldest first. Empty if the last one is no longer offered. */
  readonly steps: readonly TrialStep[]
}

export interface TrialStep {
  readonly offer: Offer
  /** The controls that the user has changed since, oldest first. */
  readonly changed: readonly ChangedControl[]
}

/** Each click asks again about the same trial, and each change of a control about the same remedies. */
const getRecent = memoize((_: Snapshot) => ({
  trials: new LruCache<string, Result<AppliedTrial>>(4),
  steps: new LruCache<string, readonly TrialStep[]>(4),
}))

export function* applyTrial(snapshot: Snapshot, question: Trial): Task<Result<AppliedTrial>> {
  const { cluster, replication, values, trial } = question
  if (!trial) return applySteps(snapshot, question, [])

  const { trials } = getRecent(snapshot)
  const key = JSON.stringify([cluster, replication, values, trial])
  const known = trials.get(key)
  if (known) return known

  // Without `on`, the question does not say whether the values came before the remedy.
  let steps = yield* findSteps(snapshot, cluster, trial)
  if (steps.length === 0 && !trial.on && values)
    steps = yield* findSteps(snapshot, cluster, { ...trial, on: { values } })

  const current = steps.map(({ offer, changed }) => ({
    offer,
    changed: [...changed, ...(trial.changed ?? []), ...listReplacedFactors(offer, replication)],
  }))
  return trials.set(key, applySteps(snapshot, question, current))
}

/** Finds a remedy where it was offered, and returns it after the earlier ones as they were then. */
function* findSteps(snapshot: Snapshot, cluster: string, trial: TriedRemedy): Task<readonly TrialStep[]> {
  const { steps } = getRecent(snapshot)
  const key = JSON.stringify([cluster, { ...trial, changed: undefined }])
  const known = steps.get(key)
  if (known) return known

  const base = yield* applyTrial(snapshot, { cluster, ...trial.on })
  if (!base.ok) return []
  const offer = yield* findOffer(base.value, trial)
  return steps.set(key, offer ? [...base.value.steps, { offer, changed: [] }] : [])
}

/** A replication for all keyspaces is applied last, so it overrides each RF that it does not repeat. */
function listReplacedFactors({ remedies }: Offer, replication: string | undefined): readonly TrialControl[] {
  const parsed = replication === undefined ? undefined : parseReplicationOption(replication)
  if (!parsed?.ok) return []

  const factors = parsed.value.kind === 'networkTopology' ? parsed.value.rfByDatacenter : undefined
  return remedies
    .flatMap(({ target, change }) => listRfChanges(target.keyspace, change.replication))
    .filter(({ datacenter, to }) => factors?.get(datacenter)?.total !== to)
    .map(({ value, keyspace, datacenter }) => ({ value, keyspace, datacenter }))
}

function applySteps(snapshot: Snapshot, { cluster, values }: Trial, steps: readonly TrialStep[]): Result<AppliedTrial> {
  const base = tryValues(snapshot, cluster, steps.reduce(keepSizes, values))
  if (!base.ok || steps.length === 0) return base.ok ? ok({ ...base.value, steps }) : base

  // Remedies are found on the scenario, with its assumed nodes. But an assumed keyspace must not become a fact.
  const given = getTriedCluster(base.value)
  const scenario = buildScenario(given)
  let current: Cluster = scenario.substitute ? given : scenario.cluster
  for (const { offer, changed } of steps) {
    for (const remedy of offer.remedies) current = applyRemedy(current, remedy, changed)
    for (const control of changed) current = applyAddedFactor(current, control)
  }
  return ok({ ...replaceCluster(base.value.snapshot, current), steps })
}

const isAmong = (control: TrialControl, changed: readonly TrialControl[]): boolean =>
  changed.some(other => isSameControl(control, other))

const isResized = (datacenter: string, changed: readonly TrialControl[]): boolean =>
  isAmong({ value: 'nodes', datacenter }, changed) || isAmong({ value: 'racks', datacenter }, changed)

/** A datacenter that the user has resized is stated anew. The remedy's racks then outlive a change of the nodes. */
function keepSizes(values: TriedValues | undefined, { offer, changed }: TrialStep): TriedValues | undefined {
  const kept = offer.remedies
    .flatMap(({ target, change }) => listSizeChanges(target.keyspace.cluster!, change.addNodes))
    .filter(size => isResized(size.datacenter, changed) && !isAmong(size, changed))
  if (!values || kept.length === 0) return values

  const resize = (datacenter: TriedDatacenter): TriedDatacenter => {
    const find = (value: string) => kept.find(size => size.value === value && size.datacenter === datacenter.name)?.to
    const nodes = Math.max(find('nodes') ?? datacenter.nodes, find('racks') ? 0 : (datacenter.racks ?? 0))
    return { ...datacenter, nodes, racks: datacenter.racks && Math.min(find('racks') ?? datacenter.racks, nodes) }
  }
  return { ...values, sites: values.sites.map(resize) }
}

const findKeyspace = ({ keyspaces }: Cluster, name: string | undefined): Keyspace | undefined =>
  keyspaces.find(other => other.name === name)

/** Applies a remedy to a cluster that may differ from the one for which it was found. */
function applyRemedy(cluster: Cluster, remedy: Remedy, changed: readonly TrialControl[]): Cluster {
  const keyspace = findKeyspace(cluster, remedy.target.keyspace.name)
  if (!keyspace) return cluster

  // Stating other nodes rewrites foretell.yaml, so a workload is recognized by its place in the list.
  const getPlace = (workload: Workload): number =>
    workload.keyspace.cluster!.config.workloads.indexOf(findDeclaration(workload)!)
  const places = remedy.target.workloads.map(getPlace)
  const workloads = getWorkloads(keyspace).filter(workload => places.includes(getPlace(workload)))

  return applyChange({ keyspace, workloads }, findRest(remedy, changed, cluster)).cluster!
}

/** Returns the part of a remedy that the user has not overridden, as a change of `cluster`. */
function findRest({ target, change }: Remedy, changed: readonly TrialControl[], cluster: Cluster): RemedyChange {
  const { replication, authReplication, read, write, addNodes, ...others } = change
  const keyspace = target.keyspace.name
  const keepFactors = (name: string, factors: Factors | undefined): Factors | undefined => {
    const [before, now] = [findKeyspace(target.keyspace.cluster!, name), findKeyspace(cluster, name)]
    if (!before || !now) return factors

    const all = listRfChanges(before, factors)
    const kept = all.filter(control => !isAmong(control, changed))
    // A new strategy is taken whole or not at all.
    if (!findFactors(before)) return kept.length === all.length ? factors : undefined
    return kept.length > 0 ? setFactors(now, kept) : undefined
  }

  const added = addNodes?.filter(({ datacenter }) => !isResized(datacenter, changed))
  return {
    ...others,
    ...omitUndefined({
      replication: keepFactors(keyspace, replication),
      authReplication: keepFactors(authKeyspaceName, authReplication),
      read: isAmong({ value: 'read', keyspace }, changed) ? undefined : read,
      write: isAmong({ value: 'write', keyspace }, changed) ? undefined : write,
      addNodes: added?.length ? added : undefined,
    }),
  }
}

function setFactors(keyspace: Keyspace, changes: readonly Pick<NumberChange, 'datacenter' | 'to'>[]): Factors {
  const factors = new Map(findFactors(keyspace))
  const all = keyspace.cluster!.datacenters.map(({ name }) => name)
  for (const { datacenter, to } of changes)
    for (const name of datacenter === '' ? all : [datacenter]) factors.set(name, to)
  return Object.fromEntries(factors)
}

function applyAddedFactor(cluster: Cluster, { keyspace: name, datacenter = '', to }: ChangedControl): Cluster {
  const keyspace = findKeyspace(cluster, name)
  if (to === undefined || !keyspace || !hasDatacenter(cluster, datacenter)) return cluster
  return applyChange({ keyspace, workloads: [] }, { replication: setFactors(keyspace, [{ datacenter, to }]) }).cluster!
}

/** Describes what is still tried of a remedy. Its plan and its costs are for the whole, but its conditions stay. */
export function describeStep({ offer: { shown, remedies }, changed }: TrialStep): OfferedRemedy | undefined {
  const sets = shown.sets!.filter(control => !isAmong(control, changed))
  const isWhole = sets.length === shown.sets!.length
  if (isWhole) return shown

  const titles = remedies.flatMap(remedy => {
    const { disks: _, ...rest } = findRest(remedy, changed, remedy.target.keyspace.cluster!)
    return capitalize(describeAction(remedy.target, rest, { style: 'brief' })) || []
  })
  const { plan: _, effort: __, ...others } = shown
  return titles.length > 0 ? { ...others, id: `${shown.id} in part`, title: titles.join('. '), sets } : undefined
}
