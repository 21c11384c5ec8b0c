/**
 * Decides which replication maps of a keyspace may be in effect. Only numbers put scripts in order, so either of
 * `add_ohio.cql` and `expand_to_lyon.cql` may have run last.
 * An ALTER in a rollback has not run, and one that is new in a `diff` runs last. One may have run if it is in source
 * code, has a placeholder for its keyspace, or is in a script that its tool skips or that is named like a cleanup.
 *
 * With several maps, the keyspace's own replication is unknown. Code that can try each calls `listPossibleKeyspaces`.
 */

import { groupBy } from '../../collections/group-by.ts'
import { keepBest, sumBy } from '../../collections/lists.ts'
import { isStatedSchema } from '../../project-config/cluster-config.ts'
import { detectEnvironment, type Environment } from '../../source/environments.ts'
import { knownValue } from '../../source/fact.ts'
import { getEmbedding, isDeploymentDefault, isRendered } from '../../source/rendered-file.ts'
import { dirName, joinPath } from '../../source/source-file.ts'
import { getSpanText } from '../../source/span.ts'
import { compareAscending } from '../../strings/compare-strings.ts'
import type { CqlDropOrUse, CqlKeyspaceStatement, ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import type { KeyspaceRecord } from '../../syntax/saved-output/saved-output.ts'
import type { CqlReplication } from '../../validation/cql/replication.ts'
import { getEffectiveReplicationFactors } from '../../validation/cql/replication-map.ts'
import type { Cluster, PossibleReplication } from '../cluster/cluster.ts'
import { normalizeReplication } from './competing-definitions.ts'
import { getCqlSchemaPath } from './schema-precedence.ts'
import { getSeries } from './script-series.ts'

export interface KeyspaceStep {
  readonly statement: CqlKeyspaceStatement | CqlDropOrUse
  readonly script: ParsedCql
  /** The statement may not have run, or may be about another keyspace. */
  readonly isOptional: boolean
}

/** Statements whose order is known. */
type History = readonly KeyspaceStep[]

/** Runs statements on an empty cluster. Returns undefined if they leave no replication that Cassandra accepts. */
type Replay = (steps: History) => PossibleReplication | undefined

/** One way in which a history may have ended. `step` has set the map. */
interface Ending {
  readonly map: PossibleReplication
  readonly step: KeyspaceStep
  readonly history: History
}

const isAlter = ({ statement }: KeyspaceStep): boolean => statement.kind === 'alter-keyspace'
const isCreation = ({ statement }: KeyspaceStep): boolean => statement.kind === 'create-keyspace'
/** What an operator sets by itself, as for system_auth, comes before any script. */
const isInitial = (step: KeyspaceStep): boolean => !isAlter(step) || isDeploymentDefault(step.statement.span)
const getStepSeries = ({ script }: KeyspaceStep): string => getSeries(getCqlSchemaPath(script))

/** A program may take any branch, so each of its statements stands alone. Whatever creates the keyspace comes first. */
export function groupIntoHistories(steps: readonly KeyspaceStep[]): readonly History[] {
  const histories = groupBy(steps, step => (getEmbedding(step.script.file) ? step : getStepSeries(step)))
  return [...histories.values()].sort((a, b) => Number(b.some(isInitial)) - Number(a.some(isInitial)))
}

/** Lists the different maps that may be in effect, the one with the fewest replicas first. */
export function listPossibleReplications(
  all: readonly History[],
  cluster: Cluster | undefined,
  replay: Replay,
): readonly PossibleReplication[] {
  const histories = cluster ? selectForCluster(all, cluster) : selectFirstVariant(all)
  const creation = histories.flat().filter(isCreation).slice(0, 1)
  const replayHistory: Replay = steps => replay(steps.some(isCreation) ? steps : [...creation, ...steps])
  const endings = histories.flatMap(history => listEndings(history, replayHistory))
  const last = endings.filter(ending => !endings.some(other => runsAfter(other, ending, cluster)))
  const maps = (cluster ? selectObserved(last, cluster, replayHistory) : last).map(({ map }) => map)
  return [...groupBy(maps, ({ statement }) => normalizeReplication(statement)).values()]
    .map(([map]) => map!)
    .sort(compareStrength)
}

/** A history ends with its last certain statement that sets the replication, or with an optional one after that. */
function listEndings(history: History, replay: Replay): readonly Ending[] {
  const isCertain = ({ isOptional }: KeyspaceStep): boolean => !isOptional
  const runs = history.flatMap(step => (isCertain(step) ? [] : [history.filter(at => at === step || isCertain(at))]))
  return [history.filter(isCertain), ...runs].flatMap(run => {
    const map = replay(run)
    const step = run.find(({ statement }) => statement === map?.statement)
    return map && step ? { map, step, history } : []
  })
}

/** Checks whether one ending is certain to replace that of another history. */
function runsAfter({ step, history }: Ending, earlier: Ending, cluster: Cluster | undefined): boolean {
  if (step.isOptional || isInitial(step) || history === earlier.history) return false

  const [own, other] = [step, earlier.step].map(getEnvironment)
  if (!cluster && own && other && own !== other) return false

  // Two scripts that both create the keyspace are alternatives, whatever else they do.
  if (isInitial(earlier.step)) return !history.some(isCreation) || !isCreation(earlier.step)

  // An ALTER that is new in a `diff` runs after the old ones, and one in a script that foretell.yaml lists after the
  // rest.
  if (step.script.isNew || earlier.step.script.isNew) return !earlier.step.script.isNew
  if (cluster && isStated(step, cluster) && !isStated(earlier.step, cluster)) return true

  // A plan continues the statements of a manifest or a program in `schema_001_….cql` beside it.
  const continued = joinPath(dirName(getCqlSchemaPath(earlier.step.script)), 'schema.cql')
  return (
    isRendered(earlier.step.script.file) && !history.some(isCreation) && getStepSeries(step) === getSeries(continued)
  )
}

const getEnvironment = (step: KeyspaceStep): Environment | undefined => detectEnvironment(getStepSeries(step))

const isStated = ({ script }: KeyspaceStep, { config }: Cluster): boolean =>
  config.own !== undefined && isStatedSchema(config, config.own, getCqlSchemaPath(script))

/**
 * `staging/replication.cql` does not run in production, or on a cluster that has a script of its own. Elsewhere it may.
 * A cluster whose name shows no environment prefers the scripts for production.
 */
function selectForCluster(histories: readonly History[], cluster: Cluster): readonly History[] {
  const named = cluster.environment
  const steps = histories.flat()
  const own = named ?? 'production'
  const created = steps.filter(isCreation).map(getEnvironment)
  const hasOwn = named === 'production' || steps.some(step => isAlter(step) && getEnvironment(step) === own)
  const fits = (step: KeyspaceStep): boolean =>
    isInitial(step) || (getEnvironment(step) ?? own) === own || isStated(step, cluster)
  return histories.map(history => {
    if (history.some(fits)) return history
    if (hasOwn) return []
    const isAtHome = histories.length === 1 || created.includes(getEnvironment(history[0]!))
    return isAtHome ? history : history.map(step => ({ ...step, isOptional: true }))
  })
}

/** Without nodes, scripts that create a keyspace differently are for different clusters, and are replayed apart. */
function selectFirstVariant(histories: readonly History[]): readonly History[] {
  const keys = histories.map(history => {
    const { statement, script } = history.find(isCreation) ?? {}
    return statement?.kind === 'create-keyspace' && !getEmbedding(script!.file) && normalizeReplication(statement)
  })
  return histories.filter((_, index) => !keys[index] || keys[index] === keys.find(Boolean))
}

/** Keeps the map that saved output shows, or else the histories that have passed through it. */
function selectObserved(endings: readonly Ending[], cluster: Cluster, replay: Replay): readonly Ending[] {
  const names = endings.map(({ step }) => step.statement.name?.text)
  const record = cluster.observed?.keyspaces.find(({ name }) => names.includes(name.value))
  if (!record || endings.some(({ step }) => step.script.isNew)) return endings
  const isShown = (map: PossibleReplication | undefined): boolean => !!map && isRecorded(map, record, cluster)
  return keepBest(
    endings,
    ({ map }) => isShown(map),
    ({ history }) => history.some(step => isAlter(step) && isShown(replay([step]))),
  )
}

function isRecorded({ replication }: PossibleReplication, { options }: KeyspaceRecord, cluster: Cluster): boolean {
  const names = cluster.datacenters.map(({ name }) => name)
  const factors =
    replication.kind === 'simple'
      ? [['replication_factor', knownValue(replication.rf)] as const]
      : [...(getEffectiveReplicationFactors(replication, names, cluster.version.series) ?? [])]
  const written = factors.flatMap(([name, rf]) => (rf?.total === 0 ? [] : `${name}:${rf?.total}`))
  const shown = options.flatMap(({ key, value }) => (value.value === '0' ? [] : `${key.value}:${value.value}`))
  return written.sort().join() === shown.sort().join()
}

type Replicated = Pick<PossibleReplication, 'replication'>

/** Puts the map with the fewest replicas first. A tie goes by the text, so that the names of scripts decide nothing. */
export function compareStrength({ replication: a }: Replicated, { replication: b }: Replicated): number {
  const [left, right] = [listFactors(a), listFactors(b)]
  return (
    Math.min(...left) - Math.min(...right) ||
    sumBy(left, Number) - sumBy(right, Number) ||
    compareAscending(getSpanText(a.span), getSpanText(b.span))
  )
}

function listFactors(replication: CqlReplication): readonly number[] {
  if (replication.kind !== 'simple' && replication.kind !== 'network-topology') return []
  const facts =
    replication.kind === 'simple'
      ? [replication.rf]
      : [...replication.factors.map(({ rf }) => rf), replication.otherDatacenters]
  return facts.flatMap(rf => knownValue(rf)?.total || [])
}
