/** Lists the names of datacenters that sources other than the nodes' own files give. */

import { unique } from '../../collections/lists.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { listSchemaDatacenters } from '../keyspace/gather-keyspaces.ts'

/** Returns one list for each script, and for each keyspace of foretell.yaml. */
export const listMappedDatacenters = (
  files: readonly ParsedFile[],
  { keyspaces }: Pick<ProjectConfig, 'keyspaces'>,
): readonly (readonly string[])[] => [
  ...files.filter(parsed => parsed.kind === 'cql').map(listSchemaDatacenters),
  ...[...keyspaces.values()].map(({ replication: { value } }) =>
    value.kind === 'networkTopology' ? [...value.rfByDatacenter.keys()] : [],
  ),
]

/** Lists those of replication maps, foretell.yaml and saved output. */
export function listNamedDatacenters(files: readonly ParsedFile[], config: ProjectConfig): readonly string[] {
  const stated = [config, ...config.clusters.values()].flatMap(scope => [
    ...scope.datacenters.keys(),
    ...listMappedDatacenters([], scope).flat(),
  ])
  const ofEntries = [...config.nodes.values()].flatMap(({ datacenter }) => datacenter?.value ?? [])
  const saved = files
    .flatMap(parsed => (parsed.kind === 'saved-output' ? parsed.outputs : []))
    .flatMap(output => ('nodes' in output ? output.nodes : []))
    .flatMap(({ datacenter }) => datacenter?.value ?? [])
  return unique([...listMappedDatacenters(files, config).flat(), ...stated, ...ofEntries, ...saved])
}
