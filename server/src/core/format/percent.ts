/** Formats shares of the data as percentages. A share between none and all is never rounded to 0 % or 100 %. */

/** Formats a share between 0 and 1, for example as `66.7 %`. */
export function formatPercent(share: number): string {
  const rounded = Math.round(share * 1000) / 10
  if (share < 1 && rounded === 100) return '99.9 %'
  if (share > 0 && rounded === 0) return '0.1 %'
  return `${rounded} %`
}

/**
 * Formats the share of the data that is unavailable, given the share of the ring that is available: `33.3 %` if it is
 * exact, `about 33 %` if it is an estimate, and undefined if it is unknown.
 */
export function formatUnavailableShare(ring: {
  readonly fraction: number | null
  readonly basis: string
}): string | undefined {
  if (ring.fraction === null) return undefined
  const share = 1 - ring.fraction
  if (ring.basis !== 'expected') return formatPercent(share)
  if (share < 0.001) return 'less than 0.1 %'
  return `about ${formatRoundedPercent(share)}`
}

/** Formats a share that is only an estimate, for example as `33 %`. */
export const formatRoundedPercent = (share: number): string =>
  share < 0.01 || share > 0.99 ? formatPercent(share) : `${Math.round(share * 100)} %`

/** Returns a table cell such as `33 % time out via db1`. `failsWith` is null if the timeouts are only possible. */
export function summarizeTimeouts(outcome: {
  readonly failsWith: string | null
  readonly timeouts?: { readonly share: number | null; readonly coordinators: readonly string[] } | undefined
}): string {
  if (outcome.failsWith === null) return 'may time out'
  const { share, coordinators } = outcome.timeouts!
  const amount = share === null ? 'some' : formatRoundedPercent(share)
  return `${amount} time out via ${coordinators.length === 1 ? coordinators[0] : `${coordinators.length} nodes`}`
}
