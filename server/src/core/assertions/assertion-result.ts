/**
 * The result of an assertion, and the lookups that all kinds of assertions share: the entities that an assertion names,
 * whether they exist, and which facts are missing.
 */

import type { FailureKind } from '../analysis/network/failure-kinds.ts'
import { isMeshKind } from '../analysis/network/failure-kinds.ts'
import { findSystemKeyspace } from '../catalog/cql-replication.ts'
import { unique } from '../collections/lists.ts'
import type { Wording } from '../format/text.ts'
import { formatList } from '../format/text-format.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { hasAllRacks, isClusterComplete } from '../model/cluster/knowledge.ts'
import type { ValidAssertion } from '../project-config/assertion.ts'
import { listZones } from '../simulation/assessment/single-failures.ts'
import type { Dependency } from '../simulation/requests/dependencies.ts'
import { type ClusterAnalysisInput, getClusterAnalysisInput } from '../simulation/scenario/cluster-projection.ts'
import { formatUnitName } from '../simulation/wording/unit-names.ts'
import type { Span } from '../source/span.ts'

export type AssertionResult =
  /** `assuming` can follow that word. `scope` is a sentence about what the result does not cover. */
  | { readonly kind: 'holds'; readonly assuming?: string; readonly scope?: string }
  /** `size` is the number of units in the counterexample. It is 0 if the assertion fails with all nodes up. */
  | {
      readonly kind: 'failed'
      readonly size: number
      readonly reason: string
      /** A short form of the counterexample, such as `while node db1 is down`. */
      readonly outage?: string
      /** The reason without the outage, if `outage` names it in full. */
      readonly effect?: string
      readonly help?: Wording
      readonly keyspace?: string
      /** Set if the keyspace has enough replicas. */
      readonly dependency?: Dependency['kind']
      /** No replication or consistency level is at fault. */
      readonly hasNoRemedy?: true
      readonly datacenters: readonly string[]
    }
  /** `isDisputed` if it fails only on found output that differs from the files. */
  | { readonly kind: 'undecidable'; readonly missing: string; readonly help?: Wording; readonly isDisputed?: true }
  /** No known fact contradicts the assertion, but it cannot be proven either. */
  | { readonly kind: 'unrefuted'; readonly detail: string }
  /** The assertion names an entity that is not in this cluster. */
  | { readonly kind: 'elsewhere' }

export const passedAssertionResult: AssertionResult = { kind: 'holds' }
export const createUndecidedResult = (missing: string, help?: Wording): AssertionResult => ({
  kind: 'undecidable',
  missing,
  ...(help && { help }),
})

export interface AssertedEntity {
  readonly unit: FailureKind | 'keyspace' | 'datacenter or node'
  readonly name: string
  readonly span: Span
}

/** Lists every entity that an assertion names. */
export function listAssertedEntities(assertion: ValidAssertion): readonly AssertedEntity[] {
  const entities: AssertedEntity[] = []
  const add = (
    unit: AssertedEntity['unit'],
    { value, span }: { readonly value: string; readonly span: AssertedEntity['span'] },
  ) => entities.push({ unit, name: value, span })
  if ('keyspace' in assertion) {
    if (assertion.keyspace) add('keyspace', assertion.keyspace)
    for (const name of 'datacenters' in assertion ? assertion.datacenters : assertion.clientDatacenters)
      add('datacenter', name)
  } else if (assertion.kind === 'reaches')
    for (const end of [assertion.clientDatacenters, assertion.to])
      if (end.kind === 'one') add(end.unit ?? 'datacenter or node', end.name)
  for (const { unit, name } of assertion.failure.named) add(unit, name)
  return entities
}

/**
 * Checks whether a cluster has an entity with this name. Returns `unknown` if the name is not found and some entities
 * of the kind may be unknown.
 */
