/** Text searches for the keyspace that a command or a migration tool selects. They work on any format. */

import { memoize } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { baseName, type SourceFile } from '../../source/source-file.ts'

/** A literal name, or the default in `${KEYSPACE:-shop}`. */
const value = String.raw`["']?(?:\$\{\w{1,99}:-?)?([a-z]\w{0,47})(?![\w.$({:/-])`

const options = [
  // cqlsh, and the schema tools of Temporal and Cadence.
  String.raw`(?:cqlsh|cassandra|cql-)[^\n]{0,300}?(?:\\\r?\n[^\n]{0,300}?){0,9}[\s"'](?:-k|--keyspace)(?:["'],[ ]{0,9}|[ =]{1,9})`,
  // golang-migrate and JDBC.
  String.raw`cassandra://[^\s/"']{1,300}/`,
  String.raw`keyspace(?:[._-]?name)?["']?[ \t]{0,9}[:?]?[=:>][ \t]{0,9}`,
  String.raw`(?:flyway[._]|[ \t]-|^[ \t]{0,20})(?:default_?schema|schemas)[ \t]{0,9}[=:][ \t]{0,9}\[?`,
]

const optionPattern = new RegExp(`(?:${options.join('|')})${value}`, 'gim')

/** Lists the names in lowercase. */
export function listKeyspaceOptions(text: string): readonly string[] {
  if (!/keyspace|cassandra|cql|flyway/i.test(text)) return []
  const code = text.replace(/^[ \t]{0,99}#.*/gm, '')
  return unique(Array.from(code.matchAll(optionPattern), ([, name]) => name!.toLowerCase()))
}

const toolPattern = /flyway|migrat|liquibase|pillar/i

/** Checks for a command that runs migrations on Cassandra without naming a CQL file. */
export const mayRunMigrations = (text: string): boolean => /cassandra:\/\/|cassandra-(?:tool|migrate)/.test(text)

/** Lists the keyspaces in the settings file of a migration tool, or in the tool's section of another file. */
export const listToolKeyspaceOptions = memoize(({ path, text }: SourceFile): readonly string[] => {
  if (!/\.(?:conf|toml|properties|ya?ml|env)$/.test(path)) return []
  if (toolPattern.test(baseName(path))) return listKeyspaceOptions(`flyway\n${text}`)
  if (!toolPattern.test(text)) return []
  let indent = Number.POSITIVE_INFINITY
  const section = text.split('\n').filter(line => {
    const column = line.search(/\S/)
    if (column >= 0 && column <= indent)
      indent = toolPattern.test(line.split(/[=:]/, 1)[0]!) ? column : Number.POSITIVE_INFINITY
    return Number.isFinite(indent)
  })
  return listKeyspaceOptions(section.join('\n'))
})
