/**
 * What the server answers to CREATE and ALTER KEYSPACE, as far as facts reach: every reason to refuse, every warning.
 * Unknown facts refuse nothing.
 */
import {
  falseWords,
  keyspacePropertiesOf,
  longestKeyspaceName,
  replicationBehaves,
  strategyFate,
  strategyName,
  systemKeyspaceOf,
  systemKeyspaces,
  trueWords,
} from '../../catalog/cql-replication.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { type Fact, knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import type { CqlConstant, CqlKeyspaceStatement, CqlMap } from '../../syntax/cql/file.ts'
import { judgeSyntax } from './grammar/statement.ts'
import type { KeyspaceVerdict, KeyspaceWarning, Refusal } from './keyspace-verdict.ts'
import type { Replication, ReplicationFactor } from './replication.ts'
import {
  effectiveFactors,
  mapValue,
  propertyOf,
  readFactor,
  readReplication,
  settleReplication,
} from './replication-map.ts'
import { bareServerState, type ServerState } from './server-state.ts'

/** Whether a statement changes anything: syntax and meaning, as far as the statement alone proves. */
export function statementStands(statement: CqlKeyspaceStatement, line: ReleaseLine): boolean {
  return (
    judgeSyntax(statement, line).accepted !== false &&
    judgeKeyspaceStatement(statement, bareServerState(line)).refusals.length === 0
  )
}

/** The server's answer to a statement whose syntax it takes. */
export function judgeKeyspaceStatement(statement: CqlKeyspaceStatement, situation: ServerState): KeyspaceVerdict {
  if (changesNothing(statement, situation)) return { refusals: [], warnings: [], replication: undefined }
  const stated = [
    ...nameRefusals(statement, situation),
    ...propertyRefusals(statement, situation.line),
    ...replicationRefusals(statement, situation),
  ]
  const written =
    stated.length === 0 ? readReplication(propertyOf(statement.properties, 'replication'), situation.line) : undefined
  if (!written) return { refusals: stated, warnings: [], replication: undefined }
  const before = typeof situation.before === 'object' ? situation.before : undefined
  const replication = settleReplication(before, written, situation.line, situation.defaultFactor)
  const refusals = settledRefusals(statement, replication, situation)
  const warnings = refusals.length === 0 ? warningsOf(statement, replication, situation) : []
  return { refusals, warnings, replication }
}

/** CREATE … IF NOT EXISTS of what is there, ALTER … IF EXISTS of what is not. */
function changesNothing({ kind, conditional }: CqlKeyspaceStatement, { before }: ServerState): boolean {
  return conditional && (kind === 'create-keyspace' ? typeof before === 'object' : before === 'none')
}

function nameRefusals(statement: CqlKeyspaceStatement, situation: ServerState): readonly Refusal[] {
  const { name } = statement
  if (!name || name.placeholder) return []
  const kind =
    statement.kind === 'create-keyspace'
      ? problemOfNewName(name.text, statement.conditional, situation)
      : problemOfOldName(name.text, situation)
  return kind ? [{ kind, at: name.span, what: name.text }] : []
}

function problemOfNewName(
  name: string,
  conditional: boolean,
  { line, before }: ServerState,
): 'bad-name' | 'system-keyspace' | 'already-exists' | undefined {
  if (!/^\w+$/.test(name) || name.length > longestKeyspaceName) return 'bad-name'
  const system = systemKeyspaceOf(name, line)
  if (system?.kind === 'fixed' || system?.kind === 'virtual') return 'system-keyspace'
  const isThere = typeof before === 'object' || (system !== undefined && before === undefined)
  return isThere && !conditional ? 'already-exists' : undefined
}

function problemOfOldName(
  name: string,
  { line, before }: ServerState,
): 'system-keyspace' | 'does-not-exist' | undefined {
  const system = systemKeyspaceOf(name, line)
  if (system && system.kind !== 'replicated') return 'system-keyspace'
  const isOfOtherReleases = !system && Object.hasOwn(systemKeyspaces, name)
  return before === 'none' || (before === undefined && isOfOtherReleases) ? 'does-not-exist' : undefined
}

