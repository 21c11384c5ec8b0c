/** How much of its start and of its end an edit leaves unchanged. */

/** Comparing slices is much faster than a loop over the 100,000 characters of a cassandra.yaml. */
const stepSizes = [1024, 1]

/** The two lengths can overlap: for `aa` and `aaa`, both are 2. */
export function measureCommonEnds(a: string, b: string): { readonly prefix: number; readonly suffix: number } {
  const limit = Math.min(a.length, b.length)
  const measure = (cut: (text: string, from: number, to: number) => string): number => {
    let length = 0
    for (const step of stepSizes)
      while (length + step <= limit && cut(a, length, length + step) === cut(b, length, length + step)) length += step
    return length
  }
  return {
    prefix: measure((text, from, to) => text.slice(from, to)),
    suffix: measure((text, from, to) => text.slice(text.length - to, text.length - from)),
  }
}
