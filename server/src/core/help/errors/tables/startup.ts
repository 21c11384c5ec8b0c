/** A node does not start because its configuration does not fit its data, its host or its seeds. */

import { mentionPlan } from '../../../format/commands.ts'
import { text } from '../../../format/text.ts'
import { cause, type KnownError, tagged } from '../known-error.ts'
import { storagePortBlocked } from './shared-causes.ts'

const storedMistake = tagged(
  'stored-mistake',
  cause(
    'The first start had a wrong value, and the files now have that of the other nodes.',
    'The corrected files alone cannot start the node.',
  ),
)

const missingAddressCauses = [
  tagged(
    'address-not-on-host',
    cause(
      '`listen_address` or `rpc_address` is not an address of this host or container.',
      'Use one from `ip address`. A public address belongs in `broadcast_address` and `broadcast_rpc_address`.',
      'reach/address-not-on-node',
    ),
  ),
  tagged(
    'tunnel-not-up',
    cause(
      'The interface that has the address, such as a WireGuard tunnel, is not up yet.',
      'Check `ip address`, and order the service of Cassandra after that of the interface, such as `wg-quick@wg0`.',
    ),
  ),
]

export const startupErrors: readonly KnownError[] = [
  {
    kind: 'startup',
    messages: ['Saved cluster name … != configured name'],
    meaning: 'The node will not start, because its data belongs to a cluster with another name.',
    causes: [
      cause(
        '`cluster_name` changed after the first start, or the volume comes from another cluster.',
        'Set the saved name again.',
        'live/drift-identity',
        'identity/cluster-name-differs',
      ),
      storedMistake,
    ],
  },
  {
    kind: 'startup',
    messages: ["Cannot start node if snitch's"],
    meaning: 'The node will not start, because its datacenter or rack differs from the one in its data.',
    causes: [
      cause(
        'The snitch, the datacenter or the rack changed after the first start.',
        'Set the previous value from the message again. The override flag moves replicas without their data.',
        'live/drift-identity',
        'snitch/file-ignored',
      ),
      cause(
        'The data directory comes from another node.',
        'Give each node its own volume.',
        'deploy/data-directory-shared',
      ),
      storedMistake,
    ],
  },
  {
    kind: 'startup',
    messages: ['Cannot change the number of tokens from'],
    meaning: 'The node will not start, because `num_tokens` differs from the number of tokens in its data.',
    causes: [
      cause(
        '`num_tokens` changed after the first start. The shipped file has 256 in 3.11, and 16 since 4.0.',
        'Set it to the first number in the message.',
        'live/drift-identity',
      ),
      storedMistake,
    ],
  },
  {
    kind: 'startup',
    messages: ['does not match system partitioner', 'Partitioner mismatch from'],
    meaning: "The node's partitioner differs from that of its data or its peers.",
    causes: [
      cause(
        '`partitioner` cannot change once a cluster has data.',
        'Set the original one again.',
        'identity/partitioner-differs',
      ),
    ],
  },
  {
    kind: 'node',
    messages: ['ClusterName mismatch from'],
    meaning: 'The node ignores gossip from a node with another `cluster_name`.',
    causes: [
      tagged(
        'visible-in-files',
        cause(
          'The nodes of one cluster have different names for it.',
          'Give the new node the name that `nodetool describecluster` shows on the others.',
          'identity/cluster-name-differs',
        ),
      ),
      cause(
        'A seed or a reused address belongs to another cluster.',
        'Find out which node has the address in the message.',
        'deploy/names-collide',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: ["Seed provider couldn't lookup host"],
    meaning: 'A name in the seed list does not resolve. The node goes on if another seed does.',
    causes: [
      cause(
        'The name is wrong, or its container or pod is not up yet.',
        'Try `getent hosts NAME` on the node.',
        'deploy/seed-unresolvable',
      ),
      tagged(
        'visible-in-files',
        cause(
          'The list is not separated by commas.',
          'Write it as one string, such as `"a,b"`.',
          'seeds/wrong-separator',
        ),
      ),
    ],
  },
  {
    kind: 'startup',
    messages: ['The seed provider lists no seeds'],
    meaning: 'The node will not start, because no entry of its seed list gives an address.',
    causes: [
      cause(
        'No seed name resolves, or none does yet.',
        'Try `getent hosts NAME` on the node. In Kubernetes, the headless service needs `publishNotReadyAddresses`.',
        'deploy/seed-unresolvable',
      ),
      tagged(
        'visible-in-files',
        cause(
          'The list is empty, or is not separated by commas.',
          'Write it as one string, such as `"a,b"`.',
          'seeds/wrong-separator',
          'settings/missing-key',
        ),
      ),
    ],
  },
  {
    kind: 'startup',
    messages: [
      'Unable to gossip with any peers',
      'Unable to gossip with any seeds',
      'Unable to contact any seeds',
      'Found no candidates during initialization',
    ],
    connection: 'no-answer',
    meaning: 'The node stopped at startup, because no seed answered.',
    causes: [
      cause(
        'The seed list does not have the broadcast address of a running node.',
        'List a node that is up, by the address that `nodetool status` shows for it. The first node must list itself.',
        'seeds/seed-is-no-node',
        'seeds/not-the-broadcast-address',
        'identity/loopback-in-cluster',
        'seeds/port-mismatch',
      ),
      storagePortBlocked,
      tagged(
        'visible-in-files',
        cause(
          'The seeds have another cluster name, partitioner or encryption setting.',
          'Look for a warning about this node in the log of a seed.',
          'identity/cluster-name-differs',
          'identity/partitioner-differs',
          'security/internode-encryption-differs',
          'deploy/names-collide',
        ),
      ),
      tagged(
        'public-broadcast',
        cause(
          'Ec2MultiRegionSnitch broadcasts public addresses, so a private one is no seed.',
          'List the seeds by their public addresses, and open the storage port for those.',
        ),
      ),
    ],
  },
  {
    kind: 'node',
    precedence: 'notice',
    messages: [
      'Unable to gossip with any peers but continuing anyway',
      'Unable to gossip with any seeds but continuing',
    ],
    meaning: 'This seed found no other node, and goes on with its start. Nothing has failed.',
    causes: [
      cause(
        'It is the first node of its cluster to start.',
        'If other nodes were already up, check that `nodetool status` lists them.',
        'live/separate-rings',
      ),
    ],
  },
  {
    kind: 'startup',
    precedence: 'outer',
    messages: [
      'Unable to bind to address',
      'Failed to bind port … Cannot assign requested address',
      'failed to bind to … Cannot assign requested address',
    ],
    meaning: 'The node cannot listen on its configured address.',
    causes: missingAddressCauses,
  },
  {
    kind: 'startup',
    messages: [
      'is in use by another process. Change listen_address',
      'ExportException: Port already in use',
      'Port already in use: 7199',
      'Failed to bind port … Address already in use',
      'encountered during startup … Address already in use',
      'Error starting local jmx server … Address already in use',
    ],
    meaning: 'The node will not start, because another process has one of its ports.',
    causes: [
      cause('Cassandra is already running, often as a service.', 'Find the process with `ss -ltnp`.'),
      cause(
        'Two nodes on one host have the same address and port.',
        'Give each its own address and JMX port.',
        'identity/port-collision',
        'deploy/host-network-shared',
      ),
    ],
  },
  {
    kind: 'startup',
    precedence: 'broad',
    messages: ['failed to bind to:'],
    meaning: 'The node cannot listen for other nodes.',
    causes: [
      ...missingAddressCauses,
      cause('Another process has the port.', 'Find it with `ss -ltnp`.', 'identity/port-collision'),
    ],
  },
  {
    kind: 'startup',
    precedence: 'broad',
    messages: ['Failed to bind port * on'],
    meaning: 'The node cannot listen for clients.',
    causes: [
      cause(
        '`rpc_address` is not an address of this host or container.',
        'Use one from `ip address`.',
        'reach/address-not-on-node',
      ),
      cause('Another process has the port.', 'Find it with `ss -ltnp`.', 'identity/port-collision'),
    ],
  },
  {
    kind: 'startup',
    messages: [
      'Unknown listen_address',
      'Unknown broadcast_address',
      'Unknown host in rpc_address',
      'Unknown broadcast_rpc_address',
      'Local host name unknown',
    ],
    meaning: 'The node will not start, because it cannot resolve its own name.',
    causes: [
      cause(
        'The value has a typo, a port or a prefix length.',
        'Write only the address.',
        'settings/malformed-address',
      ),
      cause('The name is in neither DNS nor /etc/hosts.', 'Add it there, or configure an IP address.'),
    ],
  },
  {
    kind: 'startup',
    messages: ['DC or rack not found in snitch properties'],
    meaning: 'The node will not start, because its snitch finds no datacenter and rack.',
    causes: [
      cause(
        'cassandra-rackdc.properties is missing, or lacks `dc` or `rack`.',
        'Put it beside cassandra.yaml, with both.',
        'snitch/missing-dc-or-rack',
        'syntax/unsupported-encoding',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: ['Token allocation failed: the number of racks'],
    meaning:
      'The node cannot choose tokens, because its datacenter has more than one rack but fewer than the replication factor.',
    causes: [
      cause(
        'The racks are too few, or the first nodes started in an unlucky order.',
        'Use one rack, or start one node in each of at least as many racks as the factor.',
        'tokens/allocation-refused',
        'tokens/allocation-order',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: ['Running Cassandra as root user or group is not recommended'],
    meaning: 'The start script refuses to run as root.',
    causes: [
      cause(
        'It was started by root or with sudo.',
        'Start it as the user `cassandra`. `-R` forces it, and leaves files that only root can write.',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: [
      'Configured listen_interface … could not be found',
      'Configured rpc_interface … could not be found',
      'was found, but had no addresses',
    ],
    meaning: 'The node will not start, because its network interface is missing or has no address.',
    causes: [
      cause(
        'The interface has another name, or comes up after Cassandra.',
        'Check `ip address`, and start Cassandra after the interface.',
      ),
    ],
  },
  {
    kind: 'startup',
    precedence: 'outer',
    messages: [
      'Ec2Snitch was unable to execute the API call',
      'GoogleCloudSnitch was unable to execute the API call',
      'Error instantiating snitch class … Ec2Snitch',
      'Error instantiating snitch class … Ec2MultiRegionSnitch',
    ],
    meaning: "The snitch cannot read the node's location from the metadata service of its cloud.",
    causes: [
      cause(
        'The node runs elsewhere, or the service requires IMDSv2 or is out of reach of containers.',
        text`Allow the access, or use ${mentionPlan('change-snitch', '--to GossipingPropertyFileSnitch')}, which keeps the datacenter and rack.`,
      ),
    ],
  },
  {
    kind: 'startup',
    messages: ['snitch appears to be using the … naming scheme'],
    meaning: 'The node would name its EC2 datacenter and rack differently from the cluster.',
    causes: [
      cause(
        'Cassandra 4.0 changed the default of `ec2_naming_scheme`.',
        'Set it in cassandra-rackdc.properties as on the other nodes: `legacy` for a cluster from 3.11.',
      ),
    ],
  },
]
