/**
 * How long a loss has to be paid for, and how dear it is meanwhile: the numbers of a simulation, and the sentences that
 * people read. Empty where foretell.yaml declares none of what they need.
 */
import { lostThings } from '../../analysis/failure/lost-things.ts'
import type { Loss } from '../../analysis/network/reachability.ts'
import type { HintRefusal } from '../../analysis/time/hint-backlog.ts'
import { say, sentences } from '../../format/say.ts'
import { sayAmount, sayTold } from '../../format/told-number.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { writtenName } from '../../model/node/setting.ts'
import { projectCluster } from '../cluster-projection.ts'
import { clockOf } from '../loss-timeline.ts'
import type { UnknownFact } from '../simulated-loss.ts'
import { writesAfterLoss } from './declared-writes.ts'
import { type ForetoldNumber, sourcesOfNumbers, toldAmount } from './foretold-number.ts'
import {
  type HintForecast,
  hintForecast,
  lastingRefusal,
  type QuickerDelivery,
  quickerDelivery,
} from './hint-forecast.ts'
import { hintNumbers, limitWords } from './hint-numbers.ts'
import { type ReadGrowth, readGrowth } from './read-growth.ts'
import { slowerRequests } from './slower-requests.ts'

export interface LossTimes {
  readonly numbers: readonly ForetoldNumber[]
  readonly says: readonly string[]
  /** What was asked of foretell.yaml in half. */
  readonly unknown: readonly UnknownFact[]
}

const nothingToTell: LossTimes = { numbers: [], says: [], unknown: [] }

/** Without `forSeconds`: what each hour of the loss costs. */
export function lossTimes(cluster: Cluster, loss: Loss, forSeconds: number | undefined): LossTimes {
  if (loss.hosts.size === 0 && loss.tunnels.size === 0) return nothingToTell
  const parts = [
    hintTimes(cluster, loss, forSeconds),
    slowerRequests(cluster, loss),
    ...readGrowth(cluster, loss).map(growthTimes),
  ]
  return {
    numbers: parts.flatMap(({ numbers }) => numbers),
    says: parts.flatMap(({ says }) => says),
    unknown: parts.flatMap(({ unknown }) => unknown),
  }
}

function hintTimes(cluster: Cluster, loss: Loss, forSeconds: number | undefined): LossTimes {
  if (!clockOf(cluster, loss, undefined).hintsEnabled) return nothingToTell
  const result = hintForecast(cluster, loss, forSeconds ?? 3600)
  if (!result.ok) {
    const why = say`foretell.yaml does not state ${result.error}`
    return { ...nothingToTell, unknown: [{ fact: 'how long hints take', why }] }
  }
  const forecast = result.value
  if (!forecast) return nothingToTell
  const { shape, network } = projectCluster(cluster)
  const lost = lostThings(shape, network, loss)
  const assuming = [...writeWords(cluster, loss), ...forecast.assuming]
  return {
    numbers: hintNumbers(forecast, forSeconds === undefined ? [...assuming, 'The outage lasts 1 h.'] : assuming),
    says: forSeconds === undefined ? [eachHour(forecast, lost.names)] : hintSentences(cluster, forecast, lost.names),
    unknown: [],
  }
}

function writeWords(cluster: Cluster, loss: Loss): readonly string[] {
  return writesAfterLoss(cluster, loss).writes.map(({ keyspace, perSecond, meanWriteBytes }) => {
    const all = [...perSecond.values()].reduce((sum, each) => sum + each, 0)
    return `Keyspace ${keyspace} receives ${Math.round(all)} writes/s of ${meanWriteBytes} bytes.`
  })
}

function eachHour({ backlog, ...rest }: HintForecast, names: readonly string[]): string {
  if (backlog.rate === undefined) return hintsStored({ backlog, ...rest }, 'After one hour,')
  const time = sayTold({ value: backlog.deliverySeconds, unit: 's', relation: 'atLeast' })
  const limit = limitWords({ backlog, ...rest })
  return say`For each hour that ${names} [is|are] down, hint delivery takes ${time}, because ${limit}.`
}

