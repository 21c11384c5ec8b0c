/** Applies the entries under `clusters.NAME` of foretell.yaml to the cluster of that name. */

import { memoizeByKey } from '../cache/memoize.ts'
import { omitUndefined } from '../collections/omit-undefined.ts'
import { dirName } from '../source/source-file.ts'
import { matchesAnyPathPattern } from './path-pattern.ts'
import type { ClusterConfig, ProjectConfig } from './project-config.ts'

/**
 * Finds the key of a cluster's entry. If several clusters have one `cluster_name`, the name that `foretell nodes`
 * shows, such as `shop (prod)`, selects one of them, and `shop` selects all.
 */
export function findClusterKey({ clusters }: ProjectConfig, name: string): string | undefined {
  return [name, name.split(' (', 1)[0]!].find(key => clusters.has(key))
}

/** Returns the config that holds for one cluster. Its own entries win over the top-level ones. */
export const getClusterConfig = memoizeByKey((config: ProjectConfig, name: string): ProjectConfig => {
  const own = config.clusters.get(findClusterKey(config, name) ?? '')
  if (!own || !hasScopedEntries(own)) return config
  const datacenters = [...own.datacenters].map(
    ([key, entry]) => [key, { ...config.datacenters.get(key), ...entry }] as const,
  )
  const inherited = config.workloads.filter(({ keyspace }) => !own.workloads.some(other => other.keyspace === keyspace))
  return {
    ...config,
    datacenters: new Map([...config.datacenters, ...datacenters]),
    keyspaces: new Map([...config.keyspaces, ...own.keyspaces]),
    ...omitUndefined({ version: own.version, authentication: own.authentication }),
    workloads: [...inherited, ...own.workloads],
    assertions: [...config.assertions, ...own.assertions],
    own,
  }
})

export const hasScopedEntries = ({
  version,
  schemas,
  datacenters,
  keyspaces,
  authentication,
  workloads,
  assertions,
}: ClusterConfig): boolean =>
  schemas.length + datacenters.size + workloads.length + assertions.length + keyspaces.size > 0 ||
  (version ?? authentication) !== undefined

/** Checks whether the `schemas` of a cluster name a workspace file. */
export function isStatedSchema(
  { file }: ProjectConfig,
  { schemas }: Pick<ClusterConfig, 'schemas'>,
  path: string,
): boolean {
  const patterns = schemas.map(({ value }) => value.replace(/^\.\/|\/$/g, ''))
  return matchesAnyPathPattern(path, patterns, dirName(file?.path ?? ''))
}

export const isSchemaOfAnyCluster = (config: ProjectConfig, path: string): boolean =>
  [...config.clusters.values()].some(own => isStatedSchema(config, own, path))
