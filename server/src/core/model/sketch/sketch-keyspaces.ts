/** Groups the keyspaces that have no cluster by the datacenters of their replication maps. Each group gets a sketch. */

import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { sumBy } from '../../collections/lists.ts'
import { knownValue } from '../../source/fact.ts'
import { inputLimits } from '../../source/limits.ts'
import { dirName } from '../../source/source-file.ts'
import { getSpanKey, located } from '../../source/span.ts'
import { isInternalKeyspace } from '../../syntax/cql/schema-dump.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { findCqlProperty, readFactorFact } from '../../validation/cql/replication-map.ts'
import { type Keyspace, unnamedDatacenter } from '../cluster/cluster.ts'
import { listPossibleKeyspaces, normalizeReplication } from '../keyspace/competing-definitions.ts'
import { findReplicationStatement } from '../keyspace/keyspace-validation.ts'
import { compareStrength } from '../keyspace/possible-replication.ts'
import { getCqlSchemaPath } from '../keyspace/schema-precedence.ts'
import { isNumberedScript } from '../keyspace/schema-scripts.ts'

export interface KeyspaceGroup {
  /** The highest replication factor of each datacenter, in the order of the first map. */
  readonly sizes: ReadonlyMap<string, number>
  readonly keyspaces: readonly Keyspace[]
  /** The keyspaces that give no sketch, but may be in this one. They keep its verdicts unknown. */
  readonly unknownKeyspaces: readonly Keyspace[]
}

/**
 * Returns the replicas that a map asks for in each datacenter. Returns undefined if the map leaves that open, or asks
 * for more than a sketch can have.
 */
export function countReplicas({ replication }: Keyspace): ReadonlyMap<string, number> | undefined {
  const entries = listFactors(replication).filter(([, count]) => count !== 0)
  const counts = new Map(entries.flatMap(([name, count]) => (count === undefined ? [] : [[name, count] as const])))
  // Beside named datacenters, `replication_factor` stands for any number of others.
  const isKnown =
    counts.size > 0 && counts.size === entries.length && (counts.size === 1 || !counts.has(unnamedDatacenter))
  const isSmall =
    counts.size <= inputLimits.designDatacenters.max &&
    sumBy(counts.values(), count => count) <= inputLimits.designNodes.max
  return isKnown && isSmall ? counts : undefined
}

function listFactors(replication: Keyspace['replication']): readonly (readonly [string, number | undefined])[] {
  if (replication.kind === 'simple') return [[unnamedDatacenter, knownValue(replication.rf)?.total]]
  if (replication.kind !== 'network-topology') return [[unnamedDatacenter, undefined]]
  const { factors, otherDatacenters } = replication
  return [
    ...factors.map(({ datacenter, rf }) => [datacenter.value, knownValue(rf)?.total] as const),
    ...(otherDatacenters.kind === 'absent' ? [] : [[unnamedDatacenter, knownValue(otherDatacenters)?.total] as const]),
  ]
}

/** One replica in one datacenter is how people develop, so nobody expects it to survive anything. */
export const isDevelopmentKeyspace = (keyspace: Keyspace): boolean =>
  sumBy(countReplicas(keyspace)?.values() ?? [], count => count) === 1

