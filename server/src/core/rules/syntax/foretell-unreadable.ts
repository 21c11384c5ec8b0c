/**
 * Reports content of foretell.yaml that its schema does not accept.
 *
 * An assertion that cannot be read is not checked, so it cannot count as passed.
 */

import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { settingEntity } from '../../model/entity.ts'
import type { UnreadableFile } from '../../model/file-subject.ts'
import { getProjectConfig } from '../../project-config/foretell-yaml.ts'
import type { ProjectConfigProblem } from '../../project-config/project-config.ts'
import { fileNotFoundError } from '../../source/source-file.ts'
import { createSpan, getSpanText } from '../../source/span.ts'
import type { YamlErrorDetail } from '../../syntax/yaml/yaml-problem.ts'
import { findYamlSlip } from '../../validation/slips/line-slips.ts'
import { defineRule, type Violation, type ViolationText } from '../rule.ts'
import { offerReplacement } from '../shared/line-edits.ts'
import { addSlip } from '../shared/slip-fixes.ts'
import { describeYamlProblem } from './yaml-problem-messages.ts'

/** Finds the likely replacement for the text at the problem's span. */
function findSuggestion(problem: ProjectConfigProblem): string | undefined {
  if (problem.kind.startsWith('unknown-key:')) return problem.kind.slice('unknown-key:'.length)
  return 'replacement' in problem ? problem.replacement : undefined
}

function describeUnreadableFile({ purpose, reason, span }: UnreadableFile): ViolationText & Pick<Violation, 'effect'> {
  const file = { path: getSpanText(span) }
  if (purpose !== 'baseline')
    return {
      headline: text`Cannot read the file ${file}: ${reason}`,
      help: 'Use the path of a file in the folder of this foretell.yaml, or in a subfolder',
    }
  return {
    // A missing baseline is not an error, because the first `--update-baseline` creates it.
    effect: reason === fileNotFoundError ? 'breaks-later' : 'breaks-promise',
    headline: text`Cannot read the baseline ${file}: ${reason}`,
    detail: 'The baseline file lists the findings that you accepted. Without it, they are reported again.',
    help: 'Correct the path, restore the file, or create it with `foretell check --update-baseline`',
  }
}

function describeInvalidYaml(problem: YamlErrorDetail): ViolationText {
  const [reason, help] = describeYamlProblem(problem)
  return { headline: `Invalid YAML: ${reason}`, help }
}

export default defineRule({
  id: 'syntax/foretell-unreadable',
  scope: 'file',
  effects: ['breaks-promise', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  traits: ['unreadable-file'],
  title: 'invalid content in foretell.yaml',
  description: joinParagraphs(
    'Reports these mistakes in foretell.yaml:',
    bulletList(
      'invalid YAML',
      'an unknown key or an invalid value',
      'an entry under `assertions` that Foretell cannot understand',
      'a path to a file that Foretell cannot read',
    ),
  ),
  rationale: joinSentences(
    'Foretell ignores the parts of foretell.yaml that it cannot understand.',
    'An invalid entry under `assertions` is not checked.',
    'An invalid entry under `suppress` hides no findings.',
  ),
  remedy: joinSentences(
    'Correct the reported entry in foretell.yaml.',
    'To see the accepted keys and values, run `foretell schema foretell.yaml`.',
  ),
  sources: ['Foretell: JSON Schema of foretell.yaml'],
  invalid: `
#- foretell.yaml
cassandra: "5.0"
longestOutage: soon
#              ^^^^ error[syntax/foretell-unreadable]: a duration such as 80ms, 6h or 7d
asertions:
#^^^^^^^^ 💡 error[syntax/foretell-unreadable]: assertions
  - shop survives any 1 datacenter
workloads:
  - { keyspace: shop, read: LOCAL_QUORUMS }
#                           ^^^^^^^^^^^^^ 💡 error[syntax/foretell-unreadable]: a consistency level
`,
  moreInvalid: [
    `
#- foretell.yaml
baseline: known.json
#         ^^^^^^^^^^ warning[syntax/foretell-unreadable]: Cannot read the baseline
#- known.json (missing)
`,
  ],
  valid: `
#- foretell.yaml
cassandra: "5.0"
longestOutage: 6h
datacenters:
  dc3: { role: analytics, state: joining }
nodes:
  db1: { address: 10.20.0.11, memory: 64GiB, cores: 16 }
network:
  underlayMtu: 1500
  links: [{ between: [dc1, dc2], roundTrip: 80ms, rate: 1Gbit/s, mtu: 1400 }]
`,
  fixed: [
    { replace: 'asertions', with: 'assertions' },
    { replace: 'LOCAL_QUORUMS', with: 'LOCAL_QUORUM' },
  ],
  *check({ parsed, unreadableFiles = [] }) {
    if (parsed.kind !== 'foretell-yaml') return

    if (parsed.file.readError !== undefined)
      yield {
        span: createSpan(parsed.file, 0, 0),
        headline: `Cannot read this foretell.yaml: ${parsed.file.readError}`,
        detail: 'Its settings and assertions are not applied.',
        help: 'Replace it with a readable file inside the workspace',
      }

    for (const file of unreadableFiles)
      yield {
        span: file.span,
        ...describeUnreadableFile(file),
        entities: [settingEntity(parsed, file.purpose === 'tokens' ? 'nodes.tokens' : file.purpose)],
      }

    for (const problem of getProjectConfig(parsed).problems) {
      if (problem.kind === 'merge-conflict' || problem.kind === 'over-limit') continue
      const suggestion = findSuggestion(problem)
      const violation = {
        span: problem.span,
        ...('wording' in problem ? problem.wording : describeInvalidYaml(problem)),
        ...('setting' in problem && problem.setting !== undefined
          ? { entities: [settingEntity(parsed, problem.setting)] }
          : {}),
        fixes: () => offerReplacement(problem.span, suggestion),
      }

      const slip = 'wording' in problem ? undefined : findYamlSlip(problem, 'foretell')
      yield addSlip(violation, slip, 'Foretell cannot read this file')
    }
  },
})
