/** Tests which version the nodes of several clusters have, and that an upgrade changes that of one cluster. */

import { describe, expect, test } from 'vitest'
import { parseCassandraVersion } from '../../../server/src/core/catalog/cassandra-version.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import type { WorkspaceOptions } from '../../../server/src/core/workspace/workspace-options.ts'
import { createTempFolder } from '../../unit/entry/temp-folder.ts'
import { writeCluster } from './small-estate.ts'

/** Cassandra 4.0 knows only the old name of the setting. */
const withOldNames = (files: Record<string, string>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(files).map(([path, text]) => [path, text.replace('period: 10000ms', 'period_in_ms: 10000')]),
  )

const billing = withOldNames(writeCluster('old', 'billing', '10.2.0', 3))
const estate = { ...writeCluster('new', 'orders', '10.1.0', 3), ...billing }
const config = 'cassandra: "5.0"\nclusters:\n  billing: { cassandra: "4.0" }\n'
const billingYaml = billing['old/hosts/billing1/cassandra.yaml']!

function analyze(files: Record<string, string>, options: WorkspaceOptions = {}) {
  const workspace = createWorkspace(options)
  workspace.apply({ set: Object.entries(files).map(([path, text]) => ({ path, text })) })
  return workspace.snapshot()
}

describe('the version of a node', () => {
  test('is its own, then that of its cluster, then the top-level one, and last that of a comment', () => {
    const { nodes } = analyze({
      ...estate,
      'old/hosts/billing1/cassandra.yaml': `# foretell: cassandra 3.11\n${billingYaml}`,
      'foretell.yaml': `${config}nodes:\n  billing2: { cassandra: "4.1" }\n`,
    })
    expect(Object.fromEntries(nodes.map(({ name, version }) => [name, version.series]))).toMatchObject({
      billing1: '4.0',
      billing2: '4.1',
      billing3: '4.0',
      orders1: '5.0',
    })
  })

  test('is that of --cassandra before all others', () => {
    const files = { ...billing, 'foretell.yaml': 'nodes:\n  billing2: { cassandra: "4.1" }\n' }
    const { nodes } = analyze(files, { versionOverride: parseCassandraVersion('4.0')! })
    expect(nodes.map(({ version }) => version.series)).toEqual(['4.0', '4.0', '4.0'])
  })

  test('keeps --fix from writing new names into the files and the template of the older cluster', async () => {
    const template = billingYaml.replaceAll('address: 10.2.0.1', 'address: {{ address }}')
    const folder = createTempFolder({ ...estate, 'old/cassandra.yaml.j2': template, 'foretell.yaml': config })
    expect((await folder.foretell('check', '--fix', '--diff')).output).not.toContain('+commitlog_sync_period:')
  })

  test('holds for a cluster of which the files have only a schema', () => {
    const snapshot = analyze({
      'billing.cql': billing['old/cql/schema.cql']!,
      'foretell.yaml': config.replace('"4.0"', '"4.0", schemas: [billing.cql]'),
    })
    expect(snapshot.keyspaces.map(({ version }) => version.series)).toEqual(['4.0'])
    expect(snapshot.getFallbackVersion('billing.cql').series).toBe('4.0')
  })

  test('is reported if no cluster has the name that it stands under', () => {
    const { findings } = analyze({ ...estate, 'foretell.yaml': config.replace('billing', 'biling') })
    expect(findings.map(({ headline }) => headline).join('\n')).toContain('There is no cluster "biling"')
  })
})

describe('the plan of an upgrade', () => {
  const upgrade = ['plan', 'upgrade', '--to', '5.0']

  test.each([
    ['by its name', ['--cluster', 'billing']],
    ['by its folder', ['old']],
  ])('gives the new version only to the cluster that is selected %s', async (_, selection) => {
    const folder = createTempFolder({ ...withOldNames(estate), 'foretell.yaml': 'cassandra: "4.0"\n' })
    const { output } = await folder.foretell(...upgrade, ...selection)
    expect(output).toContain('clusters.billing.cassandra: (not set) → 5.0')
    expect(output).not.toContain(' cassandra: 4.0 → 5.0')
  })

  test('starts from the version of --cassandra, and still follows its own steps', async () => {
    const { status, output } = await createTempFolder(billing).foretell(...upgrade, '--cassandra', '4.0')
    expect(output).not.toContain('✗')
    expect(status).toBe(0)
  })
})
