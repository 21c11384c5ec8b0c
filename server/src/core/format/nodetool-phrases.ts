/**
 * The phrases for a repair, a rebuild and a cleanup. Each command works only on the node where it runs, and still
 * reports success, so advice must name the nodes too. A phrase follows the verb "run".
 */

import { quoteShellWord } from './escape.ts'
import { code } from './message-template.ts'
import { formatList } from './text-format.ts'

interface Scope {
  /** Without it, the command covers all keyspaces. */
  readonly keyspace?: string | undefined
  /** Names the nodes, such as "every node of east". The default is every node. */
  readonly on?: string
  /** `on` names one node, so there is no order to keep. */
  readonly isOneNode?: boolean
}

/** For a sentence that has named the node before. */
export const onThatNode: Scope = { on: 'it', isOneNode: true }

/** Without `-full`, a repair skips the data that an earlier one has marked as repaired. */
export const formatRepair = (scope: Scope & { readonly table?: string | undefined } = {}): string =>
  `${code(formatRepairCommand(scope.keyspace, scope.table))} on ${formatTurns(scope)}`

export const formatRepairCommand = (keyspace?: string, table?: string): string =>
  joinCommand('repair -full', keyspace, table)

export const formatCleanup = (scope: Scope = {}): string =>
  `${formatCommand('cleanup', scope.keyspace)} on ${formatTurns(scope)}`

/** Stands in a command where no datacenter is known to have the data. */
const unknownRebuildSource = 'SOURCE_DATACENTER'

/**
 * A rebuild of all keyspaces aborts while system_traces has its default replication, because some of its ranges have no
 * replica in the source datacenter (RangeStreamer). So each command names its keyspace.
 */
interface Rebuild {
  readonly keyspace: string
  readonly source?: string | undefined
}

/** The nodes may rebuild at the same time. Each runs one command for each of `rebuilds`. */
export function formatRebuild(on: string, rebuilds: readonly Rebuild[] = [{ keyspace: 'KEYSPACE' }]): string {
  const commands = rebuilds.map(({ keyspace, source = unknownRebuildSource }) =>
    formatCommand(`rebuild -ks ${quoteShellWord(keyspace)} --`, source),
  )
  return `${formatList(commands, commands.length)} on ${on}`
}

const joinCommand = (command: string, ...names: readonly (string | undefined)[]): string =>
  ['nodetool', command, ...names.flatMap(name => (name === undefined ? [] : quoteShellWord(name)))].join(' ')

const formatCommand = (command: string, name: string | undefined): string => code(joinCommand(command, name))

const formatTurns = ({ on = 'every node', isOneNode }: Scope): string => (isOneNode ? on : `${on}, one at a time`)
