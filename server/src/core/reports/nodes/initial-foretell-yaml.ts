/**
 * Generator for an initial foretell.yaml. It has a commented-out entry for each fact that the workspace does not state.
 * Nothing in it is active, because Foretell could only guess the values.
 */

import { unique } from '../../collections/lists.ts'
import { escapeControlCharacters } from '../../format/escape.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { listClustersWithNodes, listUserKeyspaceNames } from '../../model/cluster/cluster.ts'
import { isDevelopmentCluster } from '../../model/cluster/single-node.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { formatFactLines, requestAllFacts, toYamlScalar } from '../scenarios/fact-request.ts'

/** An explanation, and the YAML that it introduces. */
type Section = readonly [explanation: string, lines: readonly string[]]

/** Beside an existing foretell.yaml, it has only the missing facts. */
export function generateInitialForetellYaml(snapshot: Snapshot): string {
  const missing = formatFactLines(requestAllFacts(snapshot))
  const exists = snapshot.configs.all.length === 1 && snapshot.configs.all[0]!.file !== undefined
  if (exists && missing.length === 0) return '## foretell.yaml lacks no fact that the answers depend on.\n'
  const sections: readonly Section[] = [
    [`What your files do not say. Fill in each <…>, and remove the "# ".`, missing],
    ...(exists ? [] : listExamples(snapshot)),
  ]
  const paragraphs = sections.flatMap(([explanation, yaml]) =>
    yaml.length === 0 ? [] : [`## ${explanation}`, ...yaml.map(line => `# ${line}`), ''],
  )
  const closing = exists
    ? 'Add these entries to those in your foretell.yaml.'
    : 'Every key is optional, and the values are examples. `foretell schema` describes them all.'
  return `${[...paragraphs, `## ${closing}`].map(escapeControlCharacters).join('\n')}\n`
}

function listExamples(snapshot: Snapshot): readonly Section[] {
  const clusters = listClustersWithNodes(snapshot)
  const own = clusters.filter(cluster => clusters.length === 1 || !isDevelopmentCluster(cluster))
  const [first, second] = unique(own.flatMap(({ datacenters }) => datacenters.map(({ name }) => toYamlScalar(name))))
  const assertions = unique(own.flatMap(listUserKeyspaceNames))
    .slice(0, 3)
    .map(name => `  - ${name} survives any 1 node`)

  return [
    ['The Cassandra version. Stating it finds more problems.', listVersionLines(clusters)],
    [
      'Failures that the cluster must survive. Foretell checks them in the editor and in CI.',
      assertions.length > 0 ? ['assertions:', ...assertions] : [],
    ],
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
}

function listVersionLines(clusters: readonly Cluster[]): readonly string[] {
  const unversioned = clusters.find(({ version }) => !version.stated)
  return unversioned || clusters.length === 0 ? [`cassandra: "${unversioned?.version.series ?? '5.0'}"`] : []
}
