/**
 * The clock of a loss in a cluster: the settings of the nodes that are left and the tables concerned, as the analysis
 * takes them, and what each moment means for an operator.
 */

import { type LostThings, lostThings } from '../analysis/failure/lost-things.ts'
import {
  type Moment,
  type TimelineEvent,
  type TimelineSettings,
  timelineOf,
  usualHintWindow,
} from '../analysis/failure/timeline.ts'
import { type Loss, tunnelEnds } from '../analysis/network/reachability.ts'
import { defaultGcGraceSeconds } from '../catalog/cql-replication.ts'
import { say } from '../format/say.ts'
import { list } from '../format/words.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { disabledHintDatacenters } from '../model/node/hint-settings.ts'
import { jvmFacts } from '../model/node/jvm-facts.ts'
import type { Node } from '../model/node/node.ts'
import { booleanSetting, numberSetting } from '../model/node/setting.ts'
import { knownValue } from '../source/fact.ts'
import { type ClusterProjection, projectCluster } from './cluster-projection.ts'
import { hintForecast } from './time/hint-forecast.ts'

/** A moment as `foretell simulate` tells it: seconds, to a tenth. */
export interface TimelineEntry {
  readonly after: number
  readonly event: TimelineEvent | 'hints-full' | 'hints-delivered'
  readonly text: string
}

/** Settings that the clock of a loss goes by, and why no hints are kept where that is so. */
export interface LossClock extends TimelineSettings {
  readonly hintsEnabled: boolean
  readonly maxHintWindow: number
  readonly phiConvictThreshold: number
  /** Why hints of some writes, or of all, are not stored. */
  readonly whyNoHints: string | undefined
}

/** What happens while the loss lasts, in order; empty when nothing is lost. Up to `until`, in seconds. */
export function lossTimeline(
  cluster: Cluster,
  loss: Loss,
  keyspaces: readonly string[] | undefined,
  until: number | undefined,
): readonly TimelineEntry[] {
  if (loss.hosts.size === 0 && loss.tunnels.size === 0) return []
  const { shape, network } = projectCluster(cluster)
  const clock = clockOf(cluster, loss, keyspaces)
  const things = lostThings(shape, network, loss)
  const entries = timelineOf(clock, until).map(moment => ({
    after: moment.after,
    event: moment.event,
    text: sayMoment(moment, clock, things),
  }))
  return [...entries, ...momentsOfHints({ cluster, loss, clock }, until)]
    .map(entry => ({ ...entry, after: Math.round(entry.after * 10) / 10 }))
    .sort((a, b) => a.after - b.after)
}

interface ClockedLoss {
  readonly cluster: Cluster
  readonly loss: Loss
  readonly clock: LossClock
}

/** What only some coordinators do, and what declared writes foretell: when hints are full, and when delivered. */
function momentsOfHints({ cluster, loss, clock }: ClockedLoss, until: number | undefined): readonly TimelineEntry[] {
  if (!clock.hintsEnabled) return []
  const entries: TimelineEntry[] = []
  if (clock.whyNoHints !== undefined)
    entries.push({
      after: 0,
      event: 'hints-stop',
      text: `Some writes get no hints, because ${clock.whyNoHints}`,
    })
  const forecast = hintForecast(cluster, loss, until ?? clock.maxHintWindow)
  if (!forecast.ok || !forecast.value) return entries
  const { capReachedSeconds, rate, deliverySeconds } = forecast.value.backlog
  if (capReachedSeconds !== undefined)
    entries.push({
      after: capReachedSeconds,
      event: 'hints-full',
      text: 'Coordinators drop new hints (max_hints_size_per_host). From here on a repair is needed',
    })
  if (until !== undefined && rate !== undefined)
    entries.push({
      after: until + deliverySeconds,
      event: 'hints-delivered',
      text: 'All hints are delivered',
    })
  return entries
}

