/** Words the edits that were not analyzed, in one entry for each file. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { code } from '../../format/message-template.ts'
import { capitalize, formatList } from '../../format/text-format.ts'
import { maskMachineMade } from '../../model/node/machine-made.ts'
import { mayShow } from '../../model/node/may-show.ts'
import { allAspects, type NotAnalyzed, notAnalyzedAt } from '../../source/not-analyzed.ts'
import { isSecretName } from '../../source/redact-secrets.ts'
import { getOriginPath } from '../../source/rendered-file.ts'
import type { FileEdit } from './file-edits.ts'

export function describeEdits(edits: readonly FileEdit[]): readonly NotAnalyzed[] {
  const byFile = groupBy(edits, ({ before, after }) => getOriginPath((after ?? before)!.span))
  return [...byFile].map(([file, own]) => {
    const clauses = [...groupBy(own, getAction)].map(([action, alike]) => {
      const subjects = [...groupBy(alike, describeSubject)].map(([subject, { length }]) =>
        length > 1 ? (plurals[subject] ?? subject) : subject,
      )
      const isPlural = subjects.length > 1 || Object.values(plurals).includes(subjects[0]!)
      return `${formatList(unique(subjects))} ${isPlural ? 'were' : 'was'} ${action}`
    })
    const reason = `${capitalize(clauses.join(', and '))}. Foretell cannot tell what effect that has.`

    // The line of a removed part exists only in the base revision.
    const span = own.find(({ after }) => after)?.after?.span
    return span ? notAnalyzedAt(span, reason, allAspects) : { file, reason, affects: allAspects }
  })
}

const plurals: Readonly<Record<string, string>> = { 'a line': 'lines', 'a statement': 'statements' }

function getAction(edit: FileEdit): string {
  const { before, after } = edit
  if (!before || !after) return before ? 'removed' : 'added'
  const [from, to] = [before, after].map(
    ({ scalar, span }) => scalar && mayShow({ place: 'variable', key: '', text: scalar.value, span }) && scalar.value,
  )
  return from && to && from !== to && isPlainField(edit) ? `changed from ${from} to ${to}` : 'changed'
}

/** Checks for a field of a workload or a Compose service. Nothing shows what a variable feeds, so it is none. */
function isPlainField({ format, path }: FileEdit): boolean {
  const keys = path.map(({ key }) => key)
  const isField = keys[0] === '' ? keys[1] === 'services' : keys[1] === 'spec'
  // An item of a list may be the argument that follows `--password`.
  return format === 'yaml' && isField && keys.at(-1) !== '' && !keys.some(isSecretName)
}

/** Names the edited part by its keys. The text of lines is never quoted, because it may be secret. */
function describeSubject({ format, path, before, after, isFileRemoved }: FileEdit): string {
  if (isFileRemoved && format !== 'yaml') return 'the file'

  if (format === 'cql') {
    const keywords =
      /^(?:(?:create|alter|drop) (?:materialized view|custom index|[a-z]{3,12})|insert|update|delete|truncate|grant|revoke|copy|source)\b/.exec(
        path[0]!.key,
      )
    return keywords ? `a statement (${keywords[0].toUpperCase()})` : 'a statement'
  }

  if (format === 'yaml' && path.length === 1 && path[0]!.key === '') return 'the file'
  // Without the name of the service, the same edit of several services is printed once, with all its lines.
  const start = after && path[1]?.key === 'services' && path.length > 3 ? 3 : 0
  // The children of a block of text are its lines, not keys.
  const keys = path
    .filter((_, index) => index >= start && !path[index - 1]?.isText)
    .map(({ key }) => key)
    .filter(key => /^[\w ./-]{1,63}$/.test(key))

  if (format === 'lines' || keys.length === 0) return 'a line'
  const subject = code(maskMachineMade(keys.slice(-3).join(' > ')))
  return format === 'yaml' && !(before && after) && path.at(-1)!.key === '' ? `an item of ${subject}` : subject
}
