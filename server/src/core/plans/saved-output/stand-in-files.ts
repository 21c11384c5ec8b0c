/**
 * Stand-in files for what only saved output knows. Procedures work by editing files, and saved output would not follow
 * those edits, so a plan is generated in a workspace that has these files instead of the output.
 */

import { unique } from '../../collections/lists.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { unnamedClusterName } from '../../model/cluster/cluster-name.ts'
import type { Node } from '../../model/node/node.ts'
import { isOnlyObserved } from '../../model/observed/cluster-membership.ts'
import { hasSameMap } from '../../model/observed/differences.ts'
import { findPrintedSetting } from '../../model/observed/observed-settings.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { knownValue } from '../../source/fact.ts'
import { dirName, joinPath, standInFolderName } from '../../source/source-file.ts'
import { chooseSeeds } from '../edits/seed-lists.ts'

export const getStandInFolder = ({ config }: Cluster): string =>
  joinPath(dirName(config.file?.path ?? ''), standInFolderName)

/** `changedNode` becomes a seed, so that a plan that removes or moves it covers the case that it is one. */
export function createStandInFiles(cluster: Cluster, changedNode: string | undefined): ReadonlyMap<string, string> {
  const folder = getStandInFolder(cluster)
  const running = getRunningCluster(cluster)
  const declaredSeeds = cluster.nodes.map(({ seeds }) => knownValue(seeds)).find(Boolean)
  const seeds = declaredSeeds?.map(({ value }) => value.text) ?? assumeSeeds(running, changedNode)
  const files = new Map<string, string>()
  const unpaired = new Set<Node | undefined>(cluster.unpairedNodes)
  for (const node of running.nodes.filter(member => isOnlyObserved(member) && !unpaired.has(member.declared))) {
    files.set(`${folder}/${node.name}/cassandra.yaml`, formatCassandraYaml(node, running, seeds))
    const [datacenter, rack] = [knownValue(node.location.datacenter), knownValue(node.location.rack)]
    if (datacenter !== undefined && rack !== undefined)
      files.set(`${folder}/${node.name}/cassandra-rackdc.properties`, `dc=${datacenter}\nrack=${rack}\n`)
  }
  return files
}

/** Returns the script that gives the keyspaces of `planned`, a copy without the output, their observed replication. */
export function createStandInSchema(cluster: Cluster, planned: Cluster): ReadonlyMap<string, string> {
  const statements = getRunningCluster(cluster).keyspaces.flatMap(keyspace => formatStatement(keyspace, planned) ?? [])
  return new Map(statements.length > 0 ? [[`${getStandInFolder(cluster)}/schema.cql`, statements.join('')]] : [])
}

const getHost = ({ name, observed }: Node): string =>
  normalizeIpAddress(observed?.address ?? '') ?? name.replace(/[^\w.-]/g, '-')

function assumeSeeds({ nodes, datacenters }: Cluster, changedNode: string | undefined): readonly string[] {
  const seeds = datacenters.flatMap(datacenter => chooseSeeds(datacenter.nodes))
  const others = nodes.filter(({ name }, index) => name === changedNode || (index === 0 && seeds.length === 0))
  return unique([...seeds, ...others.map(getHost)])
}

/** The settings that procedures depend on, beyond those that identify a node. */
const copiedSettings = [
  'authenticator',
  'authorizer',
  'max_hint_window',
  'hinted_handoff_enabled',
  'storage_compatibility_mode',
]

/** The snitch is replaced by one that reads the location from a file, unless it needs no file. */
function formatCassandraYaml(node: Node, { nodes, version }: Cluster, seeds: readonly string[]): string {
  const stated = [node.version, version].find(candidate => candidate.stated)
  const clusterName = nodes.map(other => knownValue(other.clusterName)).find(Boolean) ?? unnamedClusterName
  const [tokens, tokenCount] = [knownValue(node.tokens), knownValue(node.tokenCount)]
  const outputs = nodes.find(other => other.runningSettings?.length)?.runningSettings ?? []
  const copied = copiedSettings.flatMap(
    name => outputs.map(output => findPrintedSetting(output, name)).find(Boolean) ?? [],
  )
  const lines = [
    stated && `# foretell: cassandra ${stated.series}${stated.patch === undefined ? '' : `.${stated.patch}`}`,
    `cluster_name: ${JSON.stringify(clusterName)}`,
    `num_tokens: ${tokenCount ?? 16}`,
    tokens?.length === 1 && `initial_token: ${tokens[0]}`,
    `partitioner: org.apache.cassandra.dht.${knownValue(node.partitioner) ?? 'Murmur3Partitioner'}`,
    `endpoint_snitch: ${knownValue(node.snitch) === 'SimpleSnitch' ? 'SimpleSnitch' : 'GossipingPropertyFileSnitch'}`,
    `listen_address: ${JSON.stringify(getHost(node))}`,
    'commitlog_sync: periodic',
    'commitlog_sync_period_in_ms: 10000',
    'seed_provider:',
    '  - class_name: org.apache.cassandra.locator.SimpleSeedProvider',
    '    parameters:',
    `      - seeds: ${JSON.stringify(seeds.join(','))}`,
    ...copied.map(({ name, value }) => /^[\w.]{1,200}$/.test(value.value) && `${name}: ${value.value}`),
  ]
  return `${lines.filter(Boolean).join('\n')}\n`
}

/** Returns the statement that gives a keyspace its observed replication, unless the files already do. */
function formatStatement(keyspace: Keyspace, { keyspaces }: Cluster): string | undefined {
  const replication = getRingReplication(keyspace)
  const declared = keyspaces.find(({ name, isObserved }) => name === keyspace.name && !isObserved)
  const declaredReplication = declared && getRingReplication(declared)
  if (!keyspace.isObserved || !replication) return undefined
  if (declaredReplication && hasSameMap(declaredReplication, replication)) return undefined
  const factors =
    replication.kind === 'simple' ? [['replication_factor', replication.rf] as const] : [...replication.rfByDatacenter]
  const options = factors.map(
    ([name, { total, transient }]) =>
      `, '${name.replaceAll("'", "''")}': ${transient > 0 ? `'${total}/${transient}'` : total}`,
  )
  const strategy = replication.kind === 'simple' ? 'SimpleStrategy' : 'NetworkTopologyStrategy'
  const verb = declared || keyspace.isSystem ? 'ALTER' : 'CREATE'
  return `${verb} KEYSPACE "${keyspace.name}" WITH replication = {'class': '${strategy}'${options.join('')}};\n`
}
