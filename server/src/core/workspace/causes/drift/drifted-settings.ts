/** Finds the settings of cassandra.yaml on which one node differs from the others, as Cassandra reads them. */

import { mentionsProtection } from '../../../catalog/protection-names.ts'
import { getSettingNeed } from '../../../catalog/setting-needs.ts'
import { getLatestSettingName, listSettingAliases } from '../../../catalog/settings-catalog.ts'
import { unique } from '../../../collections/lists.ts'
import { nodeSettingEntity } from '../../../model/entity.ts'
import { defineComparedSettings, listDifferingSettings } from '../../../model/node/compare-settings.ts'
import { mayShow } from '../../../model/node/may-show.ts'
import type { Node } from '../../../model/node/node.ts'
import { getSetting } from '../../../model/node/setting.ts'
import type { DriftedLine } from '../../../rules/drift/odd-one-out.ts'
import {
  addSetting,
  deleteYamlEntry,
  insertLinesBelow,
  isFirstOnLine,
  replaceSpan,
} from '../../../rules/shared/line-edits.ts'
import { offsetToPosition } from '../../../source/line-index.ts'
import { isSecretValue } from '../../../source/redact-secrets.ts'
import { createSpan, getSpanText, type Span, toAnchorSpan } from '../../../source/span.ts'
import type { TextEdit } from '../../../source/text-edit.ts'
import { trimEndChars } from '../../../strings/trim.ts'
import { findYamlEntry, type YamlEntry, type YamlScalar } from '../../../syntax/yaml/yaml-tree.ts'
import { findDefaultSettingClass } from '../../../validation/cassandra-yaml/settings/effective-setting.ts'
import { findLoner, isSlip } from './find-loner.ts'

/** These must differ, are only for a joining node, or have a rule that weighs which side is right. */
const omittedPattern =
  /address$|_interface$|^(?:initial_token|auto_bootstrap|seed_provider|endpoint_snitch|cluster_name|num_tokens|partitioner)$/

/** Another value of these may give up data or a limit that protects it. */
const safeguardPattern = /_failure_policy$|^commitlog_sync|snapshot|backups|_enabled$|_fail_threshold$|_disallowed$/

export const isComparedSetting = (name: string): boolean =>
  !omittedPattern.test(name) && findDefaultSettingClass(name) === undefined

const settingsToCompare = defineComparedSettings(isComparedSetting, [])

export function listDriftedSettings(all: readonly Node[]): readonly DriftedLine[] {
  const nodes = all.filter(({ yaml }) => yaml?.root)
  if (nodes.length < 3) return []
  return listDifferingSettings(nodes, settingsToCompare).flatMap(name => compareSetting(nodes, [name]))
}

/** `path` leads from a top-level setting, by its newest name, to a nested one. */
export function findEntry({ yaml }: Node, [name, ...keys]: readonly string[]): YamlEntry | undefined {
  const [top] = listSettingAliases(name!).flatMap(alias => findYamlEntry(yaml?.root, alias) ?? [])
  return keys.reduce(
    (entry, key) => (entry?.value?.kind === 'mapping' ? findYamlEntry(entry.value, key) : undefined),
    top,
  )
}

function compareSetting(nodes: readonly Node[], path: readonly string[]): readonly DriftedLine[] {
  const keys = nodes.flatMap(node => {
    const value = findEntry(node, path)?.value
    return value?.kind === 'mapping' ? value.entries.map(({ key }) => key.text) : []
  })
  if (keys.length > 0) return unique(keys).flatMap(key => compareSetting(nodes, [...path, key]))

  const name = path.join('.')
  const facts = nodes.map(node => ({ node, fact: getSetting(node, name) }))
  // Cassandra rejects a list that has lost its only item.
  const isEmpty = (node: Node) => findEntry(node, path) !== undefined && !findEntry(node, path)!.value
  if (facts.some(({ node, fact }) => fact.kind === 'unknown' && !isEmpty(node))) return []
  const found = findLoner(facts, ({ fact }) =>
    fact.kind === 'known' ? JSON.stringify([fact.value].flat().map(normalize)) : undefined,
  )
  if (!found) return []

  // The others may agree although only some of them have the line.
  const node = found.loner.node
  const model = nodes.find(other => other !== node && findEntry(other, path)) ?? found.model.node
  return [describeDifference(node, model, path) ?? []].flat()
}

/** A path is the same with a slash at its end. */
const normalize = (value: unknown) => (typeof value === 'string' ? trimEndChars(value, '/') : value)

/** Lists the value or the items of an entry. Returns undefined for a block or a password, which is not compared. */
function listScalars(entry: YamlEntry | undefined): readonly YamlScalar[] | undefined {
  const items = entry?.value?.kind === 'sequence' ? entry.value.items : [entry?.value ?? []].flat()
  const scalars = items.filter(item => item?.kind === 'scalar')
  const isCompared = ({ text }: YamlScalar) => !text.includes('\n') && !isSecretValue(entry!.key.text, text)
  return scalars.length === items.length && scalars.every(isCompared) ? scalars : undefined
}

/** Checks that the value of a setting, or each item of it, may be shown. */
export function mayShowEntry(node: Node, path: readonly string[]): boolean {
  const isShown = ({ text, span }: YamlScalar) => mayShow({ place: 'setting', key: path.join('.'), text, span, node })
  return listScalars(findEntry(node, path))?.every(isShown) ?? false
}

