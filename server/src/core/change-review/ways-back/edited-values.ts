/** Lists the values that an edit gives a node, in the lines on which nodes may differ by choice. */

import type { EditedSpan } from '../../changes/edited-span.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { collectJvmOptions, listJvmOptionChanges } from '../../changes/option-changes.ts'
import { listSettingChanges } from '../../changes/setting-changes.ts'
import { type Entity, nodeSettingEntity, settingEntity } from '../../model/entity.ts'
import { getHeap } from '../../model/node/heap.ts'
import { mayShow } from '../../model/node/may-show.ts'
import type { Node } from '../../model/node/node.ts'
import { getSetting } from '../../model/node/setting.ts'
import { heapKey } from '../../rules/shared/choices.ts'
import { replaceSpan } from '../../rules/shared/line-edits.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName } from '../../source/source-file.ts'
import { getSpanText, type Span } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { omittedFlagPattern, restoreFlag } from '../../workspace/causes/drift/drifted-flags.ts'
import {
  findEntry,
  isComparedSetting,
  mayShowEntry,
  restoreSetting,
} from '../../workspace/causes/drift/drifted-settings.ts'

export interface EditedValue {
  readonly pair: BeforeAfter<Node>
  /** Equal for the same line of different nodes. */
  readonly id: string
  /** As `choice.key` of a finding has it. */
  readonly key: string
  readonly entity: Entity
  /** Both may be shown. `before` is undefined if the node had no value. */
  readonly before: string | undefined
  readonly after: string
  readonly span: Span
  readonly otherSpans?: readonly Span[]
  readonly committedSpan: Span | undefined
  /** Returns equal texts for nodes that have equal values, and undefined if the files do not show the value. */
  readonly read: (node: Node) => string | undefined
  /** Returns no edits if restoring the committed value may do harm. */
  readonly restore: () => readonly TextEdit[]
}

export const listEditedValues = (pair: BeforeAfter<Node>): readonly EditedValue[] =>
  pair.before === pair.after ? [] : [...listSettings(pair), ...listFlags(pair), ...listMtus(pair)]

/** A new line may replace another, as `-XX:+UseZGC` does for `-XX:+UseG1GC`. Removing it is then no way back. */
const mayReplaceOther = (committedSpan: Span | undefined, changes: readonly Pick<EditedSpan, 'side'>[]): boolean =>
  !committedSpan && changes.some(({ side }) => side === 'before')

function readSetting(node: Node, name: string): string | undefined {
  const fact = getSetting(node, name)
  return node.yaml && fact.kind !== 'unknown' ? JSON.stringify([knownValue(fact)]) : undefined
}

function readFlag(node: Node, key: string): string | undefined {
  const options = collectJvmOptions(node)
  return options.get(key)?.normalized ?? (options.size > 0 || getHeap(node).maxBytes.kind === 'absent' ? '' : undefined)
}

function listSettings(pair: BeforeAfter<Node>): readonly EditedValue[] {
  const changes = listSettingChanges(pair)
  return changes.flatMap(({ name, before, after, side }): EditedValue | [] => {
    const path = name.split('.')
    const [committedSpan, span] = [pair.before, pair.after].map(node => findEntry(node, path)?.value?.span)
    if (side === 'before' || !span || after === undefined || !isComparedSetting(path[0]!)) return []
    if (!mayShowEntry(pair.before, path) || !mayShowEntry(pair.after, path)) return []

    return {
      pair,
      id: name,
      key: name,
      entity: nodeSettingEntity(pair.after, name),
      before,
      after,
      span,
      committedSpan,
      read: node => readSetting(node, name),
      restore: () =>
        mayReplaceOther(committedSpan, changes) ? [] : [restoreSetting(pair.after, pair.before, path) ?? []].flat(),
    }
  })
}

/** The key of a change names the Java version too, if its file is for one. */
const getName = (key: string): string => key.split(' ')[0]!

function listFlags(pair: BeforeAfter<Node>): readonly EditedValue[] {
  const all = listJvmOptionChanges(pair)
  const changes = all.filter(({ key, side }) => side === 'after' && !omittedFlagPattern.test(key))
  const findSpan = (node: Node, key: string) => collectJvmOptions(node).get(key)?.span

  // The other sizes of a heap change with its maximum, and go back with it.
  const sizes = changes.some(({ key }) => key === '-Xmx') ? changes.filter(({ key }) => key.startsWith('-Xm')) : []

  return changes.flatMap((change): EditedValue | [] => {
    const { key: id, before, after } = change
    const [committedSpan, span] = [findSpan(pair.before, id), findSpan(pair.after, id)]
    const isHeap = id === '-Xmx'

    // A value that `mayShow` refuses is undefined here.
    if (after === undefined || !span || (!isHeap && sizes.includes(change))) return []

    const restore = () => {
      const edits = (isHeap ? sizes : [change]).map(({ key }) =>
        restoreFlag(getName(key), findSpan(pair.after, key)!, findSpan(pair.before, key)),
      )
      return !mayReplaceOther(committedSpan, all) && edits.every(edit => edit !== undefined) ? edits : []
    }
    const name = getName(id)
    return {
      pair,
      id,
      key: isHeap ? heapKey : name,
      entity: settingEntity(pair.after, name),
      before,
      after,
      span,
      otherSpans: isHeap ? sizes.map(size => size.span) : [],
      committedSpan,
      read: node => readFlag(node, id),
      restore,
    }
  })
}

function listMtus(pair: BeforeAfter<Node>): readonly EditedValue[] {
  return pair.after.wireguard.flatMap((file): EditedValue | [] => {
    const name = baseName(file.file.path)
    const findLine = ({ wireguard }: Node) =>
      wireguard
        .find(other => baseName(other.file.path) === name)
        ?.interface.settings.findLast(({ key }) => key === 'MTU')

    const [old, now] = [findLine(pair.before), findLine(pair.after)]
    const isShown = [old, now].every(
      line =>
        line &&
        !line.placeholder &&
        mayShow({ place: 'wireguard', key: 'MTU', text: line.value, span: line.valueSpan }),
    )
    if (!old || !now || !isShown || now.empty || old.value === now.value) return []

    return {
      pair,
      id: `MTU ${name}`,
      key: 'MTU',
      entity: settingEntity(file, 'MTU'),
      before: old.value,
      after: now.value,
      span: now.valueSpan,
      committedSpan: old.valueSpan,
      read: node => findLine(node)?.value,
      restore: () => [replaceSpan(now.valueSpan, getSpanText(old.valueSpan))],
    }
  })
}
