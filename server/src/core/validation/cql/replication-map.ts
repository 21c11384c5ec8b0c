/**
 * Interprets replication maps as each Cassandra version does: parses replication factors, applies ALTER to the existing
 * replication, and expands `replication_factor` to datacenters.
 */

import { hasReplicationBehavior, maxReplicationFactor, stripLocatorPackage } from '../../catalog/cql-replication.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { err, ok, type Result } from '../../control-flow/result.ts'
import { absent, type Fact, known, unknown } from '../../source/fact.ts'
import { redactWireGuardKeysInName } from '../../source/redact-secrets.ts'
import { located } from '../../source/span.ts'
import type { CqlConstant, CqlMap, CqlProperty } from '../../syntax/cql/syntax-tree.ts'
import type { CqlReplication, CqlReplicationFactor } from './replication.ts'

/** The reason why the text of a replication factor is rejected. */
export type ReplicationFactorError =
  'not-a-number' | 'negative' | 'transient-format' | 'transient-before-4.0' | 'transient-not-fewer'

const integerPattern = /^[+-]?\d+$/

function parseInt32(text: string): number | undefined {
  if (!integerPattern.test(text)) return undefined
  const value = Number(text)
  return value >= -maxReplicationFactor - 1 && value <= maxReplicationFactor ? value : undefined
}

/** Parses a replication factor: `3`, or from 4.0 also `3/1` (total/transient). */
export function parseReplicationFactor(
  text: string,
  series: VersionSeries,
): Result<CqlReplicationFactor, ReplicationFactorError> {
  if (text.includes('/')) {
    if (!hasReplicationBehavior('transient-factor', series)) return err('transient-before-4.0')
    const parts = text.split('/')
    if (parts.length !== 2 || parts[1] === '') return err('transient-format')
    const total = parseInt32(parts[0]!)
    const transient = parseInt32(parts[1]!)
    if (total === undefined || transient === undefined) return err('not-a-number')
    if (total < 0 || transient < 0) return err('negative')
    return transient > 0 && transient >= total ? err('transient-not-fewer') : ok({ total, transient })
  }
  const total = parseInt32(text)
  if (total === undefined) return err('not-a-number')
  return total < 0 ? err('negative') : ok({ total, transient: 0 })
}

export function readFactorFact(value: CqlConstant | undefined, series: VersionSeries): Fact<CqlReplicationFactor> {
  if (!value) return unknown('no replication factor is set')
  if (value.placeholder) return unknown('the replication factor is filled in by a template', value.span)
  const factor = parseReplicationFactor(value.text, series)
  return factor.ok
    ? known(factor.value, value.span)
    : unknown(`"${value.text}" is not a valid replication factor`, value.span)
}

/** Finds the last value for a key of a map. Keys must match exactly. */
export function findCqlMapValue(map: CqlMap, key: string): CqlConstant | undefined {
  return map.entries.findLast(entry => entry.key.text === key)?.value
}

/** Finds the last property of a statement that has the given name. */
export function findCqlProperty(properties: readonly CqlProperty[], name: string): CqlProperty | undefined {
  return properties.findLast(property => property.name.value === name)
}

/**
 * Reads the replication that a map specifies. Returns undefined for an empty map or a value that is not a map, in which
 * case the statement changes nothing or is rejected.
 */
