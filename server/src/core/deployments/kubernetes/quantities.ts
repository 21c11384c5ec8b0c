/** Parser for Kubernetes quantities, such as `8Gi`, `2000M` and `1.5Gi`. */

const multipliers: { readonly [suffix: string]: number } = {
  '': 1,
  k: 1e3,
  M: 1e6,
  G: 1e9,
  T: 1e12,
  P: 1e15,
  Ki: 2 ** 10,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
  Ti: 2 ** 40,
  Pi: 2 ** 50,
}

/** Parses a quantity. Returns undefined unless its value is an integer. */
export function parseKubernetesQuantity(text: string): number | undefined {
  const [, digits, suffix] = /^\+?(\d{1,15}(?:\.\d{0,9})?|\.\d{1,9})([kMGTP]i?|Ki)?$/.exec(text) ?? []
  const multiplier = multipliers[suffix ?? '']
  if (digits === undefined || multiplier === undefined) return undefined
  const amount = Number(digits) * multiplier
  return Number.isSafeInteger(amount) ? amount : undefined
}
