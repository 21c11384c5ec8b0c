/** Reads the values in an error message, in the spellings of Cassandra, cqlsh and the drivers. */

import { unique } from '../../collections/lists.ts'
import { parseIpAddress } from '../../ip/ip-network.ts'
import { redactLine } from '../../source/redact-secrets.ts'
import { containsAnyPhrase, isRunAt, splitWords } from './phrases.ts'
import type { QuotedStatement } from './quoted-statement.ts'
import { emptyStatementStrings, findQuotedStatement } from './quoted-statement.ts'

export interface ErrorFacts {
  readonly level: (typeof levels)[number] | undefined
  /** The number of replicas that the request needed. */
  readonly required: number | undefined
  /** The number of replicas that were alive or, after a timeout or a failure, that answered. */
  readonly available: number | undefined
  readonly operation: 'read' | 'write' | undefined
  /** The native protocol's name for the kind of write, such as `CAS` or `BATCH_LOG`. */
  readonly writeType: string | undefined
  readonly keyspace: string | undefined
  readonly table: string | undefined
  /** A column that the table does not have. */
  readonly column: string | undefined
  readonly statement: QuotedStatement | undefined
  readonly role: string | undefined
  /** The words in snake case that are no other value, which are probably settings. */
  readonly settings: readonly string[]
  /** The datacenter that the request or the client named, which may not exist. */
  readonly datacenter: string | undefined
  /** The datacenters that the message says the nodes are in. */
  readonly actualDatacenters: readonly string[]
  /** What a node that refuses to start has stored, and what its files have instead. */
  readonly mismatch: StoredMismatch | undefined
  readonly addresses: readonly string[]
  /** The message names a loopback address or `localhost`. */
  readonly isLoopback: boolean
  /** The line that `wg` rejects, without its spaces and secrets. */
  readonly quotedLine: string | undefined
  /** The last line number in an error of SnakeYAML, counted from 1. */
  readonly line: number | undefined
  /** The path of a configuration file. */
  readonly file: string | undefined
  readonly driver: keyof typeof driverPhrases | undefined
}

export interface StoredMismatch {
  readonly property: 'cluster_name' | 'datacenter' | 'rack' | 'num_tokens'
  readonly stored: string
  readonly configured: string
}

type Delimiters = readonly [before: string, after: string]

/** The text around the stored and the configured value. A cluster name may have spaces, so words cannot delimit it. */
const mismatchDelimiters: readonly (readonly [StoredMismatch['property'], Delimiters, Delimiters])[] = [
  ['cluster_name', ['Saved cluster name ', ' != '], ['!= configured name ', '\n']],
  ['datacenter', ['from previous data center (', ')'], ["snitch's data center (", ')']],
  ['rack', ['from previous rack (', ')'], ["snitch's rack (", ')']],
  ['num_tokens', ['number of tokens from ', ' '], [' to ', '\n']],
]

const levels = [
  'ANY',
  'ONE',
  'TWO',
  'THREE',
  'QUORUM',
  'ALL',
  'LOCAL_ONE',
  'LOCAL_QUORUM',
  'EACH_QUORUM',
  'SERIAL',
  'LOCAL_SERIAL',
] as const

/** Some drivers print `LocalQuorum`. */
const findLevel = (word: string) => levels.find(level => level.replace('_', '') === word.toUpperCase().replace('_', ''))

const writeTypes = new Set(['SIMPLE', 'BATCH', 'UNLOGGED_BATCH', 'COUNTER', 'BATCH_LOG', 'CAS', 'VIEW', 'CDC'])

/** The words around each value, in lower case and without punctuation. `*` is the value. */
const contexts = {
  level: ['consistency level *', 'consistency *', 'cl *'],
  required: [
    'required_replicas *',
    'required_responses *',
    '* required but',
    '* responses were required',
    '* response s were required',
    '* replica were required',
    '* replica s required',
    'over * required',
    'of * required responses',
    'required *',
  ],
  available: [
    'alive_replicas *',
    'received_responses *',
    'but only *',
    'received only *',
    '* peer s acknowledged',
    '* replica s acknowledged',
    '* replica s responded',
    'received * responses',
    'received * of',
    'alive *',
    'available *',
  ],
  writeType: ['during * write query', 'write_type *', 'writetype *'],
  keyspace: [
    'in keyspace *',
    'for keyspace *',
    'using keyspace *',
    'invalid keyspace *',
    'unknown keyspace *',
    'keyspace * does not',
    'keyspace * doesn t',
  ],
  table: [
    'unconfigured table *',
    'unconfigured columnfamily *',
    'table * does not',
    'table * doesn t',
    'update materializedview *',
    'permission on table *',
    'in table *',
  ],
  column: ['undefined column name *', 'undefined name * in', 'unknown identifier *'],
  role: ['provided username * and', 'user * has no', 'authentication of user *', '* is not permitted to log'],
  datacenter: [
    'in dc *',
    'specified * as the local',
    'strategy option * passed',
    'localdatacenter was configured as *',
    'datacenter * was not found',
    'data center s * not found',
    'provided datacenter * is not',
    'center local dc *',
  ],
  line: ['line * column'],
} as const

