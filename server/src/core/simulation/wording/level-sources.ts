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

/** Returns a sentence such as `Your clients use this level (application.conf:6).` None of the requests is assumed. */
export function describeLevelSources(requests: readonly ExpectedRequest[]): string {
  const byLevel = [...groupBy(requests, ({ level }) => level)]
  const noun = byLevel.length > 1 ? 'these levels' : 'this level'
  if (requests.every(({ source }) => source === 'option')) return `You chose ${noun} with \`--level\`.`

  const groups = [...groupBy(byLevel, ([, own]) => formatList(unique(own.map(findSource))))]
  if (groups.length === 1) return `Your clients use ${noun} (${groups[0]![0]}).`
  const uses = groups.map(([source, group]) => msg`${group.map(([level]) => level)} (${source})`)
  return `Your clients use ${formatList(uses, uses.length)}.`
}

function findSource({ source, level, workload, statements = [] }: ExpectedRequest): string {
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
