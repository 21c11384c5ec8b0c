/** The names of environments in paths, profiles and cluster names. No other file has a list of them. */

import { memoizeByText } from '../cache/lru-cache.ts'

export type Environment = 'development' | 'staging' | 'production'

/** `test` and `trial` tell setups apart, but say nothing about a cluster: "Test Cluster" is the default name. */
type EnvironmentKind = Environment | 'test' | 'trial'

interface EnvironmentName {
  readonly kind: EnvironmentKind
  /** The spellings of one environment. The first is its name. */
  readonly words: readonly string[]
}

/** If a text has several, the first row counts: `non-prod/dev` is for development. */
const environments: readonly EnvironmentName[] = [
  { kind: 'production', words: ['prod', 'production', 'prd', 'live'] },
  { kind: 'staging', words: ['staging', 'stage', 'stag', 'stg'] },
  { kind: 'staging', words: ['preprod', 'preproduction', 'preprd', 'prelive'] },
  { kind: 'development', words: ['dev', 'development', 'develop', 'devel'] },
  { kind: 'development', words: ['local'] },
  { kind: 'development', words: ['ci'] },
  { kind: 'staging', words: ['nonprod', 'nonproduction', 'nonprd', 'nonlive'] },
  { kind: 'test', words: ['test', 'testing', 'tst'] },
  { kind: 'test', words: ['qa'] },
  { kind: 'test', words: ['uat'] },
  ...['lab', 'sandbox', 'demo', 'perf'].map(word => ({ kind: 'trial', words: [word] }) as const),
]

/** `userData-v2` has the words `user`, `data` and `v2`. `non-prod` and `pre-prod` are one word each. */
export const splitWords = memoizeByText(
  500_000,
  (text): readonly string[] =>
    text
      .replace(/([a-z\d])([A-Z])/g, '$1 $2')
      .toLowerCase()
      .replace(/(?<![a-z])(?:no[nt]?|(pre))[-_. ](?=prod|prd|live)/g, (_, pre) => pre ?? 'non')
      .match(/[a-z\d]+/g) ?? [],
)

const findEnvironments = memoizeByText(500_000, (text): readonly EnvironmentName[] => {
  const find = (found: readonly string[]) =>
    environments.filter(({ words }) => words.some(word => found.includes(word)))
  const words = splitWords(text.replace(/\d/g, ' '))
  // `live` is an ordinary word too, and `live/staging` is a common layout.
  const others = find(words.filter(word => word !== 'live'))
  return others.some(({ kind }) => kind !== 'test') ? others : find(words)
})

/** Lists the environments that a text names, each in its first spelling: `prod` for `hosts-prd2.ini`. */
export const listEnvironmentNames = (text: string): readonly string[] =>
  findEnvironments(text).map(({ words }) => words[0]!)

/** Checks for `prod-east`, but not `kafka-prod`. */
export const startsWithEnvironment = (text: string): boolean => findEnvironments(splitWords(text)[0] ?? '').length > 0

/** Also accepts `prodeast` and `testbed`. It is for files whose content decides what they are. */
export const mayStartWithEnvironment = (text: string): boolean =>
  environments.some(({ words }) => words.some(word => splitWords(text)[0]?.startsWith(word) && word.length > 2)) ||
  startsWithEnvironment(text)

/** Checks for a step on the way to production. A word such as `demo` may be the name of an application instead. */
export const isStageWord = (word: string): boolean =>
  environments.some(({ kind, words }) => kind !== 'trial' && words.includes(word))

/** Checks for a developer's machine or automated tests, as opposed to an environment that people share. */
export const isForDevelopers = (text: string): boolean =>
  findEnvironments(text).some(({ kind, words }) => kind === 'development' || words[0] === 'test')

export function detectEnvironment(text: string, ignoredName?: string): Environment | undefined {
  // `live_scores.cql` is about scores.
  return findEnvironments(text.replace(/live[-_]/gi, '')).flatMap(({ kind, words }) =>
    kind === 'test' || kind === 'trial' || words[0] === ignoredName ? [] : kind,
  )[0]
}

/** Lists the environments other than production that a text names, such as `staging` for "profile stage". */
export const listOtherEnvironments = (text = ''): readonly string[] =>
  detectEnvironment(text) === 'production' ? [] : listEnvironmentNames(text).filter(name => name !== 'prod')
