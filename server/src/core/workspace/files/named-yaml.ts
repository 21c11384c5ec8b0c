/**
 * A cassandra.yaml under any name, such as `db1.yaml`. In a folder, such a file may be an old copy or a fixture, so it
 * counts only if the user names or opens it.
 */

import { memoize } from '../../cache/memoize.ts'
import { isCassandraYamlByContent } from '../../syntax/node-file-detection.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { parseCassandraYaml } from '../../syntax/yaml/cassandra-yaml.ts'
import type { WorkspaceOptions } from '../workspace-options.ts'

const parseAgain = memoize(
  (parsed: ParsedFile): ParsedFile =>
    parsed.kind === 'unrecognised' && isCassandraYamlByContent(parsed.file) ? parseCassandraYaml(parsed.file) : parsed,
)

export function recognizeNamedYaml(
  files: readonly ParsedFile[],
  { neverExcluded, openPaths = [] }: WorkspaceOptions,
): readonly ParsedFile[] {
  // A copy that is open beside the files of a cluster must not become one more node.
  const opened = openPaths.length > 0 && files.some(({ kind }) => kind === 'cassandra-yaml') ? [] : openPaths
  return files.map(parsed =>
    neverExcluded?.has(parsed.file.path) || opened.includes(parsed.file.path) ? parseAgain(parsed) : parsed,
  )
}