const driverPhrases = {
  cqlsh: ['cqlsh', 'Connection error: Unable to connect to any servers'],
  go: ['gocql'],
  java: ['com.datastax', 'AllNodesFailedException', 'NoNodeAvailableException', 'DriverTimeoutException'],
  python: ['cassandra.cluster', 'Error from server: code', 'Unable to connect to any servers', 'NoHostAvailable'],
  node: ['NoHostAvailableError', 'ResponseError', 'localDataCenter was', 'localDataCenter is', 'node_modules'],
  csharp: ['at Cassandra.Connections', 'at Cassandra.Requests', 'Cassandra.NoHostAvailableException'],
} as const

const datacenterListPattern = /(?:in data centers|DCs are|in this cluster are|available datacenters are): \[?([\w, -]+)/
/** The Java drivers follow each contact point with its datacenter: `Node(…)=east`, `/10.0.0.1:9042 (east)`. */
const contactPointPattern = /(?:\)=|:\d{4,5}=|:\d{4,5} \()([\w-]+)/g
const settingPattern = /^[a-z]{2,40}_[a-z\d_]{1,80}$/
const filePattern = /\.(?:yaml|yml|conf|properties|options)$/

/** `messages` has no stack frames. `fullText` has them, and shows the driver. */
export function readErrorFacts(quoted: string, fullText: string): ErrorFacts {
  const statement = findQuotedStatement(quoted)
  const messages = emptyStatementStrings(quoted)
  const words = messages.split(/[^\w.-]/).flatMap(word => (word.endsWith('.') ? word.slice(0, -1) : word) || [])
  const lowerCased = words.map(word => word.toLowerCase())

  // A value is found by the words around it: the context `but only *` reads 1 from "but only 1 alive".
  const read = (name: keyof typeof contexts): readonly string[] =>
    contexts[name].flatMap(context => {
      const run = context.split(' ')
      return words.flatMap((_, start) => (isRunAt(lowerCased, run, start) ? words[start + run.indexOf('*')]! : []))
    })
  const readCounts = (name: keyof typeof contexts) => read(name).map(Number).filter(Number.isSafeInteger)

  const addresses = unique(words.filter(word => parseIpAddress(word)))
  const [table, tableKeyspace] = read('table')[0]?.split('.').reverse() ?? []
  const writeType = read('writeType').find(word => writeTypes.has(word))
  const quotedLine = /Line unrecognized: [`'"]?([^'"`]+)/.exec(messages)?.[1]
  // The names of the user's own objects, such as a table `user_events`, can look like settings.
  const names = [table, tableKeyspace, ...read('keyspace'), ...read('datacenter'), ...read('role')]
  const allWords = splitWords(fullText)

  return {
    level: read('level').flatMap(word => findLevel(word) ?? [])[0],
    required: readCounts('required')[0],
    available: readCounts('available')[0],
    operation: writeType ? 'write' : (readOperation(splitWords(messages)) ?? getStatementOperation(statement)),
    writeType,
    keyspace: read('keyspace').find(word => word !== 'name' && word !== 'cf') ?? tableKeyspace ?? statement?.keyspace,
    table: table ?? statement?.table,
    column: read('column')[0],
    statement,
    role: read('role')[0],
    settings: unique(messages.split(/[^\w./-]/).filter(word => settingPattern.test(word) && !names.includes(word))),
    datacenter: read('datacenter')[0],
    actualDatacenters: readActualDatacenters(messages),
    mismatch: readMismatch(quoted),
    addresses,
    isLoopback: addresses.some(address => address.startsWith('127.')) || lowerCased.includes('localhost'),
    quotedLine: quotedLine && redactLine(quotedLine),
    line: readCounts('line').at(-1),
    file: messages.split(/[^\w./-]/).find(word => filePattern.test(word) && !word.startsWith('org.')),
    driver: (Object.keys(driverPhrases) as (keyof typeof driverPhrases)[]).find(name =>
      containsAnyPhrase(allWords, driverPhrases[name]),
    ),
  }
}

const getStatementOperation = (statement: QuotedStatement | undefined): ErrorFacts['operation'] =>
  statement && (statement.verb === 'select' ? 'read' : 'write')

function readMismatch(messages: string): StoredMismatch | undefined {
  return mismatchDelimiters.flatMap(([property, ...delimiters]) => {
    const line = messages.split('\n').find(other => other.includes(delimiters[0][0])) ?? ''
    const [stored, configured] = delimiters.map(([before, after]) => line.split(before)[1]?.split(after)[0]?.trim())
    return stored && configured ? { property, stored, configured } : []
  })[0]
}

function readOperation(words: readonly string[]): ErrorFacts['operation'] {
  return (['write', 'read'] as const).find(name =>
    containsAnyPhrase(words, [
      `${name} query`,
      `execute ${name}`,
      ...['Timeout', 'Failure'].flatMap(outcome => [`${name}${outcome}`, `${name}${outcome}Exception`]),
    ]),
  )
}

function readActualDatacenters(messages: string): readonly string[] {
  const list = datacenterListPattern.exec(messages)?.[1]
  if (list !== undefined) return list.split(',').flatMap(name => name.trim().split(' ', 1)[0] || [])
  if (!/from a different DC|Non-conforming contact points/.test(messages)) return []
  return unique([...messages.matchAll(contactPointPattern)].map(match => match[1]!))
}
