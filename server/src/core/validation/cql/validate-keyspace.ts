/**
 * Reproduces the server's validation of CREATE and ALTER KEYSPACE, with all errors and warnings. An unknown fact never
 * causes an error.
 */

import {
  cqlFalseValues,
  cqlTrueValues,
  findSystemKeyspace,
  getReplicationStrategyStatus,
  hasReplicationBehavior,
  listKeyspaceProperties,
  maxKeyspaceNameLength,
  stripLocatorPackage,
  systemKeyspaces,
} from '../../catalog/cql-replication.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { sum } from '../../collections/lists.ts'
import { type Fact, knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { findClosestName } from '../../strings/closest-name.ts'
import type { CqlConstant, CqlKeyspaceStatement, CqlMap } from '../../syntax/cql/syntax-tree.ts'
import { validateCqlSyntax } from './grammar/validate-syntax.ts'
import type { KeyspaceError, KeyspaceValidationResult, KeyspaceWarning } from './keyspace-result.ts'
import type { CqlReplication, CqlReplicationFactor } from './replication.ts'
import {
  findCqlMapValue,
  findCqlProperty,
  getEffectiveReplicationFactors,
  parseReplicationFactor,
  readReplication,
  resolveReplication,
} from './replication-map.ts'
import { type CqlServerState, createUnknownCqlServerState } from './server-state.ts'

/** Checks that a statement has no syntax or semantic error that can be proven from the statement alone. */
export function isKeyspaceStatementValid(statement: CqlKeyspaceStatement, series: VersionSeries): boolean {
  return (
    validateCqlSyntax(statement, series).accepted !== false &&
    validateKeyspaceStatement(statement, createUnknownCqlServerState(series)).errors.length === 0
  )
}

/** Validates a syntactically valid statement against the state of the server. */
export function validateKeyspaceStatement(
  statement: CqlKeyspaceStatement,
  server: CqlServerState,
): KeyspaceValidationResult {
  if (isNoOp(statement, server)) return { errors: [], warnings: [], replication: undefined }
  const statedErrors = [
    ...validateName(statement, server),
    ...validateProperties(statement, server.series),
    ...validateReplication(statement, server),
  ]
  const stated =
    statedErrors.length === 0
      ? readReplication(findCqlProperty(statement.properties, 'replication'), server.series)
      : undefined
  if (!stated) return { errors: statedErrors, warnings: [], replication: undefined }
  const previous = typeof server.previous === 'object' ? server.previous : undefined
  const replication = resolveReplication(previous, stated, server.series, server.defaultRf)
  const errors = validateResolved(statement, replication, server)
  const warnings = errors.length === 0 ? collectWarnings(statement, replication, server) : []
  return { errors, warnings, replication }
}

/** Checks for CREATE … IF NOT EXISTS of an existing keyspace, or ALTER … IF EXISTS of a missing one. */
function isNoOp({ kind, conditional }: CqlKeyspaceStatement, { previous }: CqlServerState): boolean {
  return conditional && (kind === 'create-keyspace' ? typeof previous === 'object' : previous === 'none')
}

function validateName(statement: CqlKeyspaceStatement, server: CqlServerState): readonly KeyspaceError[] {
  const { name } = statement
  if (!name || name.placeholder) return []
  const kind =
    statement.kind === 'create-keyspace'
      ? validateNewName(name.text, statement.conditional, server)
      : validateExistingName(name.text, server)
  return kind ? [{ kind, span: name.span, text: name.text }] : []
}

function validateNewName(
  name: string,
  conditional: boolean,
  { series, previous }: CqlServerState,
): 'bad-name' | 'system-keyspace' | 'already-exists' | undefined {
  if (!/^\w+$/.test(name) || name.length > maxKeyspaceNameLength) return 'bad-name'
  const system = findSystemKeyspace(name, series)
  if (system?.kind === 'fixed' || system?.kind === 'virtual') return 'system-keyspace'
  const exists = typeof previous === 'object' || (system !== undefined && previous === undefined)
  return exists && !conditional ? 'already-exists' : undefined
}

function validateExistingName(
  name: string,
  { series, previous }: CqlServerState,
): 'system-keyspace' | 'does-not-exist' | undefined {
  const system = findSystemKeyspace(name, series)
  if (system && system.kind !== 'replicated') return 'system-keyspace'
  const isInOtherVersions = !system && Object.hasOwn(systemKeyspaces, name)
  return previous === 'none' || (previous === undefined && isInOtherVersions) ? 'does-not-exist' : undefined
}

function validateProperties({ properties }: CqlKeyspaceStatement, series: VersionSeries): readonly KeyspaceError[] {
  const accepted = listKeyspaceProperties(series)
  return properties.flatMap(({ name, value }): readonly KeyspaceError[] => {
    if (!accepted.includes(name.value)) return [{ kind: 'unknown-property', span: name.span, text: name.value }]
    if (!value || (value.kind === 'constant' && value.placeholder)) return []
    const text = value.kind === 'constant' ? value.text : '{…}'
    if (name.value === 'durable_writes' && !isValidDurableWrites(value, series))
      return [{ kind: 'bad-durable-writes', span: value.span, text }]
    if (name.value === 'fast_path' && value.kind === 'constant' && !/^(?:simple|up|keyspace)$/i.test(text))
      return [{ kind: 'bad-fast-path', span: value.span, text }]
    return []
  })
}

function isValidDurableWrites(value: CqlConstant | CqlMap, series: VersionSeries): boolean {
  if (value.kind === 'map') return false
  const text = value.text.toLowerCase()
  return (
    cqlTrueValues.has(text) || cqlFalseValues.has(text) || !hasReplicationBehavior('refuses-bad-durable-writes', series)
  )
}

/** Validates the `replication` property as written, before defaults and earlier replication are applied. */
function validateReplication(statement: CqlKeyspaceStatement, server: CqlServerState): readonly KeyspaceError[] {
  const { name, span } = statement
  const isCreate = statement.kind === 'create-keyspace'
  const property = findCqlProperty(statement.properties, 'replication')
  if (!property) return isCreate ? [{ kind: 'no-replication', span: name?.span ?? span, text: name?.text ?? '' }] : []
  const { value } = property
  if (!value) return []
  if (value.kind === 'constant')
    return value.placeholder ? [] : [{ kind: 'replication-not-a-map', span: value.span, text: value.text }]
  if (value.entries.length > 0) return validateMap(statement, value, server)
  return isCreate ? [{ kind: 'no-class', span: value.span, text: '' }] : []
}

function validateMap(statement: CqlKeyspaceStatement, map: CqlMap, server: CqlServerState): readonly KeyspaceError[] {
  const strategy = findCqlMapValue(map, 'class')
  if (!strategy) {
    if (map.entries.some(({ key }) => key.placeholder)) return []
    const misspelled = map.entries.find(({ key }) => findClosestName(key.text, ['class']))
    return [{ kind: 'no-class', span: map.span, text: misspelled?.key.text ?? '' }]
  }
  if (strategy.placeholder) return []
  const status = getReplicationStrategyStatus(strategy.text, server.series)
  if (status === 'unknown') return []
  if (status !== 'usable') return [{ kind: 'strategy', span: strategy.span, text: strategy.text, detail: status }]
  return stripLocatorPackage(strategy.text) === 'NetworkTopologyStrategy'
    ? validateNetworkTopology(statement, map, server)
    : validateSimpleStrategy(map, strategy, server.series)
}

function validateSimpleStrategy(map: CqlMap, strategy: CqlConstant, series: VersionSeries): readonly KeyspaceError[] {
  const errors: KeyspaceError[] = []
  for (const { key } of map.entries) {
    if (key.text !== 'class' && key.text !== 'replication_factor' && !key.placeholder)
      errors.push({ kind: 'simple-with-option', span: key.span, text: key.text, detail: strategy.text })
  }
  const rf = findCqlMapValue(map, 'replication_factor')
  if (rf) return [...errors, ...validateFactor(rf, 'replication_factor', series)]
  const mayHaveFactor =
    map.entries.some(({ key }) => key.placeholder) || hasReplicationBehavior('default-keyspace-factor', series)
  if (!mayHaveFactor) errors.push({ kind: 'simple-without-factor', span: strategy.span, text: strategy.text })
  return errors
}

function validateFactor(value: CqlConstant, option: string, series: VersionSeries): readonly KeyspaceError[] {
  if (value.placeholder || parseReplicationFactor(value.text, series).ok) return []
  return [{ kind: 'bad-factor', span: value.span, text: value.text, detail: option }]
}

function validateNetworkTopology(
  statement: CqlKeyspaceStatement,
  map: CqlMap,
  server: CqlServerState,
): readonly KeyspaceError[] {
  const { series, datacenters } = server
  const errors: KeyspaceError[] = []
  const expansion = findExpansion(map, series)
  if (expansion && !hasReplicationBehavior('expands-replication-factor', series))
    errors.push({ kind: 'factor-option-in-network-topology', span: expansion.span, text: expansion.text })

  // Some versions drop an entry such as `'dc2': 0` before they validate, so its datacenter need not exist.
  const dropsZero = hasReplicationBehavior('drops-zero-factors', series) && expansion?.rf !== 'malformed'
  const entries = listDatacenterEntries(map).filter(
    ({ key, value }) => key.placeholder || !value || value.placeholder || !dropsZero || value.text !== '0',
  )
  for (const { key, value } of entries) {
    if (key.placeholder || !value || value.placeholder) continue
    errors.push(...validateFactor(value, key.text, series))
    if (hasReplicationBehavior('refuses-unknown-datacenter', series) && datacenters && !datacenters.has(key.text))
      errors.push({ kind: 'unknown-datacenter', span: key.span, text: key.text })
  }

  if (
    entries.length === 0 &&
    hasReplicationBehavior('refuses-no-datacenter', series) &&
    !mayHaveDatacenters(statement, map, expansion, server)
  )
    errors.push({ kind: 'no-datacenter', span: map.span, text: '' })
  return errors
}

function listDatacenterEntries({ entries }: CqlMap): CqlMap['entries'] {
  return entries.filter(({ key }) => key.text !== 'class' && key.text !== 'replication_factor')
}

/** The `replication_factor` option, which expands to the datacenters that the statement does not name. */
interface Expansion {
  readonly span: Span
  readonly text: string
  /** Cassandra ignores a malformed value. It then expands nothing, and does not drop datacenters with RF 0 either. */
  readonly rf: CqlReplicationFactor | 'malformed' | 'unknown'
}

function findExpansion({ entries }: CqlMap, series: VersionSeries): Expansion | undefined {
  const entry = entries.findLast(({ key }) => key.text === 'replication_factor')
  if (!entry) return undefined
  const { key, value } = entry
  const parsed = value && !value.placeholder ? parseReplicationFactor(value.text, series) : undefined
  const failure = parsed ? 'malformed' : 'unknown'
  return {
    span: key.span,
    text: value?.text ?? '',
    rf: parsed?.ok ? parsed.value : failure,
  }
}

/** Checks whether a keyspace may still get datacenters when none remain in its replication map. */
function mayHaveDatacenters(
  statement: CqlKeyspaceStatement,
  map: CqlMap,
  expansion: Expansion | undefined,
  { series, previous, datacenters }: CqlServerState,
): boolean {
  const isAlter = statement.kind === 'alter-keyspace'
  if (!expansion) {
    if (listDatacenterEntries(map).length > 0) return false
    const mayInheritFactor = previous === undefined || (typeof previous === 'object' && previous.kind === 'simple')
    return hasReplicationBehavior('default-keyspace-factor', series) || (isAlter && mayInheritFactor)
  }
  if (expansion.rf === 'malformed') return false
  if (isAlter && previous === undefined) return true
  if (expansion.rf !== 'unknown' && expansion.rf.total === 0) return false
  const zeroed = new Set(map.entries.map(({ key }) => key.text))
  return !datacenters || [...datacenters.keys()].some(name => !zeroed.has(name))
}

/** Validates the resolved replication: transient replication, guardrails, and the datacenters of system_auth. */
function validateResolved(
  statement: CqlKeyspaceStatement,
  replication: CqlReplication,
  server: CqlServerState,
): readonly KeyspaceError[] {
  const isSystem = findSystemKeyspace(statement.name?.text ?? '', server.series) !== undefined
  return [
    ...listKnownFactors(replication).flatMap(rf => [
      ...validateTransient(rf, server),
      ...(isSystem ? [] : validateGuardrails(rf, server)),
    ]),
    ...(isSystem ? [] : validateStrategyEnabled(replication, server)),
    ...(statement.name?.text === 'system_auth' ? validateSystemAuth(replication, server) : []),
  ]
}

interface LocatedFactor {
  /** The datacenter or option that has this replication factor. */
  readonly option: string
  readonly rf: CqlReplicationFactor
  readonly span: Span
}

function listKnownFactors(replication: CqlReplication): readonly LocatedFactor[] {
  const locate = (option: string, fact: Fact<CqlReplicationFactor>): readonly LocatedFactor[] =>
    fact.kind === 'known' ? [{ option, rf: fact.value, span: fact.span ?? replication.span }] : []
  if (replication.kind === 'simple') return locate('replication_factor', replication.rf)
  if (replication.kind !== 'network-topology') return []
  return [
    ...replication.factors.flatMap(({ datacenter, rf }) => locate(datacenter.value, rf)),
    ...locate('replication_factor', replication.otherDatacenters),
  ]
}

function formatFactor({ total, transient }: CqlReplicationFactor): string {
  return transient > 0 ? `${total}/${transient}` : String(total)
}

function validateTransient({ option, rf, span }: LocatedFactor, server: CqlServerState): readonly KeyspaceError[] {
  if (rf.transient === 0) return []
  const text = formatFactor(rf)
  if (knownValue(server.transientReplication) === false) return [{ kind: 'transient-off', span, text, detail: option }]
  return (knownValue(server.tokensPerNode) ?? 1) > 1
    ? [{ kind: 'transient-with-vnodes', span, text, detail: option }]
    : []
}

function validateGuardrails({ rf, span }: LocatedFactor, server: CqlServerState): readonly KeyspaceError[] {
  if (rf.total === 0) return []
  const { series, minRfGuardrail, maxRfGuardrail } = server
  const text = formatFactor(rf)
  const full = rf.total - rf.transient
  const min = knownValue(minRfGuardrail) ?? -1
  const max = knownValue(maxRfGuardrail) ?? -1
  const errors: KeyspaceError[] = []
  if (hasReplicationBehavior('minimum-factor-guardrail', series) && min > 0 && full < min)
    errors.push({ kind: 'below-minimum-factor', span, text, detail: String(min) })
  if (hasReplicationBehavior('maximum-factor-guardrail', series) && max > 0 && full > max)
    errors.push({ kind: 'above-maximum-factor', span, text, detail: String(max) })
  return errors
}

function validateStrategyEnabled(
  { kind, span }: CqlReplication,
  { series, simpleStrategyEnabled }: CqlServerState,
): readonly KeyspaceError[] {
  const isDisabled =
    hasReplicationBehavior('simple-strategy-guardrail', series) && knownValue(simpleStrategyEnabled) === false
  return kind === 'simple' && isDisabled ? [{ kind: 'simple-strategy-off', span, text: 'SimpleStrategy' }] : []
}

function validateSystemAuth(
  replication: CqlReplication,
  { series, datacenters }: CqlServerState,
): readonly KeyspaceError[] {
  if (!datacenters || !hasReplicationBehavior('system-auth-names-every-datacenter', series)) return []
  const factors = getEffectiveReplicationFactors(replication, datacenters.keys(), series)
  if (!factors) return []
  return [...datacenters].flatMap(([name, nodes]): readonly KeyspaceError[] =>
    nodes > 0 && !factors.has(name)
      ? [{ kind: 'system-auth-without-datacenter', span: replication.span, text: name }]
      : [],
  )
}

function countFullReplicas(
  replication: CqlReplication,
  datacenters: ReadonlyMap<string, number>,
  series: VersionSeries,
): number | undefined {
  if (replication.kind === 'simple') {
    const rf = knownValue(replication.rf)
    return rf && rf.total - rf.transient
  }
  const factors = getEffectiveReplicationFactors(replication, datacenters.keys(), series)
  return factors && [...factors.values()].reduce((sum, { total, transient }) => sum + total - transient, 0)
}

function collectWarnings(
  statement: CqlKeyspaceStatement,
  replication: CqlReplication,
  server: CqlServerState,
): readonly KeyspaceWarning[] {
  const { series, datacenters, previous } = server
  if (!datacenters) return []
  const isSystem = findSystemKeyspace(statement.name?.text ?? '', series) !== undefined
  const warnings = isSystem ? [] : [...findExcessiveFactors(replication, datacenters, series)]
  if (
    statement.kind === 'alter-keyspace' &&
    typeof previous === 'object' &&
    hasReplicationBehavior('warns-of-full-repair', series)
  ) {
    const oldCount = countFullReplicas(previous, datacenters, series)
    const newCount = countFullReplicas(replication, datacenters, series)
    if (oldCount !== undefined && newCount !== undefined && newCount > oldCount)
      warnings.push({ kind: 'full-repair-needed' })
  }
  return warnings
}

function* findExcessiveFactors(
  replication: CqlReplication,
  datacenters: ReadonlyMap<string, number>,
  series: VersionSeries,
): Iterable<KeyspaceWarning> {
  if (replication.kind === 'simple') {
    const rf = knownValue(replication.rf)?.total ?? 0
    const nodes = sum([...datacenters.values()])
    if (rf > nodes) yield { kind: 'factor-exceeds-nodes', datacenter: undefined, rf, nodes }
  }
  for (const [name, { total }] of getEffectiveReplicationFactors(replication, datacenters.keys(), series) ?? []) {
    const nodes = datacenters.get(name) ?? 0
    if (nodes > 0 && total > nodes) yield { kind: 'factor-exceeds-nodes', datacenter: name, rf: total, nodes }
  }
}
