/**
 * What is remembered from one state of a workspace to the next, so that unchanged things stay the same objects.
 * Dropping it changes only the time.
 */

interface Remembered<T> {
  readonly inputs: readonly unknown[]
  readonly value: T
  /** What was recalled while it was made: it lives as long. */
  readonly within: ReadonlyMap<string, Remembered<T>>
}

/**
 * Keyed by what names a thing; reused when every input is the very same, else made anew beside the one `before`. One
 * generation lives: what is not asked for again is forgotten.
 */
export interface Recall<T> {
  recall(key: string, inputs: readonly unknown[], make: (before: T | undefined) => T): T
  /** Forgets what was not recalled since the last call. */
  settle(): void
  /** Another memory that begins with the same, or a part of it: what is asked of it changes nothing here. */
  copy(isKept?: (key: string) => boolean): Recall<T>
}

export function createRecall<T>(known: ReadonlyMap<string, Remembered<T>> = new Map()): Recall<T> {
  let last = known
  let now = new Map<string, Remembered<T>>()
  /** Of what is being made; nothing gathers what is asked for outside, as it would never be forgotten. */
  let within: Map<string, Remembered<T>> | undefined
  const make = (inputs: readonly unknown[], work: () => T): Remembered<T> => {
    const around = within
    within = new Map()
    try {
      return { inputs, value: work(), within }
    } finally {
      within = around
    }
  }
  const keep = (entry: Remembered<T>) => {
    for (const [key, inner] of entry.within) {
      now.set(key, inner)
      keep(inner)
    }
  }
  return {
    recall(key, inputs, work) {
      const same = (old: Remembered<T> | undefined) =>
        old && old.inputs.length === inputs.length && old.inputs.every((input, i) => input === inputs[i])
      const old = [now.get(key), last.get(key)].find(same)
      const entry = old ?? make(inputs, () => work(last.get(key)?.value))
      if (old) keep(old)
      now.set(key, entry)
      within?.set(key, entry)
      return entry.value
    },
    settle() {
      last = now
      now = new Map()
    },
    copy: isKept => createRecall(isKept ? new Map([...last].filter(([key]) => isKept(key))) : last),
  }
}
