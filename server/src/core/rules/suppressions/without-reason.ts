import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { fileEntity } from '../../model/entity.ts'
import { getProjectConfig } from '../../project-config/foretell-yaml.ts'
import { getSuppressionComments } from '../../project-config/suppression-comment.ts'
import { isRendered } from '../../source/rendered-file.ts'
import { defineRule, type ViolationText } from '../rule.ts'

export default defineRule({
  id: 'suppressions/without-reason',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'suppression without a reason',
  description: joinSentences(
    'Reports a suppression that gives no reason or names no rule.',
    'A suppression is a `foretell: ignore` comment or a `suppress` entry in foretell.yaml.',
  ),
  rationale: 'Without a reason, nobody can review the suppression later or tell whether it is still needed.',
  remedy: joinParagraphs(
    'Say why the finding is suppressed:',
    bulletList(
      'In a `foretell: ignore` comment: add the reason at the end, after the rule id and any `until` date.',
      'In a `suppress` entry in foretell.yaml: set `reason`.',
    ),
  ),
  sources: ['Foretell: suppressions'],
  invalid: `
#- db1/cassandra-rackdc.properties
# foretell: ignore syntax/properties-trailing-comment
#^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[suppressions/without-reason]
dc=dc1 # the first
rack=r1
`,
  valid: {
    replace: '# foretell: ignore syntax/properties-trailing-comment',
    with: '# foretell: ignore syntax/properties-trailing-comment renamed with the next rebuild',
  },
  *check({ parsed }) {
    // The comments in a rendered file are checked in the files that it comes from.
    if (isRendered(parsed.file)) return
    for (const comment of getSuppressionComments(parsed.file))
      if (comment.reason === '')
        yield {
          span: comment.span,
          ...(comment.rule === ''
            ? { headline: 'This suppression names no rule', help: 'Add the id of the rule to suppress, and a reason' }
            : describeMissingReason(comment.rule)),
          entities: [fileEntity(parsed.file)],
        }
    if (parsed.kind !== 'foretell-yaml') return
    for (const suppression of getProjectConfig(parsed).suppress)
      if (!suppression.reason?.trim())
        yield {
          span: suppression.span,
          ...describeMissingReason(suppression.rule),
        }
  },
})

function describeMissingReason(ruleId: string): ViolationText {
  return {
    headline: `This suppression of rule ${ruleId} has no reason`,
    help: 'Add a reason, so that others can tell when to remove the suppression',
  }
}
