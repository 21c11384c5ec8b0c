/** Decides which keyspaces share a cluster, where no file has the nodes. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { isStatedSchema } from '../../project-config/cluster-config.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import { detectEnvironment, type Environment } from '../../source/environments.ts'
import { dirName } from '../../source/source-file.ts'
import { getSpanKey } from '../../source/span.ts'
import { findNearMiss } from '../../strings/closest-name.ts'
import { isInternalKeyspace } from '../../syntax/cql/schema-dump.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { type Keyspace, unnamedDatacenter } from '../cluster/cluster.ts'
import { listPossibleKeyspaces, normalizeReplication } from '../keyspace/competing-definitions.ts'
import { countMapReplicas, listMapDatacenters, listMapFactors } from '../keyspace/map-replicas.ts'
import { compareStrength } from '../keyspace/possible-replication.ts'
import { getCqlSchemaPath } from '../keyspace/schema-precedence.ts'
import { isNumberedScript } from '../keyspace/schema-scripts.ts'
import { getSeries } from '../keyspace/script-series.ts'

/** The keyspaces whose replication one script or history sets, and what ties them to others. */
interface Unit {
  readonly keyspaces: readonly Keyspace[]
  readonly names: ReadonlySet<string>
  readonly histories: ReadonlySet<string>
  /** Empty if no map names one. */
  readonly datacenters: readonly string[]
  readonly environment: Environment | undefined
  /** The cluster under which foretell.yaml lists the script. */
  readonly stated: string | undefined
}

/**
 * Keyspaces share a cluster if they share a script or history, or a datacenter within one environment. Those of a
 * script such as `common.cql` may be in several groups. `gather` replays some of the schemas.
 */
export function groupKeyspaces(
  schemas: readonly ParsedCql[],
  gather: (schemas: readonly ParsedCql[]) => readonly Keyspace[],
  config: ProjectConfig,
): readonly (readonly Keyspace[])[] {
  const all = listVariants(schemas)
    .flatMap(gather)
    .flatMap(listPossibleKeyspaces)
    .filter(({ name, isSystem, replication }) => !isSystem && !isInternalKeyspace(name) && replication.kind !== 'local')
  const distinct = [...groupBy(all, ({ name, statement }) => `${name} ${getSpanKey(statement)}`).values()].map(
    ([first]) => first!,
  )

  const unknown = distinct.filter(keyspace => !countMapReplicas(keyspace))
  const keyspaces = [...groupBy(distinct.filter(countMapReplicas), ({ name }) => name).values()]
    .flatMap(variants => variants.toSorted(compareStrength))
    .map(
      (keyspace): Keyspace => ({
        ...keyspace,
        unknownRival: unknown.find(({ name }) => name === keyspace.name)?.statement,
      }),
    )

  const groups = joinUnits(listUnits(keyspaces, config)).map(units => {
    // A map that is not fully known keeps the verdicts unknown wherever it may belong.
    const mayBelong = (keyspace: Keyspace): boolean => {
      const own = createUnit([keyspace], config)
      const isAnywhere = listMapFactors(keyspace).some(([name]) => name === unnamedDatacenter)
      return (
        !units.some(({ names }) => names.has(keyspace.name)) && (isAnywhere || units.some(unit => areLinked(unit, own)))
      )
    }
    const members = new Set(units.flatMap(unit => unit.keyspaces))
    return [...keyspaces.filter(keyspace => members.has(keyspace)), ...unknown.filter(mayBelong)]
  })

  return groups.length > 0
    ? groups
    : joinUnits(listUnits(unknown, config)).map(units => units.flatMap(unit => unit.keyspaces))
}

export function getDefiningPath({ scripts, statement }: Keyspace, file = statement.file): string {
  const schema = scripts.find(script => script.file === file)
  return schema ? getCqlSchemaPath(schema) : file.path
}

export const findStatedCluster = (keyspace: Keyspace, config: ProjectConfig): string | undefined =>
  [...config.clusters].find(([, own]) => isStatedSchema(config, own, getDefiningPath(keyspace)))?.[0]

/** Two possible maps of one keyspace are in different units, even if one history has both. */
function listUnits(keyspaces: readonly Keyspace[], config: ProjectConfig): readonly Unit[] {
  const getPlace = (keyspace: Keyspace): string =>
    `${getSeries(getDefiningPath(keyspace))} ${findStatedCluster(keyspace, config)}`
  return [...groupBy(keyspaces, getPlace).values()].flatMap(members => {
    const namesakes = groupBy(members, ({ name }) => name)
    const units = groupBy(members, keyspace => (namesakes.get(keyspace.name)!.length > 1 ? keyspace : 'others'))
    return [...units.values()].map(own => createUnit(own, config))
  })
}

function createUnit(keyspaces: readonly Keyspace[], config: ProjectConfig): Unit {
  const paths = keyspaces.flatMap(keyspace =>
    keyspace.statements.map(({ statement }) => getDefiningPath(keyspace, statement.span.file)),
  )
  return {
    keyspaces,
    names: new Set(keyspaces.map(({ name }) => name)),
    histories: new Set(unique(paths).map(getSeries)),
    datacenters: unique(keyspaces.flatMap(listMapDatacenters)),
    environment: detectEnvironment(getSeries(getDefiningPath(keyspaces[0]!))),
    stated: findStatedCluster(keyspaces[0]!, config),
  }
}

const overlap = (a: ReadonlySet<string>, b: ReadonlySet<string>): boolean => [...a].some(item => b.has(item))

/** A misspelled datacenter counts as shared, so that the typo is found. */
const areLinked = (a: Unit, b: Unit): boolean =>
  overlap(a.histories, b.histories) ||
  (a.stated !== undefined && a.stated === b.stated) ||
  a.datacenters.length + b.datacenters.length === 0 ||
  a.datacenters.some(name => b.datacenters.includes(name) || findNearMiss(name, b.datacenters) !== undefined)

function exclude(a: Unit, b: Unit): boolean {
  if (overlap(a.names, b.names)) return true
  if (a.stated !== undefined && b.stated !== undefined) return a.stated !== b.stated
  return a.environment !== undefined && b.environment !== undefined && a.environment !== b.environment
}

function joinUnits(units: readonly Unit[]): readonly (readonly Unit[])[] {
  const groups: Unit[][] = []
  const placed = new Set<Unit>()
  for (const first of units) {
    if (placed.has(first)) continue
    const group = [first]
    const others = new Set([...units.filter(unit => unit !== first && !placed.has(unit)), ...placed])
    // The loop also visits the members that it adds.
    for (const member of group) {
      placed.add(member)
      for (const other of others)
        if (areLinked(member, other) && others.delete(other) && !group.some(unit => exclude(unit, other)))
          group.push(other)
    }
    groups.push(group)
  }
  return groups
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
