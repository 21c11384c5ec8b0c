/** Builds a finding with any fix, because mending must check the edits of every rule, also of those to come. */

import { createFinding } from '../../../../server/src/core/findings/create-finding.ts'
import { ruleById } from '../../../../server/src/core/findings/rule-by-id.ts'
import type { Entity } from '../../../../server/src/core/model/entity.ts'
import type { FindingEffect, Fix } from '../../../../server/src/core/rules/rule.ts'
import { createSpan } from '../../../../server/src/core/source/span.ts'

const editPattern = /«([^→]*)→([^»]*)»/g
const removeMarks = (text: string): string => text.replace(editPattern, '$1')

/** `marked` is the text of a file, with each edit written as `«old→new»`. */
export function writeFix(marked: string, properties: Partial<Fix> = {}, path = 'cassandra.yaml'): Fix {
  const file = { path, text: removeMarks(marked) }
  const edits = [...marked.matchAll(editPattern)].map(({ index, 1: old, 2: newText }) => {
    const start = removeMarks(marked.slice(0, index)).length
    return { span: createSpan(file, start, start + old!.length), newText: newText! }
  })
  return { title: 'Edit it', safe: false, edits, ...properties }
}

export const reportWith = ({ edits }: Fix, rule: string, effect: FindingEffect, subject: readonly Entity[] = []) =>
  createFinding(
    ruleById.get(rule)!,
    { span: edits[0]!.span, effect, headline: 'It is wrong', help: 'Edit it' },
    subject,
  )
