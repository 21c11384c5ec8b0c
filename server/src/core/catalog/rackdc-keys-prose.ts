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
      'Sets the datacenter of this node. Keyspaces use this name in their replication settings. ' +
      'The name is case-sensitive.',
    source: 'GossipingPropertyFileSnitch',
  },
  {
    key: 'rack',
    description: 'Sets the rack of this node. Replicas are placed in different racks if there are enough racks.',
    source: 'GossipingPropertyFileSnitch, NetworkTopologyStrategy',
  },
  {
    key: 'prefer_local',
    description:
      'Controls whether this node connects to nodes in the same datacenter at their listen_address. ' +
      'Only the value `true` enables it.',
    source: 'GossipingPropertyFileSnitch',
  },
  {
    key: 'dc_suffix',
    description:
      'Adds a suffix to the datacenter name that a cloud snitch gets from the cloud provider. ' +
      'Other snitches ignore this key.',
    source: 'SnitchProperties, Ec2Snitch',
  },
  {
    key: 'ec2_naming_scheme',
    description:
      'Selects the scheme that Ec2Snitch uses for datacenter and rack names: `standard` or `legacy`. ' +
      'All nodes must use the same scheme.',
    source: 'Ec2Snitch',
  },
]
