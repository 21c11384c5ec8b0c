/**
 * Remember what was asked last, and forget the rest: for answers that are large, quickly worked out again, and seldom
 * asked for once their findings are known.
 */

export interface RecentAnswers<K, V> {
  ask(key: K): V
  /** For whoever has the answer at hand. */
  know(key: K, answer: V): void
  forget(): void
}

/** As `memo`, for the last so many objects that were asked about. */
export function recentAnswers<K extends WeakKey, V>(most: number, compute: (key: K) => V): RecentAnswers<K, V> {
  let answers = new WeakMap<K, V>()
  let asked: K[] = []
  let next = 0
  const know = (key: K, answer: V): void => {
    const oldest = asked[next]
    if (oldest) answers.delete(oldest)
    asked[next] = key
    next = (next + 1) % most
    answers.set(key, answer)
  }
  return {
    ask(key) {
      const known = answers.get(key)
      if (known !== undefined || answers.has(key)) return known as V
      const answer = compute(key)
      know(key, answer)
      return answer
    },
    know,
    forget() {
      answers = new WeakMap()
      asked = []
      next = 0
    },
  }
}

/** What any answer weighs beside its text, in characters. */
const weightOfAnswer = 100

/** As `memo`, of texts that many files have. Once they have so many characters together, all are forgotten. */
export function answersByText<V>(mostCharacters: number, compute: (text: string) => V): (text: string) => V {
  const answers = new Map<string, V>()
  let weight = 0
  return text => {
    const known = answers.get(text)
    if (known !== undefined) return known
    if (weight > mostCharacters) {
      answers.clear()
      weight = 0
    }
    weight += text.length + weightOfAnswer
    // A part of a text keeps all of it alive; a text of its own does not.
    const own = `${text} `.slice(0, -1)
    const answer = compute(own)
    answers.set(own, answer)
    return answer
  }
}