function propertyRefusals({ properties }: CqlKeyspaceStatement, line: ReleaseLine): readonly Refusal[] {
  const accepted = keyspacePropertiesOf(line)
  return properties.flatMap(({ name, value }): readonly Refusal[] => {
    if (!accepted.includes(name.value)) return [{ kind: 'unknown-property', at: name.span, what: name.value }]
    if (!value || (value.kind === 'constant' && value.placeholder)) return []
    const what = value.kind === 'constant' ? value.text : '{…}'
    if (name.value === 'durable_writes' && !takesDurableWrites(value, line))
      return [{ kind: 'bad-durable-writes', at: value.span, what }]
    if (name.value === 'fast_path' && value.kind === 'constant' && !/^(?:simple|up|keyspace)$/i.test(what))
      return [{ kind: 'bad-fast-path', at: value.span, what }]
    return []
  })
}

function takesDurableWrites(value: CqlConstant | CqlMap, line: ReleaseLine): boolean {
  if (value.kind === 'map') return false
  const word = value.text.toLowerCase()
  return trueWords.has(word) || falseWords.has(word) || !replicationBehaves('refuses-bad-durable-writes', line)
}

/** What the property `replication` states, before anything is settled. */
function replicationRefusals(statement: CqlKeyspaceStatement, situation: ServerState): readonly Refusal[] {
  const { name, span } = statement
  const creates = statement.kind === 'create-keyspace'
  const property = propertyOf(statement.properties, 'replication')
  if (!property) return creates ? [{ kind: 'no-replication', at: name?.span ?? span, what: name?.text ?? '' }] : []
  const { value } = property
  if (!value) return []
  if (value.kind === 'constant')
    return value.placeholder ? [] : [{ kind: 'replication-not-a-map', at: value.span, what: value.text }]
  if (value.entries.length > 0) return mapRefusals(statement, value, situation)
  return creates ? [{ kind: 'no-class', at: value.span, what: '' }] : []
}

function mapRefusals(statement: CqlKeyspaceStatement, map: CqlMap, situation: ServerState): readonly Refusal[] {
  const strategy = mapValue(map, 'class')
  if (!strategy) {
    if (map.entries.some(({ key }) => key.placeholder)) return []
    const misspelt = map.entries.find(({ key }) => /^class$/i.test(key.text))
    return [{ kind: 'no-class', at: map.span, what: misspelt?.key.text ?? '' }]
  }
  if (strategy.placeholder) return []
  const fate = strategyFate(strategy.text, situation.line)
  if (fate === 'unknown') return []
  if (fate !== 'usable') return [{ kind: 'strategy', at: strategy.span, what: strategy.text, of: fate }]
  return strategyName(strategy.text) === 'NetworkTopologyStrategy'
    ? networkTopologyRefusals(statement, map, situation)
    : simpleRefusals(map, strategy, situation.line)
}

function simpleRefusals(map: CqlMap, strategy: CqlConstant, line: ReleaseLine): readonly Refusal[] {
  const refusals: Refusal[] = []
  for (const { key } of map.entries) {
    if (key.text !== 'class' && key.text !== 'replication_factor' && !key.placeholder)
      refusals.push({ kind: 'simple-with-option', at: key.span, what: key.text, of: strategy.text })
  }
  const factor = mapValue(map, 'replication_factor')
  if (factor) return [...refusals, ...badFactor(factor, 'replication_factor', line)]
  const mayBeGiven =
    map.entries.some(({ key }) => key.placeholder) || replicationBehaves('default-keyspace-factor', line)
  if (!mayBeGiven) refusals.push({ kind: 'simple-without-factor', at: strategy.span, what: strategy.text })
  return refusals
}

function badFactor(value: CqlConstant, option: string, line: ReleaseLine): readonly Refusal[] {
  if (value.placeholder || readFactor(value.text, line).ok) return []
  return [{ kind: 'bad-factor', at: value.span, what: value.text, of: option }]
}

