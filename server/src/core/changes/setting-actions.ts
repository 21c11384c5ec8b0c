/** Applies the table of what settings and Java options need to the edit of one node. */

import { findLiveCommand, formatLiveCommand, getJavaOptionNeed, getSettingNeed } from '../catalog/setting-needs.ts'
import type { Direction, SettingNeed } from '../catalog/setting-needs-table.ts'
import { quoteShellWord } from '../format/escape.ts'
import { code, joinSentences } from '../format/message-template.ts'
import { formatList } from '../format/text-format.ts'
import { isLoopback } from '../ip/ip-network.ts'
import type { Node } from '../model/node/node.ts'
import { getRawNodeSetting, getSetting } from '../model/node/setting.ts'
import { type Fact, knownValue } from '../source/fact.ts'
import { trimEndChars } from '../strings/trim.ts'
import type { RevisionChange } from './change.ts'
import type { ChangeAction, NodeCommand } from './change-action.ts'
import { isOperatorManaged } from './deployment/match-operators.ts'
import { findStorageChange, keepsStorage } from './deployment/storage-changes.ts'
import type { BeforeAfter } from './match-by-keys.ts'
import { listRunningSeries } from './running-series.ts'

/** Undefined if a value is only known at run time, so that the edit may go in any direction. */
type Values = BeforeAfter<unknown> | undefined

const isSet = (value: unknown): boolean =>
  value !== undefined && value !== false && !(Array.isArray(value) && value.length === 0)

function goes(direction: Direction, values: Values): boolean {
  if (direction === 'any' || !values) return true
  const { before, after } = values
  if (direction === 'on') return isSet(after)
  if (direction === 'off') return isSet(before) && (!isSet(after) || after === 'false')
  return direction === 'lower' ? Number(after) < Number(before) : String(after) === direction.to
}

const select = (row: SettingNeed['unsafe'], values: Values): string | undefined =>
  row && goes(row[0], values) ? row[1] : undefined

function toAction(need: SettingNeed, values: Values): ChangeAction {
  const why = select(need.unsafe, values)
  if (why !== undefined) return { kind: need.stopsNode && values ? 'refused' : 'manual', why }
  if (need.kind === 'first-start') return { kind: 'none' }
  return { kind: 'restart', before: select(need.before, values), after: select(need.after, values) }
}

export function getJavaOptionAction({ key, before, after, side }: RevisionChange): ChangeAction {
  const values = side === 'before' ? { before: before ?? 'set', after: undefined } : { before, after: after ?? 'set' }
  return toAction(getJavaOptionNeed(key), values)
}

/** `restarts` says that the node restarts anyway, so that it needs no command. */
export function getSettingAction(pair: BeforeAfter<Node>, name: string, { restarts = false } = {}): ChangeAction {
  const need = getSettingNeed(name)
  if (need.kind === 'directory') return getDirectoryAction(pair, name)
  if (name.endsWith('rpc_address') && keepsClientAddress(pair)) return { kind: 'restart' }

  const [before, after] = [getSetting(pair.before, name), getSetting(pair.after, name)]
  const isKnown = before.kind !== 'unknown' && after.kind !== 'unknown'
  const action = toAction(need, isKnown ? { before: knownValue(before), after: knownValue(after) } : undefined)

  if (action.kind !== 'restart' || restarts) return action
  const command = findCommand(pair.after, name, { before, after })
  return command ? { kind: 'command', command, before: action.before } : action
}

/** A container restarts when it is deployed, also by a playbook or a script. */
const runsInContainer = (node: Node): boolean => node.deployed?.container !== undefined || isOperatorManaged(node)

function findCommand(node: Node, name: string, values: BeforeAfter<Fact<unknown>>): NodeCommand | undefined {
  const format = (fact: Fact<unknown>): string | undefined => {
    const [first, ...others] = listRunningSeries(node.version).map(series => {
      const command = findLiveCommand(series, name)
      return command && formatLiveCommand(command, knownValue(fact))
    })
    return others.every(other => other === first) ? first : undefined
  }

  const run = runsInContainer(node) ? undefined : format(values.after)
  const getter = findLiveCommand(node.version.series, name)?.get
  return run === undefined ? undefined : { run, check: getter && `nodetool ${getter}`, undo: format(values.before) }
}

/** Clients still reach a node that listens on all addresses, and no other host reached one on a loopback address. */
function keepsClientAddress({ before, after }: BeforeAfter<Node>): boolean {
  const [from, to] = [before, after].map(
    ({ addresses }) => knownValue(addresses.broadcastRpc) ?? knownValue(addresses.rpc),
  )
  const listen = knownValue(after.addresses.rpc)
  const isWildcard = listen === '0.0.0.0' || listen === '::'
  return from !== undefined && (from === to ? isWildcard || listen === to : isWildcard && isLoopback(from))
}

function listDirectories(node: Node, name: string): readonly string[] | undefined {
  const value = knownValue(getSetting(node, name)) ?? knownValue(getRawNodeSetting(node, name))
  return value === undefined ? undefined : [value].flat().map(path => trimEndChars(String(path), '/'))
}

/** Lists the directories whose files the node no longer finds. Empty unless the setting is known in both revisions. */
export function listAbandonedDirectories(pair: BeforeAfter<Node>, name: string): readonly string[] {
  const [from = [], to = from] = [listDirectories(pair.before, name), listDirectories(pair.after, name)]
  return leadsToSameFiles(pair, name) ? [] : from.filter(path => !to.includes(path))
}

/** In a container, a new path may lead to the same files. */
const leadsToSameFiles = (pair: BeforeAfter<Node>, name: string): boolean =>
  (name === 'data_file_directories' || name === 'commitlog_directory') && keepsStorage(pair, name)

function getDirectoryAction(pair: BeforeAfter<Node>, name: string): ChangeAction {
  const [from, to] = [listDirectories(pair.before, name), listDirectories(pair.after, name)]
  const left = listAbandonedDirectories(pair, name)
  // When that directory is first set, the node moves its system tables itself.
  const isFirst = name === 'local_system_data_file_directory' && getSetting(pair.before, name).kind === 'absent'
  if (isFirst || leadsToSameFiles(pair, name) || (from && to && left.length === 0)) return { kind: 'restart' }

  // A drain empties the commit log.
  if (runsInContainer(pair.after))
    return name === 'commitlog_directory' && !findStorageChange(pair)
      ? { kind: 'restart' }
      : { kind: 'manual', why: 'The container does not find the files that it leaves in the old directory.' }

  const target = to?.find(path => !from?.includes(path)) ?? to?.[0]
  return { kind: 'restart', work: describeMove(name, left, target) }
}

function describeMove(name: string, left: readonly string[], target: string | undefined): string {
  if (left.length === 0 || target === undefined)
    return `If the node has used another directory for ${code(name)} so far, move its files to the new one, with their owner.`

  const isNested = left.some(path => `${target}/`.startsWith(`${path}/`) || path.startsWith(`${target}/`))
  const [sources, destination] = [left.map(path => quoteShellWord(`${path}/`)), quoteShellWord(target)]
  const command = `sudo mkdir -p ${destination} && sudo rsync -a --remove-source-files ${sources.join(' ')} ${destination}`
  return joinSentences(
    `Move the files from ${formatList(left, left.length)} to ${target}, with their owner${isNested ? '.' : ':'}`,
    !isNested && `${code(command)}.`,
  )
}
