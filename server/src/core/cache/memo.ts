/** Remember by identity: a function's answer lives exactly as long as the object it was asked about. */

export function memo<K extends WeakKey, V>(compute: (key: K) => V): (key: K) => V {
  const answers = new WeakMap<K, V>()
  return key => {
    const known = answers.get(key)
    if (known !== undefined || answers.has(key)) return known as V
    const answer = compute(key)
    answers.set(key, answer)
    return answer
  }
}

/** As `memo`, of several questions to one object: answers live as long as the object, whatever was asked. */
export function memoByKey<K extends WeakKey, N extends string, V>(
  compute: (owner: K, key: N) => V,
): (owner: K, key: N) => V {
  const answersOf = memo((_owner: K) => new Map<N, V>())
  return (owner, key) => {
    const answers = answersOf(owner)
    const known = answers.get(key)
    if (known !== undefined || answers.has(key)) return known as V
    const answer = compute(owner, key)
    answers.set(key, answer)
    return answer
  }
}

/** The answer of a question without a subject, worked out when it is first asked. */
export function once<T>(compute: () => T): () => T {
  let answer: { readonly value: T } | undefined
  return () => {
    answer ??= { value: compute() }
    return answer.value
  }
}
