/** Workspaces and views of their findings, for the tests of what a fix can harm. */

import type { Finding } from '../../server/src/core/findings/finding.ts'
import { buildTracedSnapshot } from '../support/check.ts'
import { parseFixture } from '../support/fixture.ts'
import { createRunningNodes, formatStatus, type RunningNode } from '../support/saved-outputs.ts'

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
  const fixes = finding.requireFixes('all')
  return { help: finding.help, titles: fixes.map(({ title }) => title), isSafe: fixes.some(({ safe }) => safe) }
}

export const toFiles = (fixture: string): readonly (readonly [string, string])[] =>
  parseFixture(fixture).files.map(({ path, text }) => [path, text])
