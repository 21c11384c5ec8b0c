/** Which Java a release takes, and which reads an option file. */

import { memo } from '../../cache/memo.ts'
import { sinceTable } from '../../catalog/release.ts'
import type { JvmFlag } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'

export interface JavaOfRelease {
  readonly words: string
  /** Those that its option files are made for. */
  readonly usual: readonly number[]
  takes(java: number): boolean
}

/** As the start scripts check it; before 4.0 they check nothing. */
export const javaOfRelease = sinceTable<JavaOfRelease>({
  '4.0': { words: 'Java 8, 11 or newer', usual: [8, 11], takes: java => java === 8 || java >= 11 },
  '5.0': { words: 'Java 11, 17 or newer', usual: [11, 17], takes: java => java === 11 || java >= 17 },
  '6.0': {
    words: 'Java 11, 17 or 21',
    usual: [11, 17, 21],
    takes: java => java === 11 || java === 17 || java === 21,
  },
})

/** The Javas that may read a flag: the declared one, its file's, else all that the release is made for. */
export function javasOf({ declared, release }: Node, { java }: Pick<JvmFlag, 'java'>): readonly number[] {
  const one = declared.java ?? java
  return one === undefined ? usualJavas(release) : [one]
}

const usualJavas = memo(({ candidates }: Node['release']) => [
  ...new Set(candidates.flatMap(line => javaOfRelease(line)?.usual ?? [8])),
])
