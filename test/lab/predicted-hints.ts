/** Computes the current hint predictions for the outages that the lab measured (hint-experiments.ts). */
import {
  computeHintBytes,
  estimateHintBacklog,
  type HintSettings,
} from '../../server/src/core/analysis/estimates/hint-backlog.ts'
import { parseCassandraVersion } from '../../server/src/core/catalog/cassandra-version.ts'
import type { LabResults } from './lab-results.ts'

/** The size of one hint. An int key and a blob of 1000 bytes make a mutation of 1042 bytes. */
export const bytesPerHint = computeHintBytes(1042, 864_000)
export const hintCapBytes = 4 * 2 ** 20
export const hintWindowSeconds = 40
/** A throttle in bytes per second, low enough that delivery takes longer than the hint window. */
export const slowHintThrottle = 8 * 1024

const defaultSettings: HintSettings = {
  throttle: 2 ** 20,
  threads: 2,
  window: 3 * 3600,
  sizePerHost: 0,
  windowIsPersistent: true,
  enabled: true,
  phiConvictThreshold: 8,
}

export function predictHints({ version, delayMillis, hints, cap, secondOutage }: LabResults) {
  const predictBacklog = (writes: number, settings: Partial<HintSettings>, outageSeconds = 10) =>
    estimateHintBacklog({
      version: parseCassandraVersion(version)!.series,
      targetRates: [(writes * bytesPerHint) / outageSeconds],
      endpoints: 3,
      outageSeconds,
      roundTripMillis: delayMillis,
      settings: { ...defaultSettings, ...settings },
    })
  const predictCappedBytes = (writes: number) => predictBacklog(writes, { sizePerHost: hintCapBytes }).bytes
  return {
    hints: predictBacklog(hints.writes, {}),
    cap: {
      bytes: predictCappedBytes(cap.writes),
      furtherBytes: predictCappedBytes(cap.writes + cap.furtherWrites) - predictCappedBytes(cap.writes),
    },
    secondOutageHints: secondOutage.map(({ isPersistent, firstWrites, outageSeconds, afterSeconds, writes }) => {
      const settings = { window: hintWindowSeconds, throttle: slowHintThrottle, windowIsPersistent: isPersistent }
      const { blackout } = predictBacklog(firstWrites, settings, outageSeconds)
      return blackout && blackout.from <= afterSeconds && afterSeconds < blackout.until ? 0 : writes
    }),
  }
}
