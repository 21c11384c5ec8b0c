/** Decides whose an entry of a log is, which row of the tables explains it, and whether it is a failure. */

import { type LogEntry, namesException } from './log-entries.ts'
import { matchLogEntry, type RowMatch } from './match-error.ts'

export interface EntryMatch {
  readonly match: RowMatch | undefined
  /** The entry comes from another program. */
  readonly isForeign: boolean
}

export const ownProgramPattern =
  /cassandra|scylla|datastax|cql|nodetool|keyspace|sstable|commit ?log|gossip|consistency|contact point|no(?:host|node)available|node was available|local dc|tried for query|wireguard|\b(?:dse|wg\d{0,3}|9042|7199)\b|\.java:\d{1,5} - /i
const otherProgramPattern =
  /kafka|zookeeper|postgres|mysql|mariadb|redis|mongo|elasticsearch|opensearch|rabbitmq|hadoop|hbase|neo4j|jdbc|sqlite|nginx|servlet|catalina|gradle|maven|jenkins|minecraft|openvpn|grpc|spark|trino|presto|clickhouse|\b(?:gax|hive|npm|pip|dpkg|ssh|smtp|ldap)\b|\b(?:http|sql)|\bERROR \d{4} \(/i

/** How cqlsh and the drivers introduce a rejection. With `-f`, cqlsh puts the script and its line first. */
export const rejectionPattern =
  /(?:^|:\d{1,9}:)(?:(?:InvalidRequest|ConfigurationException|SyntaxException|AlreadyExists|Unauthorized|FunctionFailure): |Incomplete statement|Invalid syntax at )|Error from server: code=2[0-4]00|InvalidQueryException/m

export function matchEntry({ text, messages }: LogEntry): EntryMatch {
  const isForeign = otherProgramPattern.test(text) && !ownProgramPattern.test(text)
  return { isForeign, match: isForeign ? undefined : matchLogEntry(messages) }
}

export const isNotice = ({ match }: EntryMatch): boolean => match?.row.precedence === 'notice'

export function isFailure(entry: LogEntry & EntryMatch): boolean {
  if (isNotice(entry)) return false
  if (entry.severity !== undefined) return entry.severity === 'error'
  return (
    entry.match !== undefined ||
    namesException(entry.text) ||
    /\berror: /i.test(entry.text) ||
    rejectionPattern.test(entry.text)
  )
}
