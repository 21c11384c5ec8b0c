/** Converts a hint forecast into estimates, each with its formula and inputs. */
import { sum, unique } from '../../collections/lists.ts'
import { formatDuration } from '../../format/duration.ts'
import { formatEstimateAmount } from '../../format/estimate.ts'
import { formatBytes } from '../../format/text-format.ts'
import { type ClusterEstimate, createEstimate, formulaSources } from './cluster-estimate.ts'
import type { HintForecast } from './hint-forecast.ts'

export function describeHintDeliveryLimit({ outage, backlog }: HintForecast): string {
  const otherNodeCount = outage.endpoints - 1
  if (backlog.limitedBy === 'round trip') return 'only one page of hints is sent per round trip'
  return otherNodeCount > 1
    ? `Cassandra divides hinted_handoff_throttle by the number of other nodes (${otherNodeCount})`
    : 'hinted_handoff_throttle limits the rate'
}

export function listHintEstimates(forecast: HintForecast, assuming: readonly string[]): readonly ClusterEstimate[] {
  const { datacenter, backlog } = forecast
  const estimates = [estimateStoredHints(forecast)]
  if (backlog.rate !== undefined) estimates.push(estimateDelivery(forecast))
  if (backlog.capReachedSeconds !== undefined)
    estimates.push({ what: 'hintsFull', title: 'Hint storage is full after', ...estimateHintCutoff(forecast) })
  if (backlog.needsRepair)
    estimates.push({ what: 'repairOwed', title: 'A repair is needed after', ...estimateHintCutoff(forecast) })
  return estimates.map(item => ({ ...item, datacenter, assuming }))
}

type HintEstimate = Omit<ClusterEstimate, 'assuming'>

function estimateStoredHints({
  datacenter,
  backlog,
  outage: { targetRates, outageSeconds, settings },
}: HintForecast): HintEstimate {
  const isCapped = backlog.capReachedSeconds !== undefined
  const perSecond = sum(targetRates)
  const perNode = 'hints per node × time that hints are stored'
  return {
    what: 'hintsStored',
    title: `Hints stored on each node in ${datacenter} after ${formatDuration(outageSeconds * 1000)}`,
    ...createEstimate(backlog.bytes, 'B', 'about'),
    limitedBy: isCapped ? 'max_hints_size_per_host' : 'the write rate',
    formula: `down nodes × ${isCapped ? `min(${perNode}, max_hints_size_per_host)` : perNode}`,
    inputs: {
      'down nodes': String(targetRates.length),
      'hints per node': formatEstimateAmount(perSecond / targetRates.length, 'B/s'),
      'time that hints are stored': formatEstimateAmount(backlog.hintedSeconds, 's'),
      ...(isCapped ? { max_hints_size_per_host: formatBytes(settings.sizePerHost) } : {}),
    },
    source: formulaSources.storedHints,
  }
}

function estimateDelivery(forecast: HintForecast): HintEstimate {
  const { backlog, outage } = forecast
  const { targetRates, settings, endpoints, roundTripMillis, outageSeconds } = outage
  const isThrottled = backlog.limitedBy === 'throttle'
  const minBytes = formatEstimateAmount(
    Math.min(backlog.bytesPerTarget, ...targetRates.map(rate => rate * backlog.hintedSeconds)),
    'B',
  )
  return {
    what: 'hintDelivery',
    title: `Hint delivery after an outage of ${formatDuration(outageSeconds * 1000)}`,
    ...createEstimate(backlog.deliverySeconds, 's', 'atLeast'),
    limitedBy: describeHintDeliveryLimit(forecast),
    formula: `⌈down nodes ÷ max_hints_delivery_threads⌉ × hints per node ÷ (${isThrottled ? 'hinted_handoff_throttle ÷ other nodes' : '512 KiB ÷ round trip'})`,
    inputs: {
      'down nodes': String(targetRates.length),
      max_hints_delivery_threads: String(settings.threads),
      'hints per node': unique([minBytes, formatEstimateAmount(backlog.bytesPerTarget, 'B')]).join(' to '),
      ...(isThrottled
        ? { hinted_handoff_throttle: `${formatBytes(settings.throttle)}/s`, 'other nodes': String(endpoints - 1) }
        : { 'round trip': formatDuration(roundTripMillis) }),
    },
    source: formulaSources.deliveredHints,
  }
}

function estimateHintCutoff({
  backlog,
  outage: { targetRates, settings },
}: HintForecast): Omit<HintEstimate, 'what' | 'title'> {
  const source = formulaSources.storedHints
  if (backlog.capReachedSeconds === undefined)
    return {
      ...createEstimate(backlog.hintedSeconds, 's', 'about'),
      limitedBy: 'max_hint_window',
      formula: 'max_hint_window + phi_convict_threshold × ln(10) × 1 s',
      inputs: {
        max_hint_window: formatDuration(settings.window * 1000),
        phi_convict_threshold: String(settings.phiConvictThreshold),
      },
      source,
    }
  return {
    ...createEstimate(backlog.capReachedSeconds, 's', 'about'),
    limitedBy: 'max_hints_size_per_host',
    formula: 'max_hints_size_per_host ÷ highest hint rate per node',
    inputs: {
      max_hints_size_per_host: formatBytes(settings.sizePerHost),
      'highest hint rate per node': formatEstimateAmount(Math.max(...targetRates), 'B/s'),
    },
    source,
  }
}