export function readReplication(property: CqlProperty | undefined, series: VersionSeries): CqlReplication | undefined {
  const map = property?.value
  if (map?.kind !== 'map' || map.entries.length === 0) return undefined

  const { span } = map
  const strategy = findCqlMapValue(map, 'class')
  const name = strategy && !strategy.placeholder ? stripLocatorPackage(strategy.text) : undefined
  if (name === 'SimpleStrategy') {
    const factor = findCqlMapValue(map, 'replication_factor')
    return { kind: 'simple', rf: factor ? readFactorFact(factor, series) : absent, span }
  }

  if (name === 'NetworkTopologyStrategy') {
    const entries = map.entries.filter(entry => entry.key.text !== 'class')
    const expansion = entries.findLast(entry => entry.key.text === 'replication_factor')
    return {
      kind: 'network-topology',
      factors: entries
        .filter(entry => entry.key.text !== 'replication_factor')
        .map(entry => ({
          datacenter: located(redactWireGuardKeysInName(entry.key.text), entry.key.span),
          rf: entry.key.placeholder
            ? unknown('the datacenter is filled in by a template', entry.key.span)
            : readFactorFact(entry.value, series),
        })),
      otherDatacenters: expansion ? readFactorFact(expansion.value, series) : absent,
      span,
    }
  }

  if (name === 'LocalStrategy') return { kind: 'local', span }
  return { kind: 'unrecognised', className: redactWireGuardKeysInName(strategy?.text ?? ''), span }
}

/**
 * Returns the replication that results from an ALTER, or from a CREATE if `previous` is undefined. From 4.0,
 * NetworkTopologyStrategy with `replication_factor` or without any datacenter keeps the existing datacenters and fills
 * in the rest.
 */
export function resolveReplication(
  previous: CqlReplication | undefined,
  stated: CqlReplication,
  series: VersionSeries,
  defaultFactor: Fact<number>,
): CqlReplication {
  if (
    stated.kind === 'simple' &&
    stated.rf.kind === 'absent' &&
    hasReplicationBehavior('default-keyspace-factor', series)
  )
    return { ...stated, rf: toFactorFact(defaultFactor) }
  if (stated.kind !== 'network-topology' || !hasReplicationBehavior('expands-replication-factor', series)) return stated
  const hasNoFactors = stated.factors.length === 0 && stated.otherDatacenters.kind === 'absent'
  if (previous?.kind === 'simple' && hasNoFactors) return { ...stated, otherDatacenters: previous.rf }
  const usesDefault = hasNoFactors && hasReplicationBehavior('default-keyspace-factor', series)
  const expansionFactor = usesDefault ? toFactorFact(defaultFactor) : stated.otherDatacenters
  if (expansionFactor.kind === 'absent') return stated
  if (previous?.kind !== 'network-topology') return { ...stated, otherDatacenters: expansionFactor }
  const statedDatacenters = new Set(stated.factors.map(({ datacenter }) => datacenter.value))
  return {
    ...stated,
    factors: [
      ...previous.factors.filter(({ datacenter }) => !statedDatacenters.has(datacenter.value)),
      ...stated.factors,
    ],
    otherDatacenters: previous.otherDatacenters.kind === 'absent' ? expansionFactor : previous.otherDatacenters,
  }
}

function toFactorFact(count: Fact<number>): Fact<CqlReplicationFactor> {
  if (count.kind !== 'known') return count
  return known({ total: count.value, transient: 0 }, count.span)
}

/**
 * Returns the replication factor of each datacenter, in source order and followed by the expanded datacenters.
 *
 * Returns undefined if a factor is unknown or the strategy does not place replicas by datacenter. From 4.0, entries
 * with RF 0 are dropped. In 3.x they remain, and EACH_QUORUM counts them.
 */
export function getEffectiveReplicationFactors(
  replication: CqlReplication,
  datacenters: Iterable<string>,
  series: VersionSeries,
): ReadonlyMap<string, CqlReplicationFactor> | undefined {
  if (replication.kind !== 'network-topology') return undefined
  const factors = new Map<string, CqlReplicationFactor>()
  for (const { datacenter, rf } of replication.factors) {
    if (rf.kind !== 'known') return undefined
    factors.set(datacenter.value, rf.value)
  }
  const expansionFactor = replication.otherDatacenters
  if (expansionFactor.kind === 'unknown') return undefined
  if (expansionFactor.kind === 'known' && hasReplicationBehavior('expands-replication-factor', series))
    for (const name of datacenters) if (!factors.has(name)) factors.set(name, expansionFactor.value)
  if (hasReplicationBehavior('drops-zero-factors', series))
    for (const [name, { total }] of factors) if (total === 0) factors.delete(name)
  return factors
}
