/** The settings and limits of the drivers and cqlsh. */
import { formatList } from '../../../format/text-format.ts'
import type { ErrorFacts } from '../error-facts.ts'
import { cause, type KnownError } from '../known-error.ts'
import { clientTlsMismatch, overloaded, wrongLocalDatacenter } from './shared-causes.ts'

const describeDatacenters = ({ actualDatacenters }: ErrorFacts): string =>
  actualDatacenters.length > 0 ? ` It found nodes in ${formatList(actualDatacenters)}.` : ''

export const driverErrors: readonly KnownError[] = [
  {
    kind: 'client',
    messages: [
      'as the local DC, but some contact points are from a different DC',
      "Some contact points don't match local data center",
      'localDataCenter was configured as',
      'Datacenter … was not found. Available DCs are',
      "because it doesn't belong to the local DC",
    ],
    meaning: facts =>
      `The driver does not use nodes outside its local datacenter${facts.datacenter ? `, ${facts.datacenter}` : ''}.${describeDatacenters(facts)}`,
    causes: [
      wrongLocalDatacenter,
      cause('The contact points include nodes of another datacenter.', 'List only local nodes.'),
    ],
  },
  {
    kind: 'client',
    messages: ['host was filtered'],
    meaning: 'The host filter of gocql rejected the node.',
    causes: [
      wrongLocalDatacenter,
      cause('The filter lists other addresses than the nodes advertise.', 'Compare it with `system.peers`.'),
    ],
  },
  {
    kind: 'client',
    messages: [
      'the local DC must be explicitly set',
      'No local DC was provided',
      'The local DC could not be inferred',
      "'localDataCenter' is not defined",
    ],
    meaning: facts =>
      `The driver does not start without the name of its local datacenter.${describeDatacenters(facts)}`,
    causes: [
      cause(
        'The local datacenter is not set, or is set under a key or in a file that the client does not read.',
        'Set it to the name that `nodetool status` shows. Spring Boot 3 reads `spring.cassandra.local-datacenter`.',
        'client/setting-ignored',
        'client/unknown-datacenter',
        'client/driver-file-ignored',
      ),
    ],
  },
  {
    kind: 'client',
    messages: [
      'Query timed out after',
      'Client request timeout',
      'no response received from cassandra within timeout',
      'did not reply before timeout',
      'Timed out waiting for server response',
      'too many query timeouts on the connection',
      'DriverTimeoutException',
    ],
    meaning: "The client's own timeout ended before the node answered. The request may still have run.",
    causes: [
      cause(
        'The timeout is too short for this request, such as a schema change or a scan.',
        'Raise it: `basic.request.timeout` in the Java driver, `--request-timeout` in cqlsh.',
        'client/timeout-too-short',
      ),
      overloaded,
    ],
  },
  {
    kind: 'client',
    precedence: 'wrapper',
    messages: ['OperationTimedOut', 'OperationTimedOutException', 'Connection heartbeat timeout'],
    meaning: 'The client gave up waiting for a node.',
    causes: [
      cause(
        "The node is slower than the client's timeout.",
        'Raise the timeout. cqlsh has `--request-timeout` and `--connect-timeout`.',
        'client/timeout-too-short',
      ),
      overloaded,
    ],
  },
  {
    kind: 'client',
    messages: [
      'Pool is busy',
      'BusyPoolException',
      'BusyConnectionException',
      'All connections to host … are busy',
      'no streams available on connection',
      'Connection has exceeded its maximum of * simultaneous requests',
      'The session has reached its maximum capacity',
    ],
    meaning: 'The driver has as many requests in flight as it allows.',
    causes: [
      cause(
        'The application starts asynchronous requests faster than they finish.',
        'Limit the requests in flight, for example with a semaphore.',
      ),
      overloaded,
    ],
  },
  {
    kind: 'client',
    precedence: 'broad',
    messages: ['No connection was available to'],
    meaning: 'The driver had no free connection to the node.',
    causes: [
      cause('All connections are full of requests.', 'Limit the requests in flight, for example with a semaphore.'),
      cause(
        'The connections to the node were lost.',
        "Check `nodetool status`, and the client's earlier warnings.",
        'live/nodes-down',
      ),
    ],
  },
  {
    kind: 'client',
    // The first byte of a TLS record is 21 for an alert, and 22 for a handshake.
    messages: [21, 22].flatMap(version => [
      `Invalid or unsupported protocol version ${version}`,
      `This version of the driver does not support protocol version ${version}`,
      `unsupported protocol response version ${version}`,
    ]),
    meaning: 'One side sent TLS, and the other read it as the native protocol, which has no version 21 or 22.',
    causes: [
      clientTlsMismatch,
      cause(
        'The node has a separate port for TLS, and the client uses the wrong one.',
        'Use `native_transport_port_ssl` with TLS, and `native_transport_port` without it.',
        'client/wrong-port',
      ),
    ],
  },
  {
    kind: 'client',
    messages: [
      'Invalid or unsupported protocol version',
      'Beta version of the protocol used',
      'Host does not support protocol version',
      'Protocol negotiation failed',
      'ProtocolError returned from server while using explicitly set client protocol_version',
      'This version of the driver does not support protocol version',
      'unsupported protocol response version',
    ],
    meaning: 'The node does not speak the version of the native protocol that the other side offered.',
    causes: [
      cause(
        'The driver offers a version that is too new or too old for the node. That is harmless if it then connects with another.',
        'Use protocol version 4, which Cassandra 2.2 and later speak, or a driver that fits the node.',
      ),
      clientTlsMismatch,
      cause(
        'The other side is no CQL client or server, such as an HTTP probe.',
        'Check the port.',
        'client/wrong-port',
      ),
    ],
  },
  {
    kind: 'client',
    precedence: 'notice',
    messages: ['Downgrading core protocol version from'],
    meaning: 'The Python driver tries an older version of the native protocol. Nothing has failed.',
    causes: [cause('It starts with the newest version that it knows.', 'Set `protocol_version` to skip the attempts.')],
  },
  {
    kind: 'client',
    messages: ['is not supported by remote … Supported versions', 'is not supported by remote … cql_version'],
    meaning: 'The node does not offer the CQL version that the client asks for.',
    causes: [
      cause(
        'cqlsh comes from another release than the node.',
        "Use the node's own cqlsh, or pass a listed version as `--cqlversion`.",
      ),
    ],
  },
  {
    kind: 'client',
    precedence: 'outer',
    messages: [
      'unconfigured table schema_keyspaces',
      'unconfigured table schema_columnfamilies',
      'unconfigured table schema_columns',
    ],
    meaning: 'The client reads schema tables that Cassandra 3.0 removed.',
    causes: [
      cause(
        'The driver or tool was made for Cassandra 2.',
        'Upgrade it. Your own queries must read keyspace `system_schema`.',
      ),
    ],
  },
  {
    kind: 'client',
    messages: [
      'No appropriate Python interpreter found',
      'No module named cassandra.six.moves',
      'No module named six.moves',
      'No module named cqlshlib',
      'ref() does not take keyword arguments',
      'Unable to load a default connection class',
      'The C extension needed to use libev was not found',
    ],
    meaning: 'cqlsh or the Python driver cannot run on this installation of Python.',
    causes: [
      cause(
        'Python is too new for it, or a module is missing. Python 3.12 removed `asyncore`.',
        'Install a current `cqlsh` or `cassandra-driver` with pip in a virtual environment, or use Python 3.11.',
      ),
    ],
  },
  {
    kind: 'client',
    messages: ['Codec not found for requested operation', 'CodecNotFoundException'],
    meaning: 'The Java driver cannot convert between the CQL type and the Java type in the message.',
    causes: [
      cause(
        'The code uses another type than the column has.',
        'Use the type that the driver maps, such as `Instant` for `timestamp` in version 4, or register a codec.',
      ),
    ],
  },
  {
    kind: 'client',
    messages: ['Re-preparing already prepared query'],
    precedence: 'notice',
    meaning: 'The application prepares the same statement again.',
    causes: [cause('It prepares before each request.', 'Prepare each statement once, and keep it.')],
  },
  {
    kind: 'client',
    messages: ['ID mismatch while trying to reprepare'],
    meaning: 'A node gave a prepared statement another id than before, so the driver cannot run it.',
    causes: [
      cause("The session's keyspace has changed.", 'Put the keyspace in each statement, and do not send `USE`.'),
      cause('An upgrade changed how the nodes compute the ids.', 'Finish the upgrade, and restart the client.'),
    ],
  },
  {
    kind: 'client',
    messages: [
      'Cluster is already shut down',
      'gocql … session has been closed',
      'Connecting after shutdown is not supported',
    ],
    meaning: 'The application used a session that was already closed.',
    causes: [
      cause(
        'Its own code closed it, or a failed first connection did.',
        'Keep one session until the process ends, and create a new one after a failed start.',
      ),
    ],
  },
]
