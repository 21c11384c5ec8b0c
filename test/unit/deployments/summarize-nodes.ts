/** Summarizes what the deployments of a fixture declare, and what they list as not analyzed. */
import type { DeployedNode } from '../../../server/src/core/deployments/deployment.ts'
import { containsPlaceholder } from '../../../server/src/core/source/placeholder.ts'
import { parseFixture } from '../../support/fixture.ts'
import { readDeployments } from './deployment-case.ts'

/** Returns a setting or rackdc property as it is rendered: `?` if it is unknown, and `-` if it is not set. */
function readValue({ cassandraYaml, rackdc }: DeployedNode, name: string): string {
  const text = (name === 'dc' || name === 'rack' ? rackdc : cassandraYaml)?.text ?? ''
  const value = new RegExp(`^(?: +- | +)?${name}[:=] *(.*)$`, 'm').exec(text)?.[1]
  if (value === undefined) return text.includes('{% include') ? '?' : '-'
  return containsPlaceholder(value) ? '?' : value.replace(/^["']|["']$/g, '')
}

/** `nodes` has each node's name followed by the values of `settings`. `listed` has each entry as `file:line`. */
export function summarizeNodes(fixture: string, ...settings: readonly string[]) {
  const deployments = readDeployments(parseFixture(fixture).files)
  const nodes = deployments.flatMap(deployment => deployment.nodes)
  const entries = deployments.flatMap(({ notAnalyzed = [] }) => notAnalyzed)
  return {
    nodes: nodes.map(node => [node.name, ...settings.map(name => readValue(node, name))].join(' ')),
    listed: entries.map(({ file, line }) => `${file}:${line}`),
    reasons: entries.map(({ reason }) => reason).join('\n'),
  }
}
