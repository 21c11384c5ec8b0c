/**
 * Descriptions of the keys in cassandra-rackdc.properties.
 *
 * The wording is original to this project. It is based on the snitch classes and the comments in Cassandra's default
 * file.
 */
export interface RackdcKeyDoc {
  readonly key: string
  readonly description: string
  /** The Cassandra classes that read the key. */
  readonly source: string
}

export const rackdcKeys: readonly RackdcKeyDoc[] = [
  {
    key: 'dc',
    description:
      'The datacenter of this node. Keyspaces use this name in their replication settings. It is case-sensitive.',
    source: 'GossipingPropertyFileSnitch',
  },
  {
    key: 'rack',
    description: 'The rack of this node. Replicas are placed in different racks if there are enough racks.',
    source: 'GossipingPropertyFileSnitch, NetworkTopologyStrategy',
  },
  {
    key: 'prefer_local',
    description:
      'Whether this node uses the listen_address of other nodes in the same datacenter to connect to them. ' +
      'Only the value `true` enables it.',
    source: 'GossipingPropertyFileSnitch',
  },
  {
    key: 'dc_suffix',
    description:
      'Cloud snitches get the datacenter name from the cloud provider and append this suffix. ' +
      'Other snitches ignore it.',
    source: 'SnitchProperties, Ec2Snitch',
  },
  {
    key: 'ec2_naming_scheme',
    description:
      'The scheme that Ec2Snitch uses for datacenter and rack names: `standard` or `legacy`. ' +
      'All nodes must use the same scheme.',
    source: 'Ec2Snitch',
  },
]
