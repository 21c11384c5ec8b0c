/** Gives keyspaces the replication that foretell.yaml states, unless a script or saved output shows theirs. */

import { findSystemKeyspace } from '../../catalog/cql-replication.ts'
import { unique } from '../../collections/lists.ts'
import type { ProjectConfig, StatedKeyspace } from '../../project-config/project-config.ts'
import type { RequestedReplication } from '../../project-config/replication-text.ts'
import { absent, known } from '../../source/fact.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import type { Span } from '../../source/span.ts'
import { located } from '../../source/span.ts'
import type { CqlReplication } from '../../validation/cql/replication.ts'
import { findUnnamedKeyspace } from '../client/name-keyspace.ts'
import type { Keyspace, KeyspaceContents } from '../cluster/cluster.ts'
import { unnamedDatacenter } from '../cluster/cluster.ts'
import { narrowVersion } from '../cluster/complete-cluster.ts'
import { listPossibleKeyspaces } from '../keyspace/competing-definitions.ts'
import { noContents } from '../keyspace/keyspace-contents.ts'
import {
  countMapReplicas,
  isDevelopmentKeyspace,
  listMapDatacenters,
  listMapFactors,
} from '../keyspace/map-replicas.ts'
import { toKeyspaceName } from '../names.ts'

interface StatedContext extends Pick<Keyspace, 'cluster' | 'version'> {
  readonly config: ProjectConfig
  readonly getContents: (name: string) => KeyspaceContents | undefined
  /** What a map of one replica is: for a container of developers, perhaps for developers, or the real one. */
  readonly singleReplica: 'for-container' | 'unclear' | 'real'
  /** The keyspaces that scripts create in other clusters. */
  readonly elsewhere?: readonly string[] | undefined
}

/** CQL reads a name without quotes in lowercase. */
export const findStatedKeyspace = ({ keyspaces }: ProjectConfig, name: string): StatedKeyspace | undefined =>
  keyspaces.get(name) ?? [...keyspaces].find(([key]) => key.toLowerCase() === name)?.[1]

export function applyStatedKeyspaces(keyspaces: readonly Keyspace[], context: StatedContext): readonly Keyspace[] {
  const { config, cluster, version, singleReplica, elsewhere = [] } = context
  if (config.keyspaces.size === 0 && singleReplica !== 'for-container') return keyspaces
  const taken = new Set(
    [...keyspaces.map(({ name }) => name), ...elsewhere.filter(name => !config.own?.keyspaces.has(name))].map(name =>
      findStatedKeyspace(config, name),
    ),
  )
  const missing = [...config.keyspaces].filter(
    ([, stated]) => !taken.has(stated) && !cluster?.observed?.hasAllKeyspaces,
  )
  const own = missing.filter(([name]) => !findSystemKeyspace(name, version.series))
  // A program that fills in the name of its only keyspace creates the stated one.
  const unnamed = own.length === 1 ? findUnnamedKeyspace({ keyspaces }) : undefined
  const added = missing.map(
    ([name, { span }]): Keyspace =>
      unnamed && name === own[0]![0]
        ? { ...unnamed, name: toKeyspaceName(name), writtenName: unnamed.name }
        : { ...createBlankKeyspace(name, span, { cluster, version }), ...context.getContents(name) },
  )
  return [...keyspaces.filter(keyspace => keyspace !== unnamed), ...added].map(keyspace =>
    applyStatedMap(keyspace, context),
  )
}

export const createBlankKeyspace = (
  name: string,
  span: Span,
  owner: Pick<Keyspace, 'cluster' | 'version'>,
): Keyspace => ({
  kind: 'keyspace',
  name: toKeyspaceName(name),
  nameSpan: span,
  statement: span,
  replication: { kind: 'unrecognised', className: '', span },
  durableWrites: known(true),
  ...noContents,
  isSystem: findSystemKeyspace(name, owner.version.series) !== undefined,
  statements: [],
  scripts: [],
  refusedDrops: [],
  ...owner,
})

