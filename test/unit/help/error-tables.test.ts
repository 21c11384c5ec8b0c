/** Tests the rows of the tables of error messages, and which row explains a real message. */

import { expect, test } from 'vitest'
import { renderText } from '../../../server/src/core/format/text.ts'
import { readError } from '../../../server/src/core/help/errors/recognize-error.ts'
import { knownErrors } from '../../../server/src/core/help/errors/tables/all-errors.ts'
import { findRuleById } from '../../../server/src/core/help/rule-page.ts'
import { allProcedures } from '../../../server/src/core/plans/all-procedures.ts'

const causes = knownErrors.flatMap(row => row.causes)
const unavailable = (level: string, required: number, alive: number) =>
  `Not enough replicas available for query at consistency ${level} (${required} required but only ${alive} alive)`
const listTags = (text: string) => readError(text).causes.map(({ tag }) => tag)

test('every cause has a next step, and names existing rules and plans', () => {
  expect(causes.filter(({ text, next }) => !text.endsWith('.') || !renderText(next).endsWith('.'))).toEqual([])
  expect(causes.flatMap(({ rules }) => rules).filter(id => !findRuleById(id))).toEqual([])
  const plans = causes.flatMap(({ next }) =>
    [...renderText(next).matchAll(/foretell plan ([\w-]+)/g)].map(match => match[1]),
  )
  expect(plans.filter(plan => !allProcedures.some(({ name }) => name === plan))).toEqual([])
})

test('no row hides a message of another, and each message has a cause', () => {
  const hidden = knownErrors.flatMap(({ messages, within = [''], causes }) =>
    messages.filter(message => {
      const [first] = readError(`${within[0]} ${message.replace(/[*…]/g, 'x')}`).causes
      return !first || !causes.includes(first)
    }),
  )
  expect(hidden).toEqual([])
})

test('the numbers of a message order its causes, and rule some out', () => {
  expect(listTags(unavailable('LOCAL_QUORUM', 1, 0))[0]).toBe('no-local-replicas')
  expect(listTags(unavailable('LOCAL_QUORUM', 2, 0))[0]).toBe('nodes-down')
  expect(listTags(unavailable('QUORUM', 4, 3))[0]).toBe('level-spans-datacenters')
  expect(listTags(unavailable('SERIAL', 4, 3))[0]).toBe('serial-spans-datacenters')
  expect(listTags(unavailable('ALL', 3, 2))[0]).toBe('level-needs-all')
  expect(listTags(unavailable('QUORUM', 2, 1))).not.toContain('no-local-replicas')
  expect(listTags(unavailable('ONE', 1, 0))).not.toContain('factor-exceeds-nodes')
})

const noContact =
  "com.datastax.oss.driver.api.core.AllNodesFailedException: Could not reach any contact point, make sure you've provided valid addresses (showing first 1 nodes, use getAllErrors() for more): Node(endPoint=/10.0.0.1:9042, hostId=null, hashCode=1f): "

