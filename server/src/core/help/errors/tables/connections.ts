/** A client cannot open or keep a connection. */
import { formatList } from '../../../format/text-format.ts'
import { cause, type KnownCause, type KnownError } from '../known-error.ts'
import { clientTlsMismatch, missingKeyspace, notListening, overloaded, wrongLocalDatacenter } from './shared-causes.ts'

const noHostMessages = [
  'Unable to connect to any servers',
  'Could not reach any contact point',
  'All host(s) tried for query failed',
  'All * node(s) tried for the query failed',
  'NoHostAvailableException',
  'AllNodesFailedException',
  'Failed to open native connection to Cassandra',
]
/** Shows that an error of the network concerns a client of Cassandra. */
const cqlClient = [
  ...noHostMessages,
  'NoHostAvailable',
  '9042',
  '9142',
  'gocql',
  'cqlsh',
  'com.datastax',
  'cassandra.cluster',
]

const ownContainer: KnownCause = {
  ...cause(
    'The client connects to its own host or container, and the node is elsewhere or not up yet.',
    'Set the contact point to the address or service name of the node. If that is right, check that Cassandra has started.',
    'client/localhost-in-container',
    'client/setting-ignored',
    'client/driver-file-ignored',
  ),
  // cqlsh usually runs beside the node, so a loopback address is no sign of a mistake.
  when: ({ isLoopback, driver }) => isLoopback && driver !== 'cqlsh',
}

const otherAddress: KnownCause = {
  ...cause(
    'The node listens on another address or port. By default, `rpc_address` admits only local clients.',
    'Compare the contact point with `ss -ltn` on the node, and with the published ports of its container.',
    'client/wrong-port',
    'identity/loopback-in-cluster',
  ),
  tag: 'wrong-port',
}

const unreachable = cause(
  'A firewall drops the packets, or the client has no route to this address.',
  'Try `nc -z ADDRESS 9042` from the client. Drivers also connect to the `broadcast_rpc_address` of every node.',
  'client/wrong-port',
)

const unresolvedName = {
  kind: 'client',
  meaning: 'The client cannot resolve the host name of the node.',
  causes: [
    cause(
      'The name is wrong, or the client is not in the network of the node.',
      'Try `getent hosts NAME` where the client runs. Give each host separately, without a scheme.',
    ),
    cause('The container of the node is not running, so its name does not resolve.', 'Check its state and its log.'),
  ],
} as const