export function checkEntityExists(
  cluster: Cluster,
  unit: AssertedEntity['unit'],
  name: string,
): 'yes' | 'no' | 'unknown' {
  const names = listAssertableNames(cluster, unit)
  if (names.includes(name)) return 'yes'
  // Every cluster has its system keyspaces, whether or not a schema file alters them.
  if (unit === 'keyspace')
    return cluster.keyspaces.length === 0 || findSystemKeyspace(name, cluster.version.series) ? 'unknown' : 'no'
  if (unit === 'rack' && !hasAllRacks(cluster)) return 'unknown'
  if (unit === 'zone' && getClusterAnalysisInput(cluster).topology.nodes.some(({ zone }) => !zone)) return 'unknown'
  if (isMeshKind(unit) && !cluster.mesh) return 'unknown'
  return isClusterComplete(cluster) ? 'no' : 'unknown'
}

/** Lists the names of all entities of one kind, as they are spelled in assertions. */
export function listAssertableNames(cluster: Cluster, unit: AssertedEntity['unit']): readonly string[] {
  const datacenters = () => cluster.datacenters.map(({ name }) => name as string)
  const nodes = () => cluster.nodes.map(({ name }) => name as string)
  switch (unit) {
    case 'keyspace':
      return cluster.keyspaces.map(({ name }) => name as string)
    case 'datacenter':
      return datacenters()
    case 'node':
      return nodes()
    case 'datacenter or node':
      return [...datacenters(), ...nodes()]
    case 'rack':
      return cluster.datacenters.flatMap(({ name, racks }) => racks.map(rack => `${name}/${rack.name}`))
    case 'zone':
      return listZones(getClusterAnalysisInput(cluster).topology).map(formatUnitName)
    case 'link':
      return unique(datacenters().flatMap(a => datacenters().flatMap(b => (a === b ? [] : [`${a}/${b}`, a]))))
    case 'gateway':
      return [...nodes(), ...(cluster.mesh?.hosts.map(({ name }) => name) ?? [])]
    case 'tunnel': {
      const hosts = cluster.mesh?.tunnels.map(({ a, b }) => [a.iface.host.name, b.iface.host.name] as const) ?? []
      return hosts.flatMap(([a, b]) => [`${a}/${b}`, `${b}/${a}`])
    }
  }
}

/** Explains why the known counts of nodes and racks may not be the real ones. */
export function describeMissingTopology(cluster: Cluster, projection: ClusterAnalysisInput, unit: FailureKind): string {
  const template = cluster.templates[0]
  const [unknown] = projection.unknown.filter(({ kind }) => unit === 'rack' || kind !== 'rack')
  if (unknown) return `the files do not show the ${unknown.fact} (${unknown.why})`
  if (template) return `${template.name} is a template for an unknown number of nodes`
  return 'the files do not include every node'
}

/** Explains why the token ring is unknown. */
export function describeMissingRingTokens({ topology }: ClusterAnalysisInput): string {
  const names = topology.nodes.filter(node => !node.tokens && node.tokenCount > 0).map(({ name }) => name)
  if (names.length === 0) return 'Foretell cannot compute the token ring for this partitioner'
  const nodes = `${names.length === 1 ? 'node' : 'nodes'} ${formatList(names, 4)}`
  const advice =
    'Save the output of `nodetool ring` in a file, and put its path under `nodes.NAME.tokens` in foretell.yaml'
  const alternative = 'Alternatively, set initial_token in cassandra.yaml'
  return `the tokens of ${nodes} are unknown. ${advice}. ${alternative}`
}

/** Returns the failure with the smallest counterexample, or else the first undecided result, or else `passed`. */
export function findWorstResult(results: readonly AssertionResult[]): AssertionResult {
  let smallest: Extract<AssertionResult, { kind: 'failed' }> | undefined
  for (const result of results)
    if (result.kind === 'failed' && (!smallest || result.size < smallest.size)) smallest = result
  return smallest ?? results.find(({ kind }) => kind === 'undecidable') ?? passedAssertionResult
}
