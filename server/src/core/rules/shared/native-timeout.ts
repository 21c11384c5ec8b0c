/** Compares request timeouts with `native_transport_timeout`. Since 4.1.6, a request ends at the nearer of the two. */

import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { acceptsSetting } from '../../catalog/settings-catalog.ts'
import { findFirstPatchWithSetting } from '../../catalog/settings-since-patch.ts'
import { formatDuration } from '../../format/duration.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { Node } from '../../model/node/node.ts'
import { getNodeSettingName, getNumberSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { getDefaultSetting } from '../../validation/cassandra-yaml/settings/effective-setting.ts'

export const nativeLimitSetting = 'native_transport_timeout'

export const limitedTimeouts: readonly string[] = [
  'read_request_timeout',
  'write_request_timeout',
  'counter_write_request_timeout',
  'range_request_timeout',
]

const hasLimit = ({ candidates }: CassandraVersion, patch: number): boolean =>
  candidates.every(
    series =>
      acceptsSetting(series, nativeLimitSetting) &&
      patch >= (findFirstPatchWithSetting(series, nativeLimitSetting) ?? 0),
  )

/** Returns the limit in milliseconds, if the node sets it, or if every release that it may run has it. */
export function findNativeLimit(node: Node) {
  const limit = getNumberSetting(node, nativeLimitSetting)
  return limit.kind === 'known' && (limit.span || hasLimit(node.version, node.version.patch ?? 0)) ? limit : undefined
}

/** The longest comes first. */
export function listTimeoutsAbove(node: Node, limit: number) {
  return limitedTimeouts
    .flatMap(setting => {
      const fact = getNumberSetting(node, setting)
      if (fact.kind !== 'known' || fact.value <= limit) return []
      return { setting, name: getNodeSettingName(node, setting), millis: fact.value, span: fact.span }
    })
    .sort((a, b) => b.millis - a.millis)
}

/** Says which timeouts an upgrade cuts off. A target without a patch number stands for the newest of its series. */
export function describeShortenedTimeouts(nodes: readonly Node[], target: CassandraVersion): string | undefined {
  const limit = knownValue(getDefaultSetting(target.series, nativeLimitSetting))
  if (typeof limit !== 'number' || !hasLimit(target, target.patch ?? Number.POSITIVE_INFINITY)) return undefined

  const timeouts = nodes.flatMap(node => (findNativeLimit(node) ? [] : listTimeoutsAbove(node, limit)))
  const names = [...new Set(timeouts.map(({ name }) => name))]
  if (names.length === 0) return undefined
  return joinSentences(
    `No request needs more than ${formatDuration(limit)}, or you add a longer ${nativeLimitSetting} to each node as you upgrade it.`,
    msg`The new version ends requests at that limit, although ${names} [allows|allow] more.`,
  )
}
