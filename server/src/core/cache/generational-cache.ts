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
    const valid = this.findValid(key, inputs, isValid)
    if (valid) return this.use(valid)

    const outdated = (this.current.get(key) ?? this.previous.get(key))?.value as V | undefined
    const dependencies: Entry[] = []
    return this.use({ key, inputs, value: this.collect(dependencies, () => compute(outdated)), dependencies })
  }

  /**
   * Like `getOrCompute`, for a value that is computed in steps. It may be abandoned after any of them, and the entries
   * that were finished by then stay.
   */
  *getOrRun<Step, V>(
    key: string,
    inputs: readonly unknown[],
    start: () => Generator<Step, V>,
    isValid?: (value: V) => boolean,
  ): Generator<Step, V> {
    const valid = this.findValid(key, inputs, isValid)
    if (valid) return this.use(valid)

    const steps = start()
    const dependencies: Entry[] = []
    for (;;) {
      const step = this.collect(dependencies, () => steps.next())
      if (step.done) return this.use({ key, inputs, value: step.value, dependencies })
      yield step.value
    }
  }

  /** Drops the entries that were not used since the last call. */
  endGeneration(): void {
    this.previous = this.current
    this.current = new Map()
  }

  /** Returns an independent cache that starts with the entries of the last completed generation. */
  fork(): GenerationalCache {
    const fork = new GenerationalCache()
    fork.previous = this.previous
    return fork
  }

  private findValid<V>(key: string, inputs: readonly unknown[], isValid?: (value: V) => boolean): Entry | undefined {
    return [this.current.get(key), this.previous.get(key)].find(
      entry => entry && areIdentical(entry.inputs, inputs) && (isValid?.(entry.value as V) ?? true),
    )
  }

  /** Adds the entries that a computation uses to `dependencies`. */
  private collect<A>(dependencies: Entry[], compute: () => A): A {
    const outer = this.dependencies
    this.dependencies = dependencies
    try {
      return compute()
    } finally {
      this.dependencies = outer
    }
  }

  private use<V>(entry: Entry): V {
    this.retain(entry)
    this.dependencies?.push(entry)
    return entry.value as V
  }

  private retain(entry: Entry): void {
    if (this.current.get(entry.key) === entry) return
    this.current.set(entry.key, entry)
    for (const dependency of entry.dependencies) this.retain(dependency)
  }
}

export function areIdentical(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((input, i) => input === b[i])
}