/** `gather` replays some of the schemas. */
export function groupKeyspaces(
  schemas: readonly ParsedCql[],
  gather: (schemas: readonly ParsedCql[]) => readonly Keyspace[],
): readonly KeyspaceGroup[] {
  const all = listVariants(schemas)
    .flatMap(gather)
    .flatMap(listPossibleKeyspaces)
    .filter(({ name, isSystem, replication }) => !isSystem && !isInternalKeyspace(name) && replication.kind !== 'local')
  const keyspaces = [...groupBy(all, ({ name, statement }) => `${name} ${getSpanKey(statement)}`).values()].map(
    ([first]) => acceptPlaceholderNames(first!),
  )
  const groups = new Map<string, Keyspace[]>()
  const byName = [...groupBy(keyspaces.filter(countReplicas), ({ name }) => name).values()]
  for (const keyspace of byName.flatMap(variants => variants.toSorted(compareStrength))) {
    const datacenters = JSON.stringify([...countReplicas(keyspace)!.keys()].sort())
    let copy = 0
    while (groups.get(`${datacenters} ${copy}`)?.some(({ name }) => name === keyspace.name)) copy++
    addToGroup(groups, `${datacenters} ${copy}`, keyspace)
  }
  const unknown = keyspaces.filter(keyspace => !countReplicas(keyspace))
  return [...groups.values()].map(members => {
    const sizes = new Map<string, number>()
    for (const [name, count] of members.flatMap(keyspace => [...countReplicas(keyspace)!]))
      sizes.set(name, Math.max(count, sizes.get(name) ?? 0))
    const mayBeMember = ({ name, replication }: Keyspace): boolean =>
      !members.some(member => member.name === name) &&
      listFactors(replication).some(([datacenter]) => datacenter === unnamedDatacenter || sizes.has(datacenter))
    const marked = members.map(member => ({
      ...member,
      unknownRival: unknown.find(({ name }) => name === member.name)?.statement,
    }))
    return { sizes, keyspaces: marked, unknownKeyspaces: unknown.filter(mayBeMember) }
  })
}

/**
 * A placeholder for a datacenter matches no real node, so the model leaves its factor unknown. In a sketch it is a name
 * like any other, or no name at all if it is the only one.
 */
function acceptPlaceholderNames(keyspace: Keyspace): Keyspace {
  const { replication, version } = keyspace
  const map = findCqlProperty(findReplicationStatement(keyspace)?.properties ?? [], 'replication')?.value
  if (replication.kind !== 'network-topology' || map?.kind !== 'map') return keyspace
  const factors = replication.factors.map(factor => {
    const entry = map.entries.find(({ key }) => key.placeholder && key.span === factor.datacenter.span)
    if (!entry) return factor
    const datacenter = replication.factors.length > 1 ? factor.datacenter : located(unnamedDatacenter, entry.key.span)
    return { datacenter, rf: readFactorFact(entry.value, version.series) }
  })
  return { ...keyspace, replication: { ...replication, factors } }
}

/** The replication with which some scripts first create each of their keyspaces. */
type Definitions = ReadonlyMap<string, string>

const contradict = (a: Definitions, b: Definitions): boolean =>
  [...a].some(([name, replication]) => (b.get(name) ?? replication) !== replication)

/**
 * Lists sets of schemas that can run on one cluster. If `dev.cql` and `prod.cql` create the same keyspace differently,
 * each is in a set of its own, together with the other scripts. The numbered scripts of a folder stay together.
 */
function listVariants(schemas: readonly ParsedCql[]): readonly (readonly ParsedCql[])[] {
  const getHistory = (schema: ParsedCql) =>
    isNumberedScript(getCqlSchemaPath(schema)) ? dirName(getCqlSchemaPath(schema)) : schema
  const histories = [...groupBy(schemas, getHistory).values()].map(scripts => {
    const creations = scripts
      .flatMap(({ statements }) => statements)
      .flatMap(statement =>
        statement.kind === 'create-keyspace' && statement.name
          ? [[statement.name.text, normalizeReplication(statement)] as const]
          : [],
      )
    return { scripts, definitions: new Map(creations.reverse()) }
  })
  const variants: Map<string, string>[] = []
  for (const { definitions } of histories) {
    const variant = variants.find(other => !contradict(definitions, other))
    if (variant) for (const [name, replication] of definitions) variant.set(name, replication)
    else variants.push(new Map(definitions))
  }
  if (variants.length < 2) return [schemas]
  return variants.map(variant =>
    histories.flatMap(({ scripts, definitions }) => (contradict(definitions, variant) ? [] : scripts)),
  )
}
