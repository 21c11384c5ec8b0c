/**
 * Tests the nodes, datacenters and keyspaces found in whole repositories. The expected values for the corpus are
 * model-labelled, from reading each repository.
 */
import { expect, test } from 'vitest'
import type { SourceFile } from '../../../server/src/core/source/source-file.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { describeFixturesAndCorpus } from '../../support/corpus-suites.ts'

interface RepositorySummary {
  readonly nodes: readonly string[]
  readonly datacenters: readonly string[]
  readonly keyspaces: readonly string[]
}

const empty: RepositorySummary = { nodes: [], datacenters: [], keyspaces: [] }

const fixtureSummaries: Readonly<Record<string, RepositorySummary>> = {
  'compose-with-config-folders': {
    nodes: ['dome1', 'dome2', 'lab1'],
    datacenters: ['summit', 'valley'],
    keyspaces: ['exposures', 'scratch', 'trial'],
  },
  'compose-with-mounted-files': { nodes: ['node1', 'node2'], datacenters: ['dc1', 'dc2'], keyspaces: [] },
  // The service that only runs cqlsh is not a node, and neither is the exporter's cassandra.yml.
  'compose-without-yaml': {
    nodes: ['harbor-a', 'harbor-b', 'island-a'],
    datacenters: ['harbor', 'island'],
    keyspaces: ['timetable'],
  },
  // The services get their files from `configs` or start with their own script. The third one is an application.
  'custom-image': { nodes: ['node1', 'node2'], datacenters: ['datacenter1'], keyspaces: [] },
  'identical-files': { nodes: ['first', 'joining'], datacenters: ['datacenter1'], keyspaces: [] },
  // The folder `conf` does not provide a name, so its node is named after its address.
  'loopback-nodes': { nodes: ['127.0.0.1', 'second'], datacenters: ['datacenter1'], keyspaces: [] },
  // The snitch reads a rackdc file, but there is none, so the datacenters are unknown.
  'no-rackdc-files': { nodes: ['tide1', 'tide2', 'tide3'], datacenters: [], keyspaces: [] },
  'placeholder-address': empty,
  'scylla-compose': empty,
  'template-without-inventory': empty,
  // Service names that both projects use get their folder as a prefix. The unmounted cassandra.yaml is not a node.
  'two-compose-projects': {
    nodes: ['c', 'large/a', 'large/b', 'small/a', 'small/b'],
    datacenters: ['east', 'west'],
    keyspaces: [],
  },
  'wireguard-hub': empty,
  'wireguard-keys-in-hooks': empty,
  'wireguard-keys-removed': empty,
  'wireguard-shared-prefix': empty,
  'wireguard-templates': empty,
}

const corpusSummaries: Readonly<Record<string, RepositorySummary>> = {
  // Five hosts use GossipingPropertyFileSnitch, but there is no rackdc file, so their datacenters are unknown.
  DoNguyenDung93__TransactionSystem: {
    nodes: ['node1', 'node2', 'node3', 'node4', 'node5'],
    datacenters: [],
    keyspaces: [],
  },
  // Two loopback nodes on one machine. The folder of the first one does not provide a name.
  'HidemotoNakada__cassandra-udf': { nodes: ['127.0.0.1', 'conf1'], datacenters: ['datacenter1'], keyspaces: [] },
  // Six Compose services without a cassandra.yaml.
  'Sharofiddin__cassandra-leaderless-experiment': {
    nodes: [
      'cassandra-dc1-node2',
      'cassandra-dc1-node3',
      'cassandra-dc1-seed',
      'cassandra-dc2-node2',
      'cassandra-dc2-node3',
      'cassandra-dc2-seed',
    ],
    datacenters: ['dc1', 'dc2'],
    keyspaces: ['social_network'],
  },
  'adambubenicek__arch-config': empty,
  ajayreddyyeruva__cassandra: { nodes: ['node', 'seed'], datacenters: ['datacenter1'], keyspaces: [] },
  // Two Compose files with the same service names. The cassandra.yaml next to one of them is not mounted anywhere.
  'codewithz__apache-cassandra-cisco-july-2025': {
    nodes: ['5.0/n1', '5.0/n2', '5.0/n3', 'multi-dc/n1', 'multi-dc/n2', 'multi-dc/n3', 'n4'],
    datacenters: ['DC1', 'DC2'],
    keyspaces: [],
  },
  'digitalis-io__apache-cassandra-multidc-docker-compose': {
    nodes: [
      'cass-alpha1',
      'cass-alpha2',
      'cass-alpha3',
      'cass-alpha4',
      'cass-omega1',
      'cass-omega2',
      'cass-omega3',
      'cass-omega4',
    ],
    datacenters: ['alpha', 'omega'],
    keyspaces: [
      'integrationtests_alpha_rf1',
      'integrationtests_alpha_rf2',
      'integrationtests_alpha_rf3',
      'integrationtests_multidc_allnodes',
      'integrationtests_multidc_alpha_allnodes',
      'integrationtests_multidc_omega_allnodes',
      'integrationtests_multidc_rf1',
      'integrationtests_multidc_rf2',
      'integrationtests_multidc_rf3',
    ],
  },
  'erebe__personal-server': empty,
  'hcartiaux__dn42-as4242420263': empty,
  hyangrunning__wg: empty,
  iuxt__nebula: empty,
  // An Ansible template for an unknown number of nodes.
  'joeljacobson__cassandra-multi-dc': empty,
  'phanletrunghieu__cassandra-cluster': { nodes: ['node1', 'node2'], datacenters: ['dc1', 'dc2'], keyspaces: [] },
  // The address contains `<PRIVATE_IP>`, so the file is a template.
  'swapnilbansod__cassandra-multi-dc-project': empty,
  'tzach__scylladb-multi-dc-docker-compose': empty,
}

const expectations = {
  fixtures: { summaries: fixtureSummaries, singleCluster: { repository: 'no-rackdc-files', name: 'tides', size: 3 } },
  corpus: {
    summaries: corpusSummaries,
    singleCluster: { repository: 'DoNguyenDung93__TransactionSystem', name: 'cs4424h', size: 5 },
  },
}

function analyzeFiles(files: readonly SourceFile[]) {
  const workspace = createWorkspace()
  workspace.apply({ set: files })
  return workspace.snapshot()
}

function summarizeRepository(files: readonly SourceFile[]): RepositorySummary {
  const { nodes, clusters, keyspaces } = analyzeFiles(files)
  return {
    nodes: nodes.map(node => node.name).sort(),
    datacenters: [
      ...new Set(clusters.flatMap(cluster => cluster.datacenters.map(datacenter => datacenter.name as string))),
    ].sort(),
    keyspaces: keyspaces.map(keyspace => keyspace.name as string).sort(),
  }
}

describeFixturesAndCorpus('repositories', collection => {
  const { summaries, singleCluster } = expectations[collection.name]

  test.each(Object.entries(summaries))('%s', (repository, expected) => {
    expect(summarizeRepository(collection.read(`multi-node/${repository}`))).toEqual(expected)
  })

  test('every repository has an expected summary', () => {
    expect(collection.readRepositories().map(({ name }) => name)).toEqual(Object.keys(summaries).sort())
  })

  test('nodes that list each other as seeds are one cluster', () => {
    const { clusters } = analyzeFiles(collection.read(`multi-node/${singleCluster.repository}`))
    expect(clusters.map(({ name, nodes }) => [name, nodes.length])).toEqual([[singleCluster.name, singleCluster.size]])
  })
})
