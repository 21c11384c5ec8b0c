/** The numbers of a forecast of hints, each with its formula and what went into it. */
import { formatDuration } from '../../format/duration.ts'
import { sayAmount } from '../../format/told-number.ts'
import { sayBytes } from '../../format/words.ts'
import { type ForetoldNumber, sourcesOfNumbers, toldAmount } from './foretold-number.ts'
import type { HintForecast } from './hint-forecast.ts'

export function limitWords({ outage, backlog }: HintForecast): string {
  const others = outage.endpoints - 1
  if (backlog.limitedBy === 'round trip') return 'only one page of hints is sent per round trip'
  return others > 1
    ? `hinted_handoff_throttle is divided by the ${others} other nodes`
    : 'hinted_handoff_throttle limits the rate'
}

export function hintNumbers(forecast: HintForecast, assuming: readonly string[]): readonly ForetoldNumber[] {
  const { datacenter, backlog } = forecast
  const numbers = [stored(forecast)]
  if (backlog.rate !== undefined) numbers.push(delivery(forecast))
  if (backlog.capReachedSeconds !== undefined)
    numbers.push({ what: 'hintsFull', title: 'Hint storage is full after', ...endOfHints(forecast) })
  if (backlog.repairOwed)
    numbers.push({ what: 'repairOwed', title: 'A repair is needed after', ...endOfHints(forecast) })
  return numbers.map(number => ({ ...number, datacenter, assuming }))
}

type OfHints = Omit<ForetoldNumber, 'assuming'>

function stored({ datacenter, backlog, outage: { targets, outageSeconds, settings } }: HintForecast): OfHints {
  const isCapped = backlog.capReachedSeconds !== undefined
  const perSecond = targets.reduce((sum, each) => sum + each, 0)
  return {
    what: 'hintsStored',
    title: `Hints stored on each node in ${datacenter} after ${formatDuration(outageSeconds * 1000)}`,
    ...toldAmount(backlog.bytes, 'B', 'about'),
    limitedBy: isCapped ? 'max_hints_size_per_host' : 'the write rate',
    formula: `lost nodes × ${isCapped ? 'min(hints for each × time hinted, cap)' : 'hints for each × time hinted'}`,
    inputs: {
      'lost nodes': String(targets.length),
      'hints for each': sayAmount(perSecond / targets.length, 'B/s'),
      'time hinted': sayAmount(backlog.hintedSeconds, 's'),
      ...(isCapped ? { cap: sayBytes(settings.sizePerHost) } : {}),
    },
    source: sourcesOfNumbers.storedHints,
  }
}

function delivery(forecast: HintForecast): OfHints {
  const { backlog, outage } = forecast
  const { targets, settings, endpoints, roundTripMillis, outageSeconds } = outage
  const isThrottled = backlog.limitedBy === 'throttle'
  const least = sayAmount(Math.min(backlog.bytesPerTarget, ...targets.map(each => each * backlog.hintedSeconds)), 'B')
  return {
    what: 'hintDelivery',
    title: `Hint delivery after an outage of ${formatDuration(outageSeconds * 1000)}`,
    ...toldAmount(backlog.deliverySeconds, 's', 'atLeast'),
    limitedBy: limitWords(forecast),
    formula: `⌈lost nodes ÷ threads⌉ × hints for each ÷ (${isThrottled ? 'throttle ÷ other nodes' : '512 KiB ÷ round trip'})`,
    inputs: {
      'lost nodes': String(targets.length),
      threads: String(settings.threads),
      'hints for each': [...new Set([least, sayAmount(backlog.bytesPerTarget, 'B')])].join(' to '),
      ...(isThrottled
        ? { throttle: `${sayBytes(settings.throttle)}/s`, 'other nodes': String(endpoints - 1) }
        : { 'round trip': formatDuration(roundTripMillis) }),
    },
    source: sourcesOfNumbers.deliveredHints,
  }
}

function endOfHints({ backlog, outage: { targets, settings } }: HintForecast): Omit<OfHints, 'what' | 'title'> {
  const source = sourcesOfNumbers.storedHints
  if (backlog.capReachedSeconds === undefined)
    return {
      ...toldAmount(backlog.hintedSeconds, 's', 'about'),
      limitedBy: 'max_hint_window',
      formula: 'window + phi × ln 10 s',
      inputs: { window: formatDuration(settings.window * 1000), phi: String(settings.phiConvictThreshold) },
      source,
    }
  return {
    ...toldAmount(backlog.capReachedSeconds, 's', 'about'),
    limitedBy: 'max_hints_size_per_host',
    formula: 'cap ÷ most hints for one node',
    inputs: {
      cap: sayBytes(settings.sizePerHost),
      'most hints for one node': sayAmount(Math.max(...targets), 'B/s'),
    },
    source,
  }
}
