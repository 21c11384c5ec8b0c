/** Says where the consistency levels of some requests come from. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { baseName } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { ExpectedRequest } from '../requests/workload-requests.ts'

/** Returns text such as `assumed`, or `ONE from application.conf:6; LOCAL_QUORUM assumed` if the sources differ. */
export function describeLevelSources(requests: readonly ExpectedRequest[]): string {
  const byLevel = [...groupBy(requests, ({ level }) => level)].map(([level, own]) => ({
    level,
    text: describeSources(own),
  }))
  const groups = [...groupBy(byLevel, ({ text }) => text)]
  if (groups.length === 1) return groups[0]![0]
  return groups.map(([text, group]) => msg`${group.map(({ level }) => level)} ${text}`).join('; ')
}

function describeSources(requests: readonly ExpectedRequest[]): string {
  const sources = unique(requests.flatMap(request => findSource(request) ?? []))
  if (sources.length === 0) return 'assumed'
  const isAlsoAssumed = requests.some(({ source }) => source === 'default')
  return msg`from ${formatList(sources)}${isAlsoAssumed && ', and assumed for other clients'}`
}

function findSource({ source, level, workload, statements = [] }: ExpectedRequest): string | undefined {
  if (source === 'default') return undefined
  if (source === 'option') return '`--level`'

  // A statement may set its own level, and a driver has a default.
  const [statement] = statements
  if (statement?.hasDefaultSerialLevel) return "the driver's default"
  const span = workload?.uses.find(use => use.level === level)?.span ?? statement?.span
  return span ? formatPlace(span) : "the driver's default"
}

function formatPlace(span: Span): string {
  const { file, start } = resolveOrigin(span)
  return `${baseName(file.path)}:${offsetToPosition(file, start).line + 1}`
}
