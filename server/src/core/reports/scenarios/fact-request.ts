/** The one block that asks for missing facts: lines for foretell.yaml, with a placeholder for each unknown value. */

import { unique } from '../../collections/lists.ts'
import { nameCommand } from '../../format/commands.ts'
import { escapeControlCharacters } from '../../format/escape.ts'
import { msg } from '../../format/message-template.ts'
import { bySurface, renderOn, type Surface, text } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { hasKnownNodes } from '../../model/cluster/cluster.ts'
import { canSimulate } from '../../model/cluster/complete-cluster.ts'
import { takesStatedFacts } from '../../model/cluster/single-node.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import { isOtherEnvironment } from '../../model/members/distribute-facts.ts'
import { listStandaloneMeshes } from '../../model/mesh/standalone-meshes.ts'
import { findClusterKey } from '../../project-config/cluster-config.ts'
import { buildScenario } from '../../simulation/scenario/scenario.ts'
import type { AssessedCluster } from '../../simulation/verdict/assess-failure.ts'
import { prepareAssessment } from '../../simulation/verdict/assess-failure.ts'
import type { UnstatedFact } from '../../simulation/verdict/missing-facts.ts'
import { isBeyondFacts, listMissingFacts } from '../../simulation/verdict/missing-facts.ts'
import { redactMessage } from '../../source/redact-secrets.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import { dirName } from '../../source/source-file.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

export interface FactRequest {
  readonly facts: readonly UnstatedFact[]
  /** The facts could change the answer, but its doubts would remain. */
  readonly settlesNothing?: boolean | undefined
  /** Set if the workspace has several clusters, so that the lines go under `clusters`. */
  readonly scope: { readonly name: string; readonly schemas: readonly string[] } | undefined
}

export function requestFacts(
  snapshot: Snapshot,
  cluster: Cluster,
  subject?: AssessedCluster,
  isOneFailure = false,
): FactRequest {
  if (!takesStatedFacts(cluster) && listRealClusters(snapshot, cluster).length > 0)
    return { facts: [], scope: undefined }

  const facts = listMissingFacts(cluster, listStandaloneMeshes(snapshot), subject, isOneFailure)
  return { facts, settlesNothing: subject && isBeyondFacts(subject, facts), scope: findScope(snapshot, cluster) }
}

const listRealClusters = ({ clusters }: Snapshot, { config }: Cluster): readonly Cluster[] =>
  clusters.filter(other => takesStatedFacts(other) && other.config.file === config.file)

/** `path` is that of the foretell.yaml, which need not exist yet. */
export function findScope(
  snapshot: Snapshot,
  cluster: Cluster,
  path = cluster.config.file?.path ?? '',
): FactRequest['scope'] {
  // The top level is never about the nodes of another environment, such as staging.
  const isElsewhere =
    hasKnownNodes(cluster) && takesStatedFacts(cluster) && isOtherEnvironment(cluster.name, cluster.nodes, path)
  if (listRealClusters(snapshot, cluster).length < 2 && !cluster.config.own && !isElsewhere) return undefined

  const folder = dirName(path)
  const schemas = hasKnownNodes(cluster)
    ? []
    : unique(cluster.keyspaces.map(({ statement }) => getOriginPath(statement).slice(folder ? folder.length + 1 : 0)))
  const key = findClusterKey(cluster.config, cluster.name)
  const isShared = snapshot.clusters.some(
    other => other.name !== cluster.name && findClusterKey(other.config, other.name) === key,
  )
  return { name: key === undefined || isShared ? cluster.name : key, schemas }
}

/** Asks about every cluster, or about one of which nothing is known. */
export function requestAllFacts(snapshot: Snapshot): readonly FactRequest[] {
  const everything = [
    { fact: 'nodes', datacenters: [], hosts: [] },
    { fact: 'replication', keyspace: null, datacenters: [] },
    { fact: 'levels', keyspace: null, keys: ['read', 'write'] },
  ] as const
  if (snapshot.clusters.length === 0) return [{ facts: everything, scope: undefined }]
  return snapshot.clusters.map(cluster =>
    requestFacts(
      snapshot,
      cluster,
      canSimulate(cluster) ? prepareAssessment(buildScenario(cluster), {}, snapshot) : undefined,
    ),
  )
}

