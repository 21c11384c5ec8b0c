/** Workspaces and views of their findings, for the tests of what a fix can harm. */

import type { Finding } from '../../../../server/src/core/findings/finding.ts'
import { formatHelp, listFixes } from '../../../../server/src/core/findings/finding.ts'
import { buildTracedSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'
import {
  createRunningNodes,
  formatDescribeCluster,
  formatStatus,
  type RunningNode,
} from '../../../support/saved-outputs.ts'

export const formatSchema = (rf: number): string => `#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${rf}};
`

export const formatSeeds = (node: string, seeds: string): string => `#- dc1/${node}/cassandra.yaml (patch)
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds}"
`

/** The nodes of the fixture `cluster: 1x4`, as they run. */
export const runningNodes: readonly RunningNode[] = createRunningNodes(['UN', 'UN', 'UN', 'UN'], 4).map((node, i) => ({
  ...node,
  address: `10.20.1.1${i + 1}`,
  tokens: Array.from({ length: 16 }, (_, token) => BigInt(token * 4 + i)),
}))

export const saveStatus = (path: string, nodes: readonly RunningNode[]): string => `#- ${path}\n${formatStatus(nodes)}`

export const listFindings = (fixture: string): readonly Finding[] => buildTracedSnapshot(parseFixture(fixture)).findings

export function findAdvice(rule: string, fixture: string): { help: string; titles: string[]; isSafe: boolean } {
  const finding = listFindings(fixture).find(other => other.rule === rule)
  if (!finding) throw new Error(`no finding of ${rule}`)
  const fixes = listFixes(finding, 'all')
  return { help: formatHelp(finding), titles: fixes.map(({ title }) => title), isSafe: fixes.some(({ safe }) => safe) }
}

export const toFiles = (fixture: string): readonly (readonly [string, string])[] =>
  parseFixture(fixture).files.map(({ path, text }) => [path, text])

/** Hosts are numbered from 1, in the order of their addresses. */
export interface Host {
  readonly seeds: readonly number[]
  readonly settings?: Readonly<Record<string, string>>
  readonly datacenter?: string
  readonly rack?: string
}

const getAddress = (number: number): string => `10.20.1.1${number}`

export function formatHosts(hosts: readonly Host[], folders = hosts.map((_, i) => `db${i + 1}`)): string {
  const files = hosts.map(({ seeds, settings, datacenter = 'dc1', rack = 'r1' }, i) => {
    const all = {
      cluster_name: 'prod',
      num_tokens: '16',
      partitioner: 'Murmur3Partitioner',
      commitlog_sync: 'batch',
      endpoint_snitch: 'GossipingPropertyFileSnitch',
      listen_address: getAddress(i + 1),
      ...settings,
    }
    return `#- hosts/${folders[i]}/cassandra.yaml
${Object.entries(all)
  .map(entry => entry.join(': '))
  .join('\n')}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seeds.map(getAddress)}"
#- hosts/${folders[i]}/cassandra-rackdc.properties
dc=${datacenter}
rack=${rack}
`
  })
  return files.join('')
}

/** Saves `nodetool status` of a ring of these hosts, and with a name also `nodetool describecluster`. */
export function saveRing(numbers: readonly number[], name?: string): string {
  const all = createRunningNodes(Array<string>(9).fill('UN'), 1)
  const nodes = numbers.map(number => ({
    ...all[number - 1]!,
    address: getAddress(number),
    tokens: Array.from({ length: 16 }, (_, token) => BigInt(token * 10 + number)),
  }))
  return saveStatus(`ring${numbers[0]}.txt`, nodes) + (name ? `\n${formatDescribeCluster(nodes, {}, name)}` : '')
}

/** Lists the nodes that some help tells the user to empty. */
export function listEmptiedNodes(findings: readonly Finding[]): readonly string[] {
  const helps = findings.flatMap(({ occurrences }) => occurrences).map(finding => formatHelp(finding))
  const subjects = helps
    .filter(help => /empty (?:its|their) data/.test(help))
    .map(help => /(?:If|shows that) (.+?) ha(?:s|ve) /.exec(help)![1]!)
  return [...new Set(subjects.flatMap(subject => subject.split(/, | and | or /)))].sort()
}
