/**
 * Descriptions of the keys in cassandra-rackdc.properties.
 *
 * The wording is original to this project. It is based on the snitch classes and the comments in Cassandra's default
 * file.
 */
export interface RackdcKey {
  readonly key: string
  readonly description: string
  /** The Cassandra classes that read the key. */
  readonly source: string
}

export const rackdcKeys: readonly RackdcKey[] = [
  {
    key: 'dc',
    description: 'The datacenter of this node, as replication maps name it. Capitals count.',
    source: 'GossipingPropertyFileSnitch',
  },
  {
    key: 'rack',
    description: 'The rack of this node: replicas of a key go to different racks where there are enough.',
    source: 'GossipingPropertyFileSnitch, NetworkTopologyStrategy',
  },
  {
    key: 'prefer_local',
    description: 'true: nodes of the same datacenter are dialled at their listen_address. Only the word true counts.',
    source: 'GossipingPropertyFileSnitch',
  },
  {
    key: 'dc_suffix',
    description: 'Is put behind the datacenter that a snitch takes from its cloud. Others ignore it.',
    source: 'SnitchProperties, Ec2Snitch',
  },
  {
    key: 'ec2_naming_scheme',
    description: 'standard or legacy: how Ec2Snitch names datacenters and racks. All nodes need the same.',
    source: 'Ec2Snitch',
  },
]
