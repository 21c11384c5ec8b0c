/**
 * Tests the nodes, datacenters and keyspaces found in fifteen real repositories. The expected values are
 * model-labelled, from reading each repository.
 */
import { describe, expect, test } from 'vitest'
import { createWorkspace } from '../../server/src/core/workspace/workspace.ts'
import { listCorpusFolders, readCorpus } from '../read-corpus.ts'

interface RepositorySummary {
  readonly nodes: readonly string[]
  readonly datacenters: readonly string[]
  readonly keyspaces: readonly string[]
}

const empty: RepositorySummary = { nodes: [], datacenters: [], keyspaces: [] }

const expectedSummaries: Readonly<Record<string, RepositorySummary>> = {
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

function summarizeRepository(repository: string): RepositorySummary {
  const workspace = createWorkspace()
  workspace.apply({ set: readCorpus(`multi-node/${repository}`) })
  const { nodes, clusters, keyspaces } = workspace.snapshot()
  return {
    nodes: nodes.map(node => node.name).sort(),
    datacenters: [
      ...new Set(clusters.flatMap(cluster => cluster.datacenters.map(datacenter => datacenter.name as string))),
    ].sort(),
    keyspaces: keyspaces.map(keyspace => keyspace.name as string).sort(),
  }
}

describe('real repositories', () => {
  test.each(Object.entries(expectedSummaries))('%s', (repository, expected) => {
    expect(summarizeRepository(repository)).toEqual(expected)
  })

  test('every repository in the corpus has an expected summary', () => {
    expect(listCorpusFolders('multi-node').filter(repository => !(repository in expectedSummaries))).toEqual([])
  })

  test('five nodes that list each other as seeds are one cluster', () => {
    const workspace = createWorkspace()
    workspace.apply({ set: readCorpus('multi-node/DoNguyenDung93__TransactionSystem') })
    expect(workspace.snapshot().clusters.map(({ name, nodes }) => [name, nodes.length])).toEqual([['cs4424h', 5]])
  })
})
