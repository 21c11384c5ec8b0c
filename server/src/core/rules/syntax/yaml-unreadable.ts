/** Reports YAML that SnakeYAML cannot parse. Cassandra will not start, and the rest of the file cannot be checked. */

import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { fileEntity } from '../../model/entity.ts'
import { findYamlSlip } from '../../validation/slips/line-slips.ts'
import { defineRule } from '../rule.ts'
import { addSlip } from '../shared/slip-fixes.ts'
import { describeYamlProblem } from './yaml-problem-messages.ts'

/** Enough to show what is wrong. Later errors follow from the first ones. */
const maxReportedProblems = 20

export default defineRule({
  id: 'syntax/yaml-unreadable',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  fixGround: 'repair',
  traits: ['unreadable-file'],
  title: 'YAML syntax error in cassandra.yaml',
  description: 'Reports a YAML syntax error that prevents Cassandra from reading cassandra.yaml.',
  rationale: joinSentences(
    'A single syntax error in cassandra.yaml stops the node from starting.',
    'Its YAML parser is strict about tabs, colons, quotes and indentation.',
  ),
  remedy: joinParagraphs(
    'Correct the syntax. The most common causes are:',
    bulletList('a missing space after a colon', 'a tab instead of spaces', 'a value that needs quotes'),
  ),
  errorMessages: ['Invalid yaml: …'],
  sources: ['YAML 1.1', 'SnakeYAML 1.26, 2.1 and 2.4', 'Cassandra: YamlConfigurationLoader'],
  invalid: `
#- cassandra.yaml
cluster_name: prod
num_tokens: 16
listen_address: *eth0
#               ^^^^^ error[syntax/yaml-unreadable]: Quote the value
commitlog_sync: periodic
partitioner: a: b
#             ^ error[syntax/yaml-unreadable]: second colon
`,
  moreInvalid: [
    `
#- cassandra.yaml
cluster_name: prod
 num_tokens: 16
#          ^ 💡 error[syntax/yaml-unreadable]
commitlog_sync: periodic
`,
  ],
  valid: '#- cluster: 1x1',
  fixed: { replace: ' num_tokens', with: 'num_tokens' },
  *check({ parsed }) {
    if (parsed.kind !== 'cassandra-yaml') return
    const [first] = parsed.problems
    for (const problem of parsed.problems.slice(0, maxReportedProblems)) {
      if (problem.kind === 'merge-conflict' || problem.kind === 'over-limit') continue
      const [reason, help] = describeYamlProblem(problem)
      const violation = {
        span: problem.span,
        headline: `Cassandra will not start because ${reason}`,
        detail: 'It cannot parse this file.',
        help,
        entities: [fileEntity(parsed.file)],
      }
      yield addSlip(
        violation,
        problem === first ? findYamlSlip(problem, 'cassandra') : undefined,
        'Cassandra will not start',
      )
    }
  },
})