test.each([
  ['Bad credentials: UnavailableException: Cannot achieve consistency level QUORUM', '`system_auth` has too few'],
  ['Unable to perform authorization of permissions: Operation timed out - received only 0 responses.', 'overloaded'],
  ['Bad credentials] message="Provided username app and/or password are incorrect"', 'password differs'],
  ["Connection error: ('Unable to connect to any servers', {'127.0.0.1': Connection refused})", 'still starting'],
  ['All host(s) tried for query failed (tried: /127.0.0.1:9042)', 'its own host or container'],
  ['All host(s) tried for query failed. 127.0.0.1:9042: Authentication provider not set', 'no credentials'],
  ["NoHostAvailable: ('Unable to connect to any servers', ['10.0.0.1'])", 'local datacenter'],
  ["NoHostAvailable: ('Unable to complete the operation against any hosts', {})", 'local datacenter'],
  ["Failed to connect to '10.0.0.5:7199': Connection refused", 'JMX'],
  ['ConfigurationException: Unable to check disk space available to /srv/commitlog.', 'may not write there'],
  ['NoHostAvailable: ', 'no replicas in this datacenter'],
  [
    `${noContact}[DriverTimeoutException: [s0|control|id: 0x1] Protocol initialization request, step 1 (OPTIONS): timed out after 500 ms]`,
    'timeout for new connections',
  ],
  [
    `${noContact}[ConnectionInitException: failed to send request (io.netty.channel.StacklessClosedChannelException)]`,
    'still starting',
  ],
  [`${noContact}[javax.net.ssl.SSLHandshakeException: PKIX path building failed]`, 'truststore lacks'],
  [
    'gocql: unable to create session: unable to discover protocol version: dial tcp 10.0.0.1:9042: i/o timeout',
    'firewall',
  ],
  [
    'gocql: unable to create session: unable to connect to initial hosts: host was filtered: 10.0.0.1',
    'local datacenter',
  ],
  ["ProtocolError('This version of the driver does not support protocol version 21')", 'Only one side uses TLS'],
  ['Invalid or unsupported protocol version (22); supported versions are (3/v3, 4/v4)', 'Only one side uses TLS'],
  ['Invalid or unsupported protocol version (66); supported versions are (3/v3, 4/v4)', 'too new or too old'],
  ['Nodes /10.0.0.4:7000 and /10.0.0.5:7000 have the same token -42.  Ignoring /10.0.0.4:7000', 'started together'],
  ["ResponseError: Keyspace 'shop' does not exist", 'keyspace was not created'],
  ['Cassandra timeout during CAS write query at consistency SERIAL', 'contend'],
  [
    'Server failure during read query at consistency ONE (1 responses were required but only 0 replicas responded, 1 failed)',
    'tombstones',
  ],
  [
    '[Replica(s) failed to execute write] message="Operation failed - received 0 responses and 1 failures"',
    'max_mutation_size',
  ],
  ['[Replica(s) failed to execute write] message="Operation failed - received 1 responses and 1 failures"', 'view'],
  ['Error during truncate: Cannot achieve consistency level ALL', 'Nodes are down'],
  [
    'Repair job has failed with the error message: Repair command #1 failed with error Endpoint not alive: /10.0.0.2',
    'Nodes are down',
  ],
  [
    "nodetool: Failed to connect to '127.0.0.1:7199' - URISyntaxException: 'Malformed IPv6 address at index 7: rmi://[127.0.0.1]:7199'.",
    'Java update',
  ],
  ["nodetool: Failed to connect to '10.0.0.2:7199' - ConnectException: 'Connection refused'.", 'only local'],
  ["nodetool: Failed to connect to '127.0.0.1:7199' - ConnectException: 'Connection refused'.", 'still starting'],
  ['Failed to initialize SSL\nCaused by: java.io.IOException: keystore password was incorrect', 'password is wrong'],
  ['StreamException: Stream failed\nCaused by: java.io.IOException: No space left on device', 'snapshots fill it'],
  [
    'Exiting due to error while processing commit log during initialization.\nAccessDeniedException: /var/lib/cassandra/commitlog',
    'may not write',
  ],
  ['wg-quick: line 32: resolvconf: command not found', 'resolvconf is not installed'],
  ["Line unrecognized: `Address=10.9.0.2/24'\nConfiguration parsing error", 'wg setconf'],
  ["Line unrecognized: `Adress=10.9.0.2/24'\nConfiguration parsing error", 'misspelled'],
  ["Name does not resolve: `vpn.example.com:51820'\nConfiguration parsing error", 'DNS'],
  ["Warning: `/etc/wireguard/wg0.conf' is world accessible\nRTNETLINK answers: File exists", 'already routed'],
])('the first cause of %j', (text, words) => {
  expect(readError(text).causes[0]?.text).toContain(words)
})

test.each([
  [0, 'none answered in time'],
  [1, 'only 1 answered in time'],
  [2, 'only 2 answered in time'],
])('a timeout with %i responses is one correct sentence', (count, end) => {
  const text = `Cassandra timeout during read query at consistency ALL (3 responses were required but only ${count} replica responded)`
  expect(readError(text).meaning).toBe(`A read at ALL timed out, because it needed 3 replicas and ${end}.`)
})
