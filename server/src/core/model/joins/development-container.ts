/** Finds the scripts that are not meant for the only cluster, because that is just a container for developers. */

import { memoize } from '../../cache/memoize.ts'
import { isShellScript } from '../../deployments/embedded-cql/schemas-in-scripts.ts'
import { expandShellConstants } from '../../deployments/embedded-cql/shell-constants.ts'
import { findMappedSpan, type MappedText, mapWholeFile } from '../../source/mapped-text.ts'
import { isRendered, resolveOrigin } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import { findNearMiss } from '../../strings/closest-name.ts'
import { trimChars } from '../../strings/trim.ts'
import type { ParsedCql } from '../../syntax/cql/syntax-tree.ts'
import { parseShellCommands, type ShellCommand } from '../../syntax/shell/shell-commands.ts'
import { isLocalHost } from '../client/contact-nodes.ts'
import { listSchemaDatacenters } from '../keyspace/gather-keyspaces.ts'
import { type SchemaMatchCluster, schemaNeedsSeveralNodes } from '../keyspace/schema-fit.ts'
import { listCommands } from './script-commands.ts'
import { listNamedScripts } from './script-use.ts'

/**
 * Checks whether a script puts its keyspaces in other datacenters than the container has, and nothing runs it there.
 * A single replica, or a near miss of the container's datacenter, is more likely a mistake in a script for it.
 */
export function bypassesContainer(
  script: ParsedCql,
  clusters: readonly SchemaMatchCluster[],
  isRun: (script: ParsedCql) => boolean,
): boolean {
  const [only, second] = clusters
  if (!only || second || !isDevelopmentContainer(only)) return false
  const names = listSchemaDatacenters(script)
  const isElsewhere = names.length > 0 && names.every(name => findNearMiss(name, [...only.datacenters]) === undefined)
  return isElsewhere && schemaNeedsSeveralNodes(script) && !isRun(script)
}

function isDevelopmentContainer({
  nodes,
  environment,
  mayHaveOtherNodes,
  hasUnknownDatacenter,
}: SchemaMatchCluster): boolean {
  const [{ deployment, observed }] = nodes as [SchemaMatchCluster['nodes'][number]]
  const isContainer = deployment?.kind === 'compose' && !observed
  return (
    isContainer && nodes.length === 1 && environment !== 'production' && !mayHaveOtherNodes && !hasUnknownDatacenter
  )
}

/**
 * Whatever names or contains a script may run it on the container, except a `cqlsh` that connects to a domain or an
 * address.
 */
export function mayRunLocally(
  { file }: ParsedCql,
  scripts: readonly ParsedCql[],
  users: readonly SourceFile[],
): boolean {
  const mayBeLocal = (commands: readonly Words[]): boolean =>
    commands.length === 0 || !commands.every(connectsElsewhere)
  if (isRendered(file)) return mayBeLocal(listSenders(resolveOrigin(file.declaration)))

  const paths = scripts.map(script => script.file.path)
  const namesScript = (user: SourceFile): boolean => listNamedScripts(user, paths).includes(file.path)
  return users.filter(namesScript).some(user => mayBeLocal(listCommands(user).filter(namesScript).map(splitWords)))
}

type Words = readonly string[]

const splitWords = ({ text }: SourceFile): Words => text.split(/\s+/).map(word => trimChars(word, '"\',[]'))

/** Lists the commands that may send the CQL at a span. */
function listSenders({ file, start }: Span): readonly Words[] {
  if (!isShellScript(file.path)) {
    const command = listCommands(file).findLast(other => other.start <= start)
    return command ? [splitWords(command)] : []
  }

  const contains = (text: MappedText | undefined): boolean => {
    const span = text && findMappedSpan(text)
    return span !== undefined && span.start <= start && start < span.end
  }
  const hasStatement = (command: ShellCommand | undefined): boolean =>
    command !== undefined && [...command.words, command.input].some(contains)

  // A statement that is assigned to a variable may reach any cqlsh of the script.
  const calls = listCqlshCalls(file)
  const own = calls.filter(call => hasStatement(call) || hasStatement(call.pipedFrom))
  return (own.length > 0 ? own : calls).map(({ words }) => words.map(({ text }) => text))
}

const listCqlshCalls = memoize((file: SourceFile): readonly ShellCommand[] =>
  parseShellCommands(expandShellConstants(mapWholeFile(file), new Map())).filter(({ words }) =>
    words.some(({ text }) => text.includes('cqlsh')),
  ),
)

const optionWithValuePattern =
  /^(?:-[efkpu]|--(?:execute|file|keyspace|password|username|cqlshrc|credentials|[\w-]+-timeout))$/

/** The host is the first word after `cqlsh` that belongs to no option. */
function connectsElsewhere(words: Words): boolean {
  const program = words.findIndex(word => word.endsWith('cqlsh'))
  const args = program < 0 ? [] : words.slice(program + 1).filter(word => word !== '' && word !== '\\')
  const host = args.find((word, i) => !word.startsWith('-') && !optionWithValuePattern.test(args[i - 1] ?? '')) ?? ''
  return /^[\w-]+\.[\w.-]+$/.test(host) && !host.endsWith('.cql') && !isLocalHost(host)
}
