/** Which Java a release takes, and which reads an option file. */

import { memoize } from '../../cache/memo.ts'
import { createSeriesLookup } from '../../catalog/release.ts'
import type { JvmFlag } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'

export interface JavaSupport {
  readonly description: string
  /** Those that its option files are made for. */
  readonly defaultVersions: readonly number[]
  accepts(java: number): boolean
}

/** As the start scripts check it; before 4.0 they check nothing. */
export const findJavaSupport = createSeriesLookup<JavaSupport>({
  '4.0': { description: 'Java 8, 11 or newer', defaultVersions: [8, 11], accepts: java => java === 8 || java >= 11 },
  '5.0': { description: 'Java 11, 17 or newer', defaultVersions: [11, 17], accepts: java => java === 11 || java >= 17 },
  '6.0': {
    description: 'Java 11, 17 or 21',
    defaultVersions: [11, 17, 21],
    accepts: java => java === 11 || java === 17 || java === 21,
  },
})

/** The Javas that may read a flag: the declared one, its file's, else all that the release is made for. */
export function listJavaVersionsForFlag({ config, version }: Node, { java }: Pick<JvmFlag, 'java'>): readonly number[] {
  const knownJava = config.java ?? java
  return knownJava === undefined ? listDefaultJavaVersions(version) : [knownJava]
}

const listDefaultJavaVersions = memoize(({ candidates }: Node['version']) => [
  ...new Set(candidates.flatMap(series => findJavaSupport(series)?.defaultVersions ?? [8])),
])
