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

/**
 * As `memo`, for the last so many objects that were asked about. Only their answers are held: a file that was replaced
 * would keep its tree and its findings alive.
 */
export function recentAnswers<K extends WeakKey, V>(most: number, compute: (key: K) => V): RecentAnswers<K, V> {
  /** Answers are numbered as they are given, and each takes the place of the oldest. */
  let numbers = new WeakMap<K, number>()
  let answers: V[] = []
  let given = 0
  const know = (key: K, answer: V): void => {
    answers[given % most] = answer
    numbers.set(key, given++)
  }
  return {
    ask(key) {
      const number = numbers.get(key)
      if (number !== undefined && given - number <= most) return answers[number % most]!
      const answer = compute(key)
      know(key, answer)
      return answer
    },
    know,
    forget() {
      numbers = new WeakMap()
      answers = []
      given = 0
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
