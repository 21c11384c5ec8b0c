/**
 * A cache that carries values from one workspace snapshot to the next.
 *
 * A value is reused while its inputs are identical, so the parts of the model that an edit does not affect keep their
 * identity, and everything that is memoized on them stays valid. An entry that a generation does not use is dropped.
 */

interface Entry {
  readonly key: string
  readonly inputs: readonly unknown[]
  readonly value: unknown
  /** The entries that computing the value used. They are retained with it. */
  readonly dependencies: readonly Entry[]
}

/** Each key must be used with one type of value. */
export class GenerationalCache {
  private previous: ReadonlyMap<string, Entry> = new Map()
  private current = new Map<string, Entry>()
  /** Collects the dependencies of the value that is being computed, if any. */
  private dependencies: Entry[] | undefined

  /**
   * Returns the cached value for the key if its inputs are identical, and computes it otherwise. `compute` receives the
   * outdated value, if there is one. `isValid` checks inputs that are only discovered during the computation, such as
   * included files.
   */
  getOrCompute<V>(
    key: string,
    inputs: readonly unknown[],
    compute: (outdated: V | undefined) => V,
    isValid?: (value: V) => boolean,
  ): V {
    const candidates = [this.current.get(key), this.previous.get(key)]
    const entry =
      candidates.find(
        cached => cached && areIdentical(cached.inputs, inputs) && (isValid?.(cached.value as V) ?? true),
      ) ?? this.createEntry(key, inputs, () => compute(candidates.find(Boolean)?.value as V | undefined))
    this.retain(entry)
    this.dependencies?.push(entry)
    return entry.value as V
  }

  /** Drops the entries that were not used since the last call. */
  endGeneration(): void {
    this.previous = this.current
    this.current = new Map()
  }

  /** Returns an independent cache that starts with the entries of the last completed generation. */
  fork(includesKey?: (key: string) => boolean): GenerationalCache {
    const fork = new GenerationalCache()
    fork.previous = includesKey ? new Map([...this.previous].filter(([key]) => includesKey(key))) : this.previous
    return fork
  }

  private createEntry(key: string, inputs: readonly unknown[], compute: () => unknown): Entry {
    const outer = this.dependencies
    const dependencies: Entry[] = []
    this.dependencies = dependencies
    try {
      return { key, inputs, value: compute(), dependencies }
    } finally {
      this.dependencies = outer
    }
  }

  private retain(entry: Entry): void {
    if (this.current.get(entry.key) === entry) return
    this.current.set(entry.key, entry)
    for (const dependency of entry.dependencies) this.retain(dependency)
  }
}

function areIdentical(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((input, i) => input === b[i])
}
