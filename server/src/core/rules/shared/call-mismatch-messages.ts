/** Words each way in which a query does not fit the call that sends it. */

import { pluralize } from '../../format/text-format.ts'
import type { CallMismatch } from '../../model/client/checked-calls.ts'
import type { ViolationText } from '../rule.ts'
import { describeQueryError } from './query-error-messages.ts'

const fails = (reason: string, help: string): ViolationText => ({ headline: `This query will fail: ${reason}`, help })

export function describeCallMismatch(mismatch: CallMismatch): ViolationText {
  switch (mismatch.kind) {
    case 'unprepared-marker':
      return fails(
        `the Python driver does not fill in "${mismatch.marker}" here`,
        'Write `%s` for each value, or use `?` and pass the query to `session.prepare` first',
      )
    case 'foreign-marker':
      return fails(`"${mismatch.marker}" is not a bind marker of CQL`, 'Write `?` for each value')
    case 'format-field':
      return fails(
        `the Python driver cannot fill in "${mismatch.marker}"`,
        'Write `%s` for a value of any type, and `%%` for a percent sign',
      )
    case 'quoted-field':
      return {
        headline: `This query will fail for a string value: "${mismatch.marker}" gets quotes twice`,
        detail: 'The Python driver puts each string in quotes itself.',
        help: `Write \`${mismatch.marker.slice(0, -1)}s\` without quotes, and pass the whole text as its value`,
      }
    case 'missing-name':
      return fails(`the call has no value for "${mismatch.marker}"`, 'Pass a value under that name')
    case 'bound-count':
      return fails(
        `it gets ${pluralize(mismatch.found, 'value')} for ${pluralize(mismatch.expected, 'marker')}`,
        'Pass one value for each marker',
      )
    case 'quoted-marker':
      return fails("'?' in quotes is text, and takes no value", 'Remove the quotes around `?`')
    case 'scan-count':
    case 'scan-all':
      return {
        headline: `Scan will fail: it has ${pluralize(mismatch.found, 'target')}, but ${mismatch.kind === 'scan-all' ? 'SELECT *' : 'the query'} returns ${pluralize(mismatch.expected, 'value')}`,
        help:
          mismatch.kind === 'scan-all'
            ? 'Name the columns in place of `*`, and release that before the table changes'
            : 'Pass one target for each selected column, or `nil` to skip one',
        detail: 'gocql returns the error as soon as the query finds a row. A tuple takes one target for each element.',
      }
    case 'parameter-number':
      return fails(
        `it uses ?${mismatch.found}, but its method has ${pluralize(mismatch.expected, 'parameter')}`,
        'Number the parameters from `?0`',
      )
    case 'read-at-any':
      return describeQueryError({ kind: mismatch.kind, start: 0, end: 0 })
  }
}