function networkTopologyRefusals(
  statement: CqlKeyspaceStatement,
  map: CqlMap,
  situation: ServerState,
): readonly Refusal[] {
  const { line, datacenters } = situation
  const refusals: Refusal[] = []
  const expansion = expansionOf(map, line)
  if (expansion && !replicationBehaves('expands-replication-factor', line))
    refusals.push({ kind: 'factor-option-in-network-topology', at: expansion.at, what: expansion.text })
  const dropsZero = replicationBehaves('drops-zero-factors', line) && expansion?.factor !== 'malformed'
  const kept = datacenterEntries(map).filter(
    ({ key, value }) => key.placeholder || !value || value.placeholder || !dropsZero || value.text !== '0',
  )
  for (const { key, value } of kept) {
    if (key.placeholder || !value || value.placeholder) continue
    refusals.push(...badFactor(value, key.text, line))
    if (replicationBehaves('refuses-unknown-datacenter', line) && datacenters && !datacenters.has(key.text))
      refusals.push({ kind: 'unknown-datacenter', at: key.span, what: key.text })
  }
  if (
    kept.length === 0 &&
    replicationBehaves('refuses-no-datacenter', line) &&
    !mayHaveDatacenters(statement, map, expansion, situation)
  )
    refusals.push({ kind: 'no-datacenter', at: map.span, what: '' })
  return refusals
}

function datacenterEntries({ entries }: CqlMap): CqlMap['entries'] {
  return entries.filter(({ key }) => key.text !== 'class' && key.text !== 'replication_factor')
}

/** The option `replication_factor`, which expands to the datacenters that the statement does not name. */
interface Expansion {
  readonly at: Span
  readonly text: string
  /** A malformed factor is swallowed: nothing expands, and nothing of 0 is dropped either. */
  readonly factor: ReplicationFactor | 'malformed' | 'unknown'
}

function expansionOf({ entries }: CqlMap, line: ReleaseLine): Expansion | undefined {
  const entry = entries.findLast(({ key }) => key.text === 'replication_factor')
  if (!entry) return undefined
  const { key, value } = entry
  const parsed = value && !value.placeholder ? readFactor(value.text, line) : undefined
  const failure = parsed ? 'malformed' : 'unknown'
  return {
    at: key.span,
    text: value?.text ?? '',
    factor: parsed?.ok ? parsed.value : failure,
  }
}

/** Whether datacenters may come from elsewhere, where a map keeps none of its own. */
function mayHaveDatacenters(
  statement: CqlKeyspaceStatement,
  map: CqlMap,
  expansion: Expansion | undefined,
  { line, before, datacenters }: ServerState,
): boolean {
  const alters = statement.kind === 'alter-keyspace'
  if (!expansion) {
    if (datacenterEntries(map).length > 0) return false
    const keepsOld = before === undefined || (typeof before === 'object' && before.kind === 'simple')
    return replicationBehaves('default-keyspace-factor', line) || (alters && keepsOld)
  }
  if (expansion.factor === 'malformed') return false
  if (alters && before === undefined) return true
  if (expansion.factor !== 'unknown' && expansion.factor.total === 0) return false
  const zeroed = new Set(map.entries.map(({ key }) => key.text))
  return !datacenters || [...datacenters.keys()].some(name => !zeroed.has(name))
}

/** What the settled factors break: transient replication, guardrails, system_auth's datacenters. */
function settledRefusals(
  statement: CqlKeyspaceStatement,
  replication: Replication,
  situation: ServerState,
): readonly Refusal[] {
  const isSystem = systemKeyspaceOf(statement.name?.text ?? '', situation.line) !== undefined
  return [
    ...knownFactors(replication).flatMap(factor => [
      ...transientRefusals(factor, situation),
      ...(isSystem ? [] : guardrailRefusals(factor, situation)),
    ]),
    ...(isSystem ? [] : simpleStrategyRefusals(replication, situation)),
    ...(statement.name?.text === 'system_auth' ? systemAuthRefusals(replication, situation) : []),
  ]
}

interface PlacedFactor {
  /** The datacenter or option that it is the factor of. */
  readonly of: string
  readonly factor: ReplicationFactor
  readonly at: Span
}

function knownFactors(replication: Replication): readonly PlacedFactor[] {
  const placed = (of: string, fact: Fact<ReplicationFactor>): readonly PlacedFactor[] =>
    fact.kind === 'known' ? [{ of, factor: fact.value, at: fact.span ?? replication.span }] : []
  if (replication.kind === 'simple') return placed('replication_factor', replication.factor)
  if (replication.kind !== 'network-topology') return []
  return [
    ...replication.factors.flatMap(({ datacenter, factor }) => placed(datacenter.value, factor)),
    ...placed('replication_factor', replication.otherDatacenters),
  ]
}

function sayFactor({ total, transient }: ReplicationFactor): string {
  return transient > 0 ? `${total}/${transient}` : String(total)
}