function hintsStored({ datacenter, coordinators, backlog }: HintForecast, head: string): string {
  const where = coordinators === 1 ? `one node in ${datacenter}` : `each node in ${datacenter}`
  return `${head} ${sayTold({ value: backlog.bytes, unit: 'B', relation: 'about' })} of hints are stored on ${where}.`
}

function hintSentences(cluster: Cluster, forecast: HintForecast, names: readonly string[]): readonly string[] {
  const { backlog } = forecast
  const back = say`${names} [is|are] back`
  const lines = [hintsStored(forecast, 'By the end of the outage,')]
  if (backlog.rate === undefined) return lines
  const time = sayTold({ value: backlog.deliverySeconds, unit: 's', relation: 'atLeast' })
  lines.push(`Once ${back}, hint delivery takes ${time}, because ${limitWords(forecast)}.`)
  const refusal = lastingRefusal(backlog)
  if (refusal) lines.push(notHintedAgain(refusal))
  const quicker = quickerDelivery(forecast)
  if (quicker) lines.push(whatHelps(cluster, forecast, quicker, back))
  return lines
}

function notHintedAgain({ from, until }: HintRefusal): string {
  const first = sayTold({ value: from, unit: 's', relation: 'about' })
  const last = sayTold({ value: until, unit: 's', relation: 'atLeast' })
  return sentences(
    `A second outage that starts between ${first} and ${last} after the first gets no hints`,
    '(hint_window_persistent_enabled). Run a repair after such an outage.',
  )
}

function whatHelps(
  cluster: Cluster,
  { datacenter, coordinators }: HintForecast,
  { setting, value, deliverySeconds, arrivingPerSecond }: QuickerDelivery,
  back: string,
): string {
  const node = cluster.nodes.find(
    ({ location }) => location.datacenter.kind === 'known' && location.datacenter.value === datacenter,
  )
  const what =
    setting === 'throttle'
      ? `run \`nodetool sethintedhandoffthrottlekb ${value}\``
      : `set \`${node ? writtenName(node, 'max_hints_delivery_threads') : 'max_hints_delivery_threads'}: ${value}\``
  const time = sayTold({ value: deliverySeconds, unit: 's', relation: 'atLeast' })
  const where = coordinators === 1 ? `on the node in ${datacenter}` : `on each node in ${datacenter}`
  const arriving = sayTold({ value: arrivingPerSecond, unit: 'B/s', relation: 'about' })
  return sentences(
    `To speed up delivery, ${what} ${where} before ${back}.`,
    `Delivery then takes ${time}, and each returning node receives ${arriving}.`,
  )
}

function growthTimes({ keyspace, level, datacenter, growth, shareBefore, nodes, isMean }: ReadGrowth): LossTimes {
  const assuming = [
    isMean
      ? 'Reads are spread evenly over the remaining nodes.'
      : 'Reads are spread evenly over the remaining replicas.',
  ]
  const number: ForetoldNumber = {
    what: 'extraLoad',
    title: say`Extra ${level} reads of keyspace ${keyspace} on ${nodes}${isMean ? ', on average' : ''}`,
    keyspace,
    datacenter,
    nodes,
    ...toldAmount(growth, 'share', 'about'),
    limitedBy: 'the remaining replicas',
    formula: 'share of all reads now ÷ share before − 1',
    inputs: {
      'share of all reads now': sayAmount(shareBefore * (1 + growth), 'share'),
      'share before': sayAmount(shareBefore, 'share'),
    },
    source: sourcesOfNumbers.reads,
    assuming,
  }
  const more = `${number.told} more ${level} reads of keyspace ${keyspace}`
  return {
    numbers: [number],
    says: [say`Expect ${more} on ${nodes}${isMean ? ', on average' : ''}.`],
    unknown: [],
  }
}
