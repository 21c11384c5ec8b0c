/** A remedy as the panel offers it: its words, its plan, and the controls that it sets. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { formatPlanCommand, formatPlanOffer, type PlanLink, toPlanAnswers } from '../../format/plan-link.ts'
import { type AddedNode, listNewRacks } from '../../model/cluster/added-nodes.ts'
import { type Cluster, isSketch, type Keyspace, unnamedDatacenter } from '../../model/cluster/cluster.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import type { Remedy } from '../../remedies/describe-remedy.ts'
import { describeConditionsAndCost } from '../../remedies/finding-remedies.ts'
import { type Factors, findFactors } from '../../remedies/remedy-change.ts'
import { measureDatacenter } from '../map/cluster-map.ts'
import type { OfferedRemedy, WhatIfAnswer } from './what-if-answer.ts'
import type { RemedyControl } from './what-if-question.ts'

export interface Offer {
  readonly shown: OfferedRemedy
  /** The title as the terminal has it, with any weakened guarantee. */
  readonly fullTitle: string
  /** A service has one for each of its keyspaces, in the order in which they apply. */
  readonly remedies: readonly Remedy[]
}

/** `keyspaces` is set for the remedies that together repair a service. */
export function createOffer(remedies: readonly Remedy[], keyspaces?: readonly string[]): Offer {
  const { target, plan } = remedies[0]!
  const collect = (select: (remedy: Remedy) => string | readonly string[]) => unique(remedies.flatMap(select))
  const scope = keyspaces && msg`This changes the requests to ${keyspaces}.`
  const losses = collect(({ loss }) => loss ?? [])

  const shown = {
    id: remedies.map(identifyRemedy).join(),
    keyspace: target.keyspace.name,
    title: collect(({ briefTitle }) => briefTitle).join('. '),
    cost: joinSentences(scope, ...losses, ...collect(describeConditionsAndCost)),
    sets: remedies.flatMap(listRemedyControls),
    ...omitUndefined({
      keyspaces,
      condition: joinSentences(...losses, ...collect(({ conditions }) => conditions)) || undefined,
      effort: joinSentences(scope, ...collect(({ expenses }) => expenses), ...collect(describeDelay)) || undefined,
      plan: toPanelPlan(target.keyspace.cluster!, plan),
    }),
  }
  return { shown, fullTitle: collect(({ title }) => title).join('. '), remedies }
}

/** A cluster that has never run has no data to protect, and needs no plan. */
export const reduceToEdit = ({ remedies, shown }: Offer): Offer =>
  createOffer(
    remedies.map(remedy => ({ ...remedy, conditions: [], plan: undefined, plans: undefined })),
    shown.keyspaces,
  )

/** Says what must happen before a plan can be opened. */
const describeDelay = ({ plans }: Remedy): string | readonly string[] =>
  plans?.delays.length ? `${formatPlanOffer(plans)}.` : []

/** No command can read the files of a sketch. */
export function toPanelPlan(cluster: Cluster, link: PlanLink | undefined): WhatIfAnswer['trialPlan'] {
  return link && !isSketch(cluster)
    ? { command: formatPlanCommand(link), link, answers: toPlanAnswers(link) }
    : undefined
}

/** Keyspaces that only lack their roles have the same remedy. */
function identifyRemedy({ target, change }: Remedy): string {
  const { authRead: _, authReplication: __, ...own } = change
  return JSON.stringify([Object.keys(own).length > 0 && target.keyspace.name, change])
}

function listRemedyControls({ target: { keyspace }, change }: Remedy): readonly RemedyControl[] {
  const cluster = keyspace.cluster!
  const roles = cluster.keyspaces.find(({ name }) => name === authKeyspaceName)
  const controls = [
    ...listSizeChanges(cluster, change.addNodes),
    ...listRfChanges(keyspace, change.replication),
    ...(roles ? listRfChanges(roles, change.authReplication) : []),
  ]
  return [
    ...controls.map(({ to: _, ...control }) => control),
    ...(['read', 'write'] as const).flatMap(value => (change[value] ? { value, keyspace: keyspace.name } : [])),
  ]
}

export interface NumberChange extends RemedyControl {
  readonly datacenter: string
  readonly to: number
}

export function listRfChanges(keyspace: Keyspace, replication: Factors = {}): readonly NumberChange[] {
  const factors = findFactors(keyspace)
  return Object.entries(replication)
    .map(
      ([name, to]): NumberChange => ({
        value: 'rf',
        keyspace: keyspace.name,
        datacenter: name === unnamedDatacenter ? '' : name,
        from: factors && (factors.get(name) ?? 0),
        to,
      }),
    )
    .filter(({ from, to }) => from !== to)
}

export function listSizeChanges(cluster: Cluster, addNodes: readonly AddedNode[] = []): readonly NumberChange[] {
  return [...groupBy(addNodes, ({ datacenter }) => datacenter)].flatMap(([datacenter, added]) => {
    const { nodes = 0, racks = 0 } = measureDatacenter(cluster, datacenter) ?? {}
    const changes: readonly NumberChange[] = [
      { value: 'nodes', datacenter, from: nodes, to: nodes + added.length },
      { value: 'racks', datacenter, from: racks, to: racks + listNewRacks(cluster, added).length },
    ]
    return changes.filter(({ from, to }) => from !== to)
  })
}
