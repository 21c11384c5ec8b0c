/** What the arithmetic of hints says today of the outages that the lab measured (hint-experiments.ts). */
import { type HintSettings, hintBacklog, hintBytes } from '../../server/src/core/analysis/time/hint-backlog.ts'
import { parseRelease } from '../../server/src/core/catalog/release.ts'
import type { LabResults } from './lab-results.ts'

/** An int key and a blob of 1000 bytes are a mutation of 1042. */
export const bytesOfHint = hintBytes(1042, 864_000)
export const capBytes = 4 * 2 ** 20
export const windowSeconds = 40
/** Bytes a second: delivery outlasts the window. */
export const slowThrottle = 8 * 1024

const shipped: HintSettings = {
  throttle: 2 ** 20,
  threads: 2,
  window: 3 * 3600,
  sizePerHost: 0,
  windowIsPersistent: true,
  enabled: true,
  phiConvictThreshold: 8,
}

export function foretoldHints({ version, delayMillis, hints, cap, secondOutage }: LabResults) {
  const backlog = (writes: number, settings: Partial<HintSettings>, outageSeconds = 10) =>
    hintBacklog({
      release: parseRelease(version)!.line,
      targets: [(writes * bytesOfHint) / outageSeconds],
      endpoints: 3,
      outageSeconds,
      roundTripMillis: delayMillis,
      settings: { ...shipped, ...settings },
    })
  const capped = (writes: number) => backlog(writes, { sizePerHost: capBytes }).bytes
  return {
    hints: backlog(hints.writes, {}),
    cap: { bytes: capped(cap.writes), furtherBytes: capped(cap.writes + cap.furtherWrites) - capped(cap.writes) },
    hintedAgain: secondOutage.map(({ isPersistent, firstWrites, outageSeconds, afterSeconds, writes }) => {
      const settings = { window: windowSeconds, throttle: slowThrottle, windowIsPersistent: isPersistent }
      const { refusal } = backlog(firstWrites, settings, outageSeconds)
      return refusal && refusal.from <= afterSeconds && afterSeconds < refusal.until ? 0 : writes
    }),
  }
}
