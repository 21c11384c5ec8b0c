/**
 * Builds the scenario that `simulate` and `resilience` evaluate: the cluster in the files, with assumptions for what
 * the files do not state and with any replication that the user asked to try. If there is saved output, the scenario
 * starts from the running cluster and from the nodes that are down in it.
 *
 * Rules, assertions and restart batches work on the original cluster, so an assumption made here never affects them.
 */

import { type RingReplication, unknownDatacenter } from '../../analysis/ring/cluster-topology.ts'
import { lazy, memoizeByKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import { describeAssumedPlaces, listAssumedClientSettings } from '../../model/client/assumed-settings.ts'
import { findUnnamedKeyspace } from '../../model/client/name-keyspace.ts'
import { getAssumedFactor } from '../../model/cluster/assumed-layout.ts'
import { type Cluster, type Datacenter, hasKnownNodes, type Keyspace } from '../../model/cluster/cluster.ts'
import { copyCluster } from '../../model/cluster/copy-cluster.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import type { PreparedCluster } from '../../model/cluster/prepared-cluster.ts'
import { isSingleNodeCluster } from '../../model/cluster/single-node.ts'
import { suggestsLogins } from '../../model/keyspace/login-signs.ts'
import {
  authKeyspaceName,
  findLoginWorkload,
  findPossibleLoginWorkload,
  type LoginWorkload,
} from '../../model/keyspace/logins.ts'
import { type DerivedReplication, deriveReplication } from '../../model/observed/derived-replication.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import type { RequestedReplication } from '../../project-config/replication-text.ts'
import { parseReplicationOption } from '../../project-config/replication-text.ts'
import { knownValue } from '../../source/fact.ts'
import { countAssumedNodes, listAssumedLocations } from '../wording/assumed-node-messages.ts'
import { assumeDatacenters } from './assumed-datacenter.ts'
import {
  buildLoginScenario,
  createSimpleStrategy,
  describeDefaultAuthReplication,
  type LoginScenario,
} from './login-scenario.ts'
import { prepareCluster } from './prepare-cluster.ts'
import { formatReplication } from './replication-option.ts'
import { getSavedState, listSavedStateAssumptions, listSavedStateNotices, type SavedState } from './saved-state.ts'
import {
  buildKeyspace,
  describeReading,
  findSkipReason,
  listReadings,
  needsUnplacedNodes,
} from './scenario-keyspaces.ts'

/** Not a valid CQL name, so it cannot collide with a real keyspace. */
export const assumedKeyspaceName = '(assumed)'

export interface ScenarioOptions {
  /**
   * In the syntax of `parseReplicationOption`. It replaces the replication of `keyspaces`, or else of every user
   * keyspace.
   */
  readonly replication?: string | undefined
  readonly keyspaces?: readonly string[] | undefined
  /** Treats the nodes that saved output shows as down as if they were up. */
  readonly allUp?: boolean | undefined
  /** States that authentication is disabled, unless the input shows that it is enabled. */
  readonly noAuth?: boolean | undefined
  /**
   * Set if a program acts on the result, as on an assertion or a restart batch. It then gains none of the assumptions
   * that an answer makes about clients, logins and nodes. The `gate` still shows the assumed nodes, and does not pass
   * because of them.
   */
  readonly strict?: 'gate' | 'other' | undefined
}

export interface Scenario {
  /** The original object if nothing is assumed or replaced. */
  readonly cluster: PreparedCluster
  /** A program acts on the result: the gate, an assertion or a plan. */
  readonly isStrict: boolean
  /** Sentences to show above the results. They also appear in `assuming`. */
  readonly notices: readonly string[]
  /** The one of `notices` which says that a keyspace is made up, because the files have none to simulate. */
  readonly schemaNotice: string | undefined
  /** Keyspaces whose replication is a guess, because no file states one. */
  readonly assumedKeyspaces: ReadonlySet<string>
  /** The replication that is assumed or requested instead of one from the files. */
  readonly substitute: RingReplication | undefined
  /** Set if `substitute` comes from the `Owns` column of saved output. */
  readonly derived: DerivedReplication | undefined
  /** Keyspaces that cannot be simulated, each with the reason as a clause. */
  readonly skippedKeyspaces: ReadonlyMap<string, string>
  /**
   * The further readings of the keyspaces whose maps compete, while `cluster` has the one with the fewest replicas.
   * Such a keyspace also counts as skipped, except in a verdict on which all its readings agree.
   */
  readonly rivalKeyspaces: readonly Keyspace[]
  /** Some nodes are in the placeholder datacenter, which has no clients. */
  readonly hasUnplacedNodes: boolean
  /** Undefined without authentication, or if `system_auth` cannot be simulated. */
  readonly logins: LoginScenario | undefined
  /** The logins that the cluster would have. Set only if it is unknown whether authentication is enabled. */
  readonly possibleLogins: LoginScenario | undefined
  /** Nothing suggests the `possibleLogins`, so an answer assumes that there are none. */
  readonly assumesNoLogins: boolean
  /** Undefined without saved output. */
  readonly savedState: SavedState | undefined
  /** What is assumed because saved output, a deployment or a client does not show it, in addition to `notices`. */
  readonly assuming: readonly string[]
}

export function buildScenario(cluster: Cluster, options: ScenarioOptions = {}): Scenario {
  const { replication, keyspaces, allUp = false, noAuth = false, strict } = options
  const isKeyspaceRelevant =
    replication !== undefined || keyspaces?.includes(authKeyspaceName) || findUnnamedKeyspace(cluster)
  return getCachedScenario(
    getRunningCluster(cluster),
    JSON.stringify({
      replication,
      keyspaces: isKeyspaceRelevant ? keyspaces : undefined,
      allUp,
      noAuth,
      strict,
    }),
  )
}

const getCachedScenario = memoizeByKey((given: Cluster, key: string): Scenario => {
  const options: ScenarioOptions = JSON.parse(key)
  const parsed = options.replication === undefined ? undefined : parseReplicationOption(options.replication)
  const requested = parsed?.ok ? parsed.value : undefined
  const original = prepareCluster(
    given,
    options.strict === 'other' ? 'strict' : (options.strict ?? 'answer'),
    options.keyspaces,
    requested,
  )

  // Nodes get a datacenter first, because an assumed replication depends on the datacenters and their sizes.
  const placement = assumeDatacenters(original, listNamedDatacenters(original, requested))
  const datacenters = placement?.datacenters ?? original.datacenters
  const chosen = chooseReplications(
    original,
    copyCluster(original, { datacenters, keyspaces: [] }),
    requested,
    options.keyspaces,
  )

  const { replications, isAssumed, derived } = chosen
  const { cluster, skippedKeyspaces, rivalKeyspaces } = applyReplications(original, datacenters, replications)
  const { keyspaces } = cluster
  const [changed] = replications.values()
  const isUnchanged = !placement && replications.size + rivalKeyspaces.length === 0

  const savedState = getSavedState(original, options.allUp === true)
  const buildLogins = (workload: LoginWorkload | undefined) =>
    workload && !skippedKeyspaces.has(authKeyspaceName)
      ? buildLoginScenario(original, workload, keyspaces, !isAssumed && replications.has(authKeyspaceName))
      : undefined
  const possibleLogins = options.noAuth ? undefined : buildLogins(findPossibleLoginWorkload(original))
  // If the authenticator is unknown and nothing suggests logins, an ordinary answer assumes that there are none. A
  // strict one, such as that of the gate, does not.
  const assumesNoLogins = !!possibleLogins && !options.strict && !savedState && !suggestsLogins(original)
  // This classifies every query of the clients. The search for remedies builds many scenarios, and shows none.
  const getAssumptions = lazy(() =>
    listAssumptions(original, possibleLogins !== undefined && (assumesNoLogins || savedState !== undefined)),
  )

  return {
    cluster: isUnchanged ? original : cluster,
    isStrict: options.strict !== undefined,
    savedState,
    assumesNoLogins,
    get assuming() {
      return getAssumptions()
    },
    notices: [
      ...[countAssumedNodes(original) ?? []].flat(),
      ...(savedState ? listSavedStateNotices(savedState) : []),
      ...describeReplications(original, chosen),
      ...keyspaces.filter(({ name }) => rivalKeyspaces.some(rival => rival.name === name)).map(describeReading),
      ...(placement ? [placement.assumption] : []),
    ],
    schemaNotice: describeMissingSchema(original, chosen),
    assumedKeyspaces: new Set(isAssumed ? replications.keys() : []),
    substitute: changed,
    derived,
    skippedKeyspaces,
    rivalKeyspaces,
    hasUnplacedNodes: placement?.hasUnplacedNodes ?? false,
    logins: buildLogins(findLoginWorkload(original)),
    possibleLogins,
  }
})

function applyReplications(
  original: PreparedCluster,
  datacenters: readonly Datacenter[],
  replications: ChosenReplications['replications'],
): Pick<Scenario, 'cluster' | 'skippedKeyspaces' | 'rivalKeyspaces'> {
  const skippedKeyspaces = new Map<string, string>()
  const rivalKeyspaces: Keyspace[] = []
  const buildKeyspaces = (cluster: Cluster): readonly Keyspace[] =>
    unique([...original.keyspaces.map(({ name }) => name), ...replications.keys()]).flatMap(name => {
      // Replication and clients are resolved against the real datacenters, where there are any.
      const owner = original.datacenters.length > 0 ? original : cluster
      const keyspace = buildKeyspace(original, owner, name, replications.get(name))
      const reason = findSkipReason(keyspace, cluster)
      if (reason !== undefined) skippedKeyspaces.set(name, reason)
      const [shown = keyspace, ...others] = listReadings(keyspace, cluster)
      rivalKeyspaces.push(...others)
      return needsUnplacedNodes(shown, cluster) ? [] : shown
    })
  return { cluster: copyCluster(original, { datacenters }, { buildKeyspaces }), skippedKeyspaces, rivalKeyspaces }
}

function listAssumptions(cluster: Cluster, assumesNoLogins: boolean): readonly string[] {
  const { observed, nodes, keyspaces } = cluster
  const cause = observed
    ? 'the saved nodetool output does not show whether it is enabled'
    : 'nothing in the files suggests logins'
  return unique([
    ...(observed ? listSavedStateAssumptions(cluster) : []),
    ...(assumesNoLogins ? [`Authentication is assumed to be disabled, because ${cause}.`] : []),
    ...nodes.flatMap(({ deployment }) => deployment?.assumptions ?? []),
    ...listAssumedLocations(cluster),
    ...keyspaces.flatMap(({ name, writtenName }) =>
      writtenName ? `The keyspace that is created as \`${writtenName}\` is assumed to be ${name}.` : [],
    ),
    ...describeAssumedPlaces(cluster),
    ...listAssumedClientSettings(cluster).map(({ text }) => text),
  ])
}

function listNamedDatacenters({ keyspaces }: Cluster, requested: RequestedReplication | undefined): readonly string[] {
  if (requested?.kind === 'networkTopology') return [...requested.rfByDatacenter.keys()]
  return keyspaces.flatMap(({ replication }) =>
    replication.kind === 'network-topology' ? replication.factors.map(({ datacenter }) => datacenter.value) : [],
  )
}

interface ChosenReplications extends Partial<Pick<Scenario, 'derived'>> {
  readonly replications: ReadonlyMap<string, RingReplication>
  readonly isAssumed: boolean
}

/** Chooses the keyspaces whose replication is replaced, by name. */
function chooseReplications(
  original: Cluster,
  cluster: Cluster,
  requested: RequestedReplication | undefined,
  selected: readonly string[] | undefined,
): ChosenReplications {
  const userKeyspaces = original.keyspaces.filter(({ isSystem }) => !isSystem)
  const logins = findLoginWorkload(original)
  const replace = (names: readonly string[], replication: RingReplication) => ({
    replications: new Map(names.map(name => [name, replication])),
    isAssumed: requested === undefined,
  })

  if (requested) {
    const replication =
      requested.kind === 'uniform' ? replicateInEachDatacenter(cluster, () => requested.factor) : requested
    if (selected) return replace(selected, replication)
    return replace(
      userKeyspaces.length > 0 ? userKeyspaces.map(({ name }) => name) : listAssumedKeyspaceNames(original),
      replication,
    )
  }

  if (selected?.includes(authKeyspaceName) && logins && !logins.keyspace)
    return replace([authKeyspaceName], createSimpleStrategy(logins.defaultRf))

  // Without a schema, the replication is derived from the `Owns` column of saved output, or else assumed.
  const hasSchema = userKeyspaces.some(keyspace => listReadings({ ...keyspace, cluster }, cluster).length > 0)
  const isWhole = isClusterComplete(original) || isSingleNodeCluster(original)
  const replication = replicateInEachDatacenter(cluster, ({ nodes }) =>
    Math.min(getAssumedFactor(nodes), isWhole ? nodes.length : Infinity),
  )
  const names = hasSchema ? [] : listAssumedKeyspaceNames(original)
  const derived = hasSchema ? undefined : deriveReplication(original)
  if (!derived) return replace(names, replication)
  const { keyspace } = derived
  if (keyspace === undefined) return { ...replace(names, derived.replication), derived }
  const others = names.filter(name => name !== keyspace && name !== assumedKeyspaceName)
  const replications = new Map([[keyspace, derived.replication], ...replace(others, replication).replications])
  return { replications, isAssumed: true, derived }
}

/**
 * Returns names for assumed keyspaces. The workloads in foretell.yaml name the keyspaces that a missing schema would
 * create. So do the clients of an application that asks about its production.
 */
function listAssumedKeyspaceNames(cluster: Cluster): readonly string[] {
  const { config, keyspaces, clients } = cluster
  const ofClients = hasKnownNodes(cluster) ? [] : clients.flatMap(({ keyspace }) => knownValue(keyspace) ?? [])
  const names = [...config.workloads.map(({ keyspace }): string => keyspace), ...ofClients].filter(
    name => name !== authKeyspaceName && !keyspaces.some(keyspace => keyspace.name === name),
  )
  return names.length > 0 ? unique(names) : [assumedKeyspaceName]
}

function replicateInEachDatacenter(
  { datacenters }: Cluster,
  getRf: (datacenter: Datacenter) => number,
): RingReplication {
  const real = datacenters.filter(({ name }) => name !== unknownDatacenter || datacenters.length === 1)
  const factors = real.map(datacenter => [datacenter.name, { total: getRf(datacenter), transient: 0 }] as const)
  return { kind: 'networkTopology', rfByDatacenter: new Map(factors) }
}

function describeReplications(
  original: Cluster,
  { replications, isAssumed, derived }: ChosenReplications,
): readonly string[] {
  const others = new Map([...replications].filter(([, replication]) => replication !== derived?.replication))
  const [first] = others.values()
  return [
    ...(derived ? [describeDerivation(derived)] : []),
    ...(first ? [describeChange(original, [...others.keys()], first, isAssumed)] : []),
  ]
}

function describeMissingSchema(original: Cluster, chosen: ChosenReplications): string | undefined {
  const isMadeUp = chosen.isAssumed && !chosen.derived && chosen.replications.has(assumedKeyspaceName)
  return isMadeUp ? describeReplications(original, chosen)[0] : undefined
}

function describeChange(
  original: Cluster,
  names: readonly string[],
  replication: RingReplication,
  isAssumed: boolean,
): string {
  const text = formatReplication(replication)
  if (!isAssumed) return `These results assume the replication you entered (${text}). It is not read from a file.`
  if (names.includes(authKeyspaceName)) return describeDefaultAuthReplication(replication)
  const hasSchema = original.keyspaces.some(({ isSystem }) => !isSystem)
  const problem = hasSchema ? 'No keyspace in the files can be simulated' : 'No schema was found for this cluster'
  const subject = names.includes(assumedKeyspaceName)
    ? `these results are for an assumed keyspace (${text})`
    : msg`the replication of [keyspace|keyspaces] ${names} is assumed (${text})`
  const source = original.observed
    ? '`nodetool describecluster` (4.0 and later) or `DESCRIBE SCHEMA`'
    : '`DESCRIBE SCHEMA` as a .cql file'
  return `${problem}, so ${subject}. Add the output of ${source} to get real results.`
}

function describeDerivation({ replication, total, keyspace, isLowerBound, mayBeSystem }: DerivedReplication): string {
  const subject = keyspace === undefined ? 'the keyspaces' : `keyspace ${keyspace}`
  const factors = total === 0 ? 'no replicas' : formatReplication(replication)
  return joinSentences(
    `The replication of ${subject} (${factors}) is derived from the \`Owns\` column of nodetool.`,
    isLowerBound && 'Where every node owns 100 %, the real RF may be higher.',
    mayBeSystem && 'A cluster without user keyspaces shows the same numbers.',
    'Add the output of `nodetool describecluster` (4.0 and later) or `DESCRIBE SCHEMA` to get real results.',
  )
}
