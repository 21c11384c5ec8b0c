/** The Java versions that read an option file. */

import { memoize } from '../../cache/memoize.ts'
import { listOptionFileJavas } from '../../catalog/java-support.ts'
import { unique } from '../../collections/lists.ts'
import type { JvmFlag } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'

/**
 * Lists the Java versions that may read a flag: the version in foretell.yaml, otherwise the version of the flag's
 * option file, otherwise all default versions for the node's Cassandra version.
 */
export function listJavaVersionsForFlag({ config, version }: Node, { java }: Pick<JvmFlag, 'java'>): readonly number[] {
  const knownJava = config.java ?? java
  return knownJava === undefined ? listDefaultJavaVersions(version) : [knownJava]
}

const listDefaultJavaVersions = memoize(({ candidates }: Node['version']) =>
  unique(candidates.flatMap(series => listOptionFileJavas(series))),
)
