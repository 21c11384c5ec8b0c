/** JMX, as nodetool and Reaper use it. */

import { nameCommand } from '../../../format/commands.ts'
import { text } from '../../../format/text.ts'
import { cause, type KnownError } from '../known-error.ts'

const jmxClient = ['nodetool', 'jmx', '7199', 'RMIServer', 'jmxrmi']

const onlyLocal = cause(
  'JMX accepts only local connections, which is the default.',
  'Run the tool on the node. For remote access, set `LOCAL_JMX=no` with authentication, and `java.rmi.server.hostname` to an address that the client can reach.',
)

export const nodetoolErrors: readonly KnownError[] = [
  {
    kind: 'operation',
    messages: ['Malformed IPv6 address at index'],
    within: [...jmxClient, 'rmi'],
    meaning: 'Java rejects the address that nodetool builds.',
    causes: [
      cause(
        'A Java update of April 2022 made the parser stricter than older nodetool expects.',
        'Run `nodetool -Dcom.sun.jndi.rmiURLParsing=legacy`, or upgrade to Cassandra 3.11.13, 4.0.4 or later.',
      ),
    ],
  },
  {
    kind: 'operation',
    messages: [
      'Authentication failed! Credentials required',
      'Authentication failed! Invalid username or password',
      'FailedLoginException',
      'SecurityException: Authentication error',
    ],
    within: [...jmxClient, 'SecurityException'],
    meaning: 'JMX requires a login, and did not get a valid one.',
    causes: [
      cause(
        'The credentials are missing or wrong.',
        'Pass `-u` and `-pwf` to nodetool, with a user of jmxremote.password, or a role if JMX uses those.',
      ),
    ],
  },
  {
    kind: 'startup',
    messages: ['Password file not found', 'Password file read access must be restricted'],
    meaning: 'Java will not start remote JMX without a private password file.',
    causes: [
      cause(
        'Remote JMX is on, and jmxremote.password is missing or readable by others.',
        'Create it with mode 400, owned by the user of Cassandra.',
      ),
    ],
  },
  {
    kind: 'operation',
    messages: ['non-JRMP server at remote endpoint', 'error during JRMP connection establishment'],
    meaning: 'The port did not answer as JMX does.',
    causes: [
      cause(
        'It is another port, or only one side uses TLS.',
        'Use the JMX port, by default 7199, and `nodetool --ssl` if it has TLS.',
      ),
      cause('The node is paused or overloaded.', 'Look for GCInspector in its log.'),
    ],
  },
  {
    kind: 'operation',
    precedence: 'broad',
    messages: [
      'nodetool: Failed to connect to … Connection refused',
      'Failed to connect to … 7199 … Connection refused',
    ],
    meaning: 'Nothing listens on the JMX address and port that nodetool tried.',
    causes: [
      { ...onlyLocal, when: ({ isLoopback, addresses }) => addresses.length > 0 && !isLoopback },
      cause(
        'Cassandra is still starting, or has stopped.',
        text`Run ${nameCommand('explain')} on its system.log. If that just ends, look for a kill in \`dmesg\`.`,
        'jvm/heap-beyond-memory',
      ),
      cause('JMX uses another port.', 'Pass the `JMX_PORT` of cassandra-env.sh with `-p`.'),
    ],
  },
  {
    kind: 'operation',
    precedence: 'broad',
    messages: [
      'Failed to retrieve RMIServer stub',
      'Failure when establishing JMX connection',
      'Connection refused to host',
      'no host could be reached through JMX',
      'NoSuchObjectException: no such object in table',
    ],
    meaning: 'The tool cannot reach the node through JMX.',
    causes: [
      onlyLocal,
      cause('The node is down, or a firewall blocks the port.', 'Try `nc -z ADDRESS 7199` from the tool.'),
    ],
  },
  {
    kind: 'operation',
    precedence: 'wrapper',
    messages: ['nodetool: Failed to connect to'],
    meaning: 'nodetool cannot use the JMX port of the node.',
    causes: [
      cause('Cassandra is still starting, or has stopped.', text`Run ${nameCommand('explain')} on its system.log.`),
      onlyLocal,
    ],
  },
  {
    kind: 'operation',
    messages: [
      'Server is not initialized yet, cannot run nodetool',
      'No nodes present in the cluster. Has this node finished starting up',
      'InstanceNotFoundException: org.apache.cassandra',
      'yet, probably still bootstrapping',
    ],
    meaning: 'The node answers through JMX, but has not finished starting.',
    causes: [cause('It still replays its commit log or joins the cluster.', 'Wait, and follow its log.')],
  },
  {
    kind: 'operation',
    precedence: 'notice',
    messages: ['effective ownership information is meaningless'],
    meaning: 'nodetool cannot show one ownership for keyspaces with different replication. Nothing is wrong.',
    causes: [cause('The command names no keyspace.', 'Run `nodetool status KEYSPACE`.')],
  },
]
