/**
 * Excerpts of cassandra.yaml: the few lines that an article prints, or that a team has changed. What an excerpt leaves
 * out is unknown. A deployment that installs such a file makes it the whole file again.
 */

import { memoize } from '../../cache/memoize.ts'
import { dirName } from '../../source/source-file.ts'
import { copiesIntoImage } from '../../syntax/image-script.ts'
import type { ParsedCassandraYaml, ParsedFile } from '../../syntax/parsed-file.ts'
import { hasStandardName } from '../../syntax/yaml/cassandra-yaml.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { getHostFolder } from './node-draft.ts'

/** Cassandra does not start without these. */
export const requiredSettings = ['partitioner', 'commitlog_sync', 'endpoint_snitch', 'seed_provider']

/** The shipped file sets about 100. */
const maxExcerptSettings = 30

export const listOmittedSettings = ({ root }: ParsedCassandraYaml): readonly string[] =>
  requiredSettings.filter(
    name =>
      !findYamlEntry(root, name) && !(name === 'endpoint_snitch' && findYamlEntry(root, 'initial_location_provider')),
  )

/** Checks for a short file that lacks several required settings. `entries` is read last, as it is costly. */
export const looksPartial = (yaml: ParsedCassandraYaml): boolean =>
  listOmittedSettings(yaml).length > 1 && (yaml.root?.entries.length ?? 0) <= maxExcerptSettings

const mayBeExcerpt = (yaml: ParsedCassandraYaml): boolean =>
  looksPartial(yaml) &&
  hasStandardName(yaml.file) &&
  !!yaml.root?.entries.length &&
  yaml.problems.length === 0 &&
  !(yaml.template || yaml.keysMayBeElsewhere || yaml.provisioning)

/** Siblings have one cluster name, or lie in folders such as `dc1/db1` and `dc2/db4`. */
function listSiblingKeys({ file, root }: ParsedCassandraYaml): readonly string[] {
  const name = findYamlEntry(root, 'cluster_name')?.value
  const folder = dirName(getHostFolder(file.path)).replace(/\d+/g, '#')
  return [`folder ${folder}`, ...(name?.kind === 'scalar' ? [`cluster ${name.text}`] : [])]
}

const toExcerpt = memoize(
  (yaml: ParsedCassandraYaml): ParsedCassandraYaml => ({ ...yaml, isExcerpt: true, keysMayBeElsewhere: true }),
)

export const toWholeFile = memoize(
  (yaml: ParsedCassandraYaml): ParsedCassandraYaml =>
    yaml.isExcerpt ? { ...yaml, isExcerpt: false, keysMayBeElsewhere: false } : yaml,
)

/** Beside a complete sibling, a short file is more likely a damaged one. */
export function markExcerpts(files: readonly ParsedFile[], wholePaths?: ReadonlySet<string>): readonly ParsedFile[] {
  const yamls = files.filter(parsed => parsed.kind === 'cassandra-yaml')
  if (!yamls.some(mayBeExcerpt)) return files
  const complete = new Set(yamls.filter(yaml => !yaml.template && !looksPartial(yaml)).flatMap(listSiblingKeys))
  const scripts = files.filter(parsed => parsed.kind === 'image-script')
  const isWhole = (yaml: ParsedCassandraYaml): boolean =>
    wholePaths?.has(yaml.file.path) ||
    listSiblingKeys(yaml).some(key => complete.has(key)) ||
    scripts.some(script => copiesIntoImage(script, yaml.file.path))
  return files.map(parsed =>
    parsed.kind === 'cassandra-yaml' && mayBeExcerpt(parsed) && !isWhole(parsed) ? toExcerpt(parsed) : parsed,
  )
}