const under = (key: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : [`${key}:`, ...lines.map(line => `  ${line}`)]

const formatDatacenters = (names: readonly string[]): readonly string[] =>
  names.length > 0 ? names.map(toYamlScalar) : ['<DATACENTER>']

const formatKeyspace = (name: string | null): string => (name === null ? '<KEYSPACE>' : toYamlScalar(name))

function formatFact(fact: UnstatedFact, needsNames: boolean): readonly string[] {
  switch (fact.fact) {
    case 'nodes': {
      const { hosts, datacenters } = fact
      const form =
        needsNames || hosts.length > 0 ? '{ racks: { <RACK>: [<NAME>] } }' : '{ nodes: <COUNT>, racks: <COUNT> }'
      const comment = hosts.length > 0 ? [`# hosts in your files: ${formatList(hosts, 6)}`] : []
      if (fact.isRest) comment.push('# if a datacenter does not exist, write { nodes: 0 }')
      return [...comment, ...formatDatacenters(datacenters).map(name => `${name}: ${form}`)]
    }
    case 'replication':
      if (fact.strategy) return [`${formatKeyspace(fact.keyspace)}: { replication: "${fact.strategy}:<RF>" }`]
      return [
        `${formatKeyspace(fact.keyspace)}: { replication: { ${formatDatacenters(fact.datacenters)
          .map(name => `${name}: <RF>`)
          .join(', ')} } }`,
      ]
    case 'levels': {
      const values = fact.keys.map(key => `${key}: ${key === 'clients' ? '[<DATACENTER>]' : '<LEVEL>'}`)
      return [`- { keyspace: ${formatKeyspace(fact.keyspace)}, ${values.join(', ')} }`]
    }
    default:
      return [`${fact.fact}: ${fact.fact === 'memory' ? '<SIZE>' : '<true|false>'}`]
  }
}

/** With `needsNames`, the nodes are asked for by name even if the files show no host. */
export function formatFactLines(requests: readonly FactRequest[], needsNames = false): readonly string[] {
  const list = (facts: readonly UnstatedFact[], kind: UnstatedFact['fact']): readonly string[] =>
    unique(facts.flatMap(fact => (fact.fact === kind ? formatFact(fact, needsNames) : [])))
  const format = (facts: readonly UnstatedFact[]): readonly string[] => [
    ...under('datacenters', list(facts, 'nodes')),
    ...under('keyspaces', list(facts, 'replication')),
    ...under('workloads', list(facts, 'levels')),
    ...list(facts, 'authentication'),
  ]
  const scoped = requests.flatMap(({ facts, scope }) => {
    const lines = format(facts)
    if (!scope || lines.length === 0) return []
    return under(toYamlScalar(scope.name), [
      ...(scope.schemas.length > 0 ? [`schemas: [${scope.schemas.map(toYamlScalar).join(', ')}]`] : []),
      ...lines,
    ])
  })
  return [
    ...format(requests.flatMap(({ facts, scope }) => (scope ? [] : facts))),
    ...under('clusters', scoped),
    ...list(
      requests.flatMap(({ facts }) => facts),
      'memory',
    ),
  ].map(line => escapeControlCharacters(redactMessage(line)))
}

export interface FactBlock {
  readonly text: string
  readonly lines: readonly string[]
}

/** Memory changes warnings about the heap, and no outage. */
const aboutOutages = (requests: readonly FactRequest[]): readonly FactRequest[] =>
  requests.map(({ facts, scope }) => ({ scope, facts: facts.filter(({ fact }) => fact !== 'memory') }))

/** Returns undefined if no stated fact would decide anything. */
export function askForFacts(requests: readonly FactRequest[], needsNames = false): FactBlock | undefined {
  const deciding = requests
    .flatMap(({ facts, settlesNothing }) => (settlesNothing && !needsNames ? [] : facts))
    .filter(({ assumed }) => !assumed)
  if (deciding.length === 0) return undefined
  const orSaved = deciding.every(({ fact }) => fact === 'nodes') && 'save the output of `nodetool status` here'
  const orAltered =
    deciding.every(fact => fact.fact === 'replication' && fact.keyspace === authKeyspaceName) &&
    'add your `ALTER KEYSPACE system_auth` statement to a .cql file here'
  const other = orSaved || orAltered
  return {
    text: msg`To get a definite answer, ${other && `${other}. Or `}copy these lines into foretell.yaml, and replace each placeholder:`,
    lines: formatFactLines(aboutOutages(requests), needsNames),
  }
}

const factNouns: { readonly [F in UnstatedFact['fact']]: string } = {
  nodes: 'nodes',
  replication: 'replication',
  levels: 'consistency levels',
  authentication: 'authentication setting',
  memory: 'memory',
}

/** Returns the sentence that leads from a decided answer to the block. `init --write` keeps an existing file. */
export function pointToFacts(requests: readonly FactRequest[], hasConfig: boolean, surface: Surface): string | false {
  const settling = requests.filter(({ settlesNothing }) => !settlesNothing)
  const nouns = unique(aboutOutages(settling).flatMap(({ facts }) => facts.map(({ fact }) => factNouns[fact])))
  const action = hasConfig
    ? bySurface(text`add the lines that ${nameCommand('init')} prints to foretell.yaml`, 'add them to foretell.yaml')
    : text`run ${nameCommand('init', '--write')} and edit ${bySurface('foretell.yaml', 'that file')}`
  return nouns.length > 0 && `To give your real ${formatList(nouns, nouns.length)}, ${renderOn(surface, action)}.`
}

/** Returns a plain scalar if YAML reads it back as the same string, otherwise a quoted scalar. */
export function toYamlScalar(text: string): string {
  return /^[A-Za-z][\w.-]*$/.test(text) && !/^(?:true|false|null|yes|no|on|off)$/i.test(text)
    ? text
    : JSON.stringify(text)
}

/** Asks where nothing can be simulated, unless the files have no sign of Cassandra. */
export const askAboutWorkspace = (snapshot: Snapshot, needsNames = false): FactBlock | undefined =>
  snapshot.clusters.length > 0 || !snapshot.coverage.complete
    ? askForFacts(requestAllFacts(snapshot), needsNames)
    : undefined