function transientRefusals({ of, factor, at }: PlacedFactor, situation: ServerState): readonly Refusal[] {
  if (factor.transient === 0) return []
  const what = sayFactor(factor)
  if (knownValue(situation.transientReplication) === false) return [{ kind: 'transient-off', at, what, of }]
  return (knownValue(situation.tokensPerNode) ?? 1) > 1 ? [{ kind: 'transient-with-vnodes', at, what, of }] : []
}

function guardrailRefusals({ factor, at }: PlacedFactor, situation: ServerState): readonly Refusal[] {
  if (factor.total === 0) return []
  const { line, minimumFactorFail, maximumFactorFail } = situation
  const what = sayFactor(factor)
  const full = factor.total - factor.transient
  const least = knownValue(minimumFactorFail) ?? -1
  const most = knownValue(maximumFactorFail) ?? -1
  const refusals: Refusal[] = []
  if (replicationBehaves('minimum-factor-guardrail', line) && least > 0 && full < least)
    refusals.push({ kind: 'below-minimum-factor', at, what, of: String(least) })
  if (replicationBehaves('maximum-factor-guardrail', line) && most > 0 && full > most)
    refusals.push({ kind: 'above-maximum-factor', at, what, of: String(most) })
  return refusals
}

function simpleStrategyRefusals(
  { kind, span }: Replication,
  { line, simpleStrategyEnabled }: ServerState,
): readonly Refusal[] {
  const isOff = replicationBehaves('simple-strategy-guardrail', line) && knownValue(simpleStrategyEnabled) === false
  return kind === 'simple' && isOff ? [{ kind: 'simple-strategy-off', at: span, what: 'SimpleStrategy' }] : []
}

function systemAuthRefusals(replication: Replication, { line, datacenters }: ServerState): readonly Refusal[] {
  if (!datacenters || !replicationBehaves('system-auth-names-every-datacenter', line)) return []
  const settled = effectiveFactors(replication, datacenters.keys(), line)
  if (!settled) return []
  return [...datacenters].flatMap(([name, nodes]): readonly Refusal[] =>
    nodes > 0 && !settled.has(name)
      ? [{ kind: 'system-auth-without-datacenter', at: replication.span, what: name }]
      : [],
  )
}

function totalFull(
  replication: Replication,
  datacenters: ReadonlyMap<string, number>,
  line: ReleaseLine,
): number | undefined {
  if (replication.kind === 'simple') {
    const factor = knownValue(replication.factor)
    return factor && factor.total - factor.transient
  }
  const factors = effectiveFactors(replication, datacenters.keys(), line)
  return factors && [...factors.values()].reduce((sum, { total, transient }) => sum + total - transient, 0)
}

function warningsOf(
  statement: CqlKeyspaceStatement,
  replication: Replication,
  situation: ServerState,
): readonly KeyspaceWarning[] {
  const { line, datacenters, before } = situation
  if (!datacenters) return []
  const isSystem = systemKeyspaceOf(statement.name?.text ?? '', line) !== undefined
  const warnings = isSystem ? [] : [...factorsAboveNodes(replication, datacenters, line)]
  if (
    statement.kind === 'alter-keyspace' &&
    typeof before === 'object' &&
    replicationBehaves('warns-of-full-repair', line)
  ) {
    const old = totalFull(before, datacenters, line)
    const now = totalFull(replication, datacenters, line)
    if (old !== undefined && now !== undefined && now > old) warnings.push({ kind: 'full-repair-needed' })
  }
  return warnings
}

function* factorsAboveNodes(
  replication: Replication,
  datacenters: ReadonlyMap<string, number>,
  line: ReleaseLine,
): Iterable<KeyspaceWarning> {
  if (replication.kind === 'simple') {
    const factor = knownValue(replication.factor)?.total ?? 0
    const nodes = [...datacenters.values()].reduce((sum, count) => sum + count, 0)
    if (factor > nodes) yield { kind: 'factor-exceeds-nodes', datacenter: undefined, factor, nodes }
  }
  for (const [name, { total }] of effectiveFactors(replication, datacenters.keys(), line) ?? []) {
    const nodes = datacenters.get(name) ?? 0
    if (nodes > 0 && total > nodes) yield { kind: 'factor-exceeds-nodes', datacenter: name, factor: total, nodes }
  }
}