function describeDifference(node: Node, model: Node, path: readonly string[]): DriftedLine | undefined {
  const [own, theirs] = [findEntry(node, path), findEntry(model, path)]
  const [ownItems, theirItems] = [listScalars(own), listScalars(theirs)]
  if (!ownItems || !theirItems) return undefined

  const key = path.join('.')
  const join = (items: readonly YamlScalar[]) => items.map(({ text }) => text).join(', ')
  const quote = (entry: YamlEntry | undefined, items: readonly YamlScalar[]) =>
    entry && items.length > 0 ? `${[...path.slice(0, -1), entry.key.text].join('.')}: ${join(items)}` : undefined
  const line = {
    node,
    key,
    entity: nodeSettingEntity(node, key),
    found: quote(own, ownItems),
    expected: quote(theirs, theirItems),
    expectedValue: own?.key.text === theirs?.key.text ? join(theirItems) : undefined,
    witness: theirs?.value?.span,
    isHidden: !mayShowEntry(node, path) || !mayShowEntry(model, path),
  }
  if (line.found === undefined && line.expected === undefined) return undefined

  const [wrong, ...more] = ownItems.filter(({ text }, index) => text !== theirItems[index]?.text)
  const right = wrong && ownItems.length === theirItems.length && theirItems[ownItems.indexOf(wrong)]
  if (right && more.length === 0 && !/^\d/.test(right.text) && isSlip(wrong.text, right.text))
    return { ...line, span: wrong.span, edit: replaceSpan(wrong.span, getSpanText(right.span)), isMistake: true }

  // Any other directory of the node may have data.
  const span = (wrong ?? own?.value ?? own?.key)?.span ?? locateGap(node, model, path)
  const isDirectory = getSettingNeed(key).kind === 'directory'
  if (isDirectory ? ownItems.length > 0 : !isSafeToCopy(key, [...ownItems, ...theirItems])) return { ...line, span }
  return { ...line, span, edit: copyEntry(node, path, own, theirs), isMistake: isDirectory && own !== undefined }
}

function isSafeToCopy(name: string, values: readonly YamlScalar[]): boolean {
  const { unsafe, before } = getSettingNeed(name)
  return !unsafe && !before && !mayProtect(name, values)
}

function mayProtect(name: string, values: readonly YamlScalar[]): boolean {
  // A period or a size turns nothing on or off.
  const areAmounts = values.every(({ text }) => /^[1-9]/.test(text)) && !name.endsWith('_fail_threshold')
  return !areAmounts && (mentionsProtection(name) || safeguardPattern.test(name))
}

/**
 * Gives a node the setting back that it had as `committed`. Like the fix of a drifted line, that never weakens a
 * protection, and never drops a directory, unless it is a slip of the committed one.
 */
export function restoreSetting(node: Node, committed: Node, path: readonly string[]): TextEdit | undefined {
  const key = path.join('.')
  const [own, old] = [findEntry(node, path), findEntry(committed, path)]
  const [ownItems = [], oldItems = []] = [listScalars(own), listScalars(old)]

  const isDirectory = getSettingNeed(key).kind === 'directory'
  const isKept = ({ text }: YamlScalar) => oldItems.some(item => item.text === text)
  const removed = oldItems.filter(({ text }) => !ownItems.some(item => item.text === text))
  const isDropped = (item: YamlScalar) =>
    (isDirectory || item.text.startsWith('/')) && !isKept(item) && !removed.some(({ text }) => isSlip(item.text, text))
  if (ownItems.some(isDropped)) return undefined

  // Any other value protects at least as much as these.
  const isOff = ownItems.length === 1 && ['ignore', 'none'].includes(ownItems[0]!.text)
  return isOff || !mayProtect(key, [...ownItems, ...oldItems]) ? copyEntry(node, path, own, old) : undefined
}

/** Returns the key after which the model has the setting that the node lacks, or else that of its section. */
function locateGap(node: Node, model: Node, path: readonly string[]): Span {
  if (path.length > 1) return toAnchorSpan(findEntry(node, path.slice(0, 1))?.key.span ?? node.span)
  const { entries } = model.yaml!.root!
  const index = entries.findIndex(({ key }) => getLatestSettingName(key.text) === path[0])
  const previous = findYamlEntry(node.yaml?.root, entries[index - 1]?.key.text ?? '')
  return toAnchorSpan(previous?.key.span ?? node.span)
}

const getColumn = ({ key: { span } }: YamlEntry): number => offsetToPosition(span.file, span.start).column

function copyEntry(node: Node, path: readonly string[], own?: YamlEntry, theirs?: YamlEntry): TextEdit | undefined {
  if (!theirs?.value) return own && deleteYamlEntry(own)
  if (own?.value?.kind === 'scalar' && theirs.value.kind === 'scalar' && own.key.text === theirs.key.text)
    if (own.value.text !== '') return replaceSpan(own.value.span, getSpanText(theirs.value.span))

  const text = getSpanText(theirs.span).trimEnd()
  if (own) {
    const { file, start } = own.span
    const span = createSpan(file, start, start + getSpanText(own.span).trimEnd().length)
    return isFirstOnLine(span) && getColumn(own) === getColumn(theirs) ? replaceSpan(span, text) : undefined
  }
  if (path.length === 1) return getColumn(theirs) === 0 ? addSetting(node.yaml!.root!.span, text) : undefined

  const section = findEntry(node, path.slice(0, -1))
  if (section?.value?.kind !== 'mapping' || section.value.flow || text.includes('\n')) return undefined
  return insertLinesBelow(section.key.span, ' '.repeat(getColumn(section.value.entries[0]!)) + text)
}
