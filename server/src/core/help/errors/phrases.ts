/**
 * Finds phrases in a message by whole words, so that case, punctuation and line breaks do not matter. In a phrase, `*`
 * stands for one word and `…` for any number of words.
 */

/** The parts of a phrase between its gaps. */
export type Phrase = readonly (readonly string[])[]

/** Lists the words of a text in lower case. `{}` and `['` count as words, because they tell Python's errors apart. */
export const splitWords = (text: string): readonly string[] => text.toLowerCase().match(/\w+|\{\}|\['/g) ?? []

export function parsePhrase(text: string): Phrase {
  return text
    .toLowerCase()
    .split('…')
    .map(part => part.match(/\w+|\{\}|\['|\*/g) ?? [])
    .filter(run => run.length > 0)
}

export const isRunAt = (words: readonly string[], run: readonly string[], start: number): boolean =>
  start + run.length <= words.length && run.every((word, index) => word === '*' || word === words[start + index])

/** Returns the index of the word after the first occurrence of a phrase. */
export function findPhraseEnd(words: readonly string[], phrase: Phrase): number | undefined {
  let position = 0
  for (const run of phrase) {
    while (position < words.length && !isRunAt(words, run, position)) position++
    if (position === words.length) return undefined
    position += run.length
  }
  return position
}

export const containsAnyPhrase = (words: readonly string[], phrases: readonly string[]): boolean =>
  phrases.some(phrase => findPhraseEnd(words, parsePhrase(phrase)) !== undefined)
