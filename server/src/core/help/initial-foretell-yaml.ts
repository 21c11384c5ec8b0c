/**
 * Generator for an initial foretell.yaml. It has a commented-out entry for each fact that the workspace does not state.
 * Nothing in it is active, because Foretell could only guess the values.
 */

import { unique } from '../collections/lists.ts'
import { escapeControlCharacters } from '../format/escape.ts'
import { type Cluster, listClustersWithNodes } from '../model/cluster/cluster.ts'
import { isDevelopmentCluster } from '../model/cluster/single-node.ts'
import { getWorkloads } from '../model/keyspace/workload.ts'
import type { Snapshot } from '../workspace/snapshot.ts'

/** An explanation, and the YAML that it introduces. */
type Section = readonly [explanation: string, lines: readonly string[]]

export function generateInitialForetellYaml(snapshot: Snapshot): string {
  const clusters = listClustersWithNodes(snapshot)
  const own = clusters.filter(cluster => clusters.length === 1 || !isDevelopmentCluster(cluster))
  const [first, second] = unique(own.flatMap(({ datacenters }) => datacenters.map(({ name }) => toYamlScalar(name))))
  const sections: readonly Section[] = [
    ['The Cassandra version. Stating it finds more problems.', listVersionLines(clusters)],
    ...(clusters.length > 1 ? [describeClusters(own)] : own.flatMap(describeCluster)),
    [
      'The MTU of the network (measure it with `tracepath`), and each link between datacenters.',
      second === undefined
        ? []
        : [
            'network:',
            '  underlayMtu: 1500',
            '  links:',
            `    - { between: [${first}, ${second}], roundTrip: 80ms, rate: 1Gbit/s }`,
          ],
    ],
    ['The longest outage that must not need a repair.', ['longestOutage: 3h']],
    [
      'The time in which every table is repaired once.',
      own.length > 0 && own.every(({ repairJobs = [] }) => repairJobs.length > 0) ? [] : ['repair: { interval: 7d }'],
    ],
  ]
  const lines = [
    '## Facts that the Cassandra and WireGuard files do not contain. Every key is optional.',
    '## The values are examples. Correct those that you need, and remove their "# ".',
    '## Run `foretell schema` for a description of each key.',
    ...sections.flatMap(([explanation, yaml]) =>
      yaml.length === 0 ? [] : ['', `## ${explanation}`, ...yaml.map(line => `# ${line}`)],
    ),
  ]
  return `${lines.map(escapeControlCharacters).join('\n')}\n`
}

function listVersionLines(clusters: readonly Cluster[]): readonly string[] {
  const open = clusters.find(({ version }) => !version.stated)
  return open || clusters.length === 0 ? [`cassandra: "${open?.version.series ?? '5.0'}"`] : []
}

function describeClusters(clusters: readonly Cluster[]): Section {
  const entries = clusters.flatMap(cluster => [
    `  ${toYamlScalar(cluster.name)}:`,
    ...describeCluster(cluster).flatMap(([, lines]) => lines.map(line => `    ${line}`)),
  ])
  const explanation =
    'Facts about each cluster. If `foretell nodes` shows a keyspace in the wrong one, add `schemas: [PATH]`.'
  return [explanation, entries.length === 0 ? [] : ['clusters:', ...entries]]
}

const maxExamples = 3

function describeCluster({ datacenters, keyspaces }: Cluster): readonly Section[] {
  const own = keyspaces.filter(({ isSystem }) => !isSystem)
  const withoutClients = own.filter(keyspace => getWorkloads(keyspace).every(({ config }) => !config))
  const under = (key: string, lines: readonly string[]) => (lines.length === 0 ? [] : [`${key}:`, ...lines])
  return [
    [
      'What each datacenter is for (operational, analytics or search), and the data volume of a node.',
      under(
        'datacenters',
        datacenters.map(({ name }) => `  ${toYamlScalar(name)}: { role: operational, disk: 1TiB }`),
      ),
    ],
    [
      'How clients use the keyspaces for which no client was found. List their datacenters in `clients`.',
      under(
        'workloads',
        withoutClients
          .slice(0, maxExamples)
          .map(
            ({ name }) =>
              `  - { keyspace: ${toYamlScalar(name)}, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [] }`,
          ),
      ),
    ],
    [
      'Failures that the cluster must survive. Foretell checks them in the editor and in CI.',
      under(
        'assertions',
        own.slice(0, maxExamples).map(({ name }) => `  - ${name} survives any 1 node`),
      ),
    ],
  ]
}

/** Returns a plain scalar if YAML reads it back as the same string, otherwise a quoted scalar. */
function toYamlScalar(text: string): string {
  return /^[A-Za-z][\w.-]*$/.test(text) && !/^(?:true|false|null|yes|no|on|off)$/i.test(text)
    ? text
    : JSON.stringify(text)
}