export const connectionErrors: readonly KnownError[] = [
  {
    ...unresolvedName,
    messages: [
      'UnresolvableContactPoints',
      'failed to resolve any of the provided hostnames',
      'No host could be resolved',
      'Ignoring invalid contact point … unknown host',
      'Failed to add contact point',
    ],
  },
  {
    ...unresolvedName,
    messages: [
      'gaierror',
      'UnknownHostException',
      'no such host',
      'ENOTFOUND',
      'EAI_AGAIN',
      'UnresolvedAddressException',
      'Name or service not known',
      'Temporary failure in name resolution',
    ],
    within: [...cqlClient, 'socket.gaierror'],
  },
  {
    kind: 'client',
    messages: ['Ignoring invalid contact point … expecting'],
    meaning: 'The Java driver ignores a contact point without a valid port.',
    causes: [cause('The contact point is only a host.', 'Write it as `host:9042`.', 'client/wrong-port')],
  },
  {
    kind: 'client',
    precedence: 'broad',
    messages: ['Connection refused', 'ConnectionRefusedError', 'ECONNREFUSED', 'actively refused it'],
    within: cqlClient,
    meaning: 'Nothing listens on the address and port that the client tried.',
    causes: [ownContainer, notListening, otherAddress],
  },
  {
    kind: 'client',
    precedence: 'broad',
    messages: [
      'Timed out creating connection',
      'Tried connecting to … timed out',
      'connection timed out',
      'ConnectTimeoutException',
      'dial tcp … i/o timeout',
      'Connection timeout',
      'ETIMEDOUT',
      'No route to host',
      'EHOSTUNREACH',
      'Network is unreachable',
    ],
    within: cqlClient,
    meaning: 'The client got no answer while it opened a connection.',
    causes: [{ ...unreachable, when: ({ isLoopback }) => !isLoopback }, clientTlsMismatch, overloaded],
  },
  {
    kind: 'client',
    messages: ['Protocol initialization request … timed out after', 'no response to connection startup within timeout'],
    meaning: 'The client opened a connection, and the node did not answer its first requests in time.',
    causes: [
      cause(
        'The node is slow or far away, and the timeout for new connections is short.',
        'Raise `advanced.connection.init-query-timeout` in the Java driver, or `ConnectTimeout` in gocql.',
        'client/timeout-too-short',
      ),
      clientTlsMismatch,
      overloaded,
    ],
  },
  {
    kind: 'client',
    precedence: 'broad',
    messages: [
      'Lost connection to remote peer',
      'Connection reset by peer',
      'ECONNRESET',
      'ConnectionShutdown',
      'Connection has been closed',
      'connection closed waiting for response',
      'ClosedConnectionException',
      'Channel has been closed',
      'unable to discover protocol version: EOF',
    ],
    within: cqlClient,
    meaning: 'The other side closed the connection.',
    causes: [
      cause(
        'The node is starting or has stopped. A port that Docker or a proxy forwards accepts connections even then.',
        notListening.next,
        ...notListening.rules,
      ),
      clientTlsMismatch,
      cause('A firewall or load balancer closes idle connections.', "Shorten the driver's heartbeat interval."),
    ],
  },
  {
    kind: 'client',
    messages: ['Unable to connect to any servers using keyspace'],
    meaning: 'The Python driver reached the cluster, but could open a session on no node.',
    causes: [wrongLocalDatacenter, missingKeyspace],
  },
  {
    kind: 'client',
    messages: ['no connections were made when creating the session'],
    meaning: 'gocql reached the cluster, but could open a session on no node.',
    causes: [
      missingKeyspace,
      cause(
        'The nodes advertise addresses that the client cannot reach, as behind Docker or NAT.',
        'Set `broadcast_rpc_address` to an address that it can reach.',
      ),
      wrongLocalDatacenter,
    ],
  },
  {
    kind: 'client',
    precedence: 'broad',
    messages: [
      'No node was available to execute the query',
      'NoNodeAvailableException',
      'tried for query failed (no host was tried)',
      'no hosts available in the pool',
      "Unable to connect to any servers', ['",
      "Unable to complete the operation against any hosts', {}",
    ],
    meaning: 'The driver had no usable connection to any node, so it did not send the request.',
    causes: [
      { ...wrongLocalDatacenter, when: ({ driver }) => driver !== 'go' },
      cause(
        'The client has lost its connections, because the nodes were down, overloaded or got new addresses.',
        "Check `nodetool status`, and the client's earlier warnings. If all addresses have changed, restart the client.",
        'live/nodes-down',
        'client/fragile-contact-points',
      ),
      unreachable,
    ],
  },
  {
    kind: 'client',
    precedence: 'wrapper',
    messages: [...noHostMessages, 'gocql: unable to create session', 'Error while opening new channel'],
    meaning: ({ addresses }) =>
      `The client could not use any node that it tried${addresses.length > 0 ? `: ${formatList(addresses)}` : ''}.`,
    causes: [ownContainer, notListening, otherAddress, wrongLocalDatacenter, clientTlsMismatch],
  },
  {
    kind: 'client',
    messages: ['Found invalid row in system.peers', 'Found invalid peer', 'Found an invalid row for peer'],
    meaning: 'The driver ignores an incomplete row of `system.peers`.',
    causes: [
      cause(
        'The row is left from a removed node, or its node is still joining.',
        'Compare its address with `nodetool status`. It is harmless if that does not list it.',
      ),
    ],
  },
  {
    kind: 'client',
    messages: ['TTransportException', 'Connection refused', 'Could not connect to'],
    within: ['9160'],
    meaning: 'The client cannot use port 9160, which is for Thrift.',
    causes: [
      cause(
        'Thrift is off by default in Cassandra 3, and 4.0 removed it.',
        'Use CQL on port 9042, or set `start_rpc` before 4.0.',
        'client/wrong-port',
      ),
    ],
  },
]
