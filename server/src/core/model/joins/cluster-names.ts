/** Finds the clusters that a path names, whatever its case and separators, and with or without the environment. */

import { memoizeByText } from '../../cache/lru-cache.ts'
import { memoize } from '../../cache/memoize.ts'

export type Environment = 'development' | 'staging' | 'production'

const environmentsByWord: ReadonlyMap<string, Environment> = new Map([
  ...['prod', 'production', 'prd'].map(word => [word, 'production'] as const),
  ...['staging', 'stage', 'stg'].map(word => [word, 'staging'] as const),
  ...['dev', 'development', 'local', 'ci'].map(word => [word, 'development'] as const),
])

/** `userData-v2` has the words `user`, `data` and `v2`. */
const splitWords = memoizeByText(
  500_000,
  (text): readonly string[] =>
    text
      .replace(/([a-z\d])([A-Z])/g, '$1 $2')
      .toLowerCase()
      .match(/[a-z\d]+/g) ?? [],
)

export function detectEnvironment(text: string, ignoredWord?: string): Environment | undefined {
  const named = splitWords(text.replace(/\d/g, ' ')).map(word => word !== ignoredWord && environmentsByWord.get(word))
  return (['production', 'staging', 'development'] as const).find(environment => named.includes(environment))
}

/** Words of a cluster's name that do not tell it from others. */
const fillerWords: ReadonlySet<string> = new Set(['cassandra', 'cass', 'cluster', 'db', 'ring', 'test', 'qa', 'uat'])

/** Returns the part of a name that all environments of a cluster share: `userdata` for `User Data Prod Cluster`. */
export const getNameStem = (name: string): string =>
  splitWords(name)
    .filter(word => !environmentsByWord.has(word) && !fillerWords.has(word))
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