/** Decides between the replication map that the files show and the one that foretell.yaml states. */
function applyStatedMap(keyspace: Keyspace, { config, cluster, singleReplica }: StatedContext): Keyspace {
  const stated = findStatedKeyspace(config, keyspace.name)?.replication
  const datacenters = cluster?.datacenters.map(({ name }): string => name) ?? []
  const named = [
    ...datacenters,
    ...(stated?.value.kind === 'networkTopology' ? stated.value.rfByDatacenter.keys() : []),
  ]
  // A script with one replica, in no datacenter of this cluster, is probably for a developer's machine.
  const isForDevelopers =
    singleReplica !== 'real' &&
    !keyspace.isObserved &&
    isDevelopmentKeyspace(keyspace) &&
    !listMapDatacenters(keyspace).some(name => named.includes(name))

  // The map of a developer's container says nothing about production, so without a stated one it is unknown.
  if (!stated) {
    const replication = { kind: 'unrecognised', className: '', span: keyspace.replication.span } as const
    return isForDevelopers && singleReplica === 'for-container'
      ? { ...keyspace, replication, statements: [] }
      : keyspace
  }

  // The stated map completes one that agrees with it but is not fully known, and replaces one for developers. Any other
  // map wins over foretell.yaml.
  const agrees = agreesWithStatedMap(keyspace, stated.value)
  const replication = toCqlReplication(stated.value, stated.span, datacenters)
  const isShown =
    countMapReplicas(keyspace) !== undefined && !dependsOnVersion(keyspace) && !hasUndecidedNames(keyspace)
  if (agrees ? isShown : !isForDevelopers) return keyspace

  const source = agrees || singleReplica === 'for-container' ? 'alone' : 'over-script'
  const version = narrowVersion({ keyspaces: [{ ...keyspace, replication }], version: keyspace.version })
  return {
    ...keyspace,
    replication,
    version,
    statement: stated.span,
    statements: [],
    rivals: undefined,
    stated: source,
  }
}

const dependsOnVersion = ({ replication, version, cluster }: Keyspace): boolean =>
  replication.kind === 'network-topology' &&
  replication.otherDatacenters.kind === 'known' &&
  !(version.stated && cluster)

const hasUndecidedNames = ({ replication }: Keyspace): boolean =>
  replication.kind === 'network-topology' &&
  replication.factors.some(({ datacenter }) => containsPlaceholder(datacenter.value))

/** Checks that nothing known about the map, or about one of its rivals, differs from the stated one. */
export function agreesWithStatedMap(keyspace: Keyspace, stated: RequestedReplication): boolean {
  return listPossibleKeyspaces(keyspace).some(reading => {
    const { replication } = reading
    if (replication.kind === 'unrecognised') return true
    if ((replication.kind === 'simple') !== (stated.kind === 'simple')) return false
    const factors = new Map(
      listMapFactors(reading)
        .filter(([, rf]) => rf !== 0)
        .map(([name, rf]) => [containsPlaceholder(name) ? unnamedDatacenter : name, rf]),
    )
    if (stated.kind !== 'networkTopology')
      return [...factors.values()].every(
        rf => rf === undefined || rf === (stated.kind === 'simple' ? stated.rf.total : stated.factor),
      )
    return unique([...factors.keys(), ...stated.rfByDatacenter.keys()]).every(name => {
      const key = factors.has(name) ? name : unnamedDatacenter
      const rf = stated.rfByDatacenter.get(name)?.total ?? 0
      return (
        name === unnamedDatacenter || factors.size === 0 || (factors.has(key) ? (factors.get(key) ?? rf) : 0) === rf
      )
    })
  })
}

/** One RF for every datacenter is spelled out for `datacenters`, if there are any. */
export function toCqlReplication(
  replication: RequestedReplication,
  span: Span,
  datacenters: readonly string[] = [],
): CqlReplication {
  const toFactor = (total: number) => known({ total, transient: 0 })
  if (replication.kind === 'simple') return { kind: 'simple', rf: toFactor(replication.rf.total), span }
  const isUniform = replication.kind === 'uniform'
  const entries = isUniform
    ? datacenters.map(name => [name, { total: replication.factor }] as const)
    : [...replication.rfByDatacenter]
  const factors = entries
    .filter(([, { total }]) => total > 0)
    .map(([name, { total }]) => ({ datacenter: located(name, span), rf: toFactor(total) }))
  return {
    kind: 'network-topology',
    factors,
    otherDatacenters: isUniform && datacenters.length === 0 ? toFactor(replication.factor) : absent,
    span,
  }
}
