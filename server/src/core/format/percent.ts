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
  return `about ${share < 0.01 || share > 0.99 ? formatPercent(share) : `${Math.round(share * 100)} %`}`
}
