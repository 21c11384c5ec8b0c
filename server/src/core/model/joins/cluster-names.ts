/** Finds the clusters that a path names, whatever its case and separators, and with or without the environment. */

import { memoize } from '../../cache/memoize.ts'
import { isStageWord, splitWords } from '../../source/environments.ts'

/** Words of a cluster's name that do not tell it from others. */
const fillerWords: ReadonlySet<string> = new Set(['cassandra', 'cass', 'cluster', 'db', 'ring'])

/** Returns the part of a name that all environments of a cluster share: `userdata` for `User Data Prod Cluster`. */
export const getNameStem = (name: string): string =>
  splitWords(name)
    .filter(word => !isStageWord(word) && !fillerWords.has(word))
    .join('')

/** Lists the items whose names are in a text. `search-archive.cql` names `search-archive`, and not `search` as well. */
export function selectNamed<T extends { readonly name: string }>(text: string, items: readonly T[]): readonly T[] {
  const words = splitWords(text)
  const joined = words.join('')
  const found = items.flatMap(item =>
    listSpellings(item)
      .flatMap(spelling => (joined.includes(spelling) ? findRuns(words, spelling) : []))
      .map(([start, end]) => ({ item, start, end })),
  )
  const longest = found.filter(
    run => !found.some(({ start, end }) => start <= run.start && run.end <= end && end - start > run.end - run.start),
  )
  return items.filter(item => longest.some(run => run.item === item))
}

const listSpellings = memoize(({ name }: { readonly name: string }) => [splitWords(name).join(''), getNameStem(name)])

/** Finds the ranges of consecutive words that spell a name. */
function findRuns(words: readonly string[], name: string): readonly (readonly [number, number])[] {
  return words.flatMap((word, start) => {
    let [spelled, end] = [word, start + 1]
    while (end < words.length && spelled.length < name.length) spelled += words[end++]
    return spelled === name ? [[start, end] as const] : []
  })
}
