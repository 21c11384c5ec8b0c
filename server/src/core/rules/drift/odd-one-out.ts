/**
 * Reports the line that differs from the other hosts and causes findings elsewhere.
 *
 * The check needs the findings of all other rules, so it runs after them (workspace/causes).
 */

import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { fileEntity } from '../../model/entity.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import { getSpanKey } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'drift/odd-one-out',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'advice',
  fixGround: 'repair',
  title: 'line that differs from the other hosts and causes other findings',
  description: joinParagraphs(
    joinSentences(
      'Reports a line of one node or WireGuard host that disagrees with the other files,',
      'if correcting it removes errors or warnings elsewhere and brings no new ones.',
    ),
    'A value that differs and breaks nothing, such as a larger heap, is not reported.',
  ),
  rationale: joinSentences(
    'One mistyped line can cause findings in many files that are correct.',
    'Fixing those one by one would spread the mistake to every host.',
  ),
  remedy: joinParagraphs(
    'If the line is a mistake, restore the value that the other files show.',
    'If the line is intended, suppress this finding. Foretell then lists what the other files need.',
  ),
  sources: ['Foretell: causes'],
  invalid: `
#- cluster: 1x3
#- dc1/db1/cassandra.yaml (patch)
listen_address: 10.20.1.13
#               ^^^^^^^^^^ 💡 warning[drift/odd-one-out]
#- dc1/db3/cassandra.yaml (patch)
listen_address: 10.20.1.13
#               ^^^^^^^^^^ error[identity/duplicate-address]
`,
  valid: `
#- cluster: 1x3
#- dc1/db3/cassandra.yaml (patch)
concurrent_writes: 128
`,
  fixed: { in: 'dc1/db1/cassandra.yaml', replace: '10.20.1.13', with: '10.20.1.11' },
  check: () => [],
})

/** A line whose intended text the other files show. */
export interface OddLine {
  readonly span: Span
  readonly edit: TextEdit
  readonly host: string
  readonly key: string
  /** Set if the line has another key in place of `key`. */
  readonly writtenKey?: string
  /** Undefined if the line is missing, or has another key. */
  readonly found: string | undefined
  readonly expected: string
  /** Where the intended value is, worded to precede it: `the other nodes have`. */
  readonly evidence: string
  readonly witness: Span
  /** The evidence is enough to choose the fix for a finding on this line, but not for a finding of its own. */
  readonly isWeak?: true
}

export function reportOddLine(line: OddLine): Violation {
  const { span, edit, witness } = line
  const [headline, title] = describe(line)
  return {
    span,
    headline,
    help: title,
    entities: [fileEntity(resolveOrigin(span).file)],
    // Each odd line has consequences of its own, so findings with equal messages stay apart.
    cause: getSpanKey(resolveOrigin(span)),
    related: [{ span: witness, message: 'The line that it disagrees with' }],
    fixes: () => [{ title, safe: false, edits: [edit], ...(!line.isWeak && { isRestoring: true }) }],
  }
}

function describe({
  host,
  key,
  writtenKey,
  found,
  expected,
  evidence,
}: OddLine): readonly [headline: string, action: string] {
  if (writtenKey) return [`Host ${host} sets ${writtenKey} where ${evidence} ${key}`, `Rename to ${key}`]
  // Messages mask whatever looks like a key.
  if (key === 'PublicKey')
    return [`This PublicKey on ${host} is not the one that ${evidence}`, `Use the PublicKey that ${evidence}`]
  const own = found === undefined ? `does not set ${key}` : `has ${key} ${found}`
  return [`Host ${host} ${own}, but ${evidence} ${expected}`, `Set ${key} to ${expected}`]
}