/** Of nodes that differ: all must have convicted, the first that stops storing hints decides. */
export function clockOf(cluster: Cluster, loss: Loss, keyspaces: readonly string[] | undefined): LossClock {
  const projection = projectCluster(cluster)
  const gone = new Set([...loss.hosts].flatMap(host => projection.shape.nodes[host]?.name ?? []))
  const left = cluster.nodes.filter(node => !gone.has(node.name))
  const nodes = left.length > 0 ? left : cluster.nodes
  const numbers = (name: string, otherwise: number) =>
    nodes.map(node => knownValue(numberSetting(node, name)) ?? otherwise)
  const hintLives = nodes.flatMap(node => {
    const value = Number(jvmFacts(node).properties.get('cassandra.maxHintTTL')?.value ?? Number.NaN)
    return Number.isFinite(value) && value >= 0 ? [value] : []
  })
  const refused = hintsRefused(nodes, datacentersCutOff(projection, loss))
  return {
    phiConvictThreshold: Math.max(...numbers('phi_convict_threshold', 8)),
    maxHintWindow: Math.min(...numbers('max_hint_window', usualHintWindow * 1000)) / 1000,
    hintsEnabled: refused?.isEverywhere !== true,
    whyNoHints: refused?.why,
    ...(hintLives.length > 0 ? { maxHintTimeToLive: Math.min(...hintLives) } : {}),
    tables: cluster.keyspaces
      .filter(({ name }) => !keyspaces || keyspaces.includes(name))
      .flatMap(({ name, tables }) =>
        tables.map(table => ({
          name: `${name}.${table.name.value}`,
          gcGraceSeconds: knownValue(table.gcGraceSeconds) ?? defaultGcGraceSeconds,
        })),
      ),
  }
}

/** Datacenters with nodes that others cannot write to; behind a gateway that may be any. */
function datacentersCutOff({ shape, network }: ClusterProjection, loss: Loss): ReadonlySet<string> {
  const hosts = [...loss.hosts, ...[...loss.tunnels].flatMap(key => tunnelEnds(network?.hosts.length ?? 1, key))]
  return new Set(hosts.flatMap(host => shape.nodes[host]?.datacenter ?? shape.datacenters))
}

interface RefusedHints {
  readonly why: string
  /** No coordinator keeps a hint for any of what is lost. */
  readonly isEverywhere: boolean
}

/** Undefined when all coordinators keep hints for these datacenters. */
function hintsRefused(coordinators: readonly Node[], datacenters: ReadonlySet<string>): RefusedHints | undefined {
  const off = coordinators.filter(node => knownValue(booleanSetting(node, 'hinted_handoff_enabled')) === false)
  const isEverywhere = off.length === coordinators.length
  if (off.length > 0)
    return { why: say`hinted_handoff_enabled is false on ${isEverywhere ? 'every node' : off}`, isEverywhere }
  const disabled = coordinators.map(node =>
    disabledHintDatacenters(node).flatMap(({ value }) => (datacenters.has(value) ? [value] : [])),
  )
  const names = [...new Set(disabled.flat())]
  if (names.length === 0) return undefined
  const some = coordinators.filter((_, at) => disabled[at]!.length > 0)
  const where = some.length < coordinators.length && say` on ${some}`
  return {
    why: say`hinted_handoff_disabled_datacenters${where} lists ${names}`,
    isEverywhere: disabled.every(own => [...datacenters].every(name => own.includes(name))),
  }
}

function sayMoment(moment: Moment, clock: LossClock, { kind, names }: LostThings): string {
  const tables = moment.tables.length > 0 ? ` of ${list(moment.tables)}` : ''
  switch (moment.event) {
    case 'convicted': {
      const who = kind === 'way' ? 'Both sides mark each other' : `Other nodes mark ${list(names)}`
      return `${who} down (phi_convict_threshold: ${clock.phiConvictThreshold}). Until then, requests can time out`
    }
    case 'hints-stop':
      return clock.hintsEnabled
        ? 'Coordinators stop storing hints (max_hint_window). From here on a repair is needed'
        : `No hints are stored, because ${clock.whyNoHints}. A repair is needed`
    case 'hints-expire':
      return moment.after === 0
        ? say`Hints for ${moment.tables} expire at once (gc_grace_seconds: 0). A repair is needed`
        : `The first hints expire${tables && ` (gc_grace_seconds${tables})`}`
    case 'tombstones-expire':
      return `gc_grace_seconds${tables} ends. Finish the repair before this, or deleted data can come back`
  }
}
